// Puts moves into words, with the story's names and in its language.

import { isChinese } from '../../../base/translations/language.ts';
import { type Phrase, plainText, rendered, type Vocabulary } from '../../../base/translations/phrase.ts';
import type { WhatIfLabel } from '../../../base/translations/what-if.ts';
import { capitalized } from '../../../run/explain/format.ts';
import type { Scene } from '../../scene/scene.ts';
import { WORDING } from '../../state/wording-code.ts';
import { clauseOf, type Move, printed } from '../typed/kinds.ts';

/** The scenario language allows no more. */
const LONGEST_TITLE = 80;
/** By the number of moves that they name. */
const TITLES = [
  'What if it keeps running?',
  'What if #?',
  'What if #, and #?',
  'What if #, #, and #?',
  'What if #, #, #, and #?',
] as const;

export class MoveWording {
  readonly #vocabulary: Vocabulary;
  readonly #nameOf: (move: Move) => Phrase;

  /** A story's buttons are the clauses of its title, as in “What if S1 crashes?”. The stage has its own `nameOf`. */
  constructor(scene: Scene, names: ReadonlyMap<string, string>, nameOf = clauseOf) {
    const labels = WORDING.value?.pictureLabels(scene) ?? {}; // a figure with other labels has loaded this
    const inChinese = isChinese(scene.lang ?? '');
    if (inChinese) labels['#, #'] = '#、#'; // in pictures, this label separates clauses
    const others = (inChinese && WORDING.value?.allInChinese()) || [];
    this.#vocabulary = { names, labels: new Map([...others, ...Object.entries(labels)]) };
    this.#nameOf = nameOf;
  }

  name(id: string): string {
    return this.#vocabulary.names?.get(id) ?? id;
  }

  label(label: WhatIfLabel, ...values: string[]): string {
    return this.#text([label, values.map(printed)]);
  }

  /** A clause or a sentence, with a capital unless it begins with a name or a key. */
  phrase(phrase: Phrase): string {
    const runs = rendered([phrase], this.#vocabulary, true);
    return runs[0]?.value ? plainText(runs) : capitalized(plainText(runs));
  }

  move(move: Move): string {
    return this.phrase(this.#nameOf(move));
  }

  /** If not all moves fit, the title keeps the last one, which is usually the reader's question. */
  title(moves: readonly Move[]): string {
    const clauses = moves.filter(([kind]) => kind !== 'run').map(clauseOf);
    const last = clauses.slice(-1);
    const complete = TITLES[clauses.length];
    const candidates: Phrase[] = complete ? [[complete, clauses]] : [];
    if (clauses.length > 2) candidates.push(['What if #, …, and #?', [...clauses.slice(0, 1), ...last]]);
    if (clauses.length > 1) candidates.push(['What if … and then #?', last]);
    let letters: string[] = [];
    for (const candidate of candidates) {
      letters = [...this.#text(candidate).replace(/[;；#]/g, '')];
      if (letters.length <= LONGEST_TITLE) return letters.join('');
    }
    return `${letters.slice(0, LONGEST_TITLE - 1).join('')}…`;
  }

  #text(phrase: Phrase): string {
    return plainText(rendered([phrase], this.#vocabulary, true));
  }
}
