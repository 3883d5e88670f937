// A story up to one of its stops, and the texts that continue it with a reader's moves.

import { editScenario, isRefusal, openSession } from '../engine/engine.ts';
import { serverNames, startUsOf } from '../engine/scenario.ts';
import { finish } from '../engine/sliced.ts';
import { valuesIn } from '../explain/caption.ts';
import { clientName } from '../explain/format.ts';
import type { ReadMode, Scenario } from '../generated/engine.ts';
import { asFigureText } from '../scene/edit-figure-text.ts';
import { figureSceneOf } from '../scene/figure-link.ts';
import { type Scene, type StatedScene, withDefaults, writeScene } from '../scene/scene.ts';
import { type OpenCase, openCases } from '../state/figure/cases.ts';
import { stopsOfCase } from '../state/figure/fork.ts';
import { PRESETS } from '../state/figure/presets.ts';
import { type Stop, stopsOfSteps } from '../state/figure/stops.ts';
import { linesToContinue, withReadersSteps } from '../state/figure/variation.ts';
import { type ForkPoint, readAttempts } from './attempts.ts';
import { inPanels, lineOf, type Move } from './moves.ts';
import { MoveWording } from './wording.ts';

export interface CutStory {
  /** A scenario without cases, in which each stop is a `say`. */
  readonly text: string;
  readonly stops: number;
  /** The fields of its variations. */
  readonly scene: StatedScene;
  readonly wording: MoveWording;
  /** Those that the story names, also after the fork and in its other cases. */
  readonly readModes: readonly ReadMode[];
}

interface StoryRun {
  readonly text: string;
  readonly scenario: Scenario;
  readonly stops: readonly Stop[];
}

const CLIENT_NAMES = ['Ann', 'Bob', 'Cy', 'Di', 'Ed', 'Flo', 'Gus', 'Hal', 'Ida'];

/** `story` is a figure's text. It is cut at its latest stop up to that point. Throws an error for the reader if it has no such point. */
export function cutStory(story: string, { caseIndex, atUs }: ForkPoint): CutStory {
  const scene = withDefaults(figureSceneOf(story));
  const runs = runsOf(story, scene);
  const run = runs[caseIndex];
  if (!run?.scenario.steps.length) throw new Error('This link is damaged: the story has no such step.');
  const stops = run.stops.filter((stop) => stop.atUs <= atUs);
  // `names` may name a client that only the later lines use.
  const clients = Math.max(1, ...runs.map(({ scenario }) => scenario.clients));
  const names = withClientNames(scene, clients, run);
  const readModes = new Set<ReadMode>();
  for (const { command } of runs.flatMap(({ scenario }) => scenario.script))
    if (command.type === 'operation' && command.operation.type === 'Read')
      readModes.add(command.operation.mode);
  // The label of a case may have been all that named a disabled rule.
  const hide = scene.hide?.filter((word) => word !== 'rules');
  const { pictures, lang, labels, source, whatIfAfter } = scene;
  return {
    text: editScenario(run.text, { cases: null, clients, steps: linesUpTo(run.scenario, stops) }),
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
    wording: new MoveWording(scene, new Map([...serverNames(run.scenario), ...Object.entries(names)])),
    readModes: [...readModes],
  };
}

/** The scenario in which these moves follow, each panel with a bare `say`. */
export function withMoves({ text }: CutStory, moves: readonly Move[]): string {
  return withReadersSteps(
    text,
    inPanels(moves).flatMap((panel) => [...panel.map(lineOf), 'say']),
  );
}

/** The same as a story of its own, to send or to edit. */
export function variationText(cut: CutStory, moves: readonly Move[]): string {
  const text = editScenario(withMoves(cut, moves), { title: cut.wording.title(moves) });
  return asFigureText(text, writeScene(cut.scene));
}

/** The text of the variation that a story shows with this field `variations`. `null` if there is no move, or a damaged one. */
export function shownVariationText(story: string, variations: string | null): string | null {
  try {
    const attempt = readAttempts(variations ?? '').at(-1);
    return attempt?.moves.length ? variationText(cutStory(story, attempt), attempt.moves) : null;
  } catch (thrown) {
    if (isRefusal(thrown)) return null; // the page then shows the original story, and says why
    throw thrown;
  }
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
function linesUpTo(scenario: Scenario, stops: readonly Stop[]): string[] {
  const lastUs = stops.at(-1)?.atUs ?? startUsOf(scenario);
  const lines: string[] = [];
  let hasUntoldResult = false;
  for (const step of scenario.steps) {
    const { kind, text, result } = step;
    if (!result || result.toUs > lastUs) break;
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
