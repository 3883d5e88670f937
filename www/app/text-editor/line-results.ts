// Shows beside each line what it did, or what is wrong with it. Below a wrong line, a button writes what its author probably meant.

import {
  type EditorState,
  type Extension,
  type Line,
  type Range,
  StateEffect,
  StateField,
  type Text,
} from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view';
import type { Correction } from '../../generated/engine.ts';
import { lineHelp, setLineHelp } from './line-help.ts';
import type { LineOffer } from './line-offers.ts';

export interface LineResult {
  readonly text: string;
  /** `failed` stops the run or makes the text invalid. After a `warning`, the run goes on. */
  readonly look: 'plain' | 'warning' | 'failed' | 'unreached';
  /** Whether it is that of a step whose messages and changes can be shown. */
  readonly unfolds?: boolean;
  readonly correction?: Correction | null;
  /** The page of the manual that lists what can stand there: `SCENARIO.md#header`. */
  readonly manual?: string | null;
  readonly offer?: LineOffer | null;
}

/** By line number, from 1. */
export type LineResults = ReadonlyMap<number, LineResult>;

const setLineResults = StateEffect.define<{ results: LineResults; keepsOthers: boolean }>();

/** With `keepsOthers`, the plain results of the other lines stay, so that nothing jumps while a line is half typed. */
export function showLineResults(
  doc: Text,
  results: LineResults,
  keepsOthers: boolean,
): StateEffect<unknown>[] {
  const help = [];
  for (const [line, { correction = null, manual = null }] of results)
    if (line <= doc.lines && (correction || manual)) help.push({ at: doc.line(line).to, correction, manual });
  return [setLineResults.of({ results, keepsOthers }), setLineHelp.of(help)];
}

/** CSS draws the result, so it is never selected, copied, or in the way of an input method. */
function decorationOf(result: LineResult, { from, length }: Line): Range<Decoration> {
  const { look, text, unfolds } = result;
  const style = `--line-length: ${length}; --result-length: ${text.length + (unfolds ? 2 : 0)}`;
  const attributes = { class: `ed-${look}${unfolds ? ' ed-unfolds' : ''}`, 'data-outcome': text, style };
  return Decoration.line({ result, attributes }).range(from);
}

const shownResults = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(old, { changes, effects, newDoc }) {
    const given = effects.find((effect) => effect.is(setLineResults))?.value;
    if (!given) return old.map(changes);
    const add: Range<Decoration>[] = [];
    for (const [line, result] of given.results)
      if (line <= newDoc.lines) add.push(decorationOf(result, newDoc.line(line)));
    const filter = (from: number, _to: number, { spec }: Decoration) =>
      given.keepsOthers && spec.result.look === 'plain' && !given.results.has(newDoc.lineAt(from).number);
    return old.map(changes).update({ add, filter, sort: true });
  },
  provide: (field) => EditorView.decorations.from(field),
});

export const lineResults: Extension = [shownResults, lineHelp];

export const resultAtCursor = (state: EditorState): LineResult | undefined =>
  resultOfLine(state, state.doc.lineAt(state.selection.main.head).from);

/** `from` is the start of the line. */
export function resultOfLine(state: EditorState, from: number): LineResult | undefined {
  const first = state.field(shownResults).iter(from);
  return first.from === from ? first.value?.spec.result : undefined;
}
