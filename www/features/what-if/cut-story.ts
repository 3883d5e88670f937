// A story up to one of its stops, and the texts that continue it with a reader's moves.

import { editScenario, openSession } from '../../base/engine/engine.ts';
import { Refusal } from '../../base/engine/refusal.ts';
import { allServers, isMoveByMove, serverNames, startUsOf } from '../../base/engine/scenario.ts';
import { finish } from '../../base/engine/sliced.ts';
import type { Frame, ReadMode, Scenario } from '../../generated/engine.ts';
import { valuesIn } from '../../run/explain/caption.ts';
import { clientName, serverName } from '../../run/explain/format.ts';
import { readModesIn } from '../../stage/moves/offers/offers.ts';
import { MoveWording } from '../../stage/moves/offers/wording.ts';
import {
  type Continued,
  clientOf,
  inPanels,
  joinerOf,
  lineOf,
  type Move,
  preparationOf,
} from '../../stage/moves/typed/kinds.ts';
import { asFigureText } from '../../stage/scene/edit-figure-text.ts';
import { figureSceneOf } from '../../stage/scene/figure-link.ts';
import { type Scene, type StatedScene, withDefaults, writeScene } from '../../stage/scene/scene.ts';
import { stageFrame } from '../../stage/state/frames.ts';
import { PRESETS } from '../../stage/state/presets.ts';
import { type Stop, stopsOfSteps } from '../../stage/state/stops/of-steps.ts';
import { type OpenCase, openCases } from '../figures/state/cases.ts';
import { stopsOfCase } from '../figures/state/divergence.ts';
import { maxStills } from '../figures/state/storyboard.ts';
import { linesToContinue, withReadersSteps } from '../figures/state/variation.ts';
import type { Attempt, ForkPoint } from './attempts.ts';
import { ownCaseStory, SERVER_LETTERS } from './own-case.ts';
import { withPastAndSteps } from './story-to-run.ts';

export interface CutStory {
  /** A scenario without cases, in which each stop is a `say`. */
  readonly text: string;
  readonly stops: number;
  /** The fields of its variations. */
  readonly scene: StatedScene;
  readonly wording: MoveWording;
  /** Those that the story names, also after the fork and in its other cases. */
  readonly readModes: readonly ReadMode[];
  /** Whether this is the start of *Your own case*, whose panel no story on the page shows. */
  readonly isOwnCase?: boolean;
}

interface StoryRun {
  readonly text: string;
  readonly scenario: Scenario;
  readonly stops: readonly Stop[];
}

const CLIENT_NAMES = ['Ann', 'Bob', 'Cy', 'Di', 'Ed', 'Flo', 'Gus', 'Hal', 'Ida'];

/** Where an attempt's moves start. *Your own case* takes only the language from `story`. */
export function cutFor(story: string, attempt: Attempt): CutStory {
  if (!attempt.setup) return cutStory(story, attempt);
  const own = ownCaseStory(attempt.setup, attempt.moves, figureSceneOf(story).lang ?? null);
  return { ...cutStory(own, attempt), isOwnCase: true };
}

/** `story` is a figure's text. It is cut at its latest stop up to that point. Throws an error for the reader if it has no such point. */
export function cutStory(story: string, { caseIndex, atUs }: ForkPoint): CutStory {
  const scene = withDefaults(figureSceneOf(story));
  const runs = runsOf(story, scene);
  const run = runs[caseIndex];
  if (!run?.scenario.steps.length) throw new Refusal('This link is damaged: the story has no such step.');
  const stops = run.stops.filter((stop) => stop.atUs <= atUs);
  // `names` may name a client that only the later lines use.
  const clients = Math.max(1, ...runs.map(({ scenario }) => scenario.clients));
  const names = withClientNames(scene, clients, run);
  // The label of a case may have been all that named a disabled rule.
  const hide = scene.hide?.filter((word) => word !== 'rules');
  const { pictures, lang, labels, source, whatIfAfter } = scene;
  return {
    text: textUpTo(run, stops, clients),
    stops: stops.length,
    scene: {
      pictures,
      names: Object.keys(names).length > 0 ? names : null,
      hide: hide?.length ? hide : null,
      lang,
      labels,
      source,
      story: true,
      whatIfAfter: Math.min(stops.length, whatIfAfter ?? Infinity),
    },
    wording: new MoveWording(scene, withJoinerNames(run.scenario, withClientNames(scene, clients + 1, run))),
    readModes: readModesIn(runs.flatMap(({ scenario }) => scenario.script)),
  };
}

/** Steps can only follow a fork, so a story that is cut within its timed past forks right after the last of `stops`. */
function textUpTo({ text, scenario }: StoryRun, stops: readonly Stop[], clients: number): string {
  const { fork, script } = scenario;
  const lastUs = stops.at(-1)?.atUs ?? 0;
  if (!fork?.isTimed || lastUs >= fork.atUs)
    return editScenario(text, { cases: null, clients, steps: linesUpTo(scenario, stops) });
  const past = script.slice(0, fork.pastCommands).filter(({ latestUs }) => latestUs <= lastUs);
  return withPastAndSteps(text, { script: past, forkUs: lastUs + 1 }, []);
}

/** The scenario in which these moves follow, each panel with a bare `say`. */
export function withMoves(cut: CutStory, moves: readonly Move[]): string {
  const lines: string[] = [];
  for (const panel of inPanels(moves)) {
    for (const move of panel) {
      const preparation = preparationOf(move, 1, () => frameAfter(cut, lines));
      if (preparation.length > 0) lines.push(...preparation, 'say ""');
      lines.push(lineOf(move));
    }
    lines.push('say');
  }
  return withReadersSteps(cut.text, lines);
}

/** Continues the story after these moves, as far as it has room for more panels. */
export function continuing(cut: CutStory, moves: readonly Move[]): Continued {
  return (added) => {
    const all = [...moves, ...added];
    if (cut.stops + inPanels(all).length > maxStills(true)) throw new Refusal('The story would be too long.');
    return withMoves(cut, all);
  };
}

/** Without this cache, each later move would play the story again for each server that has joined. */
const knownFrames = new WeakMap<CutStory, Map<string, Frame>>();

function frameAfter(cut: CutStory, lines: readonly string[]): Frame {
  const frames = knownFrames.get(cut) ?? new Map<string, Frame>();
  const known = frames.get(lines.join());
  if (known) return known;
  const session = openSession(withReadersSteps(cut.text, lines));
  try {
    session.seek(session.scenario().endUs);
    const frame = stageFrame(session, null);
    knownFrames.set(cut, frames.set(lines.join(), frame));
    return frame;
  } finally {
    session.free();
  }
}

/** The fields of a variation. A scenario cannot name a server or client that starts later, so `names` does. */
export function sceneAfter({ scene, wording }: CutStory, moves: readonly Move[]): StatedScene {
  for (const id of moves.map((move) => joinerOf(move, 0) ?? clientOf(move)))
    if (id && wording.name(id) !== id)
      scene = { ...scene, names: { ...scene.names, [id]: wording.name(id) } };
  return scene;
}

/** The same scenario as a story of its own, to send or to edit. */
export function variationText(cut: CutStory, moves: readonly Move[]): string {
  const keepsTitle = cut.isOwnCase && moves.length === 0;
  const text = editScenario(withMoves(cut, moves), keepsTitle ? {} : { title: cut.wording.title(moves) });
  return asFigureText(text, writeScene(sceneAfter(cut, moves)));
}

/** One for each case, or the only one. */
export function runsOf(story: string, scene: Scene): StoryRun[] {
  const base = openSession(story);
  const cases: OpenCase[] = [];
  try {
    finish(openCases(cases, base, scene, PRESETS.value?.systemPresets() ?? [], []));
    return (cases.length > 0 ? cases : [{ session: base, sharedSteps: null }]).map(
      ({ session, sharedSteps }) => {
        const scenario = session.scenario();
        const range = { fromUs: startUsOf(scenario), toUs: scenario.endUs };
        const stops =
          sharedSteps === null
            ? stopsOfSteps(scenario, range, scene.stops)
            : stopsOfCase(scenario, sharedSteps, range, scene.stops);
        return { text: session.text(), scenario, stops };
      },
    );
  } finally {
    for (const { session } of cases) session.free();
    base.free();
  }
}

/** The reader's first `say` would remove the stops at the results of steps, so each of them gets a `say` too. */
export function linesUpTo(scenario: Scenario, stops: readonly Stop[]): string[] {
  const lastUs = stops.at(-1)?.atUs ?? startUsOf(scenario);
  const lines: string[] = [];
  let hasUntoldResult = false;
  for (const step of scenario.steps) {
    const { kind, text, result } = step;
    // A `move` line takes no time, but belongs to the steps after it.
    if (!result || result.toUs > lastUs || (kind === 'move' && result.toUs === lastUs)) break;
    const acts = kind === 'action' || kind === 'wait';
    const isStop = acts && stops.some(({ atUs, isSaid }) => !isSaid && atUs === result.toUs);
    if (isStop && hasUntoldResult) lines.push('say ""'); // or the caption would tell that result too
    lines.push(...(acts && result.stopsRun ? [`try ${text}`] : linesToContinue([step])));
    if (isStop) lines.push('say');
    if (kind !== 'note' && kind !== 'expect') hasUntoldResult = acts && !isStop;
  }
  return lines.length > 0 ? lines : ['start'];
}

/** A story need not name a client that it hides, but the reader meets all of them. One that a caption calls “C1” stays so. */
function withClientNames(
  { names: given }: Scene,
  clients: number,
  { scenario, stops }: StoryRun,
): Record<string, string> {
  const names = { ...given };
  if (isMoveByMove(scenario)) return names; // a case from the stage keeps the stage's names
  const taken = [...scenario.names, ...Object.values(names)];
  const spare = CLIENT_NAMES.filter((name) => !taken.includes(name));
  for (let n = 1; n <= clients; n++) {
    const id = clientName(n);
    const mentions = (stop: Stop) =>
      stop.phrases
        ? valuesIn(stop).some(({ type, words }) => type === 'client' && words === id)
        : stop.text.includes(id);
    if (!stops.some(mentions)) names[id] ??= spare.shift() ?? id;
  }
  return names;
}

/** All names by id, with the next free letters for the servers that may join. After S1, S2 and S3 comes S4. */
function withJoinerNames(scenario: Scenario, given: Record<string, string>): Map<string, string> {
  const names = new Map([...serverNames(scenario), ...Object.entries(given)]);
  const count = allServers(scenario);
  if (!names.has(serverName(count))) return names;
  const taken = [...scenario.names, ...names.values()];
  const inTurn = [...SERVER_LETTERS.slice(count), ...SERVER_LETTERS.slice(0, count)];
  const free = inTurn.filter((letter) => !taken.includes(letter));
  for (let n = count + 1; n <= SERVER_LETTERS.length; n++) {
    const id = serverName(n);
    if (!names.has(id)) names.set(id, free.shift() ?? id);
  }
  return names;
}
