// A sequence diagram on the stage.

import type { TemplateResult } from 'lit-html';
import type { SessionView } from '../../../base/engine/engine.ts';
import { t } from '../../../base/translations/t.ts';
import { sequenceDiagram } from '../../../diagrams/sequence/sequence.ts';
import type { Sequence } from '../../../diagrams/sequence/types.ts';
import { type SequenceRequest, sequenceOf } from '../../../diagrams/trace-queries/sequence/model.ts';
import type { Ui } from '../../../diagrams/types.ts';
import type { Frame } from '../../../generated/engine.ts';
import type { ViewModel } from '../../state/view-model.ts';
import { fittedArea } from './fitted-area.ts';

/** An operation, by its client or by its first event, or a range of time. `null` is the latest operation. */
export type Followed =
  | { readonly client: string; readonly nth: number }
  | { readonly seq: number }
  | { readonly fromUs: number; readonly toUs: number }
  | null;

export const sequenceArea = (sequence: Sequence, ui: Ui, isNumbered = false): TemplateResult =>
  fittedArea(t('Messages'), ui, (width) => sequenceDiagram(sequence, ui, width, isNumbered));

/** Without `follow`, these are the messages of the latest operation, or else of the whole run. */
export function followedSequence(
  viewModel: ViewModel,
  follow: Followed,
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
  subject: Followed,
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
