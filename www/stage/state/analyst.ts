// Decides when the stage asks the engine for a new analysis.
//
// A paused stage always shows the analysis of its playhead. While it plays, lines that have changed stay long enough not to flicker.
// Real time is converted to simulated time by the speed of playback, so nothing here needs a clock or a timer.

import type { SessionView } from '../../base/engine/engine.ts';
import type { Styled } from '../../diagrams/appearance.ts';
import type { Analysis } from '../../generated/analysis.ts';
import { type Frame, ONE_BY_ONE } from '../../generated/engine.ts';
import type { AnalysisLine } from '../../run/explain/analysis/line.ts';
import { isAllWell, stageLines } from '../../run/explain/analysis/lines.ts';
import type { Scene } from '../scene/scene.ts';
import { speedAt } from '../scene/speed.ts';
import type { NarrationView } from './narration.ts';
import { advance } from './pace.ts';

/** The part of the view model that says what is on screen. */
interface Shown {
  readonly frame: Frame;
  readonly narration: NarrationView | null;
  readonly scenarioRevision: number;
  readonly ui: Styled;
}

export interface ShownAnalysis {
  readonly facts: Analysis;
  /** The array keeps its identity for as long as the facts stay the same. */
  readonly lines: readonly AnalysisLine[];
  /** The time at which the stage must ask again, even if no event happens. */
  readonly untilUs: number;
}

/** In real time. */
const HOLD_SECONDS = 0.5;
/** If a hold lasts this long, or the cluster is large, most frames have events. Then a hold follows every analysis, which saves most of them. */
const FAST_HOLD_US = 100_000;

export class Analyst {
  readonly #session: SessionView;
  /** What was analysed last. Another `run` has other commands or names. During playback, the trials may be those of an earlier moment. */
  #position = { run: '', seq: -1, atUs: 0, isExact: true };
  #latest: (Pick<ShownAnalysis, 'facts' | 'lines'> & { readonly json: string }) | null = null;
  #heldSinceUs = 0;

  constructor(session: SessionView) {
    this.#session = session;
  }

  /** `null` if the servers do not run the built-in Raft. */
  at(
    { frame, narration, scenarioRevision, ui }: Shown,
    { playing, speed, analysis }: Scene,
  ): ShownAnalysis | null {
    const { seq, atUs } = frame;
    const after = (fromUs: number, seconds: number) =>
      speed === null && narration
        ? advance(narration.pace, fromUs, seconds)
        : fromUs + seconds * 1e6 * speedAt(speed);
    const last = this.#position;
    const run = `${frame.branch} ${scenarioRevision} ${[...(ui.names ?? [])]}`;
    const playsOn = playing && run === last.run && atUs >= last.atUs;
    const hasMoved =
      run !== last.run || seq !== last.seq || (!playsOn && (atUs !== last.atUs || !last.isExact));
    const heldUntilUs = after(this.#heldSinceUs, HOLD_SECONDS);

    let untilUs = Infinity;
    if (hasMoved && playsOn && atUs < heldUntilUs) untilUs = heldUntilUs;
    else if (hasMoved) {
      if (run !== last.run) this.#latest = null;
      const before = this.#latest?.lines ?? [];
      const lines = this.#analyse(ui, playsOn);
      // A hold can cost a rendering, so lines that are folded away start none.
      const isFolded = analysis !== 'all' && isAllWell([...before, ...lines]);
      const hasChanged = (isFolded ? lines.slice(0, 1) : lines).some(
        ({ text }, i) => text !== before[i]?.text,
      );
      const isBusy = after(atUs, HOLD_SECONDS) - atUs >= FAST_HOLD_US || frame.servers.length > ONE_BY_ONE;
      if (hasChanged || isBusy || !playsOn) this.#heldSinceUs = atUs;
      this.#position = { run, seq, atUs, isExact: !playsOn };
    }
    if (this.#latest === null) return null;
    const { facts, lines } = this.#latest;
    return { facts, lines, untilUs };
  }

  /** Most events change nothing, and then the lines are not worded again. */
  #analyse({ names, translations }: Styled, playsOn: boolean): readonly AnalysisLine[] {
    const facts = playsOn ? this.#session.analysisWhilePlaying() : this.#session.analysis();
    const json = JSON.stringify(facts);
    if (json !== this.#latest?.json)
      this.#latest = facts && { facts, json, lines: stageLines(facts, { names, labels: translations }) };
    return this.#latest?.lines ?? [];
  }
}
