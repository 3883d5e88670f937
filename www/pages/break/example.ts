// The run that the page opens with. The shortest run without its rule loses only a no-op; this one loses a client's write.

import text from '../../../scenarios/broken/up-to-date-vote.raft?raw';
import { editScenario, parseScenario } from '../../engine/engine.ts';
import type { FoundRun } from './search.ts';
import { commandsOf } from './solution.ts';

export const EXAMPLE_RULE = 'up-to-date-vote';

/** Needs the engine. The captions are removed because they are false once the rule is back on. */
export const exampleRun = (): FoundRun => ({
  text: editScenario(text, {
    script: parseScenario(text).script.filter(({ command }) => command.type !== 'say'),
  }),
  harm: 'violation',
  property: 'LeaderCompleteness',
  commands: commandsOf(text).length,
  fewest: false,
  isFigure8: false,
});
