// The picture `analysis`: the four lines of the stage, at the playhead.

import type { SessionView } from '../../../../base/engine/engine.ts';
import { analysisDiagram, spokenLines } from '../../../../diagrams/analysis.ts';
import { memo } from '../../../../diagrams/memo.ts';
import styles from '../../../../diagrams/style/findings.css?inline';
import type { AnalysisLine } from '../../../../run/explain/analysis/line.ts';
import { fittedArea } from '../../../../stage/panels/stage/fitted-area.ts';
import { FIELDS } from '../../../../stage/scene/fields.ts';
import type { Scene } from '../../../../stage/scene/scene.ts';
import { analysisAt, linesOf } from '../../../../stage/state/analysis-reader.ts';
import { FieldError } from '../../state/field-error.ts';
import { hasControls } from '../../state/outline.ts';
import type { Painting, PaintRequest } from '../../state/painters.ts';
import { requireRaft } from '../checks.ts';
import type { PictureDefinition } from '../definition.ts';

export default {
  about:
    'whether the cluster can commit, who can lead next, which writes are safe, and whether a read can be stale',
  traits: { time: 'moment', hasFinePrint: true },
  layers: {},
  button: { label: 'Analysis', needsRaft: true },
  styles,
  paint,
  onStage({ viewModel: { ui, query } }) {
    const lines = linesOf(
      query((session) => (ui.motion ? session.analysisWhilePlaying() : session.analysis())),
      ui,
    );
    return fittedArea('Analysis', ui, (width) => analysisDiagram(lines, { width, isSteady: true }));
  },
} satisfies PictureDefinition;

const knownLines = memo<AnalysisLine[]>();

function paint(session: SessionView, scene: Scene, request: PaintRequest): Painting {
  const scenario = session.scenario();
  requireRaft('analysis', scenario);
  if (scenario.program !== null)
    throw new FieldError(FIELDS.common.pictures, '“analysis” needs the built-in Raft.');
  return {
    column: 'side',
    isUpright: true,
    leastWidth: 300,
    describesItself: true,
    draw(ui, width, frame) {
      const playsOn = ui.motion !== undefined && frame.seq === session.seq();
      const lines = knownLines(request, [frame.seq, playsOn || frame.atUs], () =>
        linesOf(playsOn ? session.analysisWhilePlaying() : analysisAt(session, frame), request),
      );
      const noteOf = ({ note }: AnalysisLine) => note;
      // The frames of a GIF say that they are no stills, although they have no controls.
      if (!(ui.isStill ?? !hasControls(scene))) return analysisDiagram(lines, { width, isSteady: true });
      // An image of the stage need not repeat the answer above it.
      const others = lines.filter(
        ({ id }) => frame.atUs !== scene.answeredUs || !scene.answers?.includes(id),
      );
      return {
        ...analysisDiagram(others, { width, detailsOf: noteOf }),
        description: spokenLines(others, noteOf),
      };
    },
  };
}
