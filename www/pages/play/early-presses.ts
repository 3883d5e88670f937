// Carries out what the reader has done with the controls of the first picture, before the engine had loaded.

/**
 * Reads which controls are pressed in the first picture, and which has the focus. The returned function does the same with the running
 * stage, and returns whether anything was pressed.
 */
export function earlyPresses(picture: Element): (stage: Element) => boolean {
  const named = (state: string) =>
    Array.from(
      picture.querySelectorAll<HTMLElement>(`[data-control]${state}`),
      ({ dataset }) => dataset.control,
    );
  const [pressed, focused] = [named('.pressed'), named(':focus')];
  return (stage) => {
    const control = (name?: string) => stage.querySelector<HTMLElement>(`[data-control="${name}"]`);
    for (const name of focused) control(name)?.focus();
    for (const name of pressed) control(name)?.click();
    return pressed.length > 0;
  };
}
