// The element <raft-own-run>: a cluster that runs the reader's program. Its event `moved` tells the page around it which moment it shows.

import { RaftPlayground } from '../../app/element.ts';
import type { State } from '../../stage/state/state.ts';
import type { ViewModel } from '../../stage/state/view-model.ts';
import { sheetOf } from '../../stage/style/sheets.ts';
import type { Shown } from './page-view.ts';
import sheet from './program-cluster.css?inline';

export class ProgramCluster extends RaftPlayground {
  protected override readonly guest = true;
  /** The playhead. */
  atUs = 0;
  #shown: Shown | null = null;
  #seq = -1;
  #playing = false;

  constructor() {
    super();
    // The sheets are shared with other playgrounds, so this is a new list.
    if (this.shadowRoot)
      this.shadowRoot.adoptedStyleSheets = [...this.shadowRoot.adoptedStyleSheets, sheetOf(sheet)];
  }

  set run(shown: Shown) {
    if (shown === this.#shown) return;
    const isFirst = this.#shown === null;
    this.#shown = shown;
    if (isFirst)
      this.textContent = shown.text; // the scenario that opens first
    else this.ready().then(() => this.#follow(shown), console.error);
    if (isFirst) this.ready().then(() => this.#begin(shown), console.error);
  }

  #follow(shown: Shown): void {
    if (shown !== this.#shown) return;
    this.act({ type: 'scenarioApplied', text: shown.text, isDraft: true });
    this.#begin(shown);
  }

  #begin({ atUs, plays }: Shown): void {
    this.act({ type: 'scrubbed', atUs });
    if (plays && !matchMedia('(prefers-reduced-motion: reduce)').matches) this.act({ type: 'playToggled' });
  }

  protected override shown({ frame: { seq, atUs } }: ViewModel, { scene: { playing } }: State): void {
    this.atUs = atUs;
    if (seq === this.#seq && playing === this.#playing) return;
    this.#seq = seq;
    this.#playing = playing;
    this.dispatchEvent(new CustomEvent<number>('moved', { detail: seq }));
  }
}
