// What the views of a recording share.

import { html, nothing, type TemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { appearanceOf } from '../../diagrams/appearance/build.ts';
import { logColumns, minLogsHeight } from '../../diagrams/logs/layout.ts';
import { minSpaceTimeHeight } from '../../diagrams/space-time/layout.ts';
import { type Size, type Ui, UNTOUCHED } from '../../diagrams/types.ts';
import { ONE_BY_ONE } from '../../generated/engine.ts';
import type { FailedTest, RecordedFinding, Recordings } from '../../generated/recording.ts';
import { type Highlight, NO_HIGHLIGHT } from '../../run/explain/violations.ts';
import { renamed } from '../../stage/panels/renamed.ts';
import { evidenceOf } from './explain.ts';
import { firstIndex, type Moment } from './frames.ts';
import { labelsOf } from './labels.ts';
import type { RunLanes } from './lanes.ts';
import type { Replay } from './replay.ts';
import type { Dispatch, JudgeState } from './state.ts';

/** What each view needs. */
export interface Props {
  readonly file: Recordings;
  readonly replay: Replay;
  readonly lanes: RunLanes;
  readonly state: JudgeState;
  /** The step before the playhead. */
  readonly at: number;
  /** The measured sizes of the page and of the areas of the diagrams, by name. */
  readonly sizes: ReadonlyMap<string, Size>;
  readonly dispatch: Dispatch;
  /** Answers the question of the run. `null` if the trace cannot be read again. */
  readonly answer: ((answer: string) => void) | null;
}

/** While the layout changes, an area can be narrower than any diagram. */
const NARROWEST = 100;

/** The area of a diagram, which is drawn once the area has been measured. */
export function area({ sizes }: Props, name: string, draw: (size: Size) => TemplateResult): TemplateResult {
  const size = sizes.get(name);
  return html`${keyed(name, html`<div class="drawing" data-area=${name}>${size && size.width >= NARROWEST ? draw(size) : nothing}</div>`)}`;
}

/** The state of the view for a diagram of this size. One with many rows gets the height that it needs, and scrolls. */
export function uiFor({ replay, state, at }: Props, moment: Moment, size: Size): Ui {
  const rows = Math.min(replay.names.length, ONE_BY_ONE);
  const atLeast = (height: number) => ({ ...size, height: Math.max(size.height, height) });
  const logCount = logColumns(size.width);
  return {
    ...UNTOUCHED,
    names: replay.printed,
    appearance: replay.printed && appearanceOf({ names: Object.fromEntries(replay.printed) }),
    size: {
      cluster: size,
      timeline: size,
      logs: atLeast(minLogsHeight(rows)),
      'space-time': atLeast(minSpaceTimeHeight(rows, 0)),
    },
    selection: state.selection,
    atUs: state.atUs,
    window: state.window,
    logCount,
    logFrom: firstIndex(moment, state.logFrom, logCount),
    logFollows: state.logFrom === null,
    highlight: state.finding ? highlightOf(replay, state.finding, at) : NO_HIGHLIGHT,
    isRecorded: true,
    lineAtStart: replay.run.lineAtStart,
    labels: labelsOf(replay, state),
  };
}

/** The evidence is always marked. Servers and entries are marked at the line that breaks the rule. */
function highlightOf(replay: Replay, finding: RecordedFinding, at: number): Highlight {
  const evidence = evidenceOf(replay, finding);
  const names = at === finding.step ? finding.servers : [];
  return {
    ...NO_HIGHLIGHT,
    names: new Set(names),
    entries: new Set(names.map((name) => `${name} ${finding.index}`)),
    events: new Set(evidence),
    places: evidence.map((seq) => ({ seq, atUs: replay.timeOf(seq), name: replay.step(seq).server })),
  };
}

/** Puts the trace's own names into sentences. Lines of the trace and scenarios must stay as they are. */
export const named = <Part>({ replay }: Pick<Props, 'replay'>, part: Part): Part =>
  renamed(part, { names: replay.printed });

/** `line 79`, as a link to that step. */
export const lineLink = ({ replay, dispatch }: Props, at: number): TemplateResult =>
  html`<button type="button" class="link" @click=${() => dispatch({ type: 'lineShown', at })}>${replay.place(at)}</button>`;

/** A word as it begins a sentence. */
export const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** `11,842 lines` */
export const lineCount = (lines: number, unit = 'line'): string =>
  `${lines.toLocaleString('en')} ${unit}${lines === 1 ? '' : 's'}`;

/** The lines of a file that could not be read, with what was expected. */
export const brokenLines = ({ brokenLines, brokenCount }: Recordings): TemplateResult =>
  html`<ul class="broken-lines">${brokenLines.map(([line, expected]) => html`<li>Line ${line}: ${expected}</li>`)}
    ${brokenCount > brokenLines.length ? html`<li>… and ${brokenCount - brokenLines.length} more</li>` : nothing}</ul>`;

/** What a program printed when it failed. */
export const failedOutput = ({ test, line, output }: FailedTest): TemplateResult =>
  html`<h2>Failed in line ${line}${test === null ? '' : `: ${test}`}</h2><pre class="quoted output">${output.join('\n')}</pre>`;
