// A storyboard on the page: sentences with pictures of the cluster and its logs, either all side by side or one at a time.

import { html, nothing, type TemplateResult } from 'lit-html';
import { clusterDiagram } from '../../diagrams/cluster/cluster.ts';
import { drawnCount } from '../../diagrams/large-clusters.ts';
import { DETAILS } from '../../diagrams/logs/details.ts';
import { lastIndexOf } from '../../diagrams/logs/layout.ts';
import { BESIDE_CLUSTER, minStageLogsHeight, stageLogs } from '../../diagrams/logs/stage-logs.ts';
import { classes } from '../../diagrams/selectable.ts';
import { type Size, type Ui, UNTOUCHED } from '../../diagrams/types.ts';
import { LOG_ENTRIES, type StoryboardPanel } from './storyboard.ts';

/** The size for which a picture is drawn. It is shown as large as its column. */
const PICTURE: Size = { width: 236, height: 168 };
/** What the logs get beyond their least height, for the gaps between their groups. */
const SPARE_HEIGHT = 14;
/** The size for which a single cluster is drawn. The page scales it, and leaves out the legend. */
const LARGE: Size = { width: 480, height: 270 };
const LEGEND_HEIGHT = 22;
/** The room for one log entry. The names take one more column, and indexes and legend one more row. */
const CELL: Size = { width: 68, height: 40 };
const FEWEST_COLUMNS = 4;

/** The storyboard. Its pictures show the logs if a client has written anything, or if the harm is done to an entry. */
export function pictures(panels: readonly StoryboardPanel[]): TemplateResult {
  const hasLogs = panels.some(
    ({ frame, highlight }) =>
      highlight.entries.size > 0 || frame.servers.some(({ log }) => log.some(({ kind }) => kind !== 'noop')),
  );
  return html`<ol class="board of-${panels.length}">${panels.map((panel, at) => picture(panel, at, hasLogs))}</ol>`;
}

/** One step. Messages would make the small picture hard to read. */
function picture(panel: StoryboardPanel, at: number, hasLogs: boolean): TemplateResult {
  const { frame, text, aside, isHarm, isCommand } = panel;
  const cluster = stillCluster({ ...panel, frame: { ...frame, messages: [] } }, PICTURE);
  const height = minStageLogsHeight(drawnCount(frame)) + SPARE_HEIGHT;
  return html`<li class=${classes(isHarm && 'harm', isCommand && 'given')}>
    <p class="step"><span class="number" aria-hidden="true">${isHarm ? '✗' : at + 1}</span><b>${text}</b></p>
    <div class="small-cluster" inert>${cluster}${hasLogs ? stillLogs(panel, { ...PICTURE, height }) : nothing}</div>
    ${aside === null ? nothing : html`<p class="aside">${aside}</p>`}
  </li>`;
}

/** A button for each picture. Only the chosen one is drawn, because four would be too small. It also decides which call the program shows. */
export function frames(
  panels: readonly StoryboardPanel[],
  chosen: number,
  choose: (at: number) => void,
): TemplateResult {
  return html`<ol class="frames" aria-label="The shortest run that breaks the rule">${panels.map(
    (panel, at) => html`<li class=${panel.isHarm ? 'harm' : ''}>
      <button type="button" aria-pressed=${at === chosen} @click=${() => choose(at)}>
        ${at === chosen ? html`<span class="drawing" inert aria-hidden="true">${largePicture(panel, panels)}</span>` : nothing}
        <span class="told"><b>${at + 1}</b> ${panel.text}</span>
      </button></li>`,
  )}</ol>`;
}

/** The logs, if the broken rule is about entries and the whole logs fit. Otherwise the cluster. */
function largePicture(panel: StoryboardPanel, panels: readonly StoryboardPanel[]): TemplateResult {
  const isAboutEntries = panels.some(({ highlight }) => highlight.entries.size > 0);
  const columns = Math.max(FEWEST_COLUMNS, ...panels.map(({ frame }) => lastIndexOf(frame)));
  if (!isAboutEntries || columns > LOG_ENTRIES)
    return html`<svg class="visible" viewBox="0 0 ${LARGE.width} ${LARGE.height - LEGEND_HEIGHT}">${stillCluster(panel, LARGE)}</svg>`;
  const size = { width: (columns + 1) * CELL.width, height: (panel.frame.servers.length + 1) * CELL.height };
  return html`<svg class="visible" viewBox="0 0 ${size.width} ${size.height}">${stillLogs(panel, size, { layers: DETAILS })}</svg>`;
}

const stillCluster = (panel: StoryboardPanel, size: Size): TemplateResult =>
  clusterDiagram({ ...panel.frame, clients: [], lost: [] }, stillUi(panel, size), () => {});

const stillLogs = (panel: StoryboardPanel, size: Size, look = BESIDE_CLUSTER): TemplateResult =>
  stageLogs(panel.frame, stillUi(panel, size), look, () => {});

const stillUi = ({ frame, highlight }: StoryboardPanel, size: Size): Ui => ({
  ...UNTOUCHED,
  size: { cluster: size, logs: size, 'space-time': size, timeline: size },
  atUs: frame.atUs,
  window: { fromUs: 0, toUs: 0 },
  logFrom: 1,
  logCount: 1,
  logFollows: true,
  highlight,
});
