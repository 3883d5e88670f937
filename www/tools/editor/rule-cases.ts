// "What if nobody checked this?" divides a story into two cases: as it is, and without the rule.

import { editScenario, parseScenario, resolveInSlices } from '../../base/engine/engine.ts';
import { bodyOf, partOf } from '../../base/engine/outline.ts';
import { hasSteps } from '../../base/engine/scenario.ts';
import type { Sliced } from '../../base/engine/sliced.ts';
import type { Statement, ToldStepFrame } from '../../generated/engine.ts';
import { disabledRules } from '../../run/explain/disabled-rules.ts';
import { labelOf } from '../../run/scenario/rules.ts';
import { errorsOf, type Reading } from './reading.ts';

/** A step that the new case repeats. Captions, notes and expectations are about the story with the rule, so it has none of them. */
interface RepeatedStep {
  readonly statement: Statement;
  /** As its author wrote it, without `try`. */
  readonly body: string;
  readonly isReached: boolean;
}

interface ForkedText {
  readonly text: string;
  /** The first line of the new case whose result differs. */
  readonly line: number;
}

/** `unchanged`: the rule makes no difference to this story. `unfit`: the text cannot have these cases. */
export type ForkResult = ForkedText | 'unchanged' | 'unfit';

/** Forks at the latest step before which turning the rule off changes a result. */
export function* withRuleCases(reading: Reading, rule: string): Sliced<ForkResult> {
  const { text, scenario } = reading;
  if (!hasSteps(scenario) || scenario.cases || errorsOf(`${text}\ncase "Raft"\nexpect no-violation`))
    return 'unfit';
  const steps = repeatedSteps(reading);
  const tried = steps.map(({ body }) => `try ${body}`);

  /** The steps with a line that switches the rule. At the top, that line is not a step. */
  function* played(position: number, word: 'on' | 'off'): Sliced<ToldStepFrame[]> {
    const run = editScenario(text, { steps: tried.toSpliced(position, 0, `${word} ${rule}`) });
    yield* resolveInSlices(run);
    yield 0;
    return parseScenario(run).steps;
  }

  const original = yield* played(0, 'on');
  const alwaysOff = yield* played(0, 'off');
  // A rule that never matters is the usual reason for a long search.
  if (isAlike(original, alwaysOff)) return 'unchanged';
  for (const [position, { isReached, statement }] of [...steps.entries()].reverse()) {
    if (!isReached) continue;
    const all = yield* played(position, 'off');
    const without = all.slice(position - steps.length);
    const withRule = original.slice(position);
    if (isAlike(without, withRule)) continue;
    // An `off` line also ends a lease, and says so. Then the story must go on as if the rule had always been off.
    const hasSideEffect = Boolean(all[position]?.result?.asides.length);
    if (position > 0 && hasSideEffect && !isAlike(without, alwaysOff.slice(position))) continue;
    const own = steps
      .slice(position)
      .map(({ body }, i) => (without[i]?.result?.failed ? `try ${body}` : body));
    const both = withCases(reading, statement, [`case "Without “${labelOf(rule)}”"`, `off ${rule}`, ...own]);
    const first = without.findIndex((step, i) => toldBy(step) !== toldBy(withRule[i]));
    return errorsOf(both) ? 'unfit' : { text: both, line: both.split('\n').length - own.length + first };
  }
  return 'unchanged';
}

function repeatedSteps({ text, statements, scenario }: Reading): RepeatedStep[] {
  const steps: RepeatedStep[] = [];
  for (const statement of statements) {
    const step = scenario.steps[statement.step ?? -1];
    if (step?.kind === 'action' || step?.kind === 'wait' || step?.kind === 'start')
      steps.push({ statement, body: partOf(text, bodyOf(statement)), isReached: step.result !== null });
  }
  return steps;
}

/** A result tells each change of the cluster and each violation that its step does not imply. */
const toldBy = (step?: ToldStepFrame): number | undefined => step?.result?.digest;

const isAlike = (one: readonly ToldStepFrame[], other: readonly ToldStepFrame[]): boolean =>
  one.every((step, i) => toldBy(step) === toldBy(other[i]));

/** The comments directly above a step, but no `#|` line. */
const COMMENTS_ABOVE = /(?<=^|\n)(?:[ \t]*#(?!\|).*\n)*[^\n;]*$/;

function withCases({ text, scenario }: Reading, { from }: Statement, second: readonly string[]): string {
  const at = COMMENTS_ABOVE.exec(text.slice(0, from))?.index ?? from;
  const shared = text.slice(0, at).trimEnd().replace(/;$/, '');
  const label = disabledRules(scenario).length === 0 ? 'Raft' : 'With the rule';
  return `${shared}\n\ncase "${label}"\n${text.slice(at).trimEnd()}\n\n${second.join('\n')}\n`.trimStart();
}
