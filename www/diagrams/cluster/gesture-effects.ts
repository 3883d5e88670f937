// What a drag in the cluster diagram does, and the line that shows it. A first visit loads this later.

import { svg, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import type { Command, Frame } from '../../generated/engine.ts';
import { partition } from '../../run/scenario/commands.ts';
import { type Destination, moveCommand } from '../../run/scenario/partition.ts';
import { type Box, interpolate, isInBox, isWithin, type Point, round } from '../geometry.ts';
import { alikeOf, namesOrCount } from '../large-clusters.ts';
import { classes } from '../selectable.ts';
import type { DiagramAction, Gesture, Name } from '../types.ts';
import { FIRES_BELOW, nearestServer } from './gesture-reach.ts';
import { type ClusterLayout, centreOf, type Ground } from './layout.ts';
import { sideOf } from './partition-sides.ts';
import type { Scene } from './scene.ts';
import { isLand, membersOf } from './zones.ts';

/** What a gesture does if it ends now. */
interface Effect {
  readonly action: DiagramAction;
  /** The same in a few words. */
  readonly hint: string;
  /** The island on which a dragged server or client lands. */
  readonly island?: Ground | undefined;
}

const giving = (commands: readonly Command[], hint: string): Effect => ({
  action: { type: 'gestureDone', commands },
  hint,
});

export const effectOf = (gesture: Gesture, scene: Scene): Effect | null => {
  const { frame, layout, ui } = scene;
  switch (gesture.type) {
    case 'timer':
      return gesture.left < FIRES_BELOW
        ? giving([{ type: 'timeout', server: gesture.server }], t('time out #', gesture.server))
        : null;
    case 'line': {
      const { from, to, at } = gesture;
      if (to === null) return moveTo(at, from, scene);
      const isCut = frame.cuts.some((cut) => cut.from === from && cut.to === to);
      const type = isCut ? 'mend' : 'cut';
      return giving([{ type, from, to }], t(isCut ? 'mend # → #' : 'cut # → #', from, to));
    }
    case 'loop': {
      const split = partitionCommand(gesture.points, frame, layout);
      if (split === null) return null;
      const { servers, clients } = splitByLoop(gesture.points, frame, layout).inside;
      const names = [...servers, ...clients];
      if (ui.partitionChoice !== null) return giving([split], t('split off #', namesOrCount(names)));
      return {
        action: { type: 'siteChosen', names },
        hint: t('#: split off or move away', namesOrCount(names)),
      };
    }
  }
};

/** What happens to a server or client that is dropped here. In the water a server is alone, and a client reaches all sides. */
const moveTo = (at: Point, name: Name, { whole, frame, layout }: Scene): Effect | null => {
  const server = frame.servers.find(({ id }) => id === name);
  const who = server ? alikeOf(server) : [name];
  const island = layout.grounds.find((ground) => isLand(ground) && isInBox(at, ground.box));
  if (whole.groups === null && (island || isWithinRing(at, layout))) return null;
  const to: Destination = island ? sideOf(membersOf(island)[0] as Name, whole) : server ? 'alone' : 'between';
  const commands = moveCommand(whole, who, to);
  if (commands === null) return null;
  const names = namesOrCount(who);
  const hint = island
    ? t('move # here', names)
    : server
      ? t('split off #', names)
      : t('# reaches all sides', names);
  return { ...giving(commands, hint), island };
};

/** Whether a point is among the servers of a whole cluster or next to one. The water begins beyond. */
const isWithinRing = (at: Point, layout: ClusterLayout): boolean => {
  const { servers, grounds, r } = layout;
  const [first = at, second = first] = servers;
  const middle = interpolate(first, second, 0.5); // two servers enclose nothing
  const isNear =
    nearestServer(at, layout).distance < 2 * r || Math.hypot(at.x - middle.x, at.y - middle.y) < 2 * r;
  return grounds.length === 1 && (isNear || isWithin(at, servers));
};

/**
 * A partition between the servers inside the loop and all others. Clients are included only if the loop holds one:
 * otherwise they reach every server.
 */
const partitionCommand = (loop: readonly Point[], frame: Frame, layout: ClusterLayout): Command | null => {
  const { inside, outside } = splitByLoop(loop, frame, layout);
  return inside.servers.length === 0 || outside.servers.length === 0
    ? null
    : partition(
        [...inside.servers, ...inside.clients],
        [...outside.servers, ...(inside.clients.length > 0 ? outside.clients : [])],
      );
};

/** The servers and clients inside a loop and outside of it. */
const splitByLoop = (loop: readonly Point[], frame: Frame, layout: ClusterLayout) => {
  const middle = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 });
  const servers = frame.servers.map((server, i) => ({
    names: alikeOf(server),
    isInside: isWithin(layout.servers[i] as Point, loop),
  }));
  const clients = frame.clients.map(({ id }, i) => ({
    names: [id],
    isInside: isWithin(middle(layout.clients[i] as Box), loop),
  }));
  const of = (all: typeof servers, isInside: boolean) =>
    all.filter((one) => one.isInside === isInside).flatMap(({ names }) => names);
  return {
    inside: { servers: of(servers, true), clients: of(clients, true) },
    outside: { servers: of(servers, false), clients: of(clients, false) },
  };
};

/** Draws the line of a gesture. It is effective if the gesture would give a command now. */
export const drawGesture = (
  gesture: Gesture | null,
  isEffective: boolean,
  layout: ClusterLayout,
): TemplateResult | undefined => {
  if (gesture === null || gesture.type === 'timer') return undefined;
  const points = gesture.type === 'line' ? [centreOf(gesture.from, layout), gesture.at] : gesture.points;
  const path = `M${points.map((p) => `${round(p.x)} ${round(p.y)}`).join('L')}${gesture.type === 'loop' ? 'Z' : ''}`;
  return svg`<path class=${classes('gesture', isEffective && 'effective')} d=${path} />`;
};
