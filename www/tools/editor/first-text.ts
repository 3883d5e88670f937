// The text with which the editor opens: a figure with its reader's changes, or a run with its exact times, which run-forms.ts retells.

import type { AppProps, AppState } from '../../app/state.ts';
import { diffLines } from '../../app/text-editor/diff.ts';
import { withCase } from '../../base/engine/cases.ts';
import { isRefusal, openSession, parseScenario } from '../../base/engine/engine.ts';
import {
  hasSteps,
  identityOf,
  isWithoutEffect,
  scenarioShape,
  startUsOf,
} from '../../base/engine/scenario.ts';
import type { FigurePlan } from '../../features/figures/state/plan.ts';
import { goToColumn } from '../../features/reads/rehearsal.ts';
import { chosenCase, columnOf } from '../../features/reads/shown-reads.ts';
import { storyUsOf } from '../../features/share/run.ts';
import type { Scenario, TimedCommand } from '../../generated/engine.ts';
import { asFigureText, withFields } from '../../stage/scene/edit-figure-text.ts';
import { figureSceneOf } from '../../stage/scene/figure-link.ts';
import { readFigureText } from '../../stage/scene/figure-text.ts';
import { CLIP } from '../../stage/scene/formats.ts';
import { isFigure, type Scene, writeScene } from '../../stage/scene/scene.ts';
import { type RunSurvey, surveyRun } from '../../stage/state/run-survey.ts';
import { isOwnRun, stagePanelOf } from '../../stage/state/state.ts';
import { sharedText } from '../../stage/state/your-run.ts';
import type { Arrival } from './arrival.ts';
import { asDraft, reopened } from './drafts.ts';
import { withoutIdleLines } from './idle-lines.ts';
import { changedText, clipOf, draftOf, fieldsOf, usualPictures } from './options/draft.ts';
import { departureBehind, isUnchanged, type PlayedText } from './play-from-here.ts';
import { inOrder, rewritten, sentencesOf, withScript, withSentences } from './sentences.ts';

export function firstEntry(props: AppProps): Arrival {
  const { scene, figure, figureText } = props.state;
  if (!figureText || !isFigure(scene)) return runEntry(props);
  if (!figure?.isChanged) return { text: figureText };
  const text = withReadersChanges(figureText, props.viewModel.text, figure.plan);
  return asDraft({ text, atUs: scene.atUs, newLines: linesOnlyIn(text, figureText) });
}

function runEntry(props: AppProps): Arrival {
  const run = sourceOf(props);
  const departure = authorsText(props.state);
  // A move in the middle of the author's steps has replaced them by times.
  const hasLostSteps = scenarioShape(props.viewModel.scenario) === 'timesThenMoves';
  if (!departure || (hasLostSteps && !departure.entry))
    return hasSteps(parseScenario(run)) ? { text: run } : newFigure(props, run);
  const { viewModel, state } = props;
  const { text, entry } = departure;
  const hasTriedRead = triedRead(state) !== undefined;
  const isChanged = hasTriedRead || !isUnchanged(viewModel.scenario, parseScenario(departure.run));
  if (entry && !isChanged) return reopened(entry);
  const whole = entry?.text ?? text;
  const copy = hasLostSteps
    ? { text: withFields(run, readFigureText(whole).fields) }
    : continuedEntry(props, run, text, whole);
  return isChanged ? { ...copy, original: entry ?? { text } } : copy;
}

/** The author's text `own` with what the visitor has done. It keeps all fields of their `whole` text, even those below its last step. */
function continuedEntry(props: AppProps, run: string, own: string, whole: string): Arrival {
  const scenario = parseScenario(run);
  const authors = parseScenario(own);
  // A command would have replaced the steps by times.
  if (hasSteps(scenario)) return { text: rewritten(own, withCase(run, authors.cases?.shown ?? 0)) };
  const survey = surveyRun(run, props.state.scene.atUs);
  const played = { run, untilUs: seenUntilUs(props, run, survey) };
  if (!hasSteps(authors)) {
    const text = withCommandsOf(own, run, props.state.scene.atUs);
    const entry = { text, source: { form: 'times', played }, newLines: linesOnlyIn(text, own) } as const;
    return text === own ? entry : asDraft(entry);
  }
  const { fields } = readFigureText(whole);
  const timed = authors.cases ? run : rewritten(own, run); // the comments may be about another case
  const text = withFirstClip(withFields(timed, fields), startUsOf(authors));
  const continues = startOf(authors) === startOf(scenario);
  return {
    text,
    source: { form: 'pending', played: continues ? { ...played, text: own } : played, fields: [...fields] },
  };
}

/** The text that the run began as, if somebody wrote it as a figure or a story. */
function authorsText({ figureText, written, preset, scene }: AppState): PlayedText | null {
  if (scene.mode.type === 'lesson') return null;
  const { text, opened, canonicalAtOpening: run } = written;
  if (figureText || readFigureText(text).isFigure) return { text: figureText ?? text, run };
  const departure = preset === null ? departureBehind(opened) : null;
  return departure ?? (hasSteps(opened) ? { text, run } : null);
}

/** A run that the visitor plays ends where they have stopped. One that they only watch is whole, unless it is a lesson's. */
function seenUntilUs({ viewModel, state }: AppProps, run: string, { settledUs }: RunSurvey): number {
  const seenUs = Math.max(state.scene.atUs, viewModel.reachedUs);
  const { script } = parseScenario(run);
  const hasTriedRead = triedRead(state) !== undefined;
  const isPlayed = isOwnRun(viewModel.undoable) || state.scene.mode.type === 'lesson';
  const goesOn = script.some(({ atUs }) => atUs > seenUs) || script.length === 0 || seenUs === 0;
  return hasTriedRead || (goesOn && !isPlayed) ? Math.max(seenUs, settledUs) : seenUs;
}

/** The figure keeps the end that its reader saw. Their changes may have moved it, or have removed the line `end`. */
function withReadersChanges(figureText: string, run: string, { fromUs, toUs }: FigurePlan): string {
  const text = rewritten(figureText, run);
  const needsClip = figureSceneOf(figureText).clip || !hasSteps(parseScenario(run));
  if (!needsClip || toUs === null) return text;
  return withFields(text, new Map([['clip', CLIP.write({ fromUs, toUs })]]));
}

function linesOnlyIn(text: string, before: string): number[] {
  const added: number[] = [];
  let shift = 0;
  for (const { from, to, lines } of diffLines(before.split('\n'), text.split('\n'))) {
    for (const i of lines.keys()) added.push(from + shift + i + 1);
    shift += lines.length - (to - from);
  }
  return added;
}

/** The read whose messages *Compare reads* shows, unless the run plays it. */
function triedRead(state: AppState) {
  const { fiveReads: reads, scene } = state;
  const column = reads && columnOf(reads, chosenCase(state));
  const row = column?.rows.find(({ way }) => way === scene.messagesOf);
  if (!reads || !column || !row) return undefined;
  const isPlayed = reads.played?.way === row.way && reads.played.readCase === chosenCase(state);
  return isPlayed ? undefined : { fromUs: reads.atUs, column, commands: row.commands };
}

/** If the stage shows the messages of a read that was only tried, the scenario gets that read. */
function sourceOf({ viewModel, state }: AppProps): string {
  const text = sharedText(viewModel, state);
  const tried = triedRead(state);
  if (!tried) return withoutIdleLines(text, state);
  const session = openSession(text);
  try {
    session.seek(tried.fromUs);
    goToColumn(session, tried.column);
    session.branchWith(tried.commands);
    return withoutIdleLines(session.text(), state);
  } finally {
    session.free();
  }
}

/** With times, it is a loop of what the visitor has done, in the pictures that they were looking at. */
function newFigure(props: AppProps, run: string): Arrival {
  const { state, viewModel } = props;
  const { messagesOf, atUs, mode, names, labels, lang } = state.scene;
  // The shared run may lack captions, which shifts the numbers of its events but not their times.
  const invokedUs = typeof messagesOf === 'number' ? viewModel.trace.event(messagesOf)?.atUs : undefined;
  const survey = surveyRun(run, atUs, invokedUs);
  const { fields, toUs } = firstPictures(props, survey, invokedUs);
  const startUs = storyUsOf(props);
  const clip = clipOf(startUs, toUs ?? survey.settledUs);
  const sentences = sentencesOf(run);
  const first = sentences.findIndex(({ command }) => command.text !== '');
  const text = asFigureText(
    withSentences(run, first < 0 ? [] : sentences.slice(first)),
    fieldsOf({
      fields: {
        ...fields,
        names,
        labels,
        lang,
        mode: { type: 'figure', read: 'read' in mode ? mode.read : {} },
      },
      clip,
      story: null,
      momentUs: clip.toUs,
      playback: 'loop',
      autoplays: true,
      theme: '',
    }),
  );
  const played = { run, untilUs: seenUntilUs(props, run, survey), ...(startUs > 0 && { startUs }) };
  // Steps have other times, so they would compare the reads at another moment.
  const form = toUs === undefined ? 'pending' : 'times';
  return { text, source: { form, played, ...(fields.follow && { fields: [...writeScene(fields)] }) } };
}

/** A comparison is about one moment, which is `toUs`. */
function firstPictures(
  { state }: AppProps,
  survey: RunSurvey,
  invokedUs: number | undefined,
): { fields: Partial<Scene>; toUs?: number } {
  const { messagesOf, atUs } = state.scene;
  const reads = stagePanelOf(state) === 'reads' ? state.fiveReads : null;
  const open =
    reads?.played || typeof messagesOf === 'string'
      ? survey.operations.at(-1)
      : survey.operations.find((one) => one.invokedUs === invokedUs);
  if (open) return { fields: { narration: 'none', pictures: ['sequence'], follow: open.follow } };
  if (reads) return { fields: { narration: 'none', pictures: ['compare'] }, toUs: atUs };
  return { fields: { pictures: usualPictures(survey) } };
}

/**
 * Adds the commands that were given while a figure with times was explored, up to `seenUs`. The run has dropped its later lines, but the
 * text keeps them. If that would give another run, the text becomes the explored run.
 */
export function withCommandsOf(text: string, run: string, seenUs = 0): string {
  const [figure, explored] = [parseScenario(text), parseScenario(run)];
  const hasOtherSettings = identityOf(figure.settings) !== identityOf(explored.settings);
  if (startOf(figure) !== startOf(explored) || hasOtherSettings) return rewritten(text, run);
  const added = commandsOnlyIn(explored, figure);
  if (added.length === 0) return text;
  let merged: string | null = null;
  try {
    merged = withTimedCommands(text, added, explored, seenUs);
  } catch (thrown) {
    if (!isRefusal(thrown)) throw thrown; // otherwise the new commands do not fit the old ones
  }
  return withClipExtended(merged ?? rewritten(text, run), surveyRun(text, 0));
}

const startOf = ({ protocol, servers, voters, seed, regions }: Scenario): string =>
  identityOf({ protocol, servers, voters, seed, regions });

/** Counts equal commands, because a visitor can repeat one of the author's at the same time. */
function commandsOnlyIn({ script }: Scenario, other: Scenario): TimedCommand[] {
  const unmatched = new Map<string, number>();
  for (const key of other.script.map(identityOf)) unmatched.set(key, (unmatched.get(key) ?? 0) + 1);
  const only: TimedCommand[] = [];
  for (const timed of script) {
    const key = identityOf(timed);
    const count = unmatched.get(key) ?? 0;
    if (count > 0) unmatched.set(key, count - 1);
    else if (!isWithoutEffect(timed.command)) only.push(timed);
  }
  return only;
}

/** `null` if the figure has a command in the explored part of the run that did not happen there. */
function withTimedCommands(
  text: string,
  added: readonly TimedCommand[],
  explored: Scenario,
  seenUs: number,
): string | null {
  const figure = parseScenario(text);
  const lastUs = added.at(-1)?.atUs ?? 0;
  if (commandsOnlyIn(figure, explored).some(({ atUs }) => atUs <= Math.max(lastUs, seenUs))) return null;
  const isPastEnd = lastUs >= figure.endUs;
  const kept = figure.script.filter(({ command }) => !(isPastEnd && command.type === 'end'));
  return withScript(text, { script: inOrder([...kept, ...added]) });
}

/** Steps have a start and an end. Their timed form would begin with the set-up, and play for ever. */
function withFirstClip(text: string, fromUs: number): string {
  const survey = surveyRun(text, 0);
  const draft = draftOf(text, survey);
  const clip = clipOf(fromUs, survey.settledUs);
  const playback = draft.playback === 'endless' ? 'once' : draft.playback;
  return changedText(draft, { clip, playback, momentUs: figureSceneOf(text).atUs ?? clip.toUs });
}

/** A clip that its author has not trimmed grows to show the new commands. */
function withClipExtended(text: string, before: RunSurvey): string {
  const survey = surveyRun(text, 0);
  const draft = draftOf(text, survey);
  const { fromUs, toUs } = draft.clip;
  if (toUs < before.settledUs || toUs >= survey.settledUs) return text;
  return changedText(draft, { clip: clipOf(fromUs, survey.settledUs) });
}
