// Shows one diagram in several states of a cluster, for work on its appearance. Run `npx vite` and open
// /www/test/gallery/index.html?diagram=cluster&width=500&height=400&theme=dark&states=steady,nine. It is not part of the built page.

import '../../stage/style/later-sheets.ts';
import { html, render, type TemplateResult } from 'lit-html';
import { clusterDiagram } from '../../diagrams/cluster/cluster.ts';
import { logColumns } from '../../diagrams/logs/layout.ts';
import { logsDiagram } from '../../diagrams/logs/logs.ts';
import { spaceTimeDiagram } from '../../diagrams/space-time/space-time.ts';
import { sheets } from '../../stage/style/sheets.ts';
import { aClient, aUi } from '../frames.ts';
import { handmadeRun } from './run.ts';
import { type DrawnMoment, states } from './states.ts';

const parameters = new URLSearchParams(location.search);
const number = (name: string, fallback: number): number => Number(parameters.get(name) ?? fallback);
const [width, height] = [number('width', 500), number('height', 400)];
const diagram = parameters.get('diagram') ?? 'cluster';
const names = parameters.get('states')?.split(',') ?? Object.keys(states);

const draw = ({ frame, ui }: DrawnMoment): TemplateResult => {
  const completeUi = aUi(width, height, ui);
  if (diagram === 'cluster') return clusterDiagram(frame, completeUi, console.log);
  if (diagram === 'logs') {
    const logCount = logColumns(width);
    const last = Math.max(...frame.servers.map((s) => s.lastIndex));
    const logFrom = Math.max(1, last - logCount + 1);
    const servers = frame.servers.map((s) => ({ ...s, log: s.log.filter((cell) => cell.index >= logFrom) }));
    return logsDiagram({ ...frame, servers }, { ...completeUi, logCount, logFrom }, console.log);
  }
  if (diagram === 'space-time') {
    const [fromUs, toUs] = [number('from', 900) * 1000, number('to', 1400) * 1000];
    const shownFrame = { ...frame, atUs: number('at', 1284.6) * 1000, endUs: number('end', 1400) * 1000 };
    const clients = shownFrame.clients.length < 2 ? [aClient(1), aClient(2)] : shownFrame.clients;
    return spaceTimeDiagram(
      { frame: { ...shownFrame, clients }, ...handmadeRun() },
      { ...completeUi, atUs: shownFrame.atUs, window: { fromUs, toUs } },
      console.log,
    );
  }
  return html`There is no such diagram.`;
};

const root = (document.getElementById('gallery') as HTMLElement).attachShadow({ mode: 'open' });
root.adoptedStyleSheets = sheets;
if (parameters.get('theme'))
  document.getElementById('gallery')?.setAttribute('theme', parameters.get('theme') as string);
const frameStyle = `
  :host { background: var(--page); display: block; font-family: var(--font); color: var(--ink); }
  main { display: flex; flex-wrap: wrap; gap: 8px; padding: 8px; }
  .shown { background: var(--card); border: 1px solid var(--line); border-radius: 8px; }
`;
render(
  html`<style>${frameStyle}</style>
    <main>${names.map((name) => html`<div class="shown">${draw(states[name] as DrawnMoment)}</div>`)}</main>`,
  root,
);
