// Creates an animated SVG of the cluster that plays in a loop without scripts, for example in a README. All animations
// use SMIL and share one clock. Viewers who prefer reduced motion see a single moment.

import { svg, type TemplateResult } from 'lit-html';
import { captionText } from '../../../diagrams/appearance.ts';
import { clusterDiagram, layoutOf } from '../../../diagrams/cluster/cluster.ts';
import { lossOf, message } from '../../../diagrams/cluster/message.ts';
import { pathOf } from '../../../diagrams/cluster/message-paths.ts';
import { placedHalfWay, progressOf } from '../../../diagrams/cluster/message-places.ts';
import { clamp, type Path, pointOnPath, round } from '../../../diagrams/geometry.ts';
import { GLIDE_MS } from '../../../diagrams/glide.ts';
import { summarizeBySide } from '../../../diagrams/large-clusters.ts';
import { wrapped } from '../../../diagrams/text-size.ts';
import type { Name, Size, Ui } from '../../../diagrams/types.ts';
import type { Frame, LostFrame, MessageFrame, ServerFrame } from '../../../generated/engine.ts';
import type { Caption } from '../../../run/explain/caption.ts';
import { captionOf } from '../../../run/scenario/shown-caption.ts';
import { glideOf, type Period, scaleOf } from './glides.ts';
import type { PictureRenderer, PictureTexts } from './renderer.ts';
import { REST_S } from './request.ts';
import { type ClassNames, svgLines } from './svg.ts';

/** The part of the run to animate, and how. */
export interface AnimationScript {
  readonly fromUs: number;
  readonly toUs: number;
  /**
   * The playing time in seconds. After it the last moment stays for {@link REST_S}, then the animation starts again.
   */
  readonly seconds: number;
  /** The moment that is shown without animation. */
  readonly stillUs: number;
  readonly size: Size;
  /** Whether heartbeats and their replies are left out. */
  readonly withoutHeartbeats: boolean;
}

/** The number of samples per second of playing time. */
const SAMPLES_PER_S = 16;
/** How long the cross of a lost message is visible, in µs of simulated time, as on the page. */
const FADE_US = 30_000;
/** The caption below the cluster: distance between lines, most lines, approximate width of a letter, margin. */
const CAPTION = { pitch: 19, lines: 3, fontSize: 14, edge: 14 } as const;

/** The simulated times to sample, evenly spaced. */
export function sampleTimes({ fromUs, toUs, seconds }: AnimationScript): number[] {
  const count = Math.max(2, Math.round(seconds * SAMPLES_PER_S));
  return Array.from({ length: count + 1 }, (_, i) => Math.round(fromUs + ((toUs - fromUs) * i) / count));
}

/** The layers from bottom to top. */
const LAYERS = [
  'bridge',
  'island',
  'link',
  'cut-mark',
  'server',
  'timers',
  'client',
  'messages',
  'lost',
  'in-violation',
  'caption',
  'legend',
  'export-text',
];
/** The ranges of samples in which something is visible. `to` is exclusive. */
type VisibleRanges = [from: number, to: number][];

interface Part {
  readonly layer: number;
  /** The server or client that it shows. */
  readonly name: Name | undefined;
  readonly lines: readonly string[];
  readonly visibleRanges: VisibleRanges;
}

interface Timer {
  readonly name: Name;
  readonly className: string;
  readonly transform: string;
  readonly r: number;
  /** The remaining share of the timer at each sample, from 0 to 1. */
  readonly remaining: number[];
}

/** A message during one period. */
interface Flight {
  readonly period: Period;
  readonly first: MessageFrame;
  last: MessageFrame;
  /** The last time at which the message was in flight. */
  lastSeenUs: number;
}

/** Collects samples of the cluster and combines them into one animated document. */
export class Animation {
  readonly #script: AnimationScript;
  readonly #ui: Ui;
  readonly #renderer: PictureRenderer;
  /** Only a browser plays an animation, so its limited size is not spent on presentation attributes. */
  readonly #classes: ClassNames = { classOf: (element) => this.#renderer.classOf(element) };
  readonly #parts = new Map<string, Part>();
  readonly #timers = new Map<string, Timer>();
  readonly #messages = new Map<string, Flight>();
  /** The ids of the messages that are drawn. */
  readonly #drawn = new Set<number>();
  readonly #periods: Period[] = [];
  readonly #lost = new Map<number, { readonly lost: LostFrame; readonly period: Period }>();
  #stillPicture: { readonly distanceUs: number; readonly lines: readonly string[] } = {
    distanceUs: Infinity,
    lines: [],
  };
  #sampleCount = 0;
  #height: number;

  constructor(script: AnimationScript, ui: Ui, renderer: PictureRenderer) {
    this.#script = script;
    this.#ui = { ...ui, glides: false, size: { ...ui.size, cluster: script.size } };
    this.#renderer = renderer;
    this.#height = script.size.height;
  }

  /** Adds the next sample. The sentence of a scenario's step replaces the caption. */
  addFrame(whole: Frame, ofStep: Caption | null = null): void {
    const { size, stillUs } = this.#script;
    const frame = summarizeBySide(whole, this.#ui);
    const period = this.#periodOf(whole);
    const captionTexts = captionLines(
      captionText(this.#ui, ofStep ?? { text: captionOf(frame) ?? '' }),
      size,
    );
    this.#height = Math.max(this.#height, size.height + captionTexts.length * CAPTION.pitch);
    const drawing = this.#renderer.draw(
      svg`<svg class="picture">${clusterDiagram(whole, this.#ui, () => {})}${captionTexts.map(
        (line, i) =>
          svg`<text class="export-text" x=${size.width / 2} y=${size.height + CAPTION.edge + CAPTION.pitch * i}>${line}</text>`,
      )}</svg>`,
    );
    const [cluster, ...captionElements] = drawing.children as unknown as [Element, ...Element[]];
    const members = [...cluster.querySelectorAll('.server, .client')];
    const scale = this.#scale(period);
    for (const child of cluster.children)
      this.#addPart(child, scale, period.layout.names[members.indexOf(child)]);
    for (const element of captionElements) this.#addPart(element, '');
    frame.servers.forEach((server, i) => {
      this.#addTimer(members[i] as Element, server, scale, frame.atUs);
    });
    for (const message of frame.messages) this.#addMessage(message, period, frame.atUs);
    for (const lost of frame.lost) if (!this.#lost.has(lost.id)) this.#lost.set(lost.id, { lost, period });
    const distanceUs = Math.abs(frame.atUs - stillUs);
    if (distanceUs < this.#stillPicture.distanceUs) {
      const lines = [cluster, ...captionElements].flatMap((element) =>
        svgLines(element, this.#classes, ['title']),
      );
      this.#stillPicture = { distanceUs, lines };
    }
    this.#sampleCount += 1;
  }

  /** The period of a sample. A new one begins when somebody has gone to another side. */
  #periodOf(frame: Frame): Period {
    const layout = layoutOf(frame, this.#ui);
    const last = this.#periods.at(-1);
    if (last?.layout.arrangement === layout.arrangement) return last;
    if (last) last.toUs = frame.atUs;
    const period = { layout, fromUs: frame.atUs, toUs: Infinity };
    this.#periods.push(period);
    return period;
  }

  /** The transform that fits a period's layout into the picture; empty if it fits anyway. */
  #scale({ layout }: Period): string {
    const scale = scaleOf(layout, this.#script.size);
    return scale === 1 ? '' : `scale(${formatShort(scale)})`;
  }

  #addPart(element: Element, scale: string, name?: Name): void {
    const classes = element.getAttribute('class')?.split(' ') ?? [];
    if (classes.includes('message')) return; // messages and timers are animated separately
    const lines = svgLines(element, this.#classes, ['timer', 'title']);
    if (lines.length === 0) return;
    const layer = Math.max(
      0,
      LAYERS.findIndex((one) => classes.includes(one)),
    );
    const key = `${scale}${lines.join('\n')}`;
    const part = this.#parts.get(key) ?? { layer, name, lines: scaled(scale, lines), visibleRanges: [] };
    this.#parts.set(key, part);
    const last = part.visibleRanges.at(-1);
    if (last?.[1] === this.#sampleCount) last[1] += 1;
    else part.visibleRanges.push([this.#sampleCount, this.#sampleCount + 1]);
  }

  #addTimer(
    server: Element,
    { id: name, electionTimer: timer }: ServerFrame,
    scale: string,
    atUs: number,
  ): void {
    const timerElement = server.querySelector('.timer');
    if (!timer || !timerElement) return;
    const className = this.#renderer.classOf(timerElement);
    const transform = `${scale} ${server.getAttribute('transform')}`.trim();
    const r = Number(/^M0 -([\d.]+)/.exec(timerElement.getAttribute('d') ?? '')?.[1]);
    if (!className || !(r > 0)) return;
    const key = `${name} ${className} ${transform} ${r}`;
    const existing = this.#timers.get(key) ?? { name, className, transform, r, remaining: [] };
    this.#timers.set(key, existing);
    existing.remaining[this.#sampleCount] = clamp(
      (timer.deadlineUs - atUs) / Math.max(1, timer.deadlineUs - timer.setUs),
      0,
      1,
    );
  }

  #addMessage(message: MessageFrame, period: Period, atUs: number): void {
    if (this.#script.withoutHeartbeats && message.isHeartbeat) return;
    const key = `${message.id} ${period.fromUs}`;
    const first = this.#messages.get(key)?.first ?? message;
    this.#messages.set(key, { period, first, last: message, lastSeenUs: atUs });
    this.#drawn.add(message.id);
  }

  /** Returns the animated document. */
  document(texts: PictureTexts): string {
    const { size } = this.#script;
    const height = this.#height + CAPTION.edge;
    const parts = [...this.#parts.values()];
    const layers = LAYERS.map((name, i) => {
      if (name === 'timers')
        return this.#gliding([...this.#timers.values()], (timer) => this.#drawTimer(timer));
      if (name === 'messages')
        return [...this.#messages.values()].flatMap((flight) => this.#drawMessage(flight));
      if (name === 'lost') return [...this.#lost.values()].flatMap((entry) => this.#drawLost(entry));
      return this.#gliding(
        parts.filter(({ layer }) => layer === i),
        (part) => this.#drawPart(part),
      );
    });
    const elements = [...layers.flat(), ...this.#progress(size.width, height)];
    const defs = [...this.#shapes].map(([shape, name]) => `<g id="${name}">${shape}</g>`);
    const css =
      '.raft-still{display:none}@media (prefers-reduced-motion:reduce){.raft-still{display:inline}.raft-moving{display:none}}';
    return this.#renderer.document(
      { width: size.width, height },
      texts,
      [
        '<defs>',
        ...defs,
        '</defs>',
        '<g class="raft-moving">',
        ...elements,
        '</g>',
        '<g class="raft-still">',
        ...this.#stillPicture.lines,
        '</g>',
      ],
      css,
    );
  }

  /** Draws things. Those of one server or client glide with it. */
  #gliding<T extends Pick<Part, 'name'>>(things: readonly T[], draw: (thing: T) => string[]): string[] {
    const { size, seconds } = this.#script;
    const length = GLIDE_MS / 1000 / (seconds + REST_S);
    return [...new Set(things.map(({ name }) => name))].flatMap((name) => {
      const lines = things.filter((thing) => thing.name === name).flatMap(draw);
      const steps = name ? glideOf(name, this.#periods, size, (us) => this.#positionOf(us), length) : [];
      if (steps.length === 0) return lines;
      const [values, times] = [steps.map(([, offset]) => offset), steps.map(([time]) => formatShort(time))];
      const motion = `<animateTransform attributeName="transform" type="translate" values="${values.join(';')}" keyTimes="${times.join(';')}"${this.#looping()}/>`;
      return [`<g>${motion}`, ...lines, '</g>'];
    });
  }

  /** The shapes of messages, by their markup: many messages share one. */
  readonly #shapes = new Map<string, string>();

  /** The position of a simulated time in the animation, from 0 to 1. */
  #positionOf(us: number): number {
    const { fromUs, toUs, seconds } = this.#script;
    return (clamp((us - fromUs) / (toUs - fromUs), 0, 1) * seconds) / (seconds + REST_S);
  }

  #positionOfSample(sample: number): number {
    const { seconds } = this.#script;
    return sample >= this.#sampleCount
      ? 1
      : ((sample / (this.#sampleCount - 1)) * seconds) / (seconds + REST_S);
  }

  #animate(
    attribute: string,
    values: readonly (string | number)[],
    times: readonly number[],
    discrete = false,
  ): string {
    return `<animate attributeName="${attribute}"${discrete ? ' calcMode="discrete"' : ''} values="${values.join(';')}" keyTimes="${times.map(formatShort).join(';')}"${this.#looping()}/>`;
  }

  #looping(): string {
    return ` dur="${formatShort(this.#script.seconds + REST_S)}s" repeatCount="indefinite"`;
  }

  /** Opens a group that is visible only in these ranges of the animation. The caller closes it. */
  #openVisible(ranges: readonly (readonly [number, number])[], inside = ''): string {
    const times = ranges.flat().filter((time) => time < 1);
    const isFirst = times[0] === 0;
    if (isFirst) times.shift();
    const start = `<g${inside}${isFirst ? '' : ' visibility="hidden"'}>`;
    if (times.length === 0) return start;
    const values = [0, ...times].map((_, i) => ((i % 2 === 0) === isFirst ? 'visible' : 'hidden'));
    return `${start}${this.#animate('visibility', values, [0, ...times], true)}`;
  }

  #drawPart({ lines, visibleRanges }: Part): string[] {
    if (visibleRanges[0]?.[0] === 0 && visibleRanges[0][1] === this.#sampleCount) return [...lines];
    const times = visibleRanges.map(
      ([from, to]) => [this.#positionOfSample(from), this.#positionOfSample(to)] as const,
    );
    return [this.#openVisible(times), ...lines, '</g>'];
  }

  #drawTimer({ className, transform, r, remaining }: Timer): string[] {
    const values = Array.from({ length: this.#sampleCount }, (_, i) =>
      Math.round(100 - 100 * (remaining[i] ?? 0)),
    );
    const keptIndices = significantPoints(values);
    const times = keptIndices.map((i) => this.#positionOfSample(i));
    const animated = this.#animate(
      'stroke-dashoffset',
      [...keptIndices.map((i) => values[i] ?? 100), values.at(-1) ?? 100],
      [...times, 1],
    );
    return [
      `<circle class="${className}" r="${r}" pathLength="100" stroke-dasharray="100" stroke-dashoffset="${values[0]}" transform="${transform} rotate(-90)">${animated}</circle>`,
    ];
  }

  #drawMessage({ period, first, last, lastSeenUs }: Flight): string[] {
    const { toUs } = this.#script;
    const path = pathOf(period.layout, first);
    const lost = this.#lost.get(first.id)?.lost;
    const lastUs = Math.min(
      period.toUs,
      lost?.lostUs ?? (last.heldUs === null ? last.arrivesUs : lastSeenUs),
    );
    const [startUs, endUs] = [Math.max(period.fromUs, first.sentUs), Math.min(toUs, lastUs)];
    if (!path || endUs <= startUs) return [];
    const [from, to] = [this.#positionOf(startUs), this.#positionOf(endUs)];
    const stopAt = last.heldUs === null ? to : Math.min(to, Math.max(from, this.#positionOf(last.heldUs)));
    const [startProgress, endProgress] = [
      progressOf(first, startUs),
      lost && lost.lostUs <= endUs ? lossOf(lost, path) : progressOf(last, endUs),
    ].map(formatShort);
    const { start, control, end } = path;
    const at = (p: { x: number; y: number }) => `${round(p.x)} ${round(p.y)}`;
    const isStraight =
      Math.abs(control.x - (start.x + end.x) / 2) + Math.abs(control.y - (start.y + end.y) / 2) < 1;
    const data = `M${at(start)}${isStraight ? 'L' : `Q${at(control)} `}${at(end)}`;
    const points: [number, string][] = [
      [0, startProgress ?? '0'],
      [from, startProgress ?? '0'],
      [stopAt, endProgress ?? '1'],
      [1, endProgress ?? '1'],
    ];
    const motion = `<animateMotion path="${data}" keyPoints="${points.map(([, point]) => point).join(';')}" keyTimes="${points.map(([time]) => formatShort(time)).join(';')}" calcMode="linear"${this.#looping()}/>`;
    // A message that is still in flight at the end keeps its place until the animation starts again.
    const visibleRange = [from, lastUs > toUs ? 1 : to] as const;
    return scaled(this.#scale(period), [
      `${this.#openVisible([visibleRange])}${motion}<use href="#${this.#shapeId(last, path)}"/></g>`,
    ]);
  }

  #shapeId(m: MessageFrame, path: Path): string {
    const drawing = message(placedHalfWay(m, path, this.#ui), { ...this.#ui, selection: null }, () => {});
    const drawn = this.#renderer.draw(svg`<svg class="picture cluster">${drawing}</svg>`);
    const shape = [...(drawn.firstElementChild?.children ?? [])]
      .flatMap((child) => svgLines(child, this.#classes, ['title', 'focus']))
      .filter((line) => !line.startsWith('<title'))
      .map((line) => line.trim())
      .join('');
    const id = this.#shapes.get(shape) ?? `m${this.#shapes.size}`;
    this.#shapes.set(shape, id);
    return id;
  }

  #drawLost({ lost, period }: { readonly lost: LostFrame; readonly period: Period }): string[] {
    if (this.#script.withoutHeartbeats && !this.#drawn.has(lost.id)) return [];
    const path = pathOf(period.layout, lost);
    if (!path) return [];
    const { x, y } = pointOnPath(path, lossOf(lost, path));
    const className = this.#classOf(svg`<path class="lost-mark" d="M0 0" />`);
    const visibleRange = [
      this.#positionOf(Math.max(period.fromUs, lost.lostUs)),
      this.#positionOf(Math.min(period.toUs, lost.lostUs + FADE_US)),
    ] as const;
    if (visibleRange[0] >= visibleRange[1]) return [];
    return [
      `${this.#openVisible([visibleRange], ` transform="${this.#scale(period)}translate(${round(x)} ${round(y)})"`)}<path class="${className}" d="M-5 -5L5 5M5 -5L-5 5"/></g>`,
    ];
  }

  /** A progress bar at the bottom. */
  #progress(width: number, height: number): string[] {
    const className = this.#classOf(svg`<rect class="elapsed" width="9" height="3" />`);
    const moves = this.#animate('width', [0, width, width], [0, this.#positionOf(this.#script.toUs), 1]);
    return [`<rect class="${className}" y="${height - 3}" width="0" height="3">${moves}</rect>`];
  }

  #classOf(shape: TemplateResult): string {
    const drawn = this.#renderer.draw(svg`<svg class="picture">${shape}</svg>`).firstElementChild;
    return (drawn && this.#renderer.classOf(drawn)) ?? '';
  }
}

const scaled = (scale: string, lines: readonly string[]): string[] =>
  scale === '' ? [...lines] : [`<g transform="${scale}">`, ...lines, '</g>'];

/** Breaks the caption of the scenario into lines that fit. */
export function captionLines(caption: string | null, { width }: Size): string[] {
  const lines = wrapped(caption ?? '', width - 2 * CAPTION.edge, CAPTION.fontSize);
  return lines.length <= CAPTION.lines
    ? lines
    : [...lines.slice(0, CAPTION.lines - 1), `${lines[CAPTION.lines - 1]} …`];
}

/** The indices of the values that are needed to draw a line through all values with straight segments. */
export function significantPoints(values: readonly number[], tolerance = 2): number[] {
  const keptIndices = [0];
  let from = 0;
  for (let to = 2; to < values.length; to += 1) {
    const [a, b] = [values[from] ?? 0, values[to] ?? 0];
    const deviates = values
      .slice(from, to)
      .some((value, i) => Math.abs(value - (a + ((b - a) * i) / (to - from))) > tolerance);
    if (deviates) {
      from = to - 1;
      keptIndices.push(from);
    }
  }
  if (values.length > 1) keptIndices.push(values.length - 1);
  return keptIndices;
}

/** Formats a number with four decimals at most. */
const formatShort = (n: number): string => String(Math.round(n * 10_000) / 10_000).replace(/^0\./, '.');
