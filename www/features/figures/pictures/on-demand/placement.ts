// The picture `placement`: what the clients of each region get, and what the loss of each region does.

import { html, type TemplateResult } from 'lit-html';
import { clusterState } from '../../../../base/engine/cluster-state.ts';
import type { SessionView } from '../../../../base/engine/engine.ts';
import type { Sliced } from '../../../../base/engine/sliced.ts';
import { t, withLabels } from '../../../../base/translations/t.ts';
import type { Styled } from '../../../../diagrams/appearance.ts';
import { regionTitle } from '../../../../diagrams/regions/titles.ts';
import { fittedArea } from '../../../../stage/panels/stage/fitted-area.ts';
import { FIELDS } from '../../../../stage/scene/fields.ts';
import type { Scene } from '../../../../stage/scene/scene.ts';
import styles from '../../../placement/diagram.css?inline';
import { placementDiagram } from '../../../placement/diagram.ts';
import { measured, placementWork } from '../../../placement/measured.ts';
import { measure, type Placement, questionAt, unanswered } from '../../../placement/placement.ts';
import { latencyTable, lossTable, methodText, warningOn } from '../../../placement/tables.ts';
import { FieldError } from '../../state/field-error.ts';
import type { Painting } from '../../state/painters.ts';
import type { PictureDefinition, StageRequest } from '../definition.ts';

const NEEDS_REGIONS = 'The picture “placement” needs the built-in Raft, and at least two regions.';

export default {
  about:
    'what clients wait for in each region, and what the loss of each region does. The server in `read="C1.S3.x"` chooses the leader’s region.',
  traits: { time: 'none' },
  layers: {},
  button: null,
  styles,
  paint,
  onStage,
} satisfies PictureDefinition;

function drawn(placement: Placement, ui: Styled, width: number): ReturnType<typeof placementDiagram> {
  const titleOf = (region: string) => regionTitle(ui, region);
  return withLabels(ui.appearance?.labels ?? ui.translations, () => {
    const tables = [latencyTable(placement, titleOf), lossTable(placement, titleOf)];
    return placementDiagram(tables, `${warningOn(placement)} ${methodText()}`.trim(), width);
  });
}

function* paint(session: SessionView, { mode }: Scene): Sliced<Painting> {
  const frame = clusterState(session);
  const { regions = [], protocol, atUs } = frame;
  const question =
    regions.length > 1 &&
    protocol === 'raft' &&
    questionAt(frame, regions, 'read' in mode ? mode.read.server : undefined);
  if (!question) throw new FieldError(FIELDS.common.pictures, NEEDS_REGIONS);
  const placement = yield* measure(unanswered(question));
  return { atUs, describesItself: true, draw: (ui, width) => drawn(placement, ui, width) };
}

function onStage({ viewModel: { frame, ui } }: StageRequest): TemplateResult {
  const { regions = [], protocol } = frame;
  const question = regions.length > 1 && protocol === 'raft' && questionAt(frame, regions);
  if (!question) return html`<p class="soft">${NEEDS_REGIONS}</p>`;
  return html`${measured(placementWork(question), ({ result }) => fittedArea(t('Read modes'), ui, (width) => drawn(result, ui, width)))}`;
}
