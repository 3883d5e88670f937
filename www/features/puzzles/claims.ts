// *It cannot be done*: the rules among which the reader chooses, and whether their choice is right.

import groups from 'virtual:topics/rules';
import { parseScenario } from '../../base/engine/engine.ts';
import { timedSettings } from '../../base/engine/scenario.ts';
import type { Phrase } from '../../base/translations/phrase.ts';
import type { PuzzleLabel } from '../../base/translations/puzzles.ts';
import type { Rule } from '../../generated/engine.ts';
import { RULES } from '../../generated/rules.ts';
import type { AllowedKind } from './allowed.ts';
import type { Puzzle } from './puzzle.ts';

export interface RuleChoice {
  readonly rule: Rule;
  /** A whole sentence, with its full stop. */
  readonly words: Phrase;
  /** The English title of its topic, if the reader chooses among all rules. */
  readonly topic?: string;
}

const CHOICES = 4;

const SENTENCES: Partial<Record<Rule, PuzzleLabel>> = {
  'up-to-date-vote': 'A server does not vote for a candidate whose log is behind its own.',
  'count-voters-once': 'A candidate counts each server’s vote only once.',
  'timer-on-vote': 'A server restarts its election timer when it votes.',
  'pre-vote': 'A server raises its term only after a majority has said that it could win.',
  'durable-vote': 'A server votes once per term, and keeps that vote on disk.',
  'synced-ack': 'A follower acknowledges an entry only after it is on disk.',
  'log-check': 'A follower refuses entries that do not continue its own log.',
  'truncate-on-conflict':
    'A follower skips entries that it already has, and removes only those that conflict.',
  'stale-append': 'A server refuses entries from the leader of an earlier term.',
  'one-change-at-a-time': 'A leader starts a membership change only after the previous one is committed.',
  'own-term-change': 'A leader changes the membership only after it has committed an entry of its own term.',
  'removed-does-not-count': 'A leader that removes itself does not count toward the new majority.',
  'own-term-commit': 'A leader commits by counting copies only for entries of its own term.',
  'own-term-read': 'Before it answers a read, a leader must have committed an entry of its own term.',
  'read-round': 'Before it answers a read, a leader exchanges heartbeats with a majority.',
  'lease-drift': 'A lease is shorter than the election timeout, to allow for clock drift.',
  'client-session': 'A server skips a command that it has already applied.',
};

/** The rules that come to mind with a kind of move. Those of a row sound alike, so that the wording does not reveal the right one. */
const TOPICS: readonly (readonly [AllowedKind, ...Rule[]])[] = [
  ['read', 'read-round', 'own-term-read'],
  ['retry', 'client-session', 'truncate-on-conflict', 'log-check', 'stale-append'],
  ['remove', 'one-change-at-a-time', 'own-term-change', 'removed-does-not-count'],
  ['add', 'one-change-at-a-time', 'own-term-change'],
  ['wait', 'pre-vote', 'timer-on-vote', 'stale-append'],
  ['restart', 'durable-vote', 'count-voters-once', 'up-to-date-vote', 'synced-ack'],
];
const GENERAL: readonly Rule[] = [
  'up-to-date-vote',
  'own-term-commit',
  'log-check',
  'stale-append',
  'truncate-on-conflict',
];

/**
 * The choice follows from the allowed moves, so it looks the same whether or not the puzzle is impossible. In the evening, it has only
 * rules that were `taught`.
 */
export function ruleChoices(
  { allowed, position, impossible, fields }: Puzzle,
  taught?: readonly string[],
): RuleChoice[] {
  // A puzzle without its solution does not know the right rule, so any shorter list could lack it.
  if (impossible === null && fields.solve === null) return allRules();
  const off = timedSettings(parseScenario(position)).flatMap(({ setting: { name, scope, value } }) =>
    name === 'rule' && value === 'off' ? scope : [],
  );
  const topical = TOPICS.flatMap(([kind, ...rules]) =>
    allowed.some((one) => one.kind === kind) ? rules : [],
  );
  const candidates = taught
    ? [...topical.filter((rule) => taught.includes(rule)), ...taught]
    : [...topical, ...GENERAL];
  const chosen = [...new Set(candidates)].filter((rule) => !off.includes(rule)).slice(0, CHOICES);
  if (impossible && !chosen.includes(impossible)) chosen.splice(-1, 1, impossible);
  return namedRules(chosen);
}

export const namedRules = (names: readonly string[]): RuleChoice[] =>
  RULES.filter(([rule]) => names.includes(rule)).map(choiceOf);

const choiceOf = ([rule, , , text]: (typeof RULES)[number]): RuleChoice => ({
  rule,
  words: [SENTENCES[rule] ?? text, []],
});

function allRules(): RuleChoice[] {
  const choices: RuleChoice[] = [];
  for (const { title, items } of groups)
    for (const row of RULES) if (items.includes(row[0])) choices.push({ ...choiceOf(row), topic: title });
  return choices;
}

/**
 * `unknown` if the puzzle has neither a solution nor a rule, as when a lecturer has left both out. `otherRule` is not always wrong, because
 * a goal can need several rules. Only the other choices of a built-in puzzle have been searched.
 */
export type ClaimVerdict = 'right' | 'otherRule' | 'possible' | 'unknown';

export function judgeClaim({ impossible, fields }: Puzzle, rule: string): ClaimVerdict {
  if (impossible !== null) return rule === impossible ? 'right' : 'otherRule';
  return fields.solve === null ? 'unknown' : 'possible';
}
