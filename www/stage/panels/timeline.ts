// The timeline as the time slider of the stage and a trace. It keeps its window and its lanes between renders, and handles
// the pointer and the keys.

import { html, noChange, type TemplateResult } from 'lit-html';
import { Directive, directive } from 'lit-html/directive.js';
import { t } from '../../base/translations/t.ts';
import { clamp, type Window } from '../../diagrams/geometry.ts';
import { moving } from '../../diagrams/motion.ts';
import { notesOf } from '../../diagrams/timeline/faults.ts';
import { pastOf } from '../../diagrams/timeline/past.ts';
import { drawRun, layOutRun, type RunLayout } from '../../diagrams/timeline/run.ts';
import { isWellInside, timeOnAxis, xOnAxis } from '../../diagrams/timeline/run-axis.ts';
import { bandsAt, laneAt } from '../../diagrams/timeline/run-marks.ts';
import type { RunRows } from '../../diagrams/timeline/run-rows.ts';
import type { Ui } from '../../diagrams/types.ts';
import type { TimelineLanes } from '../../generated/engine.ts';
import { duration } from '../../run/explain/format.ts';

export interface TimelineProps {
  /** Another run gets a new window. */
  readonly run: object;
  /** Changes whenever `lanesIn` would give another answer about the past. */
  readonly revision?: string;
  readonly playhead: Pick<Ui, 'atUs' | 'motion'>;
  readonly isPlaying: boolean;
  /** Nothing is drawn beyond this time. */
  readonly reachedUs: number;
  /** `null` if the run goes on. */
  readonly endUs: number | null;
  readonly width: number;
  readonly rows: RunRows;
  readonly hasStops?: boolean;
  /** Elsewhere, the page shows the time and handles the End key. */
  readonly isOnStage?: boolean;
  readonly isBrief?: boolean;
  readonly servers: readonly string[];
  readonly names?: Ui['names'];
  readonly translations?: Ui['translations'];
  readonly commandsUs: readonly number[];
  readonly violationsUs: readonly number[];
  /** The part of the run that the space-time diagram shows. */
  readonly detailed?: Window | null;
  /** The name of the move at one of `commandsUs`. */
  nameOfCommand?(atUs: number): string;
  /** Where the interesting part of the run begins. When that changes, the timeline gets a new window. */
  readonly focusUs?: number | null;
  /** A shorter window is redrawn only as often as one of this length, so that zooming in costs nothing. */
  readonly redrawLengthUs?: number;
  windowAt(atUs: number, reachedUs: number): Window;
  /** `null` if the run has no roles and terms. */
  lanesIn(window: Window): TimelineLanes | null;
  seek(atUs: number, isDrag: boolean): void;
  dragEnded?(): void;
}

/** During playback, the picture is drawn again whenever the playhead has moved this many pixels. */
const STEP = 2;
/** A pointer that has moved this many pixels drags. */
const DRAG_DISTANCE = 4;
/** A pointer this near to a tick points at it. */
const TICK_REACH = 4;

class Timeline extends Directive {
  #props!: TimelineProps;
  #layout!: RunLayout;
  #run: object | null = null;
  #window: Window | null = null;
  #focusUs: TimelineProps['focusUs'];
  #data: { key: string; lanes: TimelineLanes } | null = null;
  /** What the picture on the page shows. */
  #drawn = '';
  #atUs = 0;
  #reachedUs = 0;
  /** Whether a click has brought the focus here. The arrow keys then still go from stop to stop. */
  #isClicked = false;
  /** The axis stays as it is while the pointer is down. */
  #press: { x: number; endUs: number; isDrag: boolean } | null = null;

  render(props: TimelineProps): TemplateResult {
    const { run, playhead, width, rows } = props;
    if (run !== this.#run) [this.#run, this.#window, this.#data, this.#drawn] = [run, null, null, ''];
    this.#props = props;
    // The texts for screen readers move in the same steps as the picture.
    const roughly = (atUs: number) => this.#moveTo(atUs);
    return html`<svg class="picture time-lanes run-timeline" width=${width} height=${rows.height} role="slider" tabindex="0" aria-label=${t('Time')}
      aria-valuemin="0" aria-valuemax=${moving(playhead, (us) => Math.max(roughly(us), this.#endUs()))} aria-valuenow=${moving(playhead, roughly)}
      aria-valuetext=${moving(playhead, (us) => duration(Math.round(roughly(us) / 1000) * 1000))}
      @pointerdown=${this.#pressed} @pointermove=${this.#dragged} @pointerleave=${this.#left} @focus=${this.#explainPlayhead} @keyup=${this.#explainPlayhead} @pointerup=${this.#released} @pointercancel=${this.#released}
      @blur=${this.#blurred} @keydown=${this.#keyPressed}>${moving(playhead, (us) => this.#draw(roughly(us)))}</svg>
      <span class="timeline-tip" role="status" popover="manual"></span>`;
  }

  /** Makes the window follow the playhead. Returns the time to draw, which during playback moves in steps. */
  #moveTo(atUs: number): number {
    const { isPlaying, width, focusUs, redrawLengthUs = 0, windowAt } = this.#props;
    const reachedUs = Math.max(atUs, this.#props.reachedUs);
    const fits = this.#window && focusUs === this.#focusUs && isWellInside(atUs, this.#window);
    if (this.#window === null || (this.#press === null && !fits)) {
      this.#window = windowAt(atUs, reachedUs);
      this.#focusUs = focusUs;
    }
    const { fromUs, toUs } = this.#window;
    const stepUs = isPlaying ? Math.ceil((STEP * Math.max(toUs - fromUs, redrawLengthUs)) / width) : 1;
    this.#atUs = Math.floor(atUs / stepUs) * stepUs;
    this.#reachedUs = Math.floor(reachedUs / stepUs) * stepUs;
    return this.#atUs;
  }

  /** The end of what the axis reaches. */
  #endUs(): number {
    return this.#press?.endUs ?? Math.max(this.#reachedUs, this.#props.endUs ?? 0);
  }

  #draw(atUs: number): TemplateResult | typeof noChange {
    const {
      width,
      rows,
      servers,
      names,
      translations,
      commandsUs,
      violationsUs,
      isOnStage = false,
      isBrief = false,
      detailed = null,
    } = this.#props;
    const [window, reachedUs, endUs] = [this.#window as Window, this.#reachedUs, this.#endUs()];
    const data = this.#lanesOf(window);
    const times = [window.fromUs, window.toUs, atUs, reachedUs, endUs, detailed?.fromUs, detailed?.toUs];
    const counts = [commandsUs.length, violationsUs.length, names?.size];
    const key = [
      this.#data?.key,
      times,
      counts,
      width,
      rows.height,
      rows.fontSize,
      isOnStage,
      isBrief,
    ].join();
    if (key === this.#drawn) return noChange;
    this.#drawn = key;
    this.#layout = layOutRun(rows, servers, { window, endUs }, width, isOnStage);
    const past = data && pastOf(data, reachedUs);
    return drawRun(
      this.#layout,
      { data: past, atUs, reachedUs, commandsUs, violationsUs, detailed, isBrief },
      { names, translations },
    );
  }

  /** The stage simulates ahead of the playhead, so one answer of the engine lasts for many frames. */
  #lanesOf(window: Window): TimelineLanes | null {
    const { fromUs, toUs } = window;
    const key = [this.#props.revision, fromUs, toUs].join();
    const known = this.#data;
    if (known?.key === key && known.lanes.knownUs >= Math.min(this.#reachedUs, toUs)) return known.lanes;
    const lanes = this.#props.lanesIn(window);
    this.#data = lanes && { key, lanes };
    return lanes;
  }

  readonly #pressed = (event: PointerEvent): void => {
    if (event.button !== 0) return;
    (event.currentTarget as Element).setPointerCapture(event.pointerId);
    this.#press = { x: event.clientX, endUs: this.#endUs(), isDrag: false };
    this.#isClicked = true;
  };

  readonly #blurred = (event: Event): void => {
    this.#isClicked = false;
    this.#left(event);
  };

  readonly #left = ({ currentTarget }: Event): void => this.#explain(currentTarget as Element, null);

  readonly #explainPlayhead = ({ currentTarget }: Event): void => {
    const picture = currentTarget as Element;
    if (picture.matches(':focus-visible')) this.#explain(picture, xOnAxis(this.#layout.axis, this.#atUs));
  };

  /** Shows above the timeline what it has at `x`: in the lane at `y`, or without one in all lanes. */
  #explain(picture: Element, x: number | null, y?: number): void {
    const tip = picture.nextElementSibling as HTMLElement;
    const text = x === null ? '' : this.#linesAt(x, y).join('\n');
    if (text !== tip.textContent) tip.textContent = text;
    tip.togglePopover?.(text !== '');
    if (x === null || text === '') return;
    const { left, top } = picture.getBoundingClientRect();
    const tipLeft = clamp(left + x - tip.offsetWidth / 2, 4, innerWidth - tip.offsetWidth - 4);
    tip.style.translate = `${Math.round(tipLeft)}px ${Math.round(top - tip.offsetHeight - 4)}px`;
  }

  /** The first line is about the cluster, and each other one about a server. */
  #linesAt(x: number, y?: number): string[] {
    const { commandsUs, violationsUs, nameOfCommand, names, translations, rows } = this.#props;
    const { axis, lanes } = this.#layout;
    const ui = { names, translations };
    const line = (texts: readonly string[]) => texts.join(' · ');
    const isNear = (us: number) =>
      us > 0 && us <= this.#reachedUs && Math.abs(xOnAxis(axis, us) - x) <= TICK_REACH;
    const commands = new Set(commandsUs.filter(isNear).map((us) => nameOfCommand?.(us) ?? ''));
    const ticks = [...commands, violationsUs.some(isNear) ? t('A property is violated') : ''].filter(Boolean);
    if (axis.before && x < axis.main.left) return [line([...ticks, t('Earlier, compressed')])];
    if (axis.after && x > axis.main.right) return [line([...ticks, t('Later, compressed')])];
    const data = this.#data && pastOf(this.#data.lanes, this.#reachedUs);
    const us = Math.min(
      timeOnAxis(axis, x),
      x <= xOnAxis(axis, this.#reachedUs) + 1 ? this.#reachedUs : Infinity,
    );
    if (data && lanes.length > 0)
      for (const { atUs, texts } of notesOf(ui, data, axis.main))
        if (isNear(atUs)) ticks.push(texts[0] ?? '');
    const { detailed } = this.#props;
    if (detailed && detailed.fromUs <= us && us <= detailed.toUs) ticks.push(t('Shown in Space-time'));
    const lines = [line([...ticks, ...bandsAt(us, { data, reachedUs: this.#reachedUs }, ui)])];
    for (const lane of lanes) {
      const isPointedAt = y === undefined || (lane.y <= y && y < lane.y + rows.pitch);
      if (data && isPointedAt) lines.push(line(laneAt(us, lane.name, data, ui)));
    }
    return lines.filter(Boolean);
  }

  readonly #dragged = (event: PointerEvent): void => {
    const press = this.#press;
    const picture = event.currentTarget as Element;
    const { left, top } = picture.getBoundingClientRect();
    this.#explain(picture, event.clientX - left, event.clientY - top);
    if (!press) return;
    press.isDrag ||= Math.abs(event.clientX - press.x) >= DRAG_DISTANCE;
    if (press.isDrag) this.#seekTo(event);
  };

  readonly #released = (event: PointerEvent): void => {
    const press = this.#press;
    this.#press = null;
    if (press?.isDrag) this.#props.dragEnded?.();
    if (!press || press.isDrag || event.type === 'pointercancel') return;
    this.#seekTo(event);
  };

  #seekTo({ currentTarget, clientX }: PointerEvent): void {
    const { left } = (currentTarget as Element).getBoundingClientRect();
    this.#props.seek(timeOnAxis(this.#layout.axis, clientX - left), this.#press !== null);
  }

  readonly #keyPressed = (event: KeyboardEvent): void => {
    if (this.#isClicked && this.#props.hasStops && event.key.startsWith('Arrow')) return;
    const { fromUs, toUs } = this.#layout.axis.main;
    const { atUs } = this.#props.playhead;
    const [small, large] = [(toUs - fromUs) / 100, (toUs - fromUs) / 2];
    // On the stage, the page keys belong to a presenter's remote.
    const targets: Record<string, number | undefined> = {
      ArrowLeft: atUs - small,
      ArrowDown: atUs - small,
      ArrowRight: atUs + small,
      ArrowUp: atUs + small,
      Home: 0,
      ...(this.#props.isOnStage ? { End: this.#endUs() } : { PageDown: atUs - large, PageUp: atUs + large }),
    };
    const target = targets[event.key];
    if (target === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault(); // so that the page's shortcuts do not step as well
    this.#props.seek(Math.max(0, Math.round(target)), false);
  };
}

const timelineDirective = directive(Timeline);

export const timeline = (props: TimelineProps): TemplateResult => html`${timelineDirective(props)}`;
