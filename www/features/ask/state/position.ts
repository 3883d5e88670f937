// What the reader has chosen in *Ask the logs*, as the fields of a scene.

import type { Cell } from '../../../generated/outlook.ts';
import { FIELDS, type Field } from '../../../stage/scene/fields.ts';
import type { ModeOf } from '../../../stage/scene/scene.ts';
import type { Answered, Asking } from './asking.ts';

export function positionIn({ address, cursor, showsStory, exercise }: Answered): ModeOf<'logs'> {
  const { chosen = [], guess = null, phase = 'open' } = exercise ?? {};
  return { type: 'logs', ...address, cursor, showsStory, chosen, guess, phase };
}

/** Makes the choices of a link, as far as these logs have their cells. */
export function atPosition(
  asking: Asking,
  position: ModeOf<'logs'>,
): { asking: Asking; missing: Field<unknown>[] } {
  const { guess, phase, showsStory } = position;
  const { logs } = asking.asked;
  // The cursor can stand where the next entry or server would be.
  const exists = ({ server, index }: Cell) =>
    server <= logs.length + 1 && index <= (logs[server - 1]?.length ?? -1) + 1;
  const cursor = position.cursor && exists(position.cursor) ? position.cursor : null;
  const chosen = position.chosen.filter(exists);
  const missing: Field<unknown>[] = [];
  if (cursor !== position.cursor) missing.push(FIELDS.logs.cursor);
  if (chosen.length < position.chosen.length) missing.push(FIELDS.logs.chosen);
  const exercise = asking.exercise && { ...asking.exercise, chosen, guess, phase };
  return { asking: { ...asking, cursor, showsStory, exercise }, missing };
}
