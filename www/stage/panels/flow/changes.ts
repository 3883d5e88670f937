// The changes of the past that the message flow offers. Each is a time to rewind to, and ordinary commands.

import { type Settings, settingValue } from '../../../base/engine/settings.ts';
import { t } from '../../../base/translations/t.ts';
import type { FlowMark, FlowRound, Trip } from '../../../diagrams/flow/types.ts';
import { bodyOf, isClient, isReply } from '../../../diagrams/transmission.ts';
import type { Command, Handling } from '../../../generated/engine.ts';
import { fault } from '../../../run/scenario/commands.ts';

export interface PastChange {
  readonly label: string;
  readonly atUs: number;
  readonly commands: readonly Command[];
}

/** A command comes 1 µs after the events of its time, so a message that arrives at once cannot be caught. */
const canChange = ({ isLost, sentUs, endUs }: Trip): boolean => !isLost && endUs > sentUs;

const handle = (handling: Handling, { id }: Trip): Command => ({ type: 'handle', handling, message: id });

/** `selected` is the mark's request or its reply. */
export function changesOfMark(
  round: FlowRound,
  mark: FlowMark,
  selected: Trip,
  settings: Settings,
): PastChange[] {
  const changes: PastChange[] = [];
  function offer(label: string, trip: Trip, ...commands: Command[]): void {
    if (canChange(trip)) changes.push({ label, atUs: trip.sentUs, commands });
  }
  const { request, reply } = mark;
  offer(
    isReply(round.first.packet) ? t('The reply is lost') : t('The request is lost'),
    request,
    handle('drop', request),
  );
  if (reply) offer(t('The reply is lost'), reply, handle('drop', reply));
  // One election timeout is long enough for a retry, or for another term.
  const us = selected.endUs - selected.sentUs + settingValue(settings, 'election-timeout').maxUs;
  if (selected.holds.length === 0)
    offer(
      t('It arrives late'),
      selected,
      handle('hold', selected),
      { type: 'wait', us },
      handle('deliver', selected),
    );
  const receiver = selected === request ? mark.to : round.first.from;
  if (selected.holds.length === 0 && !isClient(receiver) && round.lifelines.get(receiver) !== 'down')
    offer(t('# crashes first', receiver), selected, fault('crash', [receiver]));
  return changes;
}

export function changesOfRound(round: FlowRound): PastChange[] {
  const { from } = round.first;
  const marks = round.marks.filter(({ request }) => canChange(request));
  const atUs = marks[0]?.request.sentUs;
  if (atUs === undefined) return [];
  const kind = round.kind === 'probe' ? 'Heartbeat' : (bodyOf(round.first)?.type ?? null);
  const [drops, laterDrops]: [Command[], Command[]] = [[], []];
  for (const { request, to } of marks) {
    // A request that leaves later has no number yet. After its sender's crash, it never leaves.
    if (request.sentUs === atUs) drops.push(handle('drop', request));
    else laterDrops.push({ type: 'plan', handling: 'drop', kind, from, to });
  }
  const label = round.marks.length > 1 ? t('All are lost') : t('It is lost');
  const changes = [{ label, atUs, commands: [...drops, ...laterDrops] }];
  if (isClient(from)) return changes;
  const crash = fault('crash', [from]);
  changes.push({ label: t('#, and # crashes', label, from), atUs, commands: [...drops, crash] });
  changes.push({ label: t('# crashes after sending', from), atUs, commands: [crash] });
  return changes;
}
