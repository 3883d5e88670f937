// The template of a story: its header, its panels and its footnotes. The build renders it for the answers, and the element for all others.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Label } from '../../../base/translations/labels.ts';
import { labelOf, type Styled, translated } from '../../../diagrams/appearance.ts';
import { classes } from '../../../diagrams/selectable.ts';
import { dirOf } from '../../../diagrams/text-direction.ts';
import { answerUrl } from '../../../run/scenario/answer-url.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import type { FigurePlan } from '../state/plan.ts';
import type { FigurePanel } from './panels.ts';
import { decidingPanel, type Footnote, panelsOfCase } from './story-text.ts';
import { verdictBox } from './verdict.ts';

export interface StoryHeader {
  readonly ui: Styled;
  /** Whether the story is the page itself, and not part of a post. */
  readonly isPage: boolean;
  /** The line above the title, which says where the story comes from. */
  readonly origin: unknown;
  readonly title: string;
  readonly answer?: unknown;
  /** The panel that the answer is about. */
  readonly deciding?: unknown;
  readonly paragraph: unknown;
  readonly isPlayerOpen?: boolean;
  /** Each button is left out without its listener. */
  readonly play?: ((event: Event) => void) | undefined;
  readonly share?: (event: Event) => void;
  /** A button that only some stories have. */
  readonly extra?: unknown;
  /** A URL makes it a link. */
  readonly edit?: string | (() => void);
}

export interface StoryBody {
  readonly plan: FigurePlan;
  readonly panels: readonly FigurePanel[];
  /** Its SVG elements: one, or a wide and a narrow one. `undefined` if it is not drawn yet. */
  pictureOf(of: FigurePanel | 'legend'): { svg: unknown; description: string; overlay?: unknown } | undefined;
  readonly footnotes: readonly Footnote[];
  /** Whether the header shows one of the panels. */
  readonly hasDeciding: boolean;
  /** The URL of the website; empty if there is none to link to. */
  readonly home: string;
  /** A button in the corner of a panel. */
  readonly action?: ((panel: FigurePanel) => unknown) | undefined;
  /** A reader's variation, and what it does to the panels that it does not continue. */
  readonly sequel?: unknown;
  readonly foldOf?: (panel: FigurePanel) => PanelFold | undefined;
}

/** A `blank` or `faded` panel keeps its room, so that its neighbour does not move. */
export type PanelFold = 'gone' | 'blank' | 'faded';

export function storyHeader(header: StoryHeader): TemplateResult {
  const { ui, isPage, origin, title, paragraph, isPlayerOpen, play, edit, share } = header;
  const heading = isPage
    ? html`<h1 class="story-title" dir=${dirOf(title)}>${title}</h1>`
    : html`<h2 class="story-title" dir=${dirOf(title)}>${title}</h2>`;
  const editButton =
    typeof edit === 'string'
      ? html`<a class="story-button" href=${edit}>${labelOf(ui, 'Edit')}</a>`
      : html`<button type="button" class="story-button" @click=${edit}>${labelOf(ui, 'Edit')}</button>`;
  // Reader mode drops an element whose classes mention a header, unless they mention content too.
  return html`<div class=${classes('story-header story-content', Boolean(header.deciding) && 'with-panel')} part="story-header">
    ${origin ? html`<p class="story-origin">${origin}</p>` : nothing}
    ${title ? heading : nothing}${header.answer}
    ${paragraph ? html`<div class="story-paragraph" dir=${dirOf(paragraph)}>${paragraph}</div>` : nothing}
    ${header.deciding}<div class="story-buttons">
      ${play && html`<button type="button" class="story-button primary" data-story="play" @click=${play}>${labelOf(ui, isPlayerOpen ? 'Show all steps' : 'Play')}</button>`}
      ${header.extra}${edit && editButton}
      ${share && html`<button type="button" class="story-button" data-story="share" aria-haspopup="dialog" @click=${share}>${labelOf(ui, 'Share')}</button>`}
      <span class="story-status" role="status" lang="en"></span>
    </div>
  </div>`;
}

export function storyBody(body: StoryBody): TemplateResult {
  const { plan, panels, pictureOf, footnotes, home } = body;
  const cases = [...new Set(panels.flatMap(({ caseIndex }) => caseIndex ?? []))];
  const legend = pictureOf('legend');
  const footnote = ([sentence, term, answer]: Footnote) =>
    html`${term && answer ? withAnswerLink(plan, sentence, labelOf(plan, term), home, answer) : labelOf(plan, sentence)} `;
  return html`<div class="story-body" aria-busy=${panels.every(pictureOf) ? nothing : 'true'}>
    ${body.hasDeciding ? html`<h2 class="story-whole">${labelOf(plan, 'The whole story')}</h2>` : nothing}
    ${plan.rulesOff ? html`<p class="story-warning">${plan.rulesOff}</p>` : nothing}
    <div class="story-grid">${panelsOfCase(panels, null).map((panel) => panelFigure(body, panel))}</div>
    ${cases.length > 1 ? endings(body, cases) : nothing}
    <div class="story-grid">${cases.map((index) => caseSection(body, index, cases))}</div>
    ${body.sequel ?? plan.answer?.box() ?? (plan.verdict && verdictBox(plan, plan.verdict))}${legend && legendOf(legend)}
    ${footnotes.length > 0 ? html`<p class="story-footnote">${footnotes.map(footnote)}</p>` : nothing}
  </div>`;
}

export function decidingFigure(
  panels: readonly FigurePanel[],
  scene: Scene,
  pictureOf: StoryBody['pictureOf'],
): TemplateResult | undefined {
  const panel = decidingPanel(panels, scene);
  if (!panel) return undefined;
  if (!scene.isPointed) return html`<div class="story-deciding">${panelFigure({ pictureOf }, panel)}</div>`;
  // The answer beside the picture is its caption.
  const picture = pictureOf(panel);
  return html`<div class="story-deciding pointed" data-stop=${panel.caption?.mark}>
    <div class=${classes('story-picture', !picture && 'pending')}>${picture && drawing(picture)}</div></div>`;
}

/** A label with a link to an answer in place of its `#`. */
export function withAnswerLink(ui: Styled, label: Label, text: string, home: string, slug: string): unknown {
  const [before, after] = translated(ui, label).split('#');
  return [before, home ? html`<a href=${home + answerUrl(slug)}>${text}</a>` : text, after];
}

export function panelFigure(
  { pictureOf, action, foldOf }: Pick<StoryBody, 'pictureOf' | 'action' | 'foldOf'>,
  panel: FigurePanel,
): TemplateResult {
  const { caseIndex, caption } = panel;
  const picture = pictureOf(panel);
  const fold = foldOf?.(panel);
  return html`<figure class=${classes('story-panel', panel.isAdded === true && 'added')} data-case=${caseIndex ?? ''} data-stop=${caption?.mark}
    data-fold=${fold ?? nothing} ?inert=${fold}>
    <figcaption><span class="story-number">${caption?.mark}</span> <span class="story-caption" dir=${dirOf(caption?.text)}>${caption?.text}</span></figcaption>
    <div class=${classes('story-picture', !picture && 'pending')}>
      ${picture && drawing(picture)}${picture?.overlay}
      ${action && html`<div class="story-action">${action(panel)}</div>`}
    </div>
  </figure>`;
}

/** The pictures are inert, because they contain the stage's buttons. */
const drawing = ({ svg, description }: { svg: unknown; description: string }): TemplateResult =>
  html`<div role="img" aria-label=${description}><div class="story-drawing" inert>${svg}</div></div>`;

export const legendOf: typeof drawing = (legend) => html`<div class="story-legend">${drawing(legend)}</div>`;

const verdictClass = ({ headings }: FigurePlan, index: number): string =>
  `is-${headings[index]?.verdict ?? 'neutral'}`;

function caseSection(body: StoryBody, index: number, cases: readonly number[]): TemplateResult {
  const { plan, panels } = body;
  const others = cases
    .filter((other) => other !== index)
    .map((other) => caseLink(other, labelOf(plan, 'Compare: #', plan.headings[other]?.label ?? '')));
  return html`<section class="story-case ${verdictClass(plan, index)}">
    <div class="story-case-heading" id="case-${index + 1}" tabindex="-1"><h2 dir=${dirOf(plan.headings[index]?.label)}>${plan.headings[index]?.label}</h2>${others}</div>
    ${panelsOfCase(panels, index).map((panel) => panelFigure(body, panel))}
  </section>`;
}

/** In one column the cases lie far apart, so their last captions also stand together at the fork. */
function endings({ plan, panels }: StoryBody, cases: readonly number[]): TemplateResult {
  const lastCaption = (index: number) => panelsOfCase(panels, index).at(-1)?.caption?.text;
  const ending = (index: number) =>
    html`<p class=${verdictClass(plan, index)} dir=${dirOf(lastCaption(index))}>${caseLink(index, plan.headings[index]?.label)}
      ${lastCaption(index)}</p>`;
  return html`<div class="story-endings"><b>${labelOf(plan, 'How it can end')}</b>${cases.map(ending)}</div>`;
}

const caseLink = (index: number, text: unknown): TemplateResult =>
  html`<a href="#case-${index + 1}" @click=${goToCase}>${text}</a>`;

/** A fragment cannot lead into a shadow root, and the page's URL is not ours to change. */
function goToCase(event: Event): void {
  event.preventDefault();
  const link = event.currentTarget as HTMLAnchorElement;
  const heading = link.closest('.story-body')?.querySelector<HTMLElement>(link.hash);
  heading?.scrollIntoView();
  heading?.focus({ preventScroll: true });
}
