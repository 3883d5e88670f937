// The scenario as it was opened, before the reader's commands.

import type { Scenario } from '../../generated/engine.ts';

/** The text of a scenario, and the same scenario in the canonical form of the engine. */
export interface ScenarioText {
  /** As the author wrote it. */
  readonly text: string;
  /** The canonical form of `text`. */
  readonly canonical: string;
  /** The canonical form when the scenario was opened. Lines of `canonical` that are missing here are commands that the reader gave since. */
  readonly canonicalAtOpening: string;
  /** The scenario in `canonicalAtOpening`. */
  readonly opened: Scenario;
  /** Who gave `opened` its title. Only that of an author stays when the reader changes the run. */
  readonly titleSource: 'author' | 'lesson' | 'page';
}
