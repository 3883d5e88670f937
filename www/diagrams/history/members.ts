// Reads when each server switches to another configuration, and puts configurations into words.

import type { SessionView } from '../../engine/engine.ts';
import { serverName } from '../../explain/format.ts';
import type { Configuration } from '../../generated/engine.ts';
import { labelOf, nameOf, type Styled } from '../appearance.ts';

export interface MemberChange {
  readonly server: string;
  readonly seq: number;
  readonly atUs: number;
  readonly before: Configuration;
  readonly after: Configuration;
  /** Whether no server has used this configuration entry before. */
  readonly isFirst: boolean;
}

export interface MemberHistory {
  readonly initial: Configuration;
  /** In the order of time. */
  readonly changes: readonly MemberChange[];
}

export const configurationKey = ({ voters, outgoing, learners }: Configuration): string =>
  [voters, outgoing, learners].join('|');

/** From the start of the run until `toUs`. */
export function memberHistory(
  source: Pick<SessionView, 'events' | 'timelineLanes'>,
  toUs: number,
): MemberHistory {
  const began = source.events(0, 1)[0]?.event;
  const voters = Array.from({ length: began?.type === 'Began' ? began.voters : 0 }, (_, i) => i + 1);
  const initial: Configuration = { voters, outgoing: [], learners: [] };
  const current = new Map<string, Configuration>();
  const entries = new Set<string>();
  const changes: MemberChange[] = [];
  const { marks } = source.timelineLanes(0, toUs, false).lanes;
  for (const [i, { kind, server, seq, atUs }] of marks.entries()) {
    if (server === null || (kind !== 'configuration' && kind !== 'restarted')) continue;
    // A server starts with the initial voters, unless it finds a configuration on its disk.
    const next = marks[i + 1];
    if (
      kind === 'restarted' &&
      next?.kind === 'configuration' &&
      next.server === server &&
      next.atUs === atUs
    )
      continue;
    const event = kind === 'configuration' ? source.events(seq, 1)[0]?.event : undefined;
    const note = event?.type === 'Noted' && event.note.type === 'ConfigurationChanged' ? event.note : null;
    const [before, after] = [current.get(server) ?? initial, note?.configuration ?? initial];
    if (configurationKey(before) === configurationKey(after)) continue;
    // A snapshot has its configuration at another index, so only a server that is up to date can bring back an earlier one.
    const entry = `${note?.index} ${configurationKey(after)}`;
    const latest = changes.findLast((change) => change.isFirst)?.after ?? initial;
    const isKnown =
      entries.has(configurationKey(after)) && configurationKey(before) !== configurationKey(latest);
    const isFirst = (note?.index ?? 0) > 0 && !entries.has(entry) && !isKnown;
    changes.push({ server, seq, atUs, before, after, isFirst });
    entries.add(entry).add(configurationKey(after));
    current.set(server, after);
  }
  return { initial, changes };
}

export type MemberStatus = 'voter' | 'learner' | 'not a member';

export function statusIn({ voters, outgoing, learners }: Configuration, id: number): MemberStatus {
  if (voters.includes(id) || outgoing.includes(id)) return 'voter';
  return learners.includes(id) ? 'learner' : 'not a member';
}

export interface SingleChange {
  readonly kind: 'added' | 'learner' | 'promoted' | 'removed';
  readonly server: string;
}

/** `null` if the change concerns several servers, or is a part of joint consensus. */
export function singleChange({ before, after }: MemberChange): SingleChange | null {
  if (before.outgoing.length + after.outgoing.length > 0) return null;
  const all = new Set([before, after].flatMap(({ voters, learners }) => [...voters, ...learners]));
  const [id, other] = [...all].filter((one) => statusIn(before, one) !== statusIn(after, one));
  if (id === undefined || other !== undefined) return null;
  const [server, status] = [serverName(id), statusIn(after, id)];
  if (status !== 'voter') return { server, kind: status === 'learner' ? 'learner' : 'removed' };
  return { server, kind: statusIn(before, id) === 'learner' ? 'promoted' : 'added' };
}

/** `S1–S3 S5`. An author's names need not have an order, so they make no ranges. */
function serversText(ui: Styled, ids: readonly number[]): string {
  const runs: number[][] = [];
  for (const id of ids.toSorted((a, b) => a - b)) {
    const run = runs.at(-1);
    if (run?.at(-1) === id - 1) run.push(id);
    else runs.push([id]);
  }
  const parts = runs.flatMap((run) => {
    const names = run.map((id) => nameOf(ui, serverName(id)));
    const isRange = run.length > 2 && run.every((id, i) => names[i] === serverName(id));
    return isRange ? `${names[0]}–${names.at(-1)}` : names;
  });
  return parts.join(parts.some((part) => part.includes(' ')) ? ', ' : ' ');
}

/** From the fullest text to the shortest one that still names the voters. */
export function configurationTexts(ui: Styled, { voters, outgoing, learners }: Configuration): string[] {
  const isJoint = outgoing.length > 0;
  const [old, current] = [serversText(ui, outgoing), serversText(ui, voters)];
  const names = isJoint ? labelOf(ui, '# and #', old, current) : current;
  const full = isJoint
    ? labelOf(ui, '#: #', labelOf(ui, 'joint'), names)
    : `${labelOf(ui, voters.length > 1 ? 'voters' : 'voter')} ${names}`;
  if (learners.length === 0) return [full, names];
  const others = `${labelOf(ui, learners.length > 1 ? 'learners' : 'learner')} ${serversText(ui, learners)}`;
  return [labelOf(ui, '#, #', full, others), labelOf(ui, '#, #', names, others)];
}
