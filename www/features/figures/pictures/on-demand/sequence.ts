// The picture `sequence`: the messages of one operation, or of a range of time.

import type { TemplateResult } from 'lit-html';
import { clusterState } from '../../../../base/engine/cluster-state.ts';
import type { SessionView } from '../../../../base/engine/engine.ts';
import type { Sliced } from '../../../../base/engine/sliced.ts';
import { t } from '../../../../base/translations/t.ts';
import { isHidden } from '../../../../diagrams/appearance.ts';
import { sequenceDiagram } from '../../../../diagrams/sequence/sequence.ts';
import type { Sequence } from '../../../../diagrams/sequence/types.ts';
import styles from '../../../../diagrams/style/sequence.css?inline';
import {
  type SequenceRequest,
  sequenceInSlices,
  sequenceOf,
} from '../../../../diagrams/trace-queries/sequence/model.ts';
import { sequencesOfStills } from '../../../../diagrams/trace-queries/sequence/stills.ts';
import type { Ui } from '../../../../diagrams/types.ts';
import type { Frame } from '../../../../generated/engine.ts';
import { duration } from '../../../../run/explain/format.ts';
import { FIELDS } from '../../../../stage/scene/fields.ts';
import type { Scene } from '../../../../stage/scene/scene.ts';
import type { ViewModel } from '../../../../stage/state/view-model.ts';
import { FieldError } from '../../state/field-error.ts';
import { isStoryboard, statedPictures } from '../../state/outline.ts';
import type { Painting, PaintRequest } from '../../state/painters.ts';
import { fittedArea } from '../areas.ts';
import { requireRaft, requireServers } from '../checks.ts';
import type { PictureDefinition, StageRequest } from '../definition.ts';

export default {
  about: 'the messages of the clip, or of the operation that `follow` names',
  traits: { time: 'clip', field: 'follow' },
  layers: {
    heartbeats: {
      label: 'Heartbeats',
      about:
        'Also the heartbeats, with notes where a follower commits, where a server applies, and where a lease is extended. A step with other messages shows only the heartbeats that have an effect.',
    },
    disks: {
      label: 'Disks',
      about: "A note where an operation's entry reaches a disk. Without it, only a slow disk gets one.",
    },
    numbers: { label: 'Numbers', about: 'A number for each step. A broadcast is one step.' },
  },
  button: { label: 'Sequence', isCommon: true, replacesOthers: true },
  styles,
  paint,
  onStage: ({ viewModel, follow, layers }) => followedSequence(viewModel, follow, layers),
} satisfies PictureDefinition;

function* paint(session: SessionView, scene: Scene, request: PaintRequest): Sliced<Painting> {
  const { follow, buttons } = scene;
  const { range, layers, stills = [], stillBefore } = request;
  const hasHeartbeats = layers.includes('heartbeats');
  requireServers('sequence', session.scenario(), request);
  if (hasHeartbeats) requireRaft('heartbeats', session.scenario());
  if (hasHeartbeats && isHidden(request, 'heartbeats'))
    throw new FieldError(FIELDS.figure.hide, '“show” asks for the heartbeats, and “hide” hides them.');
  const wanted: SequenceRequest = {
    follow,
    range,
    hasHeartbeats,
    hasBanners: scene.narration !== 'none' && !scene.story && !isStoryboard(scene),
    appearance: request.appearance,
    hasDisks: layers.includes('disks'),
  };
  const sequence = yield* sequenceInSlices(session, wanted);
  const { fromUs, toUs, notes } = sequence;
  // A button may still start the operation.
  if (follow && !buttons && notes[0]?.kind === 'no-operation')
    throw new FieldError(
      FIELDS.figure.follow,
      `${follow.client} has not started operation ${follow.nth} by ${duration(Math.min(toUs, clusterState(session).endUs))}.`,
    );
  const ownRange = stillBefore ? { ...range, fromUs: stillBefore.atUs + 1 } : range;
  const timesUs = follow ? [] : stills.map(({ atUs }) => atUs);
  const ofStills = yield* sequencesOfStills(session, { ...wanted, range: ownRange }, sequence, timesUs);
  return {
    ...(follow && toUs > fromUs && { span: { fromUs, toUs } }),
    ...(!follow && statedPictures(scene).length === 1 && { atUs: toUs }),
    isUpright: true,
    describesItself: true,
    draw: (ui, width) =>
      sequenceDiagram(ofStills.get(ui.atUs) ?? sequence, ui, width, layers.includes('numbers')),
  };
}

export const sequenceArea = (sequence: Sequence, ui: Ui, isNumbered = false): TemplateResult =>
  fittedArea(t('Messages'), ui, (width) => sequenceDiagram(sequence, ui, width, isNumbered));

/** Without `follow`, these are the messages of the latest operation, or else of the whole run. */
export function followedSequence(
  viewModel: ViewModel,
  follow: StageRequest['follow'],
  layers: readonly string[] = [],
): TemplateResult {
  const subject = follow ?? latestOperation(viewModel.frame);
  const sequence = viewModel.query((session) => cachedSequence(session, viewModel, subject, layers));
  return sequenceArea(sequence, viewModel.ui, layers.includes('numbers'));
}

/** The run is simulated this far ahead, so that the diagram has its final size. It is more than the default client timeout. */
const AHEAD_US = 3_000_000;
const LOOK_AHEAD_MS = 100;

const ofRuns = new WeakMap<SessionView, { key: string; untilUs: number; sequence: Sequence }>();

function cachedSequence(
  session: SessionView,
  { frame, text }: ViewModel,
  subject: StageRequest['follow'],
  layers: readonly string[],
): Sequence {
  const key = JSON.stringify([subject, layers, frame.branch, text]);
  const known = ofRuns.get(session);
  if (known?.key === key && (known.sequence.isComplete || frame.atUs <= known.untilUs)) return known.sequence;
  const untilUs = session.lookAhead(frame.atUs + AHEAD_US, LOOK_AHEAD_MS);
  const chosen = { hasHeartbeats: layers.includes('heartbeats'), hasDisks: layers.includes('disks') };
  const sequence = sequenceOf(
    session,
    subject && 'toUs' in subject
      ? { follow: null, range: subject, ...chosen }
      : { follow: subject, range: { fromUs: 0, toUs: untilUs }, ...chosen },
  );
  ofRuns.set(session, { key, untilUs, sequence });
  return sequence;
}

function latestOperation({ clients }: Frame): SequenceRequest['follow'] {
  const seqs = clients.flatMap(({ current, last }) => (current ?? last)?.seq ?? []);
  return seqs.length > 0 ? { seq: Math.max(...seqs) } : null;
}
