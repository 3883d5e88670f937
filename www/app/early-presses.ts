// Carries out what the reader has done with the controls of the first picture, before the engine had loaded.

/**
 * Reads which controls and which server were clicked in the first picture, and which has the focus. The returned function does the same with the running
 * stage, and returns whether anything was pressed.
 */
export function earlyPresses(picture: Element): (stage: Element) => boolean {
  const named = (state: string) =>
    Array.from(
      picture.querySelectorAll<HTMLElement>(`[data-control]${state}`),
      ({ dataset }) => dataset.control,
    );
  const [pressed, focused] = [named('.pressed'), named(':focus')];
  const nameOf = (server: Element | null) => server?.querySelector('.name')?.textContent;
  const clicked = nameOf(picture.querySelector('.server.pressed'));
  return (stage) => {
    const control = (name?: string) => stage.querySelector<HTMLElement>(`[data-control="${name}"]`);
    for (const name of focused) control(name)?.focus();
    for (const name of pressed) control(name)?.click();
    const server = [...stage.querySelectorAll('.server')].find((one) => clicked && nameOf(one) === clicked);
    server?.dispatchEvent(new MouseEvent('click'));
    return pressed.length > 0 || server !== undefined;
  };
}
