// A reader's variation: its title, its panels, and the moves that can follow.

import { html, nothing, svg, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { ref } from 'lit-html/directives/ref.js';
import type { WhatIfLabel } from '../../../base/translations/what-if.ts';
import { labelOf } from '../../../diagrams/appearance.ts';
import { classes } from '../../../diagrams/selectable.ts';
import type { MoveMenu } from '../../../stage/moves/typed/menu.ts';
import { type MenuActions, menuHeading, menuRows } from '../../../stage/panels/stage/move-menus.ts';
import type { PlacedPicture } from '../../figures/layout/draw.ts';
import { legendOf, panelFigure } from '../../figures/layout/story.ts';
import { svgOf } from '../../figures/layout/story-pictures.ts';
import { analysisBox } from '../../figures/pictures/analysis/lines.ts';
import type { DrawnServer } from '../../figures/state/painters.ts';
import type { FigurePlan } from '../../figures/state/plan.ts';
import { maxStills, type Still } from '../../figures/state/storyboard.ts';
import type { VerdictRow } from '../../figures/state/verdict.ts';
import { serverButton } from '../../figures/view/server-buttons.ts';
import type { AddedPanel, Continuation } from '../continuation.ts';
import type { ClusterSetup } from '../own-case.ts';
import { setupMenus } from './setup.ts';
import './styles.ts';

export interface VariationProps extends Continuation {
  /** That of the original story, and its panel at the fork. */
  readonly plan: FigurePlan;
  readonly lastShared: Still | undefined;
  readonly lang: string | null;
  readonly menu: MoveMenu;
  readonly showsOriginal: boolean;
  /** Only in *Your own case*. */
  readonly setup: ClusterSetup | undefined;
  /** Whether it takes the place of the whole story page. */
  readonly isPage: boolean;
  /** Says why later moves are not shown. It stands where the reader is: at the setup that they have changed, or at the moves. */
  readonly notice: { readonly text: string; readonly at: 'setup' | 'moves' } | null;
  /** The buttons of a write's verdict. */
  readonly buttonsOf: (row: VerdictRow) => unknown;
  /** Whether the analysis shows only its first line. */
  readonly isQuiet: boolean;
  readonly canUndo: boolean;
  readonly hasWebsite: boolean;
  readonly actions: VariationActions;
}

export interface VariationActions extends MenuActions {
  attach(section: Element | undefined): void;
  keyPressed(event: KeyboardEvent): void;
  undo(): void;
  startOwnCase(): void;
  continueOnStage(): void;
  changeSetup(part: Partial<ClusterSetup>): void;
  toggleOriginal(): void;
  share(): void;
  edit(continuation: Continuation): void;
}

export function variationSection(props: VariationProps): TemplateResult {
  const { opening, lines, isQuiet, plan, setup, isPage, actions } = props;
  const panels = opening ? [opening, ...props.panels] : props.panels;
  const latest = panels.at(-1);
  const spoken = (isQuiet ? lines.slice(0, 1) : lines).map(({ text }) => text);
  // A story with logs has its own legend below.
  const legend = plan.pictures.includes('logs') && !isPage ? undefined : latest?.legend;
  function keyPressed(event: KeyboardEvent): void {
    if (!isPage) event.stopPropagation(); // the player above would take the arrows and the space bar
    actions.keyPressed(event);
  }
  return html`<section class=${classes('variation', isPage && 'is-page')} lang=${props.lang || nothing} ${ref(actions.attach)} @keydown=${keyPressed}>
    ${setup ? ownCaseHeader(props, setup) : variationHeader(props)}
    <div class="figure-spoken" role="status">${[latest?.panel.caption?.text, ...spoken].join(' ')}</div>
    <div class="variation-body"><div class="story-grid">${panels.map((one) => addedPanel(props, one, one === latest))}</div>
      <div class="variation-next">${analysisBox({ ...props, ui: plan })}${movesBox(props)}</div></div>
    ${legend && legendOf({ ...legend, svg: svgOf(legend) })}
  </section>`;
}

function variationHeader({
  cut,
  moves,
  plan,
  lastShared,
  showsOriginal,
  actions,
}: VariationProps): TemplateResult {
  const title = moves.length > 0 ? cut.wording.title(moves) : labelOf(plan, 'What if…?');
  const hasFolded =
    plan.form.kind === 'stills' && (plan.headings.length > 1 || lastShared !== plan.form.stills.at(-1));
  const link = (label: WhatIfLabel, press: () => void) =>
    html`<button type="button" class="variation-link" @click=${press}>${cut.wording.label(label)}</button>`;
  return html`<div class="variation-header"><h2 dir="auto">${title}</h2>
    ${hasFolded ? link(showsOriginal ? 'Hide the original ending' : 'Show the original ending', actions.toggleOriginal) : nothing}
    ${link('Start your own case', actions.startOwnCase)}</div>`;
}

function ownCaseHeader(props: VariationProps, setup: ClusterSetup): TemplateResult {
  const { cut, isPage, actions } = props;
  const title = cut.wording.label('Your own case');
  return html`${isPage ? html`<h1 class="story-title">${title}</h1>` : html`<h2>${title}</h2>`}
    ${setupMenus(setup, cut.wording, actions.changeSetup, isPage && html`<button type="button" class="variation-link" @click=${actions.continueOnStage}>${labelOf(props.plan, 'Continue on the stage')}</button>`)}${noticeAt('setup', props)}`;
}

function noticeAt(place: 'setup' | 'moves', { notice }: VariationProps): unknown {
  return notice?.at === place ? html`<p class="story-warning" role="alert">${notice.text}</p>` : nothing;
}

export const damageNotice = (message: string, { undo }: VariationActions): TemplateResult =>
  html`<p class="figure-problem" role="alert" lang="en">${message} <button type="button" class="story-button" @click=${undo}>Undo</button></p>`;

function addedPanel(
  props: VariationProps,
  { panel, picture }: AddedPanel,
  isLatest: boolean,
): TemplateResult {
  const shown = picture && {
    description: picture.description,
    svg: guard([picture], () => svgOf(picture)),
    overlay: isLatest ? svgOf({ ...picture, content: serverButtons(props, picture.parts) }) : undefined,
  };
  return panelFigure({ pictureOf: () => shown }, panel);
}

export function serverButtons(
  { cut, menu, actions }: VariationProps,
  pictures: readonly PlacedPicture[],
): unknown {
  function button(box: PlacedPicture['box'], server: DrawnServer): unknown {
    const { id } = server;
    let label: WhatIfLabel = 'What happens to #?';
    let isChosen = menu.type === 'server' && menu.id === id;
    if (menu.type === 'choice') {
      if (!menu.choice.candidates.includes(id)) return nothing;
      isChosen = menu.chosen.includes(id);
      label = isChosen ? 'Deselect #' : 'Select #';
    }
    return svg`<g data-menu=${id} class=${classes(isChosen && 'is-chosen')}>${serverButton(box, server, cut.wording.label(label, id), () => actions.pressServer(id))}</g>`;
  }
  const buttons = pictures.map(({ box, servers = [] }) => servers.map((server) => button(box, server)));
  return svg`<g class="figure-servers">${buttons}</g>`;
}

function movesBox(props: VariationProps): TemplateResult {
  const { cut, panels, plan, lastShared, menu, warnings, actions } = props;
  const { wording } = cut;
  const isFull = cut.stops + panels.length >= maxStills(true);
  const hint =
    menu.type === 'choice'
      ? 'Choose them here or in the picture.'
      : 'You can also choose a server in the picture.';
  const hasServers =
    cut.isOwnCase || panels.length > 0 || (lastShared !== undefined && plan.pictures.includes('cluster'));
  const full = html`<div class="moves-row">${wording.label('A story has at most # panels.', String(maxStills(true)))}
    ${props.hasWebsite ? html`<button type="button" class="story-button primary" @click=${() => actions.edit(props)}>${wording.label('Continue in the editor')}</button>` : nothing}</div>`;
  return html`<div class="moves">
    <div class="moves-header">
      <h3 tabindex="-1" aria-level=${props.isPage ? 2 : nothing}>${menuHeading(props)}</h3>
      ${hasServers && menu.type !== 'server' && !isFull ? html`<span>${wording.label(hint)}</span>` : nothing}
    </div>
    <div class="moves-list">${noticeAt('moves', props)}${warnings.map((text) => html`<p class="story-warning">${text}</p>`)}${isFull ? full : menuRows(props)}</div>
    <div class="moves-tools">${tools(props)}</div>
  </div>`;
}

function tools(props: VariationProps): unknown[] {
  const { cut, moves, canUndo, isPage, hasWebsite, actions } = props;
  if (isPage && !canUndo) return [];
  const tool = (name: string, label: WhatIfLabel, press: () => void) =>
    html`<button type="button" class="variation-link" data-action=${name} @click=${press}>${cut.wording.label(label)}</button>`;
  const undo = tool('undo', canUndo ? 'Undo' : 'Close', actions.undo);
  if (moves.length === 0 || !hasWebsite) return [undo];
  return [undo, tool('share', 'Share', actions.share), tool('edit', 'Edit', () => actions.edit(props))];
}
