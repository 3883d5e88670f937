// Fills the style sheets of figures and pictures. A picture's styles are added when it is first shown.

import lettering from '../../../diagrams/style/figure-lettering.css?inline';
import { figureSheet, pictureSheet } from '../../../stage/style/sheets.ts';
import cluster from '../pictures/cluster.ts';
import type { Paintable } from '../state/painters.ts';
import figure from './figure.css?inline';
import timeSlider from './time-slider.css?inline';

const added = new Set<string>();

export function addPictureStyles({ styles }: Paintable): void {
  if (added.has(styles)) return;
  added.add(styles);
  pictureSheet.replaceSync([...added].join(''));
}

figureSheet.replaceSync(timeSlider + figure + lettering);
addPictureStyles(cluster);
