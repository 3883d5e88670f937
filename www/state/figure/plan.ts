// Works out what stays the same while a figure plays: its clip, its pictures, and the room that they need.

import { annotatedPeriods } from '../../diagrams/annotations/periods.ts';
import { namesOf } from '../../diagrams/annotations/targets.ts';
import { appearanceOf } from '../../diagrams/appearance/build.ts';
import { isLabel } from '../../diagrams/appearance/labels.ts';
import { type Appearance, withNames } from '../../diagrams/appearance.ts';
import { clamp } from '../../diagrams/geometry.ts';
import { isPictureName, type PictureName, timeOf } from '../../diagrams/show.ts';
import type { SessionView } from '../../engine/engine.ts';
import { hasCommand, hasSteps, serverNames, startUsOf } from '../../engine/scenario.ts';
import { finish, type Sliced, seekInSlices } from '../../engine/sliced.ts';
import { duration, serverName } from '../../explain/format.ts';
import { stepSentences, withAside } from '../../explain/steps/results.ts';
import { type Command, type Frame, ONE_BY_ONE, type Scenario } from '../../generated/engine.ts';
import type { SystemPreset } from '../../scenario/system-presets.ts';
import { FIELDS } from '../../scene/fields.ts';
import { hasOwnStory, isFigure, type Scene } from '../../scene/scene.ts';
import { layoutOf } from '../../scene/screen.ts';
import { type AddedSteps, type OpenCase, openCases } from './cases.ts';
import { senselessFields } from './combinations.ts';
import { FieldError } from './field-error.ts';
import { Lockstep } from './lockstep.ts';
import {
  asksForStops,
  type FigurePicture,
  hasPlayButton,
  hasStopButtons,
  isStoryboard,
  isTimeless,
  statedPictures,
} from './outline.ts';
import { type Pacing, pacingOf } from './pacing.ts';
import { type FigureRoom, layersAfter, type Painters, type Painting, type PaintRequest } from './painters.ts';
import { paintReadouts } from './readouts.ts';
import { type Route, routeOf, saidStops, stopsOfSteps } from './stops.ts';
import { frameAt, maxStills, type Still, stillsOf, storyboardStops } from './storyboard.ts';
import type { Variation } from './variation.ts';

export interface NamedPainting extends Painting {
  readonly name: FigurePicture | 'readouts';
}

export interface PaintedCase extends OpenCase {
  readonly paintings: readonly NamedPainting[];
  readonly scenario: Scenario;
}

export interface PaintedStill extends Still {
  readonly paintings: readonly NamedPainting[];
}

export interface FigurePlan extends Route {
  readonly fromUs: number;
  /** `null` if the figure runs on. */
  readonly toUs: number | null;
  /** Where it opens if the scene names no moment. */
  readonly atUs: number;
  /** Whether a picture has chosen that moment. */
  readonly hasOwnMoment: boolean;
  readonly hasStopButtons: boolean;
  readonly pace: Pacing;
  readonly pictures: readonly FigurePicture[];
  /** In the order of `pictures`, without the tables and those that have failed. With cases, those of one case after another. */
  readonly paintings: readonly NamedPainting[];
  readonly tables: readonly PictureName[];
  readonly cases: readonly PaintedCase[];
  /** Set if the cases have steps, unless the author's clip ties them to one time. */
  readonly lockstep: Lockstep | null;
  readonly stills: readonly PaintedStill[];
  /** The moments from which the logs take their columns. Empty if the run may go on. */
  readonly series: readonly Frame[];
  /** That of the playhead's run. */
  readonly scenario: Scenario;
  readonly appearance: Appearance;
  readonly room: FigureRoom;
  /** The author's sentences within the clip. */
  readonly sentences: readonly string[];
  /** The sentences of steps that the figure shows, in all cases. */
  readonly results: readonly string[];
  /** Messages about the fields that do not fit the run. The plan does without those. */
  readonly errors: readonly string[];
  /** Frees the sessions of the cases. Afterwards the plan cannot be drawn. */
  free(): void;
}

export interface PlanOptions {
  /** Those that the cases name (presets.ts). */
  readonly presets?: readonly SystemPreset[];
  /** The pictures if the scene names none. Otherwise the figure has those that suit the run. */
  readonly pictures?: readonly FigurePicture[];
  /** What the user's buttons have changed, which overrides the cases. */
  readonly chosen?: readonly Variation[];
  readonly added?: AddedSteps | undefined;
}

/** For callers without a page to keep responsive. */
export const planFigure = (
  session: SessionView,
  scene: Scene,
  painters: Painters,
  options?: PlanOptions,
): FigurePlan => finish(planInSlices(session, scene, painters, options));

/** Leaves the playhead where it is. The caller frees the plan. */
export function* planInSlices(
  session: SessionView,
  scene: Scene,
  painters: Painters,
  options: PlanOptions = {},
): Sliced<FigurePlan> {
  const errors = new Set<string>();
  const cases: OpenCase[] = [];
  const free = () => {
    for (const one of cases.splice(0)) one.session.free();
  };
  let plan: Omit<FigurePlan, 'errors' | 'free'> | undefined;
  try {
    try {
      if (isFigure(scene) && scene.cases)
        yield* openCases(cases, session, scene, options.presets ?? [], options.chosen ?? [], options.added);
    } catch (thrown) {
      free();
      note(thrown, errors);
    }
    plan = yield* planRuns({ session, cases, scene, painters, errors }, options);
    return { ...plan, errors: [...errors], free };
  } finally {
    if (!plan) free(); // the work has failed, or was given up
  }
}

interface Planning {
  readonly session: SessionView;
  readonly cases: readonly OpenCase[];
  readonly scene: Scene;
  readonly painters: Painters;
  readonly errors: Set<string>;
}

function note(thrown: unknown, errors: Set<string>): void {
  if (!(thrown instanceof FieldError)) throw thrown;
  errors.add(thrown.message);
}

function* planRuns(planning: Planning, options: PlanOptions): Sliced<Omit<FigurePlan, 'errors' | 'free'>> {
  const { session, scene, painters, errors } = planning;
  const [scenario, frame] = [session.scenario(), session.frame(0, 3, true)];
  const scenarios: Scenarios = [scenario, ...planning.cases.map((one) => one.session.scenario())];
  for (const error of unknownKeys(scene, scenario)) note(error, errors);
  const statedClip = clipOf(planning, frame);
  const range = statedClip ?? {
    fromUs: Math.min(...scenarios.map(startUsOf)),
    toUs: Math.max(...scenarios.map(({ endUs }) => endUs)),
  };
  const hasClients = scenarios.some((one) => usesClients(scene, one));
  const isInSteps = scenarios.some(hasSteps);
  const stated = statedPictures(scene);
  const pictures =
    stated.length > 0
      ? stated
      : (options.pictures ?? defaultPictures(frame, hasClients || isInSteps || hasNoteOnEntries(scenario)));
  const tables = pictures.filter(isPictureName).filter((name) => painters.get(name)?.paint === 'table');
  const stops = isStoryboard(scene) ? storyboardStops(session, planning.cases, range) : [];
  const planned = { pictures, tables, hasClients, isInSteps, stillCount: stops.length };
  for (const message of senselessFields(scene, session, planned)) errors.add(message);

  const moments = yield* stillsOf(stops.slice(0, maxStills(isInSteps)), scene);
  const appearance = appearanceFor(scene, scenario, hasClients, moments);
  const request = { range, appearance, hasCluster: pictures.includes('cluster') };
  const stills = yield* paintStills(planning, moments, pictures, request);
  const cases = stills.length > 0 ? [] : yield* paintCases(planning, pictures, request);
  const panels = [...cases, ...stills];
  const paintings =
    panels.length > 0
      ? [...new Set(panels.flatMap((one) => one.paintings))]
      : yield* paintRun(planning, session, pictures, request);
  const times = timesOf(scene, scenarios, paintings, statedClip, frame);
  const { fromUs, toUs } = times;
  const said = scene.narration === 'none' ? [] : inForce(scenario, ['say'], fromUs, toUs);
  const frames = cases.length > 0 ? cases.map((one) => one.session.frame(0, 3, true)) : [frame];
  const largest = frames.reduce((a, b) => (b.servers.length > a.servers.length ? b : a));
  return {
    ...times,
    ...(yield* playbackOf(planning, scenarios, times)),
    results: shownResults(scene, scenarios, range).map((text) => withNames({ appearance }, text)),
    pictures,
    paintings,
    tables,
    cases,
    stills,
    series:
      isInSteps && stills.length === 0
        ? yield* lastFrames(planning, range.toUs)
        : stills.map((still) => still.frame),
    scenario,
    appearance,
    room: {
      frame: withMostServers(largest, scene),
      annotations: scenarios.map((one) => annotatedPeriods(one, range)).filter(({ length }) => length > 0),
      partitions:
        stills.length > 0 ? stills.map((still) => still.frame.groups) : partitionsIn(scenarios, times),
    },
    sentences: said.flatMap((one) =>
      one.type === 'say' && one.text !== '' ? withNames({ appearance }, one.text) : [],
    ),
  };
}

/** That of the playhead's run, and those of the cases. */
type Scenarios = readonly [Scenario, ...Scenario[]];

type Times = Pick<FigurePlan, 'fromUs' | 'toUs' | 'atUs' | 'hasOwnMoment' | 'lockstep'>;

/** How a figure moves through its times. */
function* playbackOf(
  { session, scene }: Planning,
  scenarios: Scenarios,
  { fromUs, toUs, atUs, hasOwnMoment, lockstep }: Times,
): Sliced<Route & Pick<FigurePlan, 'atUs' | 'hasStopButtons' | 'pace'>> {
  const [scenario] = scenarios;
  const hasButtons = hasStopButtons(scene, scenarios.some(hasSteps));
  const route =
    lockstep?.route ??
    (yield* routeOf(session, scenario, {
      range: { fromUs, toUs: toUs ?? scenario.endUs },
      hasEnd: toUs !== null,
      hasClip: scene.clip !== null,
      searches: hasButtons,
    }));
  // A sequence or a timeline opens fully drawn, unless its author asks for Back and Next.
  const opensAtFirst = hasButtons && !scene.playing && (!hasOwnMoment || asksForStops(scene));
  return {
    ...route,
    atUs: opensAtFirst ? route.firstUs : atUs,
    hasStopButtons: hasButtons,
    pace: pacingOf(scenario, lockstep),
  };
}

function timesOf(
  scene: Scene,
  scenarios: Scenarios,
  paintings: readonly NamedPainting[],
  statedClip: Scene['clip'],
  { scenarioEndUs }: Frame,
): Times {
  const [scenario, ...cases] = scenarios;
  const ofClip = paintings.find(({ name }) => timeOf(name) === 'clip');
  // A still of steps shows what they lead to.
  const showsEnd = scenarios.some(hasSteps) && !hasPlayButton(scene);
  if (cases.some(hasSteps) && !statedClip) {
    // The set-up is part of the range, because nothing may follow it but the steps of the cases.
    const range = { fromUs: 0, toUs: scenario.endUs };
    const atUs = !scene.playing && (ofClip || showsEnd) ? range.toUs : 0;
    return {
      ...range,
      atUs,
      hasOwnMoment: atUs > 0,
      lockstep: new Lockstep(cases, range, !hasOwnStory(scene)),
    };
  }
  const { fromUs, toUs } = statedClip ??
    spanOf(paintings) ?? {
      fromUs: startUsOf(scenario),
      toUs: scene.loop || ofClip ? Math.max(...scenarios.map(({ endUs }) => endUs)) : scenarioEndUs,
    };
  // A picture of the whole clip is empty at its start.
  const ownUs = ofClip ? (ofClip.atUs ?? toUs) : paintings.find(({ atUs }) => atUs !== undefined)?.atUs;
  const pausedUs = ownUs ?? (showsEnd ? toUs : null) ?? fromUs;
  return {
    fromUs,
    toUs,
    atUs: scene.playing ? fromUs : pausedUs,
    hasOwnMoment: ownUs !== undefined,
    lockstep: null,
  };
}

/** An author's own narration leaves out all but the step at which the run stops. */
function shownResults(
  scene: Scene,
  [base, ...cases]: Scenarios,
  { fromUs, toUs }: PaintRequest['range'],
): string[] {
  if (scene.narration === 'none' || isTimeless(scene)) return [];
  // Between an author's sentences, cases move too quickly for their results to be read.
  function sentencesOfCase(one: Scenario) {
    const stops = stopsOfSteps(one, { fromUs, toUs });
    if (!stops.some(({ isSaid }) => isSaid)) return stepSentences(one);
    return stepSentences(one).filter(({ atUs }) => stops.some((stop) => stop.atUs === atUs));
  }
  const shown = (cases.length > 0 ? cases.flatMap(sentencesOfCase) : stepSentences(base)).filter(
    ({ atUs, kind }) => fromUs <= atUs && atUs <= toUs && (kind === 'stopped' || !hasOwnStory(scene)),
  );
  // What only one case says stands below that case.
  const saidIn = (one: Scenario) => saidStops(one, { fromUs, toUs }).map(({ text }) => text);
  const shared = saidIn(base);
  const own = cases
    .filter(hasSteps)
    .flatMap(saidIn)
    .filter((text) => !shared.includes(text));
  return [...new Set([...shown.map(withAside), ...own])];
}

/** The author's clip, as far as the scenario lasts. */
function clipOf({ scene: { clip }, errors }: Planning, { scenarioEndUs }: Frame): Scene['clip'] {
  if (!clip) return null;
  const toUs = Math.min(clip.toUs, scenarioEndUs ?? Infinity);
  if (toUs > clip.fromUs) return { ...clip, toUs };
  note(new FieldError(FIELDS.figure.clip, `This scenario ends at ${duration(toUs)}.`), errors);
  return null;
}

/** What the pictures are about, in all cases. */
function spanOf(paintings: readonly Painting[]): Scene['clip'] {
  const spans = paintings.flatMap(({ span }) => span ?? []);
  if (spans.length === 0) return null;
  return {
    fromUs: Math.min(...spans.map(({ fromUs }) => fromUs)),
    toUs: Math.max(...spans.map(({ toUs }) => toUs)),
  };
}

type Request = Omit<PaintRequest, 'layers'>;

function* paintCases(
  planning: Planning,
  pictures: readonly FigurePicture[],
  request: Request,
): Sliced<PaintedCase[]> {
  const caseLabels = planning.cases.map(({ label }) => withNames(request, label));
  const painted: PaintedCase[] = [];
  for (const [i, { label, session }] of planning.cases.entries()) {
    yield* seekInSlices(session, planning.session.atUs());
    const ofCase = { ...request, caseLabel: withNames(request, label), caseLabels, isFirstCase: i === 0 };
    painted.push({
      label,
      session,
      scenario: session.scenario(),
      paintings: yield* paintRun(planning, session, pictures, ofCase),
    });
  }
  return painted;
}

function* lastFrames({ session, cases, scene }: Planning, toUs: number): Sliced<Frame[]> {
  const frames: Frame[] = [];
  for (const one of cases.length > 0 ? cases : [{ session }])
    frames.push(yield* frameAt(one.session, toUs, scene.logFrom));
  return frames;
}

function* paintStills(
  planning: Planning,
  stills: readonly Still[],
  pictures: readonly FigurePicture[],
  request: Request,
): Sliced<PaintedStill[]> {
  const painted: PaintedStill[] = [];
  for (const session of new Set(stills.map((still) => still.session))) {
    const own = stills.filter((still) => still.session === session);
    const ofRun = { ...request, stills: own.map(({ frame }) => frame) };
    const paintings = yield* paintRun(planning, session, pictures, ofRun);
    for (const still of own) painted.push({ ...still, paintings });
  }
  return painted;
}

function* paintRun(
  { scene, painters, errors }: Planning,
  session: SessionView,
  pictures: readonly FigurePicture[],
  request: Request,
): Sliced<NamedPainting[]> {
  const paintings: NamedPainting[] = [];
  for (const name of pictures) {
    const paint = painters.get(name)?.paint;
    if (!paint || paint === 'table') continue;
    try {
      const layers = isPictureName(name) ? layersAfter(name, scene.pictures ?? []) : [];
      const started = paint(session, scene, { ...request, layers });
      paintings.push({ ...('draw' in started ? started : yield* started), name });
    } catch (thrown) {
      note(thrown, errors);
    }
  }
  if (scene.readouts?.length)
    paintings.push({
      ...(yield* paintReadouts(session, scene.readouts, request.range.toUs)),
      name: 'readouts',
    });
  return paintings;
}

export const withinClip = ({ fromUs, toUs }: FigurePlan, atUs: number): number =>
  clamp(atUs, fromUs, toUs ?? Infinity);

function defaultPictures({ servers }: Frame, needsLogs: boolean): FigurePicture[] {
  const hasValues = servers.some(({ log }) => log.some(({ kind }) => kind === 'command'));
  return needsLogs || hasValues ? ['cluster', 'logs'] : ['cluster'];
}

const hasNoteOnEntries = (scenario: Scenario): boolean =>
  hasCommand(scenario, (command) => command.type === 'note' && command.target.kind === 'entries');

const usesClients = ({ buttons }: Scene, scenario: Scenario): boolean =>
  hasCommand(scenario, (command) => 'client' in command) ||
  hasCommand(
    scenario,
    (command) => command.type === 'note' && namesOf(command.target).some((id) => id.startsWith('C')),
  ) ||
  (buttons ?? []).some(({ action }) => /\b(C\d|CLIENT|put|get|del)\b/.test(action));

function appearanceFor(
  scene: Scene,
  scenario: Scenario,
  hasClients: boolean,
  stills: readonly Still[],
): Appearance {
  const layers = new Set(layersAfter('cluster', scene.pictures ?? []));
  if (stills.some(({ needsLinks }) => needsLinks)) layers.add('links');
  const hide = scene.hide ?? [];
  return appearanceOf({
    names: { ...Object.fromEntries(serverNames(scenario)), ...scene.names },
    regions: scenario.regions,
    lang: scene.lang ?? '',
    labels: scene.labels ?? {},
    hide: hasClients || layoutOf(scene) !== 'figure' ? hide : [...hide, 'clients'],
    show: [...layers],
  });
}

function unknownKeys({ labels, names }: Scene, { regions }: Scenario): FieldError[] {
  const errors: FieldError[] = [];
  // A name for a server that does not exist is harmless, and a slider may add that server.
  const isKnown = (key: string) => /^[SC]\d+$/.test(key) || regions.some(({ name }) => name === key);
  const name = Object.keys(names ?? {}).find((key) => !isKnown(key));
  if (name !== undefined)
    errors.push(
      new FieldError(
        FIELDS.figure.names,
        `“${name}” is not a server, a client or a region of this scenario.`,
      ),
    );
  const label = Object.keys(labels ?? {}).find((key) => !isLabel(key));
  if (label !== undefined) errors.push(new FieldError(FIELDS.figure.labels, `There is no label “${label}”.`));
  return errors;
}

/** The pictures need room for the largest cluster that a slider can choose. */
function withMostServers(frame: Frame, { slider }: Scene): Frame {
  const servers = [...frame.servers];
  const [first] = servers;
  const most = slider?.setting === 'servers' ? Math.min(Number(slider.to), ONE_BY_ONE) : 0;
  while (first && servers.length < most) servers.push({ ...first, id: serverName(servers.length + 1) });
  return { ...frame, servers };
}

const partitionsIn = (scenarios: Scenarios, { fromUs, toUs }: Times): Frame['groups'][] =>
  scenarios
    .flatMap((one) => inForce(one, ['partition', 'heal'], fromUs, toUs))
    .flatMap((one) => (one.type === 'partition' ? [one.groups.map((group) => [...group])] : []));

/** The commands of these types that are in force at some moment of a clip. Each replaces the one before. */
function inForce(
  { script }: Scenario,
  types: readonly Command['type'][],
  fromUs: number,
  toUs: number | null,
): Command[] {
  let commands: Command[] = [];
  for (const { atUs, command } of script) {
    if (!types.includes(command.type) || atUs > (toUs ?? Infinity)) continue;
    if (atUs <= fromUs) commands = [];
    commands.push(command);
  }
  return commands;
}

/** The sentences for which the figure keeps room below its pictures. Stills and cases have their results in the pictures. */
export function sentencesBelow({ sentences, results, stills, cases }: FigurePlan): readonly string[] {
  if (stills.length > 0) return [];
  return cases.length > 0 ? sentences : [...sentences, ...results];
}

/** A step's result has its first sentence as a headline, and the details on a new line. */
export const withHeadline = ({ results }: FigurePlan, text: string): string =>
  results.includes(text) ? text.replace('. ', '.\n') : text;
