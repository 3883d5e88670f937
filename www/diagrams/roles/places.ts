// Says where each server stands in Figure 4: in its role, or in the row below if it is down or has no vote.

import { type Frame, ONE_BY_ONE, type ServerFrame } from '../../generated/engine.ts';
import { membership } from '../../run/explain/quorum.ts';
import { labelOf, type Styled } from '../appearance.ts';
import { asKnownTo } from '../cluster/islands.ts';
import type { Box, Point } from '../geometry.ts';
import { fitted, textWidth } from '../text-size.ts';
import { OUTSIDE, type RolesLayout, seatsIn, TOKEN_GAP } from './layout.ts';

const GROUPS = ['crashed', 'learner', 'not a member'] as const;
type Group = (typeof GROUPS)[number];

export const GROUP_SIZE = 12;
const PADDING = 8;

/** A server, or the last few of a crowded place. */
export interface Token {
  readonly servers: readonly [ServerFrame, ...ServerFrame[]];
  readonly at: Point;
}

export interface PlacedGroup {
  readonly group: Group;
  readonly title: string;
  readonly box: Box;
}

function placeOf(server: ServerFrame, whole: Frame): Group | ServerFrame['role'] {
  if (!server.up) return server.removed ? 'not a member' : 'crashed';
  const member = server.role === 'follower' ? membership(server, asKnownTo(server.id, whole)) : null;
  return member === 'learner' || member === 'not a member' ? member : server.role;
}

/** The last seat takes all servers that have none of their own. */
function seated(servers: readonly ServerFrame[], seats: readonly Point[]): Token[] {
  return seats.map((at, i) => ({
    at,
    servers: [servers[i] as ServerFrame, ...(i === seats.length - 1 ? servers.slice(i + 1) : [])],
  }));
}

/** `isRestarting` keeps the place of the crashed servers, for the arrow that leaves it. */
export function placeServers(whole: Frame, layout: RolesLayout, isRestarting: boolean, ui: Styled) {
  const { servers } = ui.appearance?.shownPart(whole) ?? whole;
  const places = servers.map((server) => placeOf(server, whole));
  const at = (place: string) => servers.filter((_, i) => places[i] === place);
  const tokens = layout.states.flatMap((state) =>
    seated(at(state.role), seatsIn(state, Math.min(at(state.role).length, ONE_BY_ONE), layout)),
  );
  const used = GROUPS.filter((group) => at(group).length > 0 || (group === 'crashed' && isRestarting));
  const pitch = layout.tokenWidth + TOKEN_GAP;
  const groups: PlacedGroup[] = [];
  let x = 1;
  for (const [i, group] of used.entries()) {
    const room = (layout.width - 1 - x) / (used.length - i) - 2 * PADDING;
    const title = fitted([labelOf(ui, group)], Math.max(0, room - pitch), GROUP_SIZE);
    const titleWidth = textWidth(title, GROUP_SIZE) + 1.5 * PADDING;
    const count = Math.min(
      at(group).length,
      Math.max(1, Math.floor((room + 1.5 * PADDING - titleWidth) / pitch)),
    );
    const box = {
      x,
      y: layout.height + OUTSIDE.gap,
      width: titleWidth + count * pitch + PADDING / 2,
      height: OUTSIDE.height,
    };
    const seats = Array.from({ length: count }, (_, seat) => ({
      x: box.x + titleWidth + (seat + 0.5) * pitch,
      y: box.y + box.height / 2,
    }));
    tokens.push(...seated(at(group), seats));
    groups.push({ group, title, box });
    x += box.width + PADDING;
  }
  return { tokens, groups };
}
