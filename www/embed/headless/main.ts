// Draws pictures for the command line, which has no browser. This file and everything that it imports are part of one script,
// `www/generated/pictures.js`, which `raft` contains.

import { stateWithMessages } from '../../base/engine/cluster-state.ts';
import type { SessionView } from '../../base/engine/engine.ts';
import { stageAnnotator } from '../../diagrams/annotations/annotator.ts';
import { drawnCount } from '../../diagrams/large-clusters.ts';
import { detailedColumns, firstIndexAtEnd } from '../../diagrams/logs/layout.ts';
import { areArrowsVisible } from '../../diagrams/message-rows.ts';
import { maxSpaceTimeHeight } from '../../diagrams/space-time/layout.ts';
import { type Size, type Ui, UNTOUCHED } from '../../diagrams/types.ts';
import { CaptionRenderer } from '../../features/figures/export/caption.ts';
import { figureSvg } from '../../features/figures/export/figure.ts';
import { LIVE_PICTURE_THEME, livePictureSvg } from '../../features/figures/export/live-picture.ts';
import { withTextOfRun } from '../../features/figures/export/published.ts';
import { noticeHeight } from '../../features/figures/export/renderer.ts';
import type { ExportedView, Theme } from '../../features/figures/export/request.ts';
import { USUAL_WIDTHS } from '../../features/figures/layout/height.ts';
import { withinClip } from '../../features/figures/state/plan.ts';
import {
  DEFAULT_SIZES,
  describePicture,
  EXPORTED_VIEWS,
  type PictureData,
  sizesOf,
} from '../../features/share/export/picture.ts';
import type { Frame, ReadTable } from '../../generated/engine.ts';
import { highlightOf } from '../../run/explain/violation-highlight.ts';
import { NO_HIGHLIGHT, violationAt } from '../../run/explain/violations.ts';
import { readScene, type StatedScene } from '../../stage/scene/scene.ts';
import { HeadlessCanvas } from './canvas.ts';
import { type Ask, connect } from './engine.ts';
import { allPainters, type FinishedSweep, plannedFigure, toldMoment } from './figure.ts';

/** A picture of the moment at which the session is. */
interface Request {
  readonly view: ExportedView | 'stage';
  /** The fields of a figure, as text. */
  readonly scene?: Readonly<Record<string, string>>;
  readonly chart?: FinishedSweep | null;
  /** `null` if the author has chosen none. */
  readonly theme: Theme | null;
  /** `null` for the usual size. */
  readonly width: number | null;
  readonly height: number | null;
  /** The range of the space-time diagram. */
  readonly window: Ui['window'];
  /** Whether diagrams of a range mark the moment. */
  readonly marksMoment: boolean;
  /** Whether a figure leaves room for the controls of the live figure. */
  readonly isLive?: boolean;
}

/** The usual height of a server's log, and of what is above and below all logs. */
const [LOG_HEIGHT, LOGS_FRAME] = [54, 58];
/** The classes of what marks the moment. */
const MOMENT = ['playhead', 'now', 'ahead'];

/** Returns a picture as an SVG document. */
export function draw(ask: Ask, json: string): string {
  const request: Request = JSON.parse(json);
  const session = connect(ask);
  const fields = new Map(Object.entries(request.scene ?? {}));
  return withTextOfRun(pictureOf(ask, session, request), session, fields);
}

function pictureOf(ask: Ask, session: SessionView, request: Request): string {
  const { view, window, width, height, marksMoment, scene = {}, chart, isLive } = request;
  const theme = request.theme ?? (isLive ? LIVE_PICTURE_THEME : 'both');
  const { stated } = readScene(new Map(Object.entries(scene)), session.scenario().names);
  const renderer = new CaptionRenderer(theme, new HeadlessCanvas(), stated);
  const frame = stateWithMessages(session);
  const sizes = sizesFor(frame, width, height);
  if (view === 'stage') {
    const figure = plannedFigure(session, scene, allPainters(chart ?? null));
    const { plan } = figure;
    // Without `--at`, a sequence or space-time diagram is complete, and a comparison chooses its moment.
    session.seek(plan.hasOwnMoment && !marksMoment ? plan.atUs : withinClip(plan, frame.atUs));
    const moment = toldMoment(session, figure.scene, dataOf(session, window, sizes, stated).ui);
    const column = width ?? USUAL_WIDTHS.wide;
    if (isLive) return livePictureSvg(renderer, figure, moment, column, session.scenario());
    return figureSvg(renderer, figure, moment, column);
  }
  const reads: ReadTable | null = view === 'reads' ? JSON.parse(ask(0, 'reads')) : null;
  const appearance =
    Object.keys(scene).length > 0 || session.scenario().names.length > 0
      ? plannedFigure(session, scene, null).plan.appearance
      : undefined;
  const annotations = stageAnnotator(session.scenario());
  const texts = describePicture(view, frame, {
    window,
    reads: { table: reads, running: false },
    fingerprint: session.fingerprint(),
    scenario: session.scenario(),
    appearance,
  });
  const diagram = view === 'terms' || view === 'reads' ? 'timeline' : view;
  const room = height === null ? null : height - noticeHeight(texts.rulesOff ?? '', sizes[diagram].width);
  const data = dataOf(session, window, sizesFor(frame, width, room), stated);
  const template = EXPORTED_VIEWS[view].draw({ ...data, ui: { ...data.ui, appearance, annotations }, reads });
  if (template === null) throw new Error('There is nothing to draw.');
  return renderer.picture(template, texts, marksMoment ? [] : MOMENT);
}

/** Sizes with this width and height. Without a height, the cluster keeps its shape, and the other diagrams have no empty space. */
function sizesFor(frame: Frame, width: number | null, height: number | null): Ui['size'] {
  const { cluster, logs, 'space-time': spaceTime, timeline } = DEFAULT_SIZES;
  const servers = drawnCount(frame);
  const sizeFor = (usual: Size, content: number): Size => ({
    width: width ?? usual.width,
    height: height ?? Math.min(usual.height, content),
  });
  const scale = (width ?? cluster.width) / cluster.width;
  const given = {
    cluster: { width: scale * cluster.width, height: height ?? Math.round(scale * cluster.height) },
    logs: sizeFor(logs, LOGS_FRAME + servers * LOG_HEIGHT),
    'space-time': sizeFor(spaceTime, maxSpaceTimeHeight(servers, frame.clients.length)),
    timeline: sizeFor(timeline, timeline.height),
  };
  return sizesOf(given, frame);
}

/** Asks the engine for what `stage/state/view-model.ts` asks for. */
function dataOf(
  session: SessionView,
  window: Ui['window'],
  size: Ui['size'],
  { selection = null, logFrom = null }: StatedScene,
): Omit<PictureData, 'reads'> {
  const logCount = detailedColumns(size.logs, drawnCount(session.frame(0, 1)));
  const frame = session.frame(logFrom ?? 0, logCount + 1);
  const hasArrows = areArrowsVisible(window, size['space-time'].width, frame.settings);
  const violation = violationAt(frame);
  const event = (seq: number) => session.events(seq, 1)[0] ?? null;
  return {
    frame,
    session,
    spaceTime: {
      frame,
      arrows: hasArrows ? session.arrows(window.fromUs, window.toUs) : new Float64Array(),
      lanes: session.lanes(window.fromUs, window.toUs),
      chain: new Set(),
    },
    ui: {
      ...UNTOUCHED,
      size,
      window,
      logCount,
      atUs: frame.atUs,
      logFrom: logFrom ?? firstIndexAtEnd(frame, logCount),
      logFollows: logFrom === null,
      highlight: violation ? highlightOf(session.violationContext(violation.seq), { event }) : NO_HIGHLIGHT,
      selection,
    },
  };
}
