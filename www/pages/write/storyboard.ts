// The pictures of a run that breaks a rule: at most four, with the events that they show.

import { html, nothing, type TemplateResult } from 'lit-html';
import { DETAILS } from '../../diagrams/logs/details.ts';
import { lastIndexOf } from '../../diagrams/logs/layout.ts';
import { stageLogs } from '../../diagrams/logs/stage-logs.ts';
import type { Size } from '../../diagrams/types.ts';
import type { Engine, Session } from '../../engine/engine.ts';
import { NO_HIGHLIGHT } from '../../explain/violations.ts';
import type { FoundRun } from '../../generated/search.ts';
import { frameAt, LOG_ENTRIES, type Panel, panelsBefore, panelsOf, storyOf } from '../../shell/storyboard.ts';
import { stillCluster, stillUi } from '../../shell/storyboard-view.ts';
import type { WrongStep } from './exam.ts';
import type { Storyboard } from './state.ts';

const MOST_PICTURES = 4;
/** The size for which the cluster is drawn. The page scales it, and leaves out the legend. */
const PICTURE: Size = { width: 480, height: 270 };
const LEGEND_HEIGHT = 22;
/** The room for one log entry. The names take one more column, and indexes and legend one more row. */
const CELL: Size = { width: 68, height: 40 };
const FEWEST_COLUMNS = 4;
/** An event has at most this many causes between it and the call that led to it: messages wait for the disk. */
const MOST_CAUSES = 8;

/** The pictures up to the violation, one of them with the wrong step. Without a violation they end with that step. */
export function tellOwnRun(engine: Pick<Engine, 'open'>, run: FoundRun, step: WrongStep | null): Storyboard {
  const session = engine.open(run.text);
  try {
    const story = storyOf(session);
    const others = story.filter(({ atUs }) => atUs !== step?.atUs);
    const room = MOST_PICTURES - (step === null ? 0 : 1);
    const told =
      run.property === null && step !== null
        ? panelsBefore(session, story, step.atUs, room)
        : panelsOf(session, others, run, room);
    const panels = step === null ? told : withWrongStep(told, step, session);
    const first = step === null ? panels.length - 1 : panels.findIndex(({ seq }) => seq === step.seq);
    return { text: run.text, panels, events: panels.map(({ seq }) => withCauses(session, seq)), first };
  } finally {
    session.free();
  }
}

/** A violation in the same moment needs no picture of its own. */
function withWrongStep(
  panels: readonly Panel[],
  { seq, atUs, server }: WrongStep,
  session: Session,
): readonly Panel[] {
  const same = panels.find(({ frame }) => frame.atUs === atUs);
  const highlight = same?.highlight ?? { ...NO_HIGHLIGHT, names: new Set([`S${server}`]) };
  const text = `S${server} takes the first wrong step.`;
  const wrong = { seq, frame: frameAt(session, atUs), text, aside: null, highlight, isHarm: true };
  return [...panels.filter((panel) => panel !== same), wrong].sort((a, b) => a.seq - b.seq);
}

/** An event and its causes, the latest first. */
function withCauses(session: Session, seq: number): readonly number[] {
  const found: number[] = [];
  for (let at: number | null = seq; at !== null && found.length < MOST_CAUSES; ) {
    found.push(at);
    at = session.events(at, 1)[0]?.cause ?? null;
  }
  return found;
}

/** A button for each picture. Only the chosen one is drawn, because four would be too small. It also decides which call the program shows. */
export function frames(
  panels: readonly Panel[],
  chosen: number,
  choose: (at: number) => void,
): TemplateResult {
  const columns = logColumns(panels);
  const picture = (panel: Panel) =>
    drawing(columns === null ? clusterPicture(panel) : logsPicture(panel, columns));
  return html`<ol class="frames" aria-label="The shortest run that breaks the rule">${panels.map(
    (panel, at) => html`<li class=${panel.isHarm ? 'harm' : ''}>
      <button type="button" aria-pressed=${at === chosen} @click=${() => choose(at)}>
        ${at === chosen ? picture(panel) : nothing}
        <span class="told"><b>${at + 1}</b> ${panel.text}</span>
      </button></li>`,
  )}</ol>`;
}

const drawing = (picture: TemplateResult): TemplateResult =>
  html`<span class="drawing" inert aria-hidden="true">${picture}</span>`;

/** If the broken rule is about entries, and the whole logs fit, the pictures show so many places of them. Otherwise they show the cluster. */
function logColumns(panels: readonly Panel[]): number | null {
  const isAboutEntries = panels.some(({ highlight }) => highlight.entries.size > 0);
  const columns = Math.max(FEWEST_COLUMNS, ...panels.map(({ frame }) => lastIndexOf(frame)));
  return isAboutEntries && columns <= LOG_ENTRIES ? columns : null;
}

function logsPicture(panel: Panel, columns: number): TemplateResult {
  const size = { width: (columns + 1) * CELL.width, height: (panel.frame.servers.length + 1) * CELL.height };
  const logs = stageLogs(panel.frame, stillUi(panel, size), { layers: DETAILS }, () => {});
  return html`<svg class="visible" viewBox="0 0 ${size.width} ${size.height}">${logs}</svg>`;
}

function clusterPicture({ frame, highlight }: Panel): TemplateResult {
  const cluster = stillCluster({ frame: { ...frame, clients: [], lost: [] }, highlight }, PICTURE);
  return html`<svg class="visible" viewBox="0 0 ${PICTURE.width} ${PICTURE.height - LEGEND_HEIGHT}">${cluster}</svg>`;
}
