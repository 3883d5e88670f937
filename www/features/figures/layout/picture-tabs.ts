// On a phone, the pictures of a `replay` take turns below its cluster, as they do on the stage. Stacked, they would be higher than the screen.

import type { Label } from '../../../base/translations/labels.ts';
import { PADDING } from '../state/outline.ts';
import type { PlacedPicture } from './panel-layout.ts';

export interface PictureTabs {
  readonly labels: readonly Label[];
  readonly open: number;
}

interface TabbedDrawing {
  readonly pictures: readonly PlacedPicture[];
  /** All tabs have the same height. */
  readonly height: number;
  readonly pictureTabs: PictureTabs;
}

/** The first is open until the reader chooses another. */
const TABS = [
  ['moves', 'Moves'],
  ['logs', 'Logs'],
  ['analysis', 'Analysis'],
] as const;

/** `stacked` are the pictures in one column. `null` if they need no tabs. */
export function inTabs(stacked: readonly PlacedPicture[], chosen: number): TabbedDrawing | null {
  const tabs = TABS.filter(([name]) => stacked.some((picture) => picture.name === name));
  const tabbed = stacked.slice(-tabs.length);
  if (tabs.length < 2 || !tabbed.every(({ name }) => tabs.some(([own]) => own === name))) return null;
  const open = chosen < tabs.length ? chosen : 0;
  const top = tabbed[0]?.box.y ?? 0;
  const height = Math.max(...tabbed.map(({ box }) => box.height));
  const pictures = stacked.slice(0, -tabs.length);
  for (const { box, ...picture } of tabbed)
    if (picture.name === tabs[open]?.[0])
      pictures.push({ ...picture, box: { ...box, y: top + (height - box.height) / 2 } });
  return {
    pictures,
    height: top + height + PADDING,
    pictureTabs: { labels: tabs.map(([, label]) => label), open },
  };
}
