// Keeps the page's URL a link to what it shows, and gives each place an entry in the browser's history: a scenario, the stage or the
// workbench, the list of lessons, a lesson, a question about logs, a figure.

import { LinkMaker } from '../../scenario/links.ts';
import { ALL_FIELDS, type ModeName, writeScene } from '../../scene/scene.ts';
import { screenOf } from '../../scene/screen.ts';
import { joinUrl, queryOf, type SceneLink, splitUrl, type UrlParts, urlOf } from '../../scene/url.ts';
import { query } from '../../shell/address.ts';
import { PageHistory } from '../../shell/history.ts';
import { keepAcrossReload } from '../../shell/reload.ts';
import type { Action, Report } from '../../state/actions.ts';
import type { Store } from '../run/store.ts';
import type { Effects } from './effects.ts';

/** The shortest time between two updates of an entry. */
const PAUSE_MS = 1000;

/** What an entry of the history stands for. */
interface Place {
  /** Entries with the same number show the same run. So *Back* from the workbench to the stage keeps the reader's commands. */
  readonly run: number | null;
  readonly mode: ModeName;
  readonly lesson: string | null;
  readonly showsLessons: boolean;
  readonly isOnStage: boolean;
}

/** An entry also keeps the text of its figure, because a URL has no comments. */
interface Entry extends Place {
  readonly figure?: { readonly text: string };
}

interface Snapshot {
  readonly place: Place;
  readonly figure: string | null;
  readonly link: () => SceneLink;
}

const isSame = (a: object | null, b: object | null): boolean => JSON.stringify(a) === JSON.stringify(b);

export class Places {
  /** What the page showed before a reload. Its URL lags behind, and a very long run has none. */
  readonly beforeReload: UrlParts | null;
  readonly #store: Store;
  readonly #effects: Effects;
  readonly #links: LinkMaker;
  readonly #history = new PageHistory<Entry>('play');
  #run: number;
  #follows = false;
  /** The page after its last action. `null` until the current entry has opened. */
  #last: Snapshot | null = null;
  #isDue = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Entries are written in order, although a long link takes time. */
  #writing: Promise<void> = Promise.resolve();
  /** Counts the moves through the history. A link that was begun before a move belongs to another entry. */
  #arrivals = 0;

  /** Follows *Back*, *Forward* and changes of the URL. */
  constructor(store: Store, effects: Effects) {
    this.#store = store;
    this.#effects = effects;
    this.#links = new LinkMaker(effects.run.engine);
    this.#run = this.#history.state?.run ?? Math.random(); // a reload keeps it
    this.#history.listen(() => this.#arrive());
    store.subscribe((change) => this.#changed(change));
    this.beforeReload = keepAcrossReload(import.meta.url, () => this.#immediateUrl());
  }

  /** The figure of the current entry. */
  get savedFigure(): string | null {
    return this.#history.state?.figure?.text ?? null;
  }

  /** Starts to update the URL. */
  follow(): void {
    if (this.#follows) return;
    this.#follows = true;
    this.#record();
  }

  /** Writes the entry at once, with the moment that the reader leaves. */
  leave(): Promise<void> {
    const now = this.#snapshot();
    this.#wait();
    if (now !== null) this.#write(now, 'replace');
    return this.#writing;
  }

  #changed(change: Action | Report): void {
    const isNewRun =
      change.type === 'scenarioOpened' && change.written !== null && !change.typed && !change.isSequel;
    if (change.type === 'figurePasted' || (isNewRun && !this.#effects.opener.isBusy))
      this.#run = Math.random();
    const isPlayback =
      this.#store.state.scene.playing && (change.type === 'playheadMoved' || change.type === 'ticked');
    if (!this.#follows || isPlayback || this.#isDue) return;
    this.#isDue = true;
    queueMicrotask(() => this.#record());
  }

  #record(): void {
    this.#isDue = false;
    const [before, now] = [this.#last, this.#snapshot()];
    if (now === null) return;
    this.#last = now;
    if (before === null && location.hash === '') this.#write(now, 'replace');
    else if (before !== null && !isSame(before.place, now.place)) {
      if (this.#timer !== undefined) this.#write(before, 'replace');
      this.#write(now, 'push');
    }
    this.#updateSoon();
  }

  /** `null` while the page loads something, or shows the errors of a text. */
  #snapshot(): Snapshot | null {
    const { state } = this.#store;
    const { scene, errors, figureText } = state;
    const { mode, overlay, view } = scene;
    const link = errors.length > 0 ? null : this.#effects.link();
    const place = {
      run: mode.type === 'lesson' ? null : this.#run,
      mode: mode.type,
      lesson: mode.type === 'lesson' ? mode.name : null,
      showsLessons: overlay === 'lessons',
      isOnStage: view === 'stage',
    };
    return link && { place, figure: figureText, link };
  }

  #wait(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #updateSoon(): void {
    this.#timer ??= setTimeout(() => void this.#update(), PAUSE_MS);
  }

  /** Updates the current entry. The link of a paused run gets its fingerprint, unless a limit has stopped the run. */
  async #update(): Promise<void> {
    const [last, timer] = [this.#last, this.#timer];
    if (last === null) return;
    if (!this.#store.state.scene.playing && this.#effects.run.session?.frame(1, 0).limit === null)
      await urlOf(last.link(), this.#links, true);
    if (this.#timer !== timer) return;
    this.#wait();
    if (this.#last !== last) this.#updateSoon();
    else if (this.#snapshot() !== null) this.#write(last, 'replace');
  }

  #write({ place, figure, link }: Snapshot, how: 'push' | 'replace'): void {
    const entry: Entry = { ...place, ...(figure && { figure: { text: figure } }) };
    const arrivals = this.#arrivals;
    const write = async () => {
      const url = await urlOf(link(), this.#links, false);
      if (arrivals !== this.#arrivals || !this.#history.isCurrent) return;
      const address = addressOf(url ?? { query: '', fragment: '' }, place); // a run that is too long has no link
      const isWritten =
        address === location.pathname + location.search + location.hash && isSame(this.#history.state, entry);
      if (!isWritten) this.#history[how](address, entry);
    };
    this.#writing = this.#writing.then(write).catch(console.warn); // a failure must not end later updates
  }

  #immediateUrl(): UrlParts | null {
    const link = this.#follows && this.#history.isCurrent ? this.#snapshot()?.link() : undefined;
    if (link === undefined) return null;
    return {
      query: queryOf(writeScene(link.scene)),
      fragment: link.run ? this.#links.uncompressed(link.run) : '',
    };
  }

  /** Shows what the current entry stands for. */
  #arrive(): void {
    const { state, apply } = this.#store;
    const place = this.#history.state;
    // A pasted link changes only the fragment, and leaves the lesson.
    const isPasted = place === null && location.hash !== '' && query().has('lesson');
    const url = splitUrl(isPasted ? location.hash : location.search + location.hash);
    if (place === null && url.query === '' && url.fragment === '') return;
    const hasOwnRun = state.scene.mode.type === 'lesson' || state.scene.mode.type === 'figure';
    const isSameRun = place?.run === this.#run && place.mode === 'play' && !hasOwnRun;
    this.#arrivals += 1;
    this.#wait();
    this.#last = null;
    this.#follows = true;
    if (isSameRun) {
      if (state.scene.mode.type === 'logs') apply({ type: 'modeLeft' });
      if (place.isOnStage !== screenOf(state).isOnStage)
        apply({ type: 'viewChosen', view: place.isOnStage ? 'stage' : 'workbench' });
      apply({ type: 'sceneChanged', changes: { overlay: place.showsLessons ? 'lessons' : null } });
      return;
    }
    // A question about the run that is still open needs no new one.
    const keepsRun = place?.run === this.#run && place.mode === 'logs';
    this.#run = place?.run ?? Math.random();
    void this.#effects.opener.open({
      url: keepsRun ? { ...url, fragment: '' } : url,
      kept: { playing: state.scene.playing },
      figure: this.savedFigure,
    });
  }
}

/** Keeps the parameters that are not the playground's. The bar knows the list of lessons as `?lesson`. */
function addressOf(url: UrlParts, { mode, showsLessons }: Place): string {
  const others = query();
  for (const { name } of [{ name: 'scenario' }, ...ALL_FIELDS]) others.delete(name);
  const parts = [others.toString(), mode === 'play' && showsLessons ? 'lesson' : url.query];
  return joinUrl(location.pathname, { ...url, query: parts.filter(Boolean).join('&') });
}
