// The cluster and the logs without layers. The first visit loads only this part of their definitions.

import type { TemplateResult } from 'lit-html';
import { clusterDiagram } from '../diagrams/cluster/cluster.ts';
import { BESIDE_CLUSTER, stageLogs } from '../diagrams/logs/stage-logs.ts';
import type { Dispatch, Ui } from '../diagrams/types.ts';
import type { Frame } from '../generated/engine.ts';

export const PLAIN = {
  cluster: clusterDiagram,
  logs: (frame: Frame, ui: Ui, dispatch: Dispatch, look = BESIDE_CLUSTER): TemplateResult =>
    stageLogs(frame, ui, look, dispatch),
};
