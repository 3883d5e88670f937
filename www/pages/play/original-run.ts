// Earlier releases of the page stay available under `releases/`, next to the current one.

/** The address of a link's run in the release that made the link. `undefined` if this host does not keep that release. */
export async function originalRun(release: string, link: string): Promise<string | undefined> {
  if (!/^\d+\.\d+\.\d+$/.test(release)) return;
  const folder = new URL('releases/', document.baseURI);
  try {
    const answer = await fetch(new URL('versions.txt', folder)); // every build has this list
    const kept = answer.ok ? (await answer.text()).split('\n') : [];
    return kept.includes(release) ? `${folder}${release}/#${link}` : undefined;
  } catch {
    return; // offline
  }
}
