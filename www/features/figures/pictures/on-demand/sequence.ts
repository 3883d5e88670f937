// The picture `sequence`: the messages of one operation, or of a range of time.

import { clusterState } from '../../../../base/engine/cluster-state.ts';
import type { SessionView } from '../../../../base/engine/engine.ts';
import type { Sliced } from '../../../../base/engine/sliced.ts';
import { isHidden } from '../../../../diagrams/appearance.ts';
import { sequenceDiagram } from '../../../../diagrams/sequence/sequence.ts';
import styles from '../../../../diagrams/style/sequence.css?inline';
import { type SequenceRequest, sequenceInSlices } from '../../../../diagrams/trace-queries/sequence/model.ts';
import { sequencesOfStills } from '../../../../diagrams/trace-queries/sequence/stills.ts';
import { duration } from '../../../../run/explain/format.ts';
import { followedSequence } from '../../../../stage/panels/stage/sequence-area.ts';
import { FIELDS } from '../../../../stage/scene/fields.ts';
import type { Scene } from '../../../../stage/scene/scene.ts';
import { FieldError } from '../../state/field-error.ts';
import { isStoryboard, statedPictures } from '../../state/outline.ts';
import type { Painting, PaintRequest } from '../../state/painters.ts';
import { requireRaft, requireServers } from '../checks.ts';
import type { PictureDefinition } from '../definition.ts';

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
