// The texts of a timeline. A list of texts begins with the fullest one, and a picture takes the first that fits.

import { filledIn } from '../../base/translations/phrase.ts';
import type { LaneSpan, OpFrame, OutageSpan, TermSpan } from '../../generated/engine.ts';
import { lengthText } from '../../run/explain/format.ts';
import { isRead, staleWord, writtenValue } from '../../run/explain/operation.ts';
import { isHidden, labelOf, nameOf, type Styled, translated } from '../appearance.ts';
import { fitted } from '../text-size.ts';

/** A role with its term, as far as the author shows them. */
function roleTexts(ui: Styled, role: string, term: number): string[] {
  const [hasRole, hasTerm] = [!isHidden(ui, 'roles'), !isHidden(ui, 'term-numbers')];
  if (!hasTerm) return hasRole ? [role] : [];
  const ofTerm = labelOf(ui, 'term #', term);
  const both = [withComma(ui, role, ofTerm), withComma(ui, role, term)];
  return [...(hasRole ? both : []), ofTerm, String(term)];
}

export function spanTexts(ui: Styled, { up, removed, outage, role, term }: LaneSpan): string[] {
  if (removed) return [labelOf(ui, 'removed')];
  if (!up) return [labelOf(ui, outage === 'unpowered' ? 'no power' : 'crashed')];
  const name = labelOf(ui, role === 'preCandidate' ? 'pre-candidate' : role);
  if (outage === 'paused') return [withComma(ui, name, labelOf(ui, 'paused')), labelOf(ui, 'paused')];
  const texts = roleTexts(ui, name, term);
  if (role !== 'preCandidate' || texts.length < 3) return texts;
  // A bare number would look like a new term.
  return [withComma(ui, name, labelOf(ui, 'stays in term #', term)), name, labelOf(ui, 'pre-vote')];
}

/** Where the author's words do not fit, they are shortened to this width. */
const SHORT_WORDS = 64;

/** What a term has lacked until its end. `null` if it had a working leader, or has not ended. */
export type TermLack = 'no leader' | 'no working leader' | null;

export function termTexts(
  ui: Styled,
  { leader, term }: TermSpan,
  lack: TermLack,
  withTerm: boolean,
): string[] {
  const election = [labelOf(ui, 'election'), labelOf(ui, 'vote')];
  let plain = election;
  if (leader !== null) plain = [labelOf(ui, '# leads', nameOf(ui, leader)), nameOf(ui, leader)];
  else if (lack === 'no leader') plain = [labelOf(ui, lack)];
  else if (lack) plain = [labelOf(ui, lack), ...election];
  if (!withTerm || isHidden(ui, 'term-numbers')) return plain;
  const [full = ''] = plain;
  return [withComma(ui, full, labelOf(ui, 'term #', term)), ...plain];
}

/** `hasIdleLeader`: a server believes that it leads, so "no leader" would contradict its crown. */
export function outageTexts(ui: Styled, outage: OutageSpan, hasIdleLeader: boolean): string[] {
  const length = lengthText(outage.toUs - outage.fromUs);
  const said = outage.continues ? labelOf(ui, 'at least #', length) : length;
  return [
    labelOf(ui, hasIdleLeader ? 'no working leader for #' : 'no leader for #', said),
    outage.continues ? `≥ ${length}` : length,
  ];
}

/** `lost`: the writes that were acknowledged, but are no longer in the log. */
export function operationTexts(ui: Styled, op: OpFrame, lost: readonly OpFrame[]): string[] {
  const isLost = lost.includes(op);
  const { operation, outcome, value, stale } = op;
  const { key } = operation;
  const written = writtenValue(operation);
  const reads = isRead(operation);
  const hasRead = reads && outcome === 'ok';
  const shown = hasRead ? value : written;
  const pair = shown !== null ? `${key}=${shown}` : hasRead ? labelOf(ui, 'no #', key) : key;
  const { words } = operation;
  const plain = labelOf(ui, reads ? 'reads #' : written === null ? 'deletes #' : 'writes #', pair);
  const full = words && hasRead ? labelOf(ui, '#: #', words, pair) : (words ?? plain);
  const short = words && !hasRead ? fitted([words], SHORT_WORDS) : pair;
  if (outcome === 'ok' && !stale && !isLost) return shown === null && !words ? [full] : [full, short];
  const result = labelOf(
    ui,
    isLost ? 'lost' : stale ? staleWord(op, lost) : outcome === 'failed' ? 'failed' : 'no answer',
  );
  const texts = [labelOf(ui, '#: #', full, result), labelOf(ui, '#: #', short, result), result];
  return isLost ? [labelOf(ui, '#: #', full, labelOf(ui, 'acknowledged, then lost')), ...texts] : texts;
}

/** On the stage, `#, #` joins the items of a list, for which Chinese has another comma. */
function withComma(ui: Styled, first: string, second: string | number): string {
  const label = ui.translations?.get('#, #|title') ?? translated(ui, '#, #');
  return filledIn(label, first, second);
}
