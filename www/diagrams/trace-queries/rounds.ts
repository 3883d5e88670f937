// Collects the messages that have arrived or been lost since the author's last sentence, and those in flight.

import type { SessionView } from '../../base/engine/engine.ts';
import { hasSteps } from '../../base/engine/scenario.ts';
import { finish } from '../../base/engine/sliced.ts';
import type { Frame, Scenario } from '../../generated/engine.ts';
import { sayLines } from '../../run/explain/say-lines.ts';
import { isReported } from '../../run/explain/steps/results.ts';
import type { IsSubject } from '../appearance/stray-heartbeats.ts';
import { isHidden, labelOf, type Styled } from '../appearance.ts';
import { type Link, MOST_ROUNDS, type Round } from '../past.ts';
import { messageText } from '../sequence/words.ts';
import {
  hasType,
  isLost,
  isRefusal,
  isReply,
  isVote,
  opOf,
  type Transmission,
  termOf,
} from '../transmission.ts';
import { chooseMessages, confirmsRead, isLeftOut } from './choice.ts';
import { textsWithValue } from './deciding-values.ts';
import { TraceExcerpt } from './excerpt.ts';

/** Enough for all rounds among nine servers, and few enough to read again in each frame. */
const MOST_EVENTS = 500;
/** One for each direction of each link among nine servers. */
const MOST_FLIGHTS = 72;

/** The times of the author's sentences, and those of the steps' results where the author has stopped speaking or never speaks. */
export function sentenceTimes(scenario: Scenario): number[] {
  const { steps } = scenario;
  const says = sayLines(scenario);
  const said = says.filter(({ text }) => text !== '' || steps.length === 0).map(({ latestUs }) => latestUs);
  const lastUs = said.at(-1);
  const silentUs =
    lastUs === undefined ? 0 : (says.find(({ latestUs }) => latestUs > lastUs)?.latestUs ?? Infinity);
  const results = steps.flatMap(({ result }) => (isReported(result) ? result.toUs : []));
  // A `say` comes 1 µs after the step above it.
  return [...said, ...results.filter((us) => us + 1 >= silentUs)];
}

export interface RoundOptions {
  /** Otherwise the picture shows the messages in flight as they move. */
  readonly includesFlights?: boolean;
  /** Which heartbeats the picture is about. Others show only if they make a difference, or if there is nothing else. */
  readonly isSubject?: IsSubject;
}

/** A sentence is about the messages before it, so those stay until a later one arrives. `startUs` is the start of the clip. */
export function roundsIn(
  session: SessionView,
  ui: Styled,
  startUs: number,
): (frame: Frame, options?: RoundOptions) => Round[] {
  const scenario = session.scenario();
  const times = sentenceTimes(scenario).filter((us) => us > startUs);
  const isInSteps = hasSteps(scenario);
  // The last messages of a set-up arrive just as it ends.
  const beforeUs = isInSteps ? startUs : startUs - 1;
  let known = { seq: -1, messages: [] as Transmission[] };
  return (
    { seq, atUs, servers, messages: inFlight },
    { includesFlights = false, isSubject = () => false } = {},
  ) => {
    if (known.seq !== seq) known = { seq, messages: traceBefore(session, seq, atUs, ui) };
    const since = (us: number) => known.messages.filter(({ end }) => end !== null && end.atUs > us);
    const said = times.filter((us) => us <= atUs);
    const newer = since(said.at(-1) ?? beforeUs);
    const ended = newer.length > 0 ? newer : since(said.at(-2) ?? beforeUs);
    // A slow or held message can be older than all that has been read.
    const flying = (includesFlights ? inFlight.slice(0, MOST_FLIGHTS) : []).flatMap(
      (one) =>
        known.messages.find(({ sent }) => sent.seq === one.seq) ??
        traceBefore(session, one.seq + 1, atUs, ui, 1),
    );
    const down = servers.filter(({ up }) => !up).map(({ id }) => id);
    const all = withoutRejectedAppends([...ended, ...flying]);
    const told = isInSteps ? withoutSettledRequests(all, down) : all;
    function isWanted(one: Transmission, news: readonly Transmission[]): boolean {
      // A request to a crashed server would be lost even if the step did not leave it out.
      if (isLeftOut(one)) return down.includes(one.to) && !isReply(one.packet);
      if (confirmsRead(one) || (news.length === 0 && one.end !== null)) return true;
      const isBlocked = isLost(one) && !down.includes(one.to);
      return (isBlocked || isSubject(one)) && !news.some((other) => goesAlong(one, other));
    }
    const keys = new Set<string>();
    function fits(one: Transmission): boolean {
      const key = roundKey(one, told, ui, wordsOf);
      if (keys.size < MOST_ROUNDS) keys.add(key);
      return keys.has(key);
    }
    return roundsOf(
      chooseMessages(told, scenario, { isWanted, fits }),
      ui,
      wordsOf,
      isInSteps ? session : null,
    );
  };
}

/** The messages are in the order of their arrival. */
export function traceBefore(
  session: SessionView,
  seq: number,
  atUs: number,
  ui: Styled,
  events = MOST_EVENTS,
): Transmission[] {
  const first = Math.max(0, seq - events);
  const trace = finish(new TraceExcerpt(session, first, atUs).read(seq - first));
  const isShown = (one: Transmission) =>
    !isHidden(ui, one.from) && !isHidden(ui, one.to) && !(isHidden(ui, 'heartbeats') && one.isHeartbeat);
  return trace.messages.filter(isShown).sort((a, b) => (a.end?.seq ?? seq) - (b.end?.seq ?? seq));
}

/** A step is about its result: only a candidate's last attempt counts, a vote implies its request, and a crashed server explains its silence. */
function withoutSettledRequests(messages: readonly Transmission[], down: readonly string[]): Transmission[] {
  const votes = messages.filter((one) => isVote(one) && !asksAgain(one.to, one, messages));
  return messages.filter((one) => {
    if (isVote(one)) return votes.includes(one);
    if (!asksForVote(one)) return true;
    const isSettled = votes.some(
      ({ from, to }) => to === one.from && (from === one.to || down.includes(one.to)),
    );
    return !isSettled && !asksAgain(one.from, one, messages);
  });
}

export const goesAlong = (one: Link, other: Link): boolean => one.from === other.from && one.to === other.to;
export const isReverse = (one: Link, other: Link): boolean => one.from === other.to && one.to === other.from;
export const asksForVote = (message: Transmission): boolean => hasType(message, 'RequestVote', 'PreVote');

/** Whether a candidate asks for votes after a message, as its real election does after its pre-vote. */
export const asksAgain = (candidate: string, { sent }: Transmission, all: readonly Transmission[]): boolean =>
  all.some((later) => later.from === candidate && later.sent.atUs > sent.atUs && asksForVote(later));

/** A snapshot implies the rejected appends that led to it, and those that go on until it arrives. */
function withoutRejectedAppends(messages: readonly Transmission[]): Transmission[] {
  const snapshots = messages.filter((one) => hasType(one, 'InstallSnapshot'));
  const implied = messages
    .filter((one) => hasType(one, 'AppendEntriesReply') && isRefusal(one))
    .filter((one) => snapshots.some((snapshot) => isReverse(snapshot, one)))
    .flatMap((one) => [one, one.request]);
  return messages.filter((one) => !implied.includes(one));
}

/** The words of a message, and shorter ones if there are any. */
type Wording = (message: Transmission, ui: Styled) => { text: string; brief?: string };

/** With a session, they get their deciding values from it. */
export function roundsOf(
  messages: readonly Transmission[],
  ui: Styled,
  wording: Wording,
  session: SessionView | null,
): Round[] {
  const rounds = new Map<string, Round>();
  for (const message of messages) {
    const { from, to, sent, end } = message;
    const [term, kind] = [termOf(message), kindOf(message)];
    const { text: said, brief = said } = wording(message, ui);
    const text = isPassedOn(message, messages) ? labelOf(ui, 'forwards “#”', said) : said;
    const key = roundKey(message, messages, ui, wording);
    const round = rounds.get(key) ?? {
      text,
      brief: kind === 'refused' ? labelOf(ui, 'no') : brief,
      term,
      kind,
      links: [],
    };
    rounds.set(key, round);
    const fate = end === null ? 'flying' : end.event.type === 'Lost' ? 'lost' : 'arrived';
    const withValue = session ? textsWithValue(session, message, said, ui) : [];
    const link = round.links.find((one) => one.from === from && one.to === to);
    const id = 'message' in sent.event ? sent.event.message : -1;
    if (!link) round.links.push({ from, to, fate, withValue, message: { id, seq: sent.seq } });
    else if (fate !== 'flying') Object.assign(link, { fate, withValue });
  }
  return [...rounds.values()];
}

function roundKey(message: Transmission, all: readonly Transmission[], ui: Styled, wording: Wording): string {
  const { from, to, request, packet } = message;
  const texts = [wording(message, ui).text, request && wording(request, ui).text];
  return [texts, isPassedOn(message, all), termOf(message), isReply(packet) ? to : from].join();
}

/** Whether a follower passes on a client's request to the leader, or the leader's answer to the client. */
function isPassedOn(message: Transmission, all: readonly Transmission[]): boolean {
  const { packet, from } = message;
  if (packet.type === 'Forwarded') return !isReply(packet);
  const isItsAnswer = (one: Transmission) =>
    one.packet.type === 'Forwarded' && isReply(one.packet) && one.to === from && opOf(one) === opOf(message);
  return packet.type === 'Response' && all.some(isItsAnswer);
}

function kindOf(message: Transmission): Round['kind'] {
  if (hasType(message, 'InstallSnapshot')) return 'snapshot';
  if (isRefusal(message)) return 'refused';
  if (isVote(message)) return 'granted';
  return isReply(message.packet) ? 'reply' : 'request';
}

function wordsOf(message: Transmission, ui: Styled): { text: string } {
  return { text: messageText(ui, message) };
}
