// Reads the scenario that the engine hands over.

import type { Command, Scenario, Setting } from '../../generated/engine.ts';

/** Stands for the scenario before one is open, and for that of a trace from elsewhere. */
export const NO_SCENARIO: Scenario = {
  title: '',
  protocol: 'raft',
  program: null,
  servers: 0,
  names: [],
  voters: null,
  clients: 0,
  seed: '',
  regions: [],
  settings: [],
  script: [],
  steps: [],
  fork: null,
  cases: null,
  expectedViolation: null,
  endUs: 0,
};

/** Whether the script has such a command. */
export const hasCommand = ({ script }: Scenario, isIt: (command: Command) => boolean): boolean =>
  script.some(({ command }) => isIt(command));

/** The number of servers after all commands. */
export const allServers = ({ servers, script }: Scenario): number =>
  Math.max(servers, ...script.map(({ command }) => (command.type === 'servers' ? command.count : 0)));

/** Each setting that a scenario gives, in the order of time. Those of its start come first. */
export const timedSettings = ({ settings, script }: Scenario): { atUs: number; setting: Setting }[] => [
  ...settings.map((setting) => ({ atUs: 0, setting })),
  ...script.flatMap(({ atUs, command }) =>
    command.type === 'set' ? [{ atUs, setting: command.setting }] : [],
  ),
];

/** Whether a command only explains the run or ends it. */
export const isWithoutEffect = ({ type }: Command): boolean =>
  type === 'say' || type === 'note' || type === 'end';

/** Equal for equal parts of scenarios, if both come from the engine. */
export const identityOf = (part: object): string => JSON.stringify(part);

/** Whether the text has steps. A timed past can precede them. */
export const hasSteps = ({ steps }: Scenario): boolean => steps.length > 0;

/** Whether the switch *Move by move* is on. */
export const isMoveByMove = ({ fork }: Scenario): boolean => fork !== null;

/**
 * The five ways in which a run can be written:
 * - `times`: commands with times.
 * - `folded`: steps or typed moves that have become commands with times, which fit only this very run.
 * - `steps`: a story.
 * - `timesThenMoves` and `stepsThenMoves`: a past in one of these forms, followed by moves made with *Move by move* on.
 */
export type ScenarioShape = 'times' | 'folded' | 'steps' | 'timesThenMoves' | 'stepsThenMoves';

export function scenarioShape(scenario: Scenario): ScenarioShape {
  if (scenario.fork) return scenario.fork.isTimed ? 'timesThenMoves' : 'stepsThenMoves';
  if (hasSteps(scenario)) return 'steps';
  return hasCommand(scenario, ({ type }) => type === 'steer') ? 'folded' : 'times';
}

/** Whether the run is written in steps from its beginning. */
export const beginsWithSteps = (scenario: Scenario): boolean =>
  hasSteps(scenario) && scenarioShape(scenario) !== 'timesThenMoves';

/** Where figures and the stage begin: at the step `start`, or with the caption that directly follows it. */
export function startUsOf({ steps }: Scenario): number {
  const start = steps.findIndex(({ kind, result }) => kind === 'start' && result);
  const next = steps[start + 1];
  return (next?.kind === 'caption' ? next : steps[start])?.result?.toUs ?? 0;
}

/** The names of a line such as `servers A B C`, by server. */
export const serverNames = ({ names }: Scenario): Map<string, string> =>
  new Map(names.map((name, i) => [`S${i + 1}`, name]));
