// Keeps the page's address a link to the current run, and gives each place an entry in the browser's history: a scenario, the stage or the
// workbench, the list of lessons, a lesson, a question about logs.

import { LinkMaker, type LinkNotes } from '../../scenario/links.ts';
import { query } from '../../shell/address.ts';
import { PageHistory } from '../../shell/history.ts';
import { type Action, CLOSE_QUESTION } from '../../state/actions.ts';
import type { LogsAddress } from '../../state/ask/asking.ts';
import { isAboutRun, logsQuery } from '../../state/ask/query.ts';
import { LinkOpener, linkedText, notesOf, type PermalinkHost } from './link-opener.ts';

/** The shortest time between two updates of an entry. */
const PAUSE_MS = 1000;

/** What an entry of the history stands for. */
interface Place {
  /** Entries with the same number show the same run. So *Back* from the workbench to the stage keeps the reader's commands. */
  readonly run: number | null;
  readonly lesson: string | null;
  readonly showsLessons: boolean;
  readonly isOnStage: boolean;
  readonly asks: boolean;
}

/** All that an entry is made from. */
interface Snapshot {
  readonly place: Place;
  readonly text: () => string;
  readonly notes: LinkNotes;
  readonly question: LogsAddress | null;
}

const isSame = (a: Place | null, b: Place): boolean => JSON.stringify(a) === JSON.stringify(b);

export class Places {
  readonly #host: PermalinkHost;
  readonly #opener: LinkOpener;
  readonly #links: LinkMaker;
  readonly #history = new PageHistory<Place>('play');
  #run = Math.random();
  /** The page after its last action. `null` until the address follows the page. */
  #last: Snapshot | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Entries are written in order, although a long link takes time. */
  #writing: Promise<void> = Promise.resolve();
  /** Counts the moves through the history. A link that was begun before a move belongs to another entry. */
  #arrivals = 0;
  #isArriving = false;

  constructor(host: PermalinkHost) {
    this.#host = host;
    this.#opener = new LinkOpener(host);
    this.#links = new LinkMaker(host.engine);
  }

  /** Opens a link. Returns whether the page stays paused at the time in the link. */
  open(link: string): Promise<boolean> {
    return this.#opener.open(link);
  }

  /** Starts to follow *Back*, *Forward* and changes of the address. */
  listen(): void {
    this.#run = this.#history.state?.run ?? this.#run; // after a reload
    this.#history.listen(() => void this.#arrive());
  }

  /** Starts to update the address. */
  follow(): void {
    if (this.#last !== null) return;
    this.#last = this.#snapshot();
    if (this.#last !== null && location.hash === '') this.#write(this.#last, 'replace');
    else this.#updateSoon();
  }

  /** Called after every action. */
  did(action: Action): void {
    if (this.#isArriving) return;
    if (action.type === 'scenarioOpened' && action.written !== null && !action.typed)
      this.#run = Math.random();
    const isPlayback =
      this.#host.state().playing && (action.type === 'playheadMoved' || action.type === 'ticked');
    const before = this.#last;
    const now = before === null || isPlayback ? null : this.#snapshot();
    if (before === null || now === null) return;
    this.#last = now;
    if (!isSame(before.place, now.place)) {
      if (this.#timer !== undefined) this.#write(before, 'replace');
      this.#write(now, 'push');
    }
    this.#updateSoon();
  }

  /** Writes the entry at once, with the moment that the reader leaves. */
  leave(): Promise<void> {
    const now = this.#snapshot();
    const { playing, atUs } = this.#host.state();
    const moment = playing ? { at: `${atUs / 1000}ms`, play: '1' } : {};
    this.#wait();
    if (now !== null) this.#write({ ...now, notes: { ...now.notes, ...moment } }, 'replace');
    return this.#writing;
  }

  /** `null` while the page has no run, shows the errors of a text, or loads a question. */
  #snapshot(): Snapshot | null {
    const state = this.#host.state();
    const session = this.#host.session();
    if (session === null || state.errors.length > 0) return null;
    const { overlay, soloView, logsView, asking } = state;
    const asks = logsView === 'open';
    if (asks && asking === null) return null;
    const lesson = asks ? null : state.lesson;
    const run = lesson === null ? this.#run : null;
    const place = {
      run,
      lesson,
      showsLessons: overlay === 'lessons',
      isOnStage: asks || soloView === 'stage',
      asks,
    };
    const question = asks ? (asking?.address ?? null) : null;
    return { place, question, text: linkedText(session, state), notes: notesOf(state, session.text()) };
  }

  #wait(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #updateSoon(): void {
    this.#timer ??= setTimeout(() => void this.#update(), PAUSE_MS);
  }

  /** Updates the current entry. The link of a paused run gets its fingerprint. */
  async #update(): Promise<void> {
    const [last, timer] = [this.#last, this.#timer];
    if (last === null) return;
    const isPaused = !this.#host.state().playing && last.place.lesson === null;
    // A run that was stopped has no fingerprint.
    if (isPaused && this.#host.session()?.frame(1, 0).limit === null)
      await this.#links.make(last.text(), last.notes, true);
    if (this.#timer !== timer) return;
    this.#wait();
    if (this.#last !== last) this.#updateSoon();
    else if (this.#snapshot() !== null) this.#write(last, 'replace');
  }

  #write({ place, question, text, notes }: Snapshot, how: 'push' | 'replace'): void {
    const arrivals = this.#arrivals;
    const making =
      place.lesson === null && (!question || isAboutRun(question))
        ? this.#links.make(text(), notes, false)
        : '';
    this.#writing = this.#writing.then(async () => {
      const link = await making;
      if (arrivals !== this.#arrivals || !this.#history.isCurrent) return;
      const address = addressOf(place, question, link ?? ''); // a run that is too long has no link
      const isWritten =
        address === location.pathname + location.search + location.hash && isSame(this.#history.state, place);
      if (!isWritten) this.#history[how](address, place);
    });
  }

  /** Shows what the current entry stands for. */
  async #arrive(): Promise<void> {
    const { dispatch, state } = this.#host;
    const [place, link] = [this.#history.state, location.hash.slice(1)];
    if (place === null && link === '') {
      if (query().size > 0) location.reload(); // the parameters of the address say what to open
      return;
    }
    const arrivals = ++this.#arrivals;
    const lesson = place?.lesson ?? null;
    this.#wait();
    this.#isArriving = true;
    dispatch({ type: 'overlayClosed' });
    if (lesson !== state().lesson)
      dispatch({
        type: 'lessonCommanded',
        command: lesson === null ? { type: 'leave' } : { type: 'open', name: lesson },
      });
    if (lesson === null && place?.run !== this.#run) {
      await this.#opener.open(link);
      if (arrivals !== this.#arrivals) return;
      this.#run = place?.run ?? Math.random();
    }
    if (place !== null && place.isOnStage !== (state().soloView === 'stage'))
      dispatch({ type: 'viewChosen', view: place.isOnStage ? 'stage' : null });
    const [logs, ask] = [query().get('logs'), query().get('ask')];
    if (logs !== null) dispatch({ type: 'logsAsked', logs, ask, returns: true });
    else if (state().logsView === 'open') dispatch(CLOSE_QUESTION);
    if (place?.showsLessons) dispatch({ type: 'lessonsToggled' });
    this.#isArriving = false;
    this.#last = this.#snapshot() ?? this.#last;
    this.#updateSoon();
  }
}

/** A lesson has its name in the address, a question its logs, and any other run its link. */
function addressOf({ lesson, showsLessons }: Place, question: LogsAddress | null, link: string): string {
  const parameters = query();
  for (const name of ['scenario', 'lesson', 'edit', 'logs', 'ask']) parameters.delete(name);
  if (lesson !== null || showsLessons) parameters.set('lesson', lesson ?? '');
  const parts = [`${parameters}`.replace(/\blesson=$/, 'lesson'), question && logsQuery(question)];
  const search = parts.filter(Boolean).join('&');
  return `${location.pathname}${search && `?${search}`}${link && `#${link}`}`;
}
