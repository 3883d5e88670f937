// The picture `timeline`. In a figure it shows the whole clip. On the stage, and in a figure that runs on, it shows the recent past.

import { html, type TemplateResult } from 'lit-html';
import type { SessionView } from '../../../../base/engine/engine.ts';
import { allServers, hasCommand, hasSteps, timedSettings } from '../../../../base/engine/scenario.ts';
import type { Settings } from '../../../../base/engine/settings.ts';
import { leaderWait } from '../../../../base/engine/settings.ts';
import { type Sliced, simulate } from '../../../../base/engine/sliced.ts';
import { t } from '../../../../base/translations/t.ts';
import { annotationsIn } from '../../../../diagrams/annotations/lanes.ts';
import { notesIn } from '../../../../diagrams/annotations/periods.ts';
import { isHidden } from '../../../../diagrams/appearance.ts';
import { clamp, type Window } from '../../../../diagrams/geometry.ts';
import type { LayerDefinition } from '../../../../diagrams/show.ts';
import styles from '../../../../diagrams/style/time-lanes.css?inline';
import {
  hasLayer,
  SERVER_LAYERS,
  type TimelineChoice,
  type TimelineLayer,
} from '../../../../diagrams/timeline/layout.ts';
import { hasRunOut } from '../../../../diagrams/timeline/leases.ts';
import { pastOf } from '../../../../diagrams/timeline/past.ts';
import { type DrawnTimeline, drawTimeline, fittedTo } from '../../../../diagrams/timeline/picture.ts';
import { missingUs, timelineData, withLastState } from '../../../../diagrams/trace-queries/timeline.ts';
import type { Ui } from '../../../../diagrams/types.ts';
import type { Scenario, TimedCommand, TimelineLanes } from '../../../../generated/engine.ts';
import { clientName, serverName } from '../../../../run/explain/format.ts';
import { annotationsOf } from '../../../../run/scenario/annotations.ts';
import { preparesWrite } from '../../../../run/scenario/direct-write.ts';
import { FINE_PRINT, fittedArea } from '../../../../stage/panels/stage/fitted-area.ts';
import { FIELDS } from '../../../../stage/scene/fields.ts';
import type { Scene } from '../../../../stage/scene/scene.ts';
import { FieldError } from '../../state/field-error.ts';
import { hasInputs, hasPlayButton, isStoryboard, keepsMoment } from '../../state/outline.ts';
import {
  authorsRange,
  type FigureRoom,
  type Painting,
  type PaintRequest,
  type SizedDrawing,
} from '../../state/painters.ts';
import type { PictureDefinition, StageRequest } from '../definition.ts';

const LAYERS: Record<TimelineLayer, LayerDefinition> = {
  timers: {
    label: 'Timers',
    about:
      "The time left on each follower's election timer, and the timer that runs out. A long clip has only the timers that run for long.",
    isCommon: true,
  },
  leases: {
    label: 'Leases',
    about: 'Each lease, and its margin or overlap with the next leader. Needs `stickiness`.',
  },
  outages: {
    label: 'Outages',
    about:
      'The times without a working leader, with their full length. If blocked disks deposed a leader, `raft run` also counts the time since they blocked.',
    isCommon: true,
  },
  leaders: {
    label: 'One lane',
    about:
      "One lane for all servers, with elections and terms, as in the paper's Figure 5. With `timers` or `leases`, the servers' own lanes stay below it.",
    isCommon: true,
  },
  members: {
    label: 'Members',
    about: "Each server's own configuration, above its role, as in the paper's Figure 10.",
  },
};

export default {
  about: 'the roles and terms of the servers, and the operations of the clients, on a time axis',
  traits: { time: 'window', hasFinePrint: true },
  layers: LAYERS,
  button: { label: 'Timeline', isCommon: true, needsRaft: true, replacesOthers: true },
  styles,
  paint,
  onStage,
} satisfies PictureDefinition;

const NEEDS_RAFT =
  'A timeline shows roles and terms, which two-phase commit does not have. Use “space-time”.';
/** A figure that runs on shows this many election timeouts: a few elections, and the calm between them. */
const RECENT_TIMEOUTS = 10;
/** The first step beyond the axis. Each further one is twice as long. */
const FIRST_STEP_US = 500_000;
/** The axis of steps is longer by this share, so that the result of the last one has a width. */
const LAST_STATE_SHARE = 0.15;
/** Timers and leases cannot be prolonged. Beside a much longer role, they would seem to have ended. */
const SLIVER = 0.025;

function* paint(session: SessionView, scene: Scene, request: PaintRequest): Sliced<Painting> {
  const { layers, caseLabel, caseLabels, isFirstCase = true } = request;
  const range = authorsRange(scene, request);
  const scenario = session.scenario();
  const reason = objection(scenario, scene, request);
  if (reason) throw new FieldError(FIELDS.common.pictures, reason);
  const hasEnd = scene.clip !== null || scene.loop || hasCommand(scenario, ({ type }) => type === 'end');
  const runsOn = !hasEnd && hasInputs(scene) && !keepsMoment(scene);
  const share = hasLayer(request, 'timers') || hasLayer(request, 'leases') ? SLIVER : LAST_STATE_SHARE;
  const extraUs = hasSteps(scenario) && !scene.clip ? Math.ceil(share * (range.toUs - range.fromUs)) : 0;
  const window = { fromUs: range.fromUs, toUs: range.toUs + extraUs };
  const choice: TimelineChoice = {
    ...lanesOf(scenario, scene.buttons),
    window,
    layers,
    noteRows: Number(mayHaveNotes(scenario, window) || userMayAddNote(scene) || hasLayer(request, 'leases')),
    annotations: annotationsIn(annotationsOf(scenario), runsOn ? { fromUs: 0, toUs: Infinity } : range),
    isMoving: runsOn,
    hasAxis: isFirstCase,
    caseLabel,
    caseLabels,
  };
  const common = { atUs: request.range.toUs, describesItself: true, labelsItsCase: true };
  if (runsOn) {
    const lengthUs = RECENT_TIMEOUTS * leaderWait(scenario.settings).maxUs;
    return {
      ...common,
      atUs: Math.min(range.toUs, lengthUs),
      draw(ui, width, { atUs }, room) {
        const fromUs = Math.max(0, atUs - lengthUs);
        const window = { fromUs, toUs: fromUs + lengthUs };
        return drawPast(session, ui, { ...withRoom(choice, room), window }, width, atUs);
      },
    };
  }
  const lanes = yield* wholePeriods(session, { ...choice, window: range }, scenario.endUs);
  const data = timelineData(
    session,
    request,
    choice,
    withLastState(lanes, scenario.endUs, extraUs),
    range.toUs,
  );
  let last: { key: string; appearance: Ui['appearance']; drawn: DrawnTimeline } | undefined;
  return {
    ...common,
    span: request.range,
    draw(ui, width, frame, room) {
      // Without the spotlight, which would change the rows from moment to moment.
      const { appearance } = ui;
      const roomy = withRoom(choice, room);
      // If the user can change the run, the height must not depend on it.
      const fitted = () => (hasInputs(scene) ? roomy : fittedTo({ appearance }, roomy, data, width));
      if (isStoryboard(scene)) {
        const sequels = sequelsOf(frame.atUs, session, request, range);
        return drawPast(session, ui, fitted(), width, frame.atUs, { extraUs, sequels });
      }
      const key = `${width} ${roomy.mostServers}`;
      if (last?.key !== key || last.appearance !== appearance)
        last = { key, appearance, drawn: drawTimeline({ appearance }, fitted(), data, width) };
      return last.drawn(ui.isStill || !hasPlayButton(scene) || ui.atUs >= range.toUs ? null : ui.atUs);
    },
  };
}

/** The whole timeline of each run that goes on from a still. All cases go on from a still that they share. */
function sequelsOf(
  atUs: number,
  session: SessionView,
  { divergence }: PaintRequest,
  range: Window,
): TimelineLanes[] {
  const isShared = divergence && atUs <= (divergence.cases[0]?.stops[divergence.shared - 1]?.atUs ?? -1);
  return (isShared ? divergence.cases.map((one) => one.session) : [session]).map((run) => {
    const toUs = Math.min(range.toUs, run.scenario().endUs);
    return pastOf(run.timelineLanes(range.fromUs, toUs, false), toUs);
  });
}

function withRoom(choice: TimelineChoice, room: FigureRoom): TimelineChoice {
  // A change of the run removes the notes from some time on.
  const authors = annotationsIn(notesIn(room.annotations[0] ?? []), choice.window);
  return {
    ...choice,
    mostServers: Math.max(choice.servers.length, room.frame.servers.length),
    formerAnnotations: authors.slice(choice.annotations.length),
  };
}

/** Why the scene asks for a timeline that makes no sense. */
function objection(scenario: Scenario, scene: Scene, request: PaintRequest): string | null {
  if (scenario.protocol !== 'raft') return NEEDS_RAFT;
  const { servers, clients } = lanesOf(scenario, scene.buttons);
  const isShown = (id: string) => !isHidden(request, id);
  const perServer = SERVER_LAYERS.find((layer) => hasLayer(request, layer));
  if (perServer && !servers.some(isShown)) return `“${perServer}” needs a server that is not hidden.`;
  if (request.layers.length === 0 && ![...servers, ...clients].some(isShown))
    return 'This timeline has no lane: all servers are hidden, and no client that is shown does anything.';
  const hasLeases = timedSettings(scenario).some(
    ({ setting }) => setting.name === 'stickiness' && setting.value === 'on',
  );
  // A button or another case may switch it on.
  if (hasLayer(request, 'leases') && !hasLeases && !scene.buttons && request.caseLabel === undefined)
    return 'Leaders hold leases only with “set stickiness on”.';
  return null;
}

/** All servers, and the clients that the script or a button uses. */
function lanesOf(
  scenario: Scenario,
  buttons: Scene['buttons'],
): Pick<TimelineChoice, 'servers' | 'clients' | 'mostServers'> {
  const used = new Set(scenario.script.flatMap(({ command }) => ('client' in command ? command.client : [])));
  for (const { action } of buttons ?? []) {
    for (const id of action.match(/\bC\d\b/g) ?? []) used.add(id);
    if (/\bCLIENT\b/.test(action)) for (let n = 1; n <= scenario.clients; n += 1) used.add(clientName(n));
  }
  const servers = Array.from({ length: allServers(scenario) }, (_, i) => serverName(i + 1));
  return { servers, clients: [...used].sort(), mostServers: servers.length };
}

const NOTED = [
  'partition',
  'heal',
  'cut',
  'mend',
  'set',
  'change',
  'recover',
  'clockJump',
  'stall',
  'transfer',
  'snapshot',
];
/** The faults that a server's lane shows itself. */
const IN_LANE = ['crash', 'restart', 'power-off', 'power-on', 'pause', 'freeze', 'resume'];

const cutsLinks = ({ name, value }: Settings[number]): boolean => name === 'loss' && value === 1_000_000;

const mayHaveNotes = (scenario: Scenario, window: Window): boolean =>
  (window.fromUs === 0 && scenario.settings.some(cutsLinks)) ||
  timedSettings(scenario).some(({ setting }) => setting.name === 'snapshot-every') ||
  scenario.script.some((timed) => getsNote(timed, window) && !preparesWrite(timed, scenario.script));

function getsNote({ atUs, latestUs, command }: TimedCommand, { fromUs, toUs }: Window): boolean {
  // A procedure can act at any later time.
  if (command.type === 'procedure') return atUs < toUs;
  if (latestUs < fromUs || atUs >= toUs) return false;
  if (latestUs === 0 && command.type === 'set') return cutsLinks(command.setting);
  return command.type === 'fault' ? !IN_LANE.includes(command.fault) : NOTED.includes(command.type);
}

/** The words of a button's commands that get a note. */
const NOTED_WORDS =
  /\b(partition|cut|add|learner|promote|remove|join|retire|voters|recover|clock-jump|stall|wipe|backup|transfer|failover|snapshot)\b/;

/** The row of notes must be there before the user causes one, so that no control moves. */
function userMayAddNote({ buttons, serverClick, slider, rerun }: Scene): boolean {
  if (serverClick === 'cut' || (slider && slider.setting !== 'servers' && !rerun)) return true;
  const changesSetting = (action: string) => !rerun && /(^|;)\s*(set|on|off) /.test(action);
  return (buttons ?? []).some(({ action }) => NOTED_WORDS.test(action) || changesSetting(action));
}

/** Simulates the window, and beyond it until whatever is shown with a length or a result has ended, or the run has. */
function* wholePeriods(session: SessionView, choice: TimelineChoice, endUs: number): Sliced<TimelineLanes> {
  const { fromUs, toUs } = choice.window;
  let untilUs = toUs;
  for (let stepUs = FIRST_STEP_US; ; stepUs *= 2) {
    yield* simulate(session, untilUs);
    const data = session.timelineLanes(fromUs, toUs, hasLayer(choice, 'timers'));
    if (untilUs >= endUs || data.knownUs < untilUs || !isUnfinished(data, choice)) return data;
    untilUs = Math.min(endUs, untilUs + stepUs);
  }
}

function isUnfinished(data: TimelineLanes, choice: TimelineChoice): boolean {
  if (data.lanes.ops.some(({ returnedUs }) => returnedUs === null)) return true;
  if (hasLayer(choice, 'outages') && data.outages.some(({ continues }) => continues)) return true;
  const last = hasLayer(choice, 'leases')
    ? [...new Map(data.leases.map((one) => [one.server, one])).values()]
    : [];
  return last.some((lease) =>
    lease.successorUs === null ? hasRunOut(lease, data) : lease.toUs === data.knownUs,
  );
}

function drawPast(
  session: SessionView,
  ui: Ui,
  choice: TimelineChoice,
  width: number,
  atUs: number,
  lastState?: { extraUs: number; sequels: readonly TimelineLanes[] },
): SizedDrawing {
  const { fromUs, toUs } = choice.window;
  const known = session.timelineLanes(fromUs, clamp(atUs, fromUs, toUs), hasLayer(choice, 'timers'));
  const past = pastOf(known, atUs);
  const addedUs = missingUs(past, atUs, lastState?.extraUs ?? 0, hasLayer(choice, 'members'));
  const lanes = withLastState(past, atUs, addedUs, lastState?.sequels);
  const data = timelineData(session, ui, choice, lanes, atUs);
  const { appearance, names, translations } = ui;
  return drawTimeline({ appearance, names, translations }, choice, data, width)(null);
}

/** A range that the lesson names moves on once the playhead has passed its end. */
function windowOnStage({
  viewModel: { ui, frame },
  follow,
}: Pick<StageRequest, 'viewModel' | 'follow'>): Window {
  if (!follow || !('toUs' in follow)) return ui.window;
  const beyondUs = Math.max(0, frame.atUs - follow.toUs);
  return { fromUs: follow.fromUs + beyondUs, toUs: follow.toUs + beyondUs };
}

function onStage({ viewModel, layers, follow }: StageRequest): TemplateResult {
  const { ui, scenario, frame } = viewModel;
  if (scenario.protocol !== 'raft') return html`<p role="alert">${NEEDS_RAFT}</p>`;
  const window = windowOnStage({ viewModel, follow });
  const choice = {
    ...lanesOf(scenario, null),
    window,
    layers,
    noteRows: 1,
    annotations: annotationsOf(scenario),
    isMoving: true,
    hasAxis: true,
  };
  const draw = (width: number) =>
    viewModel.query((session) => drawPast(session, ui, choice, width, frame.atUs));
  return fittedArea(t('Timeline'), ui, draw, FINE_PRINT);
}
