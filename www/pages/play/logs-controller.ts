// Keeps the answers of *Ask the logs* up to date with its logs, and plays them on the stage.

import type { Session } from '../../engine/engine.ts';
import { type Answers, answers } from '../../engine/outlook.ts';
import type { AskedLogs } from '../../explain/logs/table.ts';
import type { LogsQuestion, Origin } from '../../generated/outlook.ts';
import type { Action } from '../../state/actions.ts';
import type { Answered, AskCommand, Asking, LogsAddress } from '../../state/ask/asking.ts';
import { answerable, subjectOf } from '../../state/ask/exercise.ts';
import { isAboutRun, logsQuery } from '../../state/ask/query.ts';
import { addressOf, exerciseOf, fromAddress, fromRun } from '../../state/ask/start.ts';
import { updateAsking } from '../../state/ask/update.ts';
import type { View } from '../../state/layout.ts';
import type { State } from '../../state/state.ts';

const TOO_LONG = 'This takes more steps than a scenario can have, so it cannot be played.';
const NOT_SAVED = 'The picture could not be made. Are you offline?';

export interface AskHost {
  session(): Session | null;
  state(): State;
  dispatch(action: Action): void;
  /** Returns to the run before the current one, as the reader left it. */
  leaveRun(): void;
  broke(thrown: unknown): void;
}

const questionOf = ({ logs, learners, term }: AskedLogs): LogsQuestion => ({ logs, learners, term });

/** Loads what finds the answers. */
export const askRunner = async (host: AskHost): Promise<AskRunner> => new AskRunner(host, await answers());

export class AskRunner {
  readonly #host: AskHost;
  readonly #answers: Answers;
  #answered: Answered | null = null;
  /** The address at which the view has opened, until the reader does something. */
  #untouched: LogsAddress | null = null;
  /** The search for the story of the logs. */
  #search: {
    readonly key: string;
    readonly stop: AbortController;
    readonly found: Promise<Origin | null>;
  } | null = null;
  /** The run that plays an answer, and the view that the reader had before. */
  #played: { readonly session: Session | null; readonly view: View | null } | null = null;

  constructor(host: AskHost, answers: Answers) {
    this.#host = host;
    this.#answers = answers;
  }

  did(action: Action): void {
    if (action.type === 'logsAsked')
      this.#open({ logs: action.logs, ask: action.ask ?? null }, action.returns);
    else if (action.type === 'askCommanded') this.#do(action.command);
    else if (action.type === 'playheadMoved') this.#followRun();
    else if (action.type === 'logsViewChanged' && action.view === 'closed') this.#stopSearch();
  }

  #open(address: LogsAddress, returns = false): void {
    const [session, last, played] = [this.#host.session(), this.#answered, this.#played];
    if (session === null) return;
    this.#played = null;
    if (!returns || last === null || logsQuery(last.address) !== logsQuery(address)) {
      this.#untouched = address;
      this.#show(this.#withAnswerable(fromAddress(address, () => session.diskLogs())));
      return;
    }
    if (played?.session === session) {
      this.#host.leaveRun();
      this.#host.dispatch({ type: 'viewChosen', view: played.view });
    }
    this.#show(last);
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
    const [session, answered] = [this.#host.session(), this.#answered];
    if (session === null || answered === null) return;
    this.#untouched = null;
    if (command.type === 'shown') this.#play(command, answered);
    else if (command.type === 'pictureSaved') void this.#save(command, answered);
    else if (command.type === 'runChosen')
      this.#show({ ...fromRun(session.diskLogs()), puzzle: answered.puzzle });
    else this.#show(updateAsking(answered, command));
  }

  /** A link may take a while to reach its moment, and a page may move the playhead of its element. */
  #followRun(): void {
    if (this.#untouched && isAboutRun(this.#untouched) && this.#host.state().logsView === 'open')
      this.#open(this.#untouched);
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
    this.#host.dispatch({ type: 'logsAnswered', asking: this.#answered });
  }

  #searchOrigin(question: LogsQuestion, key: string): void {
    this.#stopSearch();
    const stop = new AbortController();
    const found = this.#answers.origin(question, stop.signal).then(
      (origin) => {
        if (stop.signal.aborted || this.#answered === null) return null;
        this.#answered = { ...this.#answered, origin };
        this.#host.dispatch({ type: 'logsAnswered', asking: this.#answered });
        return origin;
      },
      (thrown) => {
        if (!stop.signal.aborted) this.#host.broke(thrown);
        return null;
      },
    );
    this.#search = { key, stop, found };
  }

  #stopSearch(): void {
    this.#search?.stop.abort();
    this.#search = null;
  }

  #play({ what, reign }: AskCommand & { type: 'shown' }, { asked }: Answered): void {
    const { dispatch, session, state } = this.#host;
    const shown = this.#answers.show(questionOf(asked), what, asked.down);
    if (shown === null) {
      dispatch({ type: 'commandRefused', message: TOO_LONG });
      return;
    }
    const { soloView: view, lesson, prefersStill } = state();
    if (lesson !== null) dispatch({ type: 'lessonCommanded', command: { type: 'leave' } });
    dispatch({ type: 'viewChosen', view: 'stage' });
    dispatch({ type: 'scenarioApplied', text: shown.text });
    this.#played = { session: session(), view };
    dispatch({ type: 'logsViewChanged', view: 'left' });
    const atUs = reign === undefined ? 0 : (shown.startsUs[reign] ?? 0);
    dispatch({ type: 'stepChosen', atUs, playing: !prefersStill });
  }

  async #save({ format, ask }: AskCommand & { type: 'pictureSaved' }, answered: Answered): Promise<void> {
    const tell = (value: string) => this.#host.dispatch({ type: 'fieldEdited', name: 'exported', value });
    try {
      const [{ questionFile }, { saveExport }, origin] = await Promise.all([
        import('../../export/question.ts'),
        import('../../export/export.ts'),
        ask === null ? this.#search?.found : null,
      ]);
      await saveExport(questionFile({ ...answered, origin: origin ?? null }, format, ask), null, tell);
    } catch {
      tell(NOT_SAVED);
    }
  }
}
