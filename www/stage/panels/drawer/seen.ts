// Removes from the space-time diagram what the visitor has not watched. The narrator has simulated beyond the playhead.

import { lanesUntil } from '../../../diagrams/timeline/past.ts';
import type { SpaceTimeData } from '../../../diagrams/types.ts';
import type { ViewModel } from '../../state/view-model.ts';

let last: { whole: SpaceTimeData; seenUs: number; seen: Pick<SpaceTimeData, 'arrows' | 'lanes'> } | undefined;

export function seenPart({ spaceTime: whole, reachedUs: seenUs, ui, query }: ViewModel): SpaceTimeData {
  if (whole.frame.endUs <= seenUs) return whole;
  // The diagram is drawn again whenever it gets other arrays.
  if (last?.whole.lanes !== whole.lanes || last.seenUs !== seenUs) {
    const { commits, writes } = whole.lanes;
    const lanes = {
      ...lanesUntil(whole.lanes, seenUs),
      commits: commits.filter(([, atUs]) => atUs <= seenUs),
      writes: writes
        .filter(([, atUs]) => atUs <= seenUs)
        .map(([server, atUs, syncedUs]): (typeof writes)[number] => [
          server,
          atUs,
          syncedUs > seenUs ? 0 : syncedUs,
        ]),
    };
    const { fromUs, toUs } = ui.window;
    const arrows =
      whole.arrows.length > 0 ? query((session) => session.arrows(fromUs, toUs, seenUs)) : whole.arrows;
    last = { whole, seenUs, seen: { lanes, arrows } };
  }
  return { ...whole, ...last.seen, frame: { ...whole.frame, endUs: seenUs } };
}
