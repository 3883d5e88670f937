// What the stage shows while *Move by move* is on. The buttons of the moves are those of *What if…?* (stage/panels/stage/move-menus.ts).
// The bar is as high as the main controls that it replaces, and its menus float above it, so the rest of the stage stays in place.

import { html, nothing, type TemplateResult } from 'lit-html';
import { directive } from 'lit-html/directive.js';
import { guard } from 'lit-html/directives/guard.js';
import { belongsToInputMethod } from '../../../base/browser/input-method.ts';
import { t } from '../../../base/translations/t.ts';
import { clusterDiagram } from '../../../diagrams/cluster/cluster.ts';
import type { Size, Ui } from '../../../diagrams/types.ts';
import type { NextMoves } from '../../moves/offers/next-moves.ts';
import { nextMoves } from '../../moves/offers/stage-position.ts';
import type { Move } from '../../moves/typed/kinds.ts';
import { type MoveMenu, SUGGESTED } from '../../moves/typed/menu.ts';
import { hasMore, stepsByEvent } from '../../scene/screen.ts';
import type { Action } from '../../state/actions.ts';
import { isLow } from '../../state/page-shape.ts';
import { isSolving } from '../../state/slots.ts';
import { type State, stagePanelOf } from '../../state/state.ts';
import styles from '../../style/move-bar.css?inline';
import { moveBarSheet } from '../../style/sheets.ts';
import type { PageProps } from '../card.ts';
import { icons } from '../icons.ts';
import { keepsFocus, Popup, type PopupOptions } from '../popup.ts';
import { taskViews } from '../slots.ts';
import {
  allMovesButton,
  buttonsOf,
  type MenuProps,
  menuActions,
  menuHeading,
  menuRows,
  moreRows,
  splitButton,
  suggestedButtons,
} from './move-menus.ts';

export { systemList, systemOf } from './system-list.ts';

moveBarSheet.replaceSync(styles);

/** The widths at which stage/style/footer.css changes the bottom bar. */
const ONE_ROW_FROM = 720;
const FULL_SIZE_FROM = 1100;
/** At a fixed pace, the playback controls include the list of speeds. */
const SPEED_LIST_WIDTH = 108;

function offeredMoves(props: PageProps): NextMoves | null {
  const { viewModel, state } = props;
  return isSolving(state) ? (taskViews(state)?.moves(props) ?? null) : nextMoves(viewModel, state);
}

/** `null` if the run is too long for another move, and while a puzzle loads. */
export function menuProps(props: PageProps): MenuProps | null {
  const { state, dispatch } = props;
  const next = offeredMoves(props);
  if (!next) return null;
  function openMenu(menu: MoveMenu): void {
    const isMore = menu.type === 'all' && hasMore(state);
    dispatch({ type: 'menuOpened', menu: isMore ? SUGGESTED : menu });
    if (isMore) dispatch({ type: 'stagePanelToggled', panel: 'more' });
    else if (menu !== SUGGESTED) dispatch({ type: 'selectionCleared' }); // a menu takes the place of a card
  }
  const menu = state.moveMenu;
  const actions = menuActions(menu, {
    openMenu,
    move: (move) => dispatch({ type: 'movesMade', moves: [move] }),
  });
  return { ...next, actions, menu, slots: 1 + slotCount(state) };
}

/** How many suggestions fit beside *Let it run*. The widths are those of stage/style/move-bar.css. */
function slotCount(state: State): number {
  const { page } = state;
  if (isLow(page)) return page.width < 740 ? 1 : 2;
  if (page.width < ONE_ROW_FROM) return page.width < 390 ? 2 : 3;
  const width = page.width - (stepsByEvent(state) ? SPEED_LIST_WIDTH : 0);
  if (page.width < FULL_SIZE_FROM) return Math.max(1, Math.min(3, Math.floor((width - 530) / 115)));
  if (width < 1200) return 2;
  return width < 1600 ? 3 : 4;
}

/** Without the page's `moreButton`, an embed has a menu of the other moves. */
export function moveBar(props: PageProps, moreButton: TemplateResult | null): TemplateResult {
  const { state, dispatch } = props;
  const moves = menuProps(props);
  if (isSolving(state)) return puzzleBar(props, moves);
  if (!moves)
    return html`<p class="move-limit">${t('This run is too long for another move.')}</p>${timeQuestion(props)}`;
  const inputs = [moves.offers, moves.wording, moves.menu, moves.slots];
  return html`<div class="move-bar ${hasTwoRows(state.page) ? 'two-rows' : ''}" role="group" aria-label=${t('Next moves')} tabindex="-1" ${keepsFocus()}>
      <div class="move-slots" .style=${`--slots:${slotCount(state)}`}>${guard(inputs, () => suggestedButtons(moves))}</div>
      <div class="move-openers">${guard(inputs, () => splitButton(moves))}
        <button type="button" class="story-button" data-control="reads" aria-label=${t('Compare reads')} aria-expanded=${stagePanelOf(state) === 'reads'}
          @click=${() => dispatch({ type: 'stagePanelToggled', panel: 'reads' })}>${t(isLow(state.page) || state.page.width < FULL_SIZE_FROM ? 'Reads' : 'Compare reads')}</button>
        ${moreButton ?? guard(inputs, () => allMovesButton(moves))}
      </div>
    </div>
    ${moves.menu === SUGGESTED ? nothing : moveMenu(moves, props)}${timeQuestion(props)}${unfinishedQuestion(moves, props)}`;
}

const hasTwoRows = (page: Size): boolean => isLow(page) || page.width < ONE_ROW_FROM;

function puzzleBar(props: PageProps, moves: MenuProps | null): TemplateResult {
  return html`<div class="move-bar of-puzzle" role="group" aria-label=${t('Next moves')}>
      ${moves && taskViews(props.state)?.moveButtons(props, moves)}
    </div>
    ${moves && moves.menu !== SUGGESTED ? moveMenu(moves, props) : nothing}`;
}

function moveMenu(moves: MenuProps, props: PageProps): TemplateResult {
  const { menu, actions, wording } = moves;
  const { state, dispatch } = props;
  const heading = menuHeading(moves);
  function openTimeouts(): void {
    actions.closeMenu();
    dispatch({ type: 'stagePanelToggled', panel: 'timeouts' });
  }
  // Elsewhere a digit opens its server's card.
  function pressDigit(event: KeyboardEvent): void {
    const id = /^[1-9]$/.test(event.key) && moves.servers[Number(event.key) - 1];
    if (!id || menu.type !== 'choice' || event.ctrlKey || event.metaKey || event.altKey) return;
    event.stopPropagation();
    actions.pressServer(id);
  }
  const timing = html`<div class="moves-more"><b>${t('Timing')}</b><div class="moves-row">
    <button type="button" class="story-button" @click=${openTimeouts}>${t('Timeouts')}</button></div></div>`;
  return html`<div class="move-menu" data-most=${(menu.type === 'choice' && menu.choice.most) || nothing} role="group" aria-label=${heading} tabindex="-1"
      @keydown=${pressDigit} .style=${`--page-height:${state.page.height}px`} ${dismissible({ isEmbedded: state.isEmbedded, close: actions.closeMenu })}>
    <div class="titled"><h2 aria-live=${menu.type === 'choice' ? 'polite' : nothing}>${heading}</h2>
      <button type="button" class="tool small" aria-label=${t('Close the menu')} @click=${actions.closeMenu}>${icons.close}</button></div>
    ${menu.type === 'choice' ? html`<p class="soft">${wording.label(menu.choice.note ?? (menu.choice.follow ? 'Choose it here or in the picture.' : 'Choose them here or in the picture.'))}</p>` : nothing}
    ${menu.type === 'all' ? [moreRows(moves), timing] : menuRows(moves)}
  </div>`;
}

function timeQuestion({ state, dispatch }: PageProps): TemplateResult | typeof nothing {
  const { problem, isEmbedded } = state;
  if (problem?.type !== 'timeWillRun') return nothing;
  const close = () => dispatch({ type: 'problemDismissed' });
  return html`<div class="move-menu" role="alertdialog" aria-label=${t('Time will run')} aria-describedby="time-question" tabindex="-1" ${dismissible({ isEmbedded, close })}>
    <div class="titled"><h2>${t('Time will run')}</h2></div>
    <p id="time-question">${t('This turns Move by move off, so election timers can fire again.')}</p>
    <div class="moves-row">
      <button type="button" class="story-button primary" @click=${() => dispatch({ type: 'timeReleased' })}>${t('Let time run')}</button>
      <button type="button" class="story-button" @click=${close}>${t('Cancel')}</button>
    </div>
  </div>`;
}

function unfinishedQuestion(
  { wording }: MenuProps,
  { state, dispatch }: PageProps,
): TemplateResult | typeof nothing {
  const { problem, isEmbedded } = state;
  if (problem?.type !== 'moveUnfinished') return nothing;
  const { moves, shorter } = problem;
  const close = () => dispatch({ type: 'problemDismissed' });
  function answer(action: Action): void {
    close();
    dispatch(action);
  }
  function shorterButton(move: Move): TemplateResult {
    const label = move[0] === 'run' ? t('Stop it here') : wording.move(move);
    return html`<button type="button" class="story-button" @click=${() => answer({ type: 'movesMade', moves: [move, ...moves], unfinished: 'replace' })}>${label}</button>`;
  }
  const heading = t('The current move has not finished');
  const name = moves.map((move) => wording.move(move)).join('; ');
  return html`<div class="move-menu" role="alertdialog" aria-label=${heading} aria-describedby="unfinished-question" tabindex="-1" ${dismissible({ isEmbedded, close })}>
    <div class="titled"><h2>${heading}</h2></div>
    <p id="unfinished-question">${t('“#” will happen after it.', name)} ${shorter.length > 0 ? t('You can make it end earlier:') : nothing}</p>
    ${shorter.length > 0 ? html`<div class="moves-row">${shorter.map(shorterButton)}</div>` : nothing}
    <div class="moves-row">
      <button type="button" class="story-button primary" @click=${() => answer({ type: 'movesMade', moves, unfinished: 'finish' })}>${t('Let it finish')}</button>
      <button type="button" class="story-button" @click=${close}>${t('Cancel')}</button>
    </div>
  </div>`;
}

/** While a menu is open, a click on a server belongs to that menu. */
export function waitingCluster(props: PageProps, ui: Ui): TemplateResult {
  const moves = menuProps(props);
  const { frame, scenario } = props.viewModel;
  const holdsTimers = frame.atUs >= (scenario.fork?.atUs ?? Infinity);
  if (!moves || moves.menu === SUGGESTED)
    return clusterDiagram(frame, { ...ui, holdsTimers }, props.dispatch);
  const { menu, actions } = moves;
  let marked: readonly string[] = [];
  if (menu.type === 'choice') marked = menu.chosen;
  if (menu.type === 'server') marked = [menu.id];
  // In a puzzle, the server that moves was picked a click earlier.
  if (menu.type === 'choice' && menu.choice.subject && isSolving(props.state))
    marked = [menu.choice.subject, ...marked];
  const pickable = menu.type === 'choice' ? menu.choice.candidates : undefined;
  return clusterDiagram(frame, { ...ui, holdsTimers, site: marked, pickable }, (action) => {
    if (action.type === 'serverSelected') actions.pressServer(action.id);
    else props.dispatch(action);
  });
}

export function serverMoves(id: string, props: PageProps): TemplateResult[] | null {
  const moves = menuProps(props);
  return moves && buttonsOf(moves, id);
}

export function linkWarnings(props: PageProps): TemplateResult | typeof nothing {
  const warnings = offeredMoves(props)?.warnings ?? [];
  return warnings.length > 0
    ? html`<p class="link-warnings" role="status">${warnings.join(' ')}</p>`
    : nothing;
}

interface DismissOptions extends PopupOptions {
  readonly close: () => void;
}

/** A popup that closes on Escape and on a press elsewhere. A native popover would also close when a server is chosen in the picture. */
class Dismissible extends Popup<DismissOptions> {
  #listeners: AbortController | undefined;

  protected override rendered(element: HTMLElement, { close }: DismissOptions): void {
    this.#listeners?.abort();
    this.#listeners = new AbortController();
    const options = { capture: true, signal: this.#listeners.signal };
    function keyPressed(event: Event): void {
      if ((event as KeyboardEvent).key !== 'Escape' || belongsToInputMethod(event as KeyboardEvent)) return;
      event.preventDefault();
      close();
    }
    function pressed({ target }: Event): void {
      if (!(target as Element).closest('.move-menu, [data-action=more], .stage-cluster .server')) close();
    }
    element.getRootNode().addEventListener('keydown', keyPressed, options);
    element.getRootNode().addEventListener('pointerdown', pressed, options);
  }

  protected override disconnected(): void {
    this.#listeners?.abort();
    super.disconnected();
  }
}

const dismissible = directive(Dismissible);
