// One puzzle of an assignment, and a student's answer to it.

/** All that a student gets of a puzzle. */
export interface SetPuzzle {
  readonly title: string;
  readonly position: string;
  readonly task: string | null;
  readonly goal: string;
  readonly allow: string;
  readonly clue: string | null;
  /** The author's field `names`, as it is written. */
  readonly names?: string;
}

export interface KeyPuzzle extends SetPuzzle {
  /** The rule that prevents the goal. `null` if the puzzle can be solved. */
  readonly impossible: string | null;
}

export interface StudentAnswer {
  /** Each is the words of a `Move`, such as `elect S3`. */
  readonly moves: readonly string[];
  /** The rule that the student has chosen under *It cannot be done*. */
  readonly rule: string | null;
  /** Present if the page offered four rules, and not all of them. Marking asks `choseAmongFour`. */
  readonly isAmongFour?: true;
}
