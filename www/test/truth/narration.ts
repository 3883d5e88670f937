import { expect } from 'vitest';
import { editScenario, parseScenario, type Session, valueText } from '../../base/engine/engine.ts';
import { exceptions, isSameValue, type SettingName, settingValue } from '../../base/engine/settings.ts';
import { t } from '../../base/translations/t.ts';
import { censusOf } from '../../diagrams/cluster/islands.ts';
import { isBlocked } from '../../diagrams/cluster/partition-sides.ts';
import type { Frame, ServerFrame } from '../../generated/engine.ts';
import { duration, inWords, list } from '../../run/explain/format.ts';
import { outcome } from '../../run/explain/outcome.ts';
import { currentConfiguration, leaderOf } from '../../run/explain/quorum.ts';
import { rulesOffIn } from '../../run/explain/rules-off.ts';
import { settingName, valueWords } from '../../run/explain/setting-text.ts';
import type { NarrationStep } from '../../run/explain/steps.ts';
import { summary } from '../../run/explain/summary.ts';
import { switchLabel } from '../../run/explain/switch-labels.ts';
import { withSpaces } from '../../run/explain/violations.ts';
import { withoutCaptions } from '../../run/scenario/captions.ts';
import { SETTINGS } from '../../run/scenario/language.ts';
import { VALUE_FIELDS } from '../../run/scenario/slider-steps.ts';
import { longest } from '../../stage/state/narration.ts';
import { DEFEATS } from './defeats.ts';
import { canDecide } from './votes.ts';

type Removal = Extract<NarrationStep['claims'][number], { type: 'removed' }>;
type Claim = (frame: Frame, ...words: string[]) => boolean;

const names = (list = ''): string[] => list.split(/, | and /);
const server = (frame: Frame, id = ''): ServerFrame => {
  const found = frame.servers.find((one) => one.id === id);
  if (!found) throw new Error(`There is no ${id}.`);
  return found;
};
const client = (frame: Frame, id = '') => frame.clients.find((one) => one.id === id);
const each =
  (holds: (one: ServerFrame, ...words: string[]) => boolean): Claim =>
  (frame, ids, ...words) =>
    names(ids).every((id) => holds(server(frame, id), ...words));
/** A full disk can stop the server in the same moment. */
const isCandidate = each(
  ({ up, role, term }, inTerm) => !up || (role === 'candidate' && (!inTerm || term === Number(inTerm))),
);
const NUMBERS = Array.from({ length: 10 }, (_, n) => inWords(n));

/** Where an entry is in a log. The same command can be there several times. */
const placesOf = ({ log }: ServerFrame, entry = ''): number[] =>
  log.filter(({ text }) => text === entry).map(({ index }) => index);
const isCommittedOn = (one: ServerFrame, entry = ''): boolean =>
  placesOf(one, entry).some((index) => index <= one.commitIndex);
const isPending = (one: ServerFrame, entry = ''): boolean =>
  placesOf(one, entry).some((index) => index > one.commitIndex);
const isOnDisk = (one: ServerFrame, entry = ''): boolean =>
  placesOf(one, entry).some((index) => index <= one.syncedIndex);
const reachedBy = (frame: Frame, id: string): string[] =>
  frame.servers
    .filter((one) => one.up && !isBlocked(id, one.id, { ...frame, cuts: [] }))
    .map((one) => one.id);
const areServersApart = (frame: Frame): boolean =>
  frame.servers.some((a) => frame.servers.some((b) => isBlocked(a.id, b.id, { ...frame, cuts: [] })));
const isAsking: Claim = (frame, ids) =>
  names(ids).every((id) => client(frame, id)?.current ?? client(frame, id)?.last);

export const uncaptioned = (text: string) =>
  editScenario(text, { script: withoutCaptions(parseScenario(text).script) });

/** Whether a setting has the time or range that a sentence names, such as `150 ms to 1.9 s`. */
const isSetTo =
  (name: SettingName): Claim =>
  ({ settings }, time) => {
    const value = settingValue(settings, name);
    const ends = new Set(typeof value === 'object' ? [value.minUs, value.maxUs] : [Number(value)]);
    return [...ends].map(duration).join(' to ') === time;
  };

/** What each sentence claims about the cluster at the time of its step. */
const CLAIMS: readonly (readonly [RegExp, Claim])[] = [
  [/^\w+ servers start without a leader\./, ({ servers }) => servers.every(({ role }) => role !== 'leader')],
  [/^\w+ servers start\./, ({ protocol }) => protocol === 'twoPhaseCommit'],
  [/^(S\d) times out first and becomes a candidate in term (\d+)\./, isCandidate],
  [/^(.+) become candidates at the same time\./, isCandidate],
  [/(S\d) starts an election in term (\d+)\./, each(({ up, term }, inTerm) => !up || term >= Number(inTerm))],
  [/^(S\d) is a candidate in term (\d+) too\./, isCandidate],
  [
    /^(.+) votes? for (?:itself|themselves) and asks? the others\./,
    each(({ id, up, votedFor }) => !up || votedFor === id),
  ],
  [
    /^(.+) asks? first whether a majority would vote/,
    each(({ role, configuration }) => role === 'preCandidate' || configuration.voters.length === 1),
  ],
  [/^((?:S\d|, | and )+) votes? for (S\d)\./, each(({ votedFor }, candidate) => votedFor === candidate)],
  [
    /^(.+) refuses? to vote for (S\d)\./,
    // A server that has forgotten its term asks again for votes that it already had.
    (frame, ids, candidate) =>
      names(ids).every((id) => server(frame, id).votedFor !== candidate) ||
      frame.violations.some(({ property }) => property === 'MonotonicTerm'),
  ],
  [
    /^(S\d) wins term (\d+) with (\w+) of \w+ votes\./,
    each(
      ({ role, term, votes }, inTerm, count = '') =>
        role === 'leader' && term === Number(inTerm) && inWords(votes.length) === count,
    ),
  ],
  [/^(S\d) sends heartbeats/, each(({ role }) => role === 'leader')],
  [
    /^(S\d) (?:was removed, so it steps down and stops|stops, because its removal is committed)\./,
    each(({ up, removed }) => !up && removed === true),
  ],
  [/^(S\d) .*steps down\./, each(({ role }) => role !== 'leader')],
  [/^(C\d) asks S\d to/, isAsking],
  [/^(C.+) send requests\./, isAsking],
  [/^(C\d) finds the (?:leader|coordinator) S\d, and asks it to /, isAsking],
  [
    /^(C\d) finds no (?:leader|coordinator), so/,
    (frame, id = '') =>
      isAsking(frame, id) &&
      frame.servers.every((one) => !one.up || one.role !== 'leader' || isBlocked(id, one.id, frame)),
  ],
  [
    /^(S\d) wants to lead, but cannot win\./,
    (frame, id = '') => !canDecide(frame, reachedBy(frame, id), 'election'),
  ],
  [
    /^There is no stable leader\.|^The timeout is shorter than the heartbeat/,
    (frame) => longest(frame, 'election-timeout') < longest(frame, 'heartbeat'),
  ],
  [/^The timeout is shorter than the (.+) between heartbeats\./, isSetTo('heartbeat')],
  [
    /^The timeout expires before/,
    (frame) => longest(frame, 'election-timeout') < 2 * settingValue(frame.settings, 'latency').maxUs,
  ],
  [
    /^Servers often time out before an election can finish\./,
    ({ settings }) =>
      settingValue(settings, 'election-timeout').minUs < 2 * settingValue(settings, 'latency').maxUs,
  ],
  [
    /^With (.+) down, /,
    ({ regions = [], servers }, lost) =>
      lost.split(/, | and /).every((name) => {
        const members = regions.find((region) => region.name === name)?.members ?? [];
        return members.length > 0 && servers.every(({ id, up }) => !up || !members.includes(id));
      }),
  ],
  [/^No server is running\./, ({ servers }) => servers.every(({ up }) => !up)],
  [
    /^(?:Only|With .+ down, only) .+ (?:servers|new voters) (?:is|are) up: not a majority\.|^No side of the split has|^No server reaches a majority|^Nobody can be elected/,
    (frame) =>
      frame.servers.every(({ id, up, configuration: { voters, outgoing } }) => {
        // A spare in no group reaches both sides, but it does not relay their votes.
        const isVoter = [...voters, ...outgoing].includes(id);
        const isBetweenSides = frame.groups?.every((group) => !group.includes(id));
        return !up || (isBetweenSides && !isVoter) || !canDecide(frame, reachedBy(frame, id), 'election');
      }),
  ],
  [
    /^(?:There is|The majority has) no (?:working )?leader yet\./,
    (frame) =>
      frame.servers.every(
        ({ id, up, role }) => !up || role !== 'leader' || !canDecide(frame, reachedBy(frame, id), 'commit'),
      ),
  ],
  [
    /^(S\d) is the leader in term (\d+)\./,
    each(({ role, term }, inTerm) => role === 'leader' && term === Number(inTerm)),
  ],
  [
    /^(.+) still acts? as leader, but can commit nothing\./,
    (frame, ids) => names(ids).every((id) => !canDecide(frame, reachedBy(frame, id), 'commit')),
  ],
  [
    /^The rule “(.+)” is now (on|off)\./,
    (frame, label, state) =>
      [...rulesOffIn(frame)].some((rule) => switchLabel(rule) === label) === (state === 'off'),
  ],
  [
    /^(?:(S\d+)’s disk is|\d+ disks are) now slow\./,
    ({ settings }, id) =>
      exceptions(settings, 'fsync').some(
        ({ scope, value }) => scope === (id ?? scope) && value.minUs >= 100_000,
      ),
  ],
  ...SETTINGS.map(({ name, kind }): readonly [RegExp, Claim] => [
    new RegExp(`^(?:(S\\d+)’s )?${settingName(name)}(?: \\(.+\\))? is now (?!slow)(.+?)\\.(?: |$)`, 'i'),
    ({ settings }, id, said) =>
      settings.some((one) => {
        const value = valueText(VALUE_FIELDS[kind], one.value);
        const words = t(valueWords({ name, scopes: [], value }));
        return one.name === name && (!id || one.scope === id) && said?.split(',')[0] === words;
      }),
  ]),
  [/^(S\d) adds (.+) to its log/, each(isPending)],
  [/^(S\d) waits for a majority to confirm (.+)\./, each(isPending)],
  [/^(.+) ha(?:ve|s) (.+) too\./, each((one, entry) => placesOf(one, entry).length > 0)],
  [
    /^(S\d) cannot commit (.+?)(?: and \w+ more)?\./,
    each((one, entries) => names(entries).every((entry) => isPending(one, entry))),
  ],
  [
    /^(.+) (?:is|are) committed: (?:a majority has|an entry of the leader’s own term)/,
    (frame, entries) =>
      names(entries).every((entry) => {
        const holders = frame.servers.filter((one) => isOnDisk(one, entry)).map(({ id }) => id);
        return (
          canDecide(frame, holders, 'majority') && frame.servers.some((one) => isCommittedOn(one, entry))
        );
      }),
  ],
  [/^(S\d) commits (\S+) with/, each(isCommittedOn)],
  [
    /^(?:All \w+|Both) servers know that (.+) is committed\./,
    // A server that was removed has a snapshot instead of its log.
    ({ servers }, entry) => servers.every((one) => isCommittedOn(one, entry) || one.snapshot !== null),
  ],
  [
    /^(C\d) (?:has its answer|learns that \w+ writes have succeeded)/,
    (frame, id) => client(frame, id)?.last?.outcome === 'ok',
  ],
  [
    /^(C\d) reads \S+ and (?:gets (\S+)|finds no value)\./,
    (frame, id, value) => client(frame, id)?.last?.value === (value ?? null),
  ],
  [
    /^S\d (?:answer(?:s|ed) (\S+)|(?:finds|found) no \S+), but /,
    ({ clients }, value) => clients.some(({ last }) => last?.stale && last.value === (value ?? null)),
  ],
  [/^(C\d) stops waiting for \w+ answers?\./, (frame, id) => client(frame, id)?.last?.outcome === 'unknown'],
  [
    /^(C\d) learns that (?:it could not|its write has failed|\w+ writes have failed)/,
    (frame, id) => client(frame, id)?.last?.outcome === 'failed',
  ],
  [/^(.+) (?:crashed|lost power)\./, each(({ up }) => !up)],
  [/^(S\d)’s disk is full/, each(({ up }) => !up)],
  [/^(.+?)(?: lost power and)? restarted\./, each(({ up }) => up)],
  [/^(.+) becomes? a new cluster\./, each(({ configuration }) => !configuration.outgoing.length)],
  [/^(.+) gets? an empty disk\./, each(({ syncedIndex }) => syncedIndex === 0)],
  [/^(S\d) is paused\./, each(({ paused }) => paused)],
  [/^(S\d)’s machine freezes/, each(({ paused }) => paused)],
  [/^(.+) gets? an older copy of/, each(({ up }) => up)],
  [/^(S\d) resumed\./, each(({ paused }) => !paused)],
  [
    /^(.+) refuses? S\d’s message: (?:it lacks|they lack) entry (\d+)\./,
    each(({ lastIndex }, n) => lastIndex < Number(n)),
  ],
  [
    /^(.+) refuses? (S\d)’s message: (?:its|their) entry (\d+) is different\./,
    (frame, ids, sender, n) => {
      const termOn = (id?: string) => server(frame, id).log.find(({ index }) => index === Number(n))?.term;
      return names(ids).every((id) => termOn(id) !== undefined && termOn(id) !== termOn(sender));
    },
  ],
  ...DEFEATS,
  [/^With no leader,/, ({ servers }) => servers.every(({ role, paused }) => role !== 'leader' || paused)],
  [/^(S\d) is down, so/, each(({ up }) => !up)],
  [/^(S\d) is paused, so/, each(({ paused }) => paused)],
  [/^.+ can no longer reach/, ({ groups }) => groups !== null],
  [
    /^(.+) (?:is|are) now (\d+) ms from (.+)\./,
    ({ settings }, group, ms, others) =>
      names(group).every((a) =>
        names(others).every((b) =>
          [
            { from: a, to: b },
            { from: b, to: a },
          ].every((link) =>
            isSameValue(settingValue(settings, 'latency', link), {
              minUs: 1000 * Number(ms),
              maxUs: 1000 * Number(ms),
            }),
          ),
        ),
      ),
  ],
  [/^The network is healed\./, ({ groups, cuts }) => groups === null && cuts.length === 0],
  [
    /^The links? from (.+) (?:is|are) cut\./,
    ({ cuts }, links) => names(links).every((link) => isCut(cuts, link)),
  ],
  [
    /^The links? from (.+) works? again\./,
    ({ cuts }, links) => !names(links).some((link) => isCut(cuts, link)),
  ],
  [
    /^(C\d) will .+ after its earlier request\./,
    // The earlier request can end in the same microsecond.
    (frame, id) =>
      (client(frame, id)?.waiting ?? 0) > 0 || client(frame, id)?.last?.returnedUs === frame.atUs,
  ],
  [
    /^(C\d) is now (?:on the side of (.+)|between the sides)\./,
    ({ groups }, id = '', side) => {
      const own = groups?.find((group) => group.includes(id))?.filter((name) => name.startsWith('S'));
      return (own && (list(own) || 'no server')) === side;
    },
  ],
  [/^There (?:is|are) (a|\d) clients? now\./, ({ clients }, n) => clients.length === (Number(n) || 1)],
  [/^Servers now wait (.+) for a leader\./, isSetTo('election-timeout')],
  [/^(?:A leader now sends a heartbeat every|Heartbeat:) (.+)\./, isSetTo('heartbeat')],
  [/^(?:A message now takes|Latency:) (.+)\./, isSetTo('latency')],
  [/^Nobody has won term \d+, so (.+) become candidates together\./, isCandidate],
  [/^The network is split:/, (frame) => areServersApart(frame)],
  [/^No partition separates the servers\./, (frame) => !areServersApart(frame)],
  [
    /^The partition separates only (.+) from (.+)\./,
    (frame, clients, servers) =>
      !areServersApart(frame) &&
      names(clients).every((a) => names(servers).every((b) => isBlocked(a, b, frame))),
  ],
  [
    /^(S\d) reaches only (\w+) of \w+ .+, so it cannot commit (.+)\./,
    (frame, id = '', count, entry) => {
      const { up, role, configuration } = server(frame, id);
      const reached = configuration.voters.filter(
        (one) => server(frame, one).up && !isBlocked(id, one, frame),
      );
      const isFew = 2 * reached.length <= configuration.voters.length || configuration.outgoing.length > 0;
      return (
        up &&
        role === 'leader' &&
        isPending(server(frame, id), entry) &&
        inWords(reached.length) === count &&
        isFew
      );
    },
  ],
  [
    /^This violates (.+)\./,
    ({ violations }, property) => violations.some((one) => withSpaces(one.property) === property),
  ],
  [/no longer linearizable/, ({ linearizable }) => linearizable.verdict === 'no'],
  [/^(.+) votes? no\./, each(({ twoPhase }) => twoPhase?.prepared.length === 1)], // another transaction has the lock
  [/^(.+) votes? yes\./, each(({ twoPhase }) => twoPhase?.prepared.length === 1)],
  [/^(.+) (?:is|are) blocked/, each(({ twoPhase }) => twoPhase?.prepared[0]?.blocked === true)],
  [
    /^(.+) (?:is a learner|are learners), and cannot vote/,
    ({ servers }, names = '') =>
      servers.some(({ configuration }) =>
        names.match(/S\d+/g)?.every((id) => configuration.learners.includes(id)),
      ),
  ],
];

const isCut = (cuts: Frame['cuts'], link: string): boolean =>
  cuts.some(({ from, to }) => `${from} to ${to}` === link);

/** Sentences about something that passes and leaves no trace in the state. */
const PASSING =
  /to match the leader’s log|One election after another|one request after another|from term|tries? |settings? changed|was lost|A command |The network (holds back|now delivers)|duplicated|ignores|disk stalls|clock jumped|clock is behind|is backed up|missed|vote on|All have voted|aborts|has to wait|cancels the transfer|refuses to change|is told to|the log, but cannot vote|begins to remove|The change to|The voters are/;

const isLarger = (part = '', of = ''): boolean =>
  NUMBERS.indexOf(part.toLowerCase()) > NUMBERS.indexOf(of) / 2;
const hasRuleOff: Claim = (frame) => rulesOffIn(frame).size > 0;
/** The sides whose islands say that they have a majority. */
const majoritySides = (frame: Frame) =>
  (frame.groups ?? []).filter(
    (group) => group.some((name) => name.startsWith('S')) && !censusOf(group, frame).isMinority,
  );
const sidesWithMajority = (frame: Frame): number => majoritySides(frame).length;

/** Reasons and consequences that leave no trace in the state. */
const PASSING_ASIDES =
  /lacks entries|in a later term|more up to date|^S\d reaches only .+ (servers|voters)\.$|never committed|waits until a majority|^A server (votes|whose)|so similar|will be written|is waiting for acknowledgements|not committed yet|is on only|^Each |coordinates all|without asking|answers? C|has answered C|look dashed until|may still be|^They |believes the leader is alive|even without|told the others|locked|^A single no|votes are missing|rely on copies|disk has lied|did not wait|was wiped|older copy|older backup|^A client was told|from its own copy|^Any server may answer|voted no|no decision/;

/** What each second sentence claims. */
const ASIDES: readonly (readonly [RegExp, Claim])[] = [
  [/^(S\d) is not a voter\./, (frame, id = '') => !currentConfiguration(frame).voters.includes(id)],
  [
    /^They are not voters\./,
    (frame) => currentConfiguration(frame).voters.length <= frame.servers.length - 2,
  ],
  [
    /snapshot records the change\./,
    ({ servers }) =>
      servers.some(
        ({ id, snapshot, configuration }) => snapshot !== null && !configuration.voters.includes(id),
      ),
  ],
  [/^(S\d) retries from an earlier entry\./, each(({ up, role }) => up && role === 'leader')],
  [/^Copies have already left\./, ({ messages }) => messages.some(({ entries }) => entries > 0)],
  [/^But there is no leader to accept it\./, (frame) => leaderOf(frame) === undefined],
  [
    /^But (S\d) is not the leader\./,
    (frame, id = '') => server(frame, id).role !== 'leader' || !server(frame, id).up,
  ],
  [/^(\w+) of (\w+) are a majority\./, (_, part, of) => isLarger(part, of)],
  [/(\w+) of (\w+) (?:servers are|(?:is|are) left:) still a majority\./, (_, part, of) => isLarger(part, of)],
  [/^(S\d) was the leader\./, each(({ up }) => !up)],
  [/^(S\d) has already voted/, each(({ votedFor }) => votedFor !== null)],
  [
    /^(S\d) .+ (S\d) has replaced it\./,
    (frame, old = '', successor = '') => server(frame, successor).term > server(frame, old).term,
  ],
  [/^(S\d) is cut off from the leader (S\d)/, (frame, id = '', leader = '') => isBlocked(id, leader, frame)],
  [/^(.+) still thinks? (?:it is|they are) leader/, each(({ role }) => role === 'leader')],
  [/^(?:No majority: )?a rule is off\./i, hasRuleOff],
  [
    /^Only .+ left: no majority\./,
    (frame) => {
      const left = frame.servers.filter(({ up }) => up).map(({ id }) => id);
      return !canDecide(frame, left, 'majority');
    },
  ],
  [
    /^Fsync time: (.+)\./,
    // The sentence keeps the unit of the scenario's text, also for a long time such as 60000 ms.
    ({ settings }, time) =>
      exceptions(settings, 'fsync').some(({ value }) => time === `${value.minUs / 1000} ms`),
  ],
  [/^(S\d) waits for its own disk\./, each(({ syncedIndex, lastIndex }) => syncedIndex < lastIndex)],
  [/^Round trip: /, ({ settings }) => settings.some(({ name, scope }) => name === 'latency' && scope)],
  [
    / (?:left:|new voters are) still a majority\./,
    (frame) =>
      canDecide(
        frame,
        frame.servers.filter(({ up }) => up).map(({ id }) => id),
        'majority',
      ),
  ],
  [
    /^The leader has no majority\./,
    (frame) => {
      const side = frame.groups?.find((group) => group.includes(leaderOf(frame)?.id ?? ''));
      return side !== undefined && !majoritySides(frame).includes(side);
    },
  ],
  [
    /^(S\d) leads the majority\./,
    (frame, id = '') => {
      const reached = frame.servers.filter((one) => one.up && !isBlocked(id, one.id, frame));
      return (
        leaderOf(frame)?.id === id &&
        canDecide(
          frame,
          reached.map((one) => one.id),
          'commit',
        )
      );
    },
  ],
  [
    /^All \w+ servers have the same log\./,
    ({ servers }) =>
      new Set(servers.map(({ lastIndex, log }) => `${lastIndex} ${log.at(-1)?.term}`)).size === 1,
  ],
  [
    /^(.+) (?:is|are) between the two sides\./,
    ({ groups }, ids) => names(ids).every((id) => groups?.flat().includes(id) === false),
  ],
  [/^One side has a majority\./, (frame) => sidesWithMajority(frame) === 1],
  [/^Each side has a majority\./, (frame) => sidesWithMajority(frame) === 2],
  [/^Neither side has a majority\./, (frame) => sidesWithMajority(frame) === 0],
];

function checkAside(frame: Frame, aside: string): void {
  const claims = [...ASIDES, ...CLAIMS].flatMap(([pattern, holds]) => {
    const found = aside.match(pattern);
    return found ? [holds(frame, ...found.slice(1))] : [];
  });
  expect(
    claims.length > 0 || PASSING_ASIDES.test(aside) || PASSING.test(aside),
    `no test for "${aside}"`,
  ).toBe(true);
  expect(claims, `${aside} (${frame.atUs} µs)`).not.toContain(false);
}

/** Checks what the stage would say if it stood still here. The summary has a test of its own. */
function checkOutcome(frame: Frame): void {
  const { text, aside } = outcome(frame);
  if (text !== summary(frame)) checkAside(frame, text);
  if (aside !== null) checkAside(frame, aside);
}

/** The servers had these entries shortly before, and have them no longer. */
function checkRemoval(session: Session, atUs: number, { names, entries }: Removal): void {
  const holders = (us: number) => {
    session.seek(us);
    const frame = session.frame(1, 1000);
    const has = (id: string) =>
      entries.some((gone) =>
        server(frame, id).log.some(({ index, term }) => index === gone.index && term === gone.term),
      );
    return names.filter(has);
  };
  expect(holders(atUs)).toEqual([]);
  expect(holders(atUs - 1)).not.toEqual([]);
}

/** Checks the sentences of each step against the cluster at its time. */
export function checkSteps(session: Session, steps: readonly NarrationStep[]): void {
  for (const step of steps) {
    session.seek(step.atUs);
    const frame = session.frame(1, 1000);
    checkOutcome(session.frame(0, 8));
    const claims = CLAIMS.flatMap(([pattern, holds]) => {
      const found = step.text.match(pattern);
      return found ? [holds(frame, ...found.slice(1))] : [];
    });
    expect(claims.length > 0 || PASSING.test(step.text), `no test for "${step.text}"`).toBe(true);
    expect(claims, `${step.text} (${step.atUs} µs)`).not.toContain(false);
    for (const claim of step.claims) if (claim.type === 'removed') checkRemoval(session, step.atUs, claim);
    // "It" is the server or client of the first sentence.
    const name = /[SC]\d/.exec(step.text)?.[0] ?? 'It';
    if (step.aside !== null) checkAside(frame, step.aside.replace(/^It\b/, name));
  }
}
