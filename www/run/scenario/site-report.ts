// Says what two sites mean for a cluster: how long a write takes, whether elections still work, and what happens if a site goes dark.

import { type Settings, settingValue } from '../../base/engine/settings.ts';
import { t } from '../../base/translations/t.ts';
import type { Frame } from '../../generated/engine.ts';
import { duration, list } from '../explain/format.ts';
import {
  currentConfiguration,
  hasMajority,
  isMajority,
  leaderOf,
  majorities,
  reachedBy,
} from '../explain/quorum.ts';
import { countText } from '../explain/tallies.ts';
import { checkTiming, writeTimeUs } from './timing-checks.ts';

export interface Remark {
  readonly text: string;
  readonly isWarning: boolean;
}

type Names = readonly string[];

/** Two times that differ by less than this share are called equal. */
const TOLERANCE = 0.1;

const MOST_NAMED = 8;
/** The latency of a server that does not answer. No majority waits for it. */
const NEVER = { minUs: 3_600_000_000, maxUs: 3_600_000_000 };

const cache: { key: string; report: readonly Remark[] } = { key: '', report: [] };

/** The report about the cluster as it is now; empty for two-phase commit and for a single voter. The last one is kept, because every render asks for it. */
export function siteReport(frame: Frame, sites: readonly Names[]): readonly Remark[] {
  const configuration = currentConfiguration(frame);
  if (frame.protocol !== 'raft' || configuration.voters.length < 2) return [];
  const { groups, cuts, settings } = frame;
  const key = JSON.stringify([
    leaderOf(frame)?.id,
    configuration,
    running(frame),
    sites,
    groups,
    cuts,
    settings,
    frame.clients[0]?.id,
  ]);
  if (key !== cache.key) Object.assign(cache, { key, report: reportOn(frame, sites) });
  return cache.report;
}

const running = ({ servers }: Frame): Names =>
  servers.filter(({ up, paused }) => up && !paused).map(({ id }) => id);

function reportOn(frame: Frame, sites: readonly Names[]): readonly Remark[] {
  const all = running(frame);
  const able = all.filter((id) => hasMajority(frame, id));
  if (able.length === 0)
    return [{ text: t('No server reaches a majority, so no write can be committed.'), isWarning: true }];
  const isWhole = frame.groups === null && frame.cuts.length === 0;
  const outages = sites.map((site) => {
    const left = all.filter((id) => !site.includes(id));
    const goesOn = left.some((id) => {
      const reached = reachedBy(frame, id).filter((other) => left.includes(other));
      return able.includes(id) && isMajority(majorities(frame.configuration, reached, 'commit'));
    });
    return outage(frame, site, left, goesOn);
  });
  return [...(isWhole ? timing(frame) : [division(all, able)]), ...outages];
}

const named = (ids: Names): string => (ids.length > MOST_NAMED ? t('# servers', ids.length) : list(ids));

/** Who can commit while links are cut. */
function division(all: Names, able: Names): Remark {
  const others = all.filter((id) => !able.includes(id));
  if (others.length === 0)
    return { text: t('Links are cut, but every running server still reaches a majority.'), isWarning: false };
  const text = t(
    able.length > 1
      ? 'Only # reach a majority now. # cannot commit writes.'
      : 'Only # reaches a majority now. # cannot commit writes.',
    named(able),
    named(others),
  );
  return { text, isWarning: true };
}

/** What happens without the servers of a site. `left` are the others that run. */
function outage(frame: Frame, site: Names, left: Names, goesOn: boolean): Remark {
  const sets = majorities(currentConfiguration(frame), left, 'commit');
  const keepsLeader = left.includes(leaderOf(frame)?.id ?? '');
  const result = goesOn
    ? t(keepsLeader ? 'writes go on with #' : 'writes go on after an election with #', countText(sets, frame))
    : t(
        isMajority(sets)
          ? 'writes stop: the others cannot reach each other'
          : 'writes stop: # is not a majority',
        countText(sets, frame),
      );
  return {
    text: t(site.length > 1 ? 'If # go dark, #.' : 'If # goes dark, #.', named(site), result),
    isWarning: !goesOn,
  };
}

/** How long a write takes, and whether the distance causes elections. */
function timing(frame: Frame): readonly Remark[] {
  const configuration = currentConfiguration(frame);
  const { voters } = configuration;
  const up = running(frame).filter((id) => voters.includes(id));
  const leader = up.find((id) => id === leaderOf(frame)?.id) ?? null;
  const now = frame.settings;
  // Without the latencies of single links, all servers are at one site.
  const near = now.filter(({ name, scope }) => name !== 'latency' || !scope);
  const down = voters.filter((id) => !up.includes(id));
  const silent = down.flatMap((from) =>
    up.map((to) => ({ name: 'latency', scope: { from, to }, value: NEVER }) as const),
  );
  const [before, after] = [
    [...near, ...silent],
    [...now, ...silent],
  ];
  const writeUs = (settings: Settings, id: string) =>
    writeTimeUs(settings, configuration, id, frame.clients[0]?.id ?? null);
  const { timeout, warnings } = checkTiming(now, configuration, leader);
  const problem = warnings.find(({ group }) => group === 'timing');
  const timeouts = [...new Set(timeout)].map(duration).join(t(' to |range'));
  const direct = writes(up, leader, (id) => [writeUs(before, id), writeUs(after, id)]);
  const forwarded =
    settingValue(now, 'forwarding') === 'on' ? t(' A write via a follower takes an extra hop.') : '';
  return [
    { text: direct + forwarded, isWarning: false },
    {
      text: problem?.text ?? t('The distance causes no elections: servers wait # for the leader.', timeouts),
      isWarning: problem !== undefined,
    },
  ];
}

function writes(
  voters: readonly string[],
  leader: string | null,
  timesOf: (leader: string) => readonly [before: number, now: number],
): string {
  const about = (us: number) => t('about #', duration(Number(us.toPrecision(2))));
  const isLonger = (a: number, b: number) => a > b * (1 + TOLERANCE);
  const [before, now] = timesOf(leader ?? voters[0] ?? '');
  const others = voters.filter((id) => isLonger(timesOf(id)[1], now));
  const slowest = Math.max(...others.map((id) => timesOf(id)[1]));
  const write = leader === null ? t('With # as leader, a write', voters[0] ?? '') : t('A write');
  const here = isLonger(now, before)
    ? t('# takes # instead of #.', write, about(now), duration(Number(before.toPrecision(2))))
    : t('# takes #, as before.', write, about(now));
  const otherwise = others.length === 0 ? '' : t(' With # as leader: #.', list(others, 'or'), about(slowest));
  return here + otherwise;
}
