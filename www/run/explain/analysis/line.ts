// One line of the analysis, as a reader sees it. lines.ts makes the four lines, and loads on demand.

export const LINE_IDS = ['cluster', 'leader', 'writes', 'reads'] as const;
export type LineId = (typeof LINE_IDS)[number];

/** The colour of a line's strong parts. The words say the same without it. */
export type LineTone = 'good' | 'neutral' | 'warning' | 'bad';

export interface AnalysisLine {
  readonly id: LineId;
  readonly label: string;
  /** One or two short sentences. */
  readonly text: string;
  /** The text, split where the emphasis changes. */
  readonly parts: readonly { readonly text: string; readonly isStrong: boolean }[];
  /** The line's `parts`, grouped by sentence. */
  readonly sentences: readonly AnalysisLine['parts'][];
  /** A sentence that prevents a wrong conclusion where the line is shown without its reasons. Usually empty. */
  readonly note: string;
  readonly tone: LineTone;
  readonly reasons: readonly string[];
  /** The ids of the servers that the line is about. */
  readonly servers: readonly string[];
  readonly entries: readonly { readonly index: number; readonly term: number }[];
  /** Whether all is well, so that the line is shown only on request. */
  readonly isQuiet: boolean;
  /** False if the text only says why there is no answer. */
  readonly isSure: boolean;
  /** Equal for two lines that give the same answer, whatever their language and names. */
  readonly gist: string;
}
