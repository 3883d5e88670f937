// What a region is called in pictures and sentences.

import { type Styled, translated } from '../appearance.ts';
import { cityNamed } from './cities.ts';

/** The name that an author has given a region, or that of its city, or else the one in the scenario. */
export const regionTitle = (ui: Styled, region: string): string =>
  ui.appearance?.names.get(region) ??
  ui.names?.get(region) ??
  translated(ui, cityNamed(region)?.title ?? region);
