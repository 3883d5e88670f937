// What the reader can export, and which part of the run an animation shows. The code that creates the files loads on demand.

import { speedAt } from '../../../stage/scene/speed.ts';
import type { State } from '../../../stage/state/state.ts';

/** The detailed views that can be saved as they are. */
export type ExportedView = 'cluster' | 'space-time' | 'logs' | 'reads' | 'terms';
export type Source = ExportedView | 'trace' | 'history';
export type Format = 'svg' | 'png' | 'animated' | 'mermaid' | 'copy' | 'jsonl';
/** The colours of a picture. `both` follows the setting of the viewer's system. */
export type Theme = 'light' | 'dark' | 'both';

/** One export, as the reader requested it. */
export interface ExportRequest {
  readonly source: Source;
  readonly format: Format;
  readonly theme: Theme;
}

/** The largest animation, in characters. Animations are meant for README files, which are also read on phones. */
export const LARGEST_ANIMATION = 300_000;
/** The shortest and longest animation, in seconds. */
const SHORTEST_S = 3;
const LONGEST_S = 20;
/** How long an animation shows its last moment before it starts again, in seconds. */
export const REST_S = 1.5;

/** The part of the run that an animation shows. */
export interface AnimationRange {
  readonly fromUs: number;
  readonly toUs: number;
  /** How long the animation plays, in seconds, without {@link REST_S}. */
  readonly seconds: number;
  /** The simulated time that is shown where animations are turned off. */
  readonly stillUs: number;
}

/** An animation shows the window of the space-time diagram, at the speed of the page but within the limits above. */
export function animationRange({ scene: { window, speed, atUs } }: State, endUs: number): AnimationRange {
  const fromUs = Math.min(window.fromUs, Math.max(0, endUs - 1000));
  const toUs = Math.max(fromUs + 1000, Math.min(window.toUs, endUs));
  const atPageSpeed = (toUs - fromUs) / 1e6 / speedAt(speed);
  const seconds = Math.min(LONGEST_S, Math.max(SHORTEST_S, atPageSpeed));
  return { fromUs, toUs, seconds, stillUs: Math.min(Math.max(atUs, fromUs), toUs) };
}
