// What the parts of the page get to draw, and what they can ask for.

import type { SolutionPart } from '../../generated/own.ts';
import type { WriteDispatch, WriteState } from './state.ts';

/** What the cluster shows. Another object makes it begin again. */
export interface Shown {
  /** A scenario, with or without a program. */
  readonly text: string;
  readonly atUs: number;
  readonly plays: boolean;
}

/** What the page does beyond changing its state. */
export interface Actions {
  readonly dispatch: WriteDispatch;
  run(): void;
  share(): void;
  openInPlayground(): void;
  showCode(): void;
  goToLine(line: number): void;
  /** Opens another program. The reader's own stays among the earlier versions. */
  replace(text: string): void;
  keepGuest(): void;
  openFile(file: File): void;
  saveFile(): void;
  /** Looks for what breaks without this part of the solution. */
  remove(part: SolutionPart): void;
}

export interface PageView {
  readonly state: WriteState;
  /** What the cluster shows; `null` before anything has run. */
  readonly shown: Shown | null;
  /** What a screen reader says after a run. */
  readonly announcement: string;
}
