// Reads the canonical lines of a puzzle's run: which belong to its position, and which offered move a step makes. Only steps count,
// because anybody can edit a link, and the words of a `move` line are unchecked.

import type { Frame } from '../../generated/engine.ts';
import { leaderOf, peersOf } from '../../run/explain/quorum.ts';
import { lineOf, type Move, serverSet } from '../../stage/moves/typed/kinds.ts';
import type { AllowedKind } from './allowed.ts';
import { movesOf, type PuzzleOffer } from './offers.ts';

const FAULT_OF_SEVERAL = /^(crash|power-off|wipe|restart|pause|freeze|resume)((?: S\d+)+)$/;
const WITH_PEERS = /^(.* (S\d+)) (?:by|to)((?: S\d+)+)$/;
const TO_LEADER = /^(replicate|(?:C\d )?(?:put|get) \S+)(?= to |$)/;

/** The lines of a canonical text that determine the run up to its fork. Without a fork, they equal those of no puzzle. */
export function positionLines(text: string): string[] {
  const lines = text.split('\n');
  const fork = lines.findIndex((line) => /^(?:@\S+ +)?move-by-move$/.test(line));
  return lines
    .slice(0, fork + 1)
    .filter((line) => line !== '' && !/^(?:@\S+ +)?(?:title|say|note|start|expect)\b/.test(line));
}

/** `position` with one more step, just before the reader's first move. */
export const withLastStep = (position: string, step: string): string =>
  position.replace(/^(@\S+ +)?move-by-move$/m, `$1${step}\n$&`);

/** A move of a solution may fail, as an election does in a split vote. */
export const withTry = (step: string): string => (/^(?:try|wait) /.test(step) ? step : `try ${step}`);

const withoutTry = (step: string): string => step.replace(/^try /, '');

/** The canonical spelling shortens five or more servers in a row to `S1..S5`. This lists them again. */
export const withoutRanges = (line: string): string =>
  line.replace(/(?<= )S(\d+)\.\.S(\d+)(?= |$)/g, (_, first, last) =>
    Array.from({ length: last - first + 1 }, (_, i) => `S${Number(first) + i}`).join(' '),
  );

/** A canonical step as a move writes it. */
export const plainStep = (step: string): string => withoutRanges(withoutTry(step));

/** Adding a client changes nothing by itself. */
export const isPreparation = (step: string): boolean => /^clients \d$/.test(withoutTry(step));

export const changesRules = (line: string): boolean => /^(?:set|off|on) /.test(withoutTry(line));

/** A step for each server: `wipe S1 S3` is two moves, because only one disk at a time is offered. The step must be plain. */
export function singleSteps(step: string): string[] {
  const [, verb, servers] = FAULT_OF_SEVERAL.exec(step) ?? [];
  return servers?.match(/S\d+/g)?.map((id) => `${verb} ${id}`) ?? [step];
}

/** The same text for all ways to write a step: it names its leader, and its servers in order unless all take part. */
export function normalForm(step: string, frame: Frame): string {
  const line = step.replace(/^C1 /, '').replace(TO_LEADER, `$1 via ${leaderOf(frame)?.id}`);
  // `timeout` keeps its order, which decides whose requests arrive first.
  const [verb = '', ...servers] = line.split(' ');
  if (['isolate', 'crash', 'restart'].includes(verb)) return `${verb} ${serverSet(servers)}`;
  const [, start = line, actor, peers] = WITH_PEERS.exec(line) ?? [];
  if (!actor || !peers) return line;
  const set = serverSet(peers.trim().split(' '));
  return set === serverSet(peersOf(frame, actor)) ? start : `${start} with ${set}`;
}

const KIND_OF_VERB: Readonly<Record<string, AllowedKind>> = { put: 'write', get: 'read' };

/** The word that `allow` has for a step, if it has any. */
export function kindOfStep(step: string): string {
  const [verb = ''] = step.replace(/^C\d /, '').split(' ');
  return KIND_OF_VERB[verb] ?? verb;
}

/** The offer for the kind of a single step, if that kind is allowed. */
export const offerFor = (step: string, offers: readonly PuzzleOffer[]): PuzzleOffer | undefined =>
  offers.find(({ kind }) => kind === kindOfStep(step));

export function offeredMove(step: string, { pick }: PuzzleOffer, frame: Frame): Move | undefined {
  const wanted = normalForm(step, frame);
  return movesOf(pick).find((move) => normalForm(lineOf(move), frame) === wanted);
}
