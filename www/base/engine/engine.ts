// Loads the simulation engine. This is the only file that imports its bindings. All playgrounds on a page share one instance.

import init, {
  commandText,
  decodeFile,
  editScenario,
  formatScenario,
  freshSeed,
  IdleRuleSearch,
  linkOf,
  parseCommands,
  parseScenario,
  parseValue,
  ReadModes,
  readLink,
  readOutline,
  Session,
  StepResolver,
  valueText,
  version,
  WarningSearch,
} from '../../pkg/raft_wasm.js';
import { downloadEngine } from './download.ts';
import { Lazy } from './lazy.ts';
import { isRefusal } from './refusal.ts';

export type { Field, ScenarioChanges } from '../../pkg/raft_wasm.js';
export { isParseError, isRefusal, type Refused } from './refusal.ts';
export type { ReadModes, Session };
// The page's only ways between the text of the scenario language and typed values. They work as soon as `engine()` has resolved.
export {
  commandText,
  editScenario,
  formatScenario,
  linkOf,
  parseCommands,
  parseScenario,
  parseValue,
  readOutline,
  valueText,
};

/** What pictures and narration may use of a session. `raft picture` implements it too, in `embed/headless/engine.ts`. */
export interface SessionView extends Pick<Session, ViewMethod> {
  copy(): SessionView;
}

// biome-ignore format: a list of names
type ViewMethod =
  | 'free' | 'tryRead' | 'branchWith' | 'seek' | 'lookAhead' | 'stepBack' | 'isOver' | 'seq' | 'atUs'
  | 'scenario' | 'text' | 'fingerprint' | 'frame' | 'arrows' | 'lanes' | 'violationMarks'
  | 'events' | 'messages' | 'eventCount' | 'operation' | 'invocation' | 'committed' | 'changedSetting'
  | 'violationContext' | 'roleAt' | 'logAt' | 'sidesAt' | 'majoritiesAt' | 'canElectAt' | 'copiesAt'
  | 'wasCommittedAt' | 'whyCommittedAt' | 'whyUncommitted' | 'timelineLanes' | 'writeFates' | 'analysis'
  | 'analysisWhilePlaying' | 'leaderHistory';

/** Starts a run of a scenario. Throws a {@link ParseErrorFrame}. */
export const openSession = Session.open;

/** Starts to look for the lines of a text that do not do what they say. Throws a {@link ParseErrorFrame}. */
export const searchWarnings = WarningSearch.open;

/** Starts to look for the rules that a text switches off in vain. Throws a {@link ParseErrorFrame}. */
export const searchIdleRules = (text: string): IdleRuleSearch => IdleRuleSearch.open(text);

/** Starts to play the steps of a text in slices. Throws a {@link ParseErrorFrame}. */
export const resolveSteps = (text: string): StepResolver => StepResolver.open(text);

/** Enough for an ordinary story, and less than a frame. */
const SLICE_MS = 12;

/** Plays the steps of a text. The engine remembers the result, so opening the text afterwards is quick. Throws a {@link ParseErrorFrame}. */
export function* resolveInSlices(text: string): Generator<number, void, void> {
  const resolver = resolveSteps(text);
  try {
    while (resolver.runSome(SLICE_MS)) yield 0;
  } finally {
    resolver.free();
  }
}

const FUNCTIONS = {
  open: openSession,
  /** Prepares a comparison of the read modes of a scenario. Throws a {@link ParseErrorFrame}. */
  compareReads: ReadModes.open,
  readLink,
  linkOf,
  freshSeed,
  version,
  /** The text of a file. Throws an error that names the file and says why it cannot be read. */
  decodeFile(bytes: ArrayBuffer, name: string): string {
    try {
      return decodeFile(new Uint8Array(bytes));
    } catch (error) {
      throw new Error(`“${name}” cannot be opened: ${(error as Error).message}.`);
    }
  },
  formatScenario,
};

export type Engine = Readonly<typeof FUNCTIONS>;

let isStarted = false;

/** Starts the engine from a module that the caller has downloaded. */
export async function startEngine(module: WebAssembly.Module): Promise<void> {
  await init({ module_or_path: module });
  isStarted = true;
}

export const ENGINE = new Lazy<Engine>(async () => {
  if (isStarted) return FUNCTIONS;
  const { default: wasm } = await import('./wasm-url.ts');
  await init({ module_or_path: await downloadEngine(wasm) });
  return FUNCTIONS;
});

/** Returns the engine. The first call loads and compiles it. */
export const engine = (): Promise<Engine> => ENGINE.load();

/** The program in a text; `null` if it has none, or is no scenario. */
export function programOf(text: string): string | null {
  try {
    return parseScenario(text).program;
  } catch (thrown) {
    if (isRefusal(thrown)) return null;
    throw thrown;
  }
}
