// Draws the regions of a cluster behind its servers: the map, a card for each region, and the round trips between them.

import { nothing, svg } from 'lit-html';
import type { Frame } from '../../generated/engine.ts';
import { leaderOf } from '../../run/explain/quorum.ts';
import { labelOf, type PlacedLayer, type Styled } from '../appearance.ts';
import { censusOf } from '../cluster/islands.ts';
import { areApart, centreOf, type Ground } from '../cluster/layout.ts';
import { sideOf } from '../cluster/partition-sides.ts';
import type { Scene } from '../cluster/scene.ts';
import { membersOf } from '../cluster/zones.ts';
import { type Box, isInBox, overlap, type Path, type Point, pointOnPath, round } from '../geometry.ts';
import { boxAround, lineWithGaps } from '../keep-clear.ts';
import { classes, dispatching } from '../selectable.ts';
import { fitted, textWidth } from '../text-size.ts';
import { pointsOn } from './arcs.ts';
import { nearestIn, TITLE, withHeading } from './cards.ts';
import type { RegionsLayout } from './layout.ts';
import { roundTripText, roundTripUs } from './round-trips.ts';

interface Arc {
  readonly ends: readonly [Ground, Ground];
  readonly path: Path;
  readonly text: string;
  readonly isCut: boolean;
  /** `undefined` if the arc has no room for its text. */
  readonly label: Box | undefined;
}

/** With more regions, only the arcs of one are drawn. */
const ALL_ARCS_UP_TO = 3;
/** Where on its arc a label may stand, the best first. */
const LABEL_PLACES = [0.5, 0.44, 0.56, 0.38, 0.62, 0.32, 0.68, 0.26, 0.74, 0.2, 0.8];
const LABEL_HEIGHT = 16;

export function placeRegions(scene: Scene): PlacedLayer {
  const { whole, ui } = scene;
  const layout = scene.layout as RegionsLayout;
  const focus = focusOf(layout, whole, ui.site);
  const arcs = arcsOf(layout, whole, focus);
  const cards = layout.grounds.map((ground) => cardOf(ground, arcs, focus, scene));
  const hasChosenCard = layout.grounds.some((ground) => isChosen(ground, ui.site));
  const labels = arcs.flatMap(({ label }) => label ?? []);
  return {
    boxes: [...cards.flatMap(({ texts }) => texts), ...labels],
    draw: (texts) => svg`<g class=${classes('regions-map', hasChosenCard && 'chosen')}>
      ${layout.map ? svg`<path class="coast" d=${layout.map.land()} />` : nothing}
      ${arcs.map((arc) => drawArc(arc, [...texts, ...layout.grounds.map(({ box }) => box)]))}
      ${layout.map?.pins.map((pin, i) => drawPin(pin, (layout.grounds[i] as Ground).box, texts))}
      ${cards.map(({ drawn }) => drawn)}</g>`,
  };
}

const isChosen = (ground: Ground, site: readonly string[] | null): boolean =>
  String(site) === String(membersOf(ground));

/** The region that the user has chosen, or else the leader's. */
function focusOf(
  { grounds }: RegionsLayout,
  frame: Frame,
  chosen: readonly string[] | null | undefined,
): Ground | undefined {
  const member = chosen?.[0] ?? leaderOf(frame)?.id ?? '';
  return grounds.find((ground) => ground.region && membersOf(ground).includes(member)) ?? grounds[0];
}

function arcsOf(layout: RegionsLayout, frame: Frame, focus: Ground | undefined): Arc[] {
  const regions = layout.grounds.filter(({ region }) => region);
  const pairs = regions.flatMap((one, i) => regions.slice(i + 1).map((other) => [one, other] as const));
  const drawn = pairs.filter((ends) => regions.length <= ALL_ARCS_UP_TO || (focus && ends.includes(focus)));
  const taken = layout.grounds.map(({ box }) => withHeading(box));
  for (const pin of layout.map?.pins ?? []) taken.push(boxAround(pin, { width: 8, height: 8 }));
  const arcs: Arc[] = [];
  for (const ends of drawn) {
    const [some, others] = [membersOf(ends[0]), membersOf(ends[1])];
    const us = roundTripUs(some, others, frame);
    if (us === null) continue;
    const isCut = some.every((one) => others.every((other) => areApart(one, other, layout)));
    const [path, text] = [layout.arcBetween(...ends), isCut ? '✕' : roundTripText(us)];
    const size = { width: Math.ceil(textWidth(text)) + 10, height: LABEL_HEIGHT };
    const label = LABEL_PLACES.map((t) => boxAround(pointOnPath(path, t), size)).find(
      (box) => isInside(box, layout) && !taken.some((other) => overlap(box, other)),
    );
    if (label) taken.push(label);
    arcs.push({ ends, path, text, isCut, label });
  }
  return arcs;
}

const isInside = ({ x, y, width, height }: Box, { size }: RegionsLayout): boolean =>
  x >= 0 && y >= 0 && x + width <= size.width && y + height <= size.height;

/** A short arc between two neighbours has no room for its label, and would be only a speck. */
function drawArc({ path, text, isCut, label }: Arc, covered: readonly Box[]): unknown {
  if (!label) return nothing;
  const { x, y, width, height } = label;
  return svg`<g class=${classes('distance', isCut && 'cut')} aria-hidden="true"><path d=${lineWithGaps(pointsOn(path), covered)} />
    <rect x=${round(x)} y=${round(y)} width=${width} height=${height} rx=${height / 2} />
    <text x=${round(x + width / 2)} y=${round(y + 12)}>${text}</text></g>`;
}

function drawPin(pin: Point, card: Box, texts: readonly Box[]): unknown {
  if (isInBox(pin, card)) return nothing;
  return svg`<g class="pin"><path d=${lineWithGaps([pin, nearestIn(card, pin)], texts)} /><circle cx=${round(pin.x)} cy=${round(pin.y)} r="3.2" /></g>`;
}

function cardOf(ground: Ground, arcs: readonly Arc[], focus: Ground | undefined, scene: Scene) {
  const { whole, ui, dispatch } = scene;
  const { box, title = '', region } = ground;
  const members = membersOf(ground);
  const state = stateOf(ground, whole, ui);
  const toFocus = arcs.find(
    ({ ends }) => ground !== focus && ends.includes(ground) && focus && ends.includes(focus),
  );
  const distance =
    toFocus && !toFocus.label && !toFocus.isCut
      ? [
          labelOf(ui, '# to #|distance', toFocus.text, focus?.title ?? ''),
          labelOf(ui, '# away', toFocus.text),
          toFocus.text,
        ]
      : [''];
  const heading = fitted(state.verdicts ?? distance, box.width + 4, 11, true);
  const name = fitted([title], box.width - 6, TITLE.size, true);
  const x = round(box.x + box.width / 2);
  const lineAt = (text: string, y: number, size: number) =>
    text ? [{ ...boxAround({ x, y: y - 4 }, { width: textWidth(text, size, true), height: size + 3 }) }] : [];
  const distances = arcs
    .filter(({ ends, isCut }) => ends.includes(ground) && !isCut)
    .map(({ ends, text }) => labelOf(ui, '#: #', ends.find((end) => end !== ground)?.title ?? '', text));
  const spoken = [title, state.verdicts?.[0], ...distances].filter(Boolean).join(', ');
  const choose =
    region && ui.isOnStage ? dispatching(dispatch, { type: 'siteChosen', names: members }) : nothing;
  return {
    texts: [...lineAt(name, box.y + 15, TITLE.size), ...lineAt(heading, box.y - 4, 11)],
    drawn: svg`<g class=${classes('region-card', state.look, isChosen(ground, ui.site) && 'selected')} role=${region ? 'button' : nothing} tabindex=${region ? 0 : nothing}
        aria-label=${region ? spoken : nothing} @click=${choose} @keydown=${choose}>
      <rect class="card" x=${round(box.x)} y=${round(box.y)} width=${round(box.width)} height=${round(box.height)} rx="12" />
      ${strays(ground, scene)}
      <text class="title" x=${x} y=${round(box.y + 15)} font-size=${TITLE.size}>${name}</text>
      ${heading ? svg`<text class="verdict" x=${x} y=${round(box.y - 4)}>${heading}</text>` : nothing}</g>`,
  };
}

/** What a fault has done to a region. Each list of verdicts begins with the longest way to say it. */
function stateOf(
  { servers }: Ground,
  frame: Frame,
  ui: Styled,
): { look?: string; verdicts?: readonly string[] } {
  const running = frame.servers.filter(({ id, up }) => up && servers.includes(id));
  const [first] = running;
  if (!first) return servers.length > 0 ? { look: 'lost', verdicts: [labelOf(ui, 'down')] } : {};
  const side = sideOf(first.id, frame);
  if (running.some(({ id }) => sideOf(id, frame) !== side)) return { verdicts: [labelOf(ui, 'split')] };
  const group = frame.groups?.[side];
  if (!group) return {};
  const { verdicts, isMinority } = censusOf(group, frame, ui);
  if (isMinority) return { look: 'minority', verdicts };
  const isAlone = group.every((id) => servers.includes(id) || !id.startsWith('S'));
  return { verdicts: isAlone ? verdicts : [labelOf(ui, 'in the majority'), labelOf(ui, 'majority')] };
}

/** If a partition runs through a region, the servers on a side without a majority are tinted one by one. */
function strays({ servers }: Ground, { whole, layout }: Scene): unknown {
  if (new Set(servers.map((id) => sideOf(id, whole))).size < 2) return nothing;
  return servers.map((id) => {
    const group = whole.groups?.[sideOf(id, whole)];
    if (!group || !censusOf(group, whole).isMinority) return nothing;
    const { x, y } = centreOf(id, layout);
    return svg`<circle class="stray" cx=${round(x)} cy=${round(y)} r=${layout.r + 8} />`;
  });
}
