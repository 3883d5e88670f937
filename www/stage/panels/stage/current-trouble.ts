// Picks from a diagnosis what the stage shows, and says it in the stage's words.

import { commandText, parseScenario } from '../../../base/engine/engine.ts';
import { identityOf } from '../../../base/engine/scenario.ts';
import type { DiagnosisFrame, TroubleFrame } from '../../../generated/diagnosis.ts';
import type { Command, Frame, Scenario, TimedCommand } from '../../../generated/engine.ts';
import { moveInWords } from '../../../run/conditions/move-words.ts';
import { capitalized, list } from '../../../run/explain/format.ts';
import { badTiming } from '../../../run/explain/timing.ts';
import { verbText } from '../../../run/explain/verbs.ts';
import { isWriteSetting } from '../../../run/scenario/direct-write.ts';
import { readersStartUs } from '../../../run/scenario/readers-start.ts';

/** The latest trouble that lasts. Leaders that come and go are a trouble also while one of them leads. */
export function currentTrouble({ troubles }: DiagnosisFrame, frame: Frame): TroubleFrame | undefined {
  const lasting = troubles.filter(({ lasts }) => lasts);
  const recurs = lasting.length === 0 || badTiming(frame.settings)?.doLeadersLast === false;
  return (recurs ? troubles : lasting).toSorted((a, b) => b.firstUs - a.firstUs)[0];
}

/** The visitor's commands among the causes of a trouble, except for faults that they have ended since. */
export function ownCauses(
  { without }: TroubleFrame,
  scenario: Scenario,
  opened: Scenario,
  { servers }: Frame,
): TimedCommand[] {
  const startUs = readersStartUs(scenario, opened);
  if (without === null || startUs === null) return [];
  const keyOf = ({ atUs, command }: TimedCommand) => identityOf([atUs, command]);
  const others = new Set([...parseScenario(without).script, ...opened.script].map(keyOf));
  const isAway = (name: string) => !servers.some(({ id, up, paused }) => id === name && up && !paused);
  return scenario.script.filter((line) => {
    const { atUs, command } = line;
    if (atUs < startUs || others.has(keyOf(line))) return false;
    if (command.type === 'set') return !isWriteSetting(command.setting);
    return command.type !== 'fault' || command.servers.some(isAway);
  });
}

/** “You split the network and crashed S1 and S2.” Empty without commands. */
export function yourMoves(lines: readonly TimedCommand[]): string {
  const commands = lines.map(({ command }) => command);
  const moves = new Set(commands.map((command) => moveOnStage(command, commands)));
  return moves.size === 0 ? '' : `You ${list([...moves])}.`;
}

function moveOnStage(command: Command, all: readonly Command[]): string {
  if (command.type === 'fault') {
    const servers = all.flatMap((one) =>
      one.type === 'fault' && one.fault === command.fault ? one.servers : [],
    );
    return moveInWords({ ...command, servers: [...new Set(servers)].sort() });
  }
  const setting = command.type === 'set' ? command.setting.name : null;
  if (setting === 'election-timeout' || setting === 'heartbeat') return 'changed the timeouts';
  return setting === 'latency' ? 'changed the latency' : moveInWords(command);
}

/** “Restart S1 and heal the network” */
export const labelOfRemedy = (commands: readonly Command[]): string =>
  capitalized(list(commands.map(orderOf)));

function orderOf(command: Command): string {
  switch (command.type) {
    case 'fault':
      return verbText(command.fault, list(command.servers));
    case 'heal':
      return verbText('heal');
    case 'transfer':
      return verbText('transfer', command.to);
    case 'recover':
      return verbText('recover', list(command.servers));
    default:
      return `run \`${commandText(command)}\``;
  }
}
