// What *Ask the logs* keeps in the page's state, and the actions that change it.

import type { Store } from '../../../stage/controller/store.ts';
import type { PageProps } from '../../../stage/panels/card.ts';
import { INITIAL_SCENE, type Mode, type ModeOf, modeOf } from '../../../stage/scene/scene.ts';
import type { Action, Report } from '../../../stage/state/actions.ts';
import type { State } from '../../../stage/state/state.ts';
import type { FeatureChanges } from '../../../stage/state/update.ts';
import type { Answered, AskCommand } from './asking.ts';

export interface StateWithAsking extends State {
  /** What the view shows; `null` while it loads. */
  readonly asking: Answered | null;
  /** The mode that the view covers. */
  readonly covered: Mode;
}

export const INITIAL_ASKING: Omit<StateWithAsking, keyof State> = {
  asking: null,
  covered: INITIAL_SCENE.mode,
};

export type AskAction =
  /** Opens *Ask the logs* at a `LogsAddress`. With `returns`, a question of this address is found as the reader left it. */
  | {
      readonly type: 'logsAsked';
      readonly logs: string;
      readonly ask?: string | null;
      readonly returns?: boolean;
    }
  | { readonly type: 'askCommanded'; readonly command: AskCommand };

export type AskReport = {
  readonly type: 'logsAnswered';
  readonly asking: Answered;
  readonly mode: ModeOf<'logs'>;
};

export type AskPageProps = PageProps<StateWithAsking, AskAction>;
export type AskStore = Store<StateWithAsking, AskAction, AskReport>;

/** Asks about the logs at the playhead. */
export const ASK_THE_LOGS: AskAction = { type: 'logsAsked', logs: '' };

export const backToQuestion = ({ asking, scene: { mode } }: StateWithAsking): AskAction => ({
  type: 'logsAsked',
  logs: (mode.type === 'play' && mode.question) || '',
  ...asking?.address,
  returns: true,
});

export function updateAsk(
  state: StateWithAsking,
  action: Action | Report | AskAction | AskReport,
): FeatureChanges<StateWithAsking> | undefined {
  const isOpen = state.scene.mode.type === 'logs';
  switch (action.type) {
    case 'sceneEntered':
      return INITIAL_ASKING;
    case 'logsAsked': {
      const mode = modeOf('logs', { logs: action.logs, ask: action.ask ?? null });
      const scene = { mode, playing: false, overlay: null };
      return { scene, covered: coveredMode(state), asking: null, problem: null, recap: null };
    }
    case 'logsAnswered':
      return { asking: action.asking, scene: isOpen ? { mode: action.mode } : {} };
    case 'askCommanded':
      return { problem: null, withoutRule: null };
    case 'modeLeft':
      return isOpen ? { scene: { mode: state.covered } } : undefined;
    case 'scenarioOpened': {
      const isOtherScenario = action.written !== null && !action.isDraft && !action.keepsScene;
      // A question that still waits for its logs is about the new run.
      return isOtherScenario && isOpen && state.asking !== null
        ? { scene: { mode: state.covered } }
        : undefined;
    }
    default:
      return undefined;
  }
}

/** The mode to which *Ask the logs* will return. */
function coveredMode({ scene: { mode }, covered }: StateWithAsking): Mode {
  if (mode.type === 'play')
    return mode.question === null ? mode : { ...mode, question: null, clientNames: null };
  return mode.type === 'logs' ? covered : mode;
}
