// Takes a text to the stage, and finds it again when the author comes back with a run. A link has no comments, so the tab keeps the text.

import { lineBeforeStep } from '../../editor/line-edits.ts';
import { type Engine, editScenario, parseScenario } from '../../engine/engine.ts';
import { outlineOf } from '../../engine/outline.ts';
import { hasSteps, identityOf } from '../../engine/scenario.ts';
import type { Command, Scenario, TimedCommand } from '../../generated/engine.ts';
import { titleSourceOf } from '../../scenario/links.ts';
import { TIME } from '../../scene/formats.ts';
import { Stored } from '../../shell/storage.ts';
import type { Reading } from './reading.ts';
import { withScript } from './sentences.ts';

export interface PlayOn {
  /** The author's text, up to where they play on. */
  readonly text: string;
  /** The same with times, without an end, and with the timers running from `atUs` on. */
  readonly run: string;
  readonly atUs: number;
}

const departures = new Stored('raft-playground.played-from', 'tab');
/** *Back* can return to the runs of earlier departures. */
const REMEMBERED = 8;

/** `line` is the cursor's, and `playheadUs` the moment in the picture, which can lie between the lines of a text with times. */
export function departureOf(reading: Reading, line: number, playheadUs: number): PlayOn {
  if (reading.isTimed) {
    const text = commandsUntil(reading, playheadUs);
    return { text, run: withFieldNames(editScenario(text, {}), reading), atUs: playheadUs };
  }
  const text = stepsUntil(reading, line);
  const { script, endUs } = parseScenario(text);
  const atUs = endUs + 1;
  const open = script.filter(({ command }) => command.type !== 'end');
  const add = (command: Command) => open.push({ atUs, latestUs: atUs, command });
  if (script.some(({ command }) => command.type === 'say' || command.type === 'note'))
    add({ type: 'say', text: '' });
  add({ type: 'steer', line: 'steer off' });
  return { text, run: withFieldNames(editScenario(text, { script: open, expects: [] }), reading), atUs };
}

/** The stage has no field `names`, but it shows those of the line `servers`. They go there if the language allows them. */
function withFieldNames(run: string, { scene, scenario }: Reading): string {
  const size = outlineOf(run).statements.find(({ subject }) => subject === 'servers');
  if (!size || !scene.names || scenario.names.length > 0) return run;
  const names = Array.from({ length: scenario.servers }, (_, i) => scene.names?.[`S${i + 1}`]);
  const named = `${run.slice(0, size.from)}servers ${names.join(' ')}${run.slice(size.to)}`;
  const outline = outlineOf(named);
  return outline.errors.length === 0 && identityOf(outline.names) === identityOf(names) ? named : run;
}

function commandsUntil({ text, scenario }: Reading, untilUs: number): string {
  const script = scenario.script.filter(({ atUs, command }) => atUs <= untilUs && command.type !== 'end');
  return withScript(text, { script, expects: [] });
}

function stepsUntil({ text, lines }: Reading, cursorLine: number): string {
  const last = lineBeforeStep(text, cursorLine);
  const stop = lines.find(({ line, step }) => line <= last && step?.result?.stopsRun);
  const kept = `${text.split('\n', stop?.line ?? last).join('\n')}\n`;
  // Nothing can follow a failed step, unless it is only tried.
  const failed = outlineOf(kept).statements.find(({ step }) => stop && step === lines.indexOf(stop));
  if (failed) return `${kept.slice(0, failed.from)}try ${kept.slice(failed.from)}`;
  // A header alone would get the defaults of a text with times.
  return hasSteps(parseScenario(kept)) ? kept : `${kept}start\n`;
}

/** Remembers the text, and returns the fragment of a link that plays on from it. */
export function depart({ linkOf }: Pick<Engine, 'linkOf'>, { text, run, atUs }: PlayOn): string {
  departures.write(JSON.stringify([{ text, run }, ...remembered()].slice(0, REMEMBERED)));
  return `${linkOf(run)}/view=stage/at=${TIME.write(atUs)}/play=1`;
}

function remembered(): Omit<PlayOn, 'atUs'>[] {
  const stored = departures.readJson();
  if (!Array.isArray(stored)) return [];
  return stored.filter((one) => typeof one?.text === 'string' && typeof one.run === 'string');
}

/** The author's text that a run continues. If they have gone back in time, the run has only the first part of it. */
export function textBehind(played: Scenario): string | null {
  let best = { text: null as string | null, shared: -1 };
  for (const { text, run } of remembered()) {
    const left = parseScenario(run);
    const hasOtherTitle = titleSourceOf(played) === 'author' && played.title !== left.title;
    if (hasOtherTitle || startOf(left) !== startOf(played)) continue;
    const differs = left.script.findIndex((timed, i) => !isSameCommand(timed, played.script[i]));
    const shared = differs < 0 ? left.script.length : differs;
    if (differs !== 0 && shared > best.shared) best = { text, shared };
  }
  return best.text;
}

const startOf = ({ protocol, servers, names, voters, seed, regions, settings }: Scenario): string =>
  identityOf({ protocol, servers, names, voters, seed, regions, settings });

/** A run that someone has played has a time in place of each range of times. */
const isSameCommand = ({ atUs, latestUs, command }: TimedCommand, played?: TimedCommand): boolean =>
  played !== undefined &&
  atUs <= played.atUs &&
  played.atUs <= latestUs &&
  identityOf(command) === identityOf(played.command);
