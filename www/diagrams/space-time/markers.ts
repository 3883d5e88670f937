// The signs of the space-time diagram. Each has its own shape, and the legend explains those in sight.

import { html, nothing, svg, type TemplateResult } from 'lit-html';
import { settingValue } from '../../base/engine/settings.ts';
import type { Frame, LaneMark, LaneSpan, Outage } from '../../generated/engine.ts';
import { FATE_COLUMN, HELD_FATE, LOST_FATES, ROW_LENGTH } from '../message-rows.ts';
import { classes } from '../selectable.ts';
import { BOLT, EXCLAMATION_MARK } from '../signs.ts';
import type { SpaceTimeData, Ui } from '../types.ts';

export type SignKind = LaneMark['kind'] | 'committed' | 'removed';

/** A path around the origin, and its meaning. `isHollow` signs are drawn as lines only. The sign at the start of a band has a disc. */
interface Sign {
  readonly path: string;
  readonly text: string;
  readonly isHollow?: true;
  readonly hasDisc?: true;
}

const CLOCK = 'M-5 0A5 5 0 1 1 5 0A5 5 0 1 1 -5 0ZM0 -3V0H2.5';
const DRUM = 'M-4.5 -3A4.5 1.8 0 0 1 4.5 -3V3A4.5 1.8 0 0 1 -4.5 3ZM-4.5 -3A4.5 1.8 0 0 0 4.5 -3';

export const SIGNS: Record<SignKind, Sign> = {
  timeout: { path: 'M0 -5L5 0L0 5L-5 0Z', text: 'election timeout' },
  elected: {
    path: 'M-4.6 3.4L-5.4 -3L-2.4 -.6L0 -4.6L2.4 -.6L5.4 -3L4.6 3.4Z',
    text: 'leader',
    hasDisc: true,
  },
  steppedDown: { path: 'M-4.5 -3H4.5L0 4Z', text: 'steps down' },
  committed: { path: 'M0 -4V4', text: 'commit', isHollow: true }, // drawn with the lanes, because there are many
  truncated: {
    path: 'M-5.5 -4.5H5.5V4.5H-5.5ZM-5.5 4.5L5.5 -4.5',
    text: 'removes entries',
    isHollow: true,
  },
  crashed: { path: `M0 0${BOLT}`, text: 'crash', hasDisc: true },
  removed: { path: 'M-4 0H4', text: 'removed', isHollow: true, hasDisc: true },
  poweredOff: {
    path: 'M-2.6 -2.8A4.1 4.1 0 1 0 2.6 -2.8M0 -5V0',
    text: 'no power',
    isHollow: true,
    hasDisc: true,
  },
  restarted: { path: 'M-4.5 0A4.5 4.5 0 1 1 4.5 0A4.5 4.5 0 1 1 -4.5 0Z', text: 'restart', isHollow: true },
  paused: { path: 'M-2.2 -4V4M2.2 -4V4', text: 'pause', isHollow: true, hasDisc: true },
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
  violation: { path: `M0 0${EXCLAMATION_MARK}`, text: 'violation', isHollow: true, hasDisc: true },
  decided: { path: 'M-5 0L-1.5 4L5 -4.5', text: 'decision', isHollow: true },
  blocked: {
    path: 'M-3.5 -1H3.5V4.5H-3.5ZM-2.2 -1V-2.8A2.2 2.2 0 0 1 2.2 -2.8V-1H1V-2.8A1 1 0 0 0 -1 -2.8V-1Z',
    text: 'blocked',
    hasDisc: true,
  },
};

/** The engine marks the end of a removed server as a crash, but it is no fault. */
export const signKindOf = ({ kind, server, atUs }: LaneMark, spans: readonly LaneSpan[]): SignKind =>
  kind === 'crashed' && spans.some((span) => span.removed && span.server === server && span.fromUs === atUs)
    ? 'removed'
    : kind;

export function drawSign(kind: SignKind): TemplateResult {
  const { path, isHollow, hasDisc } = SIGNS[kind];
  return svg`${hasDisc ? svg`<circle class="disc" r="8" />` : nothing}<path class=${classes('sign', isHollow && 'hollow')} d=${path} />`;
}

export const OUTAGES: Record<Outage, string> = {
  paused: 'paused',
  unpowered: 'no power',
  prepared: 'in doubt',
  blocked: 'blocked',
};

/** The least visible length of a write in pixels. */
export const MIN_WRITE_WIDTH = 3;

/** Whether writes are long enough to be visible. */
export const areWritesVisible = ({ settings }: Frame, pixelsPerUs: number): boolean =>
  (settingValue(settings, 'fsync').maxUs + settingValue(settings, 'write').maxUs) * pixelsPerUs >=
  MIN_WRITE_WIDTH;

const LINES = [
  ['ask', 'request'],
  ['answer', 'reply'],
  ['faint', 'heartbeat'],
] as const;

/** Explains the signs in sight. */
export const legend = (
  { lanes: { marks, commits, spans, walls, writes }, arrows }: SpaceTimeData,
  frame: Frame,
  ui: Ui,
): TemplateResult => {
  const kinds = new Set([
    ...marks.map((mark) => signKindOf(mark, spans)),
    ...(commits.length > 0 ? ['committed'] : []),
  ]);
  const isHeld = arrows.some((value, i) => i % ROW_LENGTH === FATE_COLUMN && value === HELD_FATE);
  const isLost = arrows.some((value, i) => i % ROW_LENGTH === FATE_COLUMN && LOST_FATES.includes(value));
  const outages = new Set(spans.flatMap(({ outage }) => outage ?? []));
  const item = (shape: TemplateResult, classNames: string, text: string) =>
    html`<li><svg class="picture space-time" width="20" height="18" viewBox="-10 -9 20 18" aria-hidden="true"><g class=${classNames}>${shape}</g></svg>${text}</li>`;
  return html`<details class="signs"><summary title="Explain the visible symbols">Legend</summary><ul>
    ${(Object.keys(SIGNS) as SignKind[]).map((kind) => (kinds.has(kind) ? item(drawSign(kind), `mark ${kind} term-none`, SIGNS[kind].text) : nothing))}
    ${[...outages].map((outage) => item(svg`<rect class="period ${outage} term-none" x="-9" y="-5" width="18" height="10" rx="3" />`, '', OUTAGES[outage]))}
    ${arrows.length > 0 ? LINES.map(([look, text]) => item(svg`<path class="arrow ${look}" d="M-8 5L8 -5" />`, 'term-none', text)) : nothing}
    ${isLost ? item(svg`<path class="lost-mark" d="M-3.5 -3.5l7 7m0 -7l-7 7" />`, '', 'lost message') : nothing}
    ${isHeld ? item(svg`<path class="held-mark" d="M0 -5V5" />`, '', 'held message') : nothing}
    ${walls.length > 0 ? item(svg`<path class="wall" d="M-9 0H9" />`, '', 'partition') : nothing}
    ${writes.length > 0 && areWritesVisible(frame, ui.size['space-time'].width / (ui.window.toUs - ui.window.fromUs)) ? item(svg`<path class="write" d="M-8 0H5" /><path class="synced" d="M3.5 -1.5h3v3h-3z" />`, '', 'write, then sync') : nothing}
  </ul></details>`;
};
