// Shows on the button *What if…?* that its code is loading, or has failed. An answer uses this before it has lit-html.

/** Resolves to `null` if the download fails, or if an earlier press is still waiting for it. */
export async function whileLoading<Loaded>(
  button: HTMLElement,
  load: () => Promise<Loaded | null>,
  { loading = 'Loading…', failed = 'Download failed. Try again' } = {},
): Promise<Loaded | null> {
  const label = button.firstElementChild as HTMLElement;
  const status = button.lastElementChild as HTMLElement;
  if (status.textContent === loading) return null;
  label.hidden = true;
  status.textContent = loading;
  const loaded = await load().catch(() => null);
  label.hidden = loaded === null;
  status.textContent = loaded === null ? failed : '';
  return loaded;
}
