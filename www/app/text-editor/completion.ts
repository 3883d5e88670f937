// Offers completions while the reader types, and explains the word at the cursor or the pointer.

import {
  acceptCompletion,
  autocompletion,
  type CompletionContext,
  type CompletionResult,
  completionKeymap,
  selectedCompletion,
} from '@codemirror/autocomplete';
import type { EditorState, Extension } from '@codemirror/state';
import { type EditorView, hoverTooltip, keymap, showPanel, tooltips } from '@codemirror/view';
import { cityCompletions } from './city-completion.ts';
import { outlineOfDoc } from './doc-outline.ts';
import { fieldCompletions, fieldHelp, isFieldLine } from './field-lines.ts';
import { completionsAt, helpAt, nextWords, type ScenarioContext, type WordHelp } from './grammar.ts';
import { IS_MAC } from './line-help.ts';
import { withIds } from './step-words.ts';

/** Options with a higher boost come first. The library allows values from -99 to 99, which keeps up to 198 options in the tables' order. */
const MAX_BOOST = 99;

/** Finds the completions. The list opens by itself only within an unfinished word, or where another word must follow. */
const completionSource =
  (context: () => ScenarioContext) =>
  ({ state, pos, explicit }: CompletionContext): CompletionResult | null => {
    const completions = completionsAt(state.doc.toString(), pos, context());
    if (completions === null || completions.options.length === 0) return null;
    const { from, word, words, options, isRequired } = completions;
    const isWanted =
      explicit ||
      (word === '' ? isRequired && words.length > 0 : options.every(({ label }) => label !== word));
    if (!isWanted) return null;
    const { names } = outlineOfDoc(state.doc);
    const hasNextWord = (label: string) => !nextWords([...words, withIds(label, names)]).has(null);
    return {
      from,
      options: options.map(({ label, detail, description, isDefault }, n) => ({
        label,
        detail,
        apply: hasNextWord(label) ? `${label} ` : label,
        // A setting is mostly for all servers and links, so its value comes before their names.
        boost: isDefault ? MAX_BOOST : Math.max(-MAX_BOOST, MAX_BOOST - 1 - n),
        description,
      })),
    };
  };

/** The same for a `#|` line. */
const fieldCompletionSource =
  (context: () => ScenarioContext) =>
  ({ state, pos, explicit }: CompletionContext): CompletionResult | null => {
    const { from: start, text } = state.doc.lineAt(pos);
    const [typed, rest] = [text.slice(0, pos - start), text.slice(pos - start)];
    const found = isFieldLine(typed) ? fieldCompletions(typed, rest, state.doc.toString(), context()) : null;
    if (found === null) return null;
    const { from, options, isRequired } = found;
    const word = typed.slice(from);
    const isFinished = options.some(({ label, apply }) => label === word && apply === undefined);
    if (!explicit && (word === '' ? !isRequired : isFinished)) return null;
    return {
      from: start + from,
      options: options.map((option, n) => ({ ...option, boost: Math.max(-MAX_BOOST, MAX_BOOST - n) })),
    };
  };

const helpIn = ({ doc }: EditorState, pos: number): WordHelp | null =>
  fieldHelp(doc.lineAt(pos).text) ?? helpAt(doc.toString(), pos);

/** Completion and help: a tooltip explains the word under the pointer, and a panel below the text the word at the cursor. */
export const completion = (context: () => ScenarioContext): Extension => [
  autocompletion({
    override: [completionSource(context), fieldCompletionSource(context), cityCompletions],
    icons: false,
    activateOnCompletion: ({ apply }) => typeof apply === 'string' && apply.endsWith(' '),
  }),
  keymap.of([...completionKeymap, { key: 'Tab', run: acceptCompletion }]),
  // Tooltips stay within the text, so that they do not cover the help panel or other parts of the page.
  tooltips({ tooltipSpace: ({ scrollDOM }) => scrollDOM.getBoundingClientRect() }),
  hoverTooltip((view, pos) => {
    const help = helpIn(view.state, pos);
    if (help === null) return null;
    const dom = document.createElement('div');
    dom.className = 'ed-meaning';
    dom.append(...helpElements(help));
    return { pos, above: true, create: () => ({ dom }) };
  }),
  showPanel.of((view) => {
    const dom = document.createElement('div');
    dom.className = 'ed-meaning';
    const render = () => dom.replaceChildren(...currentHelp(view));
    render();
    return {
      dom,
      update({ docChanged, selectionSet, startState, state }) {
        if (docChanged || selectionSet || selectedCompletion(startState) !== selectedCompletion(state))
          render();
      },
    };
  }),
];

/** Explains the selected completion, otherwise the word at the cursor, otherwise the keys of the editor. */
const currentHelp = ({ state }: EditorView): Node[] =>
  helpElements(
    (selectedCompletion(state) as WordHelp | null) ??
      helpIn(state, state.selection.main.head) ?? {
        label: '',
        detail: '',
        description: KEYS,
      },
  );

const MOD = IS_MAC ? '⌘' : 'Ctrl+';
const FORMAT = IS_MAC ? '⇧⌘F' : 'Shift+Alt+F';
const KEYS = `Ctrl+Space: completions. ${MOD}Enter: play to this line. ${FORMAT}: format. Esc: leave.`;

function helpElements({ label, detail, description }: WordHelp): Node[] {
  const labelElement = document.createElement('b');
  labelElement.textContent = label;
  const detailElement = document.createElement('span');
  detailElement.textContent = detail;
  return [labelElement, detailElement, document.createTextNode(description)];
}
