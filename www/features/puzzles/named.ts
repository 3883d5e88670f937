// A figure can name a built-in puzzle. To be drawn ahead, it needs that puzzle's position and task.

import { Refusal } from '../../base/engine/refusal.ts';
import { withFields } from '../../stage/scene/edit-figure-text.ts';
import { readFigureText } from '../../stage/scene/figure-text.ts';
import { builtInPuzzle, readBuiltIn } from './catalog.ts';

/** Returns any other text as it is. Throws a refusal if there is no puzzle of that name. */
export function withNamedPuzzle(text: string, name = readFigureText(text).fields.get('puzzle')): string {
  if (!name) return text;
  const builtIn = builtInPuzzle(name);
  if (!builtIn) throw new Refusal(`There is no puzzle “${name.slice(0, 40)}”.`);
  const { position, fields } = readBuiltIn(builtIn);
  const own = readFigureText(text).fields;
  return withFields(
    position,
    new Map([...own, ['puzzle', name], ['task', fields.task], ['goal', fields.goal]]),
  );
}
