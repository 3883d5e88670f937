// Warnings about the notes that no picture of a figure shows.

import { belongsInCluster, belongsInLogs, hasHiddenTarget } from '../../diagrams/annotations/targets.ts';
import { appearanceOf } from '../../diagrams/appearance/build.ts';
import type { LineWarning, Scenario } from '../../generated/engine.ts';
import { type Annotation, annotationsOf } from '../../scenario/annotations.ts';
import { isFigure, type Scene } from '../../scene/scene.ts';
import { statedPictures } from './outline.ts';

export function annotationWarnings(
  lines: readonly string[],
  scenario: Scenario,
  scene: Scene,
): LineWarning[] {
  if (!isFigure(scene)) return [];
  const notes = annotationsOf(scenario);
  return notes.flatMap((note) => {
    const reason = whyNotShown(note, scene);
    if (reason === null) return [];
    const nth = notes.filter(({ text }) => text === note.text).indexOf(note);
    return {
      line: lineOf(note.text, nth, lines),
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
  if (hasCluster && belongsInCluster(note, ui)) return null;
  if ((pictures.includes('logs') || pictures.includes('terms')) && belongsInLogs(note, ui, hasCluster))
    return null;
  return `Add “${note.target.kind === 'entries' ? 'logs' : 'cluster'}” to “show”.`;
}

/** Commands do not know their lines, so this looks for the text. Several notes can have the same. */
function lineOf(text: string, nth: number, lines: readonly string[]): number {
  const found = lines.flatMap((line, i) => {
    const quoted = /^[^#"]*\bnote\b[^"“]*["“](.*)/i.exec(line)?.[1]?.replace(/\\(.)/g, '$1');
    return quoted?.startsWith(`${text}"`) || quoted?.startsWith(`${text}”`) ? i + 1 : [];
  });
  return found[nth] ?? found[0] ?? 1;
}
