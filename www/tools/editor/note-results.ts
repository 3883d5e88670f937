// The result of a `note` line: until which line it shows, and the earlier lines after which it could end.

import type { LineOffer } from '../../app/text-editor/line-offers.ts';
import type { LineResult } from '../../app/text-editor/line-results.ts';
import { bodyOf } from '../../base/engine/outline.ts';
import { identityOf } from '../../base/engine/scenario.ts';
import type { Statement, TimedCommand } from '../../generated/engine.ts';
import { type Annotation, annotationsOf } from '../../run/scenario/annotations.ts';
import { TIME } from '../../stage/scene/formats.ts';
import { withLine } from './failing-step.ts';
import type { Reading, RunLine } from './reading.ts';

/** More buttons would not fit in a row. */
const MOST_CHOICES = 6;

interface NoteLine extends TimedCommand {
  readonly statement: Statement;
  readonly command: Extract<TimedCommand['command'], { type: 'note' }>;
}

export function noteResults(reading: Reading): [line: number, LineResult][] {
  const notes = noteLines(reading);
  if (notes.length === 0) return [];
  const story = storyLines(reading);
  const results: [number, LineResult][] = [];
  for (const annotation of annotationsOf(reading.scenario)) {
    const note = notes.find(({ command }) => command.target === annotation.target);
    if (!note) continue;
    const later = story.filter(({ atUs }) => atUs > annotation.fromUs);
    const shown = later.filter(({ atUs }) => atUs < annotation.untilUs);
    const last = shown.at(-1);
    let text = last ? `shows until line ${last.line}` : 'shows only here';
    if (annotation.untilUs === Infinity) text = 'shows until the end';
    const choices = earlierEnds(reading, note, shown, explicitEnd(notes, annotation));
    const offer = choices.length > 0 ? { label: 'End it after line', choices, needsCursor: true } : null;
    results.push([note.statement.line, { text, look: 'plain', offer }]);
  }
  return results;
}

/** Each `note` statement is one command. Those of steps are in the order of the text. */
function noteLines({ statements, scenario: { script }, isTimed }: Reading): NoteLine[] {
  const commands = script.filter(({ command }) => command.type === 'note');
  const notes = statements.filter(({ keyword }) => keyword === 'note');
  return notes.flatMap((statement, i) => {
    const timed = isTimed ? script[statement.commands[0] ?? -1] : commands[i];
    return timed?.command.type === 'note' ? { ...timed, command: timed.command, statement } : [];
  });
}

/** The lines that change the picture or its sentence, in the order of time. */
function storyLines({ lines }: Reading): RunLine[] {
  const isSilent = ({ step, timed }: RunLine) =>
    ['note', 'start', 'end'].includes(step?.kind ?? timed?.command.type ?? '');
  const told = lines.filter((one) => one.isReached && !one.isExpectation && !isSilent(one));
  return [...new Map(told.map((one) => [one.line, one])).values()].sort((a, b) => a.atUs - b.atUs);
}

/** The `note A ""` that ends a note. */
const explicitEnd = (notes: readonly NoteLine[], { target, untilUs }: Annotation): Statement | undefined =>
  notes.find(
    ({ atUs, command }) =>
      atUs === untilUs && command.text === '' && identityOf(command.target) === identityOf(target),
  )?.statement;

/** A note is gone at the moment of the line above its `note A ""`. So that goes below the first line that is not to show it. */
function earlierEnds(
  { text, isTimed }: Reading,
  { statement, atUs }: NoteLine,
  shown: readonly RunLine[],
  oldEnd: Statement | undefined,
): LineOffer['choices'] {
  const ending = `${text.slice(bodyOf(statement).from, statement.words.at(-1)?.from)}""`;
  const choices: LineOffer['choices'][number][] = [];
  let last = { line: statement.line, atUs };
  for (const next of shown) {
    // A sentence shares its stop with the note above it.
    const isSentence = next.step?.kind === 'caption' || next.step?.kind === 'condition';
    if (next.atUs > last.atUs && !isSentence && choices.length < MOST_CHOICES) {
      const line = isTimed ? `@${TIME.write(next.atUs)} ${ending}` : ending;
      const edited = () => movedEnd(text, next.line, line, oldEnd);
      choices.push({ label: String(last.line), name: `End the note after line ${last.line}`, edited });
    }
    last = next;
  }
  return choices;
}

/** The old end goes if it has its line to itself. */
function movedEnd(text: string, after: number, ending: string, old: Statement | undefined): string {
  const lines = withLine(text, after, ending).split('\n');
  if (!old) return lines.join('\n');
  const at = old.line > after ? old.line : old.line - 1;
  if (lines[at]?.trim() === text.slice(old.from, old.to)) lines.splice(at, 1);
  return lines.join('\n');
}
