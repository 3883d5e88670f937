// Parses and checks the conditions that end the steps of a lesson. They are checked at the playhead.
// The engine judges the expectations of the scenario language. This file has what lessons add: lessons/README.md lists it.

import { commandText, type Session } from '../../base/engine/engine.ts';
import { settingValue } from '../../base/engine/settings.ts';
import type { Frame, ServerFrame } from '../../generated/engine.ts';
import { EXPECTATIONS } from '../../generated/language.ts';
import { hasMajority } from '../explain/quorum.ts';
import { type ServerNames, withServerIds } from '../scenario/server-names.ts';
import { hasContent } from './lines.ts';
import type { ReaderMove } from './move.ts';
import type { Since } from './since.ts';

/** The data that a condition is checked against. */
export interface ConditionContext {
  readonly session: Pick<Session, 'holds'>;
  /** The state at the playhead, with the logs from their first entry. */
  readonly frame: Frame;
  /** The state in which the step began. */
  readonly start: Frame;
  /** What has happened since then. */
  readonly since: Since;
  /** The reader's latest command, for the conditions of `explain`. */
  readonly move?: ReaderMove;
}

export type Condition = (context: ConditionContext) => boolean;

interface Needs {
  /** Whether the condition depends on log entries. The logs are left out otherwise, because they are slow to fetch. */
  readonly needsLogs: boolean;
  /** Whether it may read `since`. */
  readonly needsEvents: boolean;
  /** Whether the condition reads a part of the frame that changes between events. */
  readonly needsClock: boolean;
}

export interface ParsedCondition extends Needs {
  readonly holds: Condition;
}

interface Clause<Test = Condition> extends Partial<Needs> {
  readonly holds: Test;
}

type Words = readonly string[];
type Parser<Test> = (words: Words) => Test;
/** The definition of a keyword: the parser of its arguments, and its needs if it has any. */
type Row<Test> = Parser<Test> | (Partial<Needs> & { readonly parse: Parser<Test> });
type ServerCondition = (server: ServerFrame, frame: Frame) => boolean;
type FrameCondition = (frame: Frame) => boolean;

/** Parses a count: `3` means exactly three, `3+` means three or more. */
export function parseCount(word: string | undefined): (n: number) => boolean {
  if (!/^\d+\+?$/.test(word ?? ''))
    throw new Error(`expected a number such as 3 or 3+, found "${word ?? ''}"`);
  const wanted = Number.parseInt(word ?? '', 10);
  return word?.endsWith('+') ? (n) => n >= wanted : (n) => n === wanted;
}

export function parseTime(word = ''): number {
  if (!/^\d+ms$/.test(word)) throw new Error(`expected a time such as 600ms, found "${word}"`);
  return Number.parseInt(word, 10) * 1000;
}

const numberOf = (of: (server: ServerFrame, frame: Frame) => number | undefined) => (words: Words) => {
  const fits = parseCount(words[0]);
  return (server: ServerFrame, frame: Frame) => fits(of(server, frame) ?? Number.NaN);
};

const countOf = (of: (frame: Frame) => readonly ServerFrame[]) => (words: Words) => {
  const fits = parseCount(words[0]);
  return (frame: Frame) => fits(of(frame).length);
};

const leadersOf = ({ servers }: Frame): ServerFrame[] =>
  servers.filter(({ up, role }) => up && role === 'leader').sort((a, b) => b.term - a.term);

const latestTerm = ({ servers }: Frame): number => Math.max(...servers.map(({ term }) => term));

const hasPair = (server: ServerFrame, pair: string | null | undefined): boolean =>
  server.state.some(({ key, value }) => `${key}=${value}` === pair);

/** The conditions on a server. Unlike the expectations of the same names, `term` and `committed` can ask for at least a number. */
const SERVER_CONDITIONS: Readonly<Record<string, Row<ServerCondition>>> = {
  term: numberOf((server) => server.term),
  committed: numberOf((server) => server.commitIndex),
  entries: numberOf((server) => server.lastIndex),
  synced: numberOf((server) => server.syncedIndex),
  snapshot: numberOf((server) => server.snapshot?.lastIndex ?? 0),
  next: numberOf((one, frame) => leadersOf(frame)[0]?.progress.find((to) => to.server === one.id)?.nextIndex),
  entry: {
    needsLogs: true,
    parse: (words) => (server) => server.log.some((entry) => hasContent(entry, words.join(' '))),
  },
  voters: (words) => (server) => server.configuration.voters.join(' ') === words.join(' '),
  voter: () => (server, frame) => frame.configuration.voters.includes(server.id),
  learner: () => (server, frame) => frame.configuration.learners.includes(server.id),
  down: () => (server) => !server.up,
  up: () => (server) => server.up,
  lease: { needsClock: true, parse: () => (server) => (server.leaseLeft ?? 0) > 0 },
  unlocked: () => (server) => server.twoPhase?.prepared.length === 0,
};

/** The conditions on the whole cluster and the run. */
const GLOBAL_CONDITIONS: Readonly<Record<string, Row<FrameCondition>>> = {
  leaders: countOf(leadersOf),
  crashed: countOf((frame) => frame.servers.filter((server) => !server.up)),
  'leader-has-majority': () => (frame) => leadersOf(frame).some(({ id }) => hasMajority(frame, id)),
  // A deposed leader cannot commit, a new one soon will.
  uncommitted: () => (frame) =>
    leadersOf(frame)
      .slice(-1)
      .some((one) => one.lastIndex > one.commitIndex),
  'deposed-lease': { needsClock: true, parse: () => (frame) => (leadersOf(frame)[1]?.leaseLeft ?? 0) > 0 },
  'deposed-stale': () => (frame) => {
    const [latest, deposed] = leadersOf(frame);
    return latest?.state.some(({ key, value }) => deposed && !hasPair(deposed, `${key}=${value}`)) ?? false;
  },
  split: () => (frame) => frame.groups !== null,
  whole: () => (frame) => frame.groups === null && frame.cuts.length === 0,
  setting: (words) => (frame) =>
    frame.settings.some(
      (setting) =>
        // A lesson writes a setting as a scenario does, without the word `set`.
        commandText({ type: 'set', setting }) ===
        (setting.name === 'rule' ? words : ['set', ...words]).join(' '),
    ),
  at: {
    needsClock: true,
    parse: (words) => {
      const wanted = parseTime(words[0]);
      return (frame) => frame.atUs >= wanted;
    },
  },
  'equal-timeouts': () => (frame) => {
    const { minUs, maxUs } = settingValue(frame.settings, 'election-timeout');
    return minUs === maxUs;
  },
};

/** The conditions on what has changed since the step began. A reader can meet them with any key, value or server. */
const CONDITIONS_SINCE: Readonly<Record<string, Row<Condition>>> = {
  seen: (words) => (context) => context.since.names.has(words.join(' ').replace(' on ', ' ')),
  did: (words) => {
    if (words.length === 0) throw new Error('expected words of a command, such as "did crash"');
    return ({ move }) => {
      const line = move ? commandText(move.command).split(' ') : [];
      return words.every((word) => line.includes(word));
    };
  },
  succeeded: () => (context) => context.move?.hasSucceeded ?? false,
  written: ([how, amount]) => {
    const succeeded = ({ since }: ConditionContext) => since.writes.filter(({ outcome }) => outcome === 'Ok');
    if (how === undefined) return (context) => succeeded(context).length > 0;
    if (how === 'without') {
      const fits = parseCount(amount);
      return (context) => succeeded(context).some(({ unavailable }) => fits(unavailable));
    }
    if (how !== 'within') throw new Error(`expected "without" or "within", found "${how}"`);
    const longest = parseTime(amount);
    return (context) => succeeded(context).some(({ tookUs }) => tookUs <= longest);
  },
  unavailable: ([n]) => {
    const fits = parseCount(n);
    return ({ since }) => fits(since.unavailable());
  },
  removed: ([index, on, id]) => {
    if (!/^\d+$/.test(index ?? '') || on !== 'on') throw new Error('expected "removed INDEX on SERVER"');
    return ({ since }) =>
      since.removals.some(
        ({ server, from, through }) => server === id && from <= Number(index) && Number(index) <= through,
      );
  },
  'gave-up': () => (context) => context.since.writes.some((write) => write.outcome === 'Unknown'),
  'lost-write': {
    needsLogs: true,
    parse:
      () =>
      ({ frame, since }) => {
        const isSomewhere = (wanted: string) =>
          frame.servers.some(
            (one) => hasPair(one, wanted) || one.log.some((entry) => hasContent(entry, wanted)),
          );
        return since.writes.some(
          ({ outcome, pair }) => outcome === 'Ok' && pair !== null && !isSomewhere(pair),
        );
      },
  },
  'stored-unknown':
    () =>
    ({ frame, start, since }) => {
      const stored = ({ servers }: Frame, pair: string | null) => servers.some((one) => hasPair(one, pair));
      return since.writes.some(
        ({ outcome, pair }) => outcome === 'Unknown' && stored(frame, pair) && !stored(start, pair),
      );
    },
  'new-leader': ([terms = '1+']) => {
    const fits = parseCount(terms);
    return ({ frame, start }) => leadersOf(frame).some(({ term }) => fits(term - latestTerm(start)));
  },
  'failed-elections': ([terms]) => {
    const fits = parseCount(terms);
    // The picture shows a candidate's own vote only when it is on disk.
    const lacksOwnVote = ({ up, role, votes }: ServerFrame) =>
      up && role === 'candidate' && votes.length === 0;
    return ({ frame, since }) =>
      leadersOf(frame).length === 0 &&
      !frame.servers.some(lacksOwnVote) &&
      fits(latestTerm(frame) - since.leaderTerm - 1);
  },
  undisturbed:
    () =>
    ({ frame, since }) =>
      leadersOf(frame).some(({ id, term }) =>
        frame.servers.some(
          (one) =>
            one.role === 'follower' &&
            one.leader === id &&
            one.term === term &&
            since.preVoteTerms.get(one.id) === term,
        ),
      ),
  'new-voter':
    () =>
    ({ frame, start, since }) => {
      const before = leadersOf(start)[0]?.configuration.voters ?? [];
      return leadersOf(frame).some(
        ({ configuration: { voters, outgoing }, commitIndex }) =>
          outgoing.length === 0 &&
          commitIndex >= since.configurationIndex &&
          voters.some((id) => !before.includes(id)),
      );
    },
};

/** A condition on a client: that it waits for a reply, or that it is idle and its last operation had this result. */
const clientCondition =
  (id: string, result: string): Condition =>
  ({ frame, session }) =>
    frame.clients.some((client) => client.id === id && client.current !== null)
      ? result === 'waiting'
      : session.holds(`${id} ${result}`);

/** Parses a condition: one or more clauses joined by `and`. Throws an error message if it is wrong. */
export function parseCondition(text: string, names: ServerNames = []): ParsedCondition {
  const clauses = text.split(' and ').map((clause) => parseClause(withIds(clause, names)));
  return {
    holds: (context) => clauses.every(({ holds }) => holds(context)),
    needsLogs: clauses.some((clause) => clause.needsLogs),
    needsEvents: clauses.some((clause) => clause.needsEvents),
    needsClock: clauses.some((clause) => clause.needsClock),
  };
}

/** Only the words after `on` or `voters` are servers. The engine reads the names in expectations itself. */
const withIds = (clause: string, names: ServerNames): string =>
  clause.replace(/(?<=(?:^| )(?:on|voters) ).*/, (servers) => withServerIds(servers, names));

function parseClause(text: string): Clause {
  const words = text.trim().split(/ +/);
  if (words[0] === 'not') {
    const clause = parseClause(words.slice(1).join(' '));
    return { ...clause, holds: (context) => !clause.holds(context) };
  }
  const isSome = words[0] === 'some';
  const [name = '', ...args] = isSome ? words.slice(1) : words;
  if (/^C\d$/.test(name)) return { holds: clientCondition(name, args.join(' ')) };
  const ofFrame = isSome ? undefined : parseRow(GLOBAL_CONDITIONS[name], args);
  if (ofFrame) return { ...ofFrame, holds: ({ frame }) => ofFrame.holds(frame) };
  const sinceStart = isSome ? undefined : parseRow(CONDITIONS_SINCE[name], args);
  if (sinceStart) return { ...sinceStart, needsEvents: true };
  const on = args.indexOf('on');
  const ids = on < 0 ? null : args.slice(on + 1);
  const values = on < 0 ? args : args.slice(0, on);
  const isFate = name === 'entry' && /^\d+$/.test(values[0] ?? ''); // such as `entry 2 safe`
  const own = isFate ? undefined : parseRow(SERVER_CONDITIONS[name], values);
  const expectation = [name, ...values].join(' ');
  if (!own && !EXPECTATIONS.some((word) => word === name)) throw new Error(`there is no condition "${name}"`);
  if (!own && !isSome && ids === null) return { holds: ({ session }) => session.holds(expectation) };
  const holds: Condition = ({ frame, session }) => {
    const servers = frame.servers.filter(({ id, up }) => (ids ? ids.includes(id) : up || name === 'down'));
    const holdsOn = (server: ServerFrame) =>
      own?.holds(server, frame) ?? session.holds(`${expectation} on ${server.id}`);
    // The condition must hold for at least one server. If all are down, "entries 0" does not hold.
    return isSome ? servers.some(holdsOn) : servers.length > 0 && servers.every(holdsOn);
  };
  return { ...own, holds };
}

function parseRow<Test>(row: Row<Test> | undefined, words: Words): Clause<Test> | undefined {
  if (row === undefined) return undefined;
  if (typeof row === 'function') return { holds: row(words) };
  const { parse, ...needs } = row;
  return { ...needs, holds: parse(words) };
}
