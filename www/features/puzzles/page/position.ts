// A puzzle's position as a small picture: the stage's cluster, and its logs beside it.

import { html, type TemplateResult } from 'lit-html';
import { engine, parseScenario } from '../../../base/engine/engine.ts';
import { clusterDiagram } from '../../../diagrams/cluster/cluster.ts';
import { BESIDE_CLUSTER, stageLogs } from '../../../diagrams/logs/stage-logs.ts';
import type { Size, Ui } from '../../../diagrams/types.ts';
import { labelsOfVisitor, whenLanguageLoads } from '../../../stage/state/language.ts';
import { momentOf } from '../../../stage/state/moment.ts';
import { type BuiltInPuzzle, readBuiltIn } from '../catalog.ts';

/** puzzles.css shows both at about this size. */
const CLUSTER: Size = { width: 190, height: 180 };
const LOGS: Size = { width: 170, height: 180 };

export async function drawPosition(puzzle: BuiltInPuzzle): Promise<TemplateResult> {
  await Promise.all([engine(), whenLanguageLoads()]);
  const { position } = readBuiltIn(puzzle);
  const moment = await momentOf(position, { atUs: parseScenario(position).endUs });
  const size = { ...moment.ui.size, cluster: CLUSTER, logs: LOGS };
  const ui: Ui = { ...moment.ui, size, isEnlarged: true, overwritten: [], translations: labelsOfVisitor() };
  const servers = moment.frame.servers.map((server) => ({ ...server, electionTimer: null }));
  const frame = { ...moment.frame, servers, clients: [], lost: [], messages: [] };
  const ignoreInput = () => {};
  return html`${clusterDiagram(frame, ui, ignoreInput)}${stageLogs(frame, ui, { ...BESIDE_CLUSTER, hasCopies: false, sharesLegend: true }, ignoreInput)}`;
}
