// The link to *Experiments* for a placement: many failovers after the loss of the leader's region, with three election timeouts.

import { linkOf } from '../../base/engine/engine.ts';
import { settingValue } from '../../base/engine/settings.ts';
import { startOf } from './idle-cluster.ts';
import { leavesMajority } from './loss-trials.ts';
import { leaderIn, type Question } from './placement.ts';

const TITLE = 'How long does a failover take in these regions?';

/** If the cluster cannot survive the loss of the leader's region, only the leader crashes. */
export function failoverVictims(question: Question): readonly string[] {
  const { cluster, leaderPlace } = question;
  return leavesMajority(cluster, leaderPlace.servers) ? leaderPlace.servers : [leaderIn(question)];
}

export function experimentText(question: Question): string {
  const { cluster } = question;
  const { minUs, maxUs } = settingValue(cluster.settings, 'election-timeout');
  const timeouts = [0.5, 1, 2].map(
    (factor) => `${Math.round(factor * minUs)}us..${Math.round(factor * maxUs)}us`,
  );
  const own = [`vary election-timeout ${timeouts.join(', ')}`, 'runs 500', 'measure leaderless'];
  const { lines, readyUs } = startOf(cluster, leaderIn(question), own, TITLE);
  return [
    ...lines,
    `@${readyUs}us crash ${failoverVictims(question).join(' ')}`,
    `@${readyUs + 40 * cluster.timeout.maxUs}us end`,
    '',
  ].join('\n');
}

export const experimentLink = (question: Question, website: string): string =>
  `${website}?experiments#${linkOf(experimentText(question))}`;
