// *What if…?* in one element. The reader's moves are in the scene's `variations`; this keeps only what a reload may lose.

import type { TemplateResult } from 'lit-html';
import { isRefusal } from '../../engine/engine.ts';
import { hasSteps } from '../../engine/scenario.ts';
import type { PlacedPicture } from '../../figure/draw.ts';
import { columnsFor, panelWidthFor } from '../../figure/story-pictures.ts';
import { figureLinkOf } from '../../scene/figure-link.ts';
import type { SceneLink } from '../../scene/url.ts';
import type { Dispatch } from '../../state/actions.ts';
import {
  type Attempts,
  type ForkPoint,
  readAttempts,
  undone,
  withFork,
  withMove,
  writeAttempts,
} from '../../what-if/attempts.ts';
import { type Continuation, continuationOf } from '../../what-if/continuation.ts';
import { cutStory, runsOf, variationText } from '../../what-if/cut-story.ts';
import type { PageProps } from '../card.ts';
import type { LivePanels } from '../figure/story-panels.ts';
import { shareStory } from '../share/open-story.ts';
import { isOwnPage, websiteOf } from '../share/website.ts';
import { foldOf, stillAt } from './fold.ts';
import { editorLink, linkTo, visit } from './links.ts';
import {
  damageNotice,
  serverButtons,
  type VariationActions,
  type VariationProps,
  variationSection,
} from './view.ts';

/** A slide cannot grow. */
const SLIDE = '.reveal .slides, [data-marpit-svg], .slidev-page';

const controllers = new WeakMap<Dispatch, WhatIfController>();

export function whatIfOf(props: PageProps): WhatIfController {
  const controller = controllers.get(props.dispatch) ?? new WhatIfController(props);
  controllers.set(props.dispatch, controller);
  controller.props = props;
  return controller;
}

interface ShownVariation extends Pick<LivePanels, 'foldOf' | 'overPictures'> {
  readonly sequel: TemplateResult;
}

class WhatIfController {
  props: PageProps;
  /** A second click can come before the next rendering, so `props` may be behind this. */
  #attempts: Attempts = [];
  #latest: { forkKey: string; movesKey: string; continuation: Continuation } | undefined;
  #menu: VariationProps['menu'] = 'suggested';
  #showsOriginal = false;
  #pressed: HTMLElement | undefined;
  #section: Element | undefined;
  readonly #redraw = (): void => this.props.dispatch({ type: 'sceneChanged', changes: {} });

  constructor(props: PageProps) {
    this.props = props;
  }

  get #story(): string {
    return this.props.state.figureText ?? this.props.viewModel.text;
  }

  async press(button: HTMLElement, point: ForkPoint): Promise<void> {
    const { state, dispatch } = this.props;
    const host = (button.getRootNode() as Partial<ShadowRoot>).host as HTMLElement | undefined;
    const isConfined = state.isEmbedded && (window.parent !== window || Boolean(host?.closest(SLIDE)));
    const elsewhere = this.#elsewhere(point, isConfined);
    const url = elsewhere && websiteOf(state) && (await linkTo(state, elsewhere));
    if (url) return visit(state, url);
    // The page has reserved a height for the figure alone.
    if (state.isEmbedded) host?.style.setProperty('height', 'auto', 'important');
    this.#pressed = button;
    this.#showsOriginal = false;
    dispatch({ type: 'paused' });
    this.#change(withFork(attemptsIn(state.scene.variations), point));
  }

  /** A story with times continues on the stage, and one without room on the story page. */
  #elsewhere(point: ForkPoint, isConfined: boolean): SceneLink | null {
    const played = runsOf(this.#story, this.props.state.scene)[point.caseIndex];
    if (played && !hasSteps(played.scenario))
      return { run: { text: played.text }, scene: { view: 'stage', atUs: point.atUs, playing: false } };
    if (!isConfined) return null;
    const { run, scene } = figureLinkOf(this.#story);
    const { controls: _, loop: __, ...rest } = scene;
    return { run, scene: { ...rest, story: true, variations: writeAttempts(withFork([], point)) } };
  }

  shown(width: number): ShownVariation | undefined {
    const { state } = this.props;
    const plan = state.figure?.plan;
    try {
      this.#attempts = readAttempts(state.scene.variations ?? '');
      const attempt = this.#attempts.at(-1);
      if (!attempt || !plan) return undefined;
      const fork = stillAt(plan, attempt);
      const props: VariationProps = {
        ...this.#continuation(attempt, panelWidthFor(width)),
        plan,
        fork,
        lang: state.scene.lang,
        menu: this.#menu,
        showsOriginal: this.#showsOriginal,
        hasEarlier: this.#attempts.length > 1,
        hasWebsite: websiteOf(state) !== '',
        actions: this.#actions,
      };
      const isLatest = ([first]: readonly PlacedPicture[]) =>
        attempt.moves.length === 0 &&
        first?.panel.caseIndex === fork?.caseIndex &&
        first?.panel.caption?.mark === fork?.mark;
      return {
        sequel: variationSection(props),
        foldOf: (panel) => (props.showsOriginal ? undefined : foldOf(panel, fork, columnsFor(width))),
        overPictures: (pictures) => isLatest(pictures) && serverButtons(props, pictures),
      };
    } catch (thrown) {
      if (!isRefusal(thrown)) throw thrown;
      return { sequel: damageNotice(thrown.message, this.#actions) };
    }
  }

  #continuation({ moves, ...point }: Attempts[number], width: number): Continuation {
    const forkKey = `${point.caseIndex} ${point.atUs} ${this.#story}`;
    const movesKey = `${width} ${moves.join()}`;
    const before = this.#latest?.forkKey === forkKey ? this.#latest : undefined;
    if (before?.movesKey === movesKey) return before.continuation;
    const cut = before?.continuation.cut ?? cutStory(this.#story, point);
    const continuation = continuationOf(
      cut,
      moves,
      { moment: this.props.viewModel, width },
      before?.continuation,
    );
    // A reload returns to where the reader was.
    if (!this.#latest && isOwnPage(this.props.state)) this.#reveal();
    this.#latest = { forkKey, movesKey, continuation };
    return continuation;
  }

  readonly #actions: VariationActions = {
    attach: (section) => {
      this.#section = section;
    },
    move: (move) => this.#change(withMove(this.#attempts, move)),
    undo: () => this.#change(undone(this.#attempts), '[data-action=undo]'),
    openMenu: (menu) => {
      this.#menu = menu === this.#menu ? 'suggested' : menu;
      this.#redraw();
      this.#reveal();
    },
    toggleOriginal: () => {
      const root = this.#section?.getRootNode() as ParentNode | undefined;
      const first = root?.querySelector('[data-fold=gone], [data-fold=blank]');
      this.#showsOriginal = !this.#showsOriginal;
      this.#redraw();
      requestAnimationFrame(() =>
        (first ?? this.#section?.firstElementChild)?.scrollIntoView({ block: 'nearest' }),
      );
    },
    share: () => shareStory(this.props),
    edit: async ({ cut, moves }) =>
      visit(this.props.state, await editorLink(this.props.state, variationText(cut, moves))),
  };

  #change(attempts: Attempts, focused?: string): void {
    this.#attempts = attempts;
    this.#menu = 'suggested';
    this.props.dispatch({ type: 'sceneChanged', changes: { variations: writeAttempts(attempts) || null } });
    if (attempts.length > 0) this.#reveal(focused);
    else requestAnimationFrame(() => this.#pressed?.focus());
  }

  /** After the next rendering, shows the moves and the latest panel. If both do not fit, a new caption matters more. */
  #reveal(focused = '.moves h3'): void {
    requestAnimationFrame(() => {
      const find = (selector: string) => this.#section?.querySelector<HTMLElement>(selector);
      find(focused)?.focus({ preventScroll: true });
      find('.moves')?.scrollIntoView({ block: 'nearest' });
      if (this.#menu === 'suggested')
        find('.story-panel:last-child figcaption')?.scrollIntoView({ block: 'nearest' });
    });
  }
}

/** A new variation replaces those of a damaged link. */
function attemptsIn(variations: string | null): Attempts {
  try {
    return readAttempts(variations ?? '');
  } catch {
    return [];
  }
}
