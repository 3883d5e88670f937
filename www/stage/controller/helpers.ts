// What only the playground's own page can do, or only the element for other pages. Neither downloads the parts of the other.

import type { DiagnosisFrame } from '../../generated/diagnosis.ts';
import type { PageProps } from '../panels/card.ts';
import type { SceneText } from '../scene/scene.ts';

export const helpers: {
  /** Explains what went wrong in a run until this time. `null`: the run is too long or does not use Raft. */
  diagnose?: (text: string, atUs: number) => Promise<DiagnosisFrame | null>;
  /** Opens what was dropped or pasted if it is the trace of another Raft. Returns whether it has done so. It calls `leave` first. */
  openTrace?: (given: File | string, leave: () => Promise<void>) => Promise<boolean>;
  /** Goes to the page *Editor* with what the playground shows. It calls `leave` first. */
  openEditor?(shown: PageProps, leave: () => Promise<void>): Promise<void>;
  /** Reports that the page shows the stage or a lesson, which are then stored for offline use. */
  stageShown?: () => void;
  /** Tells the author of an embed which lines of its text do not do what they say. */
  warnAuthor?: (text: string, attributes: SceneText) => Promise<void>;
} = {};
