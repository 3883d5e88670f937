// The row below a line that is right, but whose author may want something else: buttons that each edit the text.

import { isolateHistory } from '@codemirror/commands';
import { type EditorState, type Extension, StateEffect, StateField } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, keymap, WidgetType } from '@codemirror/view';
import { changesOf } from './commands.ts';
import { diffLines } from './diff.ts';
import { CORRECT_KEY, CORRECT_SHORTCUT, element } from './line-help.ts';

interface Choice {
  readonly label: string;
  /** For screen readers, which do not read the label of the row with it. */
  readonly name: string;
  /** The whole text after it. */
  edited(): string;
}

export interface LineOffer {
  readonly label: string;
  /** The key for corrections takes the first. */
  readonly choices: readonly Choice[];
  /** Whether it shows only while the cursor is on its line. */
  readonly needsCursor: boolean;
}

/** By line number, from 1. */
type Offers = ReadonlyMap<number, { readonly offer?: LineOffer | null }>;

export const showOffers = StateEffect.define<Offers>();

const cursorLine = ({ doc, selection }: EditorState): number => doc.lineAt(selection.main.head).number;

function accept(view: EditorView, choice: Choice): void {
  const { doc } = view.state;
  const changes = changesOf(doc, diffLines(doc.toJSON(), choice.edited().split('\n')));
  view.dispatch({ changes, annotations: isolateHistory.of('full') });
}

class OfferRow extends WidgetType {
  readonly #offer: LineOffer;
  readonly #hasKey: boolean;

  constructor(offer: LineOffer, hasKey: boolean) {
    super();
    this.#offer = offer;
    this.#hasKey = hasKey;
  }

  override eq(other: OfferRow): boolean {
    return this.#offer === other.#offer && this.#hasKey === other.#hasKey;
  }

  toDOM(view: EditorView): HTMLElement {
    const row = element('div', this.#offer.label, 'ed-help ed-offer');
    for (const [i, choice] of this.#offer.choices.entries()) {
      const button = element('button', '');
      button.type = 'button';
      button.ariaLabel = choice.name;
      button.append(element('code', choice.label));
      button.onmousedown = (event) => event.preventDefault(); // the text keeps the focus
      button.onclick = () => accept(view, choice);
      row.append(button);
      if (i === 0 && this.#hasKey) button.ariaKeyShortcuts = CORRECT_SHORTCUT;
    }
    if (this.#hasKey && this.#offer.choices.length === 1) row.append(element('kbd', CORRECT_KEY));
    return row;
  }
}

/** An offer rewrites the text that it was made for, so any edit drops it. */
const offers = StateField.define<Offers>({
  create: () => new Map(),
  update: (old, { docChanged, effects }) =>
    effects.find((effect) => effect.is(showOffers))?.value ?? (docChanged ? new Map() : old),
});

function rowsOf(state: EditorState): DecorationSet {
  const rows = [];
  for (const [line, { offer }] of state.field(offers)) {
    const hasCursor = line === cursorLine(state);
    if (!offer || line > state.doc.lines || (offer.needsCursor && !hasCursor)) continue;
    const widget = new OfferRow(offer, hasCursor);
    rows.push(Decoration.widget({ widget, block: true, side: 1 }).range(state.doc.line(line).to));
  }
  return Decoration.set(rows, true);
}

function acceptAtCursor(view: EditorView): boolean {
  const choice = view.state.field(offers).get(cursorLine(view.state))?.offer?.choices[0];
  if (choice) accept(view, choice);
  return choice !== undefined;
}

/** It must come before the corrections, whose key also reaches those of other lines. */
export const lineOffers: Extension = [
  offers,
  EditorView.decorations.compute([offers, 'selection'], rowsOf),
  keymap.of([{ key: 'Mod-.', run: acceptAtCursor }]),
];
