// Draws the links between servers.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { t, translatable } from '../../base/translations/t.ts';
import type { ServerFrame } from '../../generated/engine.ts';
import { nameOf, type Styled } from '../appearance.ts';
import { type Box, type Path, pathAround, pointOnPath, shorten } from '../geometry.ts';
import { lineWithGaps } from '../keep-clear.ts';
import { classes, dispatching } from '../selectable.ts';
import { type Emphasis, spokenEmphasis } from '../spotlight.ts';
import { type Name, serverColour } from '../types.ts';
import { areApart, type ClusterLayout, centreOf } from './layout.ts';
import { SERVER_CLEARANCE } from './message-paths.ts';
import { isBlocked } from './partition-sides.ts';
import type { Scene } from './scene.ts';

/** Describes a link: whole, cut in this direction, cut in the other one, cut in both. */
const CUT_TEXTS = [
  '',
  translatable(', cut in this direction'),
  translatable(', cut in the other direction'),
  ', cut',
];

const joins = ({ from, to }: { from: Name; to: Name }, a: Name, b: Name): boolean =>
  (from === a && to === b) || (from === b && to === a);

export const leads = (leader: ServerFrame, other: ServerFrame): boolean =>
  leader.up &&
  other.up &&
  leader.role === 'leader' &&
  other.leader === leader.id &&
  other.term === leader.term;

/** Whether a layer draws the links and their cuts. */
export const hasLinkLayer = ({ appearance }: Styled): boolean =>
  appearance?.layers.some(({ drawsLinks }) => drawsLinks) ?? false;

export function linkEmphasis(a: Name, b: Name, { spotlight }: Styled): Emphasis {
  if (!spotlight?.links?.length) return undefined;
  return spotlight.links.some((link) => joins(link, a, b)) ? 'marked' : 'unmarked';
}

/** In rows, a straight link could run through a third server. */
export function linkPath(from: Name, to: Name, layout: ClusterLayout): Path {
  const [a, b] = [centreOf(from, layout), centreOf(to, layout)];
  const clearance = layout.r + SERVER_CLEARANCE;
  return (
    layout.arch?.(a, b) ??
    pathAround(...shorten(a, b, clearance, clearance), layout.arch ? layout.servers : [], clearance)
  );
}

/** The path data of a link, with a gap at each text. */
export function wireOf(path: Path, texts: readonly Box[]): string {
  const { start, control, end } = path;
  const isStraight = Math.hypot(start.x + end.x - 2 * control.x, start.y + end.y - 2 * control.y) < 1;
  return lineWithGaps(
    isStraight ? [start, end] : Array.from({ length: 17 }, (_, i) => pointOnPath(path, i / 16)),
    texts,
  );
}

/**
 * Draws a line for every pair of servers that no partition separates, in the leader's colour if one follows the other. Only the links of
 * the selected server are in the tab order. On the stage, an idle link shows only while the reader points at the cluster,
 * or has selected one of its servers. Between regions, one arc stands for all links.
 */
export const links = ({ frame, layout, ui, dispatch }: Scene, texts: readonly Box[]): TemplateResult[] =>
  frame.servers.flatMap((one, i) =>
    frame.servers.slice(i + 1).flatMap((other) => {
      const { selection, isOnStage } = ui;
      const emphasis = linkEmphasis(one.id, other.id, ui);
      const isMarked = emphasis === 'marked';
      if (areApart(one.id, other.id, layout) && !isMarked) return [];
      const path = linkPath(one.id, other.id, layout);
      const isNear = selection?.type === 'server' && (selection.id === one.id || selection.id === other.id);
      const [from, to] = isNear && selection.id === other.id ? [other.id, one.id] : [one.id, other.id];
      const cutState = (isBlocked(from, to, frame) ? 1 : 0) + (isBlocked(to, from, frame) ? 2 : 0);
      const isChosen = selection?.type === 'link' && joins(selection, from, to);
      const isLed = cutState === 0 && (leads(one, other) || leads(other, one));
      const isIdle =
        hasLinkLayer(ui) ||
        (cutState === 0 &&
          !isMarked &&
          !isNear &&
          (layout.arch !== undefined || (isOnStage && !frame.messages.some((m) => joins(m, from, to)))));
      const select = dispatching(dispatch, { type: 'linkSelected', from, to });
      return svg`<g class=${classes('link', isIdle && 'idle', cutState === 3 && 'cut', !(one.up && other.up) && 'down', isLed && `led ${serverColour(one)}`, isChosen && 'selected')} role="button"
          tabindex=${isNear || isChosen ? 0 : -1} aria-label=${t('Link # to ###', nameOf(ui, from), nameOf(ui, to), t(CUT_TEXTS[cutState] ?? ''), spokenEmphasis(emphasis))} @click=${select} @keydown=${select}>
        <path class="hit" d=${wireOf(path, [])} />${isMarked ? svg`<path class="glow" d=${wireOf(path, texts)} />` : nothing}
        <path class="wire" d=${wireOf(path, texts)} />
      </g>`;
    }),
  );
