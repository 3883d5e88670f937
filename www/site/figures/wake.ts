// The script of the page *Figures*. The figures are still pictures until the reader uses one. That loads the element, which then
// carries out what the reader has done.

const main = document.querySelector('.figures') as HTMLElement;

/** What the reader has done to a still figure: which control they used, and the value of a slider. */
interface Gesture {
  readonly control: number;
  readonly value: string;
}

const gestures = new Map<Element, Gesture>();
let loading: Promise<unknown> | undefined;

/** A still figure has one more shadow root, and the same controls. */
function controlsIn(root: Node): HTMLInputElement[] {
  return [...(root as ShadowRoot).querySelectorAll<HTMLInputElement>('.figure :is(button, input)')];
}

function wake(figure: Element): void {
  const card = figure.parentElement as HTMLElement;
  card.ariaBusy = 'true';
  loading ??= import(
    /* @vite-ignore */ new URL(/* @vite-ignore */ '../embed/raft-playground.js', import.meta.url).href
  );
  loading.catch(() => {
    card.ariaBusy = null;
    const alert = Object.assign(document.createElement('p'), {
      role: 'alert',
      textContent: main.dataset.failed,
    });
    if (!card.querySelector(':scope > [role=alert]')) figure.after(alert);
  });
}

function noteGesture(figure: Element, event: Event): void {
  const path = event.composedPath();
  const controls = controlsIn((path[0] as Node).getRootNode());
  const control = controls.findIndex((one) => path.includes(one));
  if (control >= 0) gestures.set(figure, { control, value: controls[control]?.value ?? '' });
}

function repeatGesture(figure: Element): void {
  const gesture = gestures.get(figure);
  const control = gesture && figure.shadowRoot && controlsIn(figure.shadowRoot)[gesture.control];
  if (!control) return;
  control.focus({ preventScroll: true });
  if (control.type !== 'range') {
    control.click();
    return;
  }
  control.value = gesture.value;
  for (const type of ['input', 'change']) control.dispatchEvent(new Event(type));
}

for (const figure of main.querySelectorAll('raft-playground')) {
  const awake = new AbortController();
  function chosen(event: Event): void {
    noteGesture(figure, event);
    wake(figure);
  }
  // A finger that scrolls the page causes neither of these.
  for (const type of ['click', 'input']) figure.addEventListener(type, chosen, { signal: awake.signal });
  function drawn(): void {
    awake.abort();
    (figure.parentElement as HTMLElement).ariaBusy = null;
    requestAnimationFrame(() => repeatGesture(figure));
  }
  figure.addEventListener('raft-change', drawn, { once: true });
}
