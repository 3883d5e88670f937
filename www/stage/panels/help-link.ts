// A link to the causes and remedies, while something keeps the cluster from having a leader that lasts, or clients from getting answers.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import type { Frame } from '../../generated/engine.ts';
import { hasMajority, leaderOf, reachedBy } from '../../run/explain/quorum.ts';
import { badTiming } from '../../run/explain/timing.ts';
import type { Dispatch } from '../state/actions.ts';
import type { State } from '../state/state.ts';

/** A client that has waited so long notices it. */
const LONG_WAIT_US = 500_000;

/** The link waits for a calm moment, so that it does not come and go during a story. The open line *Cluster* of the analysis has the same link. */
export const helpLink = (
  frame: Frame,
  state: State,
  dispatch: Dispatch,
  isCalm = !state.scene.playing,
): TemplateResult | typeof nothing =>
  state.home !== '' && state.scene.openLine !== 'cluster' && isCalm && hasTrouble(frame)
    ? html` <button type="button" class="link" @click=${() => dispatch({ type: 'overlayToggled', overlay: 'why' })}>${t('Why, and what helps')}</button>`
    : nothing;

/** Whether no leader can last, or nobody leads although somebody did. With a leader: whether it reaches no majority, a server that it reaches asks for votes, or a client waits long, or again after it got no result. */
function hasTrouble(frame: Frame): boolean {
  const { protocol, servers, clients, atUs } = frame;
  const hadLeader = servers.some(({ commitIndex, lastIndex }) => commitIndex + lastIndex > 0);
  const isUnserved = clients.some(({ current, last }) => {
    // A lost request is no trouble once a later one has succeeded.
    if (current === null || (last?.outcome === 'ok' && last.invokedUs > current.invokedUs)) return false;
    return last?.outcome === 'unknown' || atUs - current.invokedUs >= LONG_WAIT_US;
  });
  const leader = leaderOf(frame);
  if (protocol !== 'raft') return false;
  if (servers.length > 1 && badTiming(frame.settings)?.doLeadersLast === false) return true;
  if (!leader) return hadLeader;
  const reached = reachedBy(frame, leader.id);
  const isChallenged = servers.some(({ id, role }) => role === 'candidate' && reached.includes(id));
  return isChallenged || isUnserved || !hasMajority(frame, leader.id);
}
