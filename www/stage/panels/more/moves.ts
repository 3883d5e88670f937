// The moves of *Move by move* in *More…*: all of them while time waits, and for a search those that no command can make.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import type { WhatIfLabel } from '../../../base/translations/what-if.ts';
import type { MoveKind } from '../../moves/typed/kinds.ts';
import { canSwitch } from '../../state/state.ts';
import type { ControlsProps } from '../controls/panel.ts';
import { moveByMoveViews } from '../stage/load-move-bar.ts';
import { choiceButton, type MenuProps, menuActions, moreRows, moveButton } from '../stage/move-menus.ts';
import { actionButton, explained, explainedRow } from './buttons.ts';
import type { Findable } from './findable.ts';

/** `null` while time runs. A move closes *More…*, which covers the list with its outcome. So does a menu, which takes its place. */
function movesOf(panel: ControlsProps): MenuProps | null {
  const moves = moveByMoveViews(panel)?.menuProps(panel);
  if (!moves) return null;
  const closing =
    <Value>(act: (value: Value) => void) =>
    (value: Value) => {
      panel.dispatch({ type: 'stagePanelToggled', panel: 'more' });
      act(value);
    };
  const { move, openMenu, closeMenu } = moves.actions;
  const actions = {
    ...menuActions(moves.menu, { move: closing(move), openMenu: closing(openMenu) }),
    closeMenu,
  };
  return { ...moves, actions };
}

/** The moves that the bottom bar has no room for. */
export function otherMoves(panel: ControlsProps): TemplateResult | typeof nothing {
  const moves = movesOf(panel);
  return moves ? html`<div class="more-moves">${moreRows(moves)}</div>` : nothing;
}

/** `kinds` are moves, or the labels of choices of servers. */
function move(title: string, description: string, kinds: readonly (MoveKind | WhatIfLabel)[]): Findable {
  function draw(panel: ControlsProps): TemplateResult {
    const moves = movesOf(panel);
    if (!moves) {
      const isPossible = canSwitch(panel.state, panel.viewModel.scenario);
      const turnOn = actionButton(t('Let time wait'), { type: 'moveByMoveToggled' }, panel, isPossible);
      return explained(
        turnOn,
        html`${t(description)} <span class="needs">${t('Needs Move by move.')}</span>`,
      );
    }
    const buttons = [
      ...moves.offers
        .filter((offer) => kinds.includes(offer.move[0]))
        .map((offer) => moveButton(moves, offer.move, false)),
      ...moves.choices
        .filter(({ label }) => kinds.includes(label))
        .map((choice) => choiceButton(moves, choice)),
    ];
    return explainedRow(
      buttons,
      buttons.length > 0 ? t(description) : t('# That is not possible now.', t(description)),
    );
  }
  return { title, description, protocol: 'raft', weight: 0.8, draw };
}

export const MOVE_ITEMS: readonly Findable[] = [
  move('Write to some servers only', 'The entry reaches only the followers that you choose.', [
    'Write to some servers…',
    'writeReachingOne',
    'append',
  ]),
  move(
    'Stop a write halfway',
    'The write stops before the leader has the replies, or before the followers know of the commit.',
    ['writeStored', 'writeCommitted'],
  ),
  move('Write, and lose the reply', 'The write is committed, but its client does not learn that.', [
    'writeUnanswered',
    'loseReply',
  ]),
  move('Write as another client', 'A second client writes to the same key.', ['otherWrite']),
  move('Time out together', 'Several servers become candidates in the same instant.', ['Time out together…']),
  move('Choose who runs for leader', 'The server asks all voters, or only those that you choose.', [
    'elect',
    'forceElection',
    '# asks only some voters…',
  ]),
  move('Replicate the log', 'The leader sends its entries to its followers.', [
    'replicate',
    'sendLog',
    'sendEntry',
  ]),
  move('Delay all messages on a link', 'They wait until you release them.', [
    'Cut or delay a link…',
    'release',
    'deliver',
  ]),
  move('Let messages arrive', 'The messages in flight arrive, or the timers run for a while.', [
    'continue',
    'run',
  ]),
  move('Retry an operation', 'The client sends its last operation again.', ['retry']),
  move('Replace a voter', 'Another server takes its place, by joint consensus.', ['Replace a voter…']),
  move('Read as a second client', 'Another client asks the server that you choose.', [
    'Read as a second client…',
  ]),
];
