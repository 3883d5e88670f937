// Works out what stays the same while a figure plays: its clip, its pictures, and the room that they need.

import type { SessionView } from '../../../base/engine/engine.ts';
import { allServers, hasCommand, hasSteps, serverNames, startUsOf } from '../../../base/engine/scenario.ts';
import { finish, type Sliced } from '../../../base/engine/sliced.ts';
import { annotatedPeriods } from '../../../diagrams/annotations/periods.ts';
import { mostLinkNotes, namesOf } from '../../../diagrams/annotations/targets.ts';
import { appearanceOf } from '../../../diagrams/appearance/build.ts';
import {
  type Appearance,
  captionText,
  isHidden,
  translated,
  withNames,
} from '../../../diagrams/appearance.ts';
import { clamp } from '../../../diagrams/geometry.ts';
import {
  type FigurePicture,
  isPictureName,
  layersAfter,
  type PictureName,
  timeOf,
} from '../../../diagrams/show.ts';
import { type Command, type Frame, ONE_BY_ONE, type Scenario } from '../../../generated/engine.ts';
import { type Caption, captionKey } from '../../../run/explain/caption.ts';
import { type DisabledRule, disabledRules, disabledRulesText } from '../../../run/explain/disabled-rules.ts';
import { duration, serverName } from '../../../run/explain/format.ts';
import { sayLineAt, sayLines } from '../../../run/explain/say-lines.ts';
import { ScriptedNarrator } from '../../../run/explain/scripted-narrator.ts';
import { stepSentences } from '../../../run/explain/steps/results.ts';
import { withIsolationsAsPartitions } from '../../../run/scenario/partition.ts';
import type { SystemPreset } from '../../../run/scenario/system-presets.ts';
import { FIELDS } from '../../../stage/scene/fields.ts';
import { hasOwnNarration, isFigure, type Scene } from '../../../stage/scene/scene.ts';
import { layoutOf } from '../../../stage/scene/screen.ts';
import { frameAt } from '../../../stage/state/frames.ts';
import { saidStops, stopsOfSteps } from '../../../stage/state/stops/of-steps.ts';
import { ADDED_PICTURES, sceneOfAdded } from './added-panels.ts';
import { type AddedSteps, type OpenCase, openCases } from './cases.ts';
import { senselessFields } from './combinations.ts';
import { hasEntries, isAboutClients } from './default-pictures.ts';
import { type DivergingCase, divergenceOf } from './divergence.ts';
import { FieldError } from './field-error.ts';
import type { FigureForm } from './forms.ts';
import {
  asksForStops,
  hasInputs,
  hasPlayButton,
  hasStopButtons,
  isStoryboard,
  isTimeless,
  statedPictures,
} from './outline.ts';
import { type Pacing, pacingOf } from './pacing.ts';
import { note, type Planning, paintForm } from './paint.ts';
import type {
  FigureAnswer,
  FigureRoom,
  NamedPainting,
  Painters,
  Painting,
  PaintRequest,
} from './painters.ts';
import { type Route, routeOf } from './stops.ts';
import { maxStills, type StoryboardStop, stillsOf, storyboardStops } from './storyboard.ts';
import type { Variation } from './variation.ts';
import type { WritesVerdict } from './verdict.ts';

export interface FigurePlan extends Route {
  readonly form: FigureForm;
  /** Only for a `story`: how many stops its longest case has, and whether these are too many to draw at once. */
  readonly story: { readonly stops: number; readonly isTooLong: boolean } | null;
  /** On the writes at the last panel, if a reader has added that. */
  readonly verdict?: WritesVerdict | null;
  readonly answer?: FigureAnswer;
  /** As in the scene. */
  readonly isRecap: boolean;
  readonly isBrief: boolean;
  /** One for each case. */
  readonly headings: readonly CaseHeading[];
  /** The case that the text plays by itself. Its tab is open at first. */
  readonly shownCase: number;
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
  /** The moments from which the logs take their columns. Empty if the run may go on. */
  readonly series: readonly Frame[];
  readonly appearance: Appearance;
  /** The line that names the rules which are off, or empty. */
  readonly rulesOff: string;
  readonly room: FigureRoom;
  /** The author's sentences within the clip. */
  readonly sentences: readonly string[];
  /** The sentences of steps that the figure shows, in all cases. */
  readonly results: readonly ShownResult[];
  /** Messages about the fields that do not fit the run. The plan does without those. */
  readonly errors: readonly string[];
  /** Tells a scripted run. The plan brings it along, so that it downloads with the code of figures. */
  readonly narrator: typeof ScriptedNarrator;
  /** Frees the sessions of the cases. Afterwards the plan cannot be drawn. */
  free(): void;
}

export type CaseHeading = Pick<DivergingCase, 'label' | 'verdict'>;

interface ShownResult {
  readonly text: string;
  /** See `captionKey`. */
  readonly key: string;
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
  let plan: RunsPlan | undefined;
  try {
    try {
      if (isFigure(scene))
        yield* openCases(cases, session, scene, options.presets ?? [], options.chosen ?? [], options.added);
    } catch (thrown) {
      free();
      note(thrown, errors);
    }
    const planning = { session, cases, scene, painters, errors };
    const runs = yield* withAddedPanels(yield* planRuns(planning, options), planning);
    plan = yield* withAnswer(runs, planning);
    const { isRecap, isBrief } = scene;
    return { ...plan, isRecap, isBrief, errors: [...errors], narrator: ScriptedNarrator, free };
  } finally {
    if (!plan) free(); // the work has failed, or was given up
  }
}

type RunsPlan = Omit<FigurePlan, 'isRecap' | 'isBrief' | 'errors' | 'narrator' | 'free'>;

/** The panels after `what-if-after` come from a second plan, which has the reader's pictures. */
function* withAddedPanels(plan: RunsPlan, planning: Planning): Sliced<RunsPlan> {
  const { scene } = planning;
  const kept = scene.whatIfAfter;
  if (kept === null || plan.form.kind !== 'stills') return plan;
  const { form, appearance } = yield* planRuns(
    { ...planning, scene: sceneOfAdded(scene) },
    { pictures: ADDED_PICTURES },
  );
  if (form.kind !== 'stills') return plan;
  const added = form.stills.slice(kept).map((still) => ({ ...still, addedAppearance: appearance }));
  const last = planning.cases.length === 0 ? added.at(-1) : undefined;
  return {
    ...plan,
    form: { kind: 'stills', stills: [...plan.form.stills.slice(0, kept), ...added] },
    verdict: (last && planning.painters.verdictAt?.(last, { appearance })) ?? null,
  };
}

function* withAnswer(plan: RunsPlan, { painters, cases, ...planning }: Planning): Sliced<RunsPlan> {
  const { asked, answers, comment, isPointed } = planning.scene;
  if (!painters.answerOf || !(asked || answers || comment || isPointed)) return plan;
  const stills = plan.form.kind === 'stills' ? plan.form.stills : [];
  return {
    ...plan,
    answer: yield* painters.answerOf({
      ...planning,
      plan,
      stills,
      hasCases: cases.length > 0,
    }),
  };
}

function* planRuns(planning: Planning, options: PlanOptions): Sliced<RunsPlan> {
  const { session, scene, painters, errors } = planning;
  const [scenario, frame] = [session.scenario(), session.frame(0, 3, true)];
  const scenarios: Scenarios = [scenario, ...planning.cases.map((one) => one.session.scenario())];
  for (const error of unknownKeys(scene, scenario, painters)) note(error, errors);
  const statedClip = clipOf(planning, frame);
  const range = statedClip ?? {
    fromUs: Math.min(...scenarios.map(startUsOf)),
    toUs: Math.max(...scenarios.map(({ endUs }) => endUs)),
  };
  const hasClients = scenarios.some((one) => usesClients(scene, one));
  const isInSteps = scenarios.some(hasSteps);
  const stated = statedPictures(scene);
  const needsLogs =
    (isInSteps ? yield* stepsNeedLogs(planning) : hasClients) || scenarios.some(hasNoteOnEntries);
  const pictures = stated.length > 0 ? stated : (options.pictures ?? defaultPictures(frame, needsLogs));
  const showsClients =
    hasClients && (stated.length > 0 || scenarios.some((one) => isAboutClients(scene, one)));
  const tables = pictures.filter(isPictureName).filter((name) => painters.get(name)?.paint === 'table');
  const divergence = scenarios.slice(1).some(hasSteps) ? yield* divergenceOf(planning.cases, scene) : null;
  const needsStops = isStoryboard(scene) || scene.story || scene.deciding !== null;
  const stops = needsStops ? storyboardStops(session, divergence, range, scene.stops) : [];
  const stillCount = Math.max(0, ...stops.map(({ number }) => number));
  const planned = { pictures, tables, hasClients, isInSteps, stillCount };
  for (const message of senselessFields(scene, session, planned)) errors.add(message);

  const drawn = stops.filter(({ number }) => number <= maxStills(isInSteps));
  const story = scene.story ? { stops: stillCount, isTooLong: drawn.length < stops.length } : null;
  const stills = isStoryboard(scene) && !story?.isTooLong ? yield* stillsOf(drawn, scene) : [];
  const appearance = appearanceFor(
    scene,
    scenarios,
    showsClients,
    isInSteps && stated.length === 0,
    painters,
  );
  const request = { range, appearance, hasCluster: pictures.includes('cluster') };
  // The set-up is part of the range, because nothing may follow it but the steps of the cases.
  const lockstepRange = divergence && !statedClip ? { fromUs: 0, toUs: scenario.endUs } : null;
  const content = { pictures, stills, divergence, lockstepRange };
  const { form, paintings } = yield* paintForm(planning, content, request);
  const times = lockstepRange
    ? lockstepTimes(scene, paintings, lockstepRange)
    : timesOf(scene, scenarios, paintings, statedClip, frame);
  const partitions =
    stills.length > 0
      ? stills.map((still) => still.frame.groups)
      : partitionsIn(scenarios, divergence ? range : times);
  const rules = rulesOffTexts(scenarios, statedClip, appearance);
  return {
    ...times,
    ...(yield* playbackOf(planning, scenarios, times, form, stops)),
    results: shownResults(scene, scenarios, range).map((one) => ({
      text: captionText({ appearance }, one),
      key: captionKey(one),
    })),
    form,
    story,
    headings: planning.cases.map(({ label }, i) => ({
      label: withNames({ appearance }, label) + (rules.ofCases[i] ?? ''),
      verdict: divergence?.cases[i]?.verdict ?? null,
    })),
    pictures,
    paintings,
    tables,
    series:
      isInSteps && stills.length === 0
        ? yield* lastFrames(planning, range.toUs)
        : stills.map((still) => still.frame),
    appearance,
    rulesOff: rules.shared,
    room: roomFor(planning, scenarios, range, partitions),
    sentences: scene.narration === 'none' ? [] : sentencesIn(scenario, times, appearance),
  };
}

function sentencesIn(scenario: Scenario, { fromUs, toUs }: Times, appearance: Appearance): string[] {
  const firstUs = sayLineAt(scenario, fromUs)?.atUs ?? fromUs;
  return sayLines(scenario)
    .filter(({ atUs, text }) => text !== '' && firstUs <= atUs && atUs <= (toUs ?? Infinity))
    .map((line) => captionText({ appearance }, line));
}

/** That of the playhead's run, and those of the cases. */
type Scenarios = readonly [Scenario, ...Scenario[]];

/**
 * A line names the rules that are off in all cases, and the author's labels say what sets each apart. Below that line, a case also names
 * its own rules, because its harm would otherwise be blamed on the shared ones.
 */
function rulesOffTexts([base, ...cases]: Scenarios, clip: Scene['clip'], appearance: Appearance) {
  const all = (cases.length > 0 ? cases : [base]).map((one) => disabledRules(one, clip?.toUs));
  const isShared = ({ name }: DisabledRule) => all.every((rules) => rules.some((rule) => rule.name === name));
  const textOf = (rules: DisabledRule[] = []) =>
    disabledRulesText(rules, (text) => translated({ appearance }, text));
  const shared = isHidden({ appearance }, 'rules') ? '' : textOf(all[0]?.filter(isShared));
  const ofCases = all.map((rules) => {
    const own = textOf(rules.filter((rule) => !isShared(rule)));
    return shared && own && ` · ${own}`;
  });
  return { shared, ofCases };
}

type Times = Pick<FigurePlan, 'fromUs' | 'toUs' | 'atUs' | 'hasOwnMoment'>;

/** How a figure moves through its times. */
function* playbackOf(
  { session, scene, painters }: Planning,
  scenarios: Scenarios,
  { fromUs, toUs, atUs, hasOwnMoment }: Times,
  form: FigureForm,
  panels: readonly StoryboardStop[],
): Sliced<Route & Pick<FigurePlan, 'atUs' | 'shownCase' | 'hasStopButtons' | 'pace'>> {
  const [scenario] = scenarios;
  const lockstep = form.kind === 'lockstep' ? form.lockstep : null;
  const hasButtons = hasStopButtons(scene, scenarios.some(hasSteps));
  const route =
    lockstep?.route ??
    (yield* routeOf(session, scenario, {
      range: { fromUs, toUs: toUs ?? scenario.endUs },
      hasEnd: toUs !== null,
      hasClip: scene.clip !== null,
      which: scene.stops,
      narrator: hasButtons ? painters.narrator : undefined,
    }));
  // A sequence or a timeline opens fully drawn, unless its author asks for Back and Next.
  const opensAtFirst = hasButtons && !scene.playing && (!hasOwnMoment || asksForStops(scene));
  // A story and a `pointed` answer have their own use for `deciding`.
  const opensAtDeciding = hasButtons && !scene.playing && !scene.story && !scene.isPointed;
  const deciding = opensAtDeciding ? panels[(scene.deciding ?? 0) - 1] : undefined;
  const decidingStop = deciding && lockstep ? route.stops[deciding.number - 1] : deciding;
  return {
    ...route,
    atUs: decidingStop?.atUs ?? (opensAtFirst ? route.firstUs : atUs),
    shownCase: deciding?.caseIndex ?? scenario.cases?.shown ?? 0,
    hasStopButtons: hasButtons,
    pace: pacingOf(scenario, lockstep),
  };
}

function lockstepTimes(
  scene: Scene,
  paintings: readonly NamedPainting[],
  range: PaintRequest['range'],
): Times {
  const showsEnd = !hasPlayButton(scene) || paintings.some(({ name }) => timeOf(name) === 'clip');
  const atUs = showsEnd && !scene.playing ? range.toUs : 0;
  return { ...range, atUs, hasOwnMoment: atUs > 0 };
}

function timesOf(
  scene: Scene,
  scenarios: Scenarios,
  paintings: readonly NamedPainting[],
  statedClip: Scene['clip'],
  { scenarioEndUs }: Frame,
): Times {
  const [scenario] = scenarios;
  const ofClip = paintings.find(({ name }) => timeOf(name) === 'clip');
  // A still of steps shows what they lead to.
  const showsEnd = scenarios.some(hasSteps) && !hasPlayButton(scene);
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
  };
}

/** An author's own narration leaves out all but the step at which the run stops. */
function shownResults(
  scene: Scene,
  [base, ...cases]: Scenarios,
  { fromUs, toUs }: PaintRequest['range'],
): Caption[] {
  if (scene.narration === 'none' || isTimeless(scene)) return [];
  // Between an author's sentences, cases move too quickly for their results to be read.
  function sentencesOfCase(one: Scenario) {
    const stops = stopsOfSteps(one, { fromUs, toUs }, scene.stops);
    if (!stops.some(({ isSaid }) => isSaid)) return stepSentences(one);
    return stepSentences(one).filter(({ atUs }) => stops.some((stop) => stop.atUs === atUs));
  }
  const shown = (cases.length > 0 ? cases.flatMap(sentencesOfCase) : stepSentences(base)).filter(
    ({ atUs, kind }) => fromUs <= atUs && atUs <= toUs && (kind === 'stopped' || !hasOwnNarration(scene)),
  );
  // What only one case says stands below that case.
  const said = cases.filter(hasSteps).map((one) => saidStops(one, { fromUs, toUs }));
  const keys = said.map((stops) => new Set(stops.map(captionKey)));
  return [...shown, ...said.flat().filter((stop) => !keys.every((ofCase) => ofCase.has(captionKey(stop))))];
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

function* lastFrames({ session, cases, scene }: Planning, toUs: number): Sliced<Frame[]> {
  const frames: Frame[] = [];
  for (const one of cases.length > 0 ? cases : [{ session }])
    frames.push(yield* frameAt(one.session, toUs, scene.logFrom));
  return frames;
}

export const withinClip = ({ fromUs, toUs }: FigurePlan, atUs: number): number =>
  clamp(atUs, fromUs, toUs ?? Infinity);

/** A reader's input may add entries. */
function* stepsNeedLogs({ session, cases, scene }: Planning): Sliced<boolean> {
  if (hasInputs(scene) || statedPictures(scene).length > 0) return true;
  return yield* hasEntries([session, ...cases.map((one) => one.session)]);
}

function defaultPictures({ servers }: Frame, needsLogs: boolean): FigurePicture[] {
  const hasValues = servers.some(({ log }) => log.some(({ kind }) => kind === 'command'));
  return needsLogs || hasValues ? ['cluster', 'logs'] : ['cluster'];
}

const hasNoteOnEntries = (scenario: Scenario): boolean =>
  hasCommand(scenario, (command) => command.type === 'note' && command.target.kind === 'entries');

const usesClients = ({ buttons, isPlayable }: Scene, scenario: Scenario): boolean =>
  isPlayable ||
  hasCommand(scenario, (command) => 'client' in command) ||
  hasCommand(
    scenario,
    (command) => command.type === 'note' && namesOf(command.target).some((id) => id.startsWith('C')),
  ) ||
  (buttons ?? []).some(({ action }) => /\b(C\d|CLIENT|put|get|del)\b/.test(action));

function appearanceFor(
  scene: Scene,
  scenarios: Scenarios,
  hasClients: boolean,
  hasStepArrows: boolean,
  { wording }: Painters,
): Appearance {
  const [scenario] = scenarios;
  const layers = new Set(layersAfter('cluster', scene.pictures ?? []));
  const hide = scene.hide ?? [];
  return appearanceOf({
    names: { ...Object.fromEntries(serverNames(scenario)), ...scene.names },
    regions: scenario.regions,
    labels: wording?.pictureLabels(scene),
    ...wording?.stepWording(scenario, scene),
    hide: hasClients || layoutOf(scene) !== 'figure' ? hide : [...hide, 'clients'],
    show: [...layers],
    linkNotes: Math.max(...scenarios.map((one) => mostLinkNotes(one))),
    hasStepArrows: hasStepArrows && !hide.includes('arrows'),
  });
}

function unknownKeys({ labels, names }: Scene, { regions }: Scenario, { wording }: Painters): FieldError[] {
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
  const label = wording && Object.keys(labels ?? {}).find((key) => !wording.isKnownLabel(key));
  if (label !== undefined) errors.push(new FieldError(FIELDS.figure.labels, `There is no label “${label}”.`));
  return errors;
}

/** The most that a picture of a replay takes. A partitioned cluster would otherwise push the controls out of the window. */
const RECAP_HEIGHT = 300;
/** A brief one shares a phone's screen with its answer, its logs and its moves. */
const BRIEF_HEIGHT = 180;

function roomFor(
  { session, cases, scene }: Planning,
  scenarios: Scenarios,
  range: PaintRequest['range'],
  partitions: FigureRoom['partitions'],
): FigureRoom {
  const frames = (cases.length > 0 ? cases : [{ session }]).map((one) => one.session.frame(0, 3, true));
  const most = (part: 'servers' | 'clients') =>
    frames.reduce((a, b) => (b[part].length > a[part].length ? b : a));
  return {
    frame: withMostServers({ ...most('servers'), clients: most('clients').clients }, scene, scenarios[0]),
    annotations: scenarios.map((one) => annotatedPeriods(one, range)).filter(({ length }) => length > 0),
    partitions,
    ...(scene.isRecap && { height: scene.isBrief ? BRIEF_HEIGHT : RECAP_HEIGHT }),
  };
}

/** The pictures need room for the largest cluster that a slider can choose, or that the steps grow to. */
function withMostServers(frame: Frame, { slider }: Scene, scenario: Scenario): Frame {
  const servers = [...frame.servers];
  const [first] = servers;
  const grown = hasSteps(scenario) ? allServers(scenario) : 0;
  const most = Math.min(slider?.setting === 'servers' ? Number(slider.to) : grown, ONE_BY_ONE);
  while (first && servers.length < most) servers.push({ ...first, id: serverName(servers.length + 1) });
  return { ...frame, servers };
}

const partitionsIn = (
  scenarios: Scenarios,
  { fromUs, toUs }: Pick<Times, 'fromUs' | 'toUs'>,
): Frame['groups'][] =>
  scenarios
    .flatMap((one) => inForce(withIsolationsAsPartitions(one), ['partition', 'heal'], fromUs, toUs))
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
