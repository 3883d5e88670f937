// Draws the whole known run in one strip. Terms are coloured bands, solid while there is a leader. Ticks below mark
// crashes, partitions and heals. A frame marks the window of the space-time diagram. Dragging moves the playhead.

import { svg, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import type { LaneMark, LaneSpan, Lanes } from '../generated/engine.ts';
import { clamp, round, type TimeScale, usAt, xOf } from './geometry.ts';
import { openSpans } from './open-spans.ts';
import { drawBand } from './timeline/band.ts';
import type { Dispatch, TimelineDiagram, Ui } from './types.ts';

const STRIP = { y: 4, height: 14 } as const;

export const timeline: TimelineDiagram = ({ frame, lanes }, ui, dispatch) => {
  const { width, height } = ui.size.timeline;
  const { atUs } = ui;
  // During playback the playhead may be ahead of the frame.
  const endUs = Math.max(frame.endUs, atUs);
  const scale: TimeScale = {
    fromUs: 0,
    toUs: roundUp(Math.max(endUs, 100_000)),
    left: 8,
    right: width - 8,
  };
  const x = (us: number): number => round(clamp(xOf(scale, us), scale.left, scale.right));
  const playheadX = x(atUs);
  const [from, to] = [x(ui.window.fromUs), x(Math.min(ui.window.toUs, scale.toUs))];
  const seconds = `${(atUs / 1_000_000).toFixed(3)} of ${(endUs / 1_000_000).toFixed(3)} seconds`;
  const onScrub = scrubListener(scale, endUs, dispatch);
  const bands = cachedBands(lanes);
  return svg`<svg class="picture timeline" width=${width} height=${height} viewBox="0 0 ${width} ${height}" role="slider" tabindex="0"
      aria-label="Playhead in the whole run" aria-valuemin="0" aria-valuemax=${endUs} aria-valuenow=${atUs} aria-valuetext=${seconds}
      @pointerdown=${onScrub} @pointermove=${onScrub} @keydown=${keyListener(atUs, endUs, ui, dispatch)}>
    <rect class="hit" width=${width} height=${height} />
    <rect class="track" x=${scale.left} y=${STRIP.y} width=${scale.right - scale.left} height=${STRIP.height} rx="3" />
    ${guard([lanes, scale.toUs, width], () => svg`${bands.slice(0, -1).map((band) => drawTerm(band, x))}${drawTicks(lanes.marks, x)}`)}
    ${bands.slice(-1).map((band) => drawTerm({ ...band, toUs: endUs }, x))}
    <path class="window" d=${windowMarks(from, Math.max(from + 4, to))} />
    <g class="at" transform="translate(${playheadX} 0)"><path class="line" d="M0 0V${height}" /><circle class="grip" cy=${STRIP.y + STRIP.height / 2} r="5.5" /></g>
    <rect class="focus" x="1" y="1" width=${width - 2} height=${height - 2} rx="6" />
  </svg>`;
};

/**
 * Marks the window of the space-time diagram by a rail above the strip and one below, so that no line crosses a band's
 * label.
 */
const windowMarks = (from: number, to: number): string => {
  const [above, below] = [STRIP.y - 2, STRIP.y + STRIP.height + 2];
  return `M${from} ${above + 2}V${above}H${to}v2M${from} ${below - 2}V${below}H${to}v-2`;
};

/** A range of time in which the newest term and whether it has a leader did not change. */
export interface Band {
  readonly fromUs: number;
  readonly toUs: number;
  readonly term: number;
  readonly hasLeader: boolean;
}

/** The bands of the whole run, computed once per run. As a run grows, only its last band gets longer. */
const cachedBands = (lanes: Lanes): readonly Band[] => {
  if (cached?.lanes !== lanes) {
    const endUs = Math.max(0, ...lanes.spans.map((span) => span.toUs));
    cached = { lanes, bands: bandsOf(openSpans(lanes.spans, endUs)) };
  }
  return cached.bands;
};

let cached: { readonly lanes: Lanes; readonly bands: readonly Band[] } | undefined;

/** Computes the bands of a run from the states of its servers. */
export const bandsOf = (spans: readonly LaneSpan[]): Band[] => {
  const sorted = [...spans].sort((a, b) => a.fromUs - b.fromUs);
  const states = new Map<string, LaneSpan>();
  const bands: Band[] = [];
  for (const [i, span] of sorted.entries()) {
    states.set(span.server, span);
    const toUs = sorted[i + 1]?.fromUs ?? Math.max(...sorted.map((s) => s.toUs));
    if (toUs <= span.fromUs) continue; // another span begins at the same time
    const up = [...states.values()].filter((s) => s.up);
    const newest = Math.max(0, ...up.map((s) => s.term));
    const hasLeader = up.some((s) => s.role === 'leader' && s.term === newest);
    const previous = bands.at(-1);
    if (previous && previous.term === newest && previous.hasLeader === hasLeader)
      bands[bands.length - 1] = { ...previous, toUs };
    else bands.push({ fromUs: span.fromUs, toUs, term: newest, hasLeader });
  }
  return bands;
};

const drawTerm = ({ fromUs, toUs, term, hasLeader }: Band, x: (us: number) => number): TemplateResult =>
  drawBand(
    { ...STRIP, x: x(fromUs), width: Math.max(1, x(toUs) - x(fromUs)) },
    {
      look: hasLeader ? 'led' : '',
      term,
      texts: term > 0 ? [`term ${term}`, `${term}`] : [],
      fontSize: 10,
      radius: 0,
    },
  );

const TICKS: Partial<Record<LaneMark['kind'], string>> = {
  crashed: 'bad',
  poweredOff: 'bad',
  restarted: 'good',
  cut: 'cut',
  healed: 'good',
  violation: 'bad',
};

/** Draws the ticks, one path per colour. */
const drawTicks = (marks: readonly LaneMark[], x: (us: number) => number): TemplateResult[] => {
  const paths = new Map<string, string>();
  for (const { kind, atUs } of marks) {
    const look = TICKS[kind];
    if (look) paths.set(look, `${paths.get(look) ?? ''}M${x(atUs)} ${STRIP.y + STRIP.height + 1.5}v5.5`);
  }
  return [...paths].map(([look, d]) => svg`<path class="tick-mark ${look}" d=${d} />`);
};

/**
 * Rounds up to 1, 1.5, 2, 3, 5, 7 or 10 times a power of ten, so that the strip keeps its scale for a while as a run
 * grows.
 */
const roundUp = (us: number): number => {
  const power = 10 ** Math.floor(Math.log10(us));
  return ([1, 1.5, 2, 3, 5, 7, 10].find((n) => n * power >= us) ?? 10) * power;
};

const scrubListener =
  (scale: TimeScale, endUs: number, dispatch: Dispatch) =>
  (event: PointerEvent): void => {
    if (event.type === 'pointermove' && event.buttons === 0) return;
    const strip = event.currentTarget as Element;
    if (event.type === 'pointerdown') strip.setPointerCapture(event.pointerId);
    const us = usAt(scale, event.clientX - strip.getBoundingClientRect().left);
    dispatch({ type: 'scrubbed', atUs: Math.round(clamp(us, 0, endUs)) });
  };

const keyListener =
  (atUs: number, endUs: number, ui: Ui, dispatch: Dispatch) =>
  (event: KeyboardEvent): void => {
    const span = ui.window.toUs - ui.window.fromUs;
    const to: Record<string, number> = {
      ArrowLeft: atUs - span / 100,
      ArrowDown: atUs - span / 100,
      ArrowRight: atUs + span / 100,
      ArrowUp: atUs + span / 100,
      PageDown: atUs - span / 2,
      PageUp: atUs + span / 2,
      Home: 0,
      End: endUs,
    };
    const target = to[event.key];
    if (target === undefined) return;
    event.preventDefault();
    event.stopPropagation(); // otherwise the page's shortcuts would step as well
    dispatch({ type: 'scrubbed', atUs: Math.round(clamp(target, 0, endUs)) });
  };
