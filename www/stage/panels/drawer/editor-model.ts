// The data that the page passes to the text editor.

import type { ParseErrorFrame, Scenario } from '../../../generated/engine.ts';
import type { Action } from '../../state/actions.ts';
import type { State } from '../../state/state.ts';

/** The editor's input. The page sets it with every render. */
export interface EditorModel {
  /** The text as its author wrote it. */
  readonly written: State['written'];
  /** The scenario as it runs, in canonical form. */
  readonly currentText: string;
  readonly scenario: Scenario;
  /** The text that the reader is typing, if it does not run yet. */
  readonly draft: string | null;
  readonly errors: readonly ParseErrorFrame[];
  /** Whether the reader opened the editor to type. Otherwise it only shows the text. */
  readonly isEditing: boolean;
  readonly atUs: number;
  readonly servers: number;
  readonly clients: number;
  readonly dispatch: (action: Action) => void;
}
