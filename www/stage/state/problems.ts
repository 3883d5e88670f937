// What can go wrong while the run goes on, and the notice that tells the user.

import { t, tIfLabel } from '../../base/translations/t.ts';
import type { Move } from '../moves/typed/kinds.ts';
import type { Field } from '../scene/fields.ts';
import { MOST_VARIATIONS } from './history/history.ts';

export type Problem =
  /** The engine or a form gives the reason for these. */
  | {
      readonly type:
        | 'commandRefused'
        | 'replayFailed'
        | 'programStopped'
        | 'fileUnreadable'
        | 'linkUnreadable'
        | 'fieldsInvalid';
      readonly reason: string;
    }
  /** A value from a form does not fit its command. The reader wrote no line, so there is no position to name. */
  | { readonly type: 'valueRefused'; readonly found: string; readonly expected: string }
  | { readonly type: 'unknownScenario'; readonly name: string }
  /** `names` are those of the removed variations that had one. */
  | { readonly type: 'tooManyVariations'; readonly names: readonly string[] }
  | { readonly type: 'fieldsDamaged'; readonly fields: readonly Field<unknown>[] }
  /** The link's fingerprint differs. `theirs` and `ours` are the releases. */
  | { readonly type: 'runDiffers'; readonly theirs: string; readonly ours: string }
  /** A question: these moves were made in the middle of another one, which could also end as one of `shorter`. */
  | { readonly type: 'moveUnfinished'; readonly moves: readonly Move[]; readonly shorter: readonly Move[] }
  | { readonly type: keyof typeof NOTICES };

export const NOTICES = {
  partNotLoaded: 'This part of the playground could not be loaded. Are you offline?',
  reloadNeeded: 'This part of the playground still cannot be loaded. Reload the page when you are online.',
  scenarioNotLoaded: 'This scenario could not be loaded. Are you offline?',
  noScenarioInLink: 'This URL does not contain a scenario: the part after the # must begin with “raft+1”.',
  linkTooLong: 'This link is too long. The current run is unchanged.',
  linkCutOff: 'This link was cut off or changed, so you may not see what its author saw.',
  linkInvalid: 'The scenario in this link has an error. The link may have been cut off.',
  momentTooFar:
    'Reaching the linked moment was taking too long, so the run stopped early. You can play on from here.',
  answerTooLong: 'This takes more steps than a scenario allows, so it cannot be played.',
  variationsDamaged: 'Some variations in this link were cut off or damaged. The others are shown.',
  historyShortened: 'The tab had no room for the whole history, so Undo no longer reaches its oldest steps.',
  /** A question, which the action `timeReleased` answers. */
  timeWillRun: 'This turns Move by move off, so election timers can fire again.',
  endingNotFound: 'No short sequence of moves leads there from this position.',
};

/** Whether the bar of *Move by move* asks about this problem. */
export const isQuestion = (problem: Problem | null): boolean =>
  problem?.type === 'timeWillRun' || problem?.type === 'moveUnfinished';

const ABOUT_LINK: readonly Problem['type'][] = [
  'linkCutOff',
  'linkUnreadable',
  'variationsDamaged',
  'fieldsDamaged',
  'unknownScenario',
  'runDiffers',
];

/** Whether the notice warns that the page does not show what the sender of its link saw. */
export const isLinkWarning = (problem: Problem | null): boolean =>
  problem !== null && ABOUT_LINK.includes(problem.type);

export const invalidField = ({ name, format }: Pick<Field<unknown>, 'name' | 'format'>): string =>
  `“${name}” takes ${format.expected}.`;

export function noticeOf(problem: Problem): string {
  switch (problem.type) {
    case 'commandRefused':
    case 'programStopped':
    case 'fileUnreadable':
    case 'linkUnreadable':
    case 'fieldsInvalid':
      return tIfLabel(problem.reason);
    case 'replayFailed':
      return t('The moves could not be replayed, so the run is unchanged. #', problem.reason).trim();
    case 'valueRefused':
      return t(problem.found ? 'Expected #, not “#”.' : 'Expected #.', problem.expected, problem.found);
    case 'unknownScenario':
      return t('There is no scenario named “#”. This is the default one.', problem.name.slice(0, 40));
    case 'tooManyVariations': {
      const named = problem.names.map((name) => `“${name}”`).join(', ');
      return t(
        'A run can have # variations. Removed: #.',
        MOST_VARIATIONS,
        named || t('the unnamed one that you used longest ago'),
      );
    }
    case 'fieldsDamaged': {
      const [first, second] = problem.fields;
      const names = problem.fields.map(({ name }) => `“${name}”`).join(', ');
      if (second) return t('These fields of the link are invalid and were ignored: #.', names);
      return t(
        'The link’s field # is invalid and was ignored. Expected #.',
        names,
        first?.format.expected ?? '',
      );
    }
    case 'moveUnfinished':
      return t('The current move has not finished.');
    case 'runDiffers':
      if (problem.theirs === problem.ours)
        return t('This run differs from the one that the author of the link saw.');
      return t(
        'This link was made with release #. This is release #, which runs the same scenario differently.',
        problem.theirs.slice(0, 20),
        problem.ours,
      );
    default:
      return t(NOTICES[problem.type]);
  }
}
