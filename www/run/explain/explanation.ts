// The form in which events and messages are explained to the reader.

export interface Explanation {
  /** What happened, in one sentence. */
  readonly what: string;
  /** Why it happened or what follows from it, with a section of the paper if one applies. `null` if `what` says everything. */
  readonly why: string | null;
}

/** Ends a `switch` over all types of a value. The compiler reports every type that the `switch` forgets, so this never runs. */
export function undescribed(value: never): never {
  throw new Error(`No description for ${JSON.stringify(value)}`);
}
