// Says what the timeouts do: what has happened since they were changed, or else what happens in a copy of the cluster.

import type { Session } from '../../engine/engine.ts';
import { type SettingName, settingValue } from '../../engine/settings.ts';
import { roughly } from '../../explain/five-reads.ts';
import { count } from '../../explain/format.ts';
import { leaderOf } from '../../explain/quorum.ts';
import type { Frame, Scenario, Setting } from '../../generated/engine.ts';
import { fault } from '../../scenario/commands.ts';
import { roundUs } from '../../scenario/read-question.ts';

/** A copy runs for this many election timeouts without a fault, and then waits for a new leader for at most this many. */
const CALM_TIMEOUTS = 10;
const LEADERLESS_TIMEOUTS = 50;
/** Each of the two parts ends earlier after this many events. */
const MOST_EVENTS = 15_000;

const highestTerm = (all: readonly { readonly term: number }[]): number =>
  Math.max(0, ...all.map(({ term }) => term));

const newTerms = (n: number): string => count(n, 'new term');

const TIMES: readonly SettingName[] = ['election-timeout', 'heartbeat', 'latency'];

/** The time of the last change of a timeout or of the latency until now. */
const changedUs = ({ script }: Scenario, nowUs: number): number | undefined =>
  script.findLast(
    ({ atUs, command }) => atUs <= nowUs && command.type === 'set' && TIMES.includes(command.setting.name),
  )?.atUs;

/** The elections since the last change; `null` if there was no change, or no election since. */
export function electionsText(session: Session, frame: Frame): string | null {
  const sinceUs = changedUs(session.scenario(), frame.atUs);
  if (sinceUs === undefined) return null;
  const before = highestTerm(session.lanes(sinceUs, sinceUs).spans);
  const terms = highestTerm(frame.servers) - before;
  if (terms <= 0) return null;
  const { spans, thinned } = session.lanes(sinceUs, frame.atUs);
  const led = new Set(
    spans.filter(({ role, term }) => role === 'leader' && term > before).map(({ term }) => term),
  );
  const failedTerms = led.size > 0 ? ` ${terms - led.size}` : terms > 1 ? ' all' : '';
  const failed = thinned || led.size === terms ? '' : `,${failedTerms} without a leader`;
  const leader = leaderOf(frame);
  const still = leader && leader.term < before + terms ? ' still' : '';
  const now = leader ? `${leader.id}${still} leads term ${leader.term}.` : 'Nobody leads.';
  return `Since the change: ${newTerms(terms)}${failed}. ${now}`;
}

/** What happens in a copy of the cluster, perhaps with one more setting: without a fault, and after a crash of the leader. */
export function trialText(session: Session, setting: Setting | null): string | null {
  const copy = session.copy();
  try {
    const waitUs = roundUs(copy.frame(1, 0)); // until then, timers run with the old settings
    if (setting) copy.give([{ type: 'set', setting }]);
    const start = copy.frame(1, 0);
    const timeoutUs = settingValue(start.settings, 'election-timeout').maxUs;
    const calmUs = run(copy, waitUs + CALM_TIMEOUTS * timeoutUs, () => false);
    const calm = copy.frame(1, 0);
    const terms = highestTerm(calm.servers) - highestTerm(start.servers);
    if (terms > 1) return `In a trial without a new fault: ${newTerms(terms)} in ${roughly(calmUs)}.`;
    if (calm.servers.filter(({ up, role }) => up && role === 'leader').length !== 1) return null;
    copy.give([fault('crash', ['leader'])]);
    const waited = roughly(run(copy, LEADERLESS_TIMEOUTS * timeoutUs, () => copy.hasLeader()));
    const needed = newTerms(highestTerm(copy.frame(1, 0).servers) - highestTerm(calm.servers));
    return copy.hasLeader()
      ? `In a trial, replacing a crashed leader took ${waited} and ${needed}.`
      : `In a trial, a crashed leader had no successor after ${waited} and ${needed}.`;
  } finally {
    copy.free();
  }
}

/** Plays for at most this long, a millisecond at a time. Returns how long it played. */
function run(copy: Session, longestUs: number, isDone: () => boolean): number {
  const [startUs, lastSeq] = [copy.atUs(), copy.seq() + MOST_EVENTS];
  const stepUs = Math.max(1000, Math.round(longestUs / 20_000));
  for (let us = stepUs; us <= longestUs && copy.seq() < lastSeq && !isDone(); us += stepUs)
    copy.seek(startUs + us);
  return copy.atUs() - startUs;
}
