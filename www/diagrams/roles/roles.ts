// Draws the paper's Figure 4, with each server in its role. The arrows that brought them there stand out.

import { nothing, svg, type TemplateResult } from 'lit-html';
import type { Frame } from '../../generated/engine.ts';
import { serverNumber } from '../../run/explain/format.ts';
import { editableName, isHidden, labelOf, nameOf } from '../appearance.ts';
import { type Box, clamp, type Point, round } from '../geometry.ts';
import { lineWithGaps } from '../keep-clear.ts';
import type { RoleChange } from '../past.ts';
import { repeat } from '../repeat.ts';
import { classes } from '../selectable.ts';
import { fitted, textWidth } from '../text-size.ts';
import { termClass, type Ui } from '../types.ts';
import {
  labelLines,
  lineHeight,
  NAME_SIZE,
  OUTSIDE,
  type PlacedState,
  type PlacedTransition,
  type RolesLayout,
  TOKEN_HEIGHT,
} from './layout.ts';
import { GROUP_SIZE, type PlacedGroup, placeServers, type Token } from './places.ts';
import { travel } from './travel.ts';

const TIP_LENGTH = 8;

/** The moves that explain the picture: those into the newest term, and the very last one. The latest comes last. */
export function currentChanges(moves: readonly RoleChange[], frame: Frame, ui: Ui): RoleChange[] {
  const term = Math.max(...frame.servers.map((server) => server.term));
  const last = Math.max(...moves.map(({ seq }) => seq));
  const isUp = (id: string) => frame.servers[serverNumber(id) - 1]?.up;
  return moves
    .filter(
      (move) => (move.term === term || move.seq === last) && isUp(move.server) && !isHidden(ui, move.server),
    )
    .sort((a, b) => a.seq - b.seq);
}

/** `hasOutside` keeps room for servers without a role, even while there are none. */
export function rolesDiagram(
  frame: Frame,
  lastMoves: readonly RoleChange[],
  layout: RolesLayout,
  hasOutside: boolean,
  ui: Ui,
) {
  const moves = currentChanges(lastMoves, frame, ui);
  const isRestarting = moves.some(({ from }) => from === 'down');
  const { tokens, groups } = placeServers(frame, layout, isRestarting, ui);
  const { width } = layout;
  const height = layout.height + (hasOutside || groups.length > 0 ? OUTSIDE.gap + OUTSIDE.height : 0) + 2;
  const arrows = layout.transitions.map((transition) => {
    const move = moves.findLast(({ from, to }) => from === transition.from && to === transition.to);
    return arrowOf(transition, move, layout, ui);
  });
  const crashed = groups.find(({ group }) => group === 'crashed');
  if (crashed) {
    const restart = moves.findLast(({ from }) => from === 'down');
    arrows.push(restartArrow(crashed.box, restart, layout, ui));
  }
  const labels = arrows.map(({ label }) => label);
  const journeyOf = ({ servers: [{ id, up }], at }: Token) => {
    const move = lastMoves.find(({ server }) => server === id);
    const arrow = up && arrows.find(({ from, to }) => from === move?.from && to === move.to);
    return { at, seq: move?.seq ?? -1, arrow: arrow ? arrow.points : [] };
  };
  const inOrder = [...tokens].sort((a, b) => serverNumber(a.servers[0].id) - serverNumber(b.servers[0].id));
  return {
    height,
    svg: svg`<svg class="picture roles" width=${width} height=${height} viewBox="0 0 ${width} ${height}">
      ${layout.states.map((state) => drawState(state, layout))}${groups.map(drawGroup)}
      ${arrows.map((arrow) => drawArrow(arrow, labels, layout))}
      ${repeat(
        inOrder,
        ({ servers }) => servers[0].id,
        (
          token,
        ) => svg`<g transform="translate(${round(token.at.x)} ${round(token.at.y)})" .journey=${travel(ui.glides ? journeyOf(token) : null)}>
          ${drawToken(token, layout, ui)}</g>`,
      )}
    </svg>`,
    servers: inOrder
      .filter(({ servers }) => servers.length === 1)
      .map(({ servers: [{ id }], at }) => ({ id, ...at, radius: TOKEN_HEIGHT / 2 })),
    description: moves
      .map(({ server, reason }) => labelOf(ui, '#: #', nameOf(ui, server), labelOf(ui, reason)))
      .join('; '),
  };
}

interface Arrow extends Pick<RoleChange, 'from' | 'to'> {
  readonly points: readonly Point[];
  readonly lines: readonly string[];
  readonly label: Box;
  /** The move for which it stands out. */
  readonly move: RoleChange | undefined;
}

function arrowOf(
  transition: PlacedTransition,
  move: RoleChange | undefined,
  layout: RolesLayout,
  ui: Ui,
): Arrow {
  const { labels, room, anchor, isAbove } = transition;
  const text = labelOf(ui, labels.find((one) => one === move?.reason) ?? labels[0]);
  const lines = labelLines(text, room, layout.labelSize);
  const width = Math.max(...lines.map((line) => textWidth(line, layout.labelSize, move !== undefined)));
  const height = lines.length * lineHeight(layout.labelSize);
  const x = clamp(anchor.x - width / 2, room[0], room[1] - width);
  const label = { x, y: anchor.y - (isAbove ? height : 0), width, height };
  return { ...transition, move, lines, label };
}

/** It rises at the left edge, outside the arrows that return to the followers. */
function restartArrow(
  from: Box,
  move: RoleChange | undefined,
  { states, labelSize }: RolesLayout,
  ui: Ui,
): Arrow {
  const { box } = states[0] as PlacedState;
  const x = from.x + 13;
  const text = fitted([labelOf(ui, 'restarts')], 0.6 * box.width + 20, labelSize, true);
  const [width, height] = [textWidth(text, labelSize, true), lineHeight(labelSize)];
  return {
    from: 'down',
    to: 'follower',
    move,
    points: [
      { x, y: from.y },
      { x, y: box.y + box.height },
    ],
    lines: [text],
    label: { x: x + 3, y: from.y - height - 3, width, height },
  };
}

function drawArrow(
  { points, lines, label, move }: Arrow,
  labels: readonly Box[],
  { labelSize }: RolesLayout,
) {
  const tip = points.at(-1) as Point;
  const isClear = ({ x, y }: Point) => Math.hypot(tip.x - x, tip.y - y) > TIP_LENGTH;
  const shaft = points.slice(0, points.findLastIndex(isClear) + 1);
  const before = shaft.at(-1) ?? tip;
  const angle = Math.atan2(tip.y - before.y, tip.x - before.x);
  shaft.push({ x: tip.x - 5 * Math.cos(angle), y: tip.y - 5 * Math.sin(angle) });
  return svg`<g class=${classes('transition', move && `taken ${termClass(move.term)}`)}>
    <path class="shaft" d=${lineWithGaps(shaft, labels)} />
    <path class="tip" d="M0 0l${-TIP_LENGTH - 1} -4.5v9z" transform="translate(${round(tip.x)} ${round(tip.y)}) rotate(${round((angle * 180) / Math.PI)})" />
    ${textLines(lines, label, labelSize)}</g>`;
}

const textLines = (lines: readonly string[], { x, y, width }: Box, size: number): TemplateResult[] =>
  lines.map(
    (line, i) =>
      svg`<text x=${round(x + width / 2)} y=${round(y + size + i * lineHeight(size))} font-size=${size}>${line}</text>`,
  );

const rectangle = ({ x, y, width, height }: Box): TemplateResult =>
  svg`<rect x=${round(x)} y=${round(y)} width=${round(width)} height=${round(height)} rx="12" />`;

const drawState = ({ box, title }: PlacedState, { titleSize }: RolesLayout): TemplateResult =>
  svg`<g class="role-state">${rectangle(box)}${textLines(title, { ...box, y: box.y + 5 }, titleSize)}</g>`;

const drawGroup = ({ box, title }: PlacedGroup): TemplateResult =>
  svg`<g class="no-role">${rectangle(box)}<text x=${round(box.x + 8)} y=${round(box.y + box.height / 2 + 4)} font-size=${GROUP_SIZE}>${title}</text></g>`;

/** The signs are those of the cluster: a leader is filled, a candidate dashed, and a crashed server grey. */
function drawToken({ servers }: Token, { tokenWidth }: RolesLayout, ui: Ui): TemplateResult {
  const [server] = servers;
  const isOne = servers.length === 1;
  const name = isOne ? nameOf(ui, server.id) : `+${servers.length}`;
  const isOneTerm = servers.every(({ term }) => term === server.term);
  const hasTerm = isOneTerm && !isHidden(ui, 'term-numbers');
  const terms = [labelOf(ui, 'term #', server.term), labelOf(ui, 't#', server.term), String(server.term)];
  const [width, height] = [round(tokenWidth - 2), TOKEN_HEIGHT - 2];
  return svg`<g class=${classes('token', server.up ? server.role : 'is-down', termClass(isOneTerm ? server.term : 0))}>
    <rect x=${-width / 2} y=${-height / 2} width=${width} height=${height} rx=${height / 2} />
    <text class="name" data-name=${editableName(ui, isOne ? server.id : undefined)} y=${hasTerm ? -1 : 4} font-size=${NAME_SIZE}>${fitted([name], tokenWidth - 8, NAME_SIZE, true)}</text>
    ${hasTerm ? svg`<text class="in-term" y="10.5" font-size="11">${fitted(terms, width - 12)}</text>` : nothing}</g>`;
}
