// Tells an author what to write in place of a step that their puzzle does not offer.

import { diffArrays } from 'diff/lib/diff/array.js';
import type { Frame } from '../../generated/engine.ts';
import { lineOf, printed } from '../../stage/moves/typed/kinds.ts';
import { ALLOWED_KINDS, type AllowedKind, READ_MODES } from './allowed.ts';
import type { PuzzleJudge } from './judge.ts';
import { movesOf, type PuzzleOffer } from './offers.ts';
import { kindOfStep, normalForm, offerFor } from './played-steps.ts';
import { inAuthorsWords, playedSteps } from './solution.ts';

/** Each candidate costs a run of the whole solution. */
const MOST_TRIED = 8;

/** Steps that no puzzle offers, each with the kind of move that comes closest. */
const SIMILAR_KINDS: Readonly<Record<string, AllowedKind>> = {
  leader: 'elect',
  del: 'write',
  partition: 'isolate',
  mend: 'heal',
  drop: 'cut',
  join: 'add',
  retire: 'remove',
};

/** Up to two sentences. `refused` is the canonical form of the first of the solution's `steps` that is not offered. */
export function adviceOnStep(refused: string, steps: readonly string[], judge: PuzzleJudge): string {
  const place = steps.findIndex((_, i) => playedSteps(judge, steps.slice(0, i + 1)).freePlay);
  const { offers, frame } = playedSteps(judge, steps.slice(0, place));
  const lines = frame ? nearestLines(refused, offers, frame) : [];
  // Of the near lines, the author most likely wants one with which their solution works.
  const line = lines.find((one) => playedSteps(judge, steps.with(place, one)).isSolved) ?? lines[0];
  const nearest = line && `The nearest allowed move is “${inAuthorsWords(printed(line), judge.puzzle)}”.`;
  return [nearest, howToAllow(refused, offers)].filter(Boolean).join(' ');
}

/** The nearest line comes first. If the step's own kind of move is possible, no other kind is considered. */
function nearestLines(step: string, offers: readonly PuzzleOffer[], frame: Frame): string[] {
  const own = offerFor(step, offers) ?? offers.find(({ kind }) => kind === SIMILAR_KINDS[kindOfStep(step)]);
  const moves = (own?.pick ? [own] : offers).flatMap(({ pick }) => movesOf(pick));
  const wordsOf = (line: string) => normalForm(line, frame).split(/[ .]|<?->/);
  const wanted = wordsOf(step);
  const ranked = moves.map((move) => {
    const line = lineOf(move).replace(/^C1 /, '');
    let distance = 0;
    for (const { added, removed, count } of diffArrays(wanted, wordsOf(line)))
      if (added || removed) distance += count;
    return { line, distance };
  });
  ranked.sort((a, b) => a.distance - b.distance);
  return ranked.slice(0, MOST_TRIED).map(({ line }) => line);
}

/** Empty if no change of the puzzle's fields offers the step. */
function howToAllow(step: string, offers: readonly PuzzleOffer[]): string {
  const kind = kindOfStep(step);
  if (!ALLOWED_KINDS.some((known) => known === kind)) return '';
  const words = step.split(' ');
  const mode = READ_MODES.find((one) => kind === 'read' && words.includes(one));
  const value = kind === 'wait' ? words.slice(1).join(' ') : mode;
  const offer = offerFor(step, offers);
  if (offer && kind !== 'wait' && (mode === undefined || mode === offer.value)) return '';
  return `To allow this ${offer ? 'one instead' : 'kind of move'}, write “${value ? `${kind} ${value}` : kind}” in “allow”.`;
}
