// A storyboard on the page: small pictures of the cluster and its logs, each with a sentence.

import { html, nothing, type TemplateResult } from 'lit-html';
import { clusterDiagram } from '../diagrams/cluster/cluster.ts';
import { drawnCount } from '../diagrams/large-clusters.ts';
import { BESIDE_CLUSTER, minStageLogsHeight, stageLogs } from '../diagrams/logs/stage-logs.ts';
import type { Size, Ui } from '../diagrams/types.ts';
import type { Panel } from './storyboard.ts';

/** The size for which a picture is drawn. It is shown as large as its column. */
const PICTURE: Size = { width: 236, height: 168 };
/** What the logs get beyond their least height, for the gaps between their groups. */
const SPARE_HEIGHT = 14;

/** The storyboard. Its pictures show the logs if a client has written anything, or if the harm is done to an entry. */
export function pictures(panels: readonly Panel[]): TemplateResult {
  const hasLogs = panels.some(
    ({ frame, highlight }) =>
      highlight.entries.size > 0 || frame.servers.some(({ log }) => log.some(({ kind }) => kind !== 'noop')),
  );
  return html`<ol class="board of-${panels.length}">${panels.map((panel, at) => picture(panel, at, hasLogs))}</ol>`;
}

/** One step. Messages and clients would make the small picture hard to read. */
function picture(panel: Panel, at: number, hasLogs: boolean): TemplateResult {
  const { frame, text, aside, isHarm } = panel;
  const still = { ...frame, clients: [], messages: [], lost: [] };
  return html`<li class=${isHarm ? 'harm' : ''}>
    <p class="step"><span class="number" aria-hidden="true">${isHarm ? '✗' : at + 1}</span><b>${text}</b></p>
    <div class="small-cluster" inert>${stillCluster({ ...panel, frame: still }, PICTURE)}${hasLogs ? stillLogs(panel) : nothing}</div>
    ${aside === null ? nothing : html`<p class="aside">${aside}</p>`}
  </li>`;
}

/** The cluster at one step, to look at only. */
export const stillCluster = (still: Still, size: Size): TemplateResult =>
  clusterDiagram(still.frame, stillUi(still, size), () => {});

function stillLogs(still: Still): TemplateResult {
  const height = minStageLogsHeight(drawnCount(still.frame)) + SPARE_HEIGHT;
  return stageLogs(still.frame, stillUi(still, { ...PICTURE, height }), BESIDE_CLUSTER, () => {});
}

type Still = Pick<Panel, 'frame' | 'highlight'>;

/** What a diagram of this size needs to draw one step. */
export function stillUi({ frame, highlight }: Still, size: Size): Ui {
  return {
    size: { cluster: size, logs: size, 'space-time': size, timeline: size },
    selection: null,
    atUs: frame.atUs,
    flights: null,
    partitionChoice: null,
    site: null,
    gesture: null,
    window: { fromUs: 0, toUs: 0 },
    logFrom: 1,
    logCount: 1,
    logFollows: true,
    highlight,
    isOnStage: false,
  };
}
