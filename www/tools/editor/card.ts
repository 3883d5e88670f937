// The stage's card in the editor. Its actions write lines, where those of the stage change the run.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { StepRow } from '../../app/text-editor/folded-rows.ts';
import { nameOf } from '../../diagrams/appearance.ts';
import type { Selection } from '../../diagrams/types.ts';
import type { PageProps } from '../../stage/panels/card.ts';
import { contentOf, titleAndBody } from '../../stage/panels/cards/cards.ts';
import { keepsFocus } from '../../stage/panels/popup.ts';
import type { Action } from '../../stage/state/actions.ts';
import type { ViewModel } from '../../stage/state/view-model.ts';
import { checkedAtUs } from './without-rule.ts';

export { skipRule } from './without-rule.ts';

export interface EditorCard {
  readonly selection: Selection | null;
  readonly name: string | null;
  readonly row: StepRow | null;
  readonly classes: string;
  readonly commands: readonly (readonly [label: string, run: () => void])[];
  /** `atUs` is when the rule was checked. */
  skipRule(rule: string, atUs: number): void;
}

export function editorCard(given: PageProps, card: EditorCard): TemplateResult {
  const { selection, name, commands } = card;
  const viewModel = withReasonOf(card.row, given.viewModel);
  const dispatch = (action: Action) => {
    if (action.type !== 'ruleSkipped') return given.dispatch(action);
    card.skipRule(action.rule, checkedAtUs(viewModel, action.fromUs));
  };
  const props = { ...given, viewModel, dispatch };
  const shownName = nameOf(viewModel.ui, name ?? '');
  const item = ([label, run]: EditorCard['commands'][number], i: number) =>
    html`<button type="button" class="button" role="menuitem" tabindex=${i === 0 ? 0 : -1} @click=${run}>${label}</button>`;
  return html`<section class=${card.classes} id="inspector" aria-label="Inspector" aria-describedby="inspected" tabindex="-1" ${keepsFocus()}>
    ${titleAndBody(selection ? contentOf(props) : { title: name ?? '', body: null }, props)}
    ${commands.length > 0 ? html`<div class="inspect-actions" role="menu" aria-label=${shownName} @keydown=${moveInMenu}>${commands.map(item)}</div>` : nothing}
    ${selection ? neighbours(props) : nothing}
  </section>`;
}

/** The card of a lost message gives the same reason as its row. */
function withReasonOf(row: StepRow | null, viewModel: ViewModel): ViewModel {
  const { inspection } = viewModel;
  if (!row?.lostBecause || inspection?.type !== 'message') return viewModel;
  const message = { ...inspection.message, lostBecause: row.lostBecause };
  return { ...viewModel, inspection: { ...inspection, message } };
}

/** The entries of a figure take no keys, so these buttons are the keyboard's way through a log. */
function neighbours({ viewModel: { inspection }, dispatch }: PageProps): TemplateResult | typeof nothing {
  if (inspection?.type !== 'entry') return nothing;
  const { owner, cell } = inspection;
  const button = (label: string, index: number) => {
    const exists = index > (owner.snapshot?.lastIndex ?? 0) && index <= owner.lastIndex;
    const select = () => dispatch({ type: 'entrySelected', server: owner.id, index });
    return html`<button type="button" class="button" ?disabled=${!exists} @click=${select}>${label}</button>`;
  };
  return html`<div class="inspect-actions">${button('Previous entry', cell.index - 1)}${button('Next entry', cell.index + 1)}</div>`;
}

function moveInMenu(event: KeyboardEvent): void {
  const by = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }[event.key];
  if (by === undefined) return;
  event.preventDefault();
  const items = [...(event.currentTarget as Element).querySelectorAll('button')];
  items.at((items.indexOf(event.target as HTMLButtonElement) + by) % items.length)?.focus();
}
