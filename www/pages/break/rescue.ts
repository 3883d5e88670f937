// Shows how a run that does harm without a rule goes with the rule on.

import { type Engine, editScenario, parseScenario, type Session } from '../../engine/engine.ts';
import type { StoryStep } from '../../explain/steps.ts';
import { NO_HIGHLIGHT } from '../../explain/violations.ts';
import { withSettings } from '../../scenario/with-settings.ts';
import {
  frameAt,
  isCommand,
  type Panel,
  panelsOf,
  storyOf,
  untoldCommits,
  WEIGHTS,
} from '../../shell/storyboard.ts';
import type { FoundRun } from './search.ts';

/** How the same run goes with the rule on. */
export interface Rescue {
  /** The number of the first picture from which on it goes differently. The first picture has the number 1. */
  readonly from: number;
  /** The first thing that happens instead, in one or two sentences; `null` if there is nothing to tell. */
  readonly instead: string | null;
  /** The same moments with the rule on. */
  readonly panels: readonly Panel[];
}

export interface Storyboard {
  readonly panels: readonly Panel[];
  readonly rescue: Rescue;
}

/** The storyboard of a run that was found without `rule`. */
export function tellHarm(engine: Pick<Engine, 'open'>, run: FoundRun, rule: string): Storyboard {
  const session = engine.open(run.text);
  try {
    const steps = storyOf(session);
    const panels = panelsOf(session, steps, run);
    const rescue = rescueOf(engine, steps, panels, withRule(run.text, rule));
    return { panels, rescue };
  } finally {
    session.free();
  }
}

/** Runs the same scenario with the rule on, and compares the steps of both runs. */
function rescueOf(
  engine: Pick<Engine, 'open'>,
  steps: readonly StoryStep[],
  panels: readonly Panel[],
  text: string,
): Rescue {
  const session = engine.open(text);
  try {
    const others = storyOf(session);
    const here = new Set(steps.map(({ text }) => text));
    const there = new Set([...others, ...untoldCommits(others, session)].map(({ text }) => text));
    const isMissing = ({ text, isViolation, isHarm }: Panel) => isHarm || isViolation || !there.has(text);
    const isNew = (step: StoryStep) => !here.has(step.text) && !isCommand(step, session);
    const instead = others.find((step) => WEIGHTS[step.kind] > 1 && isNew(step));
    return {
      from: panels.findIndex(isMissing) + 1,
      instead: instead ? sentences(instead) : null,
      panels: panels.map((panel, at) =>
        samePanel(session, panel, panels[at - 1], others.filter(isNew), there),
      ),
    };
  } finally {
    session.free();
  }
}

const sentences = ({ text, aside }: StoryStep): string => [text, aside].filter(Boolean).join(' ');

/** The same moment with the rule on: the same step, or else the most important one since the picture before. */
function samePanel(
  session: Session,
  panel: Panel,
  before: Panel | undefined,
  others: readonly StoryStep[],
  there: ReadonlySet<string>,
): Panel {
  const frame = frameAt(session, panel.frame.atUs);
  const same = { seq: frame.seq - 1, frame, highlight: NO_HIGHLIGHT, isHarm: false };
  if (!panel.isHarm && there.has(panel.text)) return { ...same, text: panel.text, aside: panel.aside };
  const fromUs = before?.frame.atUs ?? 0;
  const since = others.filter(({ atUs }) => atUs > fromUs && atUs <= panel.frame.atUs);
  const [most] = since.sort((a, b) => WEIGHTS[b.kind] - WEIGHTS[a.kind]);
  return { ...same, text: most?.text ?? 'This does not happen.', aside: most?.aside ?? null };
}

/** The scenario with this rule on. Then it expects no violation. */
export const withRule = (text: string, rule: string): string =>
  editScenario(text, {
    ...withSettings(parseScenario(text), [{ name: 'rule', scope: rule, value: 'on' }]),
    title: '',
  });
