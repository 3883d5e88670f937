// The moves for which a reader first chooses servers. A button for each combination would take hundreds of buttons.

import { settingValue } from '../../../base/engine/settings.ts';
import type { WhatIfLabel } from '../../../base/translations/what-if.ts';
import type { Frame } from '../../../generated/engine.ts';
import { leaderOf, peersOf, reachedBy } from '../../../run/explain/quorum.ts';
import { candidatesFor } from '../../../run/scenario/chooser.ts';
import { possibleActions } from '../../../run/scenario/possible-actions.ts';
import { type Move, serverSet } from '../typed/kinds.ts';
import type { ServerQuestion } from '../typed/menu.ts';
import { blockedLinks, clientsFor, nextServer, operandsOf, SECOND_CLIENT, type Situation } from './offers.ts';

export interface ServerChoice extends ServerQuestion {
  /** The button that opens it. `subject` fills its `#`. */
  readonly label: WhatIfLabel;
}

export function serverChoicesFor(situation: Situation): ServerChoice[] {
  const { frame } = situation;
  const all = candidatesFor(frame, 'any');
  if (all.length < 2) return [];
  const choices: ServerChoice[] = [
    {
      label: 'Split…',
      question: 'Which servers are on one side?',
      candidates: all,
      movesFor: (chosen) => splits(frame, chosen),
    },
    {
      label: 'Cut or delay a link…',
      question: 'Between which two servers?',
      candidates: all,
      most: 2,
      movesFor: ([a, b]) => (a && b ? linkFaults(situation, a, b) : []),
    },
  ];
  const running = candidatesFor(frame, 'crash');
  const stopped = candidatesFor(frame, 'restart');
  if (running.length > 1)
    choices.push({
      label: 'Crash several servers…',
      question: 'Which servers crash?',
      candidates: running,
      movesFor: endingWithSet('crashAll'),
    });
  if (stopped.length > 1)
    choices.push({
      label: 'Restart several servers…',
      question: 'Which servers restart?',
      candidates: stopped,
      movesFor: endingWithSet('restartAll'),
    });
  const electable = candidatesFor(frame, 'timeout');
  if (frame.protocol === 'raft' && electable.length > 1)
    choices.push({
      label: 'Time out together…',
      question: 'Which servers time out together?',
      candidates: electable,
      least: 2,
      movesFor: (chosen) => (chosen.length > 1 ? [['timeoutAll', serverSet(chosen)]] : []),
    });
  return [
    ...choices,
    ...partialWrites(situation),
    ...partialElections(frame),
    ...secondReads(situation),
    ...replacements(frame),
  ];
}

function endingWithSet(...start: Move): (chosen: readonly string[]) => Move[] {
  return (chosen) => (chosen.length > 0 ? [[...start, serverSet(chosen)]] : []);
}

/** In a partitioned network, the chosen servers can leave their side, or a new partition can replace the old one. */
function splits({ servers, groups }: Frame, chosen: readonly string[]): Move[] {
  if (chosen.length === 0 || chosen.length === servers.length) return [];
  const set = serverSet(chosen);
  if (!groups) return [['split', set]];
  const side = groups.find((group) => chosen.every((id) => group.includes(id)));
  if (!side) return [['regroup', set]];
  if (servers.some(({ id }) => side.includes(id) && !chosen.includes(id)))
    return [
      ['split', set],
      ['regroup', set],
    ];
  return groups.length > 2 ? [['regroup', set]] : [];
}

function linkFaults({ frame, scenario }: Situation, a: string, b: string): Move[] {
  const faulty = [...frame.cuts, ...blockedLinks(scenario)];
  const directions = [[a, b] as const, [b, a] as const].filter(
    ([from, to]) => !faulty.some((link) => link.from === from && link.to === to),
  );
  const moves: Move[] = directions.length > 0 ? [['cut', a, b]] : [];
  for (const direction of directions) moves.push(['cutOneWay', ...direction]);
  for (const direction of directions) moves.push(['delay', ...direction]);
  return moves;
}

/** An old leader has its write in its own menu. */
function partialWrites(situation: Situation): ServerChoice[] {
  const { frame } = situation;
  const { write } = operandsOf(situation);
  const choices: ServerChoice[] = [];
  for (const server of frame.servers) {
    const { id, progress } = server;
    if (!possibleActions(server, frame).replicate) continue;
    const followers = peersOf(frame, id).filter((peer) => progress.some((one) => one.server === peer));
    if (followers.length === 0) continue;
    const { writer } = clientsFor(frame, id);
    choices.push({
      label: 'Write to some servers…',
      question: 'Which servers get the write, besides #?',
      subject: id,
      server: server === leaderOf(frame) ? null : id,
      candidates: followers,
      movesFor: (chosen) => [
        chosen.length > 0
          ? ['writeReaching', writer, write, id, serverSet(chosen)]
          : ['append', writer, write, id],
      ],
    });
  }
  return choices;
}

function partialElections(frame: Frame): ServerChoice[] {
  const leader = leaderOf(frame);
  // `elect` silences the leader until the voters give up on it, which would defeat these settings without saying so.
  const protectsLeader =
    settingValue(frame.settings, 'pre-vote') === 'on' || settingValue(frame.settings, 'stickiness') === 'on';
  const loyal = protectsLeader && leader && !leader.paused ? reachedBy(frame, leader.id) : [];
  const choices: ServerChoice[] = [];
  for (const server of frame.servers) {
    const { id, configuration } = server;
    const voters = [...configuration.voters, ...configuration.outgoing];
    if (!possibleActions(server, frame).timeout || !voters.includes(id)) continue;
    const candidates = peersOf(frame, id).filter((peer) => voters.includes(peer) && !loyal.includes(peer));
    if (candidates.length < 2) continue;
    choices.push({
      label: '# asks only some voters…',
      question: 'Which servers does # ask for a vote?',
      subject: id,
      server: id,
      candidates,
      movesFor: endingWithSet('electBy', id),
    });
  }
  return choices;
}

/** Once a second client exists, it makes the reads in each server's menu. */
function secondReads(situation: Situation): ServerChoice[] {
  const { frame } = situation;
  const candidates = candidatesFor(frame, 'receive');
  if (frame.protocol !== 'raft' || frame.clients.length > 1 || candidates.length === 0) return [];
  const { key } = operandsOf(situation);
  const kinds = ['readFrom', 'stale', 'read-index'] as const;
  return [
    {
      label: 'Read as a second client…',
      question: 'Which server does # ask?',
      subject: SECOND_CLIENT,
      candidates,
      most: 1,
      movesFor: ([id]) => (id ? kinds.map((kind) => [kind, SECOND_CLIENT, key, id]) : []),
    },
  ];
}

/** The successor is a learner, another running server without a vote, or else a new one. */
function replacements(frame: Frame): ServerChoice[] {
  const { voters, outgoing, learners } = frame.configuration;
  const spare = candidatesFor(frame, 'receive', ...voters);
  const successor = spare.find((id) => learners.includes(id)) ?? spare[0] ?? nextServer(frame);
  if (frame.protocol !== 'raft' || !leaderOf(frame) || outgoing.length > 0 || !successor) return [];
  const kinds = ['replace', 'beginReplacing'] as const;
  const votersAfter = (old: string) => serverSet([...voters.filter((id) => id !== old), successor]);
  return [
    {
      label: 'Replace a voter…',
      question: 'Which voter is replaced, by joint consensus?',
      candidates: voters,
      most: 1,
      movesFor: ([old]) => (old ? kinds.map((kind) => [kind, old, successor, votersAfter(old)]) : []),
    },
  ];
}
