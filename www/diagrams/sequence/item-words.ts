// The texts of a sequence diagram's lifelines, arrows and notes, with the figure's names and in its language.

import type { WordedOperation } from '../../generated/engine.ts';
import { duration } from '../../run/explain/format.ts';
import { shortened } from '../../run/explain/operation-result.ts';
import { annotationText } from '../annotations/lanes.ts';
import { spokenAnnotation } from '../annotations/spoken.ts';
import { captionText, isHidden, labelOf, nameOf, operationText, type Styled } from '../appearance.ts';
import { configurationTexts, type MemberChange, singleChange } from '../members.ts';
import type { Name } from '../types.ts';
import { OTHERS, type SequenceArrow, type SequenceNote } from './types.ts';
import { countText, MAX_VALUE_LENGTH, messageText } from './words.ts';

export const lifelineName = (ui: Styled, id: Name): string =>
  id === OTHERS ? labelOf(ui, 'others') : nameOf(ui, id);

export function arrowText(ui: Styled, arrow: SequenceArrow): string {
  const { message, isOvertaken, isEarlier, count, rounds, reply } = arrow;
  if (rounds) return labelOf(ui, 'catches up: # round trips', rounds);
  let text = messageText(ui, message);
  if (reply) text = `${text} → ${messageText(ui, reply)}`;
  if (message.isHeld) text = labelOf(ui, '# (held)', text);
  else if (message.sent.event.type === 'Duplicated') text = labelOf(ui, '# (duplicate)', text);
  else if (isEarlier) text = labelOf(ui, '# (sent earlier)', text);
  else if (isOvertaken) text = labelOf(ui, '# (overtaken)', text);
  return count > 1 ? `${text} ×${count}` : text;
}

const PLAIN_NOTES = {
  restarts: 'restarted',
  pauses: 'paused',
  resumes: 'resumed',
  'loses-disk': 'disk wiped',
  'steps-down': 'steps down',
  'aborts-transfer': 'aborts the transfer',
  healed: 'network healed',
  blocked: 'blocked',
  'gives-up': 'gives up',
  stale: 'stale',
  'misses-lost-write': 'write lost',
  'local-read': 'reads its own copy',
  'lease-read': 'lease read: asks nobody',
  unsynced: 'not on disk yet',
  omitted: 'further messages omitted',
  'no-messages': 'no messages to show',
} as const;

const REFUSED_ORDERS = {
  notLeader: 'not the leader',
  handingOver: 'a transfer is under way',
  changeUnderWay: 'another change is under way',
  nothingCommitted: 'nothing committed in this term',
  noVoters: 'no voters would be left',
  nothingToChange: 'nothing to change',
  notCaughtUp: 'the learner has not caught up',
  notAnotherVoter: 'the target is not another voter',
} as const;

const SINGLE_CHANGES = {
  added: 'adds the voter #',
  learner: 'adds the learner #',
  promoted: 'promotes #',
  removed: 'removes #',
} as const;

function memberChangeText(ui: Styled, change: MemberChange): string {
  const single = singleChange(change);
  if (single) return labelOf(ui, SINGLE_CHANGES[single.kind], nameOf(ui, single.server));
  return labelOf(ui, 'switches to #', configurationTexts(ui, change.after)[0] ?? '');
}

function appliedText(
  ui: Styled,
  { entries, index, cell }: Extract<SequenceNote, { kind: 'applies' }>,
): string {
  if (entries > 1) return labelOf(ui, '# entries', entries);
  if (!cell?.operation) return labelOf(ui, 'entry #', index);
  return quotedOperation(ui, cell.operation);
}

const quotedOperation = (ui: Styled, operation: WordedOperation): string =>
  operation.words ? `“${operation.words}”` : shortened(operationText(ui, operation), MAX_VALUE_LENGTH);

export function noteText(ui: Styled, note: SequenceNote): string {
  const hidesTerms = isHidden({ appearance: ui.appearance }, 'term-numbers');
  switch (note.kind) {
    case 'crashes':
      return labelOf(ui, note.isRemoved ? 'removed' : note.isUnpowered ? 'no power' : 'crashed');
    case 'starts-election':
      return hidesTerms ? labelOf(ui, 'candidate') : labelOf(ui, 'candidate in term #', note.term);
    case 'elected':
      return hidesTerms ? labelOf(ui, 'leader') : labelOf(ui, 'leader of term #', note.term);
    case 'truncates':
      return labelOf(ui, 'truncates from entry #', note.index);
    case 'snapshot':
      return `${labelOf(ui, note.isReceived ? 'installs the snapshot' : 'takes a snapshot')} ≤ ${note.index}`;
    case 'changes-members':
      return memberChangeText(ui, note.change);
    case 'status':
      return labelOf(ui, note.status);
    case 'recovers':
      return labelOf(
        ui,
        'forced recovery: #',
        ...configurationTexts(ui, { ...note, outgoing: [], learners: [] }),
      );
    case 'refuses':
      return labelOf(ui, `${note.what} refused: #`, labelOf(ui, REFUSED_ORDERS[note.because]));
    case 'transfers':
      return labelOf(ui, 'transfers to #', nameOf(ui, note.to));
    case 'repeats':
      return labelOf(ui, `# more ${note.what}`, note.times);
    case 'banner':
      return captionText(ui, note);
    case 'annotation':
      return annotationText(ui, note.annotation, note.on !== null);
    case 'backs-up':
      return `${labelOf(ui, 'nextIndex')}[${nameOf(ui, note.follower)}] = ${note.index}`;
    case 'synced':
      return labelOf(
        ui,
        '#, after #',
        labelOf(ui, 'on disk'),
        duration(note.afterUs < 1000 ? note.afterUs : Math.round(note.afterUs / 1000) * 1000),
      );
    case 'learns-commit':
      return labelOf(ui, 'commits entry #', note.index);
    case 'commits':
      return labelOf(ui, '#: commits entry #', countText(ui, note.count), note.index);
    case 'applies':
      return labelOf(ui, note.commits ? 'commits and applies #' : 'applies #', appliedText(ui, note));
    case 'lease':
      return labelOf(ui, note.isNew ? '#: lease begins' : '#: lease extended', countText(ui, note.count));
    case 'write-lost':
      return labelOf(ui, '# is lost', quotedOperation(ui, note.operation));
    case 'still-leader':
      return labelOf(ui, '#: still the leader', countText(ui, note.count));
    case 'partition':
      return labelOf(
        ui,
        'partition: #',
        note.groups.map((group) => group.map((id) => nameOf(ui, id)).join(', ')).join(' | '),
      );
    case 'link-cut':
      return labelOf(ui, 'link # → # cut', nameOf(ui, note.from), nameOf(ui, note.to));
    case 'link-restored':
      return labelOf(ui, 'link # → # restored', nameOf(ui, note.from), nameOf(ui, note.to));
    case 'no-operation':
      return labelOf(ui, '# has not started operation #', nameOf(ui, note.client), note.nth);
    default:
      return labelOf(ui, PLAIN_NOTES[note.kind]);
  }
}

/** An arrow or a note for a screen reader, with what the picture shows only by its shape. */
export function spokenText(ui: Styled, item: SequenceArrow | SequenceNote): string {
  if ('annotation' in item) return spokenAnnotation(item.annotation, ui);
  if ('kind' in item)
    return item.on === null ? noteText(ui, item) : `${nameOf(ui, item.on)}: ${noteText(ui, item)}`;
  const { from, to, message, isSurplus } = item;
  const text = labelOf(
    ui,
    '# to #: #',
    lifelineName(ui, from),
    lifelineName(ui, to),
    item.withValue?.[0] ?? arrowText(ui, item),
  );
  if (message.end === null) return labelOf(ui, '# (in flight)', text);
  if (message.end.event.type === 'Lost') return labelOf(ui, '# (lost)', text);
  return isSurplus ? labelOf(ui, '# (not needed)', text) : text;
}
