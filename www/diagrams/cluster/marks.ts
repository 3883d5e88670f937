// Draws the marks on the cluster: cut links, and the button that heals the network.

import { svg, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import type { Frame } from '../../generated/engine.ts';
import { isPartitioned } from '../../run/explain/quorum.ts';
import { HEAL } from '../../run/scenario/commands.ts';
import { type Box, overlap, type Path, pointOnPath, round, shorten } from '../geometry.ts';
import { boxAround, freePlace, lineWithGaps } from '../keep-clear.ts';
import type { Link } from '../past.ts';
import { dispatching } from '../selectable.ts';
import { arrowOn } from '../spotlight.ts';
import type { Dispatch, Ui } from '../types.ts';
import type { ClusterLayout } from './layout.ts';
import { hasLinkLayer, linkPath, wireOf } from './links.ts';
import { type MessagePath, pathOf } from './message-paths.ts';
import { HEAL_BUTTON } from './partition-sides.ts';
import { boxesOf } from './server-room.ts';

export const cutMarks = ({ cuts }: Frame, layout: ClusterLayout, ui: Ui, texts: readonly Box[]) =>
  cuts
    .filter((cut) => !hasLinkLayer(ui) || isOfClient(cut))
    .filter((cut) => arrowOn(cut, ui.spotlight)?.fate !== 'lost') // that has a cross of its own
    .map((cut) => {
      // A figure's links are too short for two marks.
      const back = ui.appearance && cuts.find(({ from, to }) => from === cut.to && to === cut.from);
      const path = pathOf(layout, cut);
      if (!back || !path || path.endsAtShore || isOfClient(cut)) return cutMark(path, layout, texts);
      if (cut.from > cut.to || arrowOn(back, ui.spotlight)?.fate === 'lost') return undefined;
      return cross(linkPath(cut.from, cut.to, layout), layout, texts);
    });

const isOfClient = ({ from, to }: Link): boolean => from.startsWith('C') || to.startsWith('C');

function cross(path: Path, { size }: ClusterLayout, texts: readonly Box[]): TemplateResult {
  const at = freePlace(path, 0.5, CUT_SIGN, texts, size) ?? pointOnPath(path, 0.5);
  return svg`<g class="cut-mark"><path class="remains" d=${wireOf(path, [...texts, boxAround(at, CUT_SIGN)])} />
    <path d="M${round(at.x - 5)} ${round(at.y - 5)}l10 10m0 -10l-10 10" /></g>`;
}

/** The room for the head of the arrow and the cross, in any direction. */
const CUT_SIGN = { width: 22, height: 22 };

/** Marks one direction of a cut link by an arrow that ends at a cross. Between islands nothing passes anyway. */
const cutMark = (
  path: MessagePath | null,
  { size }: ClusterLayout,
  texts: readonly Box[],
): TemplateResult | undefined => {
  if (!path || path.endsAtShore) return undefined;
  const near = 0.36; // to the sender, so that the marks of both directions and of crossing links stay apart
  const at = freePlace(path, near, CUT_SIGN, texts, size) ?? pointOnPath(path, near);
  const shaft = shorten(path.start, at, 0, 5);
  const place = `translate(${round(at.x)} ${round(at.y)}) rotate(${round(at.turn)})`;
  const isLong = Math.hypot(at.x - path.start.x, at.y - path.start.y) > 5;
  return svg`<g class="cut-mark"><path d=${isLong ? lineWithGaps(shaft, texts) : ''} />
    <path transform=${place} d="M-11 -4.5L-5 0L-11 4.5" /><path transform="${place} translate(5 0) rotate(${-round(at.turn)})" d="M-4.5 -4.5l9 9m0 -9l-9 9" /></g>`;
};

/** The place of the button that ends partitions and cuts: the corner, if no server or client is there. A figure has none. */
export function healBox(frame: Frame, layout: ClusterLayout, ui: Ui): Box | undefined {
  if (!isPartitioned(frame) || (ui.appearance && ui.isOnStage)) return undefined;
  const { width, height } = layout.size;
  const box = { x: width - HEAL_BUTTON.width, y: height - HEAL_BUTTON.height, ...HEAL_BUTTON };
  const occupied = [...layout.clients, ...layout.servers.flatMap((p) => boxesOf(p, layout))];
  return occupied.some((one) => overlap(one, box)) ? undefined : box;
}

export const healButton = (frame: Frame, layout: ClusterLayout, ui: Ui, dispatch: Dispatch) => {
  const box = healBox(frame, layout, ui);
  if (!box) return undefined;
  const activate = dispatching(dispatch, { type: 'gestureDone', commands: [HEAL] });
  return svg`<g class="heal" role="button" tabindex="0" aria-label=${t('Heal the network')} transform="translate(${round(box.x)} ${round(box.y)})" @click=${activate} @keydown=${activate}>
    <title>${t('Reconnect all servers and clients (H)')}</title>
    <rect class="focus" width="52" height="24" rx="8" /><rect class="body" x="2" y="2" width="48" height="20" rx="6" /><text x="26" y="16">${t('Heal')}</text>
  </g>`;
};
