// The lines below a server's circle: its role, the most important detail, and what the spotlight asks for.

import { svg, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import type { Frame, ServerFrame } from '../../generated/engine.ts';
import { isInitialEntry } from '../../run/explain/operation.ts';
import { isDeposed, majorities, membership } from '../../run/explain/quorum.ts';
import { downReason } from '../../run/explain/server-down.ts';
import { clockError, worstFault } from '../../run/explain/server-health.ts';
import { twoPhaseState } from '../../run/explain/two-phase-names.ts';
import { isHidden, labelOf, nameOf, type Styled, translated } from '../appearance.ts';
import { round } from '../geometry.ts';
import { alikeOf } from '../large-clusters.ts';
import { classes, selectedLeader } from '../selectable.ts';
import type { ServerSign } from '../spotlight.ts';
import { fitted, textWidth } from '../text-size.ts';
import type { Ui } from '../types.ts';
import { FIRES_BELOW } from './gesture-reach.ts';
import { asKnownTo } from './islands.ts';
import type { ClusterLayout } from './layout.ts';
import { NOTE_HEIGHT, type ServerLayout, textRoom } from './server-room.ts';

/** A server and what its picture depends on. */
export interface Subject {
  readonly server: ServerFrame;
  readonly layout: ClusterLayout;
  readonly frame: Frame;
  readonly ui: Ui;
}

/** One line. It is centred on `x`, and `y` is its baseline below the centre of the circle. */
interface Line {
  readonly x?: number;
  readonly y: number;
  readonly width: number;
  readonly text: string;
  readonly drawn: TemplateResult;
}

export interface ServerLabels {
  readonly lines: readonly Line[];
  /** The same for screen readers, with the lines for which there is no room. */
  readonly spoken: readonly string[];
}

/** A smaller circle has no room for a value below its name. */
const SMALLEST_WITH_VALUE = 17;

/** Whether the value stands in the circle, in place of the term. On the playground's own stage, it is always below. */
export const hasValueInside = (ui: Styled & Pick<Ui, 'isEnlarged'>, r: number): boolean =>
  ui.spotlight?.key !== undefined &&
  !ui.isEnlarged &&
  isHidden(ui, 'term-numbers') &&
  r >= SMALLEST_WITH_VALUE;

/** How many lines the spotlight needs below each server of this radius. */
export function noteCount(ui: Styled, r: number): number {
  const { key, hasLeases, keptLines = 0 } = ui.spotlight ?? {};
  const hasValueLine = key !== undefined && !hasValueInside(ui, r);
  return Math.max(keptLines, (hasValueLine ? 1 : 0) + (hasLeases ? 1 : 0));
}

/** The server's value of the key in the spotlight. */
export const valueAt = ({ state }: ServerFrame, { spotlight }: Styled): string | undefined =>
  state.find(({ key }) => key === spotlight?.key)?.value;

export function labelsOf(subject: Subject): ServerLabels {
  const { server: s, layout, ui } = subject;
  const role = roleOf(subject);
  const isPile = alikeOf(s).length > 1;
  const roleName = translated(ui, role.name);
  const [title, ...details]: TextBelow = isPile
    ? [translated(ui, role.plural ?? role.name)]
    : textBelow(subject);
  const sign = isPile ? undefined : ui.spotlight?.signs?.get(s.id);
  const signText = sign && labelOf(ui, sign);
  if (signText) details.unshift(signText);
  const words = [title ?? roleName, ...details];
  const skipped = title === undefined && role.isImplied ? 1 : 0;
  const top = layout.r + (layout.lines < 2 ? 19 : 21);
  const name = (hasNameBelow(s, layout) && layout.namesBelow?.get(s.id)) || [];
  const lines = name.map((text, i) => nameLine(s.id, text, top + NOTE_HEIGHT * i));
  const room = ui.isSteady ? layout.lines + (layout.notes ?? 0) : Infinity;
  const notes = notesOf(subject).slice(-room);
  const free = ui.isSteady ? room - notes.length : layout.lines;
  const shown = isHidden(ui, 'roles') ? [] : words.slice(skipped, skipped + free);
  const fitting = ui.appearance?.fitLabels(shown, skipped === 0, subject) ?? shown;
  for (const [i, text] of fitting.entries()) {
    const isRole = skipped === 0 && (i === 0 || shown.length === 1);
    const y = top + NOTE_HEIGHT * name.length + 13 * i;
    lines.push(sign && text === signText ? signLine(text, sign, y) : wordLine(text, isRole, y, layout));
  }
  const spoken = [...(s.twoPhase && s.up ? [] : [roleName]), ...words];
  const latest = isPile ? undefined : latestValue(subject);
  if (latest !== undefined) {
    spoken.push(latest);
    // The value never takes room from the circles.
    if (shown.length < free) lines.push(latestLine(latest, top + 13 * shown.length, layout));
  }
  for (const note of notes) {
    const last = lines.at(-1);
    const { said, ...line } = note(subject, last ? last.y + NOTE_HEIGHT : top);
    lines.push(line);
    spoken.push(said);
  }
  if (s.up && hasValueInside(ui, layout.r)) spoken.push(valueText(s, ui));
  return { lines: ui.appearance?.hasLabelsBeside(subject) ? movedBeside(lines, layout) : lines, spoken };
}

/** The lines end at about the height of the centre, above the arrows to the next server. */
function movedBeside(lines: readonly Line[], { r }: ServerLayout): Line[] {
  const x = Math.round(r + 10 + Math.max(...lines.map(({ width }) => width)) / 2);
  const rise = Math.min(lines.at(-1)?.y ?? 0, (lines[0]?.y ?? 0) + r);
  return lines.map(({ y, width, text, drawn }) => ({
    text,
    x,
    y: y - rise,
    width,
    drawn: svg`<g transform="translate(${x} ${-rise})">${drawn}</g>`,
  }));
}

/** The lines that the spotlight asks for, the most important last. */
function notesOf({ server: s, layout, ui }: Subject): ((subject: Subject, y: number) => Note)[] {
  const notes = [];
  if (s.up && ui.spotlight?.hasLeases && s.role === 'leader') notes.push(leaseNote);
  if (s.up && ui.spotlight?.key !== undefined && !hasValueInside(ui, layout.r)) notes.push(valueNote);
  return notes;
}

export const hasNameBelow = (s: ServerFrame, { namesBelow }: ServerLayout): boolean =>
  alikeOf(s).length === 1 && (namesBelow?.has(s.id) ?? false);

const nameLine = (id: string, text: string, y: number): Line => ({
  y,
  width: textWidth(text, 12, true),
  text,
  drawn: svg`<text class="long-name" data-name=${id} y=${y}>${text}</text>`,
});

const signLine = (text: string, sign: ServerSign, y: number): Line => ({
  y,
  width: textWidth(text, 11, true),
  text,
  drawn: svg`<text class="server-sign is-${sign.replace(' ', '-')}" y=${y}>${text}</text>`,
});

function wordLine(text: string, isRole: boolean, y: number, { lines }: ServerLayout): Line {
  const size = isRole && lines === 2 ? 12 : 11;
  const width = textWidth(text, size, isRole);
  return { y, width, text, drawn: svg`<text class=${isRole ? 'role' : 'detail'} y=${y}>${text}</text>` };
}

/** `x=4`, unless the spotlight asks for a value. A server that lacks the latest key shows another one. */
function latestValue({ server: s, ui }: Subject): string | undefined {
  if (!s.up || ui.latestKey === undefined || ui.spotlight?.key !== undefined) return undefined;
  // The stage hides what the entries of `begin` lines write, so nothing would explain their values.
  const hasOtherWrites = ui.latestKey !== '' && !s.log.some(isInitialEntry);
  const pair =
    s.state.find(({ key }) => key === ui.latestKey) ?? (hasOtherWrites ? s.state.at(-1) : undefined);
  return pair && `${pair.key}=${pair.value}`;
}

function latestLine(whole: string, y: number, layout: ServerLayout): Line {
  const text = fitted([whole], textRoom(layout), 11, true);
  return {
    y,
    width: textWidth(text, 11, true),
    text,
    drawn: svg`<text class="latest" y=${y}>${text}</text>`,
  };
}

interface Note extends Line {
  readonly said: string;
}

/** The word, and beside it a bar that runs out. */
function leaseNote({ server: { leaseLeft }, layout, ui }: Subject, y: number): Note {
  const word = fitted([labelOf(ui, leaseLeft ? 'lease' : 'no lease')], 60);
  const wordWidth = textWidth(word);
  const width = Math.min(textRoom(layout) - 2, 86);
  const [x, length] = [round(wordWidth + 3 - width / 2), round(width - wordWidth - 3)];
  const said = leaseLeft ? t('# % of its lease left by its own clock', leaseLeft) : t('no lease');
  const drawn = svg`<g class=${classes('lease', !leaseLeft && 'over')}><title>${said}</title>
    <text x=${x - 3} y=${y}>${word}</text>
    <rect class="track" x=${x} y=${y - 7} width=${length} height="7" rx="3.5" />
    <rect class="left" x=${x} y=${y - 7} width=${round((length * (leaseLeft ?? 0)) / 100)} height="7" rx="3.5" /></g>`;
  return { y, width, text: word, drawn, said };
}

function valueText(s: ServerFrame, ui: Ui): string {
  const [key = '', value] = [ui.spotlight?.key, valueAt(s, ui)];
  return value === undefined ? labelOf(ui, 'no #', key) : labelOf(ui, '#=#', key, value);
}

/** The server's value of the key. It is old if a server that has applied more entries has another one. */
function valueNote({ server: s, frame, layout, ui }: Subject, y: number): Note {
  const newest = frame.servers.reduce((a, b) => (b.lastApplied > a.lastApplied ? b : a), s);
  const value = valueAt(s, ui);
  const isOld = value !== valueAt(newest, ui) && !isHidden(ui, 'term-numbers');
  const said = valueText(s, ui);
  // A translation, or an author's own label, has only the general form.
  const isMissing =
    value === undefined && translated(ui, '# (old)') === '# (old)' && translated(ui, 'no #') === 'no #';
  // Colour alone does not say that a value is old.
  const ways = isOld
    ? [
        isMissing ? t('# yet', said) : labelOf(ui, '# (old)', said),
        `${said} ✗`,
        `${value ?? labelOf(ui, 'none')} ✗`,
      ]
    : [said, value ?? labelOf(ui, 'none')];
  if (!isOld && ui.spotlight?.hasAllKeys && s.state.length > 1)
    ways.unshift(s.state.map((pair) => `${pair.key}=${pair.value}`).join(' '));
  const text = fitted(ways, textRoom(layout), 12, true);
  const drawn = svg`<text class=${classes('value', isOld && 'old')} y=${y}>${text}</text>`;
  return {
    y,
    width: textWidth(text, 12, true),
    text,
    drawn,
    said: isOld ? t('#, an old value', said) : said,
  };
}

/** Whether a leader shows the votes that elected it. */
export const showsVotes = ({ id, up, role }: ServerFrame, { spotlight }: Ui): boolean =>
  up && role === 'leader' && (spotlight?.votesOf?.includes(id) ?? false);

/** The text below the circle: a title if it is not the role, and the most important detail. */
type TextBelow = [title?: string | undefined, ...details: string[]];

const textBelow = (props: Subject): TextBelow => {
  const { server: s, frame, ui, layout } = props;
  if (s.up && s.twoPhase)
    return twoPhaseState(s.twoPhase, frame, (label, ...values) => labelOf(ui, label, ...values));
  if (ui.isRecorded && s.role !== 'follower' && s.votes.length === 0) return []; // the trace shows no votes
  const { gesture } = ui;
  if (gesture?.type === 'timer' && gesture.server === s.id) {
    const hint = labelOf(ui, gesture.left < FIRES_BELOW ? 'times out now' : 'drag to the top');
    return layout.lines === 1 ? [hint] : [undefined, hint];
  }
  const progress = (ui.isOnStage ? undefined : selectedLeader(frame, ui))?.progress.find(
    ({ server }) => server === s.id,
  );
  if (progress && s.up && layout.lines === 1) return [`m ${progress.matchIndex}  n ${progress.nextIndex}`];
  const fault = worstFault(s, frame);
  // The sentence may be about this vote. A fault still has its badge.
  const vote = !progress && ui.spotlight?.names?.includes(s.id) && voteText(props);
  if (vote) return fault ? [undefined, vote, translated(ui, fault)] : [undefined, vote];
  if (fault !== null && layout.lines === 1 && s.role === 'follower' && s.up) return [translated(ui, fault)];
  if (showsVotes(s, ui)) return [undefined, votesText(s, ui)];
  const detail = progress ? `match ${progress.matchIndex}, next ${progress.nextIndex}` : detailOf(props);
  return detail === null ? [] : [undefined, detail];
};

interface RoleLabel {
  readonly name: string;
  readonly plural?: string;
  /** Whether a circle without a label means this role. */
  readonly isImplied?: boolean;
}

const roleOf = ({ server: s, frame }: Subject): RoleLabel => {
  if (!s.up) return { name: downReason(s) };
  if (s.role === 'leader') return { name: isDeposed(s, frame) ? 'stale leader' : 'leader' };
  if (s.role === 'candidate') return { name: 'candidate', plural: 'candidates' };
  if (s.role === 'preCandidate') return { name: 'pre-candidate', plural: 'pre-candidates' };
  if (s.role !== 'follower') return { name: s.role };
  const place = membership(s, asKnownTo(s.id, frame));
  if (place === null) return { name: 'follower', plural: 'followers', isImplied: true };
  return place === 'learner' ? { name: 'learner', plural: 'learners' } : { name: place };
};

const detailOf = (subject: Subject): string | null => {
  const { server: s, frame, ui } = subject;
  const fault = worstFault(s, frame);
  if (fault !== null || !s.up) return fault && translated(ui, fault);
  // Its own vote counts only once it is on disk.
  if (s.role === 'candidate' && s.votes.length === 0) return labelOf(ui, 'votes for itself');
  if (s.role === 'candidate' || s.role === 'preCandidate') return votesText(s, ui);
  const error = clockError(s, frame)?.[0];
  if (error) return labelOf(ui, 'clock #', error);
  if (s.transfer) return labelOf(ui, 'transfers to #', nameOf(ui, s.transfer));
  return voteText(subject);
};

/** A follower's vote, until it knows the winner. */
const voteText = ({ server: s, layout, ui }: Subject): string | null => {
  if (!s.up || s.role !== 'follower' || !s.votedFor || s.leader) return null;
  // Below a sign, a former leader's vote for itself would look like news.
  if (s.votedFor === s.id && ui.spotlight?.signs?.has(s.id)) return null;
  return fitted(
    [labelOf(ui, 'voted for #', nameOf(ui, s.votedFor)), labelOf(ui, 'voted')],
    layout.margins?.text || Infinity,
  );
};

/** The votes received and needed, according to the candidate's own configuration. */
const votesText = (s: ServerFrame, ui: Ui): string => {
  const sets = majorities(s.configuration, s.votes);
  const label = sets.length > 1 ? '# of #' : '# of # votes';
  return sets.map(({ counted, voters }) => labelOf(ui, label, counted.length, voters.length)).join(', ');
};
