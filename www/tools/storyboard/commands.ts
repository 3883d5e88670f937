// The commands of a short run as the steps of a recipe. An instruction stays true if the command has no effect, as it may with a rule on.

import { commandText, type Engine, editScenario, type Session } from '../../base/engine/engine.ts';
import { hasSteps, isWithoutEffect } from '../../base/engine/scenario.ts';
import type { Command, Frame } from '../../generated/engine.ts';
import { capitalized, duration, isServer, list } from '../../run/explain/format.ts';
import { isRead, operationLabel, wanted, writtenValue } from '../../run/explain/operation.ts';
import { type Verb, verbText } from '../../run/explain/verbs.ts';

/** A shrunk run has at most ten commands. A longer one is told by its turning points alone. */
const MOST_COMMANDS = 12;

export interface ToldCommand {
  readonly text: string;
  /** The cluster after this command, and before the next one. */
  readonly frame: Frame;
}

/** Empty if the run has too many commands, or if its text does not fix their times. */
export function tellCommands(
  engine: Pick<Engine, 'open'>,
  session: Session,
  frameAt: (session: Session, atUs: number) => Frame,
): ToldCommand[] {
  const scenario = session.scenario();
  const { script } = scenario;
  const commands = script.filter(({ command }) => !isWithoutEffect(command));
  const areFixed = !hasSteps(scenario) && commands.every(({ atUs, latestUs }) => atUs === latestUs);
  if (!areFixed || commands.length > MOST_COMMANDS) return [];
  return commands.map((timed, i) => {
    const network = commands
      .slice(0, i)
      .findLast(({ command: { type } }) => type === 'partition' || type === 'heal');
    const text = `${instruction(timed.command, network?.command.type === 'partition')}.`;
    if (commands[i + 1]?.atUs !== timed.atUs) return { text, frame: frameAt(session, timed.atUs) };
    // A restart at the same time would hide a crash.
    const shorter = engine.open(
      editScenario(session.text(), { script: script.slice(0, script.indexOf(timed) + 1) }),
    );
    try {
      return { text, frame: frameAt(shorter, timed.atUs) };
    } finally {
      shorter.free();
    }
  });
}

const order = (verb: Verb, object = ''): string => capitalized(verbText(verb, object));

function instruction(command: Command, isPartitioned: boolean): string {
  const quoted = `Run “${commandText(command)}”`;
  switch (command.type) {
    case 'fault':
      return order(command.fault, list(command.servers));
    case 'timeout':
      return order('timeout', command.server);
    case 'partition':
      return partitioning(command.groups, isPartitioned);
    case 'isolate':
      return order('splitOff', list(command.servers));
    case 'heal':
      return order('heal');
    case 'cut':
    case 'mend':
      return order(command.type, `from ${command.from} to ${command.to}`);
    case 'plan': {
      const { handling, kind, from, to } = command;
      const which = handling === 'deliver' ? 'the' : 'the next';
      return order(handling, `${which} ${kind ?? 'message'} from ${from} to ${to}`);
    }
    case 'operation': {
      const { client, operation, via } = command;
      let request = wanted(operation);
      if (isRead(operation)) request = `read ${operation.key}`;
      else if (writtenValue(operation) !== null) request = `write ${operationLabel(operation)}`;
      return `Let ${client} ${request}${via ? ` via ${via}` : ''}`;
    }
    case 'load': {
      const { kind, pace, us } = command.load;
      return kind === 'put' && pace === 'every'
        ? `Let ${command.client} write every ${duration(us)}`
        : quoted;
    }
    case 'transfer':
      return `Tell ${command.from} to ${verbText('transfer', command.to)}`;
    case 'snapshot':
      return `Tell ${command.server} to take a snapshot`;
    case 'change':
      return `Tell ${command.via ?? 'the leader'} to ${verbText(command.change, list(command.servers))}`;
    default:
      return quoted;
  }
}

/** A partition replaces the one before it, and leaves the servers that it does not name connected. */
function partitioning(groups: readonly (readonly string[])[], isPartitioned: boolean): string {
  const sides = groups.map((group) => list(group));
  if (sides.length < 2 || !groups.flat().some(isServer)) return 'End the partition between the servers';
  if (sides.length > 2) return `Split the network: ${sides.join(' | ')}`;
  return `${isPartitioned ? 'End that partition, and separate' : 'Separate'} ${sides.join(' from ')}`;
}
