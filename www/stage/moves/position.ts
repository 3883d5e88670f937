// The roles and the network just before a move, in the run in which it was made.

import type { SessionView } from '../../base/engine/engine.ts';
import type { CutFrame, ServerFrame } from '../../generated/engine.ts';
import type { Groups } from './sides.ts';

/** A `Frame` is a position too. */
export interface MovePosition {
  readonly servers: readonly Pick<ServerFrame, 'id' | 'up' | 'role' | 'term'>[];
  readonly groups: Groups | null;
  readonly cuts: readonly CutFrame[];
}

export interface RecordedPosition extends MovePosition {
  /** `ageUs` is how long the server has been in its role and condition. */
  readonly servers: readonly (MovePosition['servers'][number] & { readonly ageUs: number })[];
}

/** The run must be simulated until `atUs`. Its playhead stays, because the page may be showing it. */
export function positionBefore(session: SessionView, atUs: number): RecordedPosition {
  const { spans, walls } = session.lanes(atUs - 1, atUs);
  const isCurrent = ({ fromUs, toUs }: { fromUs: number; toUs: number }): boolean =>
    fromUs < atUs && toUs >= atUs;
  const { groups = [], cuts = [] } = walls.find(isCurrent) ?? {};
  return {
    servers: spans
      .filter(isCurrent)
      .map(({ server, up, role, term, fromUs }) => ({ id: server, up, role, term, ageUs: atUs - fromUs })),
    groups: groups.length > 0 ? groups : null,
    cuts,
  };
}
