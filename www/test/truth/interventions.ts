// Random commands of a reader: the controls and menus of the stage, faults, network changes, writes, reads and switched rules. The same seed gives the same commands.

import { commandText, isRefusal, parseScenario, type Session } from '../../base/engine/engine.ts';
import type { Command, Frame } from '../../generated/engine.ts';
import { RULES } from '../../generated/rules.ts';
import { choiceCommands, TIMEOUT_CHOICES } from '../../run/scenario/timeout-choices.ts';
import { isPossible, mainActions, moveItems, operationItems } from '../../stage/panels/selection-actions.ts';

/** A generator of random numbers below a limit (mulberry32). */
export function randomOf(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (state + 0x6d2b79f5) | 0;
    let t = Math.imul(state ^ (state >>> 15), 1 | state);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) % below;
  };
}

/** A command that a reader could write at this moment, or those of a control. */
export function randomCommand(frame: Frame, random: (below: number) => number): string | readonly Command[] {
  const pick = <T>(items: readonly T[]): T => items[random(items.length)] as T;
  const servers = frame.servers.map(({ id }) => id);
  const down = frame.servers.filter(({ up }) => !up).map(({ id }) => id);
  const left = servers.filter((id) => !down.includes(id));
  const paused = frame.servers.filter((server) => server.paused).map(({ id }) => id);
  const leader = frame.servers.find(({ up, role }) => up && role === 'leader')?.id ?? pick(servers);
  const client = frame.clients.length === 0 ? null : pick(frame.clients).id;
  const [one, other] = [pick(servers), pick(servers)];
  const share = servers.filter(() => random(2) === 0);
  const rest = servers.filter((id) => !share.includes(id));
  const isRaft = frame.protocol === 'raft';
  const commands = [
    `crash ${leader}`,
    `crash ${one}`,
    `power-off ${one}`,
    `pause ${leader}`,
    'heal',
    ...(down.length > 0 ? [`restart ${pick(down)}`, `restart ${down.join(' ')}`] : []),
    ...(paused.length > 0 ? [`resume ${pick(paused)}`] : []),
    ...(share.length > 0 && rest.length > 0 ? [`partition ${share.join(' ')} | ${rest.join(' ')}`] : []),
    ...(one !== other ? [`cut ${one}->${other}`, `mend ${one}->${other}`] : []),
    ...(client === null
      ? []
      : [
          `${client} put x=${random(100)}`,
          `${client} put y=1 via ${one}`,
          ...(isRaft ? [`${client} put x=${random(100)} acknowledged-by leader`] : []),
          `${client} get x`,
        ]),
    ...(isRaft
      ? [`timeout ${one}`, `timeout ${other}`, `off ${pick(RULES)[0]}`, `on ${pick(RULES)[0]}`]
      : []),
    ...(isRaft && client !== null ? [`${client} get x read-index via ${one}`] : []),
    ...(isRaft ? [`wipe ${one}`] : []),
    ...(isRaft && left.length > 0 && 2 * left.length <= servers.length ? [`recover ${left.join(' ')}`] : []),
    ...(isRaft && one !== other ? [`transfer ${leader}->${other}`, `remove ${one}`] : []),
  ];
  const offered = [
    ...Object.values(mainActions(frame)).filter(isPossible),
    pick([...operationItems(frame, one), ...moveItems(client ?? one, frame), ...moveItems(one, frame)]),
  ].flatMap(({ does }) => ('type' in does ? ('commands' in does ? [does.commands] : []) : [does]));
  const choices = isRaft
    ? [
        choiceCommands(pick(TIMEOUT_CHOICES), {
          frame,
          scenario: parseScenario('raft 1'),
          procedures: () => [],
        }),
      ]
    : [];
  return random(3) === 0 ? pick([...offered, ...choices]) : pick(commands);
}

/** Gives a written command or those of a control. Returns them as text; `null` if they are not possible at this moment. */
export function tryToGive(session: Session, commands: string | readonly Command[]): string | null {
  try {
    if (typeof commands === 'string') session.command(commands);
    else session.give(commands);
  } catch (thrown) {
    if (isRefusal(thrown)) return null;
    throw thrown;
  }
  return session.lastCommands().map(commandText).join('; ');
}
