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

const QUOTE = /["'“”„‘’«»「」＂]/;
/** Captures the rest of the line after a note's opening quote. */
const NOTE = new RegExp(String.raw`\bnote\b.*?${QUOTE.source}(?=(.*))`, 'gi');

/** Commands do not know their lines, so this looks for the text. Several notes can have the same. */
function lineOf(text: string, nth: number, lines: readonly string[]): number {
  const found = lines.flatMap((line, i) => {
    if (line.trimStart().startsWith('#')) return [];
    const texts = Array.from(line.matchAll(NOTE), ([, rest = '']) => rest.replace(/\\(["\\])/g, '$1'));
    return texts
      .filter((rest) => rest.startsWith(text) && QUOTE.test(rest.charAt(text.length)))
      .map(() => i + 1);
  });
  return found[nth] ?? found[0] ?? 1;
}
