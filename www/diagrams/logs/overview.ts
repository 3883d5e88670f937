// The overview above the logs of the drawer, and the switch beside it. Both scroll the logs.

import { nothing, svg, type TemplateResult } from 'lit-html';
import type { Frame } from '../../generated/engine.ts';
import { clamp, round } from '../geometry.ts';
import { classes, dispatching } from '../selectable.ts';
import type { Dispatch, Ui } from '../types.ts';
import { type LogRange, lastIndexOf } from './layout.ts';
import { onKey, scrollTo } from './scroll.ts';

const OVERVIEW_HEIGHT = 12;

/**
 * The overview above the logs: the length of each log, its committed part darker, and the visible range. Nothing if all
 * entries are visible.
 */
export const overview = (
  frame: Frame,
  range: LogRange,
  x: number,
  width: number,
  dispatch: Dispatch,
): TemplateResult | typeof nothing => {
  const { from, maxFrom, count } = range;
  if (maxFrom <= 1) return nothing;
  const all = maxFrom + count - 1;
  const at = (index: number): number => round(((index - 1) / all) * width);
  const thumb = Math.max(22, (width * count) / all);
  const left = round(((from - 1) / (maxFrom - 1)) * (width - thumb));
  const pitch = OVERVIEW_HEIGHT / frame.servers.length;
  const lines = (part: (s: Frame['servers'][number]) => readonly [number, number]): string =>
    frame.servers
      .map((s, i) => {
        const [a, b] = part(s);
        return b > a ? `M${at(a)} ${round((i + 0.5) * pitch)}H${at(b)}` : '';
      })
      .join('');
  const onDrag = (event: PointerEvent): void => {
    event.stopPropagation(); // dragging the overview must not drag the logs as well
    if (event.type === 'pointermove' && event.buttons === 0) return;
    const track = event.currentTarget as SVGGraphicsElement;
    if (event.type === 'pointerdown') track.setPointerCapture(event.pointerId);
    const box = track.getBoundingClientRect();
    const part = (event.clientX - box.left - thumb / 2) / (width - thumb);
    scrollTo(1 + clamp(part, 0, 1) * (maxFrom - 1), range, dispatch);
  };
  const [first, last] = [Math.ceil(from - 0.3), Math.min(lastIndexOf(frame), Math.floor(from + count - 0.7))];
  return svg`<g class="overview" role="slider" tabindex="0" aria-label="First entry shown" aria-valuemin="1" aria-valuemax=${maxFrom}
      aria-valuenow=${round(from)} aria-valuetext="entries ${first} to ${last} of ${lastIndexOf(frame)}" transform="translate(${x} 5)"
      @keydown=${(event: KeyboardEvent) => onKey(event, range, dispatch)} @click=${(e: Event) => e.stopPropagation()}>
    <path class="all" d=${lines((s) => [s.commitIndex + 1, s.lastIndex + 1])} stroke-width=${round(pitch * 0.65)} />
    <path class="done" d=${lines((s) => [1, s.commitIndex + 1])} stroke-width=${round(pitch * 0.65)} />
    <rect class="thumb" x=${left} y="-1" width=${round(thumb)} height=${OVERVIEW_HEIGHT + 2} rx="3" />
    <rect class="focus" x=${left - 2} y="-3" width=${round(thumb + 4)} height=${OVERVIEW_HEIGHT + 6} rx="5" />
    <rect class="hit" y="-5" width=${width} height="24" @pointerdown=${onDrag} @pointermove=${onDrag} />
  </g>`;
};

/** The switch beside the overview that follows the end of the logs. Scrolling turns it off. */
export const followSwitch = (
  ui: Ui,
  range: LogRange,
  width: number,
  dispatch: Dispatch,
): TemplateResult | typeof nothing => {
  if (range.maxFrom <= 1) return nothing;
  const toggle = dispatching(dispatch, { type: 'logScrolled', from: ui.logFollows ? range.from : null });
  return svg`<g class=${classes('follow', ui.logFollows && 'on')} role="switch" tabindex="0" aria-checked=${ui.logFollows}
      aria-label="Follow the end of the logs" transform="translate(3 5)" @click=${toggle} @keydown=${toggle}>
    <rect class="hit" x="-3" y="-5" width=${width + 6} height="24" /><rect class="body" width=${width} height="17" rx="8.5" y="-2" /><rect class="focus" x="-2" y="-4" width=${width + 4} height="21" rx="10" />
    <text x=${width / 2} y="10.7">follow</text><title>${ui.logFollows ? 'The view follows the end of the logs' : 'Go to the end of the logs and follow it'}</title>
  </g>`;
};
