// <raft-scenario>: the scenario's text in a CodeMirror editor. The page loads this file when the reader opens the text.
//
// The page passes its data in one object, the model, and the editor reports what the reader types. Commands that the reader gives
// elsewhere on the page are added to the text, also while the reader types, without moving the cursor. Undo in the editor affects only
// typed text; the page's own undo affects only commands.

import { history, historyKeymap, standardKeymap } from '@codemirror/commands';
import { Annotation, EditorState, type Extension, type StateEffect, Transaction } from '@codemirror/state';
import { EditorView, keymap, lineNumbers } from '@codemirror/view';
import { finishInSlices } from '../../base/browser/time-slices.ts';
import { scenariosOf } from '../../base/engine/cases.ts';
import { caseAtLine } from '../../base/engine/outline.ts';
import { warningsOf } from '../../features/figures/state/warnings.ts';
import type { LineWarning } from '../../generated/engine.ts';
import type { EditorModel } from '../../stage/panels/drawer/editor-model.ts';
import { changesOf, FORMAT_KEY, formatted, markErrors, replaceTypedSelection } from './commands.ts';
import { completion } from './completion.ts';
import { decorations, highlightLines, setPlayhead } from './decorations.ts';
import { diffLines, mergeLines } from './diff.ts';
import { outlineOfDoc, timeAt, timedCommands } from './doc-outline.ts';
import css from './editor.css?inline';
import { fieldErrors } from './field-errors.ts';
import { isFieldLine } from './field-lines.ts';
import { lineResults, showLineResults } from './line-results.ts';
import { mergeEdits } from './merge-edits.ts';
import { addWarnings, errorResults } from './problems.ts';
import { redoKey } from './redo-key.ts';
import { stepResults, stepsByLine } from './step-results.ts';

const sheet = new CSSStyleSheet();
sheet.replaceSync(css);

/** Marks a change that the page made, not the reader. */
const fromPage = Annotation.define<boolean>();

/** The editor's state for one page. It outlives the element, so that a reader who reopens the text finds the cursor and the undo history. */
class EditorSession {
  #state: EditorState | null = null;
  #view: EditorView | null = null;
  #model: EditorModel | null = null;
  /** The running scenario, as its author would write it. */
  #shown = '';
  /** The number of commands that the playhead has passed. */
  #passed = -1;
  #warningSearch = new AbortController();
  /** Keeps the cursor visible when an element below the text makes the editor smaller. */
  readonly #resizing = new ResizeObserver(() => {
    const view = this.#view;
    if (view?.hasFocus) view.dispatch({ effects: EditorView.scrollIntoView(view.state.selection.main.head) });
  });

  open(parent: HTMLElement, root: ShadowRoot): void {
    if (!root.adoptedStyleSheets.includes(sheet)) root.adoptedStyleSheets.push(sheet);
    const state = this.#state ?? EditorState.create({ extensions: this.#extensions(root) });
    this.#view = new EditorView({ state, parent, root });
    this.#resizing.observe(parent);
    this.#sync(null);
    // The arrow keys must get past the tab that shows the editor.
    if (root.activeElement?.matches('[role=tab][aria-selected=true]')) return;
    // On a phone, the keyboard would cover half of the text, so the reader has to tap it first.
    if (this.#model?.isEditing && !matchMedia('(pointer: coarse)').matches) this.#view.focus();
  }

  close(): void {
    this.#resizing.disconnect();
    this.#warningSearch.abort();
    this.#state = this.#view?.state ?? null;
    this.#view?.destroy();
    this.#view = null;
  }

  update(model: EditorModel): void {
    const last = this.#model;
    this.#model = model;
    this.#sync(last);
  }

  /** Updates the text, the errors and the playhead to the model. `last` is the previous model. */
  #sync(last: EditorModel | null): void {
    const [view, model] = [this.#view, this.#model];
    if (view === null || model === null) return;
    const changed =
      model.written !== last?.written ||
      model.currentText !== last?.currentText ||
      model.draft !== last?.draft;
    if (changed) this.#rewrite(view, model);
    if (changed || model.errors !== last?.errors) this.#showResults(view, model);
    this.#movePlayhead(view, model.atUs, changed);
  }

  /** Shows the errors of a text that does not run, and the results and warnings of one that does. */
  #showResults(view: EditorView, { draft, errors: refused, scenario }: EditorModel): void {
    this.#warningSearch.abort();
    const { doc } = view.state;
    const [text, outline] = [doc.toString(), outlineOfDoc(doc)];
    if (draft !== null || outline.errors.length > 0) {
      // The page's errors may be about the text before the last key. Only one that no line is to blame for stays.
      const errors = refused[0]?.expected ? outline.errors : refused;
      const results = errors.length > 0 ? errorResults(text, errors) : new Map();
      view.dispatch({ effects: [markErrors(view.state, errors), ...showLineResults(doc, results, true)] });
      return;
    }
    const cases = scenario.cases ? scenariosOf(text) : [scenario];
    const ofSteps = cases.flatMap((one) => [...stepResults(outline, one, 'full')]);
    const show = (warnings: readonly LineWarning[]) => {
      const results = new Map([...ofSteps, ...errorResults(text, [])]);
      addWarnings(results, warnings);
      view.dispatch({ effects: [markErrors(view.state, []), ...showLineResults(doc, results, false)] });
    };
    show(outline.warnings);
    // A second run of a reader's program could take as long as the first.
    if (scenario.program !== null) return;
    this.#warningSearch = new AbortController();
    const { signal } = this.#warningSearch;
    finishInSlices(warningsOf(text), signal).then(
      (warnings) => signal.aborted || view.state.doc !== doc || show(warnings),
      (thrown) => signal.aborted || reportError(thrown),
    );
  }

  /** Shows the running scenario. If the reader is typing, only the changes since the last call are merged into the typed text. */
  #rewrite(view: EditorView, { written, currentText, draft, dispatch }: EditorModel): void {
    const shown = withEditorLineEnds(mergeEdits(written, currentText, formatted));
    const typed = draft === null ? null : withEditorLineEnds(draft);
    const text = view.state.doc.toString();
    const newText = typed === null ? shown : typed !== text ? typed : mergeLines(this.#shown, text, shown);
    const isFirst = this.#shown === '';
    this.#shown = shown;
    if (newText === text) return;
    if (isFirst) view.dispatch({ changes: { from: 0, to: text.length, insert: newText }, ...PAGE_CHANGE });
    else replaceText(view, newText);
    if (typed !== null && newText !== typed) dispatch({ type: 'draftEdited', text: newText });
  }

  /** Marks the position of the playhead. Updates only when it passes a command, because this is called for every frame. */
  #movePlayhead(view: EditorView, atUs: number, changed: boolean): void {
    const passed = timedCommands(view.state.doc).filter((command) => command.atUs <= atUs).length;
    if (passed !== this.#passed || changed) view.dispatch({ effects: setPlayhead.of(atUs) });
    this.#passed = passed;
  }

  #extensions(root: ShadowRoot): Extension {
    const context = () => this.#model ?? { servers: 5, clients: 1, atUs: 0 };
    const goTo = (atUs: number) => this.#model?.dispatch({ type: 'scrubbed', atUs });
    return [
      lineNumbers(),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ 'aria-label': 'Scenario', tabindex: '0' }),
      history(),
      redoKey,
      completion(context),
      fieldErrors,
      keymap.of([
        { key: 'Mod-Enter', run: (view) => this.#playTo(view) },
        FORMAT_KEY,
        { key: 'Escape', run: (view) => leaveEditor(root, view) },
        ...historyKeymap,
        ...standardKeymap,
      ]),
      decorations(goTo),
      lineResults,
      EditorView.domEventHandlers({ beforeinput: replaceTypedSelection }),
      EditorView.updateListener.of(({ docChanged, transactions, state }) => {
        if (docChanged && !transactions.some((one) => one.annotation(fromPage)))
          this.#model?.dispatch({ type: 'draftEdited', text: state.doc.toString() });
      }),
    ];
  }

  /** Runs the typed text at once and moves the playhead to the time of the cursor's line. If that is the start, the run starts again. */
  #playTo({ state: { doc, selection } }: EditorView): boolean {
    const { draft, scenario: shown, dispatch } = this.#model as EditorModel;
    const { number } = doc.lineAt(selection.main.head);
    const position = caseAtLine(outlineOfDoc(doc), number);
    const isOtherCase = draft === null && position !== null && position !== shown.cases?.shown;
    const scenario = (isOtherCase && scenariosOf(doc.toString())[position]) || shown;
    const step = stepsByLine(outlineOfDoc(doc), scenario).get(number)?.at(-1);
    const [text, atUs] = [doc.toString(), step ? (step.result?.toUs ?? scenario.endUs) : timeAt(doc, number)];
    if (isOtherCase) dispatch({ type: 'caseChosen', position });
    else if (atUs === 0 || draft !== null) dispatch({ type: 'scenarioApplied', text, isDraft: atUs > 0 });
    if (atUs > 0) dispatch({ type: 'scrubbed', atUs });
    return true;
  }
}

const PAGE_CHANGE = { annotations: [fromPage.of(true), Transaction.addToHistory.of(false)] };

/** Replaces the text. Only lines that differ are changed. New lines are highlighted and scrolled into view. */
function replaceText(view: EditorView, text: string): void {
  const { doc } = view.state;
  const hunks = diffLines(doc.toString().split('\n'), text.split('\n'));
  view.dispatch({ changes: changesOf(doc, hunks), ...PAGE_CHANGE });
  // The offsets of the new lines are found by line number, because the change has moved them.
  const added: number[] = [];
  let shift = 0;
  for (const { from, to, lines } of hunks) {
    for (const [n, line] of lines.entries())
      if (!line.startsWith('#') || isFieldLine(line))
        added.push(view.state.doc.line(from + shift + n + 1).from);
    shift += lines.length - (to - from);
  }
  const [first] = added;
  if (first === undefined) return;
  const scroll: StateEffect<unknown> = EditorView.scrollIntoView(first, { y: 'nearest', yMargin: 40 });
  view.dispatch({ effects: [highlightLines.of(added), scroll] });
}

/** Moves the focus out of the editor, so that the page's shortcuts work again. */
function leaveEditor(root: ShadowRoot, { contentDOM }: EditorView): boolean {
  const button = root.querySelector<HTMLElement>('#edit');
  if (button) button.focus();
  else contentDOM.blur();
  return true;
}

/** The text with `\n` as line end, as CodeMirror has it. */
const withEditorLineEnds = (text: string): string => text.replace(/\r\n?/g, '\n');

const sessions = new WeakMap<Node, EditorSession>();

class ScenarioEditor extends HTMLElement {
  #desk: EditorSession | null = null;
  #model: EditorModel | null = null;

  set model(model: EditorModel) {
    this.#model = model;
    this.#desk?.update(model);
  }

  connectedCallback(): void {
    const root = this.getRootNode() as ShadowRoot;
    const desk = sessions.get(root) ?? new EditorSession();
    sessions.set(root, desk);
    this.#desk = desk;
    if (this.#model) desk.update(this.#model);
    desk.open(this, root);
  }

  disconnectedCallback(): void {
    this.#desk?.close();
    this.#desk = null;
  }
}

if (!customElements.get('raft-scenario')) customElements.define('raft-scenario', ScenarioEditor);
