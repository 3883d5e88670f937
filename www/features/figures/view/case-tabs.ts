// The tabs of a figure whose cases or pictures do not fit side by side.

import { html, type TemplateResult } from 'lit-html';
import { labelOf } from '../../../diagrams/appearance.ts';
import { classes } from '../../../diagrams/selectable.ts';
import { dirOf } from '../../../diagrams/text-direction.ts';
import type { PictureTabs } from '../layout/picture-tabs.ts';
import type { CaseHeading, FigurePlan } from '../state/plan.ts';
import { type FigurePageProps, openTab } from '../state/state.ts';
import { neighbourUs } from '../state/stops.ts';

/** They are toggle buttons, because a tab list would take the arrow keys from Back and Next. While `isShared`, the picture is that of each. */
export function caseTabs(
  headings: readonly CaseHeading[],
  open: number,
  isShared: boolean,
  choose: (index: number) => void,
): TemplateResult {
  const tabs = headings.map(
    ({ label, verdict }, index) =>
      html`<button type="button" class=${classes(verdict !== null && `is-${verdict}`)} dir=${dirOf(label)}
        aria-pressed=${index === open} @click=${() => choose(index)}>${label}</button>`,
  );
  return html`<div class=${classes('figure-tabs', isShared && 'shared')} data-open=${headings[open]?.label}>${tabs}</div>`;
}

export function pictureTabs(
  { dispatch }: FigurePageProps,
  plan: FigurePlan,
  { labels, open }: PictureTabs,
): TemplateResult {
  const headings = labels.map((label) => ({ label: labelOf(plan, label), verdict: null }));
  return caseTabs(headings, open, false, (index) => dispatch({ type: 'figureCaseChosen', index }));
}

const isAtLastStop = ({ viewModel }: FigurePageProps, plan: FigurePlan): boolean =>
  neighbourUs(plan, viewModel.ui.atUs, 1) === null;

export function chooseCase(props: FigurePageProps, plan: FigurePlan, index: number): void {
  const finished = isAtLastStop(props, plan) ? openTab(plan, props.state.figureCase) : undefined;
  props.dispatch({ type: 'figureCaseChosen', index, finished });
}

/** What Next does at the end of a case: it goes back to the fork, in a case that the reader has not seen. */
export function nextCase(props: FigurePageProps, plan: FigurePlan): (() => void) | undefined {
  const { form, headings, stops } = plan;
  const seen = [...props.state.finishedCases, openTab(plan, props.state.figureCase)];
  const index = headings.findIndex((_, i) => !seen.includes(i));
  if (form.kind !== 'lockstep' || index < 0 || !isAtLastStop(props, plan)) return undefined;
  return () => {
    const fork = stops.find(({ atUs }) => !form.lockstep.isSharedAt(atUs));
    chooseCase(props, plan, index);
    props.dispatch({ type: 'scrubbed', atUs: fork?.atUs ?? plan.firstUs });
  };
}
