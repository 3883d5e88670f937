// The eight pictures with which the gallery begins. The engine runs each scenario to its telling moment, and the stage's diagrams draw it.

import type { TemplateResult } from 'lit-html';
import { clusterDiagram } from '../../../diagrams/cluster/cluster.ts';
import { VALUES } from '../../../diagrams/logs/asides.ts';
import { BESIDE_CLUSTER, type LogsLook, stageLogs } from '../../../diagrams/logs/stage-logs.ts';
import type { Size, Ui } from '../../../diagrams/types.ts';
import { scenarioText } from '../../../run/scenario/catalog.ts';
import { momentOf } from '../../state/moment.ts';
import { FEATURED, type Featured } from './featured.ts';

/** The size for which a picture is drawn. It is shown as large as its card. */
const SIZE: Size = { width: 324, height: 220 };

/** A small picture of a scenario at one moment. */
async function drawThumbnail(text: string, { atMs, shows }: Featured): Promise<TemplateResult> {
  const moment = await momentOf(text, { atUs: atMs * 1000 });
  const ui: Ui = {
    ...moment.ui,
    size: { ...moment.ui.size, cluster: SIZE, logs: SIZE },
    isEnlarged: true,
  };
  const frame = { ...moment.frame, clients: [], lost: [] };
  const ignoreInput = () => {};
  const logs = (look: LogsLook) => stageLogs(frame, ui, { ...look, hasCopies: false }, ignoreInput);
  switch (shows) {
    case 'servers':
      return clusterDiagram({ ...frame, messages: [] }, ui, ignoreInput);
    case 'messages':
      return clusterDiagram(frame, ui, ignoreInput);
    case 'logs':
      return logs(BESIDE_CLUSTER);
    case 'values':
      return logs({ ...BESIDE_CLUSTER, aside: VALUES });
    case 'terms':
      return logs({ isPlain: true, hasOnlyTerms: true });
  }
}

/** The pictures, in the order of {@link FEATURED}. */
export const drawPictures = (): Promise<TemplateResult[]> =>
  Promise.all(FEATURED.map(async (one) => drawThumbnail((await scenarioText(one.name)) ?? '', one)));
