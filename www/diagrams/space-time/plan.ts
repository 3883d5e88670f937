// Decides where everything in the space-time diagram goes. The texts come first, because all lines leave gaps for them.

import { translatable } from '../../base/translations/t.ts';
import type { LaneMark } from '../../generated/engine.ts';
import { translated } from '../appearance.ts';
import { type Box, overlap, type SpaceTimeLayout } from '../geometry.ts';
import { boxAround } from '../keep-clear.ts';
import { grown, sidesOf } from '../segments.ts';
import { textWidth } from '../text-size.ts';
import type { SpaceTimeData, Ui } from '../types.ts';
import { drawnArrows } from './arrows.ts';
import { type BandLabel, bandLabels, bandsOf, withBands } from './bands.ts';
import { barsOf } from './client-lanes.ts';
import { writesOf } from './disk-writes.ts';
import { placeLabels } from './labels.ts';
import { FONT_SIZE, SIGN_RADIUS, textBox } from './layout.ts';
import { namedArrows, placeMessageLabels, withNamedInFront } from './message-labels.ts';
import { partitionsOf } from './partitions.ts';
import { violationPlaces } from './selection.ts';
import { commitsOf, type PlacedSign, placeSigns } from './sign-places.ts';

export type Plan = ReturnType<typeof planOf>;

/** A band that begins at one of these events says the same as its label. */
const BEGIN_BANDS: readonly LaneMark['kind'][] = [
  'timeout',
  'elected',
  'crashed',
  'poweredOff',
  'paused',
  'blocked',
];

const LABELS_HINT = translatable('zoom in to see labels');

const SIGN = { width: 2 * SIGN_RADIUS, height: 2 * SIGN_RADIUS };

/** Only the events up to `toldUs` get texts. If not all messages can have labels, those around `lastSentUs` get them. */
export function planOf(
  data: SpaceTimeData,
  plain: SpaceTimeLayout,
  ui: Ui,
  toldUs: number,
  lastSentUs: number,
) {
  const bands = bandsOf(data, plain);
  const layout = withBands(plain, bands);
  const { arrows: plainArrows, hint: arrowsHint } = drawnArrows(data, layout);
  const { named, isPartial } = namedArrows(plainArrows, data, ui, lastSentUs);
  const hintText = isPartial ? LABELS_HINT : arrowsHint;
  const arrows = data.wordsOf ? withNamedInFront(plainArrows, named) : plainArrows;
  const signs = placeSigns(data, layout, ui);
  const rings = violationPlaces(data.frame, layout, ui.highlight);
  const [commits, writes] = [commitsOf(data, layout), writesOf(data, layout)];
  const bars = barsOf(
    data,
    layout,
    ui,
    rings.map((at) => boxAround(at, SIGN)),
  );
  const circles = [...signs, ...rings].sort((a, b) => a.x - b.x);
  const inBands = bandLabels(bands, circles, arrows, layout, toldUs, ui);
  const discs = circles.map((at) => boxAround(at, SIGN));
  const hint = hintText === null ? null : hintLabel(translated(ui, hintText), layout, discs);
  const fixed = [...inBands, ...(hint ? [hint] : [])].map(({ box }) => box);
  const partitions = partitionsOf(data, layout);
  const edges = partitions.flatMap(({ box }) => sidesOf(box));
  const solids = [...discs, ...fixed, ...commits, ...edges, ...[...bands, ...writes].map(({ box }) => box)];
  const told = signs.filter(({ mark }) => mark.atUs <= toldUs);
  const barBoxes = bars.flatMap(({ label }) => label?.box ?? []);
  const ofMessages = placeMessageLabels(
    named,
    { layout, arrows, solids: [...solids, ...barBoxes] },
    bands,
    ui,
  );
  fixed.push(...ofMessages.map(({ box }) => box));
  solids.push(...ofMessages.map(({ box }) => grown(box, 2)));
  const labels = placeLabels(needingLabels(withJoinedSettings(told), inBands), { layout, arrows, solids });
  const ofBars = bars.flatMap(({ label }) => label ?? []);
  /** Lines that are drawn before the bars pass behind them, so they need no gap there. */
  const texts = [...fixed, ...[...labels, ...ofBars.filter((one) => one.isBeside)].map(({ box }) => box)];
  const allTexts = [...texts, ...ofBars.map(({ box }) => box)];
  return {
    layout,
    partitions,
    bands,
    inBands,
    arrows,
    hint,
    signs,
    rings,
    commits,
    writes,
    bars,
    labels,
    ofMessages,
    texts,
    allTexts,
  };
}

/** The signs of one move's settings stand side by side, so only the last one has room for a label. That label names them all. */
function withJoinedSettings(signs: readonly PlacedSign[]): PlacedSign[] {
  const isSetting = ({ mark, lane }: PlacedSign): boolean => mark.kind === 'setting' && lane < 0;
  const byTime = Map.groupBy(signs.filter(isSetting), ({ mark }) => mark.atUs);
  return signs.flatMap((sign) => {
    const together = isSetting(sign) ? byTime.get(sign.mark.atUs) : undefined;
    if (!together) return sign;
    if (sign !== together.reduce((a, b) => (b.x > a.x ? b : a))) return [];
    return { ...sign, mark: { ...sign.mark, text: together.map(({ mark }) => mark.text).join(', ') } };
  });
}

function needingLabels(signs: readonly PlacedSign[], inBands: readonly BandLabel[]) {
  const configurations = new Set<string>();
  return signs.filter(({ mark, lane }) => {
    // A configuration is named only where the first server adopts it.
    if (mark.kind === 'configuration') {
      if (configurations.has(mark.text)) return false;
      configurations.add(mark.text);
    }
    if (!BEGIN_BANDS.includes(mark.kind)) return mark.text !== '';
    return !inBands.some(({ band }) => band.lane === lane && band.span.fromUs === mark.atUs);
  });
}

/** The hint stands among the notes on the cluster, as far right as their signs allow. */
function hintLabel(text: string, { scale, notesY }: SpaceTimeLayout, signs: readonly Box[]) {
  const width = textWidth(text, FONT_SIZE);
  for (const end of [scale.right, ...signs.map(({ x }) => x).reverse()]) {
    const box = textBox(end - width - 4, notesY, width);
    if (box.x >= scale.left && !signs.some((sign) => overlap(box, sign))) return { text, box };
  }
  return null;
}
