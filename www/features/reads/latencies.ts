// Compares the ways to read. The scenario runs once in each way, with the same seed and the same faults. The table has one row per way:
// replies, latency, messages and stale reads, and the distribution of the latencies on a common axis.

import { html, nothing, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { commandText } from '../../base/engine/engine.ts';
import { settingValue } from '../../base/engine/settings.ts';
import { round } from '../../diagrams/geometry.ts';
import { classes } from '../../diagrams/selectable.ts';
import type { Command, ReadMode, ReadTable, StaleRead, WayRow } from '../../generated/engine.ts';
import { duration, time } from '../../run/explain/format.ts';
import { readModeSummary } from '../../run/explain/messages.ts';
import { type RulesOff, rulesOffIn } from '../../run/explain/rules-off.ts';
import { wayName } from '../../run/explain/ways-to-read.ts';
import { hasReads } from '../../run/scenario/read-modes.ts';
import { withServerNames } from '../../stage/panels/renamed.ts';
import type { Dispatch } from '../../stage/state/actions.ts';
import type { ViewModel } from '../../stage/state/view-model.ts';
import { latencySheet } from '../../stage/style/sheets.ts';
import {
  type Axis,
  answeredWithin,
  axisMarks,
  COLUMNS,
  formatLatency,
  HISTOGRAM_HEIGHT,
  histogram,
  latencyAxis,
  latencySummary,
  modeVerdict,
  percentage,
} from './latency-diagram.ts';
import styles from './reads.css?inline';
import type { ReadsAction, StateWithReads } from './state.ts';

latencySheet.replaceSync(styles);

export function reads(
  viewModel: ViewModel,
  state: StateWithReads,
  dispatch: Dispatch<ReadsAction>,
): TemplateResult {
  const { scenario, frame } = viewModel;
  if (!hasReads(scenario)) return noReads(frame.protocol === 'raft', frame.clients.length, dispatch);
  const { table } = state.reads;
  if (table === null)
    return html`${progress(state.reads)}<p class="soft pad">Running the scenario once for each read mode…</p>`;
  return html`${guard([state.reads, state.scene.staleReadsOf, state.scene.selection, scenario], () => withServerNames(comparisonTable(table, viewModel, state, dispatch), viewModel.ui))}`;
}

/** The progress of the runs; nothing after they have ended. */
function progress({ table, running }: StateWithReads['reads']): TemplateResult | typeof nothing {
  const done = table === null ? 0 : (100 * table.atUs) / Math.max(1, table.endUs);
  return running
    ? html`<progress max="100" value=${Math.round(done)} aria-label="Progress of the runs"></progress>`
    : nothing;
}

/** Shown if no client reads. If there is a client, a button lets it read and write. */
function noReads(raft: boolean, clients: number, dispatch: Dispatch<ReadsAction>): TemplateResult {
  const load: Command = {
    type: 'load',
    client: `C${clients}`,
    load: { kind: 'mixed', getsPpm: 800_000, pace: 'every', us: 20_000 },
  };
  return html`<div class="pad none"><p class="soft">${
    raft
      ? 'No client reads in this scenario. Raft has five read modes, and the fast ones may return stale values. Once clients read, this table compares them.'
      : 'Two-phase commit has one read mode: the server that receives a read replies from its own data.'
  }</p>
  ${
    raft && clients > 0
      ? html`<button type="button" class="button" @click=${() => dispatch({ type: 'commandGiven', commands: [load] })}>Let C${clients} read and write: <span class="mono">${commandText(load)}</span></button>`
      : nothing
  }</div>`;
}

function comparisonTable(
  table: ReadTable,
  { scenario, frame }: ViewModel,
  state: StateWithReads,
  dispatch: Dispatch<ReadsAction>,
): TemplateResult {
  const off = rulesOffIn(frame);
  const axis = latencyAxis(table.ways);
  const { pointUs } = state.reads;
  const at = (us: number) => axis.x(us);
  const current = settingValue(scenario.settings, 'reads');
  const point = (event: PointerEvent) => {
    const box = (event.currentTarget as Element).getBoundingClientRect();
    dispatch({ type: 'latencyPointed', us: axis.us((event.clientX - box.left) / box.width) });
  };
  const leave = () => dispatch({ type: 'latencyPointed', us: null });
  const row = (
    way: WayRow,
  ) => html`<div role="row" class=${classes('way', way.mode === current && 'current')}>
      <span role="rowheader"><button type="button" class="link" aria-pressed=${way.mode === current}
        title="${modeSummary(way.mode, off)} Click to run this scenario with: set reads ${way.mode}"
        @click=${() => dispatch({ type: 'readModeChosen', mode: way.mode, stale: null })}>${wayName(way.mode)}</button></span>
      ${COLUMNS.map(([head, , of]) => html`<span role="cell" data-head=${head}>${of(way)}</span>`)}
      ${verdict(way, off, state, dispatch)}
      <span role="cell" class="took" title=${latencySummary(way)} @pointermove=${point} @pointerleave=${leave}><svg class="picture hills" viewBox="0 0 200 ${HISTOGRAM_HEIGHT}" preserveAspectRatio="none" aria-hidden="true">${histogram(way, axis, pointUs)}</svg>${
        pointUs === null
          ? nothing
          : html`<span class="within ${at(pointUs) > 0.55 ? 'left' : ''}">${percentage(answeredWithin(way, pointUs), way.reads.ok)}</span>`
      }</span>
    </div>
    ${way.mode === state.scene.staleReadsOf ? staleReadList(way, state, dispatch) : nothing}`;
  return html`${progress(state.reads)}<div class="ways scroll" tabindex="0" role="table" aria-label="Comparison of read modes">
    <div role="row" class="heads">
      <span role="columnheader">reads</span>
      ${COLUMNS.map(([head, says]) => html`<span role="columnheader" title=${says}>${head}</span>`)}
      <span role="columnheader" class="verdict" title="Whether the writes and reads in this mode are linearizable, as if there were a single copy of the data">verdict</span>
      <span role="columnheader" class="took" @pointermove=${point} @pointerleave=${leave}>${scale(table.ways, axis, state, dispatch)}</span>
    </div>
    ${table.ways.map(row)}
    ${table.warning === null ? nothing : html`<p class="caveat">${table.warning}</p>`}
    <p class="key">Each histogram shows how the latencies are distributed. The thick line marks the median, the thin line the 99th percentile.
      Times are in ms. Click a mode to run this scenario with it. <kbd>Z</kbd> undoes this.</p>
  </div>`;
}

/** If reads were stale, a button lists them. */
function verdict(
  way: WayRow,
  off: RulesOff,
  { scene: { staleReadsOf: listed } }: StateWithReads,
  dispatch: Dispatch<ReadsAction>,
): TemplateResult {
  const { mode, because, stale, cutShort, atUs } = way;
  const [look, mark, words] = modeVerdict(way);
  const until = cutShort ? ` This run was stopped at ${time(atUs)} because it has too many events.` : '';
  const marked = html`<span aria-hidden="true">${mark}</span> ${words}${cutShort ? '…' : ''}`;
  return html`<span role="cell" class="verdict ${look}" title="${because ?? modeSummary(mode, off)}${until}">${
    stale === 0
      ? marked
      : html`<button type="button" class="link bad" aria-expanded=${mode === listed} aria-label="${words}: list them"
          @click=${() => dispatch({ type: 'staleReadsListed', mode })}>${marked}</button>`
  }</span>`;
}

/** The stale reads of a mode. A click runs the scenario in this mode and moves to the time at which the read returned. */
function staleReadList(
  way: WayRow,
  { scene: { selection } }: StateWithReads,
  dispatch: Dispatch<ReadsAction>,
): TemplateResult {
  const { mode, stale, staleReads } = way;
  const one = (
    read: StaleRead,
  ) => html`<li><button type="button" class="stale-read" aria-pressed=${selection?.type === 'event' && selection.seq === read.invoked}
      @click=${() => dispatch({ type: 'readModeChosen', mode, stale: read })}><span class="when">${time(read.atUs)}</span>
      <span>${read.client} get ${read.key} → ${read.value ?? 'nothing'}; ${read.missedText} was acknowledged ${duration(read.atUs - read.missedUs)} before</span></button></li>`;
  const more = stale - staleReads.length;
  return html`<div role="row" class="listed"><div role="cell"><ul aria-label="Stale reads, ${wayName(mode)}">${staleReads.map(one)}
    ${more > 0 ? html`<li class="soft">and ${more} more</li>` : nothing}</ul></div></div>`;
}

/** The axis of the latencies. It is a slider that shows which share of the reads was answered within a time. */
function scale(
  ways: readonly WayRow[],
  axis: Axis,
  state: StateWithReads,
  dispatch: Dispatch<ReadsAction>,
): TemplateResult {
  const { pointUs } = state.reads;
  const to = (us: number | null) => dispatch({ type: 'latencyPointed', us });
  const now = pointUs ?? ways.find(({ reads }) => reads.p50Us !== null)?.reads.p50Us ?? axis.from;
  const key = (event: KeyboardEvent) => {
    const step = {
      ArrowRight: 1.1,
      ArrowUp: 1.1,
      ArrowLeft: 1 / 1.1,
      ArrowDown: 1 / 1.1,
      PageUp: 2,
      PageDown: 0.5,
    }[event.key];
    if (event.key === 'Escape' || step === undefined) return;
    event.preventDefault();
    event.stopPropagation(); // otherwise the page's shortcuts would step as well
    to(axis.us(axis.x(now * step)));
  };
  const said = ways
    .map((way) => `${wayName(way.mode)} ${percentage(answeredWithin(way, now), way.reads.ok)}`)
    .join(', ');
  return html`<span class="scale" role="slider" tabindex="0" aria-label="Answered within" aria-valuemin=${Math.round(axis.from)} aria-valuemax=${Math.round(axis.to)}
    aria-valuenow=${now} aria-valuetext="${formatLatency(now)} ms: ${said}" title="Latency of reads, in ms. Point at a latency, or use the arrow keys, to see the percentage of reads answered within that time"
    @keydown=${key} @focus=${() => to(now)} @blur=${() => to(null)}>${
      pointUs === null
        ? axisMarks(axis).map((us) => axisLabel(axis.x(us), duration(us)))
        : axisLabel(axis.x(pointUs), `≤ ${formatLatency(pointUs)} ms`)
    }</span>`;
}

/** A label on the axis. Its position is set as a property, because the embedding page may forbid style attributes. */
const axisLabel = (x: number, words: string): TemplateResult =>
  html`<span .style=${`--x:${round(x * 100)}`}>${words}</span>`;

/** What a read mode guarantees. */
const modeSummary = (mode: string, off: RulesOff): string =>
  mode === 'log'
    ? 'A read is an entry in the log, like a write. The leader replies when the entry is committed (§8).'
    : readModeSummary(mode as ReadMode, off);
