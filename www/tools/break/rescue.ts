// Shows how a run that does harm without a rule goes with the rule on.

import { type Engine, editScenario, parseScenario, type Session } from '../../base/engine/engine.ts';
import { identityOf } from '../../base/engine/scenario.ts';
import { serverName } from '../../run/explain/format.ts';
import { outcome } from '../../run/explain/outcome.ts';
import { leaderOf } from '../../run/explain/quorum.ts';
import type { NarrationStep } from '../../run/explain/steps.ts';
import { NO_HIGHLIGHT } from '../../run/explain/violations.ts';
import { withSettings } from '../../run/scenario/with-settings.ts';
import {
  commandPanels,
  frameAt,
  narrationOf,
  panelsWithCommands,
  type StoryboardPanel,
  untoldCommits,
  WEIGHTS,
} from '../storyboard/storyboard.ts';
import { differenceOf } from './difference.ts';
import type { FoundRun } from './search.ts';

/** A rule that waits for the disk delays a step without preventing it. This much later, it still counts as the same step. */
const DELAY_US = 50_000;

/** How the same run goes with the rule on. */
export interface Rescue {
  /** The number of the first picture whose sentence is different. The first picture has the number 1. */
  readonly from: number;
  /** The refusal that leads to this, or else what that picture says instead. */
  readonly instead: string;
  /** The same moments with the rule on. */
  readonly panels: readonly StoryboardPanel[];
}

export interface Storyboard {
  readonly panels: readonly StoryboardPanel[];
  readonly rescue: Rescue;
}

/** The storyboard of a run that was found without `rule`. */
export function tellHarm(engine: Pick<Engine, 'open'>, run: FoundRun, rule: string): Storyboard {
  const session = engine.open(run.text);
  try {
    const steps = narrationOf(session);
    const panels = panelsWithCommands(engine, session, steps, run);
    const rescue = rescueOf(engine, session, steps, panels, withRule(run.text, rule));
    return { panels, rescue };
  } finally {
    session.free();
  }
}

/** Runs the same scenario with the rule on, and tells the moment of each picture again. */
function rescueOf(
  engine: Pick<Engine, 'open'>,
  broken: Session,
  brokenSteps: readonly NarrationStep[],
  panels: readonly StoryboardPanel[],
  text: string,
): Rescue {
  const session = engine.open(text);
  try {
    const narration = narrationOf(session);
    const commands = commandPanels(engine, session);
    const steps = [...narration, ...untoldCommits(narration, session)];
    const known = new Set(brokenSteps.map((step) => step.text));
    const news = narration.filter((step) => WEIGHTS[step.kind] > 1 && !known.has(step.text));
    const rescued: StoryboardPanel[] = [];
    for (const [i, panel] of panels.entries()) {
      const command = panel.isCommand && commands.shift();
      if (command) {
        rescued.push(command);
        continue;
      }
      const { atUs } = panel.frame;
      const fromUs = Math.max(panels[i - 1]?.frame.atUs ?? 0, rescued.at(-1)?.frame.atUs ?? 0);
      const untilUs = Math.min(atUs + DELAY_US, panels[i + 1]?.frame.atUs ?? Infinity);
      const same = steps.find(
        (step) => step.text === panel.text && fromUs <= step.atUs && step.atUs <= untilUs,
      );
      const [instead] = news
        .filter((step) => fromUs < step.atUs && step.atUs <= atUs)
        .sort((a, b) => WEIGHTS[b.kind] - WEIGHTS[a.kind]);
      rescued.push(samePanel(session, broken, panel, same ?? instead));
    }
    const first = panels.findIndex(
      (panel, i) => panel.isHarm || panel.isViolation || panel.text !== rescued[i]?.text,
    );
    const different = rescued[first] as StoryboardPanel; // at the latest, the picture of the harm
    const refusal = news.findLast(({ kind, atUs }) => kind === 'refused' && atUs <= different.frame.atUs);
    const { text: what, aside } = refusal ?? different;
    return { from: first + 1, instead: aside ? `${what} ${aside}` : what, panels: rescued };
  } finally {
    session.free();
  }
}

/** A picture with the rule on. `step` is the same step in that run, or else what has happened instead since the picture before. */
function samePanel(
  session: Session,
  broken: Session,
  panel: StoryboardPanel,
  step: NarrationStep | undefined,
): StoryboardPanel {
  const frame = frameAt(session, panel.frame.atUs);
  const told = (text: string, aside: string | null, shown = frame): StoryboardPanel => ({
    seq: shown.seq - 1,
    frame: shown,
    text,
    aside,
    highlight: NO_HIGHLIGHT,
    isHarm: false,
  });
  const isViolation = panel.isHarm || panel.isViolation;
  const [cause] = broken.events(panel.seq, 1);
  const subject = cause && 'server' in cause.event ? serverName(cause.event.server) : null;
  const difference = differenceOf(panel.frame, frame, subject ?? leaderOf(frame)?.id);
  const holds = isViolation && frame.violations.length === 0 ? 'No property is violated.' : null;
  if (isViolation && step?.text === panel.text && step.atUs === frame.atUs)
    return told(step.text, difference ?? holds);
  if (step) return told(step.text, step.aside ?? holds, frameAt(session, step.atUs));
  // The narration of a run does not tell each message that a storyboard names.
  if (
    !isViolation &&
    cause?.event.type === 'Sent' &&
    identityOf([cause]) === identityOf(session.events(panel.seq, 1))
  )
    return told(panel.text, panel.aside);
  return difference ? told(difference, holds) : told(holds ?? outcome(frame).text, null);
}

/** The scenario with this rule on. Then it expects no violation. */
export const withRule = (text: string, rule: string): string =>
  editScenario(text, {
    ...withSettings(parseScenario(text), [{ name: 'rule', scope: rule, value: 'on' }]),
    title: '',
  });
