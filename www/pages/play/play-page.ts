// The playground as the pages *Play* and *Lessons* of its own website: it answers the bar, and remembers its run when a link leads away.

import { closeMenu, linkTo, markPage, offerShare } from '../../shell/bar.ts';
import { carriedScenario } from '../../shell/carried.ts';
import { opensHere } from '../../shell/history.ts';
import { CLOSE_QUESTION } from '../../state/actions.ts';
import type { State } from '../../state/state.ts';
import type { ViewModel } from '../../state/view-model.ts';
import { RaftPlayground } from './element.ts';

export class PlayPage extends RaftPlayground {
  #last: { readonly text: string; readonly state: State } | null = null;

  /** The preview in the share dialog is a playground too. */
  get #isPage(): boolean {
    return this.parentNode === document.body;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    if (!this.#isPage) return;
    document.addEventListener('click', this.#clicked);
    offerShare(() => void this.actForReader({ type: 'overlayToggled', overlay: 'share' }));
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    document.removeEventListener('click', this.#clicked);
  }

  protected override shown({ text }: ViewModel, state: State): void {
    const before = this.#last?.state;
    this.#last = { text, state };
    const isSame = before?.lesson === state.lesson && before.overlay === state.overlay;
    if (this.#isPage && !isSame)
      markPage(state.lesson !== null || state.overlay === 'lessons' ? 'lessons' : 'play');
  }

  readonly #clicked = (event: MouseEvent): void => {
    const link = event.composedPath().find((target) => target instanceof HTMLAnchorElement);
    if (!link || this.#last === null || event.defaultPrevented || !opensHere(event)) return;
    const { text, state } = this.#last;
    if (link !== linkTo('play') && link !== linkTo('lessons')) {
      carriedScenario.write(text); // so that the reader can break it
      void this.leave();
      return;
    }
    event.preventDefault();
    closeMenu();
    link.blur(); // the keys are for the playground again
    if (link === linkTo('play')) this.act(CLOSE_QUESTION);
    if (link === linkTo('lessons')) void this.actForReader({ type: 'lessonsToggled' });
    else if (state.lesson === null) void this.actForReader({ type: 'overlayClosed' });
    else void this.actForReader({ type: 'lessonCommanded', command: { type: 'leave' } });
  };
}
