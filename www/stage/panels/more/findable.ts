// What the search of *More…* can find.

import type { Frame, ServerFrame } from '../../../generated/engine.ts';
import type { ProtocolTag } from '../../../run/scenario/vocabulary.ts';
import type { Fields } from '../../state/state.ts';
import type { ControlsProps } from '../controls/panel.ts';

export interface Findable {
  readonly title: string;
  /** The control's keyword in the scenario language, and its label. An exact match with one of them ranks first. */
  readonly names?: readonly string[];
  /** What people type for it, besides its row in words.ts. */
  readonly words?: readonly string[];
  readonly description: string;
  /** Multiplies its score. The default is 1. */
  readonly weight?: number;
  readonly protocol?: ProtocolTag;
  /** Whether its control is a row that has the title already. */
  readonly isRow?: boolean;
  /** Gives the result a list of servers. */
  readonly servers?: ServerRule;
  /** What its form begins with. `named` are the servers and clients that the query names. */
  readonly fields?: (named: readonly string[], frame: Frame, query: string) => Fields;
  /** The control, with its explanation. */
  readonly draw: (panel: ControlsProps) => unknown;
}

export interface ServerRule {
  /** Whom it applies to if the query names nobody. */
  readonly usual: 'leader' | 'follower' | 'all';
  /** Whether it has an effect on a server. If this is missing, it has. */
  readonly fits?: (server: ServerFrame, frame: Frame) => boolean;
}
