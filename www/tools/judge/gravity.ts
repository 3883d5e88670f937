// What the page shows first: of the runs of a file, and of the findings of a run.

import type { RecordedFinding, Recording, Recordings } from '../../generated/recording.ts';

/** A run and its file. */
export interface Choice {
  readonly file: Recordings;
  readonly run: Recording;
}

/** Only a wrong step has a risk. A violation is the harm itself. */
export const isViolation = ({ risk }: RecordedFinding): boolean => risk === null;

/** What can be said about a run, with its sign. The page opens the first run of the first kind that it has. */
const OUTCOMES: readonly (readonly [sign: string, words: string, applies: (choice: Choice) => boolean])[] = [
  ['✗', 'failed', ({ run }) => run.failedTest !== null],
  ['!', 'violation', ({ run }) => run.findings.some(isViolation)],
  ['!', 'wrong step', ({ run }) => run.findings.some((finding) => !isViolation(finding))],
  [
    '?',
    'partly judged',
    ({ run, file }) => run.gaps.length > 0 || run.question !== null || file.brokenCount > 0,
  ],
  ['✓', 'note', ({ run }) => run.safeSteps.length > 0],
];

/** The run with which the page opens. There is at least one. */
export const firstChoice = (choices: readonly Choice[]): Choice =>
  (OUTCOMES.map(([, , applies]) => choices.find(applies)).find(Boolean) ?? choices[0]) as Choice;

/** A run in the list of runs: `✗ TestBackup (failed, wrong step)`. Only a failed test has a cross. */
export function choiceLabel(choice: Choice, name: string): string {
  const outcomes = OUTCOMES.filter(([, , applies]) => applies(choice));
  const words = outcomes.slice(0, 2).map(([, words]) => words);
  return `${outcomes[0]?.[0] ?? '✓'} ${name}${words.length === 0 ? '' : ` (${words.join(', ')})`}`;
}
