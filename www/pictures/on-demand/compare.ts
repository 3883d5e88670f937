// Compare reads as a figure's picture.

import { isChinese } from '../../diagrams/appearance/labels.ts';
import { compareDiagram } from '../../diagrams/compare.ts';
import { seekInSlices } from '../../engine/sliced.ts';
import { FIELDS } from '../../scene/fields.ts';
import { askFiveWays } from '../../state/five-ways.ts';
import { FieldError } from '../../state/figure/field-error.ts';
import { isTimeless } from '../../state/figure/outline.ts';
import type { Painter } from '../../state/figure/painters.ts';

/** The question is asked at the playhead. At time 0 there is nothing to read yet, so the default is the last moment of the clip. */
export const paintCompare: Painter = function* (session, scene, range) {
  const { mode, modes, lang } = scene;
  const ask = () => askFiveWays(session, mode.type === 'play' ? mode.read : {});
  const playheadUs = session.atUs();
  // A scenario that has ended answers no read.
  const atUs = Math.max(
    0,
    Math.min(playheadUs || range.toUs, (session.frame(1, 0).scenarioEndUs ?? Infinity) - 1),
  );
  if (atUs !== playheadUs) yield* seekInSlices(session, atUs);
  let reads = ask();
  if (atUs !== playheadUs) session.seek(playheadUs);
  if (reads.rows.length === 0) throw new FieldError(FIELDS.common.pictures, reads.comparison.text);
  return {
    atUs,
    draw(ui, width, frame) {
      // A link in the article can seek. Beside a picture that plays, the rows stay: five simulations are too slow for each frame.
      if (isTimeless(scene) && frame.atUs !== reads.atUs && frame.atUs > 0 && !frame.ended) reads = ask();
      const rows = modes?.length
        ? modes.flatMap((way) => reads.rows.filter((row) => row.way === way))
        : reads.rows;
      return compareDiagram(
        { question: reads.question, rows, hasReasons: !isChinese(lang ?? '') },
        ui,
        width,
      );
    },
  };
};
