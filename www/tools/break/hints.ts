// The hints of a challenge: each command of its solution, with its time and the control that gives it.

import { type Engine, valueText } from '../../base/engine/engine.ts';
import { identityOf, isWithoutEffect } from '../../base/engine/scenario.ts';
import { scopeText } from '../../base/engine/settings.ts';
import type { Command, TimedCommand } from '../../generated/engine.ts';
import { wayOption } from '../../run/explain/ways-to-read.ts';
import { GROUPS, type Group } from '../../run/scenario/control-groups.ts';
import { SETTINGS } from '../../run/scenario/language.ts';
import { VALUE_FIELDS } from '../../run/scenario/slider-steps.ts';
import { commandPanels } from '../storyboard/storyboard.ts';

export interface Hint {
  readonly atUs: number;
  readonly text: string;
  /** Where the control is. Empty for a main button, and for the card of the server that the text names. */
  readonly where: string;
}

/** `delayUs` moves the whole solution to a later time. */
export function hintsFor(engine: Pick<Engine, 'open'>, solution: string, delayUs: number): Hint[] {
  const session = engine.open(solution);
  try {
    const { script, endUs } = session.scenario();
    const commands = script.filter(({ command }) => !isWithoutEffect(command));
    const panels = commandPanels(engine, session);
    const hints: Hint[] = [];
    for (const [i, { atUs, command }] of commands.entries()) {
      const { text = '', frame } = panels[i] ?? {};
      if (!repeatsSetting(command, commands.slice(0, i)))
        hints.push({ atUs: atUs + delayUs, ...wordsFor(command, text, Boolean(frame?.groups)) });
    }
    return [...hints, { atUs: endUs + delayUs, text: 'See what has happened.', where: '' }];
  } finally {
    session.free();
  }
}

/** A switch cannot be turned on twice. */
function repeatsSetting(command: Command, earlier: readonly TimedCommand[]): boolean {
  const last = earlier.findLast((one) => one.command.type === 'set');
  return last !== undefined && identityOf(last.command) === identityOf(command);
}

const under = (group: Group): string => `More… › ${GROUPS[group]}`;

/** `text` is what the storyboard says. */
function wordsFor(command: Command, text: string, isSplit: boolean): Omit<Hint, 'atUs'> {
  switch (command.type) {
    case 'fault':
      return { text, where: command.servers.length > 1 ? under('faults') : '' };
    case 'partition': {
      const ends = command.groups.flat().every((name) => name.startsWith('C'));
      return { text, where: ends ? '' : `${under('network')} › Other…, with both sides` };
    }
    case 'cut':
    case 'mend':
    case 'plan':
      return { text, where: under('network') };
    case 'operation': {
      const { client, operation, via } = command;
      if (operation.type === 'Read')
        return { text, where: `${under('clients')}, in the mode ${wayOption(operation.mode)}` };
      if (via || operation.type !== 'Put') return { text, where: under('clients') };
      // The buttons choose the value. In a split, *Write* chooses the clients too.
      return { text: `Let ${client} write.`, where: client === 'C1' && !isSplit ? '' : `Click ${client}` };
    }
    case 'load':
      return { text, where: under('clients') };
    case 'snapshot':
      return { text, where: under('log') };
    case 'change':
      return { text, where: under('members') };
    case 'set': {
      const { name, scope, value } = command.setting;
      const word = SETTINGS.find((one) => one.name === name);
      if (!word) return { text, where: '' };
      const what = `“${word.label}”${scope ? ` of ${scopeText(scope)}` : ''}`;
      return {
        text: `Set ${what} to ${valueText(VALUE_FIELDS[word.kind], value)}.`,
        where: under(word.group),
      };
    }
    default:
      return { text, where: '' };
  }
}
