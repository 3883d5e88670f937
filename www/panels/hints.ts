// Three hints for new visitors: crash the leader, split the network, and read an outdated value. The next hint appears when the
// visitor has followed the current one. A hint that does not fit the run at the playhead waits.

import { html, nothing, type TemplateResult } from 'lit-html';
import { isPartitioned } from '../diagrams/cluster/partition-sides.ts';
import { hasCommand } from '../engine/scenario.ts';
import { canDecide, leaderOf } from '../explain/quorum.ts';
import type { Command, Frame } from '../generated/engine.ts';
import type { Dispatch } from '../state/actions.ts';
import { HINT_COUNT, type State } from '../state/state.ts';
import { icons } from './icons.ts';

/** Whether a command does what the hints ask the visitor to do. */
const isFault = (command: Command): boolean =>
  command.type === 'fault'
    ? command.fault === 'crash' || command.fault === 'power-off'
    : command.type === 'partition' || command.type === 'cut';

const HINT_TEXTS: readonly ((frame: Frame, state: State) => string | null)[] = [
  (frame, state) => {
    const leader = leaderOf(frame)?.id;
    const keys = keyHint(state);
    const others = frame.servers.filter(({ id, up }) => up && id !== leader).map(({ id }) => id);
    if (isPartitioned(frame) || !canDecide(frame, others, 'election')) return null;
    if (leader)
      return `${leader} is the leader and wears the crown. Select it${keys(leader.slice(1))} and crash it${keys('C')}. Which server leads next?`;
    if (frame.ended) return null;
    return state.scene.playing
      ? 'Watch the rings: the first server to time out tries to become leader.'
      : `Press Play${keys('Space')} and watch the election.`;
  },
  ({ servers }, state) =>
    servers.length < 2
      ? null
      : `Select a server and split it off${keyHint(state)('I')}${state.layout === 'narrow' ? '' : ', or draw a loop around several and split them off'}. Which servers can still commit?`,
  (frame, state) => {
    const keys = keyHint(state);
    if (frame.clients.length === 0) return null;
    return `${isPartitioned(frame) ? '' : `Split off a server${keys('I')}. `}Select the client and write${keys('A')}. Select that server and read there${keys('R')}: is the value current? Then heal the network${keys('H')}.`;
  },
];

/** The current hint. A run with faults of its own plays to its end first, because the visitor's faults would spoil what it shows. */
export function hintText(frame: Frame, state: State): string | null {
  const text = HINT_TEXTS[state.nextHint];
  if (!text || frame.protocol !== 'raft' || state.scene.mode.type === 'lesson') return null;
  const tellsItsOwn = state.nextHint === 0 && !frame.ended && hasCommand(state.written.opened, isFault);
  if (!tellsItsOwn) return text(frame, state);
  return `This run has its own faults. ${state.scene.playing ? 'Watch' : `Press Play${keyHint(state)('Space')} and watch`} how the servers react.`;
}

/** Adds a key to a hint, except on narrow pages, whose devices rarely have a keyboard. */
const keyHint =
  ({ layout }: State) =>
  (key: string): string =>
    layout === 'narrow' ? '' : ` (${key})`;

/** The hint with its buttons; nothing after the last one, during lessons, and for two-phase commit. */
export function hint(frame: Frame, state: State, dispatch: Dispatch): TemplateResult | typeof nothing {
  const text = hintText(frame, state);
  if (!text) return nothing;
  return html`<aside class="hint" aria-label="Hint">
    <p>${text}</p>
    <button type="button" class="link" @click=${() => dispatch({ type: 'hintRead' })}>${state.nextHint + 1 < HINT_COUNT ? 'Next' : 'Done'}</button>
    <button type="button" class="tool small" aria-label="No more hints" title="No more hints" @click=${() => dispatch({ type: 'hintsSkipped' })}>${icons.close}</button>
  </aside>`;
}
