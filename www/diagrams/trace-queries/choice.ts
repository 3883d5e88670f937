// Chooses which messages a picture shows, and which of them go first when room is short.

import type { Scenario, ToldStepFrame } from '../../generated/engine.ts';
import { hasType, isEmpty, isRefusal, isReply, isRoutine, type Transmission } from '../transmission.ts';

interface ChoiceOptions {
  /** Whether the picture is about a message that is routine, or that a step leaves out. It shows the `news` anyway. */
  readonly isWanted?: (message: Transmission, news: readonly Transmission[]) => boolean;
  /** Whether there is room for a message beside the more important ones that are kept. */
  readonly fits?: (message: Transmission, kept: readonly Transmission[]) => boolean;
}

/** Routine shows only if it is wanted, is held or refused, or is the result of a step. The order stays. */
export function chooseMessages(
  messages: readonly Transmission[],
  scenario: Scenario,
  { isWanted, fits }: ChoiceOptions = {},
): Transmission[] {
  const results = commitsOfSteps(messages, scenario);
  const refused = new Set(messages.filter(isRefusal).map(({ request }) => request));
  const isNews = (one: Transmission) =>
    !isLeftOut(one) && (!isRoutine(one) || one.isHeld || refused.has(one) || results.has(one));
  const news = messages.filter(isNews);
  const chosen = messages.filter((one) => isNews(one) || isWanted?.(one, news));
  if (!fits) return chosen;

  // The lowest rank goes first, and within a rank the oldest message.
  function rankOf(one: Transmission): number {
    if (results.has(one) || (one.isHeld && one.end === null)) return 4;
    if (hasType(one, 'InstallSnapshot')) return 3;
    if (!isNews(one) && !confirmsRead(one)) return one.purpose === 'commit' ? 0 : -1;
    // What comes next implies an acknowledgement, or an answer that is passed on.
    const isOk = hasType(one, 'AppendEntriesReply') && !isRefusal(one);
    const isRelayed = one.packet.type === 'Forwarded' && isReply(one.packet);
    return (isOk || isRelayed) && one !== news.at(-1) ? 1 : 2;
  }
  const kept: Transmission[] = [];
  for (const one of chosen.toSorted((a, b) => rankOf(a) - rankOf(b)).reverse())
    if (fits(one, kept)) kept.push(one);
  return chosen.filter((one) => kept.includes(one));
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
export function commitsOfSteps(messages: readonly Transmission[], { steps }: Scenario): Set<Transmission> {
  const found = steps.flatMap((step) => {
    const own = messagesOf(step, messages);
    const served = new Set(own.filter((one) => !isEmpty(one)).map(({ to }) => to));
    const commits = own.filter((one) => one.purpose === 'commit' && !served.has(one.to) && !isLeftOut(one));
    const busy = new Set(own.filter((one) => !isRoutine(one)).flatMap(({ from, to }) => [from, to]));
    return commits.some(({ to, hasEffect }) => hasEffect && !busy.has(to)) ? commits : [];
  });
  return new Set(found);
}
