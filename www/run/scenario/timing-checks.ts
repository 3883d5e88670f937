// Checks whether the timing settings allow a stable leader: broadcast time ≪ election timeout ≪ time between failures (§5.6).

import { exceptions, leaderWait, type Settings, settingValue } from '../../base/engine/settings.ts';
import { t } from '../../base/translations/t.ts';
import type { ConfigurationFrame, TimeRange } from '../../generated/engine.ts';
import { duration, list } from '../explain/format.ts';
import type { Group } from './control-groups.ts';

export interface Warning {
  /** The group of controls with the setting to change. */
  readonly group: Group;
  readonly text: string;
}

type Range = readonly [min: number, max: number];

const endsOf = ({ minUs, maxUs }: TimeRange): Range => [minUs, maxUs];

/** Times that follow from the settings, in µs, with warnings about them. */
export interface TimingReport {
  /**
   * From the moment when the leader appends an entry until a majority has it on disk and the leader knows that. Without a leader, the range
   * covers every voter that could lead.
   */
  readonly roundTrip: Range;
  /** The leader for whose links and position `roundTrip` was computed; `null` if there is none. */
  readonly leader: string | null;
  readonly heartbeatUs: number;
  readonly timeout: Range;
  /** The approximate time from the failure of a leader to the election of the next one. */
  readonly failover: Range;
  readonly warnings: readonly Warning[];
}

/** Computes the times and the warnings for these voters. A single server needs no messages, so it gets no warnings. */
export function checkTiming(
  settings: Settings,
  configuration: ConfigurationFrame,
  leader: string | null = null,
): TimingReport {
  const network = new Network(settings, configuration);
  const { voters } = configuration;
  const timeouts = voters.map((id) => endsOf(leaderWait(settings, id)));
  const timeout = voters.length > 0 ? span(timeouts) : endsOf(leaderWait(settings));
  const heartbeatUs = settingValue(settings, 'heartbeat');
  const leaders = leader !== null && voters.includes(leader) ? [leader] : voters;
  const roundTrip = span(leaders.map((id) => network.commitTime(id)));
  const successors = voters.filter((id) => voters.length === 1 || id !== leader);
  const election = span(successors.map((id) => network.electionTime(id, leader)));
  // At best, the leader fails just before its next heartbeat, and the first server that times out is elected. At worst, it fails just after
  // a heartbeat, and the election takes twice as long.
  const failover = [
    Math.max(0, timeout[0] - heartbeatUs) + election[0],
    timeout[1] + 2 * election[1],
  ] as const;
  const times = { roundTrip, leader: leaders === voters ? null : leader, heartbeatUs, timeout, failover };
  const warnings = voters.length < 2 ? [] : [...findWarnings({ settings, network, leaders, ...times })];
  return { ...times, warnings: warnings.filter((warning) => warning !== false) };
}

const sum = (...ranges: readonly Range[]): Range => [
  ranges.reduce((total, [min]) => total + min, 0),
  ranges.reduce((total, [, max]) => total + max, 0),
];

/** The range that covers all of these. */
const span = (ranges: readonly Range[]): Range => [
  Math.min(...ranges.map(([min]) => min)),
  Math.max(...ranges.map(([, max]) => max)),
];

/** The n-th fastest of these, from 1; both ends on their own. */
const nthFastest = (ranges: readonly Range[], n: number): Range => {
  const end = (i: 0 | 1) => ranges.map((range) => range[i]).sort((a, b) => a - b)[n - 1] ?? 0;
  return [end(0), end(1)];
};

/** The times between single servers. Each link and each disk can have its own settings. */
class Network {
  readonly #settings: Settings;
  readonly #needed: number;
  readonly voters: readonly string[];

  constructor(settings: Settings, { voters, needed }: ConfigurationFrame) {
    this.#settings = settings;
    this.#needed = needed?.majority[0] ?? voters.length;
    this.voters = voters;
  }

  latency(from: string, to: string): Range {
    return endsOf(settingValue(this.#settings, 'latency', { from, to }));
  }

  /** A write and a sync. */
  disk(id: string): Range {
    return sum(
      endsOf(settingValue(this.#settings, 'write', id)),
      endsOf(settingValue(this.#settings, 'fsync', id)),
    );
  }

  /** How long it takes until a majority, with `from` itself, has answered a request that needs the disk. `down` does not answer. */
  majorityRoundTrip(from: string, down: string | null = null): Range {
    return this.#majority([0, 0], this.#answers(from, down));
  }

  /** How long an election takes. A candidate asks for votes only when its own vote is on disk. */
  electionTime(candidate: string, down: string | null = null): Range {
    return sum(this.disk(candidate), this.majorityRoundTrip(candidate, down));
  }

  /** How long a leader needs to commit an entry. The setting `storage` says what it does while its own disk writes. */
  commitTime(leader: string): Range {
    const own = this.disk(leader);
    const storage = settingValue(this.#settings, 'storage');
    // It sends the entry only when its own disk has it.
    if (storage === 'write-first') return sum(own, this.majorityRoundTrip(leader));
    const [min, max] = this.#majority(own, this.#answers(leader, null));
    // It reads the answers only when its own disk has the entry.
    return storage === 'blocking' ? [Math.max(min, own[0]), Math.max(max, own[1])] : [min, max];
  }

  /** When the other voters have answered a request that needs the disk. */
  #answers(from: string, down: string | null): Range[] {
    const others = this.voters.filter((id) => id !== from);
    const running = others.filter((id) => id !== down);
    const isMajority = running.length >= this.#needed - 1;
    return (isMajority ? running : others).map((id) =>
      sum(this.latency(from, id), this.disk(id), this.latency(id, from)),
    );
  }

  #majority(own: Range, answers: readonly Range[]): Range {
    return nthFastest([own, ...answers], this.#needed);
  }

  /** How long a request takes until it has reached a majority. */
  majorityLatency(from: string): Range {
    const others = this.voters.filter((id) => id !== from);
    return nthFastest(
      others.map((id) => this.latency(from, id)),
      this.#needed - 1,
    );
  }
}

interface Timing extends Omit<TimingReport, 'warnings'> {
  readonly settings: Settings;
  readonly network: Network;
  /** The leader, or every voter if there is none. */
  readonly leaders: readonly string[];
}

/** Yields a warning for each problem, and `false` for each check that passes. */
function* findWarnings(timing: Timing): Generator<Warning | false> {
  yield heartbeatWarning(timing);
  yield* electionWarnings(timing);
  yield quorumWarning(timing);
  const { settings, failover } = timing;
  const lossPpm = settingValue(settings, 'loss');
  yield lossPpm >= 200_000 && {
    group: 'network',
    text: t(
      'The network loses # % of all messages. A follower can easily miss every heartbeat of an election timeout.',
      lossPpm / 10_000,
    ),
  };
  if (settingValue(settings, 'reads') === 'lease') yield* leaseWarnings(timing);
  const clientTimeout = settingValue(settings, 'client-timeout');
  yield clientTimeout < failover[1] && {
    group: 'clients',
    text: t(
      'Clients stop trying after #, but the election of a new leader can take up to #. Operations during a failover can end without a reply.',
      duration(clientTimeout),
      duration(failover[1]),
    ),
  };
}

function heartbeatWarning({ network, leaders, heartbeatUs, timeout: [min] }: Timing): Warning | false {
  const silences = leaders.flatMap((leader) =>
    network.voters.flatMap((id) => {
      if (id === leader) return [];
      // The longest time between two heartbeats at a follower: the first one was fast, the second one slow.
      const [fastest, slowest] = network.latency(leader, id);
      return { id, us: heartbeatUs + slowest - fastest };
    }),
  );
  const late = silences.filter(({ us }) => us >= min);
  const longest = Math.max(...late.map(({ us }) => us));
  const where =
    late.length === silences.length ? '' : t(' at #', list([...new Set(late.map(({ id }) => id))]));
  return (
    late.length > 0 && {
      group: 'timing',
      text: t(
        'Heartbeats can arrive # apart#, but the shortest election timeout is #. Followers will start elections even though the leader is healthy. Shorten the heartbeat interval or lengthen the election timeout.',
        duration(longest),
        where,
        duration(min),
      ),
    }
  );
}

function quorumWarning({ settings, network, leaders, heartbeatUs }: Timing): Warning | false {
  const timeoutUs = settingValue(settings, 'quorum-timeout');
  if (timeoutUs === 'auto' || settingValue(settings, 'check-quorum') === 'off') return false;
  const waitUs = Math.max(heartbeatUs, ...leaders.map((id) => network.majorityRoundTrip(id)[1]));
  return (
    waitUs >= timeoutUs && {
      group: 'timing',
      text: t(
        'A leader can wait # for replies from a majority, but the quorum timeout is #. Healthy leaders can step down. Lengthen the quorum timeout.',
        duration(waitUs),
        duration(timeoutUs),
      ),
    }
  );
}

function* electionWarnings({ network, timeout: [min, max] }: Timing): Generator<Warning | false> {
  const { voters } = network;
  const elections = voters.map((id) => ({ id, us: network.electionTime(id)[1] }));
  const tooSlow = elections.filter(({ us }) => us >= min);
  const fastest = Math.min(...elections.map(({ us }) => us));
  const slowest = Math.max(...elections.map(({ us }) => us));
  yield tooSlow.length === voters.length && {
    group: 'timing',
    text: t(
      'An election can take #, longer than the shortest election timeout of #. Elections can time out before they are won. Lengthen the election timeout, or make links and disks faster.',
      duration(slowest),
      duration(min),
    ),
  };
  yield tooSlow.length > 0 &&
    tooSlow.length < voters.length && {
      group: 'timing',
      text: t(
        '# can take # to collect a majority of votes, longer than the shortest election timeout of #. Such elections can time out before they are won. Lengthen the election timeout, or make these links and disks faster.',
        list(tooSlow.map(({ id }) => id)),
        duration(slowest),
        duration(min),
      ),
    };
  yield fastest < min &&
    fastest * 1.5 > min && {
      group: 'timing',
      text: t(
        'An election can take #, which is not much less than the shortest election timeout of # (§5.6). Many elections will need several attempts. Lengthen the election timeout.',
        duration(fastest),
        duration(min),
      ),
    };
  yield max - min < Math.min(...voters.map((id) => network.majorityLatency(id)[1])) && {
    group: 'timing',
    text: t(
      'The election timeouts of the servers differ by at most #, less than a message can take. Several servers will start elections together and split the votes. Widen the range of the election timeout (§5.2).',
      duration(max - min),
    ),
  };
}

function* leaseWarnings({
  settings,
  network,
  leaders,
  heartbeatUs,
  timeout,
}: Timing): Generator<Warning | false> {
  yield settingValue(settings, 'stickiness') !== 'on' && {
    group: 'reads',
    text: t(
      'Leases need leader stickiness. Without it, a new leader can be elected during the old leader’s lease, and reads can be stale (thesis 6.4.1).',
    ),
  };
  const boundPpm = settingValue(settings, 'drift-bound');
  const leaseUs = timeout[0] * (1 - boundPpm / 1e6);
  const [, slowest] = span(leaders.map((id) => network.majorityRoundTrip(id)));
  yield leaseUs <= slowest + heartbeatUs && {
    group: 'reads',
    text: t(
      'A lease lasts at most #, but its renewal can take longer. Leases will often expire. Lower the maximum clock drift, or shorten the heartbeat interval.',
      duration(Math.max(0, Math.round(leaseUs))),
    ),
  };
  const leases = network.voters.map((id) => settingValue(settings, 'election-timeout', id).minUs);
  yield Math.max(...leases) > timeout[0] && {
    group: 'reads',
    text: t(
      'The servers have different election timeouts. A leader derives its lease from its own timeout, so the others can elect a new leader before it ends, and reads can be stale.',
    ),
  };
  const drifts = exceptions(settings, 'drift').map(({ value }) => Math.abs(value));
  yield Math.max(0, ...drifts) > boundPpm && {
    group: 'reads',
    text: t(
      'A clock’s drift exceeds the maximum that leases allow for. A lease can outlast the election of a new leader, and reads can be stale (thesis 6.4.1).',
    ),
  };
}
