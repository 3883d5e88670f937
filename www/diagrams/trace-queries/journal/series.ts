// Values in the order of time. Finding a moment or a period costs the same however long the run is.

/** Includes both ends. */
export interface TimeSpan {
  readonly fromUs: number;
  readonly toUs: number;
}

export interface Dated<Value> {
  readonly atUs: number;
  readonly value: Value;
}

export class Series<Value> {
  readonly #items: Dated<Value>[] = [];

  get latest(): Value | undefined {
    return this.#items.at(-1)?.value;
  }

  add(atUs: number, value: Value): void {
    this.#items.push({ atUs, value });
  }

  /** Forgets the last value if it is from this instant. */
  retract(atUs: number): void {
    if (this.#items.at(-1)?.atUs === atUs) this.#items.pop();
  }

  /** The last item up to and including an instant. */
  at(atUs: number): Dated<Value> | undefined {
    return this.#items[this.#countUntil(atUs) - 1];
  }

  firstAfter(atUs: number): Dated<Value> | undefined {
    return this.#items[this.#countUntil(atUs)];
  }

  lastBefore(atUs: number, count: number): Dated<Value>[] {
    const end = this.#countUntil(atUs - 1);
    return this.#items.slice(Math.max(0, end - count), end);
  }

  within({ fromUs, toUs }: TimeSpan): Dated<Value>[] {
    return this.#items.slice(this.#countUntil(fromUs - 1), this.#countUntil(toUs));
  }

  count({ fromUs, toUs }: TimeSpan): number {
    return this.#countUntil(toUs) - this.#countUntil(fromUs - 1);
  }

  #countUntil(atUs: number): number {
    let [low, high] = [0, this.#items.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#items[middle]?.atUs ?? Infinity) <= atUs) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
