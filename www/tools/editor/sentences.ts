// Edits the `say` lines and the other commands of a figure's text, and keeps its comments.

import { mergeEdits } from '../../app/text-editor/merge-edits.ts';
import {
  editScenario,
  formatScenario,
  parseScenario,
  type ScenarioChanges,
} from '../../base/engine/engine.ts';
import type { Command, TimedCommand } from '../../generated/engine.ts';

export interface OwnSentence extends TimedCommand {
  readonly command: Extract<Command, { type: 'say' }>;
}

const isSentence = (timed: TimedCommand): timed is OwnSentence => timed.command.type === 'say';

export const sentencesOf = (text: string): OwnSentence[] => parseScenario(text).script.filter(isSentence);

/** Turns the text into another scenario with as few edits as possible. */
export function rewritten(text: string, scenario: string): string {
  // With nothing at the opening, removed lines disappear instead of becoming comments.
  return mergeEdits(
    { text, canonical: editScenario(text, {}), canonicalAtOpening: '', titleSource: 'author' },
    scenario,
    formatScenario,
  );
}

export const withScript = (text: string, changes: ScenarioChanges): string =>
  rewritten(text, editScenario(text, changes));

/** The sort is stable, so a new command follows the others of its moment, but not the end. */
export function inOrder(script: readonly TimedCommand[]): TimedCommand[] {
  const rank = ({ command }: TimedCommand) => Number(command.type === 'end');
  return script.toSorted((a, b) => a.atUs - b.atUs || rank(a) - rank(b));
}

/** Replaces all sentences of a timed text. Those that stay keep their place among the commands of their moment. */
export function withSentences(text: string, sentences: readonly OwnSentence[]): string {
  const scenario = parseScenario(text);
  const added = [...sentences];
  const script: TimedCommand[] = [];
  for (const timed of scenario.script) {
    const at = added.findIndex(({ atUs }) => atUs === timed.atUs);
    if (!isSentence(timed)) script.push(timed);
    else if (at >= 0) script.push(...added.splice(at, 1));
  }
  return withScript(text, { script: inOrder([...script, ...added]) });
}

/** A sentence replaces the automatic one only if it follows that one's event. */
export const justAfter = (stepUs: number): number => (Math.floor(stepUs / 1000) + 1) * 1000;

/** Changes the sentence that begins at this time, or adds one. An empty text removes it. */
export function withSentence(
  sentences: readonly OwnSentence[],
  atUs: number,
  changes: Partial<OwnSentence['command']>,
): OwnSentence[] {
  const before = sentences.findLast((one) => one.atUs === atUs);
  const others = sentences.filter((one) => one !== before);
  const { about, ...rest } = { type: 'say', text: '', ...before?.command, ...changes } as const;
  const command = { ...rest, ...(about && { about }) };
  if (command.text === '') return others;
  return [...others, { atUs, latestUs: atUs, command }].sort((a, b) => a.atUs - b.atUs);
}
