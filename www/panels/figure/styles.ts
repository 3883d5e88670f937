// Fills the style sheets of figures and pictures. A picture's styles are added when it is first shown.

import cluster from '../../pictures/cluster.ts';
import type { Paintable } from '../../state/figure/painters.ts';
import figure from '../../style/figure.css?inline';
import lettering from '../../style/figure-lettering.css?inline';
import { figureSheet, pictureSheet } from '../../style/sheets.ts';
import timeSlider from '../../style/time-slider.css?inline';

const added = new Set<string>();

export function addPictureStyles({ styles }: Paintable): void {
  if (added.has(styles)) return;
  added.add(styles);
  pictureSheet.replaceSync([...added].join(''));
}

figureSheet.replaceSync(timeSlider + figure + lettering);
addPictureStyles(cluster);
