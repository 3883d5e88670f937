// A reader's variation: its title, its panels, and the moves that can follow.

import { html, nothing, svg, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { ref } from 'lit-html/directives/ref.js';
import { labelOf } from '../../diagrams/appearance.ts';
import { classes } from '../../diagrams/selectable.ts';
import type { PlacedPicture } from '../../figure/draw.ts';
import { legendOf, panelFigure } from '../../figure/story.ts';
import { svgOf } from '../../figure/story-pictures.ts';
import type { FigurePlan } from '../../state/figure/plan.ts';
import { maxStills, type Still } from '../../state/figure/storyboard.ts';
import { storySheet, whatIfSheet } from '../../style/sheets.ts';
import storyStyle from '../../style/story.css?inline';
import style from '../../style/what-if.css?inline';
import type { WhatIfLabel } from '../../translations/what-if.ts';
import type { AddedPanel, Continuation } from '../../what-if/continuation.ts';
import type { Move } from '../../what-if/moves.ts';
import { type MoveOffer, suggested } from '../../what-if/offers.ts';
import { serverButton } from '../figure/server-buttons.ts';

storySheet.replaceSync(storyStyle); // a plain player has not loaded it
whatIfSheet.replaceSync(style);

export interface VariationProps extends Continuation {
  /** That of the original story, and its panel at the fork. */
  readonly plan: FigurePlan;
  readonly fork: Still | undefined;
  readonly lang: string | null;
  /** Which moves are listed. Any other value is the id of a server. */
  readonly menu: 'suggested' | 'all' | (string & {});
  readonly showsOriginal: boolean;
  /** Whether *Undo* can return to another variation. */
  readonly hasEarlier: boolean;
  readonly hasWebsite: boolean;
  readonly actions: VariationActions;
}

export interface VariationActions {
  attach(section: Element | undefined): void;
  move(move: Move): void;
  undo(): void;
  openMenu(menu: VariationProps['menu']): void;
  toggleOriginal(): void;
  share(): void;
  edit(continuation: Continuation): void;
}

export function variationSection(props: VariationProps): TemplateResult {
  const { cut, moves, panels, plan, fork, showsOriginal, actions } = props;
  const title = moves.length > 0 ? cut.wording.title(moves) : labelOf(plan, 'What if…?');
  const hasFolded =
    plan.form.kind === 'stills' && (plan.headings.length > 1 || fork !== plan.form.stills.at(-1));
  const toggle = cut.wording.label(showsOriginal ? 'Hide the original ending' : 'Show the original ending');
  const latest = panels.at(-1);
  // A story with logs has its own legend below.
  const legend = plan.pictures.includes('logs') ? undefined : latest?.legend;
  return html`<section class="variation" lang=${props.lang || nothing} ${ref(actions.attach)} @keydown=${(event: KeyboardEvent) => keyPressed(props, event)}>
    <div class="variation-header"><h2 dir="auto">${title}</h2>
      ${hasFolded ? html`<button type="button" class="variation-link" @click=${actions.toggleOriginal}>${toggle}</button>` : nothing}</div>
    <div class="figure-spoken" role="status">${latest?.panel.caption?.text}</div>
    <div class="variation-body"><div class="story-grid">${panels.map((one) => addedPanel(props, one))}</div>${movesBox(props)}</div>
    ${legend && legendOf({ ...legend, svg: svgOf(legend) })}
  </section>`;
}

function keyPressed({ menu, actions }: VariationProps, event: KeyboardEvent): void {
  event.stopPropagation(); // the player above would take the arrows and the space bar
  if (event.key === 'Escape' && menu !== 'suggested') actions.openMenu('suggested');
}

export const damageNotice = (message: string, { undo }: VariationActions): TemplateResult =>
  html`<p class="figure-problem" role="alert" lang="en">${message} <button type="button" class="story-button" @click=${undo}>Undo</button></p>`;

function addedPanel(props: VariationProps, { panel, picture }: AddedPanel): TemplateResult {
  const isLatest = panel === props.panels.at(-1)?.panel;
  const shown = picture && {
    description: picture.description,
    svg: guard([picture], () => svgOf(picture)),
    overlay: isLatest ? svgOf({ ...picture, content: serverButtons(props, picture.parts) }) : undefined,
  };
  return panelFigure({ pictureOf: () => shown }, panel);
}

export function serverButtons({ cut, actions }: VariationProps, pictures: readonly PlacedPicture[]): unknown {
  const buttons = pictures.map(({ box, servers = [] }) =>
    servers.map((server) =>
      serverButton(box, server, cut.wording.label('What happens to #?', server.id), () =>
        actions.openMenu(server.id),
      ),
    ),
  );
  return svg`<g class="figure-servers">${buttons}</g>`;
}

function movesBox(props: VariationProps): TemplateResult {
  const { cut, panels, plan, fork, menu, warnings, actions } = props;
  const { wording } = cut;
  const isFull = cut.stops + panels.length >= maxStills(true);
  const isOfServer = menu !== 'suggested' && menu !== 'all';
  const hasServers = panels.length > 0 || (fork !== undefined && plan.pictures.includes('cluster'));
  const full = html`<div class="moves-row">${wording.label('A story has at most # panels.', String(maxStills(true)))}
    ${props.hasWebsite ? html`<button type="button" class="story-button primary" @click=${() => actions.edit(props)}>${wording.label('Continue in the editor')}</button>` : nothing}</div>`;
  return html`<div class="moves">
    <div class="moves-header">
      <h3 tabindex="-1">${isOfServer ? wording.label('What happens to #?', menu) : wording.label('What happens next?')}</h3>
      ${hasServers && !isOfServer && !isFull ? html`<span>${wording.label('You can also click a server.')}</span>` : nothing}
    </div>
    <div class="moves-list">${warnings.map((text) => html`<p class="story-warning">${text}</p>`)}${isFull ? full : moveRows(props)}</div>
    <div class="moves-tools">${tools(props)}</div>
  </div>`;
}

function tools(props: VariationProps): unknown[] {
  const { cut, moves, hasEarlier, hasWebsite, actions } = props;
  const tool = (name: string, label: WhatIfLabel, press: () => void) =>
    html`<button type="button" class="variation-link" data-action=${name} @click=${press}>${cut.wording.label(label)}</button>`;
  const undo = tool('undo', moves.length > 0 || hasEarlier ? 'Undo' : 'Close', actions.undo);
  if (moves.length === 0 || !hasWebsite) return [undo];
  return [undo, tool('share', 'Share', actions.share), tool('edit', 'Edit', () => actions.edit(props))];
}

function moveRows({ cut: { wording }, offers, menu, actions }: VariationProps): TemplateResult {
  const button = ({ move }: MoveOffer) =>
    html`<button type="button" class=${classes('story-button', move[0] === 'run' && 'primary')} @click=${() => actions.move(move)}>${wording.move(move)}</button>`;
  const first =
    menu === 'suggested' || menu === 'all'
      ? suggested(offers)
      : offers.filter(({ server }) => server === menu);
  const others = menu === 'all' ? offers.filter((offer) => !first.includes(offer)) : [];
  const position = (server: string | null) => Number(server?.slice(1) ?? 0);
  const servers = [...new Set(others.map(({ server }) => server))].sort((a, b) => position(a) - position(b));
  const row = (id: string | null) =>
    html`<div class="moves-more"><b>${id && wording.name(id)}</b>
      <div class="moves-row">${others.filter(({ server }) => server === id).map(button)}</div></div>`;
  return html`<div class="moves-row">${first.map(button)}
    <button type="button" class="story-button" aria-expanded=${menu === 'all'} @click=${() => actions.openMenu('all')}>${wording.label('More…')}</button>
  </div>${servers.map(row)}`;
}
