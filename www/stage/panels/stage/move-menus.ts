// The buttons of the moves: the suggested ones, *More…*, those of one server, and the choice of several servers.
// *What if…?* and the stage share them.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { WhatIfLabel } from '../../../base/translations/what-if.ts';
import { classes } from '../../../diagrams/selectable.ts';
import type { NextMoves } from '../../moves/offers/next-moves.ts';
import { type MoveOffer, suggested } from '../../moves/offers/offers.ts';
import type { ServerChoice } from '../../moves/offers/server-choices.ts';
import type { Move } from '../../moves/typed/kinds.ts';
import {
  afterPress,
  type MoveMenu,
  menuOrMove,
  type ServerPick,
  type ServerQuestion,
  SUGGESTED,
} from '../../moves/typed/menu.ts';

export interface MenuActions {
  move(move: Move): void;
  openMenu(menu: MoveMenu): void;
  closeMenu(): void;
  /** Makes the move, or asks for its servers. `label` is the text of its button. */
  pick(pick: ServerPick, label: WhatIfLabel): void;
  pressServer(id: string): void;
}

/** The actions of the open `menu`, from the two in which its hosts differ. */
export function menuActions(
  menu: MoveMenu,
  { move, openMenu }: Pick<MenuActions, 'move' | 'openMenu'>,
): MenuActions {
  const goOn = (next: MoveMenu | Move) => ('type' in next ? openMenu(next) : move(next));
  return {
    move,
    openMenu,
    closeMenu: () => openMenu(SUGGESTED),
    pick: (pick, label) => goOn(menuOrMove(pick, label)),
    pressServer: (id) => goOn(afterPress(menu, id)),
  };
}

export interface MenuProps extends NextMoves {
  /** How many suggestions a row of fixed width holds. The others go under *More…*. */
  readonly slots?: number;
  readonly menu: MoveMenu;
  readonly actions: MenuActions;
}

/** Each server has a dozen moves. In a larger cluster, *More…* lists only the servers. */
const MOST_SERVERS_IN_FULL = 3;
/** A longer label needs smaller type to fit into a slot. */
const LONG_LABEL = 32;

export function menuHeading({ wording, menu }: MenuProps): string {
  if (menu.type === 'server') return wording.label('What happens to #?', menu.id);
  if (menu.type === 'choice') return wording.label(menu.choice.question, menu.choice.subject ?? '');
  return wording.label('What happens next?');
}

export function menuRows(props: MenuProps): TemplateResult {
  const { menu } = props;
  if (menu.type === 'choice') return choiceRows(props, menu.choice, menu.chosen);
  if (menu.type === 'server')
    return html`<div class="moves-row">${buttonsOf(props, menu.id)}${allMovesButton(props)}</div>`;
  return html`<div class="moves-row">${suggestedButtons(props)}${splitButton(props)}${allMovesButton(props)}</div>
    ${menu.type === 'all' ? moreRows(props) : nothing}`;
}

function firstOffers({ offers, slots }: MenuProps): MoveOffer[] {
  const best = suggested(offers);
  if (slots === undefined) return best;
  // With few kinds of moves, a second move of one kind is better than an empty slot.
  return [...best, ...offers.filter((offer) => offer.rank > 0 && !best.includes(offer))].slice(0, slots);
}

const isSplit = ({ label }: ServerChoice): boolean => label === 'Split…';

export const suggestedButtons = (props: MenuProps): TemplateResult[] =>
  firstOffers(props).map(({ move }) => moveButton(props, move));

export function splitButton(props: MenuProps): TemplateResult {
  const split = props.choices.find(isSplit);
  return html`${split && choiceButton(props, split)}`;
}

export function allMovesButton({ wording, menu, actions }: MenuProps): TemplateResult {
  const isOpen = menu.type === 'all';
  return html`<button type="button" class="story-button" data-action="more" aria-expanded=${isOpen}
    @click=${() => (isOpen ? actions.closeMenu() : actions.openMenu({ type: 'all' }))}>${wording.label('More…')}</button>`;
}

/** The moves that the first row lacks. */
export function moreRows(all: MenuProps): TemplateResult[] {
  const { wording, servers, offers, choices, actions } = all;
  const [best, shown] = [suggested(offers), firstOffers(all)];
  const props = {
    ...all,
    // A suggestion without room must not hide among its server's moves.
    offers: offers
      .filter((offer) => !shown.includes(offer))
      .map((offer) => (best.includes(offer) ? { ...offer, server: null } : offer)),
    choices: choices.filter((choice) => !isSplit(choice)),
  };
  const row = (name: string, buttons: unknown) =>
    html`<div class="moves-more" role="group" tabindex="-1" aria-label=${name}><b>${name}</b><div class="moves-row">${buttons}</div></div>`;
  const ofCluster = row(wording.label('Cluster'), buttonsOf(props, null));
  if (servers.length <= MOST_SERVERS_IN_FULL)
    return [ofCluster, ...servers.map((id) => row(wording.name(id), buttonsOf(props, id)))];
  const opener = (id: string) =>
    html`<button type="button" class="story-button moves-server" aria-expanded="false" @click=${() => actions.pressServer(id)}>${wording.name(id)}</button>`;
  return [ofCluster, row(wording.label('One server'), servers.map(opener))];
}

export function buttonsOf(props: MenuProps, id: string | null): TemplateResult[] {
  return [
    ...props.offers.filter(({ server }) => server === id).map(({ move }) => moveButton(props, move)),
    ...props.choices
      .filter(({ server = null }) => server === id)
      .map((choice) => choiceButton(props, choice)),
  ];
}

export function moveButton(
  { wording, actions }: MenuProps,
  move: Move,
  isPrimary = move[0] === 'run',
): TemplateResult {
  const label = wording.move(move);
  return html`<button type="button" class=${classes('story-button', isPrimary && 'primary', label.length > LONG_LABEL && 'is-long')}
    data-repeats=${move[0] === 'write' ? 'write' : nothing} @click=${() => actions.move(move)}>${label}</button>`;
}

export function choiceButton({ wording, actions }: MenuProps, choice: ServerChoice): TemplateResult {
  return html`<button type="button" class="story-button" aria-expanded="false"
    @click=${() => actions.pick(choice, choice.label)}>${wording.label(choice.label, choice.subject ?? '')}</button>`;
}

function choiceRows(props: MenuProps, choice: ServerQuestion, chosen: readonly string[]): TemplateResult {
  const { wording, actions } = props;
  const moves = choice.movesFor?.(chosen) ?? [];
  const changesNothing = moves.length === 0 && chosen.length >= (choice.least ?? choice.most ?? 1);
  const [withAll] = (choice.offersAll && choice.movesFor?.(choice.candidates)) || [];
  const allButton =
    withAll &&
    html`<button type="button" class="story-button" @click=${() => actions.move(withAll)}>${wording.label('All of them')}</button>`;
  const toggle = (id: string) =>
    html`<button type="button" class="story-button moves-server" aria-pressed=${choice.follow ? nothing : chosen.includes(id)} @click=${() => actions.pressServer(id)}>${wording.name(id)}</button>`;
  return html`<div class="moves-row" role="group" aria-label=${menuHeading(props)}>${choice.candidates.map(toggle)}${allButton}</div>
    <div class="moves-row" aria-live="polite">${moves.map((move) => moveButton(props, move, moves.length === 1))}
      ${changesNothing ? wording.label('That would change nothing.') : nothing}
      <button type="button" class="story-button" @click=${actions.closeMenu}>${wording.label('Cancel')}</button></div>`;
}
