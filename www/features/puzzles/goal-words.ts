// Puts the conditions of a goal into words. Each valid condition has a row here, so one without a row is its author's mistake.

import type { Phrase } from '../../base/translations/phrase.ts';
import type { PuzzleLabel } from '../../base/translations/puzzles.ts';
import { MESSAGES, type Property } from '../../generated/engine.ts';
import { listOf, printed } from '../../stage/moves/typed/kinds.ts';
import { splitAtServers } from './goal-conditions.ts';

/** The pattern's groups fill the label. In a row about servers, their names come last, and `several` replaces `label` for a list. */
type Row = readonly [pattern: RegExp, label: PuzzleLabel, several?: PuzzleLabel];

/** The first row that matches counts. */
const OF_CLUSTER: readonly Row[] = [
  [/^copies (\S+) 0$/, '# is in no log'],
  [/^copies (\S+) 1\+$/, '# is in a log'],
  [/^copies (\S+) 1$/, '# is in exactly one log'],
  [/^copies (\S+) (\d+)\+$/, '# is in at least # logs'],
  [/^copies (\S+) (\d+)$/, '# is in exactly # logs'],
  [/^stuck$/, 'the cluster is stuck, however long it runs'],
  [/^commits$/, 'the cluster can commit writes'],
  [/^uncommitted$/, 'the oldest leader has an entry that is not committed'],
  [/^(?:no-leader|leaders 0)$/, 'there is no leader'],
  [/^leaders 1\+$/, 'the cluster has a leader'],
  [/^leaders 1$/, 'the cluster has exactly one leader'],
  [/^leaders (\d+\+?)$/, '# servers act as leader at the same time'],
  [/^leader (S\d+)$/, '# is the leader of the latest term'],
  [/^leader-has-majority$/, 'a leader reaches a majority'],
  [/^new-leader(?: 1\+)?$/, 'a new leader has been elected'],
  [/^new-leader (\d+\+?)$/, 'a leader’s term exceeds the latest term at the start by #'],
  [/^failed-elections 1$/, 'there is no leader, and one election has failed'],
  [/^failed-elections 1\+$/, 'there is no leader, and an election has failed'],
  [/^failed-elections (\d+\+?)$/, 'there is no leader, and # elections in a row have failed'],
  [/^undisturbed$/, 'a server has asked for pre-votes, and still follows the leader of its term'],
  [/^deposed-lease$/, 'a deposed leader still holds a lease'],
  [/^deposed-stale$/, 'a deposed leader lacks a value that the new leader has applied'],
  [/^term (\d+)$/, 'all running servers are in term #'],
  [/^some state (\S+)$/, 'a server has applied #'],
  [/^can-win nobody$/, 'no server can win an election'],
  [/^can-win (S[S\d ]+)$/, 'only # can win an election'],
  [/^can-arise$/, 'Raft can produce these logs'],
  [/^cannot-arise$/, 'Raft cannot produce these logs'],
  [/^new-voter$/, 'the leader has committed a configuration with a new voter'],
  [/^crashed 0$/, 'all servers are running'],
  [/^crashed 1$/, 'one server is down'],
  [/^crashed 1\+$/, 'a server is down'],
  [/^crashed (\d+\+?)$/, '# servers are down'],
  [/^unavailable (\d+\+?)$/, 'the number of servers that are down, paused or cut off is #'],
  [/^split$/, 'the network is partitioned'],
  [/^whole$/, 'the network has no partition and no cut link'],
  [/^(C\d) ok$/, '# is told that its request has succeeded'],
  [/^(C\d) failed$/, '# is told that its request has failed'],
  [/^(C\d) unknown$/, '# has given up without learning the result'],
  [/^(C\d) (?:open|waiting)$/, '# still waits for an answer'],
  [/^(C\d) read (.+)$/, '# reads the value #'],
  [/^(C\d) read-nothing$/, '# reads, and finds no value'],
  [/^written$/, 'a client is told that its write has succeeded'],
  [/^written without (\d+\+?)$/, 'a write succeeds while the number of unavailable servers is #'],
  [/^written within (\d+ms)$/, 'a write succeeds within #'],
  [/^gave-up$/, 'a client has given up on a write'],
  [/^stored-unknown$/, 'a write has been applied although its client gave up'],
  [/^lost-write$/, 'an acknowledged write is in no log'],
  [/^linearizable$/, 'no client has got a wrong result, such as an outdated value'],
  [/^not-linearizable$/, 'a client gets a wrong result, such as an outdated value'],
  [/^no-violation$/, 'all of Raft’s guarantees hold'],
  [/^setting (.+)$/, 'the setting “#” is in force'],
  [/^equal-timeouts$/, 'all election timeouts are equal'],
  [/^at (\d+ms)$/, 'the run has reached #'],
];

const OF_SERVERS: readonly Row[] = [
  [/^role leader$/, '# acts as leader', '# act as leaders'],
  [/^role follower$/, '# is a follower', '# are followers'],
  [/^role candidate$/, '# is a candidate', '# are candidates'],
  [/^role pre-candidate$/, '# is asking for pre-votes'],
  [/^term (\d+)$/, '#2 is in term #1', '#2 are in term #1'],
  [/^term (\d+)\+$/, '#2 is in term #1 or later', '#2 are in term #1 or later'],
  [/^voted-for nobody$/, '# has not voted in its current term'],
  [/^voted-for (S\d+)$/, '#2 has voted for #1 in its current term'],
  [/^log empty$/, '# has an empty log'],
  [/^log ([\d ]+)$/, '#2’s log has the terms #1', 'the logs of #2 have the terms #1'],
  [/^entry (\d+) safe$/, '#2’s entry #1 can never be lost', 'entry #1 of #2 can never be lost'],
  [/^entry (\d+) can-be-lost$/, 'entry #1 of #2 can still be lost'],
  [/^entry (\d+) will-be-lost$/, 'entry #1 of #2 will be lost'],
  [/^entry (no-op|\S+=\S+|del \S+|get \S+)$/, '#2 has #1 in its log', '#2 have #1 in their logs'],
  [/^entries (\d+\+?)$/, '#2 has a log of length #1'],
  [/^synced (\d+\+?)$/, '#2 has synced its log up to index #1'],
  [/^snapshot 0$/, '# has no snapshot'],
  [/^snapshot 1\+$/, '# has a snapshot'],
  [/^snapshot (\d+\+?)$/, '#2 has a snapshot up to index #1'],
  [/^committed (\d+\+?)$/, '#2 has a commit index of #1'],
  [/^next (\d+\+?)$/, 'the leader’s nextIndex for #2 is #1'],
  [/^state (\S+)$/, '#2 has applied #1', '#2 have applied #1'],
  [/^no-state (\S+)$/, '#2 has applied no write to #1', '#2 have applied no write to #1'],
  [/^voters (S[S\d ]+)$/, '#2 regards #1 as the voters'],
  [/^voter$/, '# is a voter'],
  [/^learner$/, '# is a learner'],
  [/^lease$/, '# holds a lease'],
  [/^down$/, '# is down', '# are down'],
  [/^up$/, '# is running', '# are running'],
];

/** Conditions on events, for one named server or for any server. */
const OF_EVENTS: readonly Row[] = [
  [/^removed (\d+)$/, '#2 has removed its entry #1'],
  [/^seen Truncated$/, '# has removed entries from its log'],
  [/^seen VoteGranted$/, '# has granted a vote'],
  [/^seen VoteRefused$/, '# has refused a vote'],
  [/^seen AppendRefused$/, '# has refused entries'],
  [/^seen ChangeRefused$/, '# has refused a membership change'],
  [/^seen QuorumLost$/, '# has stepped down for lack of replies'],
  [/^seen Committed$/, '# has advanced its commit index'],
  [/^seen Restored$/, '# has loaded a snapshot'],
  [/^seen Crashed$/, '# has crashed'],
  [/^seen Restarted$/, '# has restarted'],
  [new RegExp(`^seen (${Object.keys(MESSAGES).join('|')})$`), '#2 has sent a message of the type #1'],
  [/^seen (\w+)$/, 'the event “#1” has occurred on #2'],
];

const VIOLATIONS: Readonly<Record<Exclude<Property, 'Atomicity'>, PuzzleLabel>> = {
  ElectionSafety: 'two servers have won the same term',
  LeaderAppendOnly: 'a leader has removed entries from its own log',
  LogMatching: 'two logs share an entry, but differ before it',
  LeaderCompleteness: 'a leader lacks a committed entry',
  StateMachineSafety: 'two servers have applied different entries at the same index',
  Durability: 'a server has lost a vote or an entry that it had promised to keep',
  ReadFreshness: 'a read returns an outdated value',
  Progress: 'the cluster makes no progress, although it could',
  ExactlyOnce: 'a write takes effect twice',
  MonotonicTerm: 'a server’s term has decreased',
  OneVotePerTerm: 'a server has voted twice in one term',
  MonotonicCommit: 'a server’s commit index has decreased',
  QuorumDurability: 'a committed entry is not on the disks of a majority',
  ConfigurationOverlap: 'a membership change has begun too early, or changes too much',
  Linearizability: 'a client gets a wrong result, such as an outdated value',
};

const NEGATED: readonly Row[] = [
  [/^commits$/, 'no leader can commit writes'],
  [/^role leader on (S\d+)$/, '# does not act as leader'],
  [/^entry (\S+=\S+) on (S\d+)$/, '#2 does not have #1 in its log'],
  [/^some entry (\S+=\S+)$/, 'no running server has # in its log'],
  [/^seen Truncated$/, 'no server has removed entries from its log'],
];

export const puzzlePhrase = (label: PuzzleLabel, ...values: Phrase[]): Phrase => [label, values];

/** A clause without a capital or a full stop, or `null` if the condition has no valid form. `condition` is canonical. */
export function conditionWords(condition: string): Phrase | null {
  const ofCluster = wordsFrom(OF_CLUSTER, condition);
  if (ofCluster) return ofCluster;
  for (const [property, label] of Object.entries(VIOLATIONS))
    if (condition === `violation ${property}`) return puzzlePhrase(label);

  const { isSome, fact, ids } = splitAtServers(condition);
  if (ids === null) {
    if (fact === 'down') return puzzlePhrase(isSome ? 'a server is down' : 'all servers are down');
    const running = puzzlePhrase(isSome ? 'a running server' : 'every running server');
    return wordsFrom(OF_SERVERS, fact, running) ?? wordsFrom(OF_EVENTS, fact, puzzlePhrase('a server'));
  }
  const list = listOf(ids);
  if (ids.length === 1) return wordsFrom([...OF_SERVERS, ...OF_EVENTS], fact, list);
  if (isSome) return wordsFrom(OF_SERVERS, fact, anyOf(ids));
  return wordsFrom(OF_SERVERS, fact, puzzlePhrase('each of #', list), list);
}

/** `words` are those of the condition itself. */
export const negatedWords = (condition: string, words: Phrase): Phrase =>
  wordsFrom(NEGATED, condition) ?? puzzlePhrase('it is not true that #', words);

/** `subject` takes a verb in the singular, and `plural` names the same servers for a row that has a plural. */
function wordsFrom(rows: readonly Row[], text: string, subject?: Phrase, plural?: Phrase): Phrase | null {
  for (const [pattern, label, several] of rows) {
    const values = pattern.exec(text)?.slice(1).map(valueWords);
    if (!values) continue;
    if (several && plural) return [several, [...values, plural]];
    return [label, subject ? [...values, subject] : values];
  }
  return null;
}

function valueWords(value: string): Phrase {
  if (/^\d+\+$/.test(value)) return puzzlePhrase('# or more', value.slice(0, -1));
  return /^S\d/.test(value) ? listOf(value.split(' ')) : printed(value);
}

function anyOf([first = '', ...others]: readonly string[]): Phrase {
  return others.length === 0 ? printed(first) : ['# or #', [printed(first), anyOf(others)]];
}
