// The cards that the message flow opens: that of a round, and what a message's card gains when it is opened from a mark.

import { html, nothing, type TemplateResult } from 'lit-html';
import { commandText, type Session } from '../../../base/engine/engine.ts';
import { t } from '../../../base/translations/t.ts';
import { type FlowRound, hasReplies, isHeld, type Trip } from '../../../diagrams/flow/types.ts';
import { outcomeRemarks, partsOf, roundLabels } from '../../../diagrams/flow/words.ts';
import { liveFlow } from '../../../diagrams/trace-queries/flow/live.ts';
import { termOf } from '../../../diagrams/transmission.ts';
import type { Ui } from '../../../diagrams/types.ts';
import { capitalized, time } from '../../../run/explain/format.ts';
import type { Action } from '../../state/actions.ts';
import { selectedRound } from '../../state/column.ts';
import { offersFlow } from '../../state/flow.ts';
import type { ViewModel } from '../../state/view-model.ts';
import type { PageProps } from '../card.ts';
import type { CardContent } from '../cards/parts.ts';
import { changesOfMark, changesOfRound, type PastChange } from './changes.ts';
import { laterCommands, withEarlierChanges, withUnseenReplies } from './earlier-changes.ts';

export const roundAt = (viewModel: ViewModel, id: number | undefined): FlowRound | undefined =>
  viewModel.query((session) => liveFlow(session, viewModel).reader.rows.rounds.get(id ?? -1));

/** From a round's first request to the end of its last message. */
export function timeOfRound({ first, marks }: FlowRound): Ui['window'] {
  return {
    fromUs: first.sent.atUs,
    toUs: Math.max(...marks.map(({ request, reply }) => (reply ?? request).endUs)),
  };
}

/** Opens a message's card, and pauses while the message is halfway, so that the cluster shows it too. */
export function showingTrip(
  { id, seq, sentUs, endUs }: Trip,
  round: FlowRound,
  { reachedUs }: ViewModel,
): Action {
  const selection = { type: 'message', id, seq, round: round.id } as const;
  return { type: 'flowSelected', selection, atUs: Math.floor((sentUs + endUs) / 2), watchedUs: reachedUs };
}

export function roundCard(props: PageProps): CardContent | undefined {
  const round = roundAt(props.viewModel, selectedRound(props.state.scene));
  if (!round) return undefined;
  const { first } = round;
  const term = termOf(first);
  const words = { translations: props.viewModel.ui.translations };
  const sent = time(first.sent.atUs);
  const outcome = outcomeRemarks(words, round, Infinity).map(({ text }) => text);
  return {
    title: t('# sends “#”', first.from, roundLabels(words, round)[0] ?? ''),
    body: html`<p class="conclusion"><b>${outcome.length > 0 ? capitalized(t('#.', outcome.join(t(', |clauses')))) : nothing}</b>
        ${term === null ? t('Sent at #.', sent) : t('Sent at #, in term #.', sent, term)}</p>
      <ul>${partsOf(words, round, Infinity).map((part) => html`<li>${part}</li>`)}</ul>`,
    actions: [],
    footer: footer(round, changesOfRound(round), nothing, props),
  };
}

/** The changes of the past replace the card's actions, which act at the playhead. */
export function withChanges(card: CardContent, id: number, props: PageProps): CardContent {
  const { viewModel, state } = props;
  const round = roundAt(viewModel, selectedRound(state.scene));
  const mark = round?.marks.find(({ request, reply }) => request.id === id || reply?.id === id);
  if (!round || !mark) return card;
  const [selected, other] = mark.reply?.id === id ? [mark.reply, mark.request] : [mark.request, mark.reply];
  const toOther =
    other &&
    link(
      other === mark.reply ? t('The reply') : t('The request'),
      showingTrip(other, round, viewModel),
      props,
    );
  const changes = changesOfMark(round, mark, selected, viewModel.frame.settings);
  // A held message waits for the reader's decision.
  const isWaiting = isHeld(selected) && selected.endSeq === Infinity;
  return {
    ...card,
    actions: isWaiting ? card.actions : [],
    footer: footer(round, changes, toOther ?? nothing, props),
  };
}

const link = (label: string, action: Action, { dispatch }: PageProps): TemplateResult =>
  html`<button type="button" class="link" @click=${() => dispatch(action)}>${label}</button>`;

function footer(
  round: FlowRound,
  changes: readonly PastChange[],
  toOther: TemplateResult | typeof nothing,
  props: PageProps,
): TemplateResult {
  const { viewModel, state, dispatch } = props;
  const showEach: Action = {
    type: 'flowSelected',
    selection: { type: 'round', seq: round.id },
    atUs: Math.min(timeOfRound(round).toUs, viewModel.reachedUs),
    watchedUs: viewModel.reachedUs,
    showsMessages: true,
  };
  const { script } = viewModel.scenario;
  const whole = viewModel.query((session) => withUnseenReplies(session, round, script));
  const [earliest] = changes.toSorted((a, b) => a.atUs - b.atUs);
  const later = earliest ? laterCommands(earliest, whole, script).discarded : [];
  function make(change: PastChange): void {
    // The stage always has a full session. Only `raft picture` has less, and it has no cards.
    const future = viewModel.query((session) => withEarlierChanges(session as Session, change, whole));
    dispatch({ type: 'pastChanged', atUs: change.atUs, future, returnUs: viewModel.reachedUs });
  }
  const button = (change: PastChange) =>
    html`<button type="button" class="button" @click=${() => make(change)}>${change.label}</button>`;
  const [next] = later;
  const dropped =
    next &&
    (later.length > 1
      ? t('# later commands', later.length)
      : t('the later command “#”', commandText(next.command)));
  return html`<div class="inspect-actions flow-changes" role="group" aria-label=${t('What if…?')}>
    <p><b>${changes.length > 0 ? t('What if…?') : nothing}</b>${toOther}
      ${hasReplies(round) && offersFlow(viewModel, state) ? link(t('Show each message'), showEach, props) : nothing}</p>
    ${changes.map(button)}
    ${dropped ? html`<p class="soft">${t('This starts a variation without #.', dropped)}</p>` : nothing}
  </div>`;
}
