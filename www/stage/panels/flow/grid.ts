// The scrolling list of the moves and their messages. It follows the run, and is drawn again only if something in it has changed.

import { html, noChange, nothing, type TemplateResult } from 'lit-html';
import { AsyncDirective, directive } from 'lit-html/async-directive.js';
import { ref } from 'lit-html/directives/ref.js';
import { t } from '../../../base/translations/t.ts';
import { heartbeatsText } from '../../../diagrams/flow/words.ts';
import { isStruckOut } from '../../../diagrams/moves/types.ts';
import { liveFlow } from '../../../diagrams/trace-queries/flow/live.ts';
import { movesOf } from '../../moves/run-moves.ts';
import { selectedRound } from '../../state/column.ts';
import { moveNotesOf } from '../../state/state.ts';
import type { PageProps } from '../card.ts';
import { lines } from '../icons.ts';
import { Announcer } from './announcer.ts';
import { cellId } from './cells.ts';
import { ColumnContent } from './content.ts';
import { inOtherRun } from './cursor.ts';
import { drawRows, type ShownList } from './drawing.ts';
import { ListInput } from './input.ts';
import { insteadPrompt } from './instead.ts';
import { RULE_POPOVER } from './known-rules.ts';
import { closeMoveMenu, moveMenu } from './move-menu.ts';
import { affectedMoves, notice } from './notice.ts';
import { indexOf, newestRow } from './rows.ts';
import { EARLIER_HEIGHT, Viewport } from './viewport.ts';

const UP = lines('M8 13V3M4 7l4-4 4 4');

class FlowGrid extends AsyncDirective {
  list!: ShownList;
  readonly announcer = new Announcer();
  readonly #viewport = new Viewport();
  readonly #input = new ListInput(this);
  /** What the last drawing depends on. */
  #drawn = '';
  /** Whether the run has not been read as far as the visitor has seen it. */
  #isBehind = false;

  render(props: PageProps): TemplateResult | typeof noChange {
    const { viewModel, state, dispatch } = props;
    const [viewport, input, before] = [this.#viewport, this.#input, this.list as ShownList | undefined];
    const { reader, isBehind } = viewModel.query((session) =>
      liveFlow(session, viewModel, movesOf(viewModel.scenario).moves),
    );
    if (isBehind) requestAnimationFrame(() => dispatch({ type: 'sliceDone' }));
    this.#isBehind = isBehind;
    const content = before?.content.reader === reader ? before.content : new ColumnContent(reader);
    const isOtherRun = content !== before?.content;
    // After a command, the reader wants to see its effect.
    if (isOtherRun || viewModel.scenarioRevision !== before?.props.viewModel.scenarioRevision) {
      viewport.hasScrolledAway = false;
      content.choices.clear();
      input.forgetPointer();
      closeMoveMenu(viewport.scroller.value);
    }
    viewport.resize(state);

    const hasNewMoves = content.update(props, isBehind);
    const drawn = drawingKey(props, content, isBehind);
    if (drawn === this.#drawn && !hasNewMoves) {
      this.list = { ...this.list, props, content };
      return noChange;
    }
    const view = content.viewAt(props, viewport.width);
    this.list = { props, content, view, viewport };
    // A screen reader ignores what a live region says when it appears. The measuring of a new column brings another rendering.
    this.#drawn = viewport.scroller.value ? drawn : '';
    if (!isBehind && viewport.scroller.value) this.announcer.update(props, content);

    const selected = reader.rows.rounds.get(selectedRound(state.scene) ?? -1);
    if (selected) content.uncover(selected);
    const holdsStill = viewport.hasScrolledAway || input.pointed !== null;
    viewport.arrange(content, view, holdsStill);
    if (isOtherRun) {
      const leftId = state.history.present.others[0]?.id ?? -1;
      input.cursor = inOtherRun(input.cursor, viewport.arranged, content.current, leftId);
    }
    if (selected) viewport.reveal(selected, view);
    else if (!holdsStill) follow(this.list);
    return this.#template();
  }

  redraw(): void {
    this.setValue(this.#template());
  }

  invalidate(): void {
    this.#drawn = '';
  }

  protected override disconnected(): void {
    this.#input.forgetPointer();
  }

  #template(): TemplateResult {
    const { props, content, viewport } = this.list;
    const input = this.#input;
    const cursor = indexOf(input.cursor?.row, viewport.arranged) < 0 ? null : input.cursor;
    const earlier = viewport.earlierCount;
    const earlierText = t(earlier === 1 ? '1 earlier move' : '# earlier moves', earlier);
    return html`<div class="flow-area" data-picture="flow" .style=${`--earlier:${earlier > 0 ? EARLIER_HEIGHT * viewport.zoom : 0}px;--zoom-of-list:${viewport.zoom}`}>
      ${earlier > 0 ? html`<button type="button" class="earlier-moves" @click=${input.showEarlier}>${UP}${earlierText}</button>` : nothing}<div class="flow-rows" role="grid" tabindex="0" aria-label=${t('Moves and messages')} aria-busy=${this.#isBehind}
          aria-rowcount=${viewport.arranged.rows.length} aria-activedescendant=${cursor ? cellId(cursor.row, cursor.cell) : nothing} ${ref(viewport.scroller)}
          @scroll=${input.scrolled} @keydown=${input.keyPressed} @click=${input.clicked} @focus=${input.focused}
          @pointermove=${input.pointerMoved} @pointerleave=${input.left} @blur=${input.blurred}>
        ${drawRows(this.list, cursor)}
      </div>${moveMenu(input.menuRow, input, props)}</div>
      ${this.#isBehind ? html`<p class="moves-notice is-floating">${t('Reading the run…')}</p>` : notice(props, content.moves, input.act)}
      <p class="visually-hidden moves-spoken" aria-live="polite">${this.announcer.text}</p>`;
  }
}

export const flowGrid = directive(FlowGrid);

/** What the drawing depends on, besides the moves. Most events are heartbeats, and change nothing. */
function drawingKey(props: PageProps, content: ColumnContent, isBehind: boolean): string {
  const { viewModel, state } = props;
  const { changedSeq } = content.reader.rows;
  return JSON.stringify([
    Math.min(viewModel.frame.seq, changedSeq + 1),
    changedSeq,
    content.current,
    isBehind,
    state.size.flow,
    state.scene.selection,
    state.replayProgress,
    state.scene.playing,
    RULE_POPOVER.value !== null,
    insteadPrompt(props),
    viewModel.reachedUs < (moveNotesOf(state).earlier?.untilUs ?? 0),
    heartbeatsText(viewModel.ui, viewModel.frame),
  ]);
}

/** Shows the newest row, and with it as much as fits of what is struck out. After a replay, what it has changed comes first. */
function follow({ props, content, view, viewport }: ShownList): void {
  const { moves, current, isOverview } = content;
  const affected = isOverview ? affectedMoves(props, moves) : [];
  const rows = viewport.arranged.moves;
  viewport.reveal(rows[moves.filter(isStruckOut).slice(0, 3).at(-1)?.number ?? -1], view);
  viewport.reveal(newestRow(viewport.arranged, current, view.seq), view);
  for (const { number } of affected.slice(0, 3).reverse()) viewport.reveal(rows[number], view);
}
