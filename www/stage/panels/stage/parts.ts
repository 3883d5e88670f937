// What every stage is made of, besides its picture: the page, the bar and the progress dots.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { drawerOf, screenOf } from '../../scene/screen.ts';
import type { Dispatch } from '../../state/actions.ts';
import { isLow, isSmall } from '../../state/page-shape.ts';
import type { Problem } from '../../state/problems.ts';
import { noticeOf } from '../../state/problems.ts';
import { hasCard, isDrawerFull, type State } from '../../state/state.ts';
import type { PageProps } from '../card.ts';
import { casesLine } from '../case-switch.ts';
import { problemButtons } from '../notice.ts';
import { openDialog, openWithoutRule } from '../on-demand.ts';
import { rulesOffLine } from '../rules-off.ts';
import { moveByMoveViews } from './load-move-bar.ts';

/** A page of less than this width has no room for the list of systems in its toolbar, nor for a menu in a corner of the cluster. */
const ROOMY = 800;
/** More dots than this are not readable. */
const MOST_DOTS = 12;

export const isRoomy = ({ layout, page }: State): boolean => layout !== 'narrow' && page.width >= ROOMY;

/** Makes the main part a grid (grid.ts). */
export interface GridAttributes {
  readonly look: string;
  readonly style: string;
}

export interface StageParts {
  /** Further classes. */
  readonly look?: string;
  readonly bar?: unknown;
  readonly grid?: GridAttributes | null;
  /** What precedes the picture for the Tab key, because its servers and entries are many stops. */
  readonly first?: unknown;
  readonly picture: unknown;
  readonly words?: unknown;
  readonly drawer?: unknown;
  readonly buttons?: unknown;
}

/**
 * The page of the opening, free play, lessons and tasks: the picture, the words below it, and then the buttons. It also has the open dialog.
 */
export function stagePage(
  props: PageProps,
  { look = '', bar, grid, first, picture, words, drawer, buttons }: StageParts,
): TemplateResult {
  const { state } = props;
  return html`<div class="page stage ${state.layout} ${isLow(state.page) ? 'low' : ''} ${screenOf(state).isFull ? 'whole' : ''} ${look}">
    ${bar}${casesLine(props)}${rulesOffLine(props)}${grid ? nothing : [openWithoutRule(props), moveByMoveViews(props)?.linkWarnings(props)]}
    <div class="stage-main ${grid?.look ?? (hasCard(state) ? 'with-card' : '')} ${drawerClasses(state)}" .style=${grid?.style ?? nothing} role=${state.isEmbedded ? nothing : 'main'}>${first}${picture}${words}${buttons}${drawer}</div>
    ${openDialog(props)}
  </div>`;
}

/** Style sheets could find these with `:has()`, but then each new message would restyle all icons and buttons. */
function drawerClasses(state: State): string {
  if (drawerOf(state) === 'none') return '';
  const isBusy = drawerOf(state) === 'space-time' && screenOf(state).pace !== 'fixed';
  return `holds-drawer ${isBusy ? 'with-diagram' : ''} ${isDrawerFull(state) ? 'drawer-full' : ''} ${isSmall(state.page) ? 'drawer-small' : ''}`;
}

/** A notice takes the place of the sentence. */
export const problemText = (problem: Problem, dispatch: Dispatch): TemplateResult =>
  html`<p class="stage-text bad" role="alert">${noticeOf(problem)} ${problemButtons(problem, dispatch)}</p>`;

interface Progress<Step> {
  readonly steps: readonly Step[];
  /** The index of the current step. */
  readonly at: number;
  /** How much of the current dot is filled, from 0 to 1. */
  readonly filled?: number;
}

/** One dot per step. Many steps share dots, which fill step by step. */
export function progressDots<Step extends { readonly text: string }>(
  { steps, at, filled = 1 }: Progress<Step>,
  choose: (step: Step, index: number) => void,
): TemplateResult {
  const perDot = Math.ceil(steps.length / MOST_DOTS) || 1;
  const here = at - (at % perDot);
  const share = (at - here + filled) / Math.min(perDot, steps.length - here);
  const dot = (step: Step, n: number) =>
    html`<button type="button" class=${n === here ? 'here' : n < here ? 'past' : ''} tabindex="-1" aria-label=${t('Step #: #', n + 1, step.text)} title=${n <= at ? step.text : t('Step #', n + 1)}
      aria-current=${n === here ? 'step' : nothing} @click=${() => choose(step, n)}></button>`;
  const dots = steps.flatMap((step, n) => (n % perDot === 0 ? dot(step, n) : []));
  return html`<div class="stage-progress" role="group" aria-label=${t('Step # of #', at + 1, steps.length)} .style=${`--filled:${share * 100}%`}>${dots}</div>`;
}
