// Makes SVG, PNG or GIF files of a figure, from a session of its own.

import { pngOf, rasterize, svgBlob } from '../../../base/browser/download.ts';
import { finishInSlices, SLICE_MS, timeSlices } from '../../../base/browser/time-slices.ts';
import { openSession } from '../../../base/engine/engine.ts';
import { Lazy } from '../../../base/engine/lazy.ts';
import { hasSteps } from '../../../base/engine/scenario.ts';
import { leaderWait } from '../../../base/engine/settings.ts';
import { seekInSlices, simulate } from '../../../base/engine/sliced.ts';
import { followPlayhead } from '../../../diagrams/geometry.ts';
import type { Scenario } from '../../../generated/engine.ts';
import { type StatedScene, withDefaults } from '../../../stage/scene/scene.ts';
import { speedAt } from '../../../stage/scene/speed.ts';
import { betweenStops } from '../../../stage/state/own-narration.ts';
import { advance, type Pace, readingSeconds } from '../../../stage/state/pace.ts';
import { loadPresets } from '../../../stage/state/presets.ts';
import type { ToldMoment } from '../../../stage/state/sentence.ts';
import { INITIAL_STATE } from '../../../stage/state/state.ts';
import { stopsOfSteps } from '../../../stage/state/stops/of-steps.ts';
import { ViewModelBuilder } from '../../../stage/state/view-model.ts';
import { sheetOf } from '../../../stage/style/sheets.ts';
import { panelsOf } from '../layout/panels.ts';
import { loadPainters } from '../pictures/load.ts';
import { casesOf } from '../state/forms.ts';
import { planInSlices, withinClip } from '../state/plan.ts';
import { figureSentence, figureSvg, type PlannedFigure, sentenceLines } from './figure.ts';
import { beginningWith, FRAME_MS, type GifFrame, thinned, withPauses } from './gif-frames.ts';
import { framesOfSteps } from './gif-steps.ts';
import { livePictureSvg } from './live-picture.ts';
import { OffscreenRenderer } from './offscreen.ts';
import type { PictureRenderer } from './renderer.ts';
import { REST_S } from './request.ts';
import { withAddress, withText } from './svg-text.ts';

export type FigureFormat = 'svg' | 'png' | 'gif';

export interface FigureRequest {
  readonly format: FigureFormat;
  readonly width: number;
  readonly theme: 'light' | 'dark';
  /** The moment of a still picture. */
  readonly atUs: number;
  /** How many times as fast as the element a GIF plays. */
  readonly speedUp?: number;
  /** The text with which the editor opens an SVG again. */
  readonly carriedText?: string;
  /** Whether an SVG leaves room for the controls of the live figure that replaces it. */
  readonly isLive?: boolean;
  /** The website that a story's picture names. The default is this page. */
  readonly home?: string;
  readonly signal: AbortSignal;
  /** Gets the progress of a GIF or of all stops, from 0 to 1. */
  report(progress: number): void;
}

interface RunningFigure extends PlannedFigure {
  readonly scenario: Scenario;
  /** Those of its pictures, which the page may not have shown yet. */
  readonly styles: string;
  /** Blocks until the run has reached that time, so a far moment needs `simulateTo` first. */
  momentAt(atUs: number): ToldMoment;
  simulateTo(atUs: number): Promise<void>;
}

const GIF = new Lazy(() => import('./gif.ts'));

/** At the usual speed, a message crosses in this many frames, and an election timer runs out in this many. */
const USUAL_FRAMES = { message: 12, timer: 80 };
/** GitHub accepts 10 MB. */
const LARGEST_GIF = 9_500_000;
/** With the budget below, a clip that moves all the time stays within that size. */
const LONGEST_GIF_S = 45;
/** The size that a GIF should stay below, for each second that it lasts. */
const BYTES_PER_S = 200_000;
/** Text is sharpest at two pixels for each CSS pixel. A busy figure that exceeds its budget gets fewer pixels, and then fewer frames. */
const QUALITIES = [
  { pixelRatio: 2, stride: 1 },
  { pixelRatio: 1, stride: 1 },
  { pixelRatio: 1, stride: 2 },
  { pixelRatio: 1, stride: 4 },
];

/** The clip takes too long for a GIF, unless it plays this many times as fast. */
export class GifTooLong extends Error {
  readonly speedUp: number;

  constructor(seconds: number, lastUs: number) {
    super(
      `A GIF can last at most ${LONGEST_GIF_S} seconds, and this clip takes about ${seconds}. End it at ${Math.floor(lastUs / 1000)} ms or earlier, or speed it up.`,
    );
    this.speedUp = Math.ceil((10 * (seconds + 1)) / LONGEST_GIF_S) / 10;
  }
}

/** Runs a figure for as long as `use` takes. */
export async function withFigure<Result>(
  text: string,
  stated: StatedScene,
  use: (figure: RunningFigure) => Result | Promise<Result>,
): Promise<Result> {
  const scene = withDefaults({ controls: 'play', ...stated });
  const [painters, presets] = await Promise.all([loadPainters(scene), loadPresets(scene)]);
  const session = openSession(text);
  let free = () => {};
  try {
    await finishInSlices(seekInSlices(session, scene.atUs));
    const plan = await finishInSlices(planInSlices(session, scene, painters, { presets }));
    free = plan.free;
    const builder = new ViewModelBuilder(session);
    const momentAt = (wantedUs: number) => {
      const atUs = withinClip(plan, wantedUs);
      const window = followPlayhead(scene.window, atUs, false);
      const state = { ...INITIAL_STATE, scene: { ...scene, atUs, window, playing: false } };
      session.seek(atUs);
      for (;;) {
        const moment = builder.build(state, null);
        if (!moment.narration?.isReading) return moment;
      }
    };
    const simulateTo = async (atUs: number) => {
      for (const one of [{ session }, ...casesOf(plan.form)])
        await finishInSlices(simulate(one.session, withinClip(plan, atUs)));
    };
    await simulateTo(plan.fromUs);
    const styles = Array.from(painters.values(), (picture) => picture.styles).join('');
    return await use({ plan, scene, scenario: session.scenario(), styles, momentAt, simulateTo });
  } finally {
    free();
    session.free();
  }
}

/** Throws an error whose message is for the author. */
export function figureFile(text: string, stated: StatedScene, request: FigureRequest): Promise<Blob> {
  return withRenderer(text, stated, request, async (figure, renderer) => {
    const { format, atUs, width, carriedText } = request;
    if (format === 'gif') return gifOf(asIfStepped(figure), renderer, request);
    await figure.simulateTo(atUs);
    const moment = figure.momentAt(atUs);
    const drawn = request.isLive
      ? livePictureSvg(renderer, figure, moment, width, figure.scenario)
      : figureSvg(renderer, figure, moment, width);
    const svg = figure.scene.story ? withAddress(drawn, request.home ?? location.href) : drawn;
    if (format === 'png') return pngOf(svg);
    return svgBlob(carriedText === undefined ? svg : withText(svg, carriedText));
  });
}

/**
 * An SVG document of a moment that is on the screen. A time alone could not name it: the playhead may be between the events of one time, or
 * past the scenario's end.
 */
export function momentSvg(
  text: string,
  stated: StatedScene,
  { frame, narration, violation, ui: { atUs, highlight, overwritten = [] } }: ToldMoment,
  request: Pick<FigureRequest, 'width' | 'theme' | 'signal'>,
): Promise<string> {
  return withRenderer(text, stated, request, async (figure, renderer) => {
    const own = figure.momentAt(atUs);
    const ui = { ...own.ui, atUs, highlight, overwritten, motion: undefined };
    const moment = { frame, ui, narration: narration ?? own.narration, violation };
    return figureSvg(renderer, figure, moment, request.width);
  });
}

/** A PNG of each stop. All have the same size, so nothing jumps from one slide to the next. */
export function stopPictures(
  text: string,
  stated: StatedScene,
  request: Omit<FigureRequest, 'format'>,
): Promise<Blob[]> {
  return withRenderer(text, stated, request, async (figure, renderer) => {
    const { width, signal, report } = request;
    const { stops } = figure.plan;
    let lines = 0;
    for (const { atUs } of stops) {
      await figure.simulateTo(atUs);
      lines = Math.max(lines, sentenceLines(figureSentence(figure, figure.momentAt(atUs)), width).length);
    }
    const pictures: Blob[] = [];
    for (const { atUs } of stops) {
      pictures.push(await pngOf(figureSvg(renderer, figure, figure.momentAt(atUs), width, lines)));
      signal.throwIfAborted();
      report(pictures.length / stops.length);
    }
    return pictures;
  });
}

/** Runs a figure until its pictures are complete, and provides what draws them. */
function withRenderer<Result>(
  text: string,
  stated: StatedScene,
  request: Pick<FigureRequest, 'theme' | 'signal'>,
  use: (figure: RunningFigure, renderer: PictureRenderer) => Promise<Result>,
): Promise<Result> {
  return withFigure(text, stated, async (figure) => {
    const { errors, tables, paintings } = figure.plan;
    if (errors.length > 0) throw new Error(errors.join(' '));
    if (tables.length > 0)
      throw new Error(`The table “${tables[0]}” cannot be saved as a picture. Choose Compare reads instead.`);
    const pauseIfDue = timeSlices();
    while (paintings.some((one) => one.work?.(SLICE_MS))) {
      await pauseIfDue();
      request.signal.throwIfAborted();
    }
    const renderer = new OffscreenRenderer(request.theme, [sheetOf(figure.styles)], figure.scene);
    try {
      return await use(figure, renderer);
    } finally {
      renderer.remove();
    }
  });
}

/** Gives a figure the words that a reader sees who presses Next. */
export function asIfStepped(figure: RunningFigure): RunningFigure {
  const { plan, scene, scenario } = figure;
  if (!hasSteps(scenario) || !plan.stops.some(({ isSaid }) => isSaid)) return figure;
  function momentAt(atUs: number): ToldMoment {
    const moment = figure.momentAt(atUs);
    if (!moment.narration || plan.stops.some((stop) => stop.atUs === atUs)) return moment;
    return { ...moment, narration: betweenStops(moment.narration, scene) };
  }
  return { ...figure, momentAt };
}

async function gifFrames(figure: RunningFigure, request: FigureRequest): Promise<GifFrame[]> {
  const { plan, scenario } = figure;
  const isInSteps = hasSteps(scenario) || plan.form.kind === 'lockstep';
  const frames = isInSteps ? await stepFrames(figure, request) : await clipFrames(figure, request);
  // A picture of the whole clip, such as a sequence diagram, is nearly empty until its end.
  if (plan.hasOwnMoment) return beginningWith(frames, () => false);
  return beginningWith(frames, ({ delayMs, sentence }) => (isInSteps ? delayMs > FRAME_MS : sentence !== ''));
}

async function stepFrames(figure: RunningFigure, { signal }: FigureRequest): Promise<GifFrame[]> {
  const { plan, scenario } = figure;
  const range = { fromUs: plan.firstUs, toUs: plan.toUs ?? scenario.endUs };
  // It also rests after the steps that Next skips, so that each can be noticed.
  const results = plan.form.kind === 'lockstep' ? [] : stopsOfSteps(scenario, range, 'all');
  const rests = [...new Map([...results, ...plan.stops].map((stop) => [stop.atUs, stop])).values()];
  rests.sort((a, b) => a.atUs - b.atUs);
  function sampleAt(atUs: number) {
    const moment = figure.momentAt(atUs);
    const captions = panelsOf(plan, moment).panels.flatMap(({ caption }) => caption?.text ?? []);
    return { sentence: figureSentence(figure, moment), captions, pace: paceOf(figure, moment) };
  }
  await figure.simulateTo(range.toUs);
  const pauseIfDue = timeSlices();
  const frames: GifFrame[] = [];
  for (const frame of framesOfSteps(range.fromUs, rests, sampleAt)) {
    frames.push(frame);
    await pauseIfDue();
    signal.throwIfAborted();
  }
  return frames;
}

/** The frames of a timed clip, at the pace of the element. Throws if it is too long. */
async function clipFrames(
  figure: RunningFigure,
  { signal, speedUp = 1 }: FigureRequest,
): Promise<GifFrame[]> {
  const { plan } = figure;
  const pauseIfDue = timeSlices();
  const frames: GifFrame[] = [];
  let exactUs = plan.fromUs;
  while (frames.length * FRAME_MS <= LONGEST_GIF_S * 1000) {
    const atUs = withinClip(plan, Math.floor(exactUs));
    const moment = figure.momentAt(atUs);
    const sentence = figureSentence(figure, moment);
    if (atUs === plan.toUs) {
      const unread = sentence === frames.at(-1)?.sentence ? '' : sentence;
      const delayMs = 1000 * Math.max(REST_S, readingSeconds(unread));
      return withPauses([...frames, { atUs, sentence, delayMs, leastStepUs: 0 }]);
    }
    // An author's speed stays as it is, and the runs of cases have other messages than this one.
    const mayPause = sentence !== '' && figure.scene.speed === null && casesOf(plan.form).length === 0;
    frames.push({ atUs, sentence, delayMs: FRAME_MS, leastStepUs: mayPause ? usualStepUs(moment) : 0 });
    exactUs = advance(paceOf(figure, moment), exactUs, (speedUp * FRAME_MS) / 1000);
    await pauseIfDue();
    signal.throwIfAborted();
  }
  let seconds = speedUp * LONGEST_GIF_S;
  // The steps grow, so that even a clip of hours is measured quickly.
  for (let step = 1; exactUs < (plan.toUs ?? 0); step = Math.ceil(seconds / 100)) {
    await figure.simulateTo(exactUs);
    exactUs = advance(paceOf(figure, figure.momentAt(Math.round(exactUs))), exactUs, step);
    seconds += step;
    await pauseIfDue();
    signal.throwIfAborted();
  }
  throw new GifTooLong(Math.round(seconds), frames.at(-1)?.atUs ?? 0);
}

function usualStepUs({ frame: { messages, settings } }: ToldMoment): number {
  const steps = messages.map(({ sentUs, arrivesUs }) => (arrivesUs - sentUs) / USUAL_FRAMES.message);
  return Math.floor(Math.min(leaderWait(settings).maxUs / USUAL_FRAMES.timer, ...steps));
}

const paceOf = ({ scene, plan }: RunningFigure, { narration }: ToldMoment): Pace =>
  plan.pace(scene) ??
  (scene.speed === null && narration ? narration.pace : [{ fromUs: 0, speed: speedAt(scene.speed) }]);

async function gifOf(
  figure: RunningFigure,
  renderer: PictureRenderer,
  request: FigureRequest,
): Promise<Blob> {
  const { width, signal, report } = request;
  const frames = await gifFrames(figure, request);
  const { GifWriter } = await GIF.load();
  const sentences = new Set(frames.map(({ sentence }) => sentence));
  const lines = Math.max(...[...sentences].map((sentence) => sentenceLines(sentence, width).length));
  const seconds = frames.reduce((sum, { delayMs }) => sum + delayMs, 0) / 1000;
  const budget = Math.min(BYTES_PER_S * seconds, LARGEST_GIF);
  const pauseIfDue = timeSlices();
  const canvas = document.createElement('canvas');
  // A further attempt fills the rest of the progress bar.
  let progress = 0;
  for (const { pixelRatio, stride } of QUALITIES) {
    const gif = new GifWriter();
    const before = progress;
    const shown = thinned(frames, stride * FRAME_MS);
    for (const [i, { atUs, delayMs }] of shown.entries()) {
      const context = await rasterize(
        figureSvg(renderer, figure, figure.momentAt(atUs), width, lines),
        canvas,
        pixelRatio,
      );
      gif.add(context.getImageData(0, 0, canvas.width, canvas.height), delayMs);
      if (gif.size >= budget) break;
      progress = before + ((1 - before) * (i + 1)) / shown.length;
      report(progress);
      await pauseIfDue();
      signal.throwIfAborted();
    }
    const file = gif.finish();
    if (file.size < budget) return file;
  }
  throw new Error('This figure has too much motion for a GIF. Choose fewer pictures, or a smaller width.');
}
