// A storyboard on the page: small pictures of the cluster, each with a sentence.

import { html, nothing, type TemplateResult } from 'lit-html';
import { clusterDiagram } from '../diagrams/cluster/cluster.ts';
import type { Size, Ui } from '../diagrams/types.ts';
import type { Panel } from './storyboard.ts';

/** The size for which a picture is drawn. It is shown as large as its column. With logs next to the servers, it is wider. */
const PICTURE: Size = { width: 236, height: 168 };
const WITH_LOGS: Size = { width: 316, height: 179 };
/** With more pictures than this, each is too small to show logs. */
const MOST_WITH_LOGS = 6;

/** The storyboard. Its pictures show the ends of the logs if a client has written anything and there is room. */
export function pictures(panels: readonly Panel[]): TemplateResult {
  const isWritten = panels.some(({ frame }) =>
    frame.servers.some(({ log }) => log.some(({ kind }) => kind === 'command')),
  );
  const hasLogs = isWritten && panels.length <= MOST_WITH_LOGS;
  return html`<ol class="board of-${panels.length} ${hasLogs ? 'with-logs' : ''}">${panels.map((panel, at) => picture(panel, at, hasLogs))}</ol>`;
}

/** One step. Messages and clients would make the small picture hard to read. */
function picture(panel: Panel, at: number, hasLogs: boolean): TemplateResult {
  const { frame, text, aside, isHarm } = panel;
  const still = { ...frame, clients: [], messages: [], lost: [] };
  return html`<li class=${isHarm ? 'harm' : ''}>
    <p class="step"><span class="number" aria-hidden="true">${isHarm ? '✗' : at + 1}</span><b>${text}</b></p>
    <div class="small-cluster" inert>${stillCluster({ ...panel, frame: still }, hasLogs ? WITH_LOGS : PICTURE, hasLogs)}</div>
    ${aside === null ? nothing : html`<p class="aside">${aside}</p>`}
  </li>`;
}

/** The cluster at one step, to look at only. */
export const stillCluster = (still: Still, size: Size, hasLogs: boolean): TemplateResult =>
  clusterDiagram(still.frame, { ...stillUi(still, size), isOnStage: hasLogs }, () => {});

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
