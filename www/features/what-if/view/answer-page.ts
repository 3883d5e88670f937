// *What if…?* on an answer's page: hands a press to the element, and keeps the reader's variations in the URL.

import { type EncodedRun, writeLink } from '../../../run/scenario/link-format.ts';
import type { OpenedLink } from '../../../run/scenario/links.ts';
import { whileLoading } from './while-loading.ts';

/** The class of an answer's element has the reader of all links. The answer's own script has no engine for that. */
export interface LinkReader {
  readonly openLink: (link: string) => Promise<OpenedLink | null>;
}

/** `editLink` opens the answer's `story` in the editor, and gets the variations too. */
export function offerWhatIf(
  stills: HTMLElement,
  story: EncodedRun,
  editLink: HTMLAnchorElement,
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
    const [isPress, number] = /^#what-if(?:-(\d+))?(?![\w-])/.exec(location.hash) ?? [];
    if (isPress) {
      const lastShared = buttons.findLastIndex((button) => !button.closest('.story-case'));
      const position = number ? Number(number) - 1 : Math.max(0, lastShared);
      buttons[position]?.scrollIntoView({ block: 'center' });
      return press(position);
    }
    const { hash } = location;
    if (!/^#raft[+%]/.test(hash)) return;
    const element = await goLive();
    if (!element) return;
    const { openLink } = element.constructor as unknown as LinkReader;
    const [own, opened] = await Promise.all([openLink(writeLink(story)), openLink(hash).catch(() => null)]);
    if (hash !== location.hash) return;
    // The story page reports a damaged link. If the answer has changed since, it shows the text that the reader had.
    if (!opened?.isWhole || opened.text !== own?.text) return location.replace(`../${hash}`);
    const { variations } = opened.notes;
    if (variations !== undefined) element.setAttribute('variations', variations);
  }

  for (const [position, button] of buttons.entries()) button.addEventListener('click', () => press(position));
  function keep({ detail }: CustomEventInit<string | null>): void {
    editLink.hash = writeLink(story, detail ? { figure: '1', variations: detail } : {});
    setHash(detail ? editLink.hash : '');
  }
  document.addEventListener('variations-change', keep, { capture: true });
  window.addEventListener('hashchange', followHash);
  void followHash();
}
