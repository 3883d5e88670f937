// Puts the engine's analysis of a position into four lines, for the stage, stories and pictures alike.
//
// The engine decides every fact. Each line has a file here that only chooses phrases for those facts.
// This file renders them with a figure's language, labels and names.
//
// The lines differ in scope. *Cluster* and *Next leader* say what is possible while the current faults last. *Writes* covers every
// continuation, including restarts and repairs. *Reads from any server* is about this moment.

import type { Label } from '../../../base/translations/labels.ts';
import { type Phrase, plainText, rendered, type Vocabulary } from '../../../base/translations/phrase.ts';
import type { Analysis } from '../../../generated/analysis.ts';
import { serverName } from '../format.ts';
import { clusterLine } from './cluster.ts';
import { leaderLine } from './leader.ts';
import { type AnalysisLine, LINE_IDS, type LineId, type LineTone } from './line.ts';
import { type LinePhrases, phrase } from './phrases.ts';
import { readsLine } from './reads.ts';
import { writesLine } from './writes.ts';

const LINES: Readonly<Record<LineId, { label: Label; phrasesOf(analysis: Analysis): LinePhrases }>> = {
  cluster: { label: 'Cluster', phrasesOf: clusterLine },
  leader: { label: 'Next leader', phrasesOf: leaderLine },
  writes: { label: 'Writes', phrasesOf: writesLine },
  reads: { label: 'Reads from any server', phrasesOf: readsLine },
};

/** All four lines, in the order of `LINE_IDS`. */
export const analysisLines = (analysis: Analysis, vocabulary: Vocabulary): AnalysisLine[] =>
  retoldLines(analysis, vocabulary, pastInLine);

/** The stage's timeline and list of moves tell the past, so its lines have that among their reasons. */
export const stageLines = (analysis: Analysis, vocabulary: Vocabulary): AnalysisLine[] =>
  retoldLines(analysis, vocabulary, pastInReasons);

const pastInLine = (line: LinePhrases): LinePhrases =>
  line.past ? { ...line, sentences: [...line.sentences, line.past] } : line;

const pastInReasons = (line: LinePhrases): LinePhrases =>
  line.past ? { ...line, reasons: [...line.reasons, [line.past]] } : line;

/** `retold` can change a line before it is rendered. */
export function retoldLines(
  analysis: Analysis,
  vocabulary: Vocabulary,
  retold: (line: LinePhrases, id: LineId) => LinePhrases,
): AnalysisLine[] {
  const textOf = (sentences: readonly Phrase[]) => plainText(partsOf({ sentences }, vocabulary));
  return LINE_IDS.map((id) => {
    const line = retold(LINES[id].phrasesOf(analysis), id);
    const parts = partsOf(line, vocabulary);
    const reasons = [plainText(rendered(line.clauses ?? [], vocabulary)), ...line.reasons.map(textOf)];
    return {
      id,
      label: textOf([phrase(line.label ?? LINES[id].label)]),
      text: plainText(parts),
      parts,
      sentences: sentencesOf(line, vocabulary),
      note: line.note ? textOf([line.note]) : '',
      tone: line.tone,
      reasons: reasons.filter((reason) => reason !== ''),
      servers: [...new Set(line.servers)].map(serverName),
      entries: line.entries ?? [],
      isQuiet: line.isQuiet,
      isSure: !line.isUnsure,
      gist: gistOf(line),
    };
  });
}

export const isAllWell = (lines: readonly AnalysisLine[]): boolean => lines.every(({ isQuiet }) => isQuiet);

const SEVERITY: Readonly<Record<LineTone, number>> = { good: 0, neutral: 0, warning: 1, bad: 2 };

/** The most severe line, or the first of several. *Next leader* is about a crash that has not happened, or follows from the first line. */
export function mainLine(lines: readonly AnalysisLine[]): AnalysisLine {
  return lines.reduce((main, line) =>
    line.id !== 'leader' && SEVERITY[line.tone] > SEVERITY[main.tone] ? line : main,
  );
}

const gistOf = ({ sentences, lastClause }: LinePhrases): string => JSON.stringify([sentences, lastClause]);

function sentencesOf(
  { sentences, lastClause }: LinePhrases,
  vocabulary: Vocabulary,
): AnalysisLine['sentences'] {
  const all = sentences.map((sentence) => partsOf({ sentences: [sentence] }, vocabulary));
  return lastClause ? [...all, partsOf({ sentences: [], lastClause }, vocabulary)] : all;
}

/** Renders sentences, and splits them at the asterisks of their labels. An asterisk in a name or value is text. */
function partsOf(
  { sentences, lastClause }: Pick<LinePhrases, 'sentences' | 'lastClause'>,
  vocabulary: Vocabulary,
): AnalysisLine['parts'] {
  const parts: { text: string; isStrong: boolean }[] = [];
  function add(text: string, isStrong: boolean): void {
    const last = parts.at(-1);
    if (last?.isStrong === isStrong) last.text += text;
    else if (text !== '') parts.push({ text, isStrong });
  }
  for (const sentence of lastClause ? [...sentences, lastClause] : sentences) {
    if (parts.length > 0 && !plainText(parts).endsWith('。')) add(' ', false);
    let isStrong = false;
    for (const { text, value } of rendered([sentence], vocabulary, sentence !== lastClause)) {
      for (const [i, piece] of (value ? [text] : text.split('*')).entries()) {
        if (i > 0) isStrong = !isStrong;
        add(piece, isStrong);
      }
    }
  }
  return parts;
}
