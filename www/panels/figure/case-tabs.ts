// The tabs of a figure whose cases do not fit side by side.

import { html, type TemplateResult } from 'lit-html';
import { classes } from '../../diagrams/selectable.ts';
import type { CaseHeading } from '../../state/figure/plan.ts';

/** They are toggle buttons, because a tab list would take the arrow keys from Back and Next. While `isShared`, the picture is that of each. */
export function caseTabs(
  headings: readonly CaseHeading[],
  open: number,
  isShared: boolean,
  choose: (index: number) => void,
): TemplateResult {
  const tabs = headings.map(
    ({ label, verdict }, index) =>
      html`<button type="button" class=${classes(verdict !== null && `is-${verdict}`)} dir="auto"
        aria-pressed=${index === open} @click=${() => choose(index)}>${label}</button>`,
  );
  return html`<div class=${classes('figure-tabs', isShared && 'shared')} data-open=${headings[open]?.label}>${tabs}</div>`;
}
