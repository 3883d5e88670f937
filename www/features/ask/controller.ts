// Keeps the answers of *Ask the logs* up to date with its logs, and plays them on the stage.

import { clusterState } from '../../base/engine/cluster-state.ts';
import type { Session } from '../../base/engine/engine.ts';
import { type Answers, answers } from '../../base/engine/outlook.ts';
import { withServerNames } from '../../base/engine/server-names.ts';
import type { LogsQuestion } from '../../generated/outlook.ts';
import type { Controller, ModeLink } from '../../stage/controller/controller.ts';
import type { Run } from '../../stage/controller/run.ts';
import type { Field } from '../../stage/scene/fields.ts';
import type { ModeOf, StatedScene, View } from '../../stage/scene/scene.ts';
import { modeOf } from '../../stage/scene/scene.ts';
import type { Action } from '../../stage/state/actions.ts';
import { problem } from '../../stage/state/actions.ts';
import type { AskedLogs } from './explain/table.ts';
import { tableNames } from './log-table/names.ts';
import type { Answered, AskCommand, Asking } from './state/asking.ts';
import { answerable, subjectOf } from './state/exercise.ts';
import { atPosition, positionIn } from './state/position.ts';
import { isAboutRun } from './state/query.ts';
import { addressOf, exerciseOf, fromAddress, fromRun, type RunLogs, termsOf } from './state/start.ts';
import type { AskAction, AskStore } from './state/state.ts';
import { updateAsking } from './state/update.ts';

const questionOf = ({ logs, learners, term }: AskedLogs): LogsQuestion => ({ logs, learners, term });

function logsOf(session: Session, marksDown: boolean): RunLogs {
  const down = clusterState(session).servers.flatMap(({ up }, i) => (marksDown && !up ? i + 1 : []));
  return { ...session.diskLogs(), names: session.scenario().names, down };
}

/** Loads what finds the answers. */
export const loadLogsController = async () => LogsController.bind(null, await answers());

class LogsController implements Controller<AskAction> {
  readonly #store: AskStore;
  readonly #run: Run;
  readonly #answers: Answers;
  #answered: Answered | null = null;
  /** The position at which the view has opened, until the reader does something. */
  #untouched: ModeOf<'logs'> | null = null;
  /** Whether the run's stopped servers begin as down. A link says for itself which are. */
  #marksDown = false;
  /** The search for the story of the logs. */
  #search: { readonly key: string; readonly stop: AbortController } | null = null;
  /** The run that plays an answer, and the view that the reader had before. */
  #played: { readonly session: Session | null; readonly view: View } | null = null;

  constructor(answers: Answers, store: AskStore, run: Run) {
    this.#store = store;
    this.#run = run;
    this.#answers = answers;
  }

  handle(action: Action | AskAction): void {
    if (action.type === 'askCommanded') this.#do(action.command);
    if (action.type !== 'logsAsked') return;
    this.#marksDown = true;
    const last = action.returns && this.#answered?.address.logs === action.logs ? this.#answered : null;
    if (last === null) this.#open(modeOf('logs', { logs: action.logs, ask: action.ask ?? null }));
    else {
      this.#leaveAnswer();
      this.#show(last);
    }
  }

  async restore({ mode }: StatedScene): Promise<Field<unknown>[]> {
    this.#leaveAnswer();
    this.#marksDown = false;
    return mode?.type === 'logs' ? this.#open(mode) : [];
  }

  link(): ModeLink | null {
    const { asking } = this.#store.state;
    return asking && { needsRun: isAboutRun(asking.address) };
  }

  /** A page may move the playhead of its element. */
  moved(): void {
    if (this.#untouched && isAboutRun(this.#untouched)) this.#open(this.#untouched);
  }

  leave(): void {
    if (this.#answered?.origin) return; // a finished search serves the way back to the question
    this.#search?.stop.abort();
    this.#search = null;
  }

  #open(position: ModeOf<'logs'>): Field<unknown>[] {
    const { session } = this.#run;
    if (session === null) return [];
    this.#played = null;
    this.#untouched = position;
    const { asking, missing } = atPosition(
      this.#withAnswerable(fromAddress(position, () => logsOf(session, this.#marksDown))),
      position,
    );
    this.#show(asking);
    return missing;
  }

  /** Returns from the run that plays an answer to the reader's own. */
  #leaveAnswer(): void {
    const played = this.#played;
    this.#played = null;
    if (played?.session !== this.#run.session) return;
    this.#run.retract('scenario');
    this.#store.apply({ type: 'viewChosen', view: played.view });
  }

  #withAnswerable(asking: Asking): Asking {
    if (asking.exercise === null) return asking;
    const prompts = answerable(
      asking.exercise.prompts,
      asking,
      this.#answers.outlook(questionOf(asking.asked)),
    );
    return { ...asking, exercise: exerciseOf(prompts) };
  }

  #do(command: AskCommand): void {
    const [session, answered] = [this.#run.session, this.#answered];
    if (session === null || answered === null) return;
    this.#untouched = null;
    if (command.type === 'shown') this.#play(command, answered);
    else if (command.type === 'runChosen')
      this.#show({ ...fromRun(logsOf(session, true)), puzzle: answered.puzzle });
    else this.#show(updateAsking(answered, command));
  }

  /** Winners and fates take microseconds, so they are never behind the logs. The story follows. */
  #show(asking: Asking): void {
    const question = questionOf(asking.asked);
    const key = JSON.stringify(question);
    const isSame = key === this.#search?.key;
    const outlook = this.#answers.outlook(question, asking.asked.down);
    const subject = subjectOf(asking, outlook);
    const entry = subject && subject.index > 0 ? this.#answers.entry(question, subject) : null;
    const origin = isSame ? (this.#answered?.origin ?? null) : null;
    this.#answered = { ...asking, address: addressOf(asking), outlook, entry, origin };
    if (!isSame) this.#searchOrigin(question, key);
    this.#store.apply({ type: 'logsAnswered', asking: this.#answered, mode: positionIn(this.#answered) });
  }

  #searchOrigin(question: LogsQuestion, key: string): void {
    this.#search?.stop.abort();
    const stop = new AbortController();
    this.#answers.origin(question, stop.signal).then(
      (origin) => {
        if (stop.signal.aborted || this.#answered === null) return;
        this.#answered = { ...this.#answered, origin };
        this.#store.apply({ type: 'logsAnswered', asking: this.#answered, mode: positionIn(this.#answered) });
      },
      (thrown) => {
        if (!stop.signal.aborted) this.#run.broke(thrown);
      },
    );
    this.#search = { key, stop };
  }

  #play({ what, reign }: AskCommand & { type: 'shown' }, { asked }: Answered): void {
    const { apply, state } = this.#store;
    const shown = this.#answers.show(questionOf(asked), what, asked.down);
    if (shown === null) {
      apply(problem({ type: 'answerTooLong' }));
      return;
    }
    const { names = [], logs } = asked;
    const text = names.length === logs.length ? withServerNames(shown.text, names) : shown.text;
    // The language refuses names such as S0, so the scene has to carry them.
    const refused = text === shown.text && tableNames(asked).names;
    this.#run.open(text);
    this.#run.seek(reign === undefined ? 0 : (shown.startsUs[reign] ?? 0));
    this.#played = { session: this.#run.session, view: state.scene.view };
    const mode = modeOf('play', {
      question: termsOf(asked),
      clientNames: refused ? Object.fromEntries(refused) : null,
    });
    apply({
      type: 'sceneChanged',
      changes: { mode, view: 'stage', editing: false, playing: !state.prefersStill },
    });
  }
}
