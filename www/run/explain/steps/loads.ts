// Tells the requests of a continuous load from those that somebody asked for one by one. The trace does not, but the scenario does.

import type { Scenario } from '../../../generated/engine.ts';

export class Loads {
  readonly #script: Scenario['script'];
  /** The number of commands whose time has come. */
  #passed = 0;
  /** For each client with a load: how many single operations it has not begun yet. */
  readonly #waiting = new Map<string, number>();

  constructor({ script }: Scenario) {
    this.#script = script;
  }

  /** Whether the request that this client begins now belongs to a load. Must be asked once for each request, in the order of time. */
  claims(client: string, atUs: number): boolean {
    this.#passTo(atUs);
    const waiting = this.#waiting.get(client);
    if (waiting) this.#waiting.set(client, waiting - 1);
    return waiting === 0;
  }

  #passTo(atUs: number): void {
    for (
      let next = this.#script[this.#passed];
      next && next.atUs <= atUs;
      next = this.#script[++this.#passed]
    ) {
      const { command } = next;
      if (!('client' in command)) continue;
      const waiting = this.#waiting.get(command.client);
      if (command.type === 'stopLoad') this.#waiting.delete(command.client);
      else if (command.type === 'load') this.#waiting.set(command.client, waiting ?? 0);
      else if (waiting !== undefined) this.#waiting.set(command.client, waiting + 1);
    }
  }
}
