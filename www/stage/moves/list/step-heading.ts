// Reads an author's step, such as `elect S1 by S2 S3`, so that it can be named in the words of a reader's move.

import type { ListLabel } from '../../../base/translations/list-label.ts';
import type { Phrase } from '../../../base/translations/phrase.ts';
import { listOf, MOVES, type Move, readMove } from '../typed/kinds.ts';
import { phrase } from './phrases.ts';

/** Stands for a value in the line of a move. */
const SLOT = /_(\d)_/g;

/** The move that writes this step. Those with a preparation do more than their line says. */
export function moveOfStep(step: string): Move | null {
  for (const [kind, { values, line, preparation }] of Object.entries(MOVES)) {
    if (preparation) continue;
    const template = line(...values.map((_, i) => `_${i}_`));
    const pattern = template.replace(
      SLOT,
      (_, i) => `(?<v${i}>${values[i] === 'servers' ? '[S\\d ]+' : '\\S+'})`,
    );
    const found = new RegExp(`^${pattern}$`).exec(step);
    // A set of servers is one word.
    const words = values.map((_, i) => found?.groups?.[`v${i}`]?.replaceAll(' ', '.') ?? '');
    const move = found && readMove([kind, ...words]);
    if (move) return move;
  }
  return null;
}

/** The wording of steps that omit the server and so mean the current leader, such as `put x=1 to nobody`. */
const BY_LEADER: readonly (readonly [RegExp, ListLabel])[] = [
  [/^(?:C\d )?put (\S+) to nobody$/, 'write #, which reaches no follower'],
  [/^(?:C\d )?put (\S+) to ([S\d ]+)$/, 'write #, which reaches only #'],
  [/^replicate$/, 'the leader replicates its log'],
  [/^replicate to ([S\d ]+)$/, 'the leader replicates its log only to #'],
  [/^replicate to ([S\d ]+) through (\d+)$/, 'the leader sends # its log up to entry #'],
];

export function leadersStep(step: string): Phrase | null {
  for (const [pattern, label] of BY_LEADER) {
    const [, ...values] = pattern.exec(step) ?? [];
    if (pattern.test(step)) return phrase(label, ...values.map((value) => listOf(value.split(' '))));
  }
  return null;
}
