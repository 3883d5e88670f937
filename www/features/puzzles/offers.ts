// The moves of a puzzle: one offer for each allowed kind, and the servers to pick for it. Nothing is ranked, and a move is offered even if
// it fails or does not help, so that the offers give no answer away. The judge and the solver know no other moves.

import type { WhatIfLabel } from '../../base/translations/what-if.ts';
import type { Frame, ReadMode } from '../../generated/engine.ts';
import { leaderOf, peersOf } from '../../run/explain/quorum.ts';
import { candidatesFor } from '../../run/scenario/chooser.ts';
import type { PossibleActions } from '../../run/scenario/possible-actions.ts';
import { blockedLinks, clientsFor, operandsOf, type Situation } from '../../stage/moves/offers/offers.ts';
import type { MoveWording } from '../../stage/moves/offers/wording.ts';
import { letItRun } from '../../stage/moves/typed/append.ts';
import { type Move, type MoveKind, serverSet } from '../../stage/moves/typed/kinds.ts';
import { isQuestion, type ServerPick } from '../../stage/moves/typed/menu.ts';
import { type Allowance, type AllowedKind, READ_MODES } from './allowed.ts';

export interface PuzzleOffer extends Allowance {
  /** The text of its button. */
  readonly label: WhatIfLabel;
  /** Whether it is allowed once, and has been used. */
  readonly isUsedUp: boolean;
  /** `null` if the move is not possible now, such as a restart while all servers run. */
  readonly pick: ServerPick | null;
}

export interface PuzzleSituation extends Pick<Situation, 'frame' | 'scenario'> {
  /** The writes that the goal names, and that no log has in the position. */
  readonly goalWrites?: readonly string[];
}

interface Choosing extends PuzzleSituation, Allowance {
  /** Keeps the servers that `allow` names. */
  only(ids: readonly string[]): string[];
}

type Picker = (choosing: Choosing) => ServerPick | null;

const made = (...move: Move): Move => move;

function one(
  question: WhatIfLabel,
  candidates: readonly string[],
  follow: (id: string) => ServerPick,
  subject?: string,
): ServerPick | null {
  if (candidates.length === 0) return null;
  return { question, candidates, follow, ...(subject && { subject }) };
}

/** Skips a question that has one answer, if another question follows. */
function withoutSoleAnswer(pick: ServerPick | null): ServerPick | null {
  if (!pick || !isQuestion(pick) || pick.candidates.length > 1) return pick;
  const next = pick.follow?.(pick.candidates[0] ?? '');
  return next && isQuestion(next) ? next : pick;
}

/** Asks which servers take part in a move of `id`. `none` is the move without any, if there is one. */
function withPeers(
  frame: Frame,
  id: string,
  question: WhatIfLabel,
  { all, some, none, note }: { all: Move; some: Move; none?: Move; note?: WhatIfLabel },
): ServerPick {
  const candidates = peersOf(frame, id);
  if (candidates.length === 0) return all;
  function movesFor(chosen: readonly string[]): Move[] {
    if (chosen.length === 0) return none ? [none] : [];
    return [chosen.length === candidates.length ? all : [...some, serverSet(chosen)]];
  }
  return { question, subject: id, candidates, movesFor, offersAll: true, ...(note && { note }) };
}

function ofOneServer(question: WhatIfLabel, action: keyof PossibleActions, kind: MoveKind): Picker {
  return ({ frame, only }) => one(question, only(candidatesFor(frame, action)), (id) => made(kind, id));
}

/** One move can affect several servers. A move that is allowed once affects only one, or `crash once` would limit nothing. */
function ofServers(
  [ofOne, ofSeveral]: readonly [WhatIfLabel, WhatIfLabel],
  kind: 'timeout' | 'crash' | 'restart',
): Picker {
  return ({ frame, only, isOnce }) => {
    const candidates = only(candidatesFor(frame, kind));
    if (isOnce || candidates.length < 2) return one(ofOne, candidates, (id) => made(kind, id));
    function movesFor(chosen: readonly string[]): Move[] {
      if (chosen.length === 0) return [];
      return [[chosen.length === 1 ? kind : `${kind}All`, serverSet(chosen)]];
    }
    return { question: ofSeveral, candidates, movesFor, offersAll: true };
  };
}

function ofLink(first: WhatIfLabel, second: WhatIfLabel, kind: MoveKind): Picker {
  return ({ frame, only }) =>
    one(first, only(candidatesFor(frame, 'any')), (from) => ({
      question: second,
      subject: from,
      candidates: candidatesFor(frame, 'any', from),
      follow: (to) => made(kind, from, to),
    }));
}

const elect: Picker = ({ frame, only }) =>
  one('Which server runs for leader?', only(candidatesFor(frame, 'elect')), (id) =>
    withPeers(frame, id, 'Which servers does # ask for a vote?', {
      all: ['elect', id],
      some: ['electBy', id],
      note: 'If they have already voted in its term, or have a later one, it tries again in a new term.',
    }),
  );

const replicate: Picker = ({ frame, only }) =>
  one('Which leader replicates its log?', only(candidatesFor(frame, 'replicate')), (id) =>
    withPeers(frame, id, 'Which servers get the log of #?', {
      all: ['replicate', id],
      some: ['replicateTo', id],
      note: 'It sends them the entries that they lack. If that commits an entry, it tells them.',
    }),
  );

/** A write that has been sent is not offered again. A second x=1 would meet a goal that is about the first. */
function offeredWrites(situation: PuzzleSituation): string[] {
  const writes = new Set(situation.goalWrites);
  for (const { command } of situation.scenario.script)
    if ('operation' in command && command.operation.type === 'Put')
      writes.delete(`${command.operation.key}=${command.operation.value}`);
  return [...writes.add(operandsOf(situation).write)];
}

const write: Picker = (choosing) => {
  const { frame, only } = choosing;
  const writes = offeredWrites(choosing);
  return one('Which leader gets the write?', only(candidatesFor(frame, 'replicate')), (id) => {
    function follow(pair: string): ServerPick {
      const values = [clientsFor(frame, id).writer, pair, id];
      return withPeers(frame, id, 'Which servers get the write, besides #?', {
        all: ['writeTo', ...values],
        some: ['writeReaching', ...values],
        none: ['append', ...values],
        note: 'If that commits the write, it tells them.',
      });
    }
    const [first = '', second] = writes;
    return second
      ? {
          question: 'Which write does # get?',
          subject: id,
          candidates: writes,
          follow,
          note: 'Choose one of these writes.',
        }
      : follow(first);
  });
};

const read: Picker = (choosing) => {
  const { frame, only, value } = choosing;
  const { key } = operandsOf(choosing);
  const kind = READ_MODES.find((mode) => mode === value) ?? 'readFrom';
  return one('Which server gets the read?', only(candidatesFor(frame, 'receive')), (id) =>
    made(kind, clientsFor(frame, id).reader, key, id),
  );
};

const wait: Picker = ({ frame, value, holdsElections }) => {
  if (value === null) return letItRun(frame.settings, frame.servers.length);
  return made(holdsElections ? 'runWithoutElections' : 'run', value);
};

const retry: Picker = ({ frame }) => {
  const client = frame.clients.find(({ current, last }) => current || last?.outcome === 'failed');
  return client ? made('retry', client.id) : null;
};

const isolate: Picker = ({ frame, only }) => {
  const candidates = only(candidatesFor(frame, 'isolate'));
  if (candidates.length < 2)
    return one('Which server is cut off from the others?', candidates, (id) => made('split', id));
  return {
    question: 'Which servers are on one side?',
    candidates,
    offersAll: true,
    movesFor: (chosen) =>
      chosen.length > 0 && chosen.length < frame.servers.length ? [['split', serverSet(chosen)]] : [],
  };
};

const deliver: Picker = ({ scenario, only }) => {
  const links = blockedLinks(scenario).filter(({ from }) => only([from]).length > 0);
  const [first] = links;
  if (first && links.length === 1) return made('release', first.from, first.to);
  return one('Whose delayed messages arrive?', [...new Set(links.map(({ from }) => from))], (from) => ({
    question: 'Which server gets the messages of #?',
    subject: from,
    candidates: links.filter((link) => link.from === from).map(({ to }) => to),
    follow: (to) => made('release', from, to),
  }));
};

const transfer: Picker = ({ frame, only }) => {
  const from = leaderOf(frame)?.id ?? '';
  const candidates = only(candidatesFor(frame, 'transferTo'));
  return one('Which server takes over from #?', candidates, (to) => made('transfer', from, to), from);
};

const KINDS: Readonly<Record<AllowedKind, readonly [WhatIfLabel, Picker]>> = {
  elect: ['Run for leader…', elect],
  timeout: ['Time out…', ofServers(['Which server times out?', 'Which servers time out?'], 'timeout')],
  replicate: ['Replicate…', replicate],
  write: ['Write…', write],
  read: ['Read…', read],
  retry: ['Retry the request', retry],
  crash: ['Crash…', ofServers(['Which server crashes?', 'Which servers crash?'], 'crash')],
  'power-off': ['Cut the power…', ofOneServer('Which server loses power?', 'powerOff', 'powerOff')],
  wipe: ['Wipe a disk…', ofOneServer('Which server loses its disk?', 'wipe', 'wipe')],
  restart: ['Restart…', ofServers(['Which server restarts?', 'Which servers restart?'], 'restart')],
  pause: ['Pause…', ofOneServer('Which server pauses, while its clock keeps running?', 'pause', 'pause')],
  freeze: ['Freeze…', ofOneServer('Which server freezes, so that its clock stops too?', 'pause', 'freeze')],
  resume: ['Resume…', ofOneServer('Which server resumes?', 'resume', 'resume')],
  isolate: ['Split…', isolate],
  cut: ['Cut a link…', ofLink('Between which two servers?', 'Between # and which server?', 'cut')],
  heal: ['Heal the network', ({ frame }) => (frame.groups || frame.cuts.length > 0 ? made('heal') : null)],
  hold: [
    'Delay messages…',
    ofLink('Whose messages are delayed?', 'Which server gets the messages of #?', 'delay'),
  ],
  deliver: ['Deliver the delayed messages', deliver],
  add: ['Add a voter…', ofOneServer('Which server becomes a voter?', 'add', 'add')],
  remove: ['Remove a server…', ofOneServer('Which server is removed?', 'remove', 'remove')],
  transfer: ['Hand over…', transfer],
  snapshot: ['Take a snapshot…', ofOneServer('Which server takes a snapshot?', 'snapshot', 'snapshot')],
  wait: ['Let time pass', wait],
};

/** In the order of `allow`. `used` has the kind of each move so far. */
export function puzzleOffers(
  allowed: readonly Allowance[],
  situation: PuzzleSituation,
  used: readonly AllowedKind[],
): PuzzleOffer[] {
  return allowed.map((allowance) => {
    const { kind, servers, isOnce } = allowance;
    const [label, picker] = KINDS[kind];
    const isUsedUp = isOnce && used.includes(kind);
    const only = (ids: readonly string[]) => ids.filter((id) => servers?.includes(id) ?? true);
    let pick = isUsedUp ? null : picker({ ...situation, ...allowance, only });
    // If `allow` has narrowed the choice, a skipped question would look as if no other server could make the move.
    if (servers === null) pick = withoutSoleAnswer(pick);
    return { ...allowance, label, isUsedUp, pick };
  });
}

const MODE_LABELS: Readonly<Record<ReadMode, WhatIfLabel>> = {
  stale: 'any server alone',
  'leader-local': 'leader alone',
  'read-index': 'with ReadIndex',
  lease: 'under a lease',
};

/** What a button shows after its label, such as “only S2, S3” or the length of a wait. Empty if `allow` has only the move's name. */
export function serverLimit(
  { servers, value, holdsElections }: Allowance,
  wording: Pick<MoveWording, 'label' | 'name'>,
): string {
  const mode = READ_MODES.find((one) => one === value);
  const names = servers?.map((id) => wording.name(id)).join(', ');
  const limits = [
    mode ? wording.label(MODE_LABELS[mode]) : value,
    holdsElections && wording.label('without elections'),
    names && wording.label('only #', names),
  ];
  return limits.filter(Boolean).join(' · ');
}

/** Every move that a pick can lead to. */
export function movesOf(pick: ServerPick | null): Move[] {
  if (pick === null) return [];
  if (!isQuestion(pick)) return [pick];
  if (pick.follow) return pick.candidates.flatMap((id) => movesOf(pick.follow?.(id) ?? null));
  let sets: string[][] = [[]];
  for (const id of pick.candidates) sets = sets.flatMap((set) => [set, [...set, id]]);
  return sets.flatMap((set) => pick.movesFor?.(set) ?? []);
}
