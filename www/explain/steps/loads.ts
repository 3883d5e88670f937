// Tells the requests of a continuous load from those that somebody asked for one by one. The trace does not, but the scenario does.

/** A line of a scenario in its canonical form that starts or stops a load, or gives a client one operation. */
const CLIENT_COMMAND = /^@(\d+)(ms|us) +(load )?(C\d) (\w+)/gm;

export class Loads {
  readonly #commands: readonly RegExpExecArray[];
  /** The number of commands whose time has come. */
  #passed = 0;
  /** For each client with a load: how many single operations it has not begun yet. */
  readonly #waiting = new Map<string, number>();

  constructor(text: string) {
    this.#commands = [...text.matchAll(CLIENT_COMMAND)];
  }

  /** Whether the request that this client begins now belongs to a load. Must be asked once for each request, in the order of time. */
  claims(client: string, atUs: number): boolean {
    this.#passTo(atUs);
    const waiting = this.#waiting.get(client);
    if (waiting) this.#waiting.set(client, waiting - 1);
    return waiting === 0;
  }

  #passTo(atUs: number): void {
    for (; this.#passed < this.#commands.length; this.#passed += 1) {
      const [, digits, unit, load, client = '', what] = this.#commands[this.#passed] ?? [];
      if (Number(digits) * (unit === 'ms' ? 1000 : 1) > atUs) return;
      const waiting = this.#waiting.get(client);
      if (what === 'stop') this.#waiting.delete(client);
      else if (load) this.#waiting.set(client, waiting ?? 0);
      else if (waiting !== undefined) this.#waiting.set(client, waiting + 1);
    }
  }
}
