// Loads *What if…?* when a reader presses it, or a link has their moves.

import { html, nothing } from 'lit-html';
import { Lazy } from '../../../base/engine/lazy.ts';
import { hasSteps } from '../../../base/engine/scenario.ts';
import { labelOf } from '../../../diagrams/appearance.ts';
import { problem } from '../../../stage/state/actions.ts';
import { whatIfButton } from '../../figures/layout/what-if-button.ts';
import type { Continuations, ShownVariation } from '../../figures/slots.ts';
import { casesOf, timeInCase } from '../../figures/state/forms.ts';
import { offersWhatIf } from '../../figures/state/outline.ts';
import type { FigurePlan } from '../../figures/state/plan.ts';
import { openTab } from '../../figures/state/state.ts';
import type { ForkPoint } from '../attempts.ts';
import type { WhatIfProps } from '../state.ts';
import type { WhatIfController } from './controller.ts';
import { whileLoading } from './while-loading.ts';

const WHAT_IF = new Lazy(() => import('./controller.ts'));

type Code = NonNullable<typeof WHAT_IF.value>;

/** *What if…?* in one element. */
export class WhatIf implements Continuations {
  #controller: WhatIfController | undefined;

  #controllerFor(code: Code, props: WhatIfProps): WhatIfController {
    this.#controller ??= new code.WhatIfController(props);
    this.#controller.props = props;
    return this.#controller;
  }

  /** In the editor, which has its own buttons over the pictures, the author changes the text instead. */
  isOffered(props: WhatIfProps): boolean {
    return offersWhatIf(props.state.scene) && !('overPictures' in props);
  }

  /** The button continues the case whose tab is open. A player with times has its link to the stage instead. */
  playerButton(props: WhatIfProps, plan: FigurePlan): unknown {
    const { viewModel, state } = props;
    const caseIndex = openTab(plan, state.figureCase);
    const { scenario } = casesOf(plan.form)[caseIndex] ?? viewModel;
    if (!this.isOffered(props) || !(hasSteps(scenario) || state.scene.story)) return nothing;
    const atUs = Math.round(timeInCase(plan.form, caseIndex, state.scene.atUs));
    return whatIfButton(plan, 'button', (event) => this.press(event, props, { caseIndex, atUs }));
  }

  async press({ currentTarget }: Event, props: WhatIfProps, point: ForkPoint): Promise<void> {
    const button = currentTarget as HTMLElement;
    const { ui } = props.viewModel;
    const labels = { loading: labelOf(ui, 'Loading…'), failed: labelOf(ui, 'Download failed. Try again') };
    const code = await whileLoading(button, () => WHAT_IF.load(), labels);
    if (code) await this.#controllerFor(code, props).press(button, point);
  }

  stageButton(props: WhatIfProps, plan: FigurePlan): unknown {
    if (!hasSteps(props.viewModel.scenario)) return nothing;
    const press = () =>
      WHAT_IF.load().then(
        (code) => this.#controllerFor(code, props).continueOnStage(),
        () => props.dispatch(problem({ type: 'partNotLoaded' })),
      );
    return html`<button type="button" class="story-button" @click=${press}>${labelOf(plan, 'Continue on the stage')}</button>`;
  }

  shown(props: WhatIfProps, width: number): ShownVariation | undefined {
    const { scene, figure } = props.state;
    const loaded = () => {
      const code = WHAT_IF.request();
      return code && this.#controllerFor(code, props);
    };
    if (scene.variations) return loaded()?.shown(width);
    const plan = figure?.plan;
    if (!plan?.verdict?.rows.some(({ fate }) => fate === 'CanBeLost')) return undefined;
    return loaded()?.sharedVerdict(plan, plan.verdict);
  }
}
