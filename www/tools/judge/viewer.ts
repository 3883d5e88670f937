// Shows recordings in an element: the loop from an action over the new state to the next rendering. The page and the file that
// `raft judge --html` writes both use it, so it needs no engine.

import { html, nothing, render, type TemplateResult } from 'lit-html';
import { oncePerFrame } from '../../base/browser/once-per-frame.ts';
import { shortcutKey } from '../../base/browser/shortcut-key.ts';
import { keepTranslatable } from '../../base/browser/translation.ts';
import type { Size } from '../../diagrams/types.ts';
import type { Recordings } from '../../generated/recording.ts';
import { Clipboard } from '../../stage/panels/clipboard.ts';
import { Player } from '../../stage/shell/playback.ts';
import { type Continued, comparison } from './comparison.ts';
import { type Continuation, continuationOf } from './continuation.ts';
import { sentenceOf } from './explain.ts';
import { type Choice, choiceLabel, firstChoice } from './gravity.ts';
import { RunLanes } from './lanes.ts';
import { capital, named } from './parts.ts';
import { Replay } from './replay.ts';
import { type Action, initialState, type JudgeState, KEYS, update } from './state.ts';
import { recordingPage } from './view.ts';
import { faultAt, faultSentence } from './world.ts';

/** What differs between the page and the file. */
export interface ViewerHost {
  /** What stands at the end of the row with the title. */
  buttons(): TemplateResult;
  /** Runs a continuation, or says why that is not possible. */
  carryOn(replay: Replay, continuation: Continuation): Promise<Continued | string>;
  /** Reads the trace again with the answer to a question. `null` if the host does not have the trace. */
  readonly answer: ((answer: string) => void) | null;
}

interface Shown {
  readonly file: Recordings;
  readonly replay: Replay;
  readonly lanes: RunLanes;
  state: JudgeState;
}

/** What the viewer shows, as JSON. `run` and `finding` are indexes. */
export interface ViewerSnapshot extends Omit<JudgeState, 'finding'> {
  readonly run: number;
  readonly finding: number;
}

/** Real traces have bursts and long pauses. So for the player, each step takes one second. */
const STEP_US = 1_000_000;

export class Viewer {
  readonly element = document.createElement('div');
  readonly requestRender = oncePerFrame(() => this.#render());
  readonly #host: ViewerHost;
  readonly #choices: readonly Choice[];
  readonly #sizes = new Map<string, Size>([['page', { width: innerWidth, height: innerHeight }]]);
  readonly #measurer = new ResizeObserver((entries) => this.#resized(entries));
  readonly #clipboard = new Clipboard(this.requestRender);
  readonly #player = new Player({
    tick: (played) =>
      this.#dispatch({ type: 'ticked', atUs: this.#shown.replay.timeAfter(played / STEP_US) }),
    requestFrame: (callback) => requestAnimationFrame(callback),
    cancelFrame: (handle) => cancelAnimationFrame(handle),
  });
  #shown: Shown;
  #continued: Continued | string = '';
  #scrolledTo: Element | null = null;

  /** Opens the first failed test, or else the gravest run. The files have at least one run. */
  constructor(files: readonly Recordings[], host: ViewerHost) {
    this.#host = host;
    this.#choices = files.flatMap((file) => file.runs.map((run) => ({ file, run })));
    this.#shown = opened(firstChoice(this.#choices));
    this.element.className = 'root';
    window.addEventListener('keydown', this.#keyPressed);
    this.requestRender();
  }

  snapshot(): ViewerSnapshot {
    const { replay, state } = this.#shown;
    const run = this.#choices.findIndex((choice) => choice.run === replay.run);
    const finding = state.finding === null ? -1 : replay.run.findings.indexOf(state.finding);
    return { ...state, playing: false, run, finding };
  }

  /** Shows a snapshot of the same trace. */
  restore({ run, finding, ...state }: ViewerSnapshot): void {
    const choice = this.#choices[run];
    if (choice === undefined) return;
    if (choice.run !== this.#shown.replay.run) this.#shown = opened(choice);
    this.#shown.state = { ...state, finding: choice.run.findings[finding] ?? null };
    if (state.continues) void this.#continue();
    this.requestRender();
  }

  close(): void {
    window.removeEventListener('keydown', this.#keyPressed);
    this.#player.stop();
    this.#measurer.disconnect();
  }

  readonly #dispatch = (action: Action): void => {
    const { replay, state: before } = this.#shown;
    const state = update(replay, before, action);
    this.#shown.state = state;
    this.#player.follow(replay.progressAt(state.atUs) * STEP_US, state.playing, state.speed);
    if (state.listsMessages !== before.listsMessages || state.playing !== before.playing)
      this.#scrolledTo = null;
    if (state.continues && !before.continues) void this.#continue();
    this.requestRender();
  };

  async #continue(): Promise<void> {
    const {
      replay,
      state: { atUs },
    } = this.#shown;
    const continuation = continuationOf(replay, replay.stepAt(atUs));
    this.#continued = 'Starting the cluster…';
    const continued =
      typeof continuation === 'string' ? continuation : await this.#host.carryOn(replay, continuation);
    if (this.#shown.replay === replay && this.#shown.state.atUs === atUs) this.#continued = continued;
    this.requestRender();
  }

  #render(): void {
    const { replay, state } = this.#shown;
    const at = replay.stepAt(state.atUs);
    const props = {
      ...this.#shown,
      at,
      sizes: this.#sizes,
      dispatch: this.#dispatch,
      answer: this.#host.answer,
    };
    const compared = state.continues ? comparison(props, this.#continued, this.#clipboard) : null;
    const told = state.playing ? '' : named(props, toldAt(replay, state.atUs));
    render(
      html`${recordingPage(props, this.#bar(), compared)}<p class="visually-hidden" role="status">${told}</p>`,
      this.element,
    );
    keepTranslatable(this.element);
    for (const area of this.element.querySelectorAll('[data-area]')) this.#measurer.observe(area);
    this.#scrollLines();
  }

  #bar(): TemplateResult {
    const { file, replay } = this.#shown;
    const choose = (event: Event) => {
      this.#player.stop();
      this.#shown = opened(this.#choices[(event.target as HTMLSelectElement).selectedIndex] as Choice);
      this.requestRender();
    };
    const isOneFile = this.#choices.every((choice) => choice.file === file);
    const option = (choice: Choice, i: number) => {
      const name = choice.run.failedTest?.test ?? choice.run.name ?? `run ${i + 1}`;
      return html`<option .selected=${choice.run === replay.run}>${choiceLabel(choice, isOneFile ? name : `${choice.file.file}: ${name}`)}</option>`;
    };
    return html`<h1>${file.file}${this.#choices.length === 1 && replay.run.name ? `: ${replay.run.name}` : ''}</h1>
      ${this.#choices.length === 1 ? nothing : html`<select class="picker" aria-label="Run" @change=${choose}>${this.#choices.map(option)}</select>`}
      <span class="spring"></span>${this.#host.buttons()}`;
  }

  /** Scrolls the list to the current line, but only once, so that the reader can scroll away. */
  #scrollLines(): void {
    const row = this.element.querySelector<HTMLElement>('.event.current');
    const box = row?.closest('.events');
    if (row && box && row !== this.#scrolledTo)
      box.scrollTop = row.offsetTop - Math.max(0, box.clientHeight - row.offsetHeight) * 0.7;
    this.#scrolledTo = row;
  }

  #resized(entries: readonly ResizeObserverEntry[]): void {
    for (const { target, contentRect } of entries) {
      const name = (target as HTMLElement).dataset.area ?? '';
      const [width, height] = [Math.floor(contentRect.width), Math.floor(contentRect.height)];
      const known = this.#sizes.get(name);
      if (!target.isConnected) this.#measurer.unobserve(target);
      else if (width > 0 && (known?.width !== width || known.height !== height)) {
        this.#sizes.set(name, { width, height });
        this.#scrolledTo = null;
        this.requestRender();
      }
    }
  }

  readonly #keyPressed = (event: KeyboardEvent): void => {
    const action = KEYS[shortcutKey(event)];
    if (!action || event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
    const [target] = event.composedPath();
    const takesKey = event.key === ' ' ? 'select, input, button, [role=button]' : 'select';
    if (target instanceof Element && target.closest(takesKey)) return;
    event.preventDefault();
    this.#dispatch(action);
  };
}

/** The last thing that has happened, for a screen reader. */
function toldAt(replay: Replay, atUs: number): string {
  const [at, fault] = [replay.stepAt(atUs), faultAt(replay, atUs)];
  if (fault && fault.atUs > replay.timeOf(at)) return faultSentence(fault);
  return at < 0 ? '' : `${capital(replay.place(at))}: ${sentenceOf(replay, at)}`;
}

function opened({ file, run }: Choice): Shown {
  const replay = new Replay(run);
  return { file, replay, lanes: new RunLanes(replay), state: initialState(replay) };
}
