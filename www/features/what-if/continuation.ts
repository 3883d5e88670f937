// Plays a reader's moves after a cut story, and draws their panels. Each panel is drawn once, so a move changes none of the earlier ones.

import { Refusal } from '../../base/engine/refusal.ts';
import '../../diagrams/appearance/all-layers.ts';
import { openSession, type Session } from '../../base/engine/engine.ts';
import { serverNames, startUsOf } from '../../base/engine/scenario.ts';
import { finish } from '../../base/engine/sliced.ts';
import { appearanceOf } from '../../diagrams/appearance/build.ts';
import { type Styled, translated } from '../../diagrams/appearance.ts';
import type { Scenario } from '../../generated/engine.ts';
import type { AnalysisLine } from '../../run/explain/analysis/line.ts';
import { disabledRules, disabledRulesText } from '../../run/explain/disabled-rules.ts';
import { type NextMoves, nextMovesIn } from '../../stage/moves/offers/next-moves.ts';
import { inPanels, type Move } from '../../stage/moves/typed/kinds.ts';
import { type Scene, withDefaults } from '../../stage/scene/scene.ts';
import { linesOf } from '../../stage/state/analysis-reader.ts';
import { stageFrame } from '../../stage/state/frames.ts';
import type { ToldMoment } from '../../stage/state/sentence.ts';
import { saidStops } from '../../stage/state/stops/of-steps.ts';
import { type FigurePanel, panelsOf } from '../figures/layout/panels.ts';
import { drawPanels, type StoryPicture } from '../figures/layout/story-pictures.ts';
import { BUNDLED, WORDING } from '../figures/pictures/load.ts';
import { ADDED_PICTURES, sceneOfAdded } from '../figures/state/added-panels.ts';
import { planFigure } from '../figures/state/plan.ts';
import { paintReadouts } from '../figures/state/readouts.ts';
import { verdictOn, type WritesVerdict } from '../figures/state/verdict.ts';
import { type CutStory, sceneAfter, withMoves } from './cut-story.ts';

export interface AddedPanel {
  readonly panel: FigurePanel;
  readonly picture: StoryPicture | undefined;
  readonly legend: StoryPicture | undefined;
  /** Its width, and the moves up to it. */
  readonly key: string;
}

export interface Continuation extends NextMoves {
  readonly cut: CutStory;
  readonly moves: readonly Move[];
  /** The first panel of *Your own case*, before those of the moves. */
  readonly opening: AddedPanel | undefined;
  readonly panels: readonly AddedPanel[];
  /** The analysis after the last move, and the writes for which *Show how* looks for moves. */
  readonly lines: readonly AnalysisLine[];
  readonly verdict: WritesVerdict | null;
}

const TOO_LONG = 'This move takes more events than a story may have.';

/** Reuses the panels of `before`. Throws unless all moves are playable (replay.ts). */
export function continuationOf(
  cut: CutStory,
  moves: readonly Move[],
  { moment, width }: { moment: ToldMoment; width: number },
  before?: Continuation,
): Continuation {
  const session = openSession(withMoves(cut, moves));
  try {
    const scenario = session.scenario();
    const startUs = startUsOf(scenario);
    const stops = saidStops(scenario, { fromUs: startUs, toUs: scenario.endUs });
    const scene = sceneOfAdded(withDefaults(sceneAfter(cut, moves)));
    const panels: AddedPanel[] = [];
    let key = String(width);
    for (const [i, own] of inPanels(moves).entries()) {
      key += ` ${own.join()}`;
      const known = before?.cut === cut ? before.panels[i] : undefined;
      const number = cut.stops + i + 1;
      const stop = stops[number - 1];
      if (!stop) throw new Refusal(TOO_LONG);
      // Its arrows show the messages since the previous stop.
      const clip = {
        fromUs: stops[number - 2]?.atUs ?? startUs,
        toUs: stop.atUs,
      };
      panels.push(
        known?.key === key
          ? known
          : { key, ...lastPanel(session, { ...scene, clip }, number, moment, width) },
      );
    }
    session.seek(scenario.endUs);
    const frame = stageFrame(session, null);
    const rules = disabledRulesText(disabledRules(scenario), (text) => translated(moment.ui, text));
    const situation = { frame, scenario, readModes: cut.readModes };
    const next = nextMovesIn(situation, (added) => withMoves(cut, [...moves, ...added]), cut.wording);
    const ui = styleOf(scenario, scene);
    return {
      ...next,
      cut,
      moves,
      opening: cut.isOwnCase ? openingPanel(cut, moment, width, before) : undefined,
      panels,
      lines: linesOf(session.analysis(), ui),
      verdict: verdictOn(session.writeFates(), frame, ui),
      warnings: [rules, ...next.warnings].filter(Boolean),
    };
  } finally {
    session.free();
  }
}

/** The names and labels of the reader's panels. The analysis needs them before there is such a panel. */
export function styleOf(scenario: Scenario, scene: Scene): Styled {
  const appearance = appearanceOf({
    names: { ...Object.fromEntries(serverNames(scenario)), ...scene.names },
    labels: WORDING.value?.pictureLabels(scene),
    ...WORDING.value?.stepWording(scenario, scene),
  });
  return { appearance };
}

function openingPanel(cut: CutStory, moment: ToldMoment, width: number, before?: Continuation): AddedPanel {
  const key = String(width);
  if (before?.cut === cut && before.opening?.key === key) return before.opening;
  const session = openSession(cut.text);
  try {
    const drawn = lastPanel(session, sceneOfAdded(withDefaults(cut.scene)), 1, moment, width);
    return { ...drawn, key, panel: { ...drawn.panel, isAdded: false } };
  } finally {
    session.free();
  }
}

function lastPanel(
  session: Session,
  scene: Scene,
  number: number,
  moment: ToldMoment,
  width: number,
): Omit<AddedPanel, 'key'> {
  const painters = Object.assign(new Map(BUNDLED), { wording: WORDING.value ?? undefined, paintReadouts });
  const plan = planFigure(session, scene, painters, { pictures: ADDED_PICTURES });
  const last = panelsOf(plan, moment).panels.at(-1);
  if (!last?.caption) throw new Refusal(TOO_LONG);
  const panel = { ...last, isAdded: true, caption: { ...last.caption, mark: String(number) } };
  const drawn = finish(drawPanels(plan, [panel], width));
  return { panel, picture: drawn.get(panel), legend: drawn.get('legend') };
}
