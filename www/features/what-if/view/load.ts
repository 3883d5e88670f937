// Loads *What if…?* when a reader presses it, or a link has their moves.

import { html, nothing } from 'lit-html';
import { Lazy } from '../../../base/engine/lazy.ts';
import { hasSteps } from '../../../base/engine/scenario.ts';
import { labelOf } from '../../../diagrams/appearance.ts';
import type { PageProps } from '../../../stage/panels/card.ts';
import { problem } from '../../../stage/state/actions.ts';
import { whatIfButton } from '../../figures/layout/what-if-button.ts';
import { casesOf, timeInCase } from '../../figures/state/forms.ts';
import { offersWhatIf } from '../../figures/state/outline.ts';
import type { FigurePlan } from '../../figures/state/plan.ts';
import { openTab } from '../../figures/state/state.ts';
import type { ForkPoint } from '../attempts.ts';
import { whileLoading } from './while-loading.ts';

const WHAT_IF = new Lazy(() => import('./controller.ts'));

/** In the editor, which has its own buttons over the pictures, the author changes the text instead. */
export const hasWhatIf = (props: PageProps): boolean =>
  offersWhatIf(props.state.scene) && !('overPictures' in props);

/** It continues the case whose tab is open. A player with times has its link to the stage instead. */
export function playerWhatIf(props: PageProps, plan: FigurePlan): unknown {
  const { viewModel, state } = props;
  const caseIndex = openTab(plan, state.figureCase);
  const { scenario } = casesOf(plan.form)[caseIndex] ?? viewModel;
  if (!hasWhatIf(props) || !(hasSteps(scenario) || state.scene.story)) return nothing;
  const atUs = Math.round(timeInCase(plan.form, caseIndex, state.scene.atUs));
  return whatIfButton(plan, 'button', (event) => pressWhatIf(event, props, { caseIndex, atUs }));
}

export async function pressWhatIf(
  { currentTarget }: Event,
  props: PageProps,
  point: ForkPoint,
): Promise<void> {
  const button = currentTarget as HTMLElement;
  const { ui } = props.viewModel;
  const labels = { loading: labelOf(ui, 'Loading…'), failed: labelOf(ui, 'Download failed. Try again') };
  const code = await whileLoading(button, () => WHAT_IF.load(), labels);
  await code?.whatIfOf(props).press(button, point);
}

/** For the recipient of a case. */
export function stageButton(props: PageProps, plan: FigurePlan): unknown {
  if (!hasSteps(props.viewModel.scenario)) return nothing;
  const press = () =>
    WHAT_IF.load().then(
      ({ whatIfOf }) => whatIfOf(props).continueOnStage(),
      () => props.dispatch(problem({ type: 'partNotLoaded' })),
    );
  return html`<button type="button" class="story-button" @click=${press}>${labelOf(plan, 'Continue on the stage')}</button>`;
}

/** `width` is that of the story. */
export function shownVariation(props: PageProps, width: number) {
  const { scene, figure } = props.state;
  if (scene.variations) return WHAT_IF.request()?.whatIfOf(props).shown(width);
  const plan = figure?.plan;
  if (!plan?.verdict?.rows.some(({ fate }) => fate === 'CanBeLost')) return undefined;
  return WHAT_IF.request()?.whatIfOf(props).sharedVerdict(plan, plan.verdict);
}
