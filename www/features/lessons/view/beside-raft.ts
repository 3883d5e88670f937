// Beside a run of two-phase commit: the same servers, operations and faults under Raft, at the same moment.

import { html, nothing, type TemplateResult } from 'lit-html';
import { stateWithMessages } from '../../../base/engine/cluster-state.ts';
import { editScenario, openSession, parseCommands } from '../../../base/engine/engine.ts';
import { clusterDiagram } from '../../../diagrams/cluster/cluster.ts';
import type { Ui } from '../../../diagrams/types.ts';
import type { Frame } from '../../../generated/engine.ts';
import { summary } from '../../../run/explain/summary.ts';
import type { ViewModel } from '../../../stage/state/view-model.ts';

let last: { text: string; frame: Frame } | undefined;

/** S1 coordinates a two-phase commit, so it becomes the first leader. */
function frameUnderRaft({ text, scenario, frame }: ViewModel): Frame {
  if (last?.text === text && last.frame.atUs === frame.atUs) return last.frame;
  const raft = editScenario(text, { protocol: 'raft', script: [], expects: [] });
  const election = parseCommands(raft, 'timeout S1').map((command) => ({ atUs: 0, latestUs: 0, command }));
  const session = openSession(editScenario(raft, { script: [...election, ...scenario.script] }));
  try {
    session.seek(frame.atUs);
    last = { text, frame: stateWithMessages(session) };
    return last.frame;
  } finally {
    session.free();
  }
}

/** Its area is as large as that of the lesson's own cluster, so it is not measured. */
export function clusterUnderRaft(viewModel: ViewModel, zoom: number): TemplateResult {
  const frame = frameUnderRaft(viewModel);
  const { width, height } = viewModel.ui.size.cluster;
  const cluster = { width: Math.floor(width / zoom), height: Math.floor(height / zoom) };
  const size = { ...viewModel.ui.size, cluster };
  const ui: Ui = { ...viewModel.ui, size, isStill: true, glides: false, selection: null };
  return html`<div class="drawing" role="img" aria-label="Under Raft: ${summary(frame)}">
    <div inert>${width > 0 ? clusterDiagram(frame, ui, () => {}) : nothing}</div>
  </div>`;
}
