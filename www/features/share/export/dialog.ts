// The dialog that exports pictures and data.

import { html, nothing, type TemplateResult } from 'lit-html';
import { time } from '../../../run/explain/format.ts';
import type { Dispatch } from '../../../stage/state/actions.ts';
import type { ViewModel } from '../../../stage/state/view-model.ts';
import { exportDialogSheet } from '../../../stage/style/sheets.ts';
import {
  animationRange,
  type Format,
  LARGEST_ANIMATION,
  REST_S,
  type Source,
  type Theme,
} from '../../figures/export/request.ts';
import type { ShareAction, StateWithShare } from '../state.ts';
import styles from './export.css?inline';

exportDialogSheet.replaceSync(styles);

const THEME = 'export theme';
const THEMES: readonly (readonly [Theme, string])[] = [
  ['both', 'light and dark'],
  ['light', 'light'],
  ['dark', 'dark'],
];

type Button = readonly [format: Format, words: string, details: string];
const SVG: Button = ['svg', 'SVG', 'A vector image without scripts, sharp at any size'];
const PNG: Button = ['png', 'PNG', 'A bitmap at twice the on-screen size'];
const JSONL: Button = ['jsonl', 'JSON Lines', 'One record per line, in the format of raft run'];

interface Row {
  readonly source: Source;
  readonly name: string;
  readonly details: (viewModel: ViewModel, state: StateWithShare) => string;
  readonly formats: readonly Button[];
}

const PICTURES: readonly Row[] = [
  {
    source: 'cluster',
    name: 'Cluster',
    details: ({ frame }, state) => {
      const { fromUs, toUs, seconds } = animationRange(state, frame.endUs);
      return `at ${time(frame.atUs)}; animated: ${time(fromUs)}–${time(toUs)} in ${Math.round(seconds + REST_S)} s`;
    },
    formats: [
      SVG,
      PNG,
      [
        'animated',
        'Animated SVG',
        `Plays without scripts, for example in a README; at most ${LARGEST_ANIMATION / 1000} kB`,
      ],
    ],
  },
  {
    source: 'space-time',
    name: 'Space-time diagram',
    details: (_, { scene: { window } }) => `${time(window.fromUs)} to ${time(window.toUs)}`,
    formats: [
      SVG,
      PNG,
      ['mermaid', 'Mermaid', 'A sequence diagram as text, which GitHub and GitLab display'],
      ['copy', 'Copy Mermaid', 'Copy the Mermaid text to the clipboard'],
    ],
  },
  { source: 'logs', name: 'Logs', details: ({ frame }) => `at ${time(frame.atUs)}`, formats: [SVG, PNG] },
  { source: 'terms', name: 'Terms', details: ({ frame }) => `to ${time(frame.endUs)}`, formats: [SVG, PNG] },
  { source: 'reads', name: 'Read modes', details: () => 'the whole run', formats: [SVG, PNG] },
];

const DATA: readonly Row[] = [
  { source: 'trace', name: 'Trace', details: () => 'every event', formats: [JSONL] },
  {
    source: 'history',
    name: 'History',
    details: () => 'all client operations',
    formats: [JSONL],
  },
];

export function exportSheet(
  viewModel: ViewModel,
  state: StateWithShare,
  dispatch: Dispatch<ShareAction>,
): TemplateResult {
  const theme = (state.fields[THEME] ?? 'both') as Theme;
  const status = state.exportStatus ?? undefined;
  const busy = status === '';
  const requestExport = (source: Source, format: Format) => () => {
    if (!busy) dispatch({ type: 'exportRequested', request: { source, format, theme } });
  };
  const row = ({
    source,
    name,
    details,
    formats,
  }: Row) => html`<li><b>${name}</b> <span class="soft">${details(viewModel, state)}</span>
    <span class="export-forms">${formats.map(
      ([format, words, help]) =>
        html`<button type="button" class="button small" aria-label="${name}: ${words}" title=${help} aria-disabled=${busy} @click=${requestExport(source, format)}>${words}</button>`,
    )}</span></li>`;
  const choose = (event: Event) =>
    dispatch({ type: 'fieldEdited', name: THEME, value: (event.target as HTMLSelectElement).value });
  const pictures = PICTURES.filter(({ source }) => source !== 'reads' || state.reads.table !== null);
  return html`<div class="export-head"><h3>Pictures</h3><label>for pages
      <select class="field" @change=${choose}>${THEMES.map(([value, words]) => html`<option value=${value} .selected=${value === theme}>${words}</option>`)}</select></label></div>
    <ul class="export-rows">${pictures.map(row)}</ul>
    <p class="soft">A still SVG contains the scenario, so you can drop it here to open it again. The animation shows the time range of the space-time diagram, at the current speed. Zoom the diagram or change the speed to adjust it.</p>
    <div class="export-head"><h3>Data</h3></div>
    <ul class="export-rows">${DATA.map(row)}</ul>
    <p role="status">${busy ? 'Creating the file…' : (status ?? nothing)}</p>`;
}
