// The figures of the run that an operator would look at first. docs/reference/json.md defines each of them.

import { html, nothing, type TemplateResult } from 'lit-html';
import { count, duration } from '../../run/explain/format.ts';
import type { ViewModel } from '../state/view-model.ts';
import { type Fact, facts } from './facts.ts';

export function runFigures({ figures }: ViewModel): TemplateResult | typeof nothing {
  if (figures === null) return nothing;
  const { raft, longestWriteGapUs, staleReads } = figures;
  const rows: Fact[] = [];
  if (raft !== null)
    rows.push(
      ['Elections', `${raft.elections}, ${raft.electionsWon} won`],
      // The timeline's outage begins earlier: a leader that is cut off counts here until its followers time out.
      ['Time without any leader, even a cut-off one', duration(raft.withoutLeaderUs)],
    );
  rows.push(
    [
      'Longest wait for a write',
      longestWriteGapUs === null ? 'no client wrote' : duration(longestWriteGapUs),
    ],
    ['Stale reads', staleReads],
  );
  if (raft !== null && raft.messagesPerEntry !== null)
    rows.push([
      'Sent per committed entry',
      `${count(raft.messagesPerEntry, 'message')}, ${((raft.bytesPerEntry ?? 0) / 1000).toFixed(1)} kB`,
    ]);
  return html`<h3>The run so far</h3>${facts(rows)}`;
}
