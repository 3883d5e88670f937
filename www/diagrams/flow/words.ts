// The texts of the message flow, with the figure's names and in its language.

import type { Label } from '../../base/translations/labels.ts';
import { plainText, rendered } from '../../base/translations/phrase.ts';
import {
  type Event,
  type Frame,
  ONE_BY_ONE,
  type ProgressState,
  type WordedOperation,
} from '../../generated/engine.ts';
import { serverName, serverNumber } from '../../run/explain/format.ts';
import { isRead } from '../../run/explain/operation.ts';
import { shortened } from '../../run/explain/operation-result.ts';
import { settingChanges, settingNote } from '../../run/explain/setting-text.ts';
import {
  isHidden,
  labelOf,
  nameOf,
  operationText,
  type Styled,
  vocabularyOf,
  withNames,
} from '../appearance.ts';
import { configurationTexts, serversText } from '../members.ts';
import { countText, entryText, MAX_VALUE_LENGTH, messageText, refusalText } from '../sequence/words.ts';
import { isClient, termOf, unwrapped } from '../transmission.ts';
import type { Name } from '../types.ts';
import {
  type CommittedChange,
  entriesOf,
  type FlowAside,
  type FlowBand,
  type FlowFold,
  type FlowLine,
  type FlowMark,
  type FlowRound,
  isElection,
  isMajority,
  isSuccess,
  isUnderWay,
  type MarkState,
  markState,
  type RoundResult,
  tallyAt,
} from './types.ts';

/** A line at the right of a row. */
export interface FlowRemark {
  readonly text: string;
  readonly tone: 'success' | 'warning' | 'refusal' | 'plain';
}

const joined = (ui: Styled, texts: readonly string[]): string =>
  texts.length === 0 ? '' : texts.reduce((all, text) => labelOf(ui, '#, #', all, text));

/** A side of a partition whose ranges take more characters is only counted, so that the band has room for the other side. */
const LONGEST_SIDE = 20;

function namesText(ui: Styled, ids: readonly Name[]): string {
  const servers = ids.filter((id) => !isClient(id));
  if (servers.length <= ONE_BY_ONE) return ids.map((id) => nameOf(ui, id)).join(', ');
  return [
    serversText(ui, servers.map(serverNumber)),
    ...ids.filter(isClient).map((id) => nameOf(ui, id)),
  ].join(', ');
}

function sideText(ui: Styled, side: readonly Name[]): string {
  const clients = side.filter(isClient).map((id) => nameOf(ui, id));
  const count = side.length - clients.length;
  const names = namesText(ui, side);
  if (count <= ONE_BY_ONE || names.length <= LONGEST_SIDE) return names;
  return [labelOf(ui, '# servers', count), ...clients].join(', ');
}

const operationName = (ui: Styled, operation: WordedOperation): string =>
  operation.words ? `“${operation.words}”` : shortened(operationText(ui, operation), MAX_VALUE_LENGTH);

/** `C1 gives up (x=1)`. A client can have several operations open. */
export const withOperation = (
  ui: Styled,
  text: string,
  operation: WordedOperation | null | undefined,
): string => (operation ? labelOf(ui, '# (#)', text, operationName(ui, operation)) : text);

/** An answer to a client: the operation that it belongs to, the reply, and both together. `null` for other rounds. */
export function answerWords(ui: Styled, { first, operation }: FlowRound) {
  const packet = unwrapped(first.packet);
  if (!operation || packet.type !== 'Response') return null;
  const [subject, reply] = [operationName(ui, operation), messageText(ui, first)];
  const { type } = packet.reply;
  if (type !== 'Done' && type !== 'Accepted')
    return { subject, reply, whole: labelOf(ui, '#, #', subject, reply) };
  if (!isRead(operation)) return { subject, reply, whole: `${subject} ${reply}` };
  // A read's value comes with its key, unless the answer is a duplicate.
  const isPlain = first.request !== null && !operation.words;
  return { subject, reply, whole: isPlain ? reply : labelOf(ui, '#, #', subject, reply) };
}

/** What a round asks, the longest form first. */
export function roundLabels(ui: Styled, round: FlowRound): string[] {
  const { kind, first } = round;
  if (kind === 'heartbeat') return [labelOf(ui, 'heartbeat')];
  if (kind === 'read') return [labelOf(ui, 'still the leader?')];
  const text = answerWords(ui, round)?.whole ?? messageText(ui, first);
  const { length, 0: entry } = entriesOf(round);
  if (length === 1 && entry?.payload.type === 'configuration')
    return [text, ...configurationTexts(ui, entry.payload.text)];
  if (length < 2 || length > 3) return [text];
  const entries = entriesOf(round).map((entry) => entryText(ui, entry));
  return [labelOf(ui, 'append #', joined(ui, entries)), text];
}

/** Who asks, and in which term. */
export function senderText(ui: Styled, { first }: FlowRound): string {
  const parts = [nameOf(ui, first.from)];
  const term = termOf(first);
  if (first.sent.event.type === 'Duplicated') parts.push(labelOf(ui, 'duplicate'));
  else if (first.packet.type === 'Forwarded') parts.push(labelOf(ui, 'forwarded'));
  else if (term !== null && !isHidden({ appearance: ui.appearance }, 'term-numbers'))
    parts.push(labelOf(ui, 'term #', term));
  return joined(ui, parts);
}

export const clientOf = ({ first }: FlowRound): Name | undefined => [first.from, first.to].find(isClient);

export const answerText = (ui: Styled, round: FlowRound, isRefused: boolean): string =>
  labelOf(ui, isRefused ? 'no' : isElection(round) ? 'yes' : 'ok');

/** A client's write matters more than the no-ops that go with it. */
function removedText(ui: Styled, { cells, count }: Extract<RoundResult, { kind: 'replaces' }>): string {
  const [first] = cells;
  const [only, another] = cells.flatMap(({ operation }) => operation ?? []);
  if (only && !another && cells.length === count) return operationText(ui, only);
  if (!first || count > 1) return labelOf(ui, '# entries', count);
  return first.kind === 'noop' ? labelOf(ui, 'no-op') : labelOf(ui, 'entry #', first.index);
}

function changeText(ui: Styled, { removed, configuration }: CommittedChange): string {
  if (removed.length > 0) return labelOf(ui, 'removes #', namesText(ui, removed));
  return configurationTexts(ui, configuration)[0] ?? '';
}

export function resultText(ui: Styled, result: FlowAside['content']): string {
  switch (result.kind) {
    case 'leads':
      return labelOf(ui, '# leads', nameOf(ui, result.server));
    case 'steps-down':
      return labelOf(ui, '# steps down', nameOf(ui, result.server));
    case 'loses-quorum':
      return labelOf(ui, '# hears no majority, and steps down', nameOf(ui, result.server));
    case 'withdraws':
      return labelOf(ui, '# withdraws', nameOf(ui, result.server));
    case 'wins-pre-vote':
      return labelOf(ui, 'pre-vote won');
    case 'committed':
    case 'stale':
    case 'failed':
      return labelOf(ui, result.kind);
    case 'still-leader':
      return labelOf(ui, 'still the leader');
    case 'commits':
      return labelOf(ui, 'commits entry #', result.index);
    case 'replaces':
      return labelOf(ui, 'replaces #', removedText(ui, result));
    case 'gives-up':
      return withOperation(ui, labelOf(ui, '# gives up', nameOf(ui, result.client)), result.operation);
    case 'arrives':
      return labelOf(ui, 'the held message # → # arrives', nameOf(ui, result.from), nameOf(ui, result.to));
  }
}

/** What has come of a round. Until it succeeds, that is its tally. */
export function outcomeRemarks(ui: Styled, round: FlowRound, seq: number): FlowRemark[] {
  const results = round.results.filter((result) => result.seq < seq);
  const successes = results.filter(isSuccess);
  const remarks = successes.map((result): FlowRemark => ({ text: resultText(ui, result), tone: 'success' }));
  for (const result of successes)
    if (result.kind === 'commits' && result.change)
      remarks.push({ text: changeText(ui, result.change), tone: 'plain' });
  const tally = successes.length > 0 ? [] : tallyAt(round, seq);
  const tone = isUnderWay(round, seq) ? 'plain' : 'warning';
  if (tally.length > 0) for (const text of countText(ui, tally).split(', ')) remarks.push({ text, tone });
  for (const result of results)
    if (!isSuccess(result)) remarks.push({ text: resultText(ui, result), tone: 'warning' });
  // A majority alone does not commit an entry of an earlier term (§5.4.2).
  const term = entriesOf(round).at(-1)?.term;
  if (isMajority(tally) && term !== undefined && term !== termOf(round.first))
    for (const text of [labelOf(ui, 'not committed'), labelOf(ui, 'entry of term #', term)])
      remarks.push({ text, tone: 'plain' });
  if (remarks.length === 0 && round.kind === 'append' && round.first.sent.event.type === 'Sent')
    remarks.push({ text: labelOf(ui, 'catching up'), tone: 'plain' });
  return withoutRepeats(remarks);
}

/**
 * A word for a mark that alone would suggest another count. For example, the leader may know from another round that a follower has the
 * entry, and a learner's “ok” never counts. After a success, the row shows no count.
 */
function countNote(round: FlowRound, mark: FlowMark, seq: number): Label | null {
  const { tally, results, kind } = round;
  if (!tally || mark.request.seq >= seq || results.some((one) => one.seq < seq && isSuccess(one)))
    return null;
  const isVoter = tally.sets.some(({ voters }) => voters.includes(mark.to));
  const isCounted = isVoter && (tally.counted.get(mark.to) ?? Infinity) < seq;
  if (isCounted === (markState(round, mark, seq) === 'accepted')) return null;
  if (isCounted) return kind === 'append' ? 'has it' : 'counted';
  return isVoter ? 'not counted' : 'not a voter';
}

/** The states whose shapes need a word. */
const SPELLED_OUT: readonly MarkState[] = [
  'held',
  'no reply',
  'ignored',
  'reply held',
  'reply lost',
  'reply ignored',
];

/** The reasons of the refusals, and what is unusual about the other marks. */
export function markRemarks(ui: Styled, round: FlowRound, seq: number): FlowRemark[] {
  const [reasons, others]: [FlowRemark[], FlowRemark[]] = [[], []];
  const noted = new Map<Label, Name[]>();
  for (const mark of round.marks) {
    const { refusal, reply, to } = mark;
    const note = countNote(round, mark, seq);
    if (note && !isHidden({ appearance: ui.appearance }, to))
      noted.set(note, [...(noted.get(note) ?? []), to]);
    if (refusal && reply && reply.seq < seq) {
      const text =
        refusal.type === 'AlreadyVoted' ? labelOf(ui, 'already voted') : refusalText(ui, refusal, to);
      reasons.push({ text, tone: 'refusal' });
    }
    const state = markState(round, mark, seq);
    if (SPELLED_OUT.includes(state)) others.push({ text: labelOf(ui, state), tone: 'plain' });
    if (mark.lateSeq < seq) others.push({ text: `↓ ${labelOf(ui, 'arrives later')}`, tone: 'plain' });
  }
  for (const [note, ids] of noted)
    reasons.unshift({ text: labelOf(ui, '#: #', namesText(ui, ids), labelOf(ui, note)), tone: 'plain' });
  if (round.isEarlier) others.push({ text: `↑ ${labelOf(ui, 'sent earlier')}`, tone: 'plain' });
  return withoutRepeats([...reasons, ...others]);
}

const withoutRepeats = (remarks: readonly FlowRemark[]): FlowRemark[] => [
  ...new Map(remarks.map((remark) => [remark.text, remark])).values(),
];

export function markText(ui: Styled, round: FlowRound, mark: FlowMark, seq: number): string {
  const state = markState(round, mark, seq);
  const parts: string[] = [];
  if (mark.reply && mark.reply.seq < seq) {
    const answer = answerText(ui, round, mark.isRefused);
    parts.push(mark.refusal ? labelOf(ui, '# (#)', answer, refusalText(ui, mark.refusal, mark.to)) : answer);
  }
  if (state === 'request lost' && round.kind === 'answer') parts.push(labelOf(ui, 'reply lost'));
  else if (state !== 'accepted' && state !== 'refused') parts.push(labelOf(ui, state));
  if (mark.lateSeq < seq) parts.push(labelOf(ui, 'arrives later'));
  const note = countNote(round, mark, seq);
  if (note) parts.push(labelOf(ui, note));
  return joined(ui, parts);
}

const WHY_UNSENT: Record<ProgressState, Label> = {
  probe: 'the leader does not know yet where their logs match',
  replicate: 'it has not acknowledged earlier entries',
  snapshot: 'it is waiting for a snapshot',
};

const unsentText = (ui: Styled, state: ProgressState): string =>
  labelOf(ui, '# (#)', labelOf(ui, 'must wait'), labelOf(ui, WHY_UNSENT[state]));

export const countsItself = (round: FlowRound, seq: number): boolean =>
  tallyAt(round, seq).some(({ counted }) => counted.includes(round.first.from));

/** What a round says of the servers that it does not ask: they lack new entries, or their copies count from an earlier round. */
export function bystanders(round: FlowRound, seq: number): Map<Name, ProgressState | 'counted'> {
  const found = new Map<Name, ProgressState | 'counted'>(round.unsent);
  if (round.kind === 'append')
    for (const { counted } of tallyAt(round, seq)) for (const id of counted) found.set(id, 'counted');
  found.delete(round.first.from);
  return found;
}

/** One text for each group of servers with the same part in a round: `S1, S2: yes`. */
export function partsOf(ui: Styled, round: FlowRound, seq: number): string[] {
  const texts = new Map<Name, string>();
  if (countsItself(round, seq)) texts.set(round.first.from, labelOf(ui, 'counts itself'));
  for (const [id, state] of bystanders(round, seq))
    texts.set(id, state === 'counted' ? labelOf(ui, 'has it') : unsentText(ui, state));
  for (const mark of round.marks)
    if (mark.request.seq < seq) texts.set(mark.to, markText(ui, round, mark, seq));
  const groups = new Map<string, Name[]>();
  for (const [id, text] of texts)
    if (!isHidden({ appearance: ui.appearance }, id)) groups.set(text, [...(groups.get(text) ?? []), id]);
  return Array.from(groups, ([text, ids]) => labelOf(ui, '#: #', namesText(ui, ids), text));
}

const SERVER_FAULTS: Partial<Record<Event['type'], Label>> = {
  Crashed: '# crashed',
  PoweredOff: '# lost power',
  Restarted: '# restarted',
  Paused: '# paused',
  Resumed: '# resumed',
  Wiped: 'disk wiped',
  BackupRestored: 'backup restored',
  ClockJumped: 'clock jumps',
  DiskStalled: 'disk stalls',
};

export function bandText(ui: Styled, { events }: FlowBand): string {
  const last = events.at(-1);
  switch (last?.type) {
    case 'Partitioned':
      return labelOf(ui, 'partition: #', last.groups.map((group) => sideText(ui, group)).join(' | '));
    case 'Healed':
      return labelOf(ui, 'network healed');
    case 'LinkCut':
    case 'LinkMended':
      return linksText(ui, events);
    case 'Recovered':
      return labelOf(ui, 'forced recovery: #', namesText(ui, last.voters.map(serverName)));
    case 'SettingChanged': {
      const lines = events.flatMap((event) => ('setting' in event ? event.setting : []));
      // A figure quotes its author's command.
      const settings = ui.appearance
        ? lines.map((line) => withNames(ui, line))
        : settingChanges(lines).map((one) => plainText(rendered([settingNote(one)], vocabularyOf(ui), true)));
      return labelOf(ui, '#: #', labelOf(ui, 'setting'), joined(ui, settings));
    }
    default: {
      const names = namesText(
        ui,
        events.flatMap((event) => ('server' in event ? serverName(event.server) : [])),
      );
      const label = (last && SERVER_FAULTS[last.type]) ?? '# crashed';
      return label.includes('#') ? labelOf(ui, label, names) : labelOf(ui, '#: #', names, labelOf(ui, label));
    }
  }
}

function linksText(ui: Styled, events: readonly Event[]): string {
  const isCut = events[0]?.type === 'LinkCut';
  const links = new Set<string>();
  for (const event of events) {
    if (event.type !== 'LinkCut' && event.type !== 'LinkMended') continue;
    const [from, to] = [nameOf(ui, event.from), nameOf(ui, event.to)];
    if (events.length === 1) return labelOf(ui, isCut ? 'link # → # cut' : 'link # → # restored', from, to);
    links.add(links.delete(`${to} → ${from}`) ? `${to} ↔ ${from}` : `${from} → ${to}`);
  }
  return labelOf(ui, '#: #', labelOf(ui, isCut ? 'links cut' : 'links restored'), joined(ui, [...links]));
}

function foldText(ui: Styled, { counts, rows }: FlowFold): string {
  const parts: string[] = [];
  for (const noun of ['election', 'pre-vote', 'write', 'read'] as const) {
    const count = counts[`${noun}s`];
    if (count > 0) parts.push(labelOf(ui, count === 1 ? `1 more ${noun}` : `# more ${noun}s`, count));
  }
  return parts.length > 0 ? joined(ui, parts) : labelOf(ui, '# more requests', rows.length);
}

/** All that a line says. For a round, this is the sentence for screen readers. */
export function lineText(ui: Styled, line: FlowLine, seq: number): string {
  if (line.type === 'band') return bandText(ui, line);
  // While a figure plays through a fold, its count would give away how long the repeats go on.
  if (line.type === 'fold')
    return (line.rows.at(-1)?.seq ?? 0) < seq ? foldText(ui, line) : labelOf(ui, 'this repeats');
  if (line.type === 'aside') {
    const { content } = line;
    const text = resultText(ui, content);
    if (content.kind !== 'commits') return text;
    const sentence = `${nameOf(ui, content.server)} ${text}`;
    return content.change ? labelOf(ui, '# (#)', sentence, changeText(ui, content.change)) : sentence;
  }
  let head = labelOf(ui, '#: #', senderText(ui, line), roundLabels(ui, line)[0] ?? '');
  if (line.joinedSeq < seq) head = labelOf(ui, '# (#)', head, labelOf(ui, 'concurrent'));
  if (line.isEarlier) head = labelOf(ui, '# (sent earlier)', head);
  const outcome = outcomeRemarks(ui, line, seq).map(({ text }) => text);
  return [head, ...partsOf(ui, line, seq), ...outcome].join('; ');
}

/** The line below the last row. It is empty while no leader runs, or if there is nobody to send to. */
export function heartbeatsText(ui: Styled, { servers }: Frame): string {
  const hasLeader = servers.some(({ role, up, paused }) => role === 'leader' && up && !paused);
  const isShown = hasLeader && servers.length > 1 && !isHidden({ appearance: ui.appearance }, 'heartbeats');
  return isShown ? labelOf(ui, 'heartbeats continue') : '';
}
