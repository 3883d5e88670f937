// Checks the English sentences about rules, with their values, against the raw events of a trace. It shares no code with the page, and
// takes no reason from the engine's notes: it works each one out from the logs, terms and messages.

import type { Event, Message, Packet, TraceEvent } from '../../generated/engine.ts';
import { isMajority, TracedCluster, type TracedServer, voterLists } from './traced-cluster.ts';

/** A rule must apply at an event between the two times. One about something that waits must apply at the second time. */
export interface StatedRule {
  readonly text: string;
  readonly fromUs: number;
  readonly toUs: number;
  /** The sentence that it explains, unless an author wrote that. */
  readonly explains?: string;
}

class Witness {
  readonly cluster = new TracedCluster();
  /** As `server term candidate`. */
  readonly votes = new Set<string>();
  /** The reads that each server has received and not answered, with its term then. */
  readonly reads = new Map<string, { server: number; term: number; mode: string }>();
  /** The highest index that each server's snapshots cover. */
  readonly compacted = new Map<number, number>();
  /** The configuration of each server when the step that it is in began. */
  readonly configurations = new Map<number, TracedServer['configuration']>();
  /** The term that each server led when that step began. */
  readonly led = new Map<number, number | null>();
  /** As `index term`. With a rule off, two entries can be committed at one index. */
  readonly committed = new Set<string>();
  /** As `candidate term voter`: the votes that have reached their candidates. */
  readonly receivedVotes = new Set<string>();
  /** As `candidate term voter`: the requests for votes that have arrived. */
  readonly asked = new Set<string>();
  readonly wonTerms = new Set<number>();
  /** The highest index that each follower has acknowledged to a leader, by `leader term follower`. */
  readonly acknowledged = new Map<string, number>();
  /** The read indexes that each follower has received. */
  readonly readIndexes = new Map<number, Set<number>>();
  /** The highest index that each server has applied since it started. */
  readonly applied = new Map<number, number>();
  /** The forwarded writes that have reached a server. */
  readonly forwardedOps = new Set<number>();
  readonly #events: readonly TraceEvent[];

  constructor(events: readonly TraceEvent[]) {
    this.#events = events;
  }

  sending(cause: number | null): TraceEvent | null {
    const earlier = this.#events[cause ?? -1];
    if (earlier?.event.type === 'Sent') return earlier;
    const isCopy = earlier?.event.type === 'Delivered' || earlier?.event.type === 'Duplicated';
    return isCopy ? this.sending(earlier.cause) : null;
  }

  packet(cause: number | null): Packet | null {
    const event = this.sending(cause)?.event;
    return event?.type === 'Sent' ? event.packet : null;
  }

  isCommitted({ log }: TracedServer, index: number): boolean {
    return this.committed.has(`${index} ${log[index - 1]?.term}`);
  }

  eventAt(seq: number | null): Event | undefined {
    return this.#events[seq ?? -1]?.event;
  }

  #followRoles(event: Event): void {
    if (event.type === 'Noted' && event.note.type === 'Became' && event.note.role === 'leader')
      this.wonTerms.add(event.note.term);
    if (event.type === 'Applied') this.applied.set(event.server, event.index);
    if (event.type === 'Restored') this.applied.set(event.server, event.through);
    if (event.type === 'Restarted') this.applied.delete(event.server);
  }

  #followArrival(packet: Packet | null): void {
    if (packet?.type === 'Forwarded' && packet.packet.type === 'Request')
      this.forwardedOps.add(packet.packet.op);
    if (packet?.type !== 'Raft') return;
    const { from, to, term, body } = packet.message;
    if (body.type === 'RequestVote') this.asked.add(`${from} ${term} ${to}`);
    if (body.type === 'RequestVoteReply' && body.granted) this.receivedVotes.add(`${to} ${term} ${from}`);
    if (body.type === 'AppendEntriesReply' && body.success) {
      const key = `${to} ${term} ${from}`;
      this.acknowledged.set(key, Math.max(body.index, this.acknowledged.get(key) ?? 0));
    }
    if (body.type === 'ReadIndexReply' && body.index !== null)
      this.readIndexes.set(to, (this.readIndexes.get(to) ?? new Set<number>()).add(body.index));
  }

  apply(traceEvent: TraceEvent): void {
    const { event, cause } = traceEvent;
    if (event.type === 'Delivered' || event.type === 'Synced' || event.type === 'TimerFired')
      for (const { id, configuration, role, term } of this.cluster.servers) {
        this.configurations.set(id, configuration);
        this.led.set(id, role === 'leader' ? term : null);
      }
    this.cluster.apply(traceEvent);
    this.#followRoles(event);
    this.#followArrival(event.type === 'Delivered' ? this.packet(cause) : null);
    if (event.type === 'Committed')
      for (const [i, { term }] of this.cluster.server(event.server).log.slice(0, event.through).entries())
        this.committed.add(`${i + 1} ${term}`);
    if ('write' in event) {
      const { hardState, snapshot } = event.write;
      if (hardState) this.votes.add(`${event.server} ${hardState.term} ${hardState.votedFor}`);
      if (snapshot) this.compacted.set(event.server, snapshot.lastIndex);
    }
    const arrived = event.type === 'Delivered' ? this.packet(cause) : null;
    if (arrived?.type === 'Query') {
      const { to: server, op, mode } = arrived;
      this.reads.set(`${server} ${op}`, { server, term: this.cluster.server(server).term, mode });
    }
    if (arrived?.type === 'Raft' && arrived.message.body.type === 'ReadIndex') {
      const { to: server, from, body } = arrived.message;
      const { term } = this.cluster.server(server);
      this.reads.set(`${server} ${from}.${body.id}`, { server, term, mode: 'read-index' });
    }
    const sent = event.type === 'Sent' && event.packet.type === 'Raft' ? event.packet.message : null;
    if (sent?.body.type === 'ReadIndexReply') this.reads.delete(`${sent.from} ${sent.to}.${sent.body.id}`);
    if (event.type === 'Sent' && event.packet.type === 'Response')
      this.reads.delete(`${event.packet.from} ${event.packet.op}`);
  }
}

/** The state just before an event. `event` is `null` at the end of the stated time. */
interface Scene {
  readonly witness: Witness;
  readonly event: Event | null;
  /** What has caused the event. */
  readonly cause: Event | undefined;
  readonly packet: Packet | null;
  readonly message: Message | null;
  /** The numbers in the sentence, in order, including those of servers. The name of a write has none. */
  readonly n: readonly number[];
  readonly text: string;
  readonly explains: string;
  server(position: number): TracedServer;
}

type Check = (scene: Scene) => boolean;

const same = (a: readonly unknown[], b: readonly unknown[]): boolean => String(a) === String(b);
const lastTerm = ({ log }: TracedServer): number => log.at(-1)?.term ?? 0;
const majorities = (configuration: TracedServer['configuration']): number[] =>
  voterLists(configuration).flatMap(({ length }) => [Math.floor(length / 2) + 1, length]);

function noted({ event }: Scene, ...types: string[]): number | null {
  return event?.type === 'Noted' && types.includes(event.note.type) ? event.server : null;
}

/** `values` gets the refusing server and the request. It returns the numbers that the sentence must have, or `false`. */
const refusal =
  (
    types: string,
    values: (server: TracedServer, request: Message, scene: Scene) => number[] | false,
  ): Check =>
  (scene) => {
    const id = noted(scene, ...types.split(' '));
    const right = id && scene.message && values(scene.witness.cluster.server(id), scene.message, scene);
    return Boolean(right && same(right, scene.n));
  };

function behind(voter: TracedServer, { from, body }: Message, { text }: Scene): number[] | false {
  if (!('lastLogIndex' in body)) return false;
  const { lastLogIndex: index, lastLogTerm: term } = body;
  if (text.includes('has none')) return index === 0 && voter.log.length > 0 && [voter.id, from];
  if (!text.includes('both logs')) return lastTerm(voter) > term && [voter.id, lastTerm(voter), from, term];
  return (
    lastTerm(voter) === term && voter.log.length > index && [term, voter.id, voter.log.length, from, index]
  );
}

function hearsLeader(voter: TracedServer, { body }: Message, { text }: Scene): number[] | false {
  if (text.includes('PreVote') !== (body.type === 'PreVote')) return false;
  if (text.includes('leader itself')) return voter.role === 'leader' && [voter.id];
  if (text.includes('may have heard')) return voter.follows === 0 && [voter.id];
  return [voter.id, voter.follows];
}

function mismatch({ id, log }: TracedServer, { from, body }: Message, { text }: Scene): number[] | false {
  if (body.type !== 'AppendEntries') return false;
  const { prevLogIndex: index, prevLogTerm: term } = body;
  const own = log[index - 1]?.term;
  if (text.includes('does not have')) return own === undefined && [from, index, id];
  return own !== undefined && own !== term && [index, own, id, term, from];
}

function conflict(server: TracedServer, { from, body }: Message, { witness, text }: Scene): number[] | false {
  const { id, log } = server;
  if (body.type !== 'AppendEntries') return false;
  for (const [i, { term }] of body.entries.entries()) {
    const index = body.prevLogIndex + i + 1;
    const own = log[index - 1]?.term;
    if (own === undefined || own === term) continue;
    if (text.includes('was not committed') && witness.isCommitted(server, index)) return false;
    return [index, own, id, term, from, id];
  }
  return false;
}

/** The positions in a log of the entries that the sentence names, as `x=1` or as `entry 2`. */
function namedIn({ log }: TracedServer, name: string): number[] {
  const index = /^entry (\d+)$/.exec(name)?.[1];
  if (index) return log[Number(index) - 1] ? [Number(index)] : [];
  const ending = name.startsWith('del ') ? ` ${name}` : ` put ${name}`;
  // The trace does not have an author's words for a write.
  return log.flatMap(({ command }, i) => (name.startsWith('“') || command.endsWith(ending) ? i + 1 : []));
}

const NAME = /“.*”|del [\w.-]+|[\w.-]+=[^\s,]*[^\s,.]/;
const nameIn = (text: string): string => NAME.exec(text)?.[0] ?? /entry \d+/.exec(text)?.[0] ?? '';
/** Without the number of `entry 2`, if that is the name. */
const numbersBeside = (text: string): number[] => numbersIn(text.replace(nameIn(text), ''));
const numbersIn = (text: string): number[] => (text.match(/\d+/g) ?? []).map(Number);

const holdersOf = ({ cluster }: Witness, leader: TracedServer, index: number): number[] =>
  cluster.servers.flatMap(({ id, log }) => (log[index - 1]?.term === leader.log[index - 1]?.term ? id : []));

/** A leader's commit of an entry of its own term, which a majority has. */
function commitOf({ event, witness }: Scene): { leader: TracedServer; through: number } | null {
  if (event?.type !== 'Committed') return null;
  const { server, through } = event;
  const leader = witness.cluster.server(server);
  if (witness.isCommitted(leader, through)) return null;
  const holders = holdersOf(witness, leader, through);
  const configuration = witness.configurations.get(server) ?? leader.configuration;
  const isSound = isMajority(configuration, (id) => holders.includes(id));
  return isSound && witness.led.get(server) === leader.log[through - 1]?.term ? { leader, through } : null;
}

function committed(scene: Scene): boolean {
  const { witness, text, n } = scene;
  const configuration = witness.configurations.get(commitOf(scene)?.leader.id ?? 0);
  if (!configuration || (text.startsWith('Learners') && configuration.learners.length === 0)) return false;
  return same(n, text.includes('only voter') ? configuration.voters : majorities(configuration));
}

/** The uncommitted entries of running leaders that have this name. */
function* openEntries({ witness, event }: Scene, name: string | null) {
  if (event !== null) return;
  for (const leader of witness.cluster.servers) {
    if (!leader.isUp || leader.role !== 'leader') continue;
    for (const index of name === null ? leader.log.map((_, i) => i + 1) : namedIn(leader, name)) {
      const term = leader.log[index - 1]?.term ?? 0;
      if (witness.isCommitted(leader, index)) continue;
      const holders = holdersOf(witness, leader, index);
      yield {
        leader,
        term,
        holders,
        isOnMajority: isMajority(leader.configuration, (id) => holders.includes(id)),
      };
    }
  }
}

function tooFew(scene: Scene): boolean {
  const { text } = scene;
  const isJoint = text.startsWith('While');
  return [...openEntries(scene, isJoint ? null : nameIn(text))].some(({ leader, holders, isOnMajority }) => {
    const { voters, learners } = leader.configuration;
    if (isOnMajority || (text.startsWith('Learners') && !learners.some((id) => holders.includes(id))))
      return false;
    const counted = holders.filter((id) => voters.includes(id));
    let copies = text.includes('is only on') ? holders : counted;
    if (text.includes('voters have')) copies = [counted.length];
    return same(numbersBeside(text), [...majorities(leader.configuration), ...(isJoint ? [] : copies)]);
  });
}

const oldTermWaits: Check = (scene) =>
  [...openEntries(scene, nameIn(scene.text))].some(
    ({ leader, term, isOnMajority }) =>
      isOnMajority && term < leader.term && same(numbersBeside(scene.text), [term, leader.id, leader.term]),
  );

function oldTermCommitted(scene: Scene): boolean {
  const { leader, through = 0 } = commitOf(scene) ?? {};
  if (!leader) return false;
  const own = leader.log[through - 1]?.term ?? 0;
  return namedIn(leader, nameIn(scene.text)).some((index) => {
    const term = leader.log[index - 1]?.term ?? own;
    const isNew = !scene.witness.isCommitted(leader, index);
    return isNew && term < own && same(numbersBeside(scene.text), [term, through, own]);
  });
}

function skipped({ event, witness, text, n }: Scene): boolean {
  if (event?.type !== 'Committed') return false;
  const server = witness.cluster.server(event.server);
  const requestAt = (index: number) =>
    /^C(\d+)\.(\d+) /
      .exec(server.log[index - 1]?.command ?? '')
      ?.slice(1)
      .map(Number);
  const [earlier = 0, other] = n;
  const isRepeat = text.includes('repeats');
  return namedIn(server, nameIn(text)).some((index) => {
    const [[session, op] = [], [earlierSession, earlierOp = 0] = []] = [requestAt(index), requestAt(earlier)];
    const isNew = !witness.isCommitted(server, index) && index <= event.through;
    if (op === undefined || session !== earlierSession || !isNew || earlier >= index) return false;
    // “Applied” is true only of the first copy.
    const isFirst = server.log.findIndex((entry) => entry.op === op) + 1 === earlier;
    return isRepeat ? isFirst && other === index : earlierOp > op;
  });
}

function snapshot({ event, message, witness, n }: Scene): boolean {
  let sent = event?.type === 'Restored' ? message : null;
  if (event?.type === 'Sent' && event.packet.type === 'Raft') sent = event.packet.message;
  if (sent?.body.type !== 'InstallSnapshot' || !witness.compacted.has(sent.from)) return false;
  return same(n, [sent.to, sent.from, sent.body.snapshot.lastIndex]);
}

function stepsDown(scene: Scene): boolean {
  const { message, n } = scene;
  const leader = scene.server(0);
  if (noted(scene, 'Became') !== leader.id || leader.role !== 'leader' || !message) return false;
  return message.term > leader.term && same(n, [leader.id, leader.term, message.from, message.term]);
}

function lostQuorum(scene: Scene): boolean {
  const id = noted(scene, 'QuorumLost');
  if (!id) return false;
  const { configuration } = scene.witness.cluster.server(id);
  const isVoter = voterLists(configuration).every((voters) => voters.includes(id));
  return same(scene.n, [...majorities(configuration), ...(isVoter ? [id] : [])]);
}

function readWaits({ event, witness, text, n, server }: Scene): boolean {
  const { id, term, role, isUp, configuration, log } = server(0);
  const modes = [...witness.reads.values()].flatMap((read) =>
    read.server === id && read.term === term ? read.mode : [],
  );
  if (event !== null || !isUp || role !== 'leader' || modes.length === 0) return false;
  const hasCommitted = log.some((entry, i) => entry.term === term && witness.isCommitted(server(0), i + 1));
  if (text.startsWith('A new leader')) return !hasCommitted && same(n, [id, term]);
  const mode = text.startsWith('Without') ? 'lease' : 'read-index';
  return modes.includes(mode) && same(n, [id, ...majorities(configuration)]);
}

/** A server answers a read in the step in which it gets it, with a value that is not the latest committed one. */
function staleRead({ event, packet, witness, text, n }: Scene): boolean {
  if (event?.type !== 'Sent' || event.packet.type !== 'Response' || packet?.type !== 'Query') return false;
  const { reply, from } = event.packet;
  if (reply.type !== 'Done' || from !== n[0] || text.includes('lease') !== (packet.mode === 'lease'))
    return false;
  const writes = new RegExp(` (put ${packet.key}=|del ${packet.key}$)`);
  const { cluster } = witness;
  const known = [...cluster.committed, ...cluster.servers.flatMap(({ log }) => log)];
  if (!known.some(({ command, op }) => writes.test(command) && op !== reply.tag)) return false;
  if (text.includes('own copy')) return packet.mode === 'stale' || packet.mode === 'leader-local';
  const { role, term } = cluster.server(from);
  const later = cluster.servers.filter((other) => other.term > term);
  return (
    role === 'leader' &&
    later.some(({ id, role }) => n[1] === undefined || (id === n[1] && role === 'leader'))
  );
}

/** The server that takes this role in the event, and its term. */
function became({ event, witness }: Scene, role: string): { server: TracedServer; term: number } | null {
  if (event?.type !== 'Noted' || event.note.type !== 'Became' || event.note.role !== role) return null;
  return { server: witness.cluster.server(event.server), term: event.note.term };
}

function won(scene: Scene): boolean {
  const { server, term } = became(scene, 'leader') ?? {};
  if (!server || term === undefined) return false;
  const { witness, text, n } = scene;
  const { id, configuration } = server;
  const voters = [...new Set(voterLists(configuration).flat())].sort((a, b) => a - b);
  const others = voters.filter((voter) => witness.receivedVotes.has(`${id} ${term} ${voter}`));
  const all = voters.includes(id) ? [id, ...others] : others;
  if (!isMajority(configuration, (voter) => all.includes(voter))) return false;
  let told = [id, all.length, term];
  if (text.includes('its own vote')) told = voters.includes(id) ? [term, id, ...others] : [];
  if (text.includes('only voter')) told = voters.length === 1 ? [id] : [];
  return same(n, [...majorities(configuration), ...told]);
}

function timedOut(scene: Scene): boolean {
  const { server, term } = became(scene, 'candidate') ?? {};
  const { cause, n } = scene;
  return cause?.type === 'TimerFired' && cause.timer === 'election' && same(n, [server?.id, term]);
}

function preVote(scene: Scene): boolean {
  const isGranted = scene.message?.body.type === 'PreVoteReply';
  const { server } = became(scene, isGranted ? 'candidate' : 'preCandidate') ?? {};
  return server !== undefined && same(scene.n, [server.id, ...majorities(server.configuration)]);
}

/** Checked when the stated time ends. The votes are those that the servers have written to their disks. */
function splitVote({ event, witness, text, explains, n }: Scene): boolean {
  const { servers } = witness.cluster;
  const [, , term = 0] = n;
  const candidates = servers.filter(({ id }) => witness.votes.has(`${id} ${term} ${id}`));
  const [first] = candidates;
  if (event !== null || !first || candidates.length < 2 || witness.wonTerms.has(term)) return false;
  const { voters } = first.configuration;
  const [needed = 0] = majorities(first.configuration);
  const votesOf = (id: number) => voters.filter((voter) => witness.votes.has(`${voter} ${term} ${id}`));
  const cast = candidates.flatMap(({ id }) => votesOf(id));
  // The split must be the reason: a candidate has reached a majority of servers that have voted, or the sentence says so.
  const reached = candidates.map(({ id }) =>
    cast.filter((voter) => voter === id || witness.asked.has(`${id} ${term} ${voter}`)),
  );
  if (Math.max(...(/voted for/.test(explains) ? [cast] : reached).map(({ length }) => length)) < needed)
    return false;
  const best = Math.max(...candidates.map(({ id }) => votesOf(id).length));
  const tally = text.includes('the best of')
    ? [candidates.length, best]
    : candidates.flatMap(({ id }) => [id, votesOf(id).length]);
  return best < needed && same(n, [...majorities(first.configuration), term, ...tally]);
}

function transferWaits({ event, witness, n }: Scene): boolean {
  if (event?.type !== 'Noted' || event.note.type !== 'TransferStarted') return false;
  const { id, term, log } = witness.cluster.server(event.server);
  const { to } = event.note;
  return (witness.acknowledged.get(`${id} ${term} ${to}`) ?? -1) < log.length && same(n, [to, id]);
}

function lostForward({ event, packet, witness, n }: Scene): boolean {
  if (event?.type !== 'Lost' || packet?.type !== 'Forwarded' || packet.packet.type !== 'Request')
    return false;
  return !witness.forwardedOps.has(packet.packet.op) && same(n, [packet.from, packet.to, packet.packet.from]);
}

function followerWaits({ event, witness, n: [id = 0, index = 0] }: Scene): boolean {
  const hasRead = [...witness.reads.values()].some(({ server }) => server === id);
  const isBehind = (witness.applied.get(id) ?? 0) < index;
  return event === null && hasRead && isBehind && witness.readIndexes.get(id)?.has(index) === true;
}

/** The parts of a rule that say whose event it is about. The sentence must have one of them. */
// biome-ignore format: a table
const STORY_GROUPS: readonly RegExp[] = [
  /(?:, |: )(S\d+) (?:got|is the only voter)(?! \d+(?:,| and|\.))/, /: (S\d+) moves to/, /so (S\d+) starts an election only/,
  /and (S\d+) had not done so/, /and only (C\d) can send/, /so (S\d+) has no vote left for (S\d+)/, /higher term: (S\d+) led/,
  /so (S\d+) deletes its own/, /: (S\d+) checks for entry \d+, which (S\d+)/, /and (S\d+) needs some of those/,
  /: (S\d+)’s is from term \d+, and (S\d+)/,
];

/** Whether a rule is about another server, term or write than its sentence. A sentence can count servers instead of naming them. */
function isAboutSomethingElse(text: string, explains: string): boolean {
  const subjects = STORY_GROUPS.flatMap((pattern) => pattern.exec(text)?.slice(1) ?? []);
  const named: readonly string[] = explains.match(/\b[SC]\d+\b/g) ?? [];
  const isCounted =
    /\d+ (servers|others)|S\d+ to S\d+|’s write|forwarded/.test(explains) || named.length === 0;
  if (subjects.length > 0 && !isCounted && !subjects.some((one) => named.includes(one))) return true;
  const failed = /[Nn]obody has won term (\d+)/.exec(explains)?.[1];
  if (failed && text.includes('split the votes') && !text.includes(`in term ${failed},`)) return true;
  const wins = /^S\d+ wins term (\d+)/.exec(explains)?.[1];
  if (wins && text.startsWith('A candidate needs') && /term \d/.test(text))
    return !new RegExp(`term ${wins}\\b`).test(text);
  const [write] = /only once a majority/.test(text) ? (/[\w.-]+=\w+/.exec(text) ?? []) : [];
  return (
    write !== undefined &&
    explains.includes('=') &&
    !explains.includes(write) &&
    !/entries \d|\d more/i.test(explains)
  );
}

const ELECTION = /vote|wins|win\b|election|refuse|campaign|term/i;
const ENTRY = /commit|answer|written|succeeds|survives|complete|adds|waits|once|no effect/i;

/** The name of each rule, how its sentence begins or what it contains, what the explained sentence must mention, and its check. */
const RULES: readonly (readonly [name: string, words: RegExp, topic: RegExp, check: Check])[] = [
  ['won', /^A candidate needs/, /wins?\b|leads|enough votes first/, won],
  ['timeout', /^A server starts an election/, /candidate|election|tries again/, timedOut],
  [
    'PreVote',
    /whose timer runs out first asks/,
    /would vote|pre-vote|candidate|election|tries again/,
    preVote,
  ],
  [
    'split vote',
    /can split the votes/,
    /has won|too few votes|fails|attempt|without a winner|voted for/,
    splitVote,
  ],
  ['transfer', /^A leader hands over/, /hand|transfer|TimeoutNow/, transferWaits],
  ['lost forward', /^Only a leader can add/, /lost|asks|answer|gives up|unknown/, lostForward],
  ['follower’s read', /^A follower answers a read/, /read|answer|gives up/, followerWaits],
  [
    'earlier term',
    /^A server rejects/,
    /refuse|term/,
    refusal(
      'VoteRefused AppendRefused',
      ({ id, term }, request) => request.term < term && [request.from, request.term, id, term],
    ),
  ],
  [
    'vote for itself',
    /a candidate votes for itself/,
    ELECTION,
    refusal(
      'VoteRefused',
      ({ id, term }, { from }, { witness }) => witness.votes.has(`${id} ${term} ${id}`) && [id, from, term],
    ),
  ],
  [
    'vote for another',
    /has already voted for/,
    ELECTION,
    refusal(
      'VoteRefused',
      ({ id, term }, { from }, { witness, n: [, other = 0] }) =>
        other !== from && witness.votes.has(`${id} ${term} ${other}`) && [id, other, term],
    ),
  ],
  ['log behind', /at least as up to date/, ELECTION, refusal('VoteRefused', behind)],
  ['leader alive', /supports no candidate/, ELECTION, refusal('VoteRefused', hearsLeader)],
  [
    'no voter',
    /only voters may vote/,
    ELECTION,
    refusal('VoteRefused', ({ id, configuration }) => !voterLists(configuration).flat().includes(id) && [id]),
  ],
  ['log mismatch', /^A follower accepts/, /refuse|entry/, refusal('AppendRefused', mismatch)],
  [
    'overwritten',
    /^Where logs conflict/,
    /remove|replace|overwrite|discard|fails/,
    refusal('Truncated', conflict),
  ],
  ['snapshot', /has compacted/, /snapshot/, snapshot],
  ['committed', /committed once a majority/, ENTRY, committed],
  ['joint majority', /^While the voters change/, ENTRY, (scene) => committed(scene) || tooFew(scene)],
  ['too few copies', /only once a majority|an entry needs a majority of the voters/, ENTRY, tooFew],
  ['old term waits', /by counting copies/, ENTRY, oldTermWaits],
  ['old term committed', /only together with one of its own/, ENTRY, oldTermCommitted],
  ['skipped retry', /^Servers remember/, ENTRY, skipped],
  [
    'higher term',
    /sees a higher term/,
    /steps? down|stepped down|no longer the leader|depose|newer term/,
    stepsDown,
  ],
  ['CheckQuorum', /^With CheckQuorum/, /steps? down|stepped down|no longer the leader|depose/, lostQuorum],
  ['read waits', /answers a read only after|holds reads/, /read|answer|gives up|run /, readWaits],
  ['stale read', /^In this read mode|^A lease is safe/, /stale|, but /, staleRead],
];

/** The stated rules that the trace does not bear out, or that are not about their sentence. */
export function falseRules(events: readonly TraceEvent[], stated: readonly StatedRule[]): StatedRule[] {
  const witness = new Witness(events);
  const open = new Set(stated);
  function judge(one: StatedRule, traceEvent: TraceEvent | null): void {
    const { text, explains } = one;
    const [, , topic, check] = RULES.find(([, words]) => words.test(text)) ?? [];
    if (!check || traceEvent?.event.type === 'Began' || (explains !== undefined && !topic?.test(explains)))
      return;
    if (explains !== undefined && isAboutSomethingElse(text, explains)) return;
    const cause = witness.eventAt(traceEvent?.cause ?? null);
    const packet = witness.packet(traceEvent?.cause ?? null);
    const n = numbersIn(text.replace(NAME, ''));
    const server = (position: number) =>
      witness.cluster.server(n[position] ?? 1) ?? witness.cluster.server(1);
    const message = packet?.type === 'Raft' ? packet.message : null;
    if (
      check({
        witness,
        event: traceEvent?.event ?? null,
        cause,
        packet,
        message,
        n,
        text,
        explains: explains ?? '',
        server,
      })
    )
      open.delete(one);
  }
  for (const [i, traceEvent] of events.entries()) {
    const { atUs } = traceEvent;
    for (const one of open) if (one.fromUs <= atUs && atUs <= one.toUs) judge(one, traceEvent);
    witness.apply(traceEvent);
    const nextUs = events[i + 1]?.atUs ?? Infinity;
    for (const one of open) if (atUs <= one.toUs && one.toUs < nextUs) judge(one, null);
  }
  return [...open];
}
