// The signs of the space-time diagram. Each has its own shape, and the legend explains those in sight.

import { html, nothing, svg, type TemplateResult } from 'lit-html';
import { settingValue } from '../../engine/settings.ts';
import type { Frame, LaneMark, Outage } from '../../generated/engine.ts';
import { FATE_COLUMN, HELD_FATE, ROW_LENGTH } from '../message-rows.ts';
import { classes } from '../selectable.ts';
import type { SpaceTimeData, Ui } from '../types.ts';

type Kind = LaneMark['kind'] | 'committed';

/** A path around the origin, and its meaning. `isHollow` signs are drawn as lines only. */
interface Sign {
  readonly path: string;
  readonly text: string;
  readonly isHollow?: true;
}

const CLOCK = 'M-5 0A5 5 0 1 1 5 0A5 5 0 1 1 -5 0ZM0 -3V0H2.5';
const DRUM = 'M-4.5 -3A4.5 1.8 0 0 1 4.5 -3V3A4.5 1.8 0 0 1 -4.5 3ZM-4.5 -3A4.5 1.8 0 0 0 4.5 -3';

export const SIGNS: Record<Kind, Sign> = {
  timeout: { path: 'M0 -5L5 0L0 5L-5 0Z', text: 'election timeout' },
  elected: { path: 'M-7 4L-8 -5L-3.5 -1.5L0 -7L3.5 -1.5L8 -5L7 4Z', text: 'leader' },
  steppedDown: { path: 'M-4.5 -3H4.5L0 4Z', text: 'steps down' },
  committed: { path: 'M0 -4V4', text: 'commit', isHollow: true }, // drawn with the lanes, because there are many
  truncated: {
    path: 'M5.5 -4H-1L-5.5 0L-1 4H5.5ZM.5 -1.8L4 1.8M4 -1.8L.5 1.8',
    text: 'removes entries',
    isHollow: true,
  },
  crashed: { path: 'M-5 -5L5 5M5 -5L-5 5', text: 'crash', isHollow: true },
  poweredOff: { path: 'M-3 -3.5A4.8 4.8 0 1 0 3 -3.5M0 -6.5V-.5', text: 'no power', isHollow: true },
  restarted: { path: 'M-4.5 0A4.5 4.5 0 1 1 4.5 0A4.5 4.5 0 1 1 -4.5 0Z', text: 'restart', isHollow: true },
  paused: { path: 'M-2.8 -5V5M2.8 -5V5', text: 'pause', isHollow: true },
  resumed: { path: 'M-3.5 -5L5 0L-3.5 5Z', text: 'resume' },
  clockJumped: { path: CLOCK, text: 'clock', isHollow: true },
  disk: { path: DRUM, text: 'disk', isHollow: true },
  configuration: { path: 'M-5.5 0L-2.8 -4.8H2.8L5.5 0L2.8 4.8H-2.8Z', text: 'configuration', isHollow: true },
  transfer: { path: 'M-6 0H5M1 -4L5 0L1 4', text: 'transfer', isHollow: true },
  snapshot: { path: 'M-5 -4H5V4H-5ZM-5 -1H5', text: 'snapshot', isHollow: true },
  cut: { path: 'M-7 0H-2.5M2.5 0H7M-2.5 -5V5M2.5 -5V5', text: 'cut', isHollow: true },
  healed: { path: 'M-7 0H7M-2.5 -3V3M2.5 -3V3', text: 'healed', isHollow: true },
  setting: { path: 'M-4 -4H4V4H-4Z', text: 'setting' },
  said: { path: 'M-5 -4.5H5V2H0L-3 5V2H-5Z', text: 'comment' },
  violation: { path: 'M0 -6.5L7 5.5H-7ZM0 -2.5V1.5M0 3.2V3.5', text: 'violation', isHollow: true },
  decided: { path: 'M-5 0L-1.5 4L5 -4.5', text: 'decision', isHollow: true },
  blocked: { path: 'M-4 -1H4V5H-4ZM-2.5 -1V-3A2.5 2.5 0 0 1 2.5 -3V-1', text: 'blocked' },
};

export const drawSign = (mark: LaneMark): TemplateResult => drawShape(SIGNS[mark.kind]);

const drawShape = ({ path, isHollow }: Sign): TemplateResult =>
  svg`<path class=${classes('sign', isHollow && 'hollow')} d=${path} />`;

const OUTAGES: Record<Outage, string> = {
  paused: 'paused',
  unpowered: 'no power',
  prepared: 'in doubt',
  blocked: 'blocked',
};
export const outageLabel = (outage: Outage): string => OUTAGES[outage];

/** The least visible length of a write in pixels. */
export const MIN_WRITE_WIDTH = 3;

/** Whether writes are long enough to be visible. */
export const areWritesVisible = ({ settings }: Frame, pixelsPerUs: number): boolean =>
  (settingValue(settings, 'fsync').maxUs + settingValue(settings, 'write').maxUs) * pixelsPerUs >=
  MIN_WRITE_WIDTH;

/** Explains the signs in sight. */
export const legend = (
  { lanes: { marks, commits, spans, walls, writes }, arrows }: SpaceTimeData,
  frame: Frame,
  ui: Ui,
): TemplateResult => {
  const kinds = new Set([...marks.map(({ kind }) => kind), ...(commits.length > 0 ? ['committed'] : [])]);
  const isHeld = arrows.some((value, i) => i % ROW_LENGTH === FATE_COLUMN && value === HELD_FATE);
  const outages = new Set(spans.flatMap(({ outage }) => outage ?? []));
  const item = (shape: TemplateResult, classNames: string, text: string) =>
    html`<li><svg class="picture space-time" width="20" height="16" viewBox="-10 -8 20 16" aria-hidden="true"><g class=${classNames}>${shape}</g></svg>${text}</li>`;
  return html`<details class="signs"><summary title="Explain the visible symbols">Legend</summary><ul>
    ${(Object.keys(SIGNS) as Kind[]).map((kind) => (kinds.has(kind) ? item(drawShape(SIGNS[kind]), `mark ${kind} term-none`, SIGNS[kind].text) : nothing))}
    ${[...outages].map((outage) => item(svg`<rect class="outage ${outage}" x="-9" y="-5" width="18" height="10" />`, '', OUTAGES[outage]))}
    ${isHeld ? item(svg`<path class="held-mark" d="M0 -5V5" />`, '', 'held message') : nothing}
    ${walls.length > 0 ? item(svg`<path class="wall" d="M-9 0H9" />`, '', 'partition') : nothing}
    ${writes.length > 0 && areWritesVisible(frame, ui.size['space-time'].width / (ui.window.toUs - ui.window.fromUs)) ? item(svg`<path class="write" d="M-8 0H5" /><path class="synced" d="M3 -2.5h5v5h-5z" />`, '', 'write, then sync') : nothing}
  </ul></details>`;
};
