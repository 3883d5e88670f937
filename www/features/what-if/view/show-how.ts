// The buttons *Show how…* of a verdict. Finding their moves takes several replays, so that happens in slices after the panel is painted.

import { html, nothing } from 'lit-html';
import { labelOf, type Styled } from '../../../diagrams/appearance.ts';
import { showHow } from '../../../stage/moves/offers/show-how.ts';
import type { Move } from '../../../stage/moves/typed/kinds.ts';
import type { VerdictRow, WritesVerdict } from '../../figures/state/verdict.ts';
import { type CutStory, continuing, withMoves } from '../cut-story.ts';
import { logsAfter } from '../logs-after.ts';

const ENDINGS = [
  ['lost', 'Show how it is lost'],
  ['survives', 'Show how it survives'],
] as const;

export interface ShowHowActions {
  play(moves: readonly Move[], button: HTMLElement): void;
  /** Missing if there is no website to link to. */
  readonly askLogs: ((logs: string) => void) | undefined;
}

/** Of the verdict that an element shows now. */
export class ShowHowButtons {
  readonly #redraw: () => void;
  #verdict: WritesVerdict | null = null;
  /** For each row, the moves of each of `ENDINGS`. */
  #found = new Map<VerdictRow, (readonly Move[] | null)[]>();
  #logs: () => string = () => '';

  constructor(redraw: () => void) {
    this.#redraw = redraw;
  }

  /** A new verdict ends the search for the previous one. */
  prepare(verdict: WritesVerdict | null, cutOf: () => CutStory, moves: readonly Move[]): void {
    if (verdict === this.#verdict) return;
    this.#verdict = verdict;
    this.#found = new Map();
    this.#logs = () => logsAfter(withMoves(cutOf(), moves));
    const found = this.#found;
    const rows = verdict?.rows.filter(({ fate }) => fate === 'CanBeLost') ?? [];
    const search = this.#search(rows, cutOf, moves);
    const advance = () => {
      if (found === this.#found && !search.next().done) setTimeout(advance);
    };
    if (rows.length > 0) requestAnimationFrame(() => setTimeout(advance));
  }

  *#search(
    rows: readonly VerdictRow[],
    cutOf: () => CutStory,
    moves: readonly Move[],
  ): Generator<number, void, void> {
    const cut = cutOf();
    for (const row of rows) {
      const ways: (Move[] | null)[] = [];
      for (const [ending] of ENDINGS) ways.push(yield* showHow(continuing(cut, moves), row.write, ending));
      this.#found.set(row, ways);
      this.#redraw();
    }
  }

  /** Each ending reserves room for its button and for the fallback. Otherwise a late button could wrap, and shift the moves during a tap. */
  of(row: VerdictRow, ui: Styled, { play, askLogs }: ShowHowActions): unknown {
    if (row.fate !== 'CanBeLost') return nothing;
    const ways = this.#found.get(row);
    const button = (text: string, press: (event: Event) => void) =>
      html`<button type="button" class="variation-link" @click=${press}>${text}</button>`;
    const fallback = labelOf(ui, 'Open in Ask the logs');
    const slots = ENDINGS.map(([, key], i) => {
      const label = labelOf(ui, key);
      const moves = ways?.[i];
      let content: unknown = nothing;
      if (moves) content = button(label, ({ currentTarget }) => play(moves, currentTarget as HTMLElement));
      else if (askLogs && ways?.indexOf(null) === i) content = button(fallback, () => askLogs(this.#logs()));
      return html`<span data-label=${label} data-fallback=${fallback}>${content}</span>`;
    });
    return html`<span class="show-how" role="group" aria-label=${row.headline} aria-busy=${!ways}>${slots}</span>`;
  }
}
