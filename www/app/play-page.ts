// The playground as a page of its own website: it answers the bar, and remembers its run when a link leads away.

import { Stored } from '../base/browser/storage.ts';
import { Lazy } from '../base/engine/lazy.ts';
import { t } from '../base/translations/t.ts';
import { ASK_THE_LOGS } from '../features/ask/state/state.ts';
import { LEARN_URL } from '../run/scenario/topics.ts';
import { helpers } from '../stage/controller/helpers.ts';
import { isPastOpening, seenOpening } from '../stage/controller/memory.ts';
import { PRESENT } from '../stage/panels/stage/present-code.ts';
import { isFigure, isGuided } from '../stage/scene/scene.ts';
import { isPresenting, isPuzzle } from '../stage/scene/screen.ts';
import { query } from '../stage/shell/address.ts';
import { type BarLink, closeMenu, linkTo, markPage, offerShare } from '../stage/shell/bar.ts';
import { carriedScenario } from '../stage/shell/carried.ts';
import { opensHere } from '../stage/shell/history.ts';
import { showsOnlyOpening } from '../stage/state/opening.ts';
import type { ViewModel } from '../stage/state/view-model.ts';
import { RaftPlayground } from './element.ts';
import { hasOutgrownKeptRun } from './kept-run.ts';
import type { AppState } from './state.ts';

const EVENING = new Lazy(() => import('./evening/progress.ts'));

/** Whether the visitor has left *Explain* open. */
const STORED_COLUMN = new Stored('raft-playground.explain');

export class PlayPage extends RaftPlayground {
  #last: { readonly text: string; readonly page: BarLink } | null = null;
  #storyTitle: string | null = null;
  #isShareInBar = true;
  #prefersColumn = false;
  #showsOpening = false;
  readonly #skipLink = skipLink(() => this.#find('[data-control=skip]')?.click());

  /** The preview in the share dialog is a playground too. */
  get #isPage(): boolean {
    return this.parentNode === document.body;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    if (!this.#isPage) return;
    document.addEventListener('click', this.#clicked);
    this.#prefersColumn = STORED_COLUMN.read() === '1';
    this.setHost({
      isOnEvening: this.state.home !== '' && query().has('evening'),
      prefersColumn: this.#prefersColumn,
    });
    this.#storyTitle = null;
    this.#followStory(null);
    this.#offerShare(true);
  }

  #offerShare(isOffered: boolean): void {
    this.#isShareInBar = isOffered;
    offerShare(isOffered ? () => void this.actForReader({ type: 'shareRequested' }) : null);
  }

  /** `null` stands for a run that is not a story. */
  #followStory(title: string | null): void {
    this.classList.toggle('with-story', title !== null);
    if (title !== this.#storyTitle)
      document.title =
        title === null
          ? 'Raft Playground'
          : [title, 'A shared story', 'Raft Playground'].filter(Boolean).join(' · ');
    this.#storyTitle = title;
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    document.removeEventListener('click', this.#clicked);
    this.#skipLink.remove();
    PRESENT.value?.presentOnScreen(this, null, this.act);
  }

  protected override shown(viewModel: ViewModel, state: AppState): void {
    const { scene } = state;
    let page: BarLink = scene.mode.type === 'lesson' ? 'learn' : scene.mode.type === 'logs' ? 'logs' : 'play';
    if (page === 'play' && isPuzzle(state)) page = state.isOnEvening ? 'learn' : 'puzzles';
    const title = scene.story && isFigure(scene) ? scene.asked || viewModel.frame.title : null;
    if (this.#isPage && title !== this.#storyTitle) this.#followStory(title);
    // A story has its own *Share*, for the panel or variation that it shows.
    const needsShare = title === null;
    if (this.#isPage && needsShare !== this.#isShareInBar) this.#offerShare(needsShare);
    if (this.#isPage) this.#rememberColumn(state.prefersColumn);
    if (this.#isPage) PRESENT.value?.presentOnScreen(this, isPresenting(state) ? state.talk : null, this.act);
    if (this.#isPage && page !== this.#last?.page) markPage(page);
    if (this.#isPage) this.#guideFocus(showsOnlyOpening(viewModel, state) && scene.overlay === null);
    if (this.#isPage && page !== 'logs' && !isFigure(scene)) helpers.stageShown?.();
    if (this.#isPage && state.home !== '') this.#followVisit(viewModel, state, page);
    this.#last = { text: viewModel.text, page };
  }

  #rememberColumn(isOpen: boolean | null): void {
    if (isOpen === null || isOpen === this.#prefersColumn) return;
    this.#prefersColumn = isOpen;
    STORED_COLUMN.write(isOpen ? '1' : null);
  }

  /** Remembers the opening, and leads to *Learn*. The single-file page does neither. */
  #followVisit(viewModel: ViewModel, state: AppState, page: BarLink): void {
    const showsOpening = showsOnlyOpening(viewModel, state);
    if (this.#showsOpening && !showsOpening) seenOpening.write('1');
    this.#showsOpening = showsOpening;
    if (page === 'play' && this.#last?.page !== 'play' && isPastOpening()) void this.#findEveningPlace();
    if (state.scene.overlay === 'lessons') queueMicrotask(() => this.#openLearn()); // after this rendering
  }

  async #findEveningPlace(): Promise<void> {
    const code = await EVENING.load().catch(() => null); // offline
    if (code) this.setHost({ eveningPlace: code.eveningPlace() });
  }

  async #openLearn(): Promise<void> {
    this.act({ type: 'overlayClosed' });
    await this.leave();
    location.assign(LEARN_URL);
  }

  #guideFocus(canSkip: boolean): void {
    if (!canSkip) this.#skipLink.remove();
    else if (!this.#skipLink.isConnected) {
      this.#skipLink.textContent = t('Skip the introduction');
      document.querySelector('.site-bar')?.prepend(this.#skipLink);
    }
    // The editor's *Play from here* loads a new document, which would begin without a focus.
    if (
      this.#last === null &&
      /[?&]editor\b/.test(document.referrer) &&
      document.activeElement === document.body
    )
      this.#find('.stage-controls button')?.focus({ preventScroll: true });
  }

  #find(selector: string): HTMLElement | null | undefined {
    return this.shadowRoot?.querySelector<HTMLElement>(selector);
  }

  readonly #clicked = (event: MouseEvent): void => {
    const link = event.composedPath().find((target) => target instanceof HTMLAnchorElement);
    if (!link || this.#last === null || event.defaultPrevented || !opensHere(event)) return;
    const { text } = this.#last;
    if (link !== linkTo('play') && link !== linkTo('logs')) {
      carriedScenario.write(text); // so that the reader can break it
      void this.leave();
      return;
    }
    event.preventDefault();
    closeMenu();
    link.blur(); // the keys are for the playground again
    if (link === linkTo('logs')) {
      if (this.state.scene.mode.type !== 'logs') void this.actForReader(ASK_THE_LOGS);
      return;
    }
    if (this.returnToOwnRun()) return;
    if (isPuzzle(this.state) || (this.state.scene.mode.type === 'lesson' && hasOutgrownKeptRun())) {
      // A new history entry, so that *Back* returns to the puzzle or the lesson.
      location.assign(link.href);
      return;
    }
    if (this.state.scene.mode.type === 'logs') this.act({ type: 'modeLeft' });
    void this.actForReader({ type: isGuided(this.state.scene.mode) ? 'modeLeft' : 'overlayClosed' });
  };
}

/** The first Tab stop while the opening plays. *Skip* itself comes after the bar and the main controls. */
function skipLink(skip: () => void): HTMLElement {
  const link = document.createElement('a');
  link.className = 'skip-link';
  link.href = '#';
  link.addEventListener('click', (event) => {
    event.preventDefault();
    skip();
  });
  return link;
}
