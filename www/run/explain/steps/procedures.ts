// Tells that a `join` or `retire` has to wait. It leaves no event then, and the user's click would seem to be lost.

import type { TimedCommand } from '../../../generated/engine.ts';
import { narrated } from '../caption.ts';
import { mentions } from '../claims.ts';
import { named, phraseOf } from '../phrases.ts';
import type { NarrationWriter } from './narration.ts';

export class Procedures {
  readonly #narration: NarrationWriter;
  readonly #untold: TimedCommand[];

  constructor(narration: NarrationWriter, fromUs: number) {
    this.#narration = narration;
    const script = narration.script.isOpen ? narration.lookup.scenario().script : [];
    this.#untold = script.filter(
      ({ atUs, latestUs, command }) => command.type === 'procedure' && atUs > fromUs && atUs === latestUs,
    );
  }

  /** The narration has read all events up to this time. `seq` is the last of them. */
  tellUntil(untilUs: number, seq: number): void {
    for (let line = this.#untold[0]; line && line.atUs <= untilUs; line = this.#untold[0]) {
      this.#untold.shift();
      const { atUs, command } = line;
      if (command.type !== 'procedure' || this.#narration.steps.at(-1)?.atUs === atUs) continue;
      const { kind, server } = command.procedure;
      if (server === null || server === 'leader') continue;
      const said = narrated(
        phraseOf(
          kind === 'join'
            ? 'adding # waits until the cluster is ready for it'
            : 'removing # waits until the cluster is ready for it',
          named(server),
        ),
      );
      this.#narration.tell({ seq, atUs }, 'incident', [server], () => ({
        ...said,
        claims: [mentions(server)],
      }));
    }
  }
}
