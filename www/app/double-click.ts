// Makes a double click one press. After its first click, *Split* has become *Heal*, or a menu has closed above another button.

/** Controls whose second click does something else even if their label has not changed yet: a switch may wait for its code, and a figure for its run. */
const CHANGES_LATE = '[role=switch], [data-changes-late]';

/** What a click there does, as far as the reader can tell. `data-repeats` names a control that stays the same although its label changes. */
function meaningAt(target: Element): string | null {
  const control = target.closest('button, a, [role=button]');
  if (control === null) return null;
  const states = ['aria-pressed', 'aria-expanded'].map((state) => control.getAttribute(state));
  const label = control.getAttribute('aria-label') ?? control.textContent;
  return control.getAttribute('data-repeats') ?? [label, ...states].join();
}

/** Drops the second click of a double click if it would do something else than the first. The browser decides what a double click is. */
export function guardDoubleClicks(root: HTMLElement): void {
  let first: string | null = null;
  function clicked(event: PointerEvent): void {
    // People double-click out of habit, but two quick taps are meant as two.
    if (event.pointerType === 'touch') return;
    const target = event.target as Element;
    if (event.detail === 1) first = meaningAt(target);
    if (event.detail !== 2 || (meaningAt(target) === first && !target.closest(CHANGES_LATE))) return;
    event.preventDefault();
    event.stopPropagation();
  }
  root.addEventListener('click', clicked, { capture: true });
}
