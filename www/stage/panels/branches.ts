// The dialog with all variations of the run, drawn as a tree along time. The reader can switch to one, rename, compare or delete it.

import { html, nothing, svg, type TemplateResult } from 'lit-html';
import { belongsToInputMethod } from '../../base/browser/input-method.ts';
import { round } from '../../diagrams/geometry.ts';
import { classes } from '../../diagrams/selectable.ts';
import { time } from '../../run/explain/format.ts';
import { shortened } from '../../run/explain/operation-result.ts';
import type { Action, Dispatch } from '../state/actions.ts';
import { MOST_VARIATIONS } from '../state/history/history.ts';
import { slots } from '../state/slots.ts';
import { MAX_BRANCH_NAME, type State } from '../state/state.ts';
import type { ViewModel } from '../state/view-model.ts';
import { branchComparison } from './branch-comparison.ts';
import type { PageProps } from './card.ts';
import { lines } from './icons.ts';
import { recapButton } from './notice.ts';
import { type VariationRow, variationRows } from './variation-rows.ts';

const COMPARE = lines('M2.5 3h4v10h-4zM9.5 3h4v10h-4z');
const RENAME = lines('M3 13l.6-2.8L10.8 3 13 5.2 5.8 12.4z');
const DELETE = lines('M3 4.5h10M6.5 4V2.8h3V4M4.5 5l.6 8h5.8l.6-8');

const LIMIT = `A run can have ${MOST_VARIATIONS}. Beyond that, the one that you used longest ago is removed, unnamed ones first.`;

export function branches(viewModel: ViewModel, state: State, dispatch: Dispatch): TemplateResult {
  const all = variationRows(viewModel, state);
  const rows = treeOrder(all);
  return html`<p class="soft">${
    rows.length > 1
      ? `Each variation is one history of the cluster. ${LIMIT}`
      : 'To start a variation, go back to before a move and make another one. The later moves stay as they are.'
  }</p>
    <ol class="tree">${tree(rows, viewModel.frame.atUs)}${rows.map((row) => branchRow(row, state, dispatch))}</ol>
    ${state.branches.comparedWith === null ? nothing : html`<div class="row wrap"><button type="button" class="button small" @click=${() => dispatch(slots.exits.share)}>Share this comparison</button>${state.scene.sinceUs === null ? nothing : recapButton(dispatch)}</div>`}
    ${comparison(all, { viewModel, state, dispatch })}`;
}

function comparison(all: readonly VariationRow[], props: PageProps): TemplateResult | typeof nothing {
  const current = all.find((one) => one.current);
  const other = all.find(({ id, canCompare }) => id === props.state.branches.comparedWith && canCompare);
  return current && other ? branchComparison([nameOf(current), nameOf(other)], props) : nothing;
}

/** A branch, and the branch from which its line starts in the diagram. */
interface Row<Branch = VariationRow> {
  readonly branch: Branch;
  readonly parent: Branch | null;
}

/** The branches, each below its parent, the latest fork first. In this order no lines cross. */
export function treeOrder<Branch extends Pick<VariationRow, 'id' | 'parent' | 'forkUs'>>(
  all: readonly Branch[],
): readonly Row<Branch>[] {
  const byId = new Map(all.map((branch) => [branch.id, branch]));
  const before = (id: number | null): Branch | null => (id === null ? null : (byId.get(id) ?? null));
  const parentOf = (branch: Branch): Branch | null => {
    let parent = before(branch.parent);
    // A branch can fork at an earlier time than its parent. That part of the history belongs to the parent's own parent, so the line starts
    // there.
    while (parent && parent.parent !== null && parent.forkUs >= branch.forkUs) parent = before(parent.parent);
    return parent;
  };
  const rows = all.map((branch) => ({ branch, parent: parentOf(branch) }));
  const below = (parent: Branch | null): Row<Branch>[] =>
    rows
      .filter((row) => row.parent === parent)
      .sort((a, b) => b.branch.forkUs - a.branch.forkUs || a.branch.id - b.branch.id)
      .flatMap((row) => [row, ...below(row.branch)]);
  return below(null);
}

/** The name that the reader gave to a branch, or a name made from the command that started it. */
export function nameOf({
  name,
  command,
  isUndo,
  forkUs,
  isFromStart,
}: Omit<VariationRow, 'canDelete' | 'canCompare'>): string {
  if (name !== null) return name;
  if (command === null) return 'main';
  if (isFromStart) return command;
  return `${isUndo ? 'without' : 'what if:'} ${shortened(command, MAX_BRANCH_NAME)} at ${time(forkUs)}`;
}

const WIDTH = 400;

/**
 * A scale from times to positions from 0 to 1. The position is the average of the time and of its rank among `moments`, so that moments
 * which are close together stay apart.
 */
export function axisOf(moments: readonly number[]): (us: number) => number {
  const all = [...new Set([0, ...moments])].sort((a, b) => a - b);
  const last = Math.max(1, all.at(-1) ?? 0);
  return (us) => {
    const before = all.findLastIndex((moment) => moment <= us);
    const [from, to] = [all[before] ?? 0, all[before + 1] ?? Number.POSITIVE_INFINITY];
    const rank = (before + (us - from) / (to - from)) / Math.max(1, all.length - 1);
    return (Math.min(1, us / last) + rank) / 2;
  };
}

/** One line per branch, from its fork to the end of its known history, and the playhead. */
function tree(rows: readonly Row[], atUs: number): TemplateResult {
  const place = axisOf(rows.flatMap(({ branch }) => [branch.forkUs, branch.endUs]));
  const x = (us: number) => round(6 + (WIDTH - 12) * place(us));
  const y = (branch: VariationRow) => rows.findIndex((row) => row.branch === branch) * 2 + 1;
  const line = ({ branch, parent }: Row) => {
    const from = parent === null ? `M${x(0)} ${y(branch)}` : `M${x(branch.forkUs)} ${y(parent)}V${y(branch)}`;
    return svg`<path class=${classes('line', branch.current && 'current')} d="${from}H${x(branch.endUs)}" />
      <path class=${classes('end', branch.current && 'current')} d="M${x(branch.endUs)} ${y(branch)}h0" />`;
  };
  const ordered = [...rows].sort((a, b) => Number(a.branch.current) - Number(b.branch.current)); // the current one on top
  return html`<li class="drawn" aria-hidden="true"><svg class="picture" viewBox="0 0 ${WIDTH} ${rows.length * 2}" preserveAspectRatio="none">
    <path class="at" d="M${x(atUs)} 0V${rows.length * 2}" />${ordered.map(line)}</svg></li>`;
}

function branchRow({ branch, parent }: Row, state: State, dispatch: Dispatch): TemplateResult {
  const { id, command, endUs, forkUs, current } = branch;
  const { prompt, comparedWith: other } = state.branches;
  const name = nameOf(branch);
  const began = branch.name === null || command === null ? '' : `${command} at ${time(forkUs)}, `;
  const from = parent === null ? '' : `from ${nameOf(parent)}, `;
  const tool = (words: string, icon: TemplateResult, action: Action, pressed: boolean | null = null) =>
    html`<button type="button" class="tool small" aria-label="${words}: ${name}" title=${words} aria-pressed=${pressed ?? nothing}
      @click=${(event: Event) => clickThenFocus(event, () => dispatch(action))}>${icon}</button>`;
  if (prompt?.id === id && prompt.for === 'name')
    return html`<li class="naming">${renameForm(id, name, dispatch)}</li>`;
  const going = prompt?.id === id && prompt.for === 'removal';
  return html`<li class=${classes(current && 'current', id === other && 'other')}>
    <button type="button" class="branch" aria-pressed=${current} @click=${() => dispatch({ type: 'branchChosen', id, keepsTime: true })}>
      <span>${name}</span> <span class="soft">${began}${from}simulated to ${time(endUs)}</span></button>
    ${
      going
        ? html`<span class="tools asked"><button type="button" class="button small danger" @click=${() => dispatch({ type: 'branchRemoved', id })}>Delete it</button>
            <button type="button" class="button small" @click=${() => dispatch({ type: 'branchPrompted', prompt: null })}>Keep it</button></span>`
        : html`<span class="tools">
            ${!branch.canCompare ? nothing : tool('Compare with the current variation', COMPARE, { type: 'branchCompared', id: id === other ? null : id }, id === other)}
            ${tool('Rename', RENAME, { type: 'branchPrompted', prompt: { id, for: 'name' } })}
            ${!branch.canDelete ? nothing : tool('Delete', DELETE, { type: 'branchPrompted', prompt: { id, for: 'removal' } })}</span>`
    }</li>`;
}

function renameForm(id: number, name: string, dispatch: Dispatch): TemplateResult {
  const key = (event: KeyboardEvent) => {
    event.stopPropagation(); // keys typed here are not shortcuts
    if (belongsToInputMethod(event)) return;
    if (event.key === 'Escape') {
      event.preventDefault(); // the dialog stays open
      dispatch({ type: 'branchPrompted', prompt: null });
    }
    if (event.key === 'Enter') give((event.currentTarget as HTMLElement).closest('li'));
  };
  const give = (row: Element | null | undefined) => {
    const field = row?.querySelector('input');
    if (field) dispatch({ type: 'branchNamed', id, name: field.value });
  };
  return html`<input class="field" aria-label="Variation name" maxlength=${MAX_BRANCH_NAME} .value=${shortened(name, MAX_BRANCH_NAME)} @keydown=${key} />
    <button type="button" class="button small primary" @click=${(event: Event) => give((event.currentTarget as Element).closest('li'))}>Save name</button>
    <button type="button" class="button small" @click=${() => dispatch({ type: 'branchPrompted', prompt: null })}>Cancel</button>`;
}

/** Runs an action of a branch. Then it moves the focus to the form or the question that the action has opened. */
function clickThenFocus(event: Event, action: () => void): void {
  const list = (event.currentTarget as Element).closest('.tree');
  action();
  requestAnimationFrame(() => list?.querySelector<HTMLElement>('.naming input, .asked button')?.focus());
}
