// Finds the rule of Raft behind a sentence about a run, with times or with steps. `run/explain/rule-behind.ts` puts it into words.
// The result is `null` if the sentence is about no rule, or the trace does not show the reason. Load this file only on demand.

import type { SessionView } from '../../base/engine/engine.ts';
import type { Phrase } from '../../generated/engine.ts';
import { isResult } from '../../run/explain/caption.ts';
import type { Statement } from '../../run/explain/claims.ts';
import type { RuleFact } from '../../run/explain/rule-fact.ts';
import { isReported } from '../../run/explain/steps/results.ts';
import { RuleEvidence } from './rules/evidence.ts';
import { pointersOf, type RulePointer, type ToldSentence } from './rules/pointers.ts';
import { isRoutine, ruleOfTopics } from './rules/search.ts';
import { type RuleTopic, topicsOf } from './rules/topics.ts';

/** A rule, and where to find it again. The result of a step needs no pointer, because its words say what it is about. */
export interface FoundRule {
  readonly fact: RuleFact;
  readonly pointer: RulePointer | null;
}

/** The rule behind the sentence that is shown at a time. The run must be known that far, but the playhead can be anywhere. */
export function ruleAt(session: SessionView, said: ToldSentence, atUs = session.atUs()): FoundRule | null {
  if (!runsBuiltInRaft(session) || said.kind === 'running' || said.kind === 'waiting') return null;
  if (isResult(said) || said.kind === 'caption') {
    const toUs = said.atUs ?? atUs;
    const fact = ruleBetween(session, startOfMove(session, toUs), toUs, said);
    return fact && { fact, pointer: null };
  }
  let ordinary: FoundRule | null = null;
  for (const pointer of pointersOf(new RuleEvidence(session), said, atUs)) {
    const fact = ruleOfPointer(session, pointer);
    // Of several entries that are committed together, an unusual one needs the explanation.
    if (fact?.kind === 'committed') ordinary ??= { fact, pointer };
    else if (fact) return { fact, pointer };
  }
  return ordinary;
}

export function ruleOfPointer(session: SessionView, pointer: RulePointer): RuleFact | null {
  const { about, atUs, server, entry, op } = pointer;
  const topic: RuleTopic = {
    about,
    servers: server ? [server] : [],
    ...(entry !== undefined && { entries: { first: entry, last: entry } }),
    ...(op !== undefined && { op }),
  };
  return ruleAbout(session, atUs, atUs, [topic]);
}

/**
 * The rule behind a panel of a story, or behind a move: the steps that end after `fromUs` and until `toUs`.
 * If the panel's caption was made from their results, its rule is one that the caption mentions.
 */
export function ruleBetween(
  session: SessionView,
  fromUs: number,
  toUs: number,
  { phrases }: Pick<Statement, 'phrases'> = {},
): RuleFact | null {
  const results = session
    .scenario()
    .steps.flatMap(({ result }) =>
      isReported(result) && fromUs < result.toUs && result.toUs <= toUs ? result : [],
    );
  const [first, last] = [results[0], results.at(-1)];
  if (!first || !last) return null;
  const ruleOf = (clauses: readonly Phrase[]) => ruleAbout(session, first.fromUs, toUs, topicsOf(clauses));
  if (phrases && !phrases.isNarrated) return ruleOf([...phrases.clauses, ...phrases.asides]);
  // An author's caption stands for the results above it, and most likely for the last one. The earlier ones often only prepare that.
  const fact = ruleOf(results.toReversed().flatMap((result) => result.phrases.flat()));
  return fact && isRoutine(fact) ? ruleOf(last.phrases.flat()) : fact;
}

/** The rule behind what happened from one time through another, for a sentence with these topics. */
export function ruleAbout(
  session: SessionView,
  fromUs: number,
  toUs: number,
  topics: readonly RuleTopic[],
): RuleFact | null {
  if (topics.length === 0 || !runsBuiltInRaft(session)) return null;
  const run = new RuleEvidence(session);
  return ruleOfTopics(run, run.stretch(fromUs, toUs), topics);
}

function runsBuiltInRaft(session: SessionView): boolean {
  const { protocol, program } = session.scenario();
  return protocol === 'raft' && program === null;
}

/** When the steps that lead to this time began: after the previous caption, or with the move that they belong to. */
function startOfMove(session: SessionView, atUs: number): number {
  let [startUs, markUs, endUs] = [-1, -1, -1];
  for (const { kind, result } of session.scenario().steps) {
    if (kind === 'caption' || kind === 'move' || kind === 'fork') markUs = endUs;
    if (!isReported(result)) continue;
    if (result.toUs > atUs) break;
    [startUs, endUs] = [markUs, result.toUs];
  }
  return startUs;
}
