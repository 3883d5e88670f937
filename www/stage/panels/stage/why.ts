// *Why, and what helps* on the stage: the problem on screen, which of the visitor's commands caused it, and the ways out.

import { html, nothing, type TemplateResult } from 'lit-html';
import { editScenario, parseCommands } from '../../../base/engine/engine.ts';
import { withNames } from '../../../diagrams/appearance.ts';
import type { DiagnosisFrame, TroubleFrame } from '../../../generated/diagnosis.ts';
import type { Command, TimedCommand } from '../../../generated/engine.ts';
import type { Statement } from '../../../run/explain/claims.ts';
import { capitalized } from '../../../run/explain/format.ts';
import { outcome, problemOf } from '../../../run/explain/outcome.ts';
import { HEAL } from '../../../run/scenario/commands.ts';
import { hasDrawer } from '../../scene/screen.ts';
import type { PageProps } from '../card.ts';
import { runAgain } from '../diagnosis.ts';
import { withCode } from '../with-code.ts';
import { currentTrouble, labelOfRemedy, ownCauses, yourMoves } from './current-trouble.ts';

interface Way {
  readonly label: string;
  readonly risk?: string | null;
  take(): void;
}

export function whyAndWhatHelps(props: PageProps): TemplateResult {
  const { viewModel, state, dispatch } = props;
  const { frame, scenario, ui } = viewModel;
  const words = (text: string) => withCode(withNames(ui, text));
  const report = state.diagnosis?.revision === state.revision ? state.diagnosis.result : undefined;
  const trouble = report && currentTrouble(report, frame);
  const problem: Statement =
    problemOf(frame) ?? (trouble ? { text: `${capitalized(trouble.effect)}.` } : outcome(frame));
  const heading = html`<p><b>${words(problem.text)}</b></p>`;
  if (report === undefined)
    return html`${heading}<p class="soft" role="status">${state.scene.playing ? 'Pause to see what helps.' : 'Looking for causes …'}</p>`;
  if (report === null)
    return html`${heading}<p class="soft">The cause is not known. Either the run is too long, or this part of the page could not be loaded.</p>`;

  const causes = trouble ? ownCauses(trouble, scenario, state.written.opened, frame) : [];
  const ways = trouble ? waysOut(report, trouble, causes, props) : [];
  const way = ({ label, risk, take }: Way) =>
    html`<li><button type="button" class="button" @click=${take}>${words(label)}</button>
      ${risk ? html`<span class="soft"><b>Risk:</b> ${words(risk)}</span>` : nothing}</li>`;
  const openReport = () => {
    const changes = hasDrawer(state)
      ? ({ overlay: null, drawer: 'checks' } as const)
      : ({ overlay: 'verdict' } as const);
    dispatch({ type: 'sceneChanged', changes });
  };
  return html`${heading}
    <p>${words(`${yourMoves(causes)} ${trouble?.mechanism ?? problem.aside ?? ''}`)}</p>
    ${ways.length === 0 ? nothing : html`<h3>What helps</h3><ul class="remedies">${ways.map(way)}</ul>`}
    <p><button type="button" class="link" @click=${openReport}>Full report</button></p>`;
}

function waysOut(
  { troubles, remedies }: DiagnosisFrame,
  trouble: TroubleFrame,
  causes: readonly TimedCommand[],
  { viewModel: { text, scenario, frame }, dispatch }: PageProps,
): Way[] {
  const give = (commands: readonly Command[]) => {
    dispatch({ type: 'overlayClosed' });
    dispatch({ type: 'commandGiven', commands, plays: true });
  };
  const replay = (trial: string) => {
    runAgain(trial, dispatch);
    dispatch({ type: 'stepChosen', atUs: causes[0]?.atUs ?? trouble.firstUs, playing: true });
  };
  const ways: Way[] = [];
  for (const { commands, scenario: trial, risk } of remedies) {
    if (trial === null) {
      const given = parseCommands(text, commands);
      ways.push({ risk, label: labelOfRemedy(given), take: () => give(given) });
    } else if (troubles.length === 1) {
      // With several troubles, what would have helped earlier may be for one that is over.
      ways.push({ risk, label: `Replay with \`${commands}\``, take: () => replay(trial) });
    }
  }
  if (ways.length > 0 || causes.length === 0) return ways;
  // No remedy saves a write that is stuck in a minority, but its cause can still end.
  if (frame.groups && causes.some(({ command }) => command.type === 'partition'))
    ways.push({
      label: labelOfRemedy([HEAL]),
      take: () => give([HEAL]),
    });
  const script = scenario.script.filter((line) => !causes.includes(line));
  ways.push({
    label: 'Replay without it',
    take: () => replay(editScenario(text, { script })),
  });
  return ways;
}
