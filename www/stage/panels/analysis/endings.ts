// The buttons *Show how it is lost* and *Show how it survives*, for the analysis and for an entry's card.

import { html, type TemplateResult } from 'lit-html';
import { isMoveByMove } from '../../../base/engine/scenario.ts';
import { t } from '../../../base/translations/t.ts';
import type { AnalysedWrite } from '../../../generated/analysis.ts';
import { canSwitch } from '../../state/state.ts';
import type { PageProps } from '../card.ts';

const ENDINGS = [
  ['lost', 'Show how it is lost'],
  ['survives', 'Show how it survives'],
] as const;

/** The write that made this entry, if it can still go either way and the stage can play that. */
export function undecidedWrite(
  entry: { readonly index: number; readonly term: number } | undefined,
  { viewModel, state }: PageProps,
): AnalysedWrite | undefined {
  if (!entry || !canSwitch(state, viewModel.scenario)) return undefined;
  const writes = viewModel.analysis()?.facts.writes.listed ?? [];
  const found = writes.find(({ entries }) =>
    entries.some(({ index, term }) => index === entry.index && term === entry.term),
  );
  if (found?.write.verdict.fate !== 'CanBeLost') return undefined;
  // Each healthy write is undecided for a moment, and its buttons would only flash. A move that is playing may have decided it already.
  return state.scene.playing && (found.isInProgress || isMoveByMove(viewModel.scenario)) ? undefined : found;
}

export function endingButtons({ position }: AnalysedWrite, { dispatch }: PageProps): TemplateResult {
  const buttons = ENDINGS.map(
    ([ending, label]) => html`<button type="button" class="link"
      @click=${() => dispatch({ type: 'endingRequested', write: position, ending })}>${t(label)}</button>`,
  );
  return html`<div class="write-endings">${buttons}</div>`;
}
