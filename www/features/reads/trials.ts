// What the stage asks of *Compare reads*, and the parts of it that load on demand.

import type { TemplateResult } from 'lit-html';
import { settingValue } from '../../base/engine/settings.ts';
import { type Claim, readClaims } from '../../run/explain/claims.ts';
import { styled, withPart } from '../../stage/panels/on-demand.ts';
import type { TrialViews } from '../../stage/panels/slots.ts';
import type { Action } from '../../stage/state/actions.ts';
import type { Sentence } from '../../stage/state/sentence.ts';
import type { Trials } from '../../stage/state/slots.ts';
import { chosenCase, fiveReadsIn, toldReads } from './shown-reads.ts';
import type { ReadsAction, ReadsProps, StateWithReads } from './state.ts';

export const LATENCIES = styled(() => import('./latencies.ts'));
export const READS_PANEL = styled(() => import('./five-reads.ts'));

const drawLatencies = ({ viewModel, state, dispatch }: ReadsProps): TemplateResult =>
  withPart(LATENCIES, ({ reads }) => reads(viewModel, state, dispatch));

/** Beside a highlighted cell, the result of any read looks like that cell's. So the result of a read in another mode names its mode. */
function withReadMode(said: Sentence, state: StateWithReads): Sentence {
  const played = fiveReadsIn(state)?.played?.way;
  return (played && READS_PANEL.value?.withOtherMode(said, played)) || said;
}

/** While Compare reads is open, the picture shows each server's value of the key, whatever the sentence is. */
function panelClaims({ state, viewModel }: ReadsProps): Claim[] {
  const reads = fiveReadsIn(state);
  // Without stickiness, only the copy that reads by lease has leases.
  const hasLeases = settingValue(viewModel.frame.settings, 'stickiness') === 'on';
  return reads?.rows.length ? readClaims(reads.question.key, hasLeases) : [];
}

export function panelSentence(state: StateWithReads): Sentence | null {
  const reads = toldReads(state);
  return reads && (READS_PANEL.value?.tableSentence(reads, chosenCase(state)) ?? reads.comparison);
}

export const READ_TRIALS: Trials = {
  foundStale: ({ fiveReads }: StateWithReads) => fiveReads?.hasStale === true,
  givesCommands: ({ type }: Action | ReadsAction) => type === 'readPlayed',
};

export const READ_VIEWS: TrialViews = {
  panel: (props: ReadsProps) => withPart(READS_PANEL, ({ fiveReadsPanel }) => fiveReadsPanel(props)),
  latencies: drawLatencies,
  claims: panelClaims,
  sentence: panelSentence,
  reworded: withReadMode,
  sequence: (session, state: StateWithReads) => READS_PANEL.request()?.shownRead(session, state)?.sequence,
};
