// The row below a wrong or doubtful line: a button that writes the correction, or else a link to the manual's list of words.

import { isolateHistory } from '@codemirror/commands';
import { EditorState, type Extension, StateEffect, StateField } from '@codemirror/state';
import { Decoration, EditorView, keymap, WidgetType } from '@codemirror/view';
import type { Correction } from '../../generated/engine.ts';

interface LineHelp {
  /** The end of its line. */
  readonly at: number;
  readonly correction: Correction | null;
  readonly manual: string | null;
}

export const IS_MAC = /Mac|iP/.test(navigator.platform);
export const CORRECT_KEY = IS_MAC ? '⌘.' : 'Ctrl+.';
export const CORRECT_SHORTCUT = IS_MAC ? 'Meta+.' : 'Control+.';

export const setLineHelp = StateEffect.define<readonly LineHelp[]>();

class HelpRow extends WidgetType {
  readonly #label: string | undefined;
  readonly #manual: string | null;

  constructor({ correction, manual }: LineHelp) {
    super();
    this.#label = correction?.label;
    this.#manual = manual;
  }

  override eq(other: HelpRow): boolean {
    return this.#label === other.#label && this.#manual === other.#manual;
  }

  toDOM(view: EditorView): HTMLElement {
    const row = element('div', '', 'ed-help');
    if (this.#label === undefined) {
      const link = element('a', 'See the list in the manual', 'link');
      // The website has `SCENARIO.md` as `scenario.html`.
      link.href = `docs/${this.#manual?.toLowerCase().replace('.md', '.html')}`;
      link.target = '_blank';
      row.append(link);
      return row;
    }
    const button = element('button', this.#label === '' ? 'Delete the line' : 'Write ');
    button.type = 'button';
    button.ariaKeyShortcuts = CORRECT_SHORTCUT;
    if (this.#label !== '') button.append(element('code', this.#label));
    button.onmousedown = (event) => event.preventDefault(); // the text keeps the focus
    button.onclick = () => correct(view, view.posAtDOM(row));
    row.append(button, element('kbd', CORRECT_KEY));
    return row;
  }
}

export function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  text: string,
  className = '',
): HTMLElementTagNameMap[Tag] {
  return Object.assign(document.createElement(tag), { textContent: text, className });
}

const shownHelp = StateField.define<readonly LineHelp[]>({
  create: () => [],
  update(old, { changes, effects, startState }) {
    const given = effects.find((effect) => effect.is(setLineHelp))?.value;
    if (given || changes.empty) return given ?? old;
    // The help of an edited line is out of date.
    const kept: LineHelp[] = [];
    for (const { at, correction, manual } of old) {
      if (changes.touchesRange(startState.doc.lineAt(at).from, at)) continue;
      if (correction && changes.touchesRange(correction.from, correction.to)) continue;
      const moved = correction && {
        ...correction,
        from: changes.mapPos(correction.from),
        to: changes.mapPos(correction.to),
      };
      kept.push({ at: changes.mapPos(at), correction: moved, manual });
    }
    return kept;
  },
  provide: (field) =>
    EditorView.decorations.from(field, (all) => {
      const row = (help: LineHelp) => Decoration.widget({ widget: new HelpRow(help), block: true, side: 1 });
      return Decoration.set(
        all.map((help) => row(help).range(help.at)),
        true,
      );
    }),
});

/** Writes the correction of the line at this offset, or else the nearest one. */
function correct(view: EditorView, offset: number): boolean {
  const end = view.state.doc.lineAt(offset).to;
  const offered = view.state.field(shownHelp).filter((help) => help.correction);
  const [nearest] = offered.sort((a, b) => Math.abs(a.at - end) - Math.abs(b.at - end));
  if (!nearest?.correction) return false;
  const { from, to, text } = nearest.correction;
  const changes = view.state.changes({ from, to, insert: text });
  view.dispatch({
    changes,
    selection: { anchor: changes.mapPos(nearest.at, 1) },
    scrollIntoView: true,
    annotations: isolateHistory.of('full'),
  });
  return true;
}

/** In px: the height of a row, and of the message above it, which wraps twice on a phone. */
const ROOM_FOR_ROW = 100;

function isBelowCursor({ doc, selection }: EditorState, all: readonly LineHelp[]): boolean {
  const end = doc.lineAt(selection.main.head).to;
  return all.some(({ at }) => at === end);
}

/** Authors mostly type in the last visible line, where a new row would be out of view. */
const keepInView: Extension = [
  EditorView.scrollMargins.of(({ state }) =>
    isBelowCursor(state, state.field(shownHelp)) ? { bottom: ROOM_FOR_ROW } : null,
  ),
  EditorState.transactionExtender.of(({ effects, startState: state, docChanged }) => {
    const given = effects.find((effect) => effect.is(setLineHelp))?.value;
    if (!given || docChanged || isBelowCursor(state, state.field(shownHelp))) return null;
    return isBelowCursor(state, given)
      ? { effects: EditorView.scrollIntoView(state.selection.main.head) }
      : null;
  }),
];

export const lineHelp: Extension = [
  shownHelp,
  keepInView,
  keymap.of([{ key: 'Mod-.', run: (view) => correct(view, view.state.selection.main.head) }]),
];
