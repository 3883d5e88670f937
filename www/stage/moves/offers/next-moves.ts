// What a reader can do next, at the end of a story's variation or on the stage.

import { parseCommands } from '../../../base/engine/engine.ts';
import { isMoveByMove } from '../../../base/engine/scenario.ts';
import type { Frame } from '../../../generated/engine.ts';
import { endOf, type SharedPast, withTypedMoves } from '../typed/append.ts';
import type { Continued } from '../typed/kinds.ts';
import { withoutHiddenLosses } from './hidden-losses.ts';
import { isMisleading } from './misleading.ts';
import { blockedLinks, type MoveOffer, offersFor, readModesIn, type Situation } from './offers.ts';
import { type ServerChoice, serverChoicesFor } from './server-choices.ts';
import type { MoveWording } from './wording.ts';

export interface NextMoves {
  /** The moment after the last move. */
  readonly frame: Frame;
  /** The ids of its servers. */
  readonly servers: readonly string[];
  readonly offers: readonly MoveOffer[];
  readonly choices: readonly ServerChoice[];
  /** What is still in force, and no picture shows. */
  readonly warnings: readonly string[];
  readonly wording: MoveWording;
}

/** `position` is from `Session.forkedText`. */
export function nextMovesAt(position: string, wording: MoveWording, base?: SharedPast): NextMoves {
  const end = endOf(position, base);
  const situation = { ...end, readModes: readModesIn(end.scenario.script) };
  return nextMovesIn(situation, (moves) => withTypedMoves(position, moves, base), wording, base);
}

export function nextMovesIn(
  situation: Situation,
  continued: Continued,
  wording: MoveWording,
  base?: SharedPast,
): NextMoves {
  const { frame, scenario } = situation;
  const offers = offersFor(situation).map((offer) =>
    isMoveByMove(scenario) && isMisleading(offer.move, frame) ? { ...offer, rank: 0 } : offer,
  );
  return {
    frame,
    servers: frame.servers.map(({ id }) => id),
    offers: withoutHiddenLosses(offers, continued, frame, base),
    choices: serverChoicesFor(situation),
    warnings: networkWarnings(situation, continued, wording),
    wording,
  };
}

const WARNINGS = {
  planAll: { hold: '#’s messages to # are still delayed.', drop: '#’s messages to # are still lost.' },
  plan: { hold: 'One message from # to # will be delayed.', drop: 'One message from # to # will be lost.' },
} as const;

export function networkWarnings(
  { scenario, frame }: Pick<Situation, 'scenario' | 'frame'>,
  continued: Continued,
  wording: MoveWording,
): string[] {
  const text = frame.plans.length > 0 ? continued([]) : '';
  const single = frame.plans
    .flatMap((line) => parseCommands(text, line))
    .filter((one) => one.type === 'plan');
  const warnings: string[] = [];
  for (const { type, handling, from, to } of [...blockedLinks(scenario), ...single])
    if (handling === 'hold' || handling === 'drop')
      warnings.push(wording.label(WARNINGS[type][handling], from, to));
  return warnings;
}
