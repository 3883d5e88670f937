// What the task card says in a challenge.

import { html, nothing, type TemplateResult } from 'lit-html';
import { type Engine, parseScenario } from '../../base/engine/engine.ts';
import { timedSettings } from '../../base/engine/scenario.ts';
import { settingValue } from '../../base/engine/settings.ts';
import { type TaskCard, taskCard } from '../../features/puzzles/view/task-card.ts';
import { showShareDialog } from '../../features/share/side-page-dialog.ts';
import type { Frame, Scenario } from '../../generated/engine.ts';
import { duration } from '../../run/explain/format.ts';
import { headline } from '../../run/explain/harm.ts';
import { answerUrl } from '../../run/scenario/answer-url.ts';
import type { Dispatch } from '../../stage/state/actions.ts';
import { type Hint, hintsFor } from './hints.ts';
import type { FoundRun } from './search.ts';
import { commandsUsed } from './solution.ts';
import { commandCount } from './words.ts';

export interface Challenge {
  readonly rule: string;
  /** What the search has found, and its scenario. */
  readonly solution: FoundRun;
  readonly scenario: Scenario;
  /** Where the playhead begins. */
  readonly startUs: number;
  readonly hints: readonly Hint[];
  /** The number of commands to reach. */
  readonly beat: number;
}

export interface ChallengeProgress {
  readonly commands: number;
  /** Whether the harm is done. */
  readonly isDone: boolean;
  /** Whether the reader has opened another scenario, or has switched the rule on again. */
  readonly hasLeft: boolean;
}

export function progressIn(scenario: Scenario, frame: Frame, challenge: Challenge): ChallengeProgress {
  const { rule, solution } = challenge;
  const hasLeft = !timedSettings(scenario).some(
    ({ setting }) => setting.scope === rule && setting.value === 'off',
  );
  const harm = frame.violations.find(({ property }) => property === solution.property);
  return {
    commands: commandsUsed(scenario, challenge.scenario, harm?.atUs),
    isDone: !hasLeft && harm !== undefined,
    hasLeft,
  };
}

/** An earlier timeout would count as part of *Start*, and not as a move that *Start over* removes. */
const AFTER_SETUP_US = 200_000;

export function challengeOf(
  engine: Pick<Engine, 'open'>,
  rule: string,
  solution: FoundRun,
  beat = solution.commands,
): Challenge {
  const scenario = parseScenario(solution.text);
  // A solution can begin later only if no timer runs out before its end.
  const canWait = settingValue(scenario.settings, 'election-timeout').minUs > scenario.endUs + AFTER_SETUP_US;
  const startUs = canWait ? AFTER_SETUP_US : 0;
  return { rule, solution, scenario, startUs, hints: hintsFor(engine, solution.text, startUs), beat };
}

const SAME_MOMENT_US = 100;

/** Most commands work only at the right moment, which the timeline is too coarse to hit. */
function hintList(hints: readonly Hint[], { script }: Scenario, dispatch: Dispatch): TemplateResult {
  function goTo(hintUs: number): void {
    // Commands of one moment follow each other by microseconds. Before such a command, the next one would replace it.
    const last = script.findLast(({ atUs }) => hintUs <= atUs && atUs < hintUs + SAME_MOMENT_US);
    dispatch({ type: 'scrubbed', atUs: last?.atUs ?? hintUs });
  }
  const row = ({ atUs, text, where }: Hint) =>
    html`<li>At <button type="button" class="link" title="Go to this time" @click=${() => goTo(atUs)}>${duration(atUs)}</button>: ${text}
      ${where ? html`<span class="task-where">(${where})</span>` : nothing}</li>`;
  return html`<p class="task-note"><b>Hints:</b> Click a time to go there, then give its command.</p>
    <div class="task-hints"><ol>${hints.map(row)}</ol></div>`;
}

export function challengeCard(challenge: Challenge, progress: ChallengeProgress, hints: number): TaskCard {
  const { rule, solution, beat } = challenge;
  const { commands, isDone, hasLeft } = progress;
  const used =
    commands > beat ? `${commandCount(commands)} used` : `${commands} of ${commandCount(beat)} used`;
  return {
    place: html`<a class="link" href="?break=${rule}">Break Raft</a>${hasLeft ? nothing : ` › ${used}`}`,
    task: 'One rule is off. With any commands, can you make this happen?',
    parts: [{ text: headline(solution), isMet: false }],
    hasMoreHints: hints < challenge.hints.length,
    freePlay: hasLeft ? 'Another scenario is open, or the rule is on again.' : undefined,
    solved: isDone
      ? {
          hadHelp: hints > 0,
          point: `${headline(solution)}. ${score(commands, beat)}`,
          answerUrl: answerUrl(rule),
        }
      : undefined,
  };
}

interface CardState {
  /** How many hints the reader has asked for. */
  readonly hints: number;
  readonly sentence: unknown;
  readonly showHint: () => void;
  readonly dispatch: Dispatch;
}

export function drawChallenge(
  challenge: Challenge,
  { scenario, frame }: { scenario: Scenario; frame: Frame },
  { hints, sentence, showHint, dispatch }: CardState,
): TemplateResult {
  const { rule, beat } = challenge;
  const progress = progressIn(scenario, frame, challenge);
  const hint = hints > 0 ? hintList(challenge.hints.slice(0, hints), scenario, dispatch) : undefined;
  return taskCard(
    { ...challengeCard(challenge, progress, hints), hint, middle: sentence },
    {
      showHint,
      showSolution: `?break=${rule}&plain`,
      challengeOthers: () =>
        showShareDialog({
          link: new URL(`?break=${rule}&challenge=${progress.commands}`, location.href).href,
          about: 'It challenges somebody to break Raft with as few commands as you did.',
        }),
      goBack: `?break=${rule}&challenge=${beat}`,
    },
  );
}

function score(commands: number, beat: number): string {
  const used = `You needed ${commandCount(commands)}`;
  return commands <= beat ? `${used}, and met the challenge.` : `${used}. Can you do it with ${beat}?`;
}
