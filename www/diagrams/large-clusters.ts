// Summarises clusters with more than nine servers. The diagrams draw the servers that matter one by one. All others of
// the same state are drawn as one, and the messages of that one stand for those of all.

import { t } from '../base/translations/t.ts';
import { type Frame, ONE_BY_ONE, type ServerFrame } from '../generated/engine.ts';
import { nameOf, type Styled } from './appearance.ts';
import { sitesOf } from './cluster/sites.ts';
import type { Spotlight } from './spotlight.ts';
import type { Name, Ui } from './types.ts';

/** How many of them are drawn because they matter, such as leaders. The others are examples of the rest. */
export const MOST_CHOSEN = 6;
/** With more states than this, servers are told apart only by their side and by whether they run. */
const MOST_STATES = 3;

/** A server that stands for several of the same state. */
interface Representative extends ServerFrame {
  readonly alike: readonly Name[];
}

/** The servers for which this one stands: itself, and in a summary all servers that are drawn as one with it. */
export const alikeOf = (server: ServerFrame): readonly Name[] =>
  (server as Partial<Representative>).alike ?? [server.id];

/** What a diagram writes at a server: `S3`, or `+93` for 93 servers that are drawn as one. */
export const shownName = (server: ServerFrame, ui: Styled = {}): string => {
  const { length } = alikeOf(server);
  return length > 1 ? `+${length}` : nameOf(ui, server.id);
};

/** The name for screen readers. */
export const spokenName = (server: ServerFrame, ui: Styled = {}): string => {
  const { length } = alikeOf(server);
  return length > 1 ? t('# more servers, such as #', length, nameOf(ui, server.id)) : nameOf(ui, server.id);
};

/** How many servers the diagrams draw. */
export const drawnCount = ({ servers }: Frame): number => Math.min(servers.length, ONE_BY_ONE);

/** The names of a side of a partition, or only their number if there are many. */
export const namesOrCount = (names: readonly Name[]): string => {
  const servers = names.filter((name) => name.startsWith('S'));
  const clients = names.filter((name) => !name.startsWith('S'));
  return servers.length > ONE_BY_ONE ? [`${servers.length} servers`, ...clients].join(' ') : names.join(' ');
};

/** The frame as it is drawn. Up to nine servers are drawn one by one, and the frame stays the same. */
export const summarize = (frame: Frame, ui: Ui): Frame => summaryOf(frame, ui, ONE_BY_ONE);

/** The same, but no server stands for one on another side of the network. With many sides, more than nine are drawn. */
export const summarizeBySide = (frame: Frame, ui: Ui): Frame => summaryOf(frame, ui, Infinity);

/** The last summary of each size. A diagram is drawn many times from the same frame, and draws again what is not the same object. */
const lastSummaries = new Map<
  number,
  { readonly frame: Frame; readonly key: string; readonly summary: Frame }
>();

const summaryOf = (whole: Frame, ui: Ui, most: number): Frame => {
  const frame = ui.appearance?.shownPart(whole) ?? whole;
  if (frame.servers.length <= ONE_BY_ONE) return frame;
  const focus = namesInFocus(frame, ui);
  const key = focus.join();
  let lastFrame = lastSummaries.get(most);
  if (lastFrame?.frame !== frame || lastFrame.key !== key) {
    const servers = choose(frame, focus, most);
    const { own, any } = placesOf(frame, { ...frame, servers });
    const names = [...frame.servers, ...frame.clients].map(({ id }) => id);
    const place = new Map(names.map((name, i) => [name, i]));
    const nameAt = [...servers, ...frame.clients].map(({ id }) => id);
    const moved = <T extends { readonly from: Name; readonly to: Name }>(all: readonly T[]): T[] =>
      all.flatMap((one) => {
        const places = one.from.startsWith('C') || one.to.startsWith('C') ? any : own;
        const [from, to] = [one.from, one.to].map((name) => nameAt[places[place.get(name) ?? -1] ?? -1]);
        return from && to ? [{ ...one, from, to }] : [];
      });
    const summary = {
      ...frame,
      servers,
      messages: moved(frame.messages),
      lost: moved(frame.lost),
      cuts: moved(frame.cuts),
    };
    lastFrame = { frame, key, summary };
    lastSummaries.set(most, lastFrame);
  }
  return lastFrame.summary;
};

/** The servers at which the reader looks. */
export const namesInFocus = (frame: Frame, ui: Ui): Name[] => {
  const { selection, highlight, gesture, partitionChoice, site, spotlight } = ui;
  const names: Name[] = [];
  if (selection?.type === 'server') names.push(selection.id);
  if (selection?.type === 'entry') names.push(selection.server);
  const link =
    selection?.type === 'link'
      ? selection
      : frame.messages.find(({ id }) => selection?.type === 'message' && id === selection.id);
  if (link) names.push(link.from, link.to);
  if (gesture?.type === 'timer') names.push(gesture.server);
  const chosen = partitionChoice ?? site ?? [];
  return [
    ...names,
    ...subjectsOf(spotlight),
    ...(ui.annotations?.names ?? []),
    ...highlight.names,
    ...(chosen.length < MOST_CHOSEN ? chosen : []),
  ];
};

const subjectsOf = ({
  names = [],
  links = [],
  removed = [],
  nextIndexOf = [],
  votesOf = [],
}: Spotlight = {}): Name[] => [
  ...votesOf,
  ...removed.map(({ server }) => server),
  ...nextIndexOf,
  ...links.flatMap(({ from, to }) => [from, to]),
  ...names,
];

/** Chooses the servers to draw: those in focus, leaders, candidates, and one for all others of each state. */
export const choose = (frame: Frame, focus: readonly Name[], most = ONE_BY_ONE): ServerFrame[] => {
  const newest = Math.max(...frame.servers.filter(({ up }) => up).map(({ term }) => term), 0);
  const weight = ({ id, up, role, term }: ServerFrame): number => {
    if (focus.includes(id)) return up && role === 'leader' ? 4 : 3;
    if (!up || role === 'follower') return 0;
    return role === 'leader' ? 2 : term === newest ? 1 : 0;
  };
  const chosen = frame.servers
    .map((server) => ({ server, weight: weight(server) }))
    .filter((one) => one.weight > 0)
    .sort((a, b) => b.weight - a.weight)
    .slice(0, MOST_CHOSEN)
    .map(({ server }) => server);
  const others = frame.servers.filter((server) => !chosen.includes(server));
  const sides = frame.groups ?? sitesOf(frame)?.groups ?? [];
  const sideOf = ({ id }: ServerFrame) => sides.findIndex((side) => side.includes(id));
  const fine = groupBy(others, (server) => `${sideOf(server)} ${stateOf(server, frame)}`);
  const bySide =
    fine.length > MOST_STATES ? groupBy(others, (server) => `${sideOf(server)} ${server.up}`) : fine;
  const groups = chosen.length + bySide.length > most ? groupBy(others, ({ up }) => String(up)) : bySide;
  // The largest group gives some of its servers as examples.
  const largest = groups.reduce((a, b) => (b.length > a.length ? b : a), []);
  const examples = largest.splice(
    0,
    Math.min(ONE_BY_ONE - chosen.length - groups.length, largest.length - 1),
  );
  const representatives = groups.map((group): ServerFrame => {
    const last = group.at(-1) as ServerFrame;
    return group.length > 1 ? ({ ...last, alike: group.map(({ id }) => id) } as Representative) : last;
  });
  return [...chosen, ...examples, ...representatives].sort((a, b) => numberOf(a.id) - numberOf(b.id));
};

/** What must be the same in servers that are drawn as one. Small differences that pass are ignored. */
const stateOf = (s: ServerFrame, { servers }: Frame): string => {
  const condition = [s.up, s.removed, s.unpowered, s.paused, s.stalled].join();
  const isBehind =
    s.up && s.lastIndex + FAR_BEHIND < Math.max(...servers.map(({ commitIndex }) => commitIndex));
  return `${condition} ${s.role} ${isBehind}`;
};

/** A server that lacks more committed entries than this differs from the others. */
const FAR_BEHIND = 20;

const numberOf = (name: Name): number => Number(name.slice(1));

const groupBy = (
  servers: readonly ServerFrame[],
  keyOf: (server: ServerFrame) => string,
): ServerFrame[][] => {
  const groups = new Map<string, ServerFrame[]>();
  for (const server of servers) {
    const key = keyOf(server);
    groups.set(key, [...(groups.get(key) ?? []), server]);
  }
  return [...groups.values()];
};

/**
 * For each server and client, its place among those that are drawn; −1 for none. `own` has only those that are drawn
 * themselves, `any` also those for which another one stands.
 */
export const placesOf = (frame: Frame, drawn: Frame): { own: number[]; any: number[] } => {
  const { servers } = drawn;
  const names = [...servers, ...drawn.clients].map(({ id }) => id);
  const clients = frame.clients.map(({ id }) => names.indexOf(id));
  const own = frame.servers.map(({ id }) => servers.findIndex((server) => server.id === id));
  const standIn = new Map(servers.flatMap((server, i) => alikeOf(server).map((name) => [name, i])));
  const any = frame.servers.map(({ id }) => standIn.get(id) ?? -1);
  return { own: [...own, ...clients], any: [...any, ...clients] };
};
