// Unfolds the result of a step into rows below its line. The page supplies the rows, and hears which one is chosen.

import {
  type EditorState,
  type Extension,
  MapMode,
  type Range,
  StateEffect,
  StateField,
  type Transaction,
} from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, WidgetType } from '@codemirror/view';
import { render } from 'lit-html';
import type { StepRow } from './folded-rows.ts';
import { resultOfLine } from './line-results.ts';
import { FIRST_ROWS, type RowList, rowList } from './row-list.ts';

export interface UnfoldingListener {
  toggled(): void;
  rowChosen(line: number, row: StepRow, button: HTMLElement): void;
}

interface UnfoldedStep extends Pick<RowList, 'rows' | 'limit'> {
  /** The start of its line. */
  readonly at: number;
}

/** Changes the step at an offset, or unfolds it. `null` folds it. */
const changeStep = StateEffect.define<{ at: number; to: Partial<UnfoldedStep> | null }>();
export const markRow = StateEffect.define<StepRow | null>();

function moved(steps: readonly UnfoldedStep[], { changes, newDoc }: Transaction): UnfoldedStep[] {
  const kept = new Map<number, UnfoldedStep>();
  for (const step of steps) {
    const offset = changes.mapPos(step.at, 1, MapMode.TrackAfter);
    if (offset === null) continue;
    const at = newDoc.lineAt(offset).from;
    kept.set(at, { ...step, at });
  }
  return [...kept.values()];
}

const unfoldedSteps = StateField.define<readonly UnfoldedStep[]>({
  create: () => [],
  update(old, transaction) {
    let steps = old.length > 0 && transaction.docChanged ? moved(old, transaction) : old;
    for (const effect of transaction.effects) {
      if (!effect.is(changeStep)) continue;
      const { at, to } = effect.value;
      const before = steps.find((step) => step.at === at) ?? { at, rows: null, limit: FIRST_ROWS };
      steps = steps.filter((step) => step !== before);
      if (to) steps = [...steps, { ...before, ...to }];
    }
    return steps;
  },
});

const chosenRow = StateField.define<StepRow | null>({
  create: () => null,
  update(old, { effects, docChanged, selection }) {
    const marked = effects.find((effect) => effect.is(markRow));
    if (marked) return marked.value;
    return docChanged || selection ? null : old;
  },
});

/** The rows of each unfolded line; `null` until the page has supplied them. */
export const unfoldedLines = (state: EditorState): Map<number, RowList['rows']> =>
  new Map(state.field(unfoldedSteps, false)?.map(({ at, rows }) => [state.doc.lineAt(at).number, rows]));

/** A step that is unfolded at the bottom of the text scrolls until this many of its rows show. */
const REVEALED_ROWS = 5;

export function showRows(view: EditorView, line: number, rows: readonly StepRow[]): void {
  const before = unfoldedLines(view.state).get(line);
  if (before === undefined) return; // it has been folded since
  view.dispatch({ effects: changeStep.of({ at: view.state.doc.line(line).from, to: { rows } }) });
  if (before !== null) return;
  const buttons = view.contentDOM.querySelectorAll(`.ed-step[data-line="${line}"] .ed-row`);
  buttons[Math.min(buttons.length, REVEALED_ROWS) - 1]?.scrollIntoView({ block: 'nearest' });
}

function toggle(view: EditorView, line: number, listener: UnfoldingListener): void {
  const to = unfoldedLines(view.state).has(line) ? null : {};
  view.dispatch({ effects: changeStep.of({ at: view.state.doc.line(line).from, to }) });
  listener.toggled();
}

class StepWidget extends WidgetType {
  readonly #list: RowList;
  readonly #listener: UnfoldingListener;

  constructor(list: RowList, listener: UnfoldingListener) {
    super();
    this.#list = list;
    this.#listener = listener;
  }

  override get estimatedHeight(): number {
    const { rows, limit } = this.#list;
    return 24 * Math.min(rows?.length ?? 0, limit);
  }

  override eq(other: StepWidget): boolean {
    return Object.entries(this.#list).every(([name, value]) => other.#list[name as keyof RowList] === value);
  }

  toDOM(view: EditorView): HTMLElement {
    const dom = document.createElement('div');
    dom.className = 'ed-step';
    dom.dataset.line = String(this.#list.line);
    this.updateDOM(dom, view);
    return dom;
  }

  /** The buttons stay, so the focus does too. */
  override updateDOM(dom: HTMLElement, view: EditorView): boolean {
    const { line } = this.#list;
    if (dom.dataset.line !== String(line)) return false;
    const list = rowList(this.#list, {
      toggle: () => toggle(view, line, this.#listener),
      choose: (row, button) => this.#listener.rowChosen(line, row, button),
      showUpTo: (limit) =>
        view.dispatch({ effects: changeStep.of({ at: view.state.doc.line(line).from, to: { limit } }) }),
      leave: () => view.focus(),
    });
    render(list, dom);
    return true;
  }
}

const UNFOLDED_LINE = Decoration.line({ class: 'ed-unfolded' });

/** Only the cursor's line has a button while it is folded. So Tab leads from the text to that step, and not through all of them. */
function decorationsOf(state: EditorState, listener: UnfoldingListener): DecorationSet {
  const { doc, selection } = state;
  const cursor = doc.lineAt(selection.main.head);
  const ranges: Range<Decoration>[] = [];
  function add({ at, rows, limit }: UnfoldedStep, isUnfolded: boolean): void {
    const { number: line, to } = doc.lineAt(at);
    const chosen = state.field(chosenRow);
    const list = { line, rows, limit, isUnfolded, chosen, hasCursor: line === cursor.number };
    if (isUnfolded) ranges.push(UNFOLDED_LINE.range(at));
    ranges.push(
      Decoration.widget({ widget: new StepWidget(list, listener), block: true, side: 2 }).range(to),
    );
  }
  const steps = state.field(unfoldedSteps);
  for (const step of steps) if (step.rows?.length !== 0) add(step, true);
  if (!steps.some(({ at }) => at === cursor.from) && resultOfLine(state, cursor.from)?.unfolds)
    add({ at: cursor.from, rows: null, limit: 0 }, false);
  return Decoration.set(ranges, true);
}

/** CSS draws a result in the lower right corner of its line, so only the position tells whether it was clicked. */
function isOnResult({ clientX, clientY }: MouseEvent, line: Element): boolean {
  const { width, height } = getComputedStyle(line, '::after');
  const { paddingRight, lineHeight } = getComputedStyle(line);
  const { right, bottom } = line.getBoundingClientRect();
  const px = Number.parseFloat;
  return (
    clientX >= right - px(paddingRight) - px(width) &&
    clientY >= bottom - Math.max(px(height), px(lineHeight))
  );
}

function resultPressed(event: MouseEvent, view: EditorView, listener: UnfoldingListener): boolean {
  const { target, button, shiftKey } = event;
  const isLine = target instanceof Element && target.matches('.ed-unfolds');
  if (!isLine || button !== 0 || shiftKey || !isOnResult(event, target)) return false;
  const line = view.state.doc.lineAt(view.posAtDOM(target));
  view.dispatch({ selection: { anchor: line.to }, userEvent: 'select.pointer' });
  // On a touch screen, the focus would open the keyboard, which covers the rows.
  if (matchMedia('(hover: hover)').matches) view.focus();
  toggle(view, line.number, listener);
  return true;
}

export const unfolding = (listener: UnfoldingListener): Extension => [
  unfoldedSteps,
  chosenRow,
  StateField.define<DecorationSet>({
    create: () => Decoration.none,
    update: (_, { state }) => decorationsOf(state, listener),
    provide: (field) => EditorView.decorations.from(field),
  }),
  EditorView.domEventHandlers({ mousedown: (event, view) => resultPressed(event, view, listener) }),
];
