// *What if…?* on an answer's page: hands a press to the element, and keeps the reader's variations in the URL.

import { escaped, unescaped } from '../../scenario/link-escapes.ts';
import { whileLoading } from './while-loading.ts';

const VARIATIONS = '/figure=1/variations=';

/** `storyHash` is the fragment of a link to the answer's story. */
export function offerWhatIf(
  stills: HTMLElement,
  storyHash: string,
  goLive: () => Promise<HTMLElement | null>,
): void {
  const buttons = [...stills.querySelectorAll<HTMLElement>('.what-if')];
  const setHash = (hash: string) =>
    history.replaceState(null, '', location.pathname + location.search + hash);

  async function press(position: number): Promise<void> {
    const button = buttons[position];
    if (!button) return;
    setHash(`#what-if-${position + 1}`); // after a failed download, the next try may reload the page
    const element = await whileLoading(button, goLive);
    if (!element) return;
    setHash('');
    element.shadowRoot?.querySelectorAll<HTMLElement>('.what-if')[position]?.click();
  }

  async function followHash(): Promise<void> {
    const [isPress, number] = /^#what-if(?:-(\d+))?$/.exec(location.hash) ?? [];
    if (isPress) {
      const lastShared = buttons.findLastIndex((button) => !button.closest('.story-case'));
      const position = number ? Number(number) - 1 : Math.max(0, lastShared);
      buttons[position]?.scrollIntoView({ block: 'center' });
      return press(position);
    }
    const [story, variations] = location.hash.split(VARIATIONS);
    if (variations === undefined) return;
    // The answer has changed since, so the story page shows the text that the reader had.
    if (story !== storyHash) return location.replace(`../${location.hash}`);
    (await goLive())?.setAttribute('variations', unescaped(variations));
  }

  for (const [position, button] of buttons.entries()) button.addEventListener('click', () => press(position));
  const keep = ({ detail }: CustomEventInit<string | null>) =>
    setHash(detail ? storyHash + VARIATIONS + escaped(detail) : '');
  document.addEventListener('variations-change', keep, { capture: true });
  window.addEventListener('hashchange', followHash);
  void followHash();
}
