// The sentence of *Ask the logs*, and the buttons that show what it claims.

import type { Fate, Showing } from '../../../generated/outlook.ts';
import { capitalized } from '../../../run/explain/format.ts';
import {
  aboutEntry,
  aboutLostEntries,
  aboutSafeEntries,
  aboutServer,
  aboutWinners,
  FATE_NAMES,
  winnersOf,
} from '../explain/answers.ts';
import { aboutBroken, aboutOrigin } from '../explain/origin.ts';
import { aboutGap, promptWords } from '../explain/prompts.ts';
import { isCut, isDown, type Words } from '../explain/table.ts';
import { PUZZLES } from '../logs/prepared.ts';
import type { Answered, AskCommand, Exercise, Guess } from './asking.ts';
import { choosingIn, isAnsweredRight, shows, subjectOf } from './exercise.ts';

export interface Offer {
  readonly label: string;
  readonly command: AskCommand;
}

export interface AskWords extends Words {
  /** How the reader's answer or text has turned out. */
  readonly tone?: 'good' | 'bad';
  /** The large button. */
  readonly main: Offer | null;
  readonly others: readonly Offer[];
}

const play = (label: string, what: Showing): Offer => ({ label, command: { type: 'shown', what } });
const PLAY_FROM_HERE = play('Play from here', { type: 'Logs' });
const HOW: Offer = { label: 'How can these logs arise?', command: { type: 'storyToggled' } };
const TELL: Offer = { label: 'Tell me', command: { type: 'told' } };

export function askWords(answered: Answered): AskWords {
  const { field, exercise, showsStory } = answered;
  if (field && 'error' in field.read)
    return { text: field.read.error, aside: '', tone: 'bad', main: null, others: [] };
  if (exercise?.phase === 'open') return question(exercise, answered);
  const scene = showsStory ? story(answered) : (aboutSubject(answered) ?? overview(answered));
  if (exercise) return afterAnswer(scene, exercise, answered);
  if (showsStory) return scene;
  const canBegin = answered.outlook.broken === null && answered.gap?.winners !== false;
  const others = [
    ...(shows(answered, 'origin') ? [HOW] : []),
    ...scene.others,
    ...(canBegin ? [PLAY_FROM_HERE] : []),
  ];
  return { ...scene, others: others.slice(0, 2) };
}

/** All three answers in short. */
export function summaryOf(answered: Answered): Words {
  const { outlook, asked, origin, gap } = answered;
  if (outlook.broken && shows(answered, 'origin')) return aboutBroken(outlook.broken, asked);
  const text = [
    ...(shows(answered, 'winners') && outlook.candidacies.length > 0 ? [aboutWinners(outlook, asked)] : []),
    ...(shows(answered, 'fates') && outlook.fates.length > 0 ? [aboutSafeEntries(outlook, asked)] : []),
  ].join(' ');
  const aside = [
    ...(shows(answered, 'origin') ? [aboutOrigin(origin, asked).text] : []),
    ...(gap ? [aboutGap(gap)] : []),
  ].join(' ');
  return text === '' ? { text: aside, aside: '' } : { text, aside };
}

function overview(answered: Answered): AskWords {
  const { outlook, asked, exercise } = answered;
  const about = exercise?.prompts[0].about;
  const answer = about === 'win' ? aboutWinners : about === 'lost' ? aboutLostEntries : aboutSafeEntries;
  const { text, aside } = about ? { text: answer(outlook, asked), aside: '' } : summaryOf(answered);
  const winners = shows(answered, 'winners') && outlook.broken === null ? winnersOf(outlook) : [];
  // The winner with the fewest votes is the one that readers overlook.
  const server = winners.sort((a, b) => a.votes.length - b.votes.length)[0]?.server;
  const main = server === undefined ? null : play(`Let S${server} win`, { type: 'Election', server });
  return { text, aside: `${aside} ${remark(answered)}`.trim(), main, others: [] };
}

/** What follows the answers: a notice, the reason for the marks in the table, or what the reader can do. */
function remark({ notice, exercise, origin, outlook, gap, asked }: Answered): string {
  if (notice !== '' || gap !== null || outlook.broken !== null) return notice;
  if (exercise) return 'Choose an entry or a server to see why.';
  if (origin?.type === 'NoVotes') return aboutOrigin(origin, asked).aside;
  return 'Choose an entry or a server to see why, or to change it.';
}

/** `null` if nothing is chosen about which there is an answer. */
function aboutSubject(answered: Answered): AskWords | null {
  const { outlook, asked, entry } = answered;
  const cell = subjectOf(answered, outlook);
  if (cell === null) return null;
  const candidacy =
    cell.index === 0 && shows(answered, 'winners') ? outlook.candidacies[cell.server - 1] : undefined;
  if (candidacy) {
    const { server, wins } = candidacy;
    const canStand = outlook.broken === null && !asked.learners.includes(server) && !isDown(asked, server);
    const main = canStand
      ? play(`Let S${server} ${wins ? 'win' : 'try'}`, { type: 'Election', server })
      : null;
    return { ...aboutServer(outlook, asked, server), main, others: [] };
  }
  if (entry === null || !shows(answered, 'fates')) return null;
  const lost = entry.lost ? [play('Show how it is lost', { type: 'Lost', ...cell })] : [];
  const kept = entry.kept ? [play('Show how it is kept', { type: 'Kept', ...cell })] : [];
  // A reader who has given the entry up needs to see it survive.
  const [main = null, ...others] = hasGivenUp(answered.exercise) ? [...kept, ...lost] : [...lost, ...kept];
  const { text, aside } = aboutEntry(entry, outlook, asked, cell);
  const returns = asked.down?.length ? ' This assumes that all servers come back.' : '';
  return { text, aside: aside + returns, main, others };
}

const hasGivenUp = (exercise: Exercise | null): boolean =>
  exercise?.guess === 'WillBeLost' || exercise?.prompts[0].about === 'lost';

function story({ origin, asked }: Answered): AskWords {
  const { text, aside } = aboutOrigin(origin, asked);
  const others: Offer[] = [{ label: 'Back to the logs', command: { type: 'storyToggled' } }];
  if (origin?.type !== 'Story' || origin.reigns.length === 0) return { text, aside, main: null, others };
  const main = play('Play the story', { type: 'Story', reigns: origin.reigns });
  const cut = isCut(asked) ? ' It includes only the entries in the table.' : '';
  return { text, aside: `${aside}${cut} Choose a term to watch it.`, main, others };
}

function question(exercise: Exercise, { asked }: Answered): AskWords {
  const [prompt] = exercise.prompts;
  const { text, aside } = promptWords(prompt, asked);
  const guessing = (label: string, guess: Guess | null): Offer => ({
    label,
    command: { type: 'checked', guess },
  });
  if (choosingIn(exercise))
    return {
      text,
      aside: `${aside} Select all that apply.`,
      main: guessing('Check my answer', null),
      others: [TELL],
    };
  const guesses =
    prompt.about === 'fate'
      ? (Object.keys(FATE_NAMES) as Fate[]).map((fate) => guessing(capitalized(FATE_NAMES[fate]), fate))
      : [guessing('They can', 'CanArise'), guessing('They cannot', 'CannotArise')];
  return { text, aside, main: null, others: [...guesses, TELL] };
}

/** A wrong answer leads to the run that refutes it, and a right one to the next question. */
function afterAnswer(scene: AskWords, { prompts }: Exercise, answered: Answered): AskWords {
  const { source, puzzle, cursor, showsStory, origin, asked } = answered;
  const isAboutOrigin = prompts[0].about === 'arise' && cursor === null && !showsStory;
  const { text, aside, main, others } = isAboutOrigin
    ? {
        ...aboutOrigin(origin, asked),
        main: origin?.type === 'Story' ? { ...HOW, label: 'Show how' } : null,
        others: [],
      }
    : scene;
  const nextPuzzle = puzzle + 1 < PUZZLES.length ? 'Next puzzle' : 'First puzzle';
  const label = source === 'puzzle' ? nextPuzzle : prompts.length > 1 ? 'Next question' : 'Change the logs';
  const next: Offer = { label, command: { type: 'nextAsked' } };
  const isRight = cursor === null && !showsStory ? isAnsweredRight(answered) : null;
  const [first = next, ...rest] =
    isRight || main === null ? [next, ...(main ? [main] : []), ...others] : [main, next, ...others];
  const offers = { main: first, others: rest.slice(0, 2) };
  if (isRight === null) return { text, aside, ...offers };
  return {
    text: `${isRight ? 'Right.' : 'Not quite.'} ${text}`,
    aside,
    tone: isRight ? 'good' : 'bad',
    ...offers,
  };
}
