// A layout of regions, and its lines in a scenario.

export interface PlannedRegion {
  /** In the scenario. */
  readonly name: string;
  readonly servers: number;
  readonly clients: number;
}

export interface Layout {
  readonly regions: readonly PlannedRegion[];
  /** `null` for two regions that have only clients. */
  roundTripUs(one: string, other: string): number | null;
}

export const MAX_REGIONS = 5;
export const MAX_SERVERS = 9;

/** One way, between two machines of a data centre. */
const WITHIN_REGION = '200us..300us';
/** How far a message's latency can differ from the median. */
const JITTER = 0.01;

export const pairsOf = <T>(all: readonly T[]): [T, T][] =>
  all.flatMap((one, i) => all.slice(i + 1).map((other): [T, T] => [one, other]));

/** The header lines for the servers, the clients and their latencies. The members are numbered region by region. */
export function layoutLines({ regions, roundTripUs }: Layout): string[] {
  const total = { servers: 0, clients: 0 };
  const members = (kind: keyof typeof total, count: number) =>
    Array.from({ length: count }, () => `${kind === 'servers' ? 'S' : 'C'}${++total[kind]}`);
  const places = regions.map(({ name, servers, clients }) =>
    ['region', name, ...members('servers', servers), ...members('clients', clients)].join(' '),
  );
  const latencies = [`set latency ${WITHIN_REGION}`];
  for (const [one, other] of pairsOf(regions)) {
    const us = roundTripUs(one.name, other.name);
    if (us !== null) latencies.push(latencyLine(one.name, other.name, us));
  }
  return [`servers ${total.servers}`, `clients ${total.clients}`, ...places, ...latencies];
}

export function latencyLine(one: string, other: string, roundTripUs: number): string {
  const oneWayUs = Math.round(roundTripUs / 2);
  const jitterUs = Math.round((oneWayUs * JITTER) / 100) * 100;
  return `set latency ${one}<->${other} ${(oneWayUs - jitterUs) / 1000}ms..${(oneWayUs + jitterUs) / 1000}ms`;
}
