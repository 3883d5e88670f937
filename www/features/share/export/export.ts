// Creates the files that the reader can export: diagrams as pictures, the space-time diagram as text, the run as data.

import { download, fileStemOf, kB, pngOf, svgBlob } from '../../../base/browser/download.ts';
import { SLICE_MS, timeSlices } from '../../../base/browser/time-slices.ts';
import { clusterState, stateWithMessages } from '../../../base/engine/cluster-state.ts';
import type { Session } from '../../../base/engine/engine.ts';
import { serverNames } from '../../../base/engine/scenario.ts';
import { finish } from '../../../base/engine/sliced.ts';
import { TraceReader } from '../../../base/engine/trace-reader.ts';
import { appearanceOf } from '../../../diagrams/appearance/build.ts';
import type { Appearance } from '../../../diagrams/appearance.ts';
import timelineStyle from '../../../diagrams/style/run-timeline.css?inline';
import lanesStyle from '../../../diagrams/style/time-lanes.css?inline';
import { TraceExcerpt } from '../../../diagrams/trace-queries/excerpt.ts';
import { count, time } from '../../../run/explain/format.ts';
import { stepCaptionAt } from '../../../run/explain/steps/results.ts';
import { annotationsOf } from '../../../run/scenario/annotations.ts';
import { ViewModelBuilder } from '../../../stage/state/view-model.ts';
import { sheetOf } from '../../../stage/style/sheets.ts';
import { Animation, type AnimationScript, sampleTimes } from '../../figures/export/animation.ts';
import { OffscreenRenderer } from '../../figures/export/offscreen.ts';
import { withTextOfRun } from '../../figures/export/published.ts';
import type { PictureTexts } from '../../figures/export/renderer.ts';
import {
  animationRange,
  type ExportedView,
  type ExportRequest,
  LARGEST_ANIMATION,
  REST_S,
  type Source,
  type Theme,
} from '../../figures/export/request.ts';
import type { StateWithShare } from '../state.ts';
import { History } from './jsonl.ts';
import { mermaid } from './mermaid.ts';
import { describePicture, EXPORTED_VIEWS, sizesOf } from './picture.ts';

/** What an export needs from the page. */
export interface ExportContext {
  readonly session: Session;
  readonly state: StateWithShare;
  /** Opens another session of the same scenario, so that the page's session does not move. */
  open(text: string): Session;
}

/** A file, and a remark for the reader. */
export interface ExportedFile {
  readonly name: string;
  readonly content: Blob;
  readonly remark: string | null;
}

/** More events would need too much memory. */
const MAX_EVENTS = 400_000;
/** The number of events that are read at a time, so that the page stays responsive. */
const BATCH_SIZE = 2_000;

/** Creates a file, or returns a sentence that says why this is not possible. */
export async function exportFile(
  request: ExportRequest,
  context: ExportContext,
): Promise<ExportedFile | string> {
  const { state, session } = context;
  const { source } = request;
  const fileStem = `${fileStemOf(state.preset ?? clusterState(session).title)}.${source}`;
  if (source === 'trace' || source === 'history') return data(source, fileStem, session);
  switch (request.format) {
    case 'mermaid':
    case 'copy':
      return diagram(fileStem, context);
    case 'animated':
      return animation(fileStem, request.theme, context);
    default:
      return picture(source, request, fileStem, context);
  }
}

async function picture(
  source: ExportedView,
  { format, theme }: ExportRequest,
  fileStem: string,
  context: ExportContext,
): Promise<ExportedFile | string> {
  const isPng = format === 'png';
  const isDark = isPng && theme === 'both' && matchMedia('(prefers-color-scheme: dark)').matches;
  const renderer = new OffscreenRenderer(isPng && theme === 'both' ? (isDark ? 'dark' : 'light') : theme, [
    sheetOf(lanesStyle + timelineStyle),
  ]);
  try {
    const template = drawingOf(source, context);
    if (template === null) return 'There are no reads to compare yet.';
    const text = renderer.picture(template, textsOf(source, context));
    const content = isPng ? await pngOf(text) : svgBlob(withTextOfRun(text, context.session));
    return { name: `${fileStem}.${format}`, content, remark: null };
  } finally {
    renderer.remove();
  }
}

/** A file has the scenario's names, even those that are too long for the stage. */
function appearanceIn(session: Session, { figure }: StateWithShare): Appearance | undefined {
  if (figure) return figure.plan.appearance;
  const names = serverNames(session.scenario());
  return names.size > 0 ? appearanceOf({ names: Object.fromEntries(names) }) : undefined;
}

function drawingOf(source: ExportedView, { session, state }: ExportContext) {
  const exported: StateWithShare = {
    ...state,
    isFile: true,
    size: { ...state.size, ...sizesOf(state.size, stateWithMessages(session)) },
    scene: { ...state.scene, playing: false },
    gesture: null,
    partitionChoice: null,
    site: null,
  };
  const { frame, ui, spaceTime } = new ViewModelBuilder(session).build(exported, null);
  const named = { ...ui, appearance: appearanceIn(session, state) };
  return EXPORTED_VIEWS[source].draw({ frame, ui: named, spaceTime, session, reads: state.reads.table });
}

function textsOf(source: ExportedView, { session, state }: ExportContext): PictureTexts {
  const { reads } = state;
  const { window } = state.scene;
  return describePicture(source, stateWithMessages(session), {
    window,
    reads,
    fingerprint: session.fingerprint(),
    scenario: session.scenario(),
    appearance: appearanceIn(session, state),
  });
}

function diagram(fileStem: string, { state, session }: ExportContext): ExportedFile {
  const frame = stateWithMessages(session);
  const reader = new TraceReader(session);
  const { fromUs, toUs } = state.scene.window;
  const known = { fromUs, toUs: Math.min(toUs, frame.endUs) };
  const annotations = annotationsOf(session.scenario()).filter(
    (one) => fromUs <= one.fromUs && one.fromUs <= known.toUs,
  );
  const { text, omitted } = mermaid(
    frame,
    finish(TraceExcerpt.between(session, known).read()),
    reader,
    annotations,
    { appearance: appearanceIn(session, state) },
  );
  return { name: `${fileStem}.mmd`, content: new Blob([text], { type: 'text/plain' }), remark: omitted };
}

async function data(source: Source, fileStem: string, session: Session): Promise<ExportedFile | string> {
  const isTrace = source === 'trace';
  const [all, pauseIfDue, history] = [session.eventCount(), timeSlices(), new History()];
  const branch = session.branch();
  const limit = Math.min(all, MAX_EVENTS);
  const parts: string[] = [];
  for (let seq = 0; seq < limit; seq += BATCH_SIZE) {
    if (session.branch() !== branch)
      return 'Nothing was saved, because the run was changed during the export.';
    const events = session.events(seq, Math.min(BATCH_SIZE, limit - seq));
    if (isTrace) parts.push(events.map((event) => `${JSON.stringify(event)}\n`).join(''));
    else for (const event of events) history.observe(event);
    await pauseIfDue();
  }
  const lines = history.lines();
  const content = new Blob(isTrace ? parts : lines.map((line) => `${line}\n`), { type: 'application/jsonl' });
  const summary = isTrace ? count(limit, 'event') : count(lines.length, 'operation');
  const truncated = `Only the first ${limit} of ${all} events are included${isTrace ? '' : `: ${summary}`}. On the command line, raft run --${source} writes all of them.`;
  return { name: `${fileStem}.jsonl`, content, remark: limit < all ? truncated : summary };
}

async function animation(
  fileStem: string,
  theme: Theme,
  { session, state, open }: ExportContext,
): Promise<ExportedFile | string> {
  const frame = stateWithMessages(session);
  const { endUs, clients } = frame;
  const { cluster: size } = sizesOf(state.size, frame);
  const texts = textsOf('cluster', { session, state, open });
  const script = { ...animationRange(state, endUs), size };
  const ownSession = open(session.text());
  try {
    for (const withoutHeartbeats of [false, true]) {
      const text = await drawAnimation(
        { ...script, withoutHeartbeats },
        { theme, state, session: ownSession, texts },
      );
      if (text.length > LARGEST_ANIMATION && !withoutHeartbeats) continue;
      const [from, to] = [script.fromUs, script.toUs].map(time);
      if (text.length > LARGEST_ANIMATION)
        return `The animation would be larger than ${LARGEST_ANIMATION / 1000} kB, because too much happens between ${from} and ${to}${clients.length > 3 ? ` with ${clients.length} clients` : ''}. Zoom into the space-time diagram and try again.`;
      const omitted = withoutHeartbeats
        ? ' Heartbeats and their replies are left out to keep the file small.'
        : '';
      const remark = `It shows ${from} to ${to} in ${Math.round(script.seconds + REST_S)} s and repeats.${omitted}`;
      return { name: `${fileStem}.animated.svg`, content: svgBlob(text), remark };
    }
    return '';
  } finally {
    ownSession.free();
  }
}

interface AnimationContext {
  readonly theme: Theme;
  readonly state: StateWithShare;
  readonly session: Session;
  readonly texts: PictureTexts;
}

async function drawAnimation(
  script: AnimationScript,
  { theme, state, session, texts }: AnimationContext,
): Promise<string> {
  const renderer = new OffscreenRenderer(theme);
  const pauseIfDue = timeSlices();
  const builder = new ViewModelBuilder(session);
  const exported: StateWithShare = {
    ...state,
    isFile: true,
    scene: { ...state.scene, selection: null, playing: false },
    gesture: null,
    partitionChoice: null,
    site: null,
    evidence: null,
  };
  try {
    session.toStart();
    const { ui, scenario } = builder.build(exported, null);
    const recorder = new Animation(script, { ...ui, appearance: appearanceIn(session, state) }, renderer);
    for (const us of sampleTimes(script)) {
      while (session.playTo(us, SLICE_MS) < us && !session.isOver()) await pauseIfDue();
      recorder.addFrame(stateWithMessages(session), stepCaptionAt(scenario, session.atUs()));
      await pauseIfDue();
    }
    return recorder.document(texts);
  } finally {
    renderer.remove();
  }
}

/**
 * Saves a file as a download when it is ready, or tells how copying it ended. `isCopied` is `null` for a download. `report` gets a sentence for
 * the reader.
 */
export async function saveExport(
  exported: Promise<ExportedFile | string>,
  isCopied: Promise<boolean> | null,
  report: (text: string) => void,
): Promise<void> {
  report('');
  try {
    const file = await exported;
    if (typeof file === 'string') return report(file);
    const { name, content, remark } = file;
    const suffix = remark === null ? '' : ` ${remark}`;
    if (isCopied === null) {
      download(name, content);
      return report(`Saved ${name}, ${kB(content)}.${suffix}`);
    }
    report(
      (await isCopied)
        ? `Copied, ${kB(content)}.${suffix}`
        : 'The browser did not allow copying. The Mermaid button saves the same text as a file.',
    );
  } catch (thrown) {
    console.warn(thrown);
    report(`The export failed: ${thrown instanceof Error ? thrown.message : 'unknown error'}.`);
  }
}
