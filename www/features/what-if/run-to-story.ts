// Makes a story of panels from a run that is played move by move. story-to-run.ts goes the other way.
//
// The story is the same scenario with a `say` after each move, so it keeps the run's terms, timeouts and messages in flight.
// The engine words the captions of typed moves. A timed move gets its heading and its outcome from the list of moves.

import { editScenario, isRefusal, openSession, type Session } from '../../base/engine/engine.ts';
import { isWithoutEffect, serverNames, startUsOf, timedSettings } from '../../base/engine/scenario.ts';
import { finish } from '../../base/engine/sliced.ts';
import { sentencesText } from '../../diagrams/moves/heading.ts';
import type { Picture } from '../../diagrams/show.ts';
import { firstSeqAt, MAX_EVENTS } from '../../diagrams/trace-queries/excerpt.ts';
import { FlowReader } from '../../diagrams/trace-queries/flow/reader.ts';
import { ruleBetween } from '../../diagrams/trace-queries/rule-at.ts';
import type { Scenario, ScenarioFork, TimedCommand } from '../../generated/engine.ts';
import { disabledRules } from '../../run/explain/disabled-rules.ts';
import { leaderOf } from '../../run/explain/quorum.ts';
import { hasAll, systemLike, systemPresets } from '../../run/scenario/system-presets.ts';
import { MoveList } from '../../stage/moves/list/move-list.ts';
import { stopOf } from '../../stage/moves/obstacles.ts';
import { MoveWording } from '../../stage/moves/offers/wording.ts';
import { departureFromPaper, PROTOCOL_SETTINGS } from '../../stage/moves/paper.ts';
import { rulesOf } from '../../stage/moves/rule-sets.ts';
import { movesOf } from '../../stage/moves/run-moves.ts';
import { type Move, readMove, sharePanel } from '../../stage/moves/typed/kinds.ts';
import { asFigureText } from '../../stage/scene/edit-figure-text.ts';
import { type Scene, withDefaults, writeScene } from '../../stage/scene/scene.ts';
import { frameAt, stageFrame } from '../../stage/state/frames.ts';
import { saidStops, stopsOfSteps } from '../../stage/state/stops/of-steps.ts';
import { maxStills } from '../figures/state/storyboard.ts';
import { styleOf } from './continuation.ts';
import { linesUpTo } from './cut-story.ts';
import { openingCaption } from './own-case.ts';
import { isActing, moveLine, withPastAndSteps } from './story-to-run.ts';

export type StoryObstacle = 'noMoves' | 'fixedStart' | 'tooLong' | 'otherEnding';
/** `panel` is the number of the one that shows the sender's moment. `stopsUs` has the time of each panel in the run. */
export type RunStory =
  | { readonly text: string; readonly panel: number; readonly stopsUs: readonly number[] }
  | { readonly obstacle: StoryObstacle };

/** What the sender is looking at. */
interface ShownMoment {
  readonly atUs: number;
  /** For a story without typed moves, which would give it a title. */
  readonly title?: string;
  /** If timers run at this moment, this sentence gets a panel. */
  readonly sentence?: string;
  /** The field `rule` of that panel. */
  readonly ruleEvent?: string;
}

/** A language other than English needs `WORDING` to be loaded. */
type StoryLook = Pick<Scene, 'lang' | 'names'>;

interface Telling {
  readonly session: Session;
  readonly scenario: Scenario;
  readonly fork: ScenarioFork;
  readonly look: StoryLook;
  readonly wording: MoveWording;
  readonly shown: ShownMoment;
}

/** A panel that followed the sender's within this time would look the same. */
const SAME_PICTURE_US = 1000;

const USUAL_PICTURES: readonly Picture[] = ['cluster', 'logs'];

/** The story has all moves, wherever the playhead is. Frees `session`, which has the run. */
export function storyOfRun(
  session: Session,
  look: StoryLook,
  shown: ShownMoment = { atUs: Infinity },
): RunStory {
  try {
    const scenario = session.scenario();
    const { fork } = scenario;
    if (!fork) return { obstacle: 'noMoves' };
    if (scenario.script.slice(0, fork.pastCommands).some(({ command }) => command.type === 'steer'))
      return { obstacle: 'fixedStart' };
    session.seek(scenario.endUs);
    if (firstSeqAt(session, fork.atUs) > MAX_EVENTS) return { obstacle: 'tooLong' };
    const names = new Map([...serverNames(scenario), ...Object.entries(look.names ?? {})]);
    const wording = new MoveWording(withDefaults(look), names);
    const { text, stopsUs, panel } = storyText({ session, scenario, fork, look, wording, shown });
    if (stopsUs.length < 2) return { obstacle: 'noMoves' };
    const obstacle = obstacleIn(text, session);
    if (obstacle) return { obstacle };
    return { text, panel, stopsUs };
  } catch (thrown) {
    if (isRefusal(thrown)) return { obstacle: 'tooLong' }; // the captions exceed a limit of the language
    throw thrown;
  } finally {
    session.free();
  }
}

/** `stopsUs` has the time of each panel in the run, where no caption takes time. */
function storyText(telling: Telling): { text: string; stopsUs: number[]; panel: number } {
  const { session, scenario, fork, look, wording, shown } = telling;
  const moves = fork.moves.map(({ words }) => readMove(words));
  const past = fork.isTimed ? captionedPast(telling) : captionedSteps(telling);
  const endsUs = fork.moves.map(
    ({ endStep }) =>
      scenario.steps.slice(0, endStep).findLast(({ result }) => result)?.result?.toUs ?? fork.atUs,
  );
  // *Let it run* extends the panel of a fault, unless the sender points at that fault.
  const endsPanel = moves.map((move, i) => !sharePanel(move, moves[i + 1]) || endsUs[i] === shown.atUs);
  const text = withPastAndSteps(
    session.text(),
    'lines' in past ? past.lines : past,
    captionedMoves(telling, moves, endsPanel),
  );
  const typed = moves.filter((move) => move !== null);
  const title = typed.length > 0 ? wording.title(typed) : (shown.title ?? scenario.title);
  const whatIfAfter = fork.isTimed ? 1 : past.stopsUs.length;
  const stopsUs = [...past.stopsUs, ...endsUs.filter((_, i) => endsPanel[i])];
  const panel = Math.min(stopsUs.filter((atUs) => atUs < shown.atUs).length + 1, stopsUs.length);
  const { sentence, ruleEvent = null } = shown;
  const extras: Picture[] = scenario.regions.length > 1 ? ['map'] : [];
  if (skipsRetry(session, stopsUs)) extras.push('values');
  const scene = {
    ...look,
    story: true,
    whatIfAfter,
    ...(fork.isTimed && sentence && { deciding: panel, isPointed: true, ruleEvent }),
    ...(extras.length > 0 && { pictures: [...USUAL_PICTURES, ...extras] }),
  };
  return { text: asFigureText(editScenario(text, { title }), writeScene(scene)), stopsUs, panel };
}

/** A skipped retry is in the logs like any other write. Only the servers' values show that it has changed nothing. */
function skipsRetry(session: Session, stopsUs: readonly number[]): boolean {
  return stopsUs.some(
    (atUs, i) => ruleBetween(session, stopsUs[i - 1] ?? -1, atUs)?.kind === 'skipped-retry',
  );
}

/** The steps before the fork. A set-up without a stop of its own gets the opening caption. */
function captionedSteps(telling: Telling): { lines: string[]; stopsUs: number[] } {
  const { scenario, fork } = telling;
  const past = { ...scenario, steps: scenario.steps.slice(0, fork.step) };
  const stops = stopsOfSteps(past, { fromUs: startUsOf(past), toUs: fork.atUs }, 'say');
  if (stops.length > 0) return { lines: linesUpTo(past, stops), stopsUs: stops.map(({ atUs }) => atUs) };
  const caption = `say ${JSON.stringify(openingAt(telling, fork.atUs))}`;
  return { lines: [...past.steps.map(({ text }) => text), caption], stopsUs: [fork.atUs] };
}

/** The timed commands, with a caption at the last instant of the start and of each move, and at the sender's moment. */
function captionedPast(telling: Telling): { script: TimedCommand[]; forkUs: number; stopsUs: number[] } {
  const { session, scenario, fork, look, shown } = telling;
  const reader = new FlowReader(session, 0);
  const endSeq = firstSeqAt(session, fork.atUs + 1);
  while (reader.readChunk(endSeq, movesOf(scenario).moves));
  const list = new MoveList(reader.journal, scenario)
    .seenUntil(fork.atUs)
    .filter(({ atUs }) => atUs <= fork.atUs);
  const ui = styleOf(scenario, withDefaults(look));
  const script = scenario.script
    .slice(0, fork.pastCommands)
    .filter(({ command }) => !isWithoutEffect(command));
  const stopsUs: number[] = [];
  function say(atUs: number, text: string): void {
    script.push({ atUs, latestUs: atUs, command: { type: 'say', text } });
    stopsUs.push(atUs);
  }
  for (const { number, heading, outcome, atUs: madeUs } of list) {
    const endUs = (list[number + 1]?.atUs ?? fork.atUs + 1) - 1;
    const clauses = outcome.map(({ clause }) => clause);
    const sentence = (number === 0 || madeUs <= shown.atUs) && shown.atUs <= endUs && shown.sentence;
    // A run without moves makes no story.
    if (!sentence || list.length + fork.moves.length === 1) {
      say(endUs, number === 0 ? openingAt(telling, endUs) : sentencesText(ui, [heading, ...clauses]));
      continue;
    }
    if (number > 0 && madeUs < shown.atUs) say(madeUs, sentencesText(ui, [heading]));
    say(shown.atUs, sentence);
    if (endUs - shown.atUs >= SAME_PICTURE_US)
      say(
        endUs,
        number === 0
          ? openingAt(telling, endUs)
          : sentencesText(ui, clauses.length > 0 ? clauses : [heading]),
      );
  }
  return { script: script.sort((a, b) => a.atUs - b.atUs), forkUs: fork.atUs, stopsUs };
}

function captionedMoves(
  { scenario, fork }: Telling,
  moves: readonly (Move | null)[],
  endsPanel: readonly boolean[],
): string[] {
  const lines: string[] = [];
  for (const [i, { words, firstStep, endStep }] of fork.moves.entries()) {
    const steps = scenario.steps
      .slice(firstStep, endStep)
      .filter(isActing)
      .map(({ text }) => text);
    if (moves[i] && steps.length > 1) steps.splice(-1, 0, 'say ""'); // the caption leaves out the preparation
    lines.push(moveLine(words), ...steps);
    if (endsPanel[i]) lines.push('say');
  }
  return lines;
}

/** The caption names the rules only if they hold for the whole run. */
function openingAt({ session, scenario, wording }: Telling, atUs: number): string {
  const frame = finish(frameAt(session, atUs, null));
  const leader = leaderOf(frame);
  // The story names disabled rules above its panels.
  if (!leader || disabledRules(scenario).length > 0) return wording.label('The cluster starts like this.');
  const changesLater = timedSettings(scenario).some(
    (one) =>
      one.atUs > atUs &&
      PROTOCOL_SETTINGS.includes(one.setting.name) &&
      !hasAll(frame.settings, [one.setting]),
  );
  const like = systemLike(frame.settings);
  const system = systemPresets().find(({ id, name }) => name === like && id !== 'paper');
  const rules = system?.name ?? (rulesOf(scenario, atUs).join('.') || 'paper');
  const departure = departureFromPaper(scenario);
  if (changesLater || (rules === 'paper' && departure === 'other'))
    return wording.label('The cluster starts like this.');
  return openingCaption(
    wording,
    leader.id,
    frame.servers.length,
    rules === 'paper' ? (departure ?? rules) : rules,
  );
}

/** Each caption among steps takes 1 µs, which can change the order of two events. So the story is played, and compared with the run. */
function obstacleIn(text: string, run: Session): StoryObstacle | null {
  const story = openSession(text);
  try {
    const scenario = story.scenario();
    const panels = saidStops(scenario, { fromUs: 0, toUs: scenario.endUs }).length;
    if (panels > maxStills(true) || stopOf(scenario)) return 'tooLong';
    story.seek(scenario.endUs);
    return endingOf(story) === endingOf(run) ? null : 'otherEnding';
  } finally {
    story.free();
  }
}

/** Equal if the servers, the clients' results and the analysis are the same at the playheads. The last index and term identify a log. */
function endingOf(session: Session): string {
  const { servers, clients } = stageFrame(session, null);
  const analysis = session.analysis();
  return JSON.stringify([
    servers.map((one) => [one.up, one.role, one.term, one.lastIndex, one.lastTerm, one.commitIndex]),
    clients.map(({ last }) => [last?.op, last?.outcome, last?.value]),
    analysis && { ...analysis, cluster: { ...analysis.cluster, leaderlessUs: 0 } },
  ]);
}
