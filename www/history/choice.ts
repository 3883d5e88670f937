// Chooses which messages a picture shows, and which of them go first when room is short.

import { bodyOf, isRefusal, isRoutine, type Transmission } from '../diagrams/transmission.ts';
import type { Scenario, ToldStepFrame } from '../generated/engine.ts';

interface Wishes {
  /** Whether the picture is about a message that is routine, or that a step leaves out. It shows the `news` anyway. */
  readonly isWanted?: (message: Transmission, news: readonly Transmission[]) => boolean;
  /** How many groups of messages fit, and the group of each. */
  readonly room?: { readonly groups: number; readonly groupOf: (message: Transmission) => string };
}

/** Routine shows only if it is wanted, is held or refused, or is the result of a step. The order stays. */
export function chooseMessages(
  messages: readonly Transmission[],
  scenario: Scenario,
  { isWanted, room }: Wishes = {},
): Transmission[] {
  const results = commitsOfSteps(messages, scenario);
  const refused = new Set(messages.filter(isRefusal).map(({ request }) => request));
  const isNews = (one: Transmission) =>
    !isLeftOut(one) && (!isRoutine(one) || one.isHeld || refused.has(one) || results.has(one));
  const news = messages.filter(isNews);
  const chosen = messages.filter((one) => isNews(one) || isWanted?.(one, news));
  if (!room) return chosen;

  // Routine goes first, then the acknowledgements unless one has just arrived, then the oldest of the rest.
  function rankOf(message: Transmission): number {
    if (results.has(message)) return 3;
    if (!isNews(message) && !confirmsRead(message)) return 0;
    const isOk = bodyOf(message)?.type === 'AppendEntriesReply' && !isRefusal(message);
    return isOk && message !== news.at(-1) ? 1 : 2;
  }
  const bestFirst = chosen.toSorted((a, b) => rankOf(a) - rankOf(b)).reverse();
  const kept = [...new Set(bestFirst.map(room.groupOf))].slice(0, room.groups);
  return chosen.filter((one) => kept.includes(room.groupOf(one)));
}

export const confirmsRead = ({ purpose }: Transmission): boolean => purpose === 'readRound';

/** That a step leaves out a server is how the story is told, and no event in it. */
export const isLeftOut = ({ stepLoss }: Transmission): boolean => stepLoss === 'leftOut';

/** The messages that arrive or are lost during a step, or are sent during it and do neither. */
export const messagesOf = ({ result }: ToldStepFrame, messages: readonly Transmission[]): Transmission[] =>
  messages.filter(
    ({ sent, end }) => result && result.fromUs <= (end ?? sent).atUs && (end ?? sent).atUs <= result.toUs,
  );

/** A step is about its commits if a follower takes part in nothing else. After entries or their acknowledgements, they go without saying. */
function commitsOfSteps(messages: readonly Transmission[], { steps }: Scenario): Set<Transmission> {
  const found = steps.flatMap((step) => {
    const own = messagesOf(step, messages);
    const commits = own.filter(({ purpose }) => purpose === 'commit');
    const busy = new Set(own.filter((one) => !isRoutine(one)).flatMap(({ from, to }) => [from, to]));
    return commits.some(({ to, hasEffect }) => hasEffect && !busy.has(to)) ? commits : [];
  });
  return new Set(found);
}
