// Lists and runs of sentences in the reader's language, for texts that `t` translates at once.

import { currentLabels, t } from '../../base/translations/t.ts';
import { type Caption, resultCaption } from './caption.ts';
import { shortList } from './format.ts';
import { type Conjunction, listOf } from './phrases.ts';

/** `S1, S2 and S3` */
export const tList = (names: readonly string[], last: Conjunction = 'and'): string =>
  t(listOf(shortList(names), last));

/** `entry 4`, `entries 4–6` */
export const tEntries = (from: number, through: number): string =>
  from === through ? t('entry #', from) : t('entries #–#', from, through);

/** Chinese has no space between sentences. */
export const sentences = (...parts: readonly string[]): string =>
  parts.reduce((text, next) => (text.endsWith('。') ? text + next : `${text} ${next}`));

/** A sentence as it follows a colon. The name of a server keeps its capital. */
export const clauseOf = (sentence: string): string =>
  sentence.endsWith('。')
    ? sentence.slice(0, -1)
    : sentence.slice(0, -1).replace(/^[A-Z][a-z ]/, (start) => start.toLowerCase());

/** A caption as a card shows it. */
export const inLanguage = (caption: Caption): Caption =>
  caption.phrases ? resultCaption(caption.phrases, { labels: currentLabels() }) : caption;
