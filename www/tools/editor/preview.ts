// The editor's picture. It is the element that readers get, with buttons over its servers.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { RaftPlayground } from '../../app/element.ts';
import { figureDrawer } from '../../app/figure.ts';
import type { Opening } from '../../app/link-opener.ts';
import { nameOf } from '../../diagrams/appearance.ts';
import type { DiagramAction, Selection } from '../../diagrams/types.ts';
import type { PlacedPicture } from '../../features/figures/layout/draw.ts';
import { USUAL_WIDTHS } from '../../features/figures/layout/height.ts';
import { NARROW, PADDING } from '../../features/figures/state/outline.ts';
import type { FigureState } from '../../features/figures/state/state.ts';
import type { Frame } from '../../generated/engine.ts';
import type { PageProps } from '../../stage/panels/card.ts';
import { hasPuzzle, type SceneText } from '../../stage/scene/scene.ts';
import type { Dispatch } from '../../stage/state/actions.ts';
import type { ViewModel } from '../../stage/state/view-model.ts';
import { sheetOf } from '../../stage/style/sheets.ts';
import style from './preview.css?inline';

export interface PreviewListener {
  /** The figure's own controls have moved the playhead. */
  played(atUs: number): void;
  /** `id` is that of a server, a client or a region, and `box` its place in the window. `position` is that of its case. */
  nameClicked(id: string, box: DOMRect, position?: number): void;
  entryClicked(entry: Selection, box: DOMRect): void;
  sentenceClicked(text: string): void;
}

/** A finger may miss a name by this many pixels. */
const TOLERANCE = 12;
/** A button is a little larger than its server, and large enough for a fingertip. */
const [MARGIN, LEAST_RADIUS] = [6, 22];

/** The least that has the logs beside the cluster. In a low window, a puzzle's picture shares its row with the task. */
const PUZZLE_WIDTH = 516;

/** Leaves room for the sentence or the note that may follow the latest row. */
const SCROLL_MARGIN = 60;
/** How far pictures shrink in a presentation, whose audience cannot scroll. */
const LEAST_PRESENTED = 0.45;
/** How far they shrink if they show one moment, so that no part of it is cut off. */
const LEAST_WHOLE = 0.55;
/** How far a sequence or a storyboard shrinks on a phone. */
const LEAST_NARROW = 0.75;

/** The names of a tall sequence stay at the top while its rows scroll. */
function keepNamesInView(box: Element): void {
  for (const picture of box.querySelectorAll<SVGGElement>('[data-figure=sequence]')) {
    const { d: scale, f: top } = picture.getScreenCTM() ?? new DOMMatrix();
    const hidden = Math.max(0, box.getBoundingClientRect().top - top) / scale;
    const heads = picture.querySelectorAll<SVGGElement>('.lifeline-head');
    const height = Math.max(0, ...Array.from(heads, (head) => head.getBBox().height));
    picture.style.setProperty('--names-top', `${hidden}px`);
    picture.style.setProperty('--rows-top', `${hidden + height}px`);
  }
}

export class FigurePreview extends RaftPlayground {
  static override readonly observedAttributes = [];
  protected override readonly guest = true;
  listener: PreviewListener | null = null;
  /** The cluster at the playhead. */
  frame: Frame | null = null;
  #viewModel: ViewModel | null = null;
  #text = '';
  #overrides: SceneText = new Map();
  #picked: ReadonlyMap<string, boolean> = new Map();
  #isPresenting = false;
  /** The latest time that the listener knows. */
  #knownUs = 0;
  /** The time and the size for which it has scrolled last. */
  #scrolledFor = '';
  #moves = 0;
  #loaded: Promise<void> | null = null;

  constructor() {
    super();
    this.shadowRoot?.adoptedStyleSheets.push(sheetOf(style));
    this.addEventListener('click', (event) => this.#clicked(event));
    this.addEventListener('pointermove', (event) =>
      this.classList.toggle('on-entry', this.#entryAt(event) !== undefined),
    );
    this.shadowRoot?.addEventListener('scroll', ({ target }) => keepNamesInView(target as Element), {
      capture: true,
    });
  }

  get atUs(): number {
    return this.state.scene.atUs;
  }

  get figure(): FigureState | null {
    return this.state.figure;
  }

  /** Whether it shows the run at the playhead, and not cases or a storyboard. */
  get hasOnePanel(): boolean {
    return this.figure?.plan.form.kind === 'run';
  }

  /** What a card needs; `null` until the picture is drawn. */
  propsWith(dispatch: Dispatch): PageProps | null {
    return this.#viewModel && { viewModel: this.#viewModel, state: this.state, dispatch };
  }

  /** Highlights what a card is about, and inspects it. */
  select(selection: Selection | null): void {
    this.act({ type: 'sceneChanged', changes: { selection } });
    if (selection) this.renderNow();
  }

  /** A narrow figure has a tab for each case. */
  openTab(index: number): void {
    this.act({ type: 'figureCaseChosen', index });
  }

  /** Says which fields do not fit the run. */
  get fieldErrors(): string {
    return this.state.problem?.type === 'fieldsInvalid' ? this.state.problem.reason : '';
  }

  /** Rings the servers that can be chosen, and those that are. */
  set picked(picked: ReadonlyMap<string, boolean>) {
    if (String([...picked]) === String([...this.#picked])) return;
    this.#picked = picked;
    this.renderNow();
  }

  set isPresenting(isPresenting: boolean) {
    if (isPresenting === this.#isPresenting) return;
    this.#isPresenting = isPresenting;
    this.renderNow();
  }

  /**
   * Shows a text, paused at the moment that `choose` returns for its figure. The old picture stays until the new one is complete.
   * Returns false if a later call has taken over.
   */
  async show(text: string, overrides: SceneText, choose: (figure: FigureState) => number): Promise<boolean> {
    const move = ++this.#moves;
    const isOpen =
      text === this.#text &&
      String([...overrides]) === String([...this.#overrides]) &&
      !this.figure?.isChanged;
    this.keepsPicture = true;
    [this.#text, this.#overrides] = [text, overrides];
    // Only the first load must finish. After that, a new opening ends the one before.
    this.#loaded ??= this.ready();
    await this.#loaded;
    if (!isOpen && move > 1) this.reopen();
    await this.ready();
    if (move !== this.#moves) return false;
    // Unlike `seek`, this does not wait until an earlier, distant moment is reached.
    this.act({ type: 'paused' });
    if (this.figure) this.act({ type: 'scrubbed', atUs: choose(this.figure) });
    await this.inOrder(() => {});
    if (move !== this.#moves) return false;
    this.#knownUs = this.atUs;
    this.#scrolledFor = '';
    this.keepsPicture = false;
    // The editor's buttons need the servers of a new text at once. A mere move can wait for the next frame.
    if (isOpen && this.frame) this.act({ type: 'paused' });
    else if (this.frame) this.renderUnmeasured();
    else this.renderNow();
    return true;
  }

  /** Presses *Next* (1) or *Back* (-1). A figure without them plays, or goes back to its start. */
  step(by: 1 | -1): void {
    if (this.figure?.plan.hasStopButtons) this.act({ type: 'figureStepped', by });
    else this.act({ type: by === 1 ? 'playToggled' : 'jumpedToStart' });
  }

  protected override opening(): Opening {
    // The picture follows the cursor, so it shows a story one stop at a time.
    const attributes = new Map([['figure', ''], ['story', 'false'], ...this.#overrides]);
    return {
      url: { query: '', fragment: '' },
      source: { text: this.#text },
      attributes,
      hasOwnWarnings: true,
    };
  }

  readonly #drawFigure = figureDrawer();

  protected override draw(viewModel: ViewModel): TemplateResult {
    if (!this.figure) return super.draw(viewModel);
    const page = { ...this.state.page, width: this.#drawnWidth };
    return this.#drawFigure({
      viewModel: { ...viewModel, ui: { ...viewModel.ui, dispatch: this.#pictureActed } },
      state: { ...this.state, page },
      dispatch: this.act,
      overPictures: (pictures) => {
        this.#limitShrinking(pictures);
        return this.#isPresenting ? null : this.#serverButtons(pictures);
      },
    });
  }

  /** At most that of a blog and of an exported file. The page enlarges it if there is room. */
  get #drawnWidth(): number {
    return Math.min(this.state.page.width, hasPuzzle(this.state.scene) ? PUZZLE_WIDTH : USUAL_WIDTHS.wide);
  }

  protected override shown(viewModel: ViewModel): void {
    this.#viewModel = viewModel;
    this.frame = viewModel.frame;
    if (this.atUs !== this.#knownUs && !this.figure?.isChanged) this.listener?.played(this.atUs);
    this.#knownUs = this.atUs;
    this.#scrollToPlayhead();
  }

  /** A tall sequence scrolls to its latest row, and a storyboard to the still that includes the playhead. */
  #scrollToPlayhead(): void {
    const box = this.shadowRoot?.querySelector('.figure-pictures');
    const key = JSON.stringify([this.atUs, this.state.page]);
    if (!box || this.#scrolledFor === key) return;
    this.#scrolledFor = key;
    const parts = this.#partsOfStill(box) ?? box.querySelectorAll('.transmission, .lifeline-note');
    const bottoms = Array.from(parts, (part) => part.getBoundingClientRect().bottom);
    if (bottoms.length === 0) return;
    const { bottom, height } = box.getBoundingClientRect();
    box.scrollTop += ((Math.max(...bottoms) - bottom) * box.clientHeight) / height + SCROLL_MARGIN;
    keepNamesInView(box);
  }

  /** Those of the still that includes the playhead, in the case that the text plays; `null` without a storyboard. */
  #partsOfStill(box: Element): Iterable<Element> | null {
    const plan = this.figure?.plan;
    if (plan?.form.kind !== 'stills') return null;
    const story = plan.form.stills.filter(
      ({ caseIndex }) => caseIndex === null || caseIndex === plan.shownCase,
    );
    const still = story.find(({ frame }) => frame.atUs >= this.atUs) ?? story.at(-1);
    return box.querySelectorAll(
      `[data-still="${still?.caseIndex ?? ''} ${still?.mark}"]:not([data-figure=legend])`,
    );
  }

  /** Pictures shrink to fit, and scroll if that cannot help. Those that scroll with the playhead anyway stay larger. */
  #limitShrinking(pictures: readonly PlacedPicture[]): void {
    const { page } = this.state;
    const height = Math.max(PADDING, ...pictures.map(({ box }) => box.y + box.height)) - PADDING;
    const scale = Number(this.style.getPropertyValue('--scale') || 1);
    const plan = this.figure?.plan;
    let share = LEAST_WHOLE / scale;
    if (plan?.form.kind === 'stills' || plan?.pictures.some((name) => name === 'sequence' || name === 'flow'))
      share = page.width < NARROW ? LEAST_NARROW : 1 / scale;
    const least = height * (this.#isPresenting ? LEAST_PRESENTED : share);
    this.style.setProperty('--least-height', `${least > page.height ? height : least}px`);
  }

  #serverButtons(pictures: readonly PlacedPicture[]): unknown {
    return pictures.map(({ box, panel, servers = [] }) =>
      servers.map(({ id, x, y, radius }) => {
        const r = Math.max(radius + MARGIN, LEAST_RADIUS);
        const click = ({ target }: Event) =>
          this.listener?.nameClicked(
            id,
            (target as Element).getBoundingClientRect(),
            panel.caseIndex ?? undefined,
          );
        return svg`<foreignObject x=${box.x + x - r} y=${box.y + y - r} width=${2 * r} height=${2 * r}><button type="button"
          aria-label="Server ${nameOf(panel.ui, id)}" aria-pressed=${this.#picked.get(id) ?? nothing} @click=${click}></button></foreignObject>`;
      }),
    );
  }

  #entryAt({ clientX: x, clientY: y }: MouseEvent): Element | undefined {
    if (this.#isPresenting || !this.hasOnePanel) return undefined;
    return [...(this.shadowRoot?.querySelectorAll('.entry[role=button]') ?? [])].find((entry) => {
      const { left, right, top, bottom } = entry.getBoundingClientRect();
      return left <= x && x <= right && top <= y && y <= bottom;
    });
  }

  /** The place of the entry to which a click is being passed on. */
  #clickedBox = new DOMRect();

  readonly #pictureActed = (action: DiagramAction): void => {
    if (action.type !== 'entrySelected') return;
    const { server, index } = action;
    this.listener?.entryClicked({ type: 'entry', server, index }, this.#clickedBox);
  };

  /** The pictures are inert, so only the position tells which name or entry was clicked. */
  #clicked(event: MouseEvent): void {
    const target = event.composedPath()[0] as Element;
    if (this.#isPresenting || target.closest('button, input')) return;
    const sentence = target.closest('.figure-sentence');
    if (sentence) this.listener?.sentenceClicked(sentence.textContent.trim());
    if (!target.closest('.figure-pictures')) return;
    const entry = this.#entryAt(event);
    if (entry) {
      this.#clickedBox = entry.getBoundingClientRect();
      entry.dispatchEvent(new MouseEvent('click'));
      return;
    }
    const { clientX: x, clientY: y } = event;
    let nearest = { id: '', box: new DOMRect(), distance: TOLERANCE };
    for (const name of this.shadowRoot?.querySelectorAll('[data-name]') ?? []) {
      const box = name.getBoundingClientRect();
      const distance = Math.max(box.left - x, x - box.right, box.top - y, y - box.bottom);
      if (distance <= nearest.distance) nearest = { id: name.getAttribute('data-name') ?? '', box, distance };
    }
    if (nearest.id) this.listener?.nameClicked(nearest.id, nearest.box);
  }
}
