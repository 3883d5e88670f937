// Applies the names, labels and hidden parts of a figure to the data of the space-time diagram.

import type { LaneMark, Lanes, OpFrame } from '../../generated/engine.ts';
import { writtenValue } from '../../run/explain/operation.ts';
import { isHidden, labelOf, operationText, withNames } from '../appearance.ts';
import { arrowAt, arrowCount, ROW_LENGTH } from '../message-rows.ts';
import type { SpaceTimeData, Ui } from '../types.ts';
import { SIGNS } from './markers.ts';

export function styledWindow(data: SpaceTimeData, ui: Ui): SpaceTimeData {
  if (!ui.appearance) return data;
  const { frame, lanes, arrows: rows } = data;
  const clients = isHidden(ui, 'clients') ? [] : frame.clients;
  const isShown = Array.from({ length: arrowCount(rows) }, (_, i) => {
    const { seq, from, to, isHeartbeat } = arrowAt(rows, i);
    if (data.leftOut?.has(seq) || (isHeartbeat && isHidden(ui, 'heartbeats'))) return false;
    return Math.max(from, to) < frame.servers.length + clients.length;
  });
  const marks = lanes.marks.filter(({ kind }) => kind !== 'timeout' || !isHidden(ui, 'timers'));
  return {
    ...data,
    frame: { ...frame, clients },
    arrows: isShown.includes(false) ? rows.filter((_, i) => isShown[Math.floor(i / ROW_LENGTH)]) : rows,
    lanes: {
      ...lanes,
      marks: marks.map((mark) => ({ ...mark, text: markText(mark, lanes, ui) })),
      ops: clients.length > 0 ? lanes.ops.map((op) => ({ ...op, text: opText(op, ui) })) : [],
    },
  };
}

/** The engine's texts are English. In another language, a mark says only of which kind it is. */
function markText({ kind, text, server, atUs }: LaneMark, { spans }: Lanes, ui: Ui): string {
  if (kind === 'said') return text;
  if (kind === 'timeout') return labelOf(ui, 'timeout');
  if (kind !== 'elected' && kind !== 'steppedDown')
    return ui.appearance?.labels.get(SIGNS[kind].text) ?? withNames(ui, text);
  const term = spans.findLast((span) => span.server === server && span.fromUs <= atUs)?.term;
  if (term === undefined || isHidden(ui, 'term-numbers'))
    return labelOf(ui, kind === 'elected' ? 'leader' : 'follower');
  if (isHidden(ui, 'roles')) return labelOf(ui, 'term #', term);
  return labelOf(ui, kind === 'elected' ? 'leader, term #' : 'follower, term #', term);
}

function opText({ operation, text }: OpFrame, ui: Ui): string {
  if (operation.words || !['get #', 'put #', 'del #'].some((label) => ui.appearance?.labels.has(label)))
    return text;
  const short = operationText(ui, operation);
  return writtenValue(operation) === null ? short : labelOf(ui, 'put #', short);
}
