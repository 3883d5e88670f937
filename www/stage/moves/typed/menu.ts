// The menu from which a reader makes a move, and the servers that they pick for it. The stage, *What if…?* and puzzles share it.

import type { WhatIfLabel } from '../../../base/translations/what-if.ts';
import { type Chooser, withPressed } from '../../../run/scenario/chooser.ts';
import type { Move } from './kinds.ts';

export interface ServerQuestion extends Chooser {
  /** `subject` fills its `#`. */
  readonly question: WhatIfLabel;
  readonly subject?: string;
  /** Replaces the usual sentence below the question. */
  readonly note?: WhatIfLabel;
  /** The server whose menu has it. */
  readonly server?: string | null;
  /** How many servers the reader has to choose. The default is `most`, or else 1. */
  readonly least?: number;
  /** Empty if the reader has to choose more servers, or others. */
  movesFor?(chosen: readonly string[]): Move[];
  /** Whether one button makes the move with all candidates. */
  readonly offersAll?: boolean;
  /** Set in place of `movesFor` if one click answers the question. */
  follow?(id: string): ServerPick;
}

/** A move, or what is left to decide about it. */
export type ServerPick = Move | ServerQuestion;

export const isQuestion = (pick: ServerPick): pick is ServerQuestion => 'question' in pick;

export type MoveMenu =
  | { readonly type: 'suggested' | 'all' }
  | { readonly type: 'server'; readonly id: string }
  | {
      readonly type: 'choice';
      /** The text of the button that has opened it. */
      readonly label: WhatIfLabel;
      readonly choice: ServerQuestion;
      readonly chosen: readonly string[];
    };

export const SUGGESTED: MoveMenu = { type: 'suggested' };

export const menuOrMove = (pick: ServerPick, label: WhatIfLabel): MoveMenu | Move =>
  isQuestion(pick) ? { type: 'choice', label, choice: pick, chosen: [] } : pick;

/** A press on a server opens or closes its menu. While servers are being chosen, it answers the question. */
export function afterPress(menu: MoveMenu, id: string): MoveMenu | Move {
  if (menu.type !== 'choice')
    return menu.type === 'server' && menu.id === id ? SUGGESTED : { type: 'server', id };
  const { choice, label, chosen } = menu;
  if (choice.follow && choice.candidates.includes(id)) return menuOrMove(choice.follow(id), label);
  return { ...menu, chosen: withPressed(choice, chosen, id) };
}
