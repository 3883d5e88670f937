// The line *Cluster*: whether new writes can commit while the current faults last.

import type { Phrase } from '../../../base/translations/phrase.ts';
import type { Analysis, ClusterLine } from '../../../generated/analysis.ts';
import { DOUBTS, TEST } from './leader.ts';
import type { LineTone } from './line.ts';
import { durationOf, IN_LINE, type LinePhrases, phrase, server, serverList } from './phrases.ts';

const LASTING_STALL = phrase('This assumes that the stall lasts.');

export function clusterLine({ cluster }: Analysis): LinePhrases {
  const { state, leader, lossPercent, leaderlessUs } = cluster;
  if (cluster.unsure !== null)
    return {
      sentences: [
        phrase('*No working leader now,* but that may change, because #.', phrase(DOUBTS[cluster.unsure])),
      ],
      clauses: cluster.reasons,
      reasons: [],
      tone: 'warning',
      servers: cluster.servers,
      isQuiet: false,
      isUnsure: true,
    };
  const sentences = [headline(cluster)];
  let past: Phrase | undefined;
  if (lossPercent > 0 && (state === 'NoLeaderYet' || state === 'CommitsForNow'))
    sentences.push(phrase('Up to # of messages are lost.', lossOf(cluster)));
  else if (canCommit(cluster) && leaderlessUs > 0)
    past = phrase('No working leader for *#* in this run.', durationOf(leaderlessUs));
  if (cluster.assumesStall && cluster.cause === 'StalledDisks') sentences.push(LASTING_STALL);
  const isVetoed = state === 'NoCommitInTrial' || state === 'ReplacedInTrial';

  const causing = cluster.cause === null ? [] : cluster.servers;
  return {
    sentences,
    past,
    note: cluster.assumesStall && isVetoed ? LASTING_STALL : undefined,
    lastClause: cluster.suspect,
    clauses: cluster.reasons,
    reasons: [reasonsOf(cluster)],
    tone: toneOf(cluster),
    servers: leader === null ? cluster.servers : [leader, ...cluster.rivals, ...causing],
    isQuiet: cluster.isWell,
  };
}

/** Whether the line names a leader that commits writes, at least for now. */
export const canCommit = ({ state }: ClusterLine): boolean =>
  state === 'Commits' || state === 'CommitsForNow';

function reasonsOf(cluster: ClusterLine): Phrase[] {
  const { state, trial, failedElections } = cluster;
  const reasons: Phrase[] = [];
  if (state === 'Stuck') {
    // The engine's reasons include the majority.
    if (failedElections > 0) reasons.push(phrase('# elections have failed.', failedElections));
    return [...reasons, phrase('This holds while the current faults last.')];
  }
  if (trial === 'Overrules')
    return [
      phrase('The cluster looks stuck, but messages in flight or a membership change can end that.'),
      TEST,
    ];
  if (state === 'NoCommitInTrial' || state === 'ReplacedInTrial') return [TEST];
  reasons.push(phrase('A leader needs # of # voters, including itself.', cluster.needed, cluster.voters));
  if (state === 'Commits') reasons.push(...aboutSpare(cluster));
  if (state === 'NoLeaderYet') reasons.push(phrase('An election starts when a server’s timer runs out.'));
  if (isUnlikely(cluster)) reasons.push(phrase('Progress is possible, but may take many attempts.'));
  if (trial === 'Vetoes' || cluster.neededInTrial.length > 0) reasons.push(TEST);
  if (trial === 'CutShort')
    reasons.push(phrase('This cluster is too large or too busy for a complete test of this line.'));
  return reasons;
}

/** Why the number of servers to spare is not simply the number beyond a majority. */
function aboutSpare({ neededInTrial, nonVoters }: ClusterLine): Phrase[] {
  const reasons: Phrase[] = [];
  if (nonVoters.length > 0)
    reasons.push(
      phrase('# can crash without affecting writes: only voters count.', serverList(nonVoters, 'and')),
    );
  if (neededInTrial.length > 0)
    reasons.push(
      phrase(
        'In a test without #, the leader did not keep committing writes.',
        serverList(neededInTrial, 'and'),
      ),
    );
  return reasons;
}

const isUnlikely = ({ lossPercent, failedElections }: ClusterLine): boolean =>
  lossPercent > 0 || failedElections > 0;

const lossOf = ({ lossPercent }: ClusterLine): Phrase => `${lossPercent} %`;

function toneOf(cluster: ClusterLine): LineTone {
  if (cluster.state === 'Stuck' || cluster.state === 'NoCommitInTrial' || cluster.rivals.length > 0)
    return 'bad';
  if (isUnlikely(cluster)) return 'warning';
  if (cluster.state === 'Commits') return cluster.trial === 'CutShort' ? 'neutral' : 'good';
  return cluster.isWell ? 'neutral' : 'warning';
}

function headline(cluster: ClusterLine): Phrase {
  const { state, rivals, failedElections } = cluster;
  if (state === 'Stuck') return phrase('*Stuck:* #.', causeOf(cluster));
  if (state === 'NoCommitInTrial') return withoutCommit(cluster);
  if (cluster.leader === null)
    return failedElections > 0
      ? phrase('*# elections have failed,* although a win is possible.', failedElections)
      : phrase('*No working leader yet,* but one can be elected.');
  if (rivals.length > 0) {
    const leaders = [cluster.leader, ...rivals].sort((a, b) => a - b);
    return phrase('*Split brain:* # can each commit writes.', serverList(leaders, 'and', IN_LINE));
  }
  const leader = server(cluster.leader);
  if (state === 'CommitsForNow') return phrase('*# leads for now,* but #.', leader, causeOf(cluster));
  if (state === 'ReplacedInTrial')
    return phrase('*# leads, but in a test it was replaced* before it committed a write.', leader);
  if (cluster.trial === 'Overrules') return phrase('*# can still commit writes,* as a test shows.', leader);
  if (cluster.lossPercent > 0)
    return phrase('# can commit writes, but *up to # of messages are lost.*', leader, lossOf(cluster));
  return withSpare(leader, cluster);
}

/** Servers that do not vote can always crash, so beside them the line counts voters. */
function withSpare(leader: Phrase, { spare, nonVoters }: ClusterLine): Phrase {
  if (nonVoters.length > 0) {
    if (spare === 0) return phrase('*# can commit writes,* with no voter to spare.', leader);
    if (spare === 1) return phrase('*# can commit writes,* with 1 voter to spare.', leader);
    return phrase('*# can commit writes,* with # voters to spare.', leader, spare);
  }
  if (spare === 0) return phrase('*# can commit writes,* with no server to spare.', leader);
  if (spare === 1) return phrase('*# can commit writes,* with 1 server to spare.', leader);
  return phrase('*# can commit writes,* with # servers to spare.', leader, spare);
}

function withoutCommit({ leader, failedElections, noCommitUs }: ClusterLine): Phrase {
  const time = durationOf(noCommitUs);
  if (leader !== null) return phrase('*# leads, but a test committed no write in #.*', server(leader), time);
  if (failedElections > 0)
    return phrase('*# elections have failed,* and a test committed no write in #.', failedElections, time);
  return phrase('*No working leader,* and a test committed no write in #.', time);
}

function causeOf({ cause, running, voters, servers }: ClusterLine): Phrase {
  const who = serverList(servers, 'or', IN_LINE);
  switch (cause) {
    case 'TooFewRunning':
      if (running === 0) return phrase('no voter is running');
      if (running === 1) return phrase('1 of # voters is running', voters);
      return phrase('# of # voters are running', running, voters);
    case 'NoMajorityConnected':
      return phrase('no server reaches a majority');
    case 'StalledDisks':
      return phrase('too few voters have a working disk');
    case 'Blocked':
      return phrase('the messages that it needs are blocked');
    case 'PreventsElection':
      return phrase('# cannot commit, but its heartbeats prevent an election', who);
    case 'EndlessTransfer':
      return phrase('# cannot finish its leadership transfer', who);
    case 'NeverResends':
      return phrase('# never resends lost entries', who);
    case 'LateVotes':
      return phrase('candidates time out before their votes arrive');
    case 'NobodyCanWin':
    case null:
      return phrase('no server can become a working leader');
    case 'Disrupts':
      return phrase('# can depose it by starting an election', who);
    case 'LaterTerm':
      return phrase('# can depose it with a later term', who);
    case 'BeingRemoved':
      return phrase('it is being removed from the cluster');
    case 'LateHeartbeats':
      return phrase('followers can time out between its heartbeats');
    case 'Transferring':
      return phrase('it refuses writes while it hands over to #', who);
    case 'ShortQuorumTimeout':
      return phrase('its CheckQuorum timeout can expire between two replies');
    case 'Overloaded':
      return phrase('it cannot keep up with the replies to its heartbeats');
    case 'DeposedInTrial':
      return phrase('it lost its leadership in a test');
    case 'StopsInTrial':
      return phrase('it stopped committing writes in a test');
  }
}
