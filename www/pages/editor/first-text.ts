// The text with which the editor opens: the author's figure, with the commands that were given since, or else a new figure of the run.

import { commandText, isRefusal, openSession, parseScenario } from '../../engine/engine.ts';
import { hasSteps, identityOf, isWithoutEffect } from '../../engine/scenario.ts';
import type { Scenario, TimedCommand } from '../../generated/engine.ts';
import type { PageProps } from '../../panels/card.ts';
import { storyUsOf } from '../../panels/share/run.ts';
import { asFigureText } from '../../scene/edit-figure-text.ts';
import { readFigureText } from '../../scene/figure-text.ts';
import { isFigure, type Scene } from '../../scene/scene.ts';
import { stagePanelOf } from '../../state/state.ts';
import { sharedText } from '../../state/your-run.ts';
import { changedText, clipOf, draftOf, fieldsOf, usualPictures } from './options/draft.ts';
import { type RunSurvey, surveyRun } from './options/survey.ts';
import { inOrder, rewritten, sentencesOf, withScript, withSentences } from './sentences.ts';

export function firstText(props: PageProps): string {
  const { scene, figureText, written } = props.state;
  if (figureText && isFigure(scene)) return figureText;
  const run = sourceOf(props);
  if (figureText) return withCommandsOf(figureText, run);
  const isComplete = readFigureText(written.text).isFigure || hasSteps(parseScenario(run));
  return isComplete ? rewritten(written.text, run) : newFigure(props, run);
}

/** If the stage shows the messages of a read that was only tried, the scenario gets that read. */
function sourceOf({ viewModel, state }: PageProps): string {
  const text = sharedText(viewModel, state);
  const reads = state.stagePanels.fiveReads;
  const tried = reads?.rows.find(({ way }) => way === state.scene.messagesOf && way !== reads.played);
  if (!reads || !tried) return text;
  const session = openSession(text);
  try {
    session.seek(reads.atUs);
    session.branchWith(tried.commands);
    return session.text();
  } finally {
    session.free();
  }
}

/** A loop of what the sender has done, in the pictures that they were looking at. */
function newFigure(props: PageProps, run: string): string {
  const { state, viewModel } = props;
  const { messagesOf, atUs, mode, names, labels, lang } = state.scene;
  // The shared run may lack captions, which shifts the numbers of its events but not their times.
  const invokedUs = typeof messagesOf === 'number' ? viewModel.trace.event(messagesOf)?.atUs : undefined;
  const survey = surveyRun(run, atUs, invokedUs);
  const { fields, toUs = survey.settledUs } = firstPictures(props, survey, invokedUs);
  const clip = clipOf(storyUsOf(props), toUs);
  const sentences = sentencesOf(run);
  const first = sentences.findIndex(({ command }) => command.text !== '');
  return asFigureText(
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
}

/** A comparison is about one moment, which is `toUs`. */
function firstPictures(
  { state }: PageProps,
  survey: RunSurvey,
  invokedUs: number | undefined,
): { fields: Partial<Scene>; toUs?: number } {
  const { messagesOf, atUs } = state.scene;
  const reads = stagePanelOf(state) === 'reads' ? state.stagePanels.fiveReads : null;
  const open =
    reads?.played || typeof messagesOf === 'string'
      ? survey.operations.at(-1)
      : survey.operations.find((one) => one.invokedUs === invokedUs);
  if (open) return { fields: { narration: 'none', pictures: ['sequence'], follow: open.follow } };
  if (reads) return { fields: { narration: 'none', pictures: ['compare'] }, toUs: atUs };
  return { fields: { pictures: usualPictures(survey) } };
}

/** Adds the commands that were given while a figure's run was explored. The run has dropped its later lines, but the text keeps them. */
export function withCommandsOf(text: string, run: string): string {
  const [figure, explored] = [parseScenario(text), parseScenario(run)];
  if (startOf(figure) !== startOf(explored)) return rewritten(text, run);
  const known = new Set(figure.script.map(identityOf));
  const added = explored.script.filter(
    (timed) => !known.has(identityOf(timed)) && !isWithoutEffect(timed.command),
  );
  const last = added.at(-1);
  if (!last) return text;
  try {
    if (hasSteps(figure)) return withScript(text, { steps: stepsWith(figure, added) });
    const isPastEnd = last.atUs >= figure.endUs;
    const kept = figure.script.filter(({ command }) => !(isPastEnd && command.type === 'end'));
    return withClipExtended(withScript(text, { script: inOrder([...kept, ...added]) }), surveyRun(text, 0));
  } catch (thrown) {
    if (!isRefusal(thrown)) throw thrown;
    return rewritten(text, run); // the new commands do not fit the old ones
  }
}

const startOf = ({ protocol, servers, voters, seed, regions }: Scenario): string =>
  identityOf({ protocol, servers, voters, seed, regions });

/** Each command follows the step during which it was given. Its time is 1 µs after the playhead's. */
function stepsWith({ steps }: Scenario, added: readonly TimedCommand[]): string[] {
  const lines = steps.map(({ text, kind, result }) => ({
    text,
    atUs: result && kind !== 'end' ? result.fromUs : Number.MAX_VALUE,
  }));
  for (const { atUs, command } of added)
    if (command.type !== 'steer') lines.push({ text: commandText(command), atUs: atUs - 1 });
  return lines.sort((a, b) => a.atUs - b.atUs).map(({ text }) => text);
}

/** A clip that its author has not trimmed grows to show the new commands. */
function withClipExtended(text: string, before: RunSurvey): string {
  const survey = surveyRun(text, 0);
  const draft = draftOf(text, survey);
  const { fromUs, toUs } = draft.clip;
  if (toUs < before.settledUs || toUs >= survey.settledUs) return text;
  return changedText(draft, { clip: clipOf(fromUs, survey.settledUs) });
}
