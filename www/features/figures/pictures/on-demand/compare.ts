// The picture `compare`: one read in each read mode.

import { html, type TemplateResult } from 'lit-html';
import { clusterState } from '../../../../base/engine/cluster-state.ts';
import type { SessionView } from '../../../../base/engine/engine.ts';
import { type Sliced, seekInSlices } from '../../../../base/engine/sliced.ts';
import { isChinese } from '../../../../base/translations/language.ts';
import { t } from '../../../../base/translations/t.ts';
import { fittedArea } from '../../../../stage/panels/stage/fitted-area.ts';
import { FIELDS } from '../../../../stage/scene/fields.ts';
import type { Scene } from '../../../../stage/scene/scene.ts';
import styles from '../../../reads/compare.css?inline';
import { type ComparedReads, compareDiagram } from '../../../reads/diagram.ts';
import { askFiveWays } from '../../../reads/five-ways.ts';
import { FieldError } from '../../state/field-error.ts';
import { isTimeless } from '../../state/outline.ts';
import type { Painting, PaintRequest } from '../../state/painters.ts';
import type { PictureDefinition, StageRequest } from '../definition.ts';

export default {
  about:
    'what each read mode returns at `at`, or else at the end. `read="C1.S1.x"` chooses the read, and `modes` the rows.',
  traits: { time: 'none', field: 'modes' },
  layers: {},
  button: { label: 'Compare reads', isCommon: true, needsRaft: true, replacesOthers: true },
  styles,
  paint,
  onStage,
} satisfies PictureDefinition;

/** The question is asked at the playhead. At time 0 there is nothing to read yet, so the default is the last moment of the clip. */
function* paint(session: SessionView, scene: Scene, { range }: PaintRequest): Sliced<Painting> {
  const { mode, modes, lang } = scene;
  const ask = () => askFiveWays(session, 'read' in mode ? mode.read : {});
  const playheadUs = session.atUs();
  // A scenario that has ended answers no read.
  const atUs = Math.max(
    0,
    Math.min(playheadUs || range.toUs, (clusterState(session).scenarioEndUs ?? Infinity) - 1),
  );
  if (atUs !== playheadUs) yield* seekInSlices(session, atUs);
  let reads = ask();
  if (atUs !== playheadUs) session.seek(playheadUs);
  if (reads.rows.length === 0) throw new FieldError(FIELDS.common.pictures, reads.comparison.text);
  return {
    atUs,
    describesItself: true,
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
}

function onStage({ viewModel: { query, ui }, isPlaying }: StageRequest): TemplateResult {
  const compared = query((session) => shownReads(session, isPlaying));
  if (compared.rows.length === 0) return html`<p class="soft">There are no reads to compare.</p>`;
  return fittedArea(t('Read modes'), ui, (width) => compareDiagram(compared, ui, width));
}

const comparisons = new WeakMap<SessionView, { key: string; reads: ComparedReads }>();

/** A read at the playhead in each mode. During playback the rows stay, because five simulations are too slow for each frame. */
function shownReads(session: SessionView, isPlaying: boolean): ComparedReads {
  const key = `${session.atUs()} ${session.seq()}`;
  const known = comparisons.get(session);
  if (known && (known.key === key || isPlaying)) return known.reads;
  const reads = { ...askFiveWays(session, {}), hasReasons: true, isCompact: true };
  comparisons.set(session, { key, reads });
  return reads;
}
