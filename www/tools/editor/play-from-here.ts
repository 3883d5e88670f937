// Takes a text to the stage, and finds it again when the author comes back with a run. A link has no comments, so the tab keeps the text.

import { lineBeforeStep } from '../../app/text-editor/line-edits.ts';
import { Stored } from '../../base/browser/storage.ts';
import { withCase } from '../../base/engine/cases.ts';
import { editScenario, parseScenario } from '../../base/engine/engine.ts';
import { outlineOf } from '../../base/engine/outline.ts';
import { hasSteps, identityOf, isMoveByMove } from '../../base/engine/scenario.ts';
import { withServerNames } from '../../base/engine/server-names.ts';
import type { Command, Scenario, TimedCommand } from '../../generated/engine.ts';
import { checkedLink, hasFork, type LinkEngine } from '../../run/scenario/links.ts';
import { hasSameHeader } from '../../run/scenario/readers-start.ts';
import { TIME } from '../../stage/scene/formats.ts';
import type { EditorEntry } from './drafts.ts';
import { isPlayed, momentAfter, type Reading, readingOf, singleRunText } from './reading.ts';

interface PlayOn {
  /** The author's text, as far as it can be played. */
  readonly text: string;
  /** What the stage opens. */
  readonly run: string;
  readonly atUs: number;
}

export interface PlayedText extends Omit<PlayOn, 'atUs'> {
  /** The editor as it was left. Release 0.8.0 did not store this. */
  readonly entry?: EditorEntry;
}

const departures = new Stored('raft-playground.played-from', 'tab');
/** *Back* can return to the runs of earlier departures. */
const REMEMBERED = 8;

/** `line` is the cursor's, and `playheadUs` the moment in the picture, which can lie between the lines of a text with times. */
export function departureOf(reading: Reading, line: number, playheadUs: number): PlayOn {
  const { text, scenario, lines } = reading;
  if (reading.isTimed) {
    const script = scenario.script.filter(({ command }) => command.type !== 'end');
    return {
      text,
      run: withFieldNames(editScenario(text, { script, expects: [] }), reading),
      atUs: playheadUs,
    };
  }
  if (!isMoveByMove(scenario) && !lines.some((one) => one.line > line && one.step && isPlayed(one.step)))
    return afterLastStep(readingOf(singleRunText(reading)));
  return {
    text,
    run: withFieldNames(editScenario(reading.run, {}), reading),
    atUs: momentAfter(reading, line) ?? 0,
  };
}

/** No step is left to play, so the timers run. That needs the timed form of the steps. */
function afterLastStep(reading: Reading): PlayOn {
  const text = playableSteps(reading);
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
  if (!scene.names || scenario.names.length > 0) return run;
  const names = Array.from({ length: scenario.servers }, (_, i) => scene.names?.[`S${i + 1}`]);
  return withServerNames(run, names);
}

function playableSteps({ text, lines }: Reading): string {
  const last = lineBeforeStep(text, Infinity);
  const stop = lines.find(({ line, step }) => line <= last && step?.result?.stopsRun);
  const kept = `${text.split('\n', stop?.line ?? last).join('\n')}\n`;
  // Nothing can follow a failed step, unless it is only tried.
  const failed = outlineOf(kept).statements.find(({ step }) => stop && step === lines.indexOf(stop));
  if (failed) return `${kept.slice(0, failed.from)}try ${kept.slice(failed.from)}`;
  // A header alone would get the defaults of a text with times.
  return hasSteps(parseScenario(kept)) ? kept : `${kept}start\n`;
}

/** Remembers the text, and returns the fragment of a link that plays on from it. */
export function depart(engine: LinkEngine, { text, run, atUs }: PlayOn, entry: EditorEntry): string {
  departures.write(JSON.stringify([{ text, run, entry }, ...remembered()].slice(0, REMEMBERED)));
  const play = hasFork(run) ? '0' : '1'; // with *Move by move* on, the stage waits for the next move
  return checkedLink(engine, run, { view: 'stage', at: TIME.write(atUs), play, flow: '0' });
}

function remembered(): PlayedText[] {
  const stored = departures.readJson();
  if (!Array.isArray(stored)) return [];
  return stored.filter((one) => typeof one?.text === 'string' && typeof one.run === 'string');
}

/** Whether a run is still the one that was opened. */
export const isUnchanged = (run: Scenario, opened: Scenario): boolean =>
  hasSameHeader(run, opened) &&
  identityOf([run.cases]) === identityOf([opened.cases]) &&
  run.script.length === opened.script.length &&
  opened.script.every((timed, i) => isSameCommand(timed, run.script[i]));

/** The departure that a run comes from. `opened` is the run before the visitor's commands, unless only its link is known. */
export function departureBehind(opened: Scenario): PlayedText | null {
  let best = { departure: null as PlayedText | null, shared: -1 };
  for (const departure of remembered()) {
    // The visitor may have chosen another case since.
    const run = opened.cases ? withCase(departure.run, opened.cases.shown) : departure.run;
    const left = parseScenario(run);
    if (isUnchanged(opened, left)) return { ...departure, run };
    if (hasSteps(opened) || !hasSameHeader(opened, left)) continue;
    const differs = left.script.findIndex((timed, i) => !isSameCommand(timed, opened.script[i]));
    const shared = differs < 0 ? left.script.length : differs;
    if (differs !== 0 && shared > best.shared) best = { departure, shared };
  }
  return best.departure;
}

/** A run that someone has played has a time in place of each range of times. */
const isSameCommand = ({ atUs, latestUs, command }: TimedCommand, played?: TimedCommand): boolean =>
  played !== undefined &&
  atUs <= played.atUs &&
  played.atUs <= latestUs &&
  identityOf(command) === identityOf(played.command);
