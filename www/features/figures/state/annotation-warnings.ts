// Warnings about the notes that no picture of a figure shows.

import { outlineOf, playedStatements } from '../../../base/engine/outline.ts';
import { belongsInCluster, belongsInLogs, hasHiddenTarget } from '../../../diagrams/annotations/targets.ts';
import { appearanceOf } from '../../../diagrams/appearance/build.ts';
import type { LineWarning, Scenario, Statement, TimedCommand } from '../../../generated/engine.ts';
import { type Annotation, annotationsOf } from '../../../run/scenario/annotations.ts';
import { isFigure, type Scene } from '../../../stage/scene/scene.ts';
import { statedPictures } from './outline.ts';

export function annotationWarnings(text: string, scenario: Scenario, scene: Scene): LineWarning[] {
  if (!isFigure(scene)) return [];
  const notes = annotationsOf(scenario);
  return notes.flatMap((note) => {
    const reason = whyNotShown(note, scene);
    if (reason === null) return [];
    return {
      line: lineOf(note, playedStatements(outlineOf(text), scenario), scenario),
      message: `No picture shows the note “${note.text}”. ${reason}`,
    };
  });
}

function whyNotShown(note: Annotation, scene: Scene): string | null {
  const ui = { appearance: appearanceOf({ hide: scene.hide ?? [] }) };
  if (hasHiddenTarget(note, ui)) return '“hide” leaves out its target.';
  if (scene.clip && (note.fromUs > scene.clip.toUs || note.untilUs <= scene.clip.fromUs))
    return 'It is outside the clip.';
  const pictures = statedPictures(scene);
  // The default pictures are chosen to suit the notes.
  if (pictures.length === 0 || pictures.includes('sequence') || pictures.includes('timeline')) return null;
  const hasCluster = pictures.includes('cluster');
  if ((hasCluster || pictures.includes('flow')) && belongsInCluster(note, ui)) return null;
  if ((pictures.includes('logs') || pictures.includes('terms')) && belongsInLogs(note, ui, hasCluster))
    return null;
  return `Add “${note.target.kind === 'entries' ? 'logs' : 'cluster'}” to “show”.`;
}

/** Each `note` statement is one command. Those of steps are in the order of the text. */
function lineOf(
  { text, target, fromUs }: Annotation,
  statements: readonly Statement[],
  { script, steps }: Scenario,
): number {
  const isIt = ({ atUs, command }: TimedCommand) =>
    atUs === fromUs && command.type === 'note' && command.text === text && command.target === target;
  const notes = statements.filter(({ keyword }) => keyword === 'note');
  if (steps.length > 0)
    return notes[script.filter(({ command }) => command.type === 'note').findIndex(isIt)]?.line ?? 1;
  const position = script.findIndex(isIt);
  return notes.find(({ commands }) => commands.includes(position))?.line ?? 1;
}
