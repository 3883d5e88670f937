// Chooses the few messages that tell the result of a step. A figure with steps draws them as arrows, unless its author uses `show`.

import type { SessionView } from '../../base/engine/engine.ts';
import type { Label } from '../../base/translations/labels.ts';
import type { Frame, MessageFrame, PacketKind, Scenario, ToldStepFrame } from '../../generated/engine.ts';
import { sayLineAt } from '../../run/explain/say-lines.ts';
import { isReported } from '../../run/explain/steps/results.ts';
import { withoutStrayHeartbeats } from '../appearance/stray-heartbeats.ts';
import { isHidden, labelOf, type Styled } from '../appearance.ts';
import type { Link, Round, RoundLink } from '../past.ts';
import { entryText, keyReadBy, messageText } from '../sequence/words.ts';
import {
  bodyOf,
  hasJustLeft,
  hasType,
  isEmpty,
  isLost,
  isRefusal,
  isReply,
  isVote,
  type Transmission,
  termOf,
} from '../transmission.ts';
import { chooseMessages, confirmsRead, isLeftOut, messagesOf } from './choice.ts';
import { firstSeqAt } from './excerpt.ts';
import { asksAgain, asksForVote, goesAlong, isReverse, roundsOf, traceBefore } from './rounds.ts';

/** A step with more arrows does without those that the others imply. */
const FEW = 4;
/** The steps before the last one of a stop are drawn as long as there are no more arrows than this. */
const MOST = 6;
/** Of a stop with more events, only the last are read. */
const MOST_EVENTS = 3000;

export interface StepArrowOptions {
  /** The start of the clip. */
  readonly startUs: number;
  /** Whether each step is a stop, even between `say` lines. */
  readonly stopsAtAll: boolean;
}

/** Returns a function that gives the arrows at a stop, and `null` while a step runs. The messages on `noted` links are always drawn. */
export function stepArrowsIn(
  session: SessionView,
  ui: Styled,
  options: StepArrowOptions,
): (frame: Frame, noted: readonly Link[]) => Round[] | null {
  let run = { key: '', scenario: session.scenario() };
  const known = new Map<number, Round[]>();
  return (frame, noted) => {
    // A reader can add steps.
    const key = `${frame.branch} ${frame.version}`;
    if (key !== run.key) {
      run = { key, scenario: session.scenario() };
      known.clear();
    }
    const { scenario } = run;
    const { atUs } = frame;
    const isRunning = ({ result }: ToldStepFrame) => result && result.fromUs <= atUs && atUs < result.toUs;
    if (atUs > scenario.endUs || scenario.steps.some(isRunning)) return null;
    const told = () =>
      isTimedCaption(scenario, atUs)
        ? requestsInFlight(session, frame, ui)
        : messagesAt(session, scenario, frame, stepsOfStop(scenario, atUs, options), noted, ui);
    const rounds = known.get(atUs) ?? roundsOf(told(), ui, wordsOf, session);
    known.set(atUs, rounds);
    return rounds;
  };
}

const isTimedCaption = (scenario: Scenario, atUs: number): boolean =>
  Boolean(scenario.fork?.isTimed && atUs <= scenario.fork.atUs && sayLineAt(scenario, atUs)?.atUs === atUs);

/** A caption in a timed past has no step. But it can tell a request that has only just left, which the picture would otherwise leave out. */
function requestsInFlight(session: SessionView, { seq, atUs }: Frame, ui: Styled): Transmission[] {
  const requests = traceBefore(session, seq, atUs, ui).filter(
    (one) => one.packet.type === 'Request' && one.end === null,
  );
  return requests.filter((one) => one === requests.findLast((other) => goesAlong(one, other)));
}

/** The latest first. A result is about its own step, and a `say` line about all steps since the one before. */
function stepsOfStop(
  { steps }: Scenario,
  atUs: number,
  { startUs, stopsAtAll }: StepArrowOptions,
): ToldStepFrame[] {
  const found: ToldStepFrame[] = [];
  let isSaid = false;
  for (const step of steps.toReversed()) {
    const { kind, result } = step;
    if (!result || result.toUs > atUs) continue;
    if (result.toUs <= startUs || (kind === 'caption' && found.length > 0)) break;
    if (kind === 'caption') isSaid = !stopsAtAll;
    if (!isReported(result)) continue;
    found.push(step);
    if (!isSaid) break;
  }
  return found;
}

function messagesAt(
  session: SessionView,
  scenario: Scenario,
  frame: Frame,
  steps: readonly ToldStepFrame[],
  noted: readonly Link[],
  ui: Styled,
): Transmission[] {
  const { seq, atUs, servers, groups } = frame;
  const first = firstSeqAt(session, steps.at(-1)?.result?.fromUs ?? atUs);
  const messages = traceBefore(session, seq, atUs, ui, Math.min(seq - first, MOST_EVENTS));
  const isDown = (id: string) => servers.some((server) => server.id === id && !server.up);
  const isApart = ({ from, to }: Link) =>
    (groups ?? []).filter((group) => group.includes(from) !== group.includes(to)).length > 1;
  function isShown(one: Transmission): boolean {
    // A crashed server explains its silence, and a step's `to` is no loss.
    if (isLost(one)) return !isDown(one.to) && !isLeftOut(one);
    if (one.end === null) return !hasJustLeft(one, atUs);
    return !isApart(one); // it has arrived before the partition
  }
  const isNoted = (one: Link) => noted.some((link) => goesAlong(link, one));
  let chosen: Transmission[] = [];
  // Even a message that is not drawn, as in `put x=1 to nobody`, outdates the earlier ones on its link.
  const later: Transmission[] = [];
  const hasElection = messages.some(asksForVote);
  for (const step of steps) {
    const own = messagesOf(step, messages);
    // The client shows its answer, and the read's entry would hide the election that explains it.
    if (hasElection && !isHidden(ui, 'clients') && isAnsweredRead(own) && !own.some(isNoted)) continue;
    const subject = subjectOf(own, scenario, step.kind === 'wait' || chosen.length > 0);
    const shown = own.filter((one) => isShown(one) && (subject.includes(one) || isNoted(one) || one.isHeld));
    // Entries stand for the probes around them.
    const full = shown.filter((one) => !isEmpty(one.request ?? one) || (one.isHeld && !one.end));
    const isImplied = (one: Transmission) =>
      !full.includes(one) && full.some((other) => goesAlong(one, other));
    const fits = (one: Transmission, kept: readonly Transmission[]) =>
      shown.includes(one) && !isImplied(one) && !kept.some((other) => goesAlong(one, other));
    const oneEachWay = chooseMessages(own, scenario, { isWanted: () => true, fits });
    const told = withoutImplied(withOwnReplies(oneEachWay, shown, isNoted), isNoted, isApart);
    const isOutdated = told.some((one) => later.some((next) => goesAlong(one, next) || isReverse(one, next)));
    if (isOutdated || (chosen.length > 0 && chosen.length + told.length > MOST)) break;
    chosen = [...told, ...chosen];
    later.push(...told, ...subject);
  }
  return chosen;
}

/** An earlier refusal beside the append that repairs the log would look like its reply. So the real reply replaces it. */
function withOwnReplies(
  chosen: readonly Transmission[],
  shown: readonly Transmission[],
  isNoted: (link: Link) => boolean,
): Transmission[] {
  return chosen.map((one) => {
    if (!isRefusal(one) || isNoted(one)) return one;
    const append = chosen.find((other) => isReverse(one, other) && hasType(other, 'AppendEntries'));
    if (!append || append.sent.seq < one.sent.seq) return one;
    return shown.find(({ request }) => request === append) ?? one;
  });
}

/** Whether these messages are those of a successful read through the log. */
const isAnsweredRead = (messages: readonly Transmission[]): boolean =>
  !messages.some(asksForVote) &&
  messages.some(
    ({ packet, request }) =>
      packet.type === 'Response' &&
      packet.reply.type === 'Done' &&
      request?.packet.type === 'Request' &&
      keyReadBy(request) !== null,
  );

const isOfClient = ({ packet }: Transmission): boolean =>
  packet.type !== 'Raft' && packet.type !== 'TwoPhase';

/** What a step is about: its last election, or else all but the routine heartbeats. */
function subjectOf(
  messages: readonly Transmission[],
  scenario: Scenario,
  isWaiting: boolean,
): readonly Transmission[] {
  const requests = messages.filter(asksForVote);
  if (requests.length > 0) {
    const term = Math.max(...requests.map((one) => termOf(one) ?? 0));
    const attempt = requests.filter((one) => termOf(one) === term);
    const last = attempt.filter((one) => !asksAgain(one.from, one, attempt));
    return messages.filter((one) => last.includes(one.request ?? one) || hasType(one, 'TimeoutNow'));
  }
  const news = chooseMessages(messages, scenario, { isWanted: (one) => confirmsRead(one) || isLeftOut(one) });
  if (news.length > 0) return news;
  // One round of heartbeats is the step itself. More are time that passes.
  const isIdle = isWaiting || new Set(messages.map(({ from, to }) => from + to)).size < messages.length;
  return isIdle ? messages.filter(isLost) : messages;
}

/** Leaves out what the picture says anyway. `isApart` tells the links that a partition cuts. */
function withoutImplied(
  messages: readonly Transmission[],
  isNoted: (link: Link) => boolean,
  isApart: (link: Link) => boolean,
): Transmission[] {
  const hasArrived = ({ end }: Transmission) => end?.event.type === 'Delivered';
  // A client shows its own write, and an append implies it.
  const isPlainWrite =
    messages.some((one) => hasType(one, 'AppendEntries') && !isEmpty(one)) &&
    !messages.some(({ packet }) => packet.type === 'Forwarded' || packet.type === 'Query');
  const reachesServer = messages.some((one) => !isOfClient(one) && hasArrived(one));
  const kept = messages.filter((one) => {
    if (isNoted(one)) return true;
    if (isOfClient(one)) return !(isPlainWrite && hasArrived(one));
    // The islands show who was not reached, unless that is all that happens.
    return !(isLost(one) && isApart(one) && reachesServer);
  });
  if (kept.length <= FEW) return kept;
  // A vote implies its request, a refusal its heartbeat, and an append its "ok".
  return kept.filter((one) => {
    const back = kept.find((other) => isReverse(one, other));
    if (!back || isNoted(one) || !hasArrived(one) || isOfClient(one)) return true;
    if (asksForVote(one)) return !isVote(back);
    if (isEmpty(one) && isRefusal(back)) return false;
    return !isReply(one.packet) || isVote(one) || isRefusal(one);
  });
}

/** Where there is little room, and on the further arrows of a broadcast, an append says only what it carries. */
export function wordsOf(message: Transmission, ui: Styled): { text: string; brief?: string } {
  const text = messageText(ui, message);
  if (message.isHeld && message.end === null) return { text: labelOf(ui, '# (held)', text), brief: text };
  const body = bodyOf(message);
  const entries = body?.type === 'AppendEntries' ? body.entries : [];
  if (entries.length > 1) return { text, brief: labelOf(ui, '# entries', entries.length) };
  return entries[0] ? { text, brief: message.words ?? entryText(ui, entries[0]) } : { text };
}

/** Arrows have their own crosses, and stand for the messages in flight. One that has only just left belongs to the next step. */
export function withoutDrawn(frame: Frame, rounds: readonly Round[]): Frame {
  const flying = rounds.flatMap(({ links }) => links).filter(({ fate }) => fate === 'flying');
  const isUnderWay = ({ sentUs, arrivesUs, heldUs }: MessageFrame) =>
    heldUs !== null || 3 * (frame.atUs - sentUs) >= arrivesUs - sentUs;
  const messages = withoutStrayHeartbeats(frame, () => false).messages.filter(
    (one) => isUnderWay(one) && !flying.some((link) => goesAlong(link, one)),
  );
  return { ...frame, lost: [], messages };
}

/** A server that has stopped since would seem to speak, or to listen. Its arrows stay only if they are the point. */
export function withoutStopped(
  rounds: readonly Round[],
  { servers }: Frame,
  noted: readonly Link[],
): Round[] {
  const stays = (link: RoundLink) =>
    link.fate === 'flying' ||
    link.withValue?.length ||
    noted.some((one) => goesAlong(one, link)) ||
    servers.every(({ id, up }) => up || (id !== link.from && id !== link.to));
  return rounds.map((round) => ({ ...round, links: round.links.filter(stays) }));
}

const NAMES: Partial<Record<PacketKind, Label>> = {
  AppendEntries: 'no-op', // all other entries have words anyway
  Heartbeat: 'heartbeat',
  TimeoutNow: 'TimeoutNow',
  ReadIndex: 'ReadIndex?',
};

/** What a message in flight says if the stage draws it as a shape. */
export const messageName = ({ kind, success, commit }: MessageFrame, ui: Styled): string =>
  commit ? labelOf(ui, 'commit #', commit) : labelOf(ui, NAMES[kind] ?? (success === false ? 'no' : 'ok'));
