// What the tooltip of a command's button says.

import { commandText } from '../../base/engine/engine.ts';
import type { Command } from '../../generated/engine.ts';

/** Commands as in a scenario, for a tooltip. */
export const linesOf = (commands: readonly Command[]): string => commands.map(commandText).join('\n');
