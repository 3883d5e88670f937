// Draws one server. A leader is filled and has a crown. A follower is an outline and needs no label. A candidate has a dashed outline and
// one dot per possible vote. A crashed server is grey and has a bolt, a server without power is an empty outline, and a server
// without a vote is small inside a wider, grey ring.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { settingValue } from '../../base/engine/settings.ts';
import { t } from '../../base/translations/t.ts';
import type { TwoPhaseFrame } from '../../generated/engine.ts';
import { membership } from '../../run/explain/quorum.ts';
import { allFaults } from '../../run/explain/server-health.ts';
import { editableName, isHidden, labelOf, type Styled } from '../appearance.ts';
import { arc, clamp, type Point, round } from '../geometry.ts';
import { alikeOf, shownName, spokenName } from '../large-clusters.ts';
import { moving } from '../motion.ts';
import { classes, dispatching, isSelected } from '../selectable.ts';
import { BOLT, CROWN } from '../signs.ts';
import { emphasisOf, spokenEmphasis } from '../spotlight.ts';
import { fitted, textWidth } from '../text-size.ts';
import { type Dispatch, serverColour } from '../types.ts';
import { badges } from './badges.ts';
import { asKnownTo } from './islands.ts';
import {
  hasNameBelow,
  hasValueInside,
  type ServerLabels,
  type Subject,
  showsVotes,
  valueAt,
} from './server-labels.ts';
import type { ServerLayout } from './server-room.ts';

/** The distance between the circle and the election timer around it. */
const RING_DISTANCE = 5.5;
/**
 * During playback the timers shrink together, in steps of about a pixel. Any change makes the browser repaint, which costs more than all
 * scripts of a frame.
 */
const TIMER_STEPS = 240;
/** The least radius of a circle with room for "term 1", and the least width of the ring around a server without a vote. */
const TERM_RADIUS = 22;
const RING_WIDTH = 3;

export interface ServerProps extends Subject {
  readonly at: Point;
  readonly labels: ServerLabels;
  readonly dispatch: Dispatch;
}

export const server = (props: ServerProps): TemplateResult => {
  const { server: s, at, labels, layout, frame, ui, dispatch } = props;
  const emphasis = emphasisOf(s.id, ui.spotlight);
  // A halo around every server would single out none.
  const isHighlighted =
    emphasis === 'marked' && frame.servers.some(({ id }) => emphasisOf(id, ui.spotlight) !== 'marked');
  const isTarget = ui.gesture?.type === 'line' && ui.gesture.to === s.id;
  const isMarked =
    isSelected(ui.selection, s.id) || isTarget || (ui.partitionChoice ?? ui.site ?? []).includes(s.id);
  const select = dispatching(dispatch, { type: 'serverSelected', id: s.id });
  const memberRole = membership(s, asKnownTo(s.id, frame));
  const isNonVoter = s.removed || memberRole === 'learner' || memberRole === 'not a member';
  const r = isNonVoter ? nonVoterRadius(props) : layout.r;
  const role = !s.up ? 'crashed' : s.twoPhase?.prepared.some(({ blocked }) => blocked) ? 'blocked' : s.role;
  const inside = nameAndTerm(props, r);
  // For voice control, the name of a button begins with its visible text (WCAG 2.5.3).
  const visible = ui.isEnlarged ? [inside.detail, ...labels.lines.map(({ text }) => text)] : [];
  const details = new Set([
    spokenName(s, ui),
    ...visible.filter(Boolean),
    ...(s.twoPhase ? [] : [labelOf(ui, 'term #', s.term)]),
    ...labels.spoken,
    ...allFaults(s, frame),
    ...(s.lastIndex > s.syncedIndex ? [t('# not on disk', s.lastIndex - s.syncedIndex)] : []),
  ]);
  const label = [...details].join(', ') + spokenEmphasis(emphasis);
  return svg`<g class=${classes('server', role, s.up && s.twoPhase?.coordinates && 'coordinator', s.unpowered && 'unpowered', !s.up && s.removed && 'retired', s.paused && 'paused', isNonVoter && 'non-voter', serverColour(s), layout.lines < 2 && 'compact', emphasis, isHighlighted && 'highlighted', isMarked && 'selected', ui.pickable?.includes(s.id) && 'pickable')}
      role="button" tabindex="0" aria-label=${label} aria-pressed=${isMarked}
      transform="translate(${round(at.x)} ${round(at.y)})" @click=${select} @keydown=${select}>
    <circle class="focus" r=${layout.r + 9.5} />
    ${isNonVoter ? svg`<circle class="border" r=${layout.r} />` : nothing}
    ${alikeOf(s).length > 1 ? pile(r) : nothing}
    <circle class="body" r=${r} />
    ${s.up ? marksAround(props) : s.unpowered || s.removed ? nothing : crashSign(layout)}
    ${inside.drawn}
    ${ui.isRecorded ? nothing : badges(s, frame, layout, ui)}
    ${labels.lines.map(({ drawn }) => svg` ${drawn}`)}
  </g>`;
};

/** A server without a vote shrinks, as far as its name and its term allow. */
function nonVoterRadius({ server: s, layout }: ServerProps): number {
  // An author's name shrinks with its circle, and must keep 11 px.
  const forName = hasNameBelow(s, layout) ? 0 : layout.r * Math.min(1, 11 / (layout.nameSize ?? Infinity));
  const forTerm = layout.r >= TERM_RADIUS + RING_WIDTH ? TERM_RADIUS : 0;
  return round(Math.max(0.8 * layout.r, forName, forTerm));
}

/**
 * The name and term inside the circle, as large as it allows. In the smallest circles the term stands beside the name.
 */
const nameAndTerm = (
  { server: s, layout, ui }: ServerProps,
  r: number,
): { drawn: TemplateResult; detail: string } => {
  const smallest = ui.isEnlarged || ui.appearance ? 11 : 10;
  const hasTerm = !isHidden(ui, 'term-numbers');
  const value = s.up && hasValueInside(ui, layout.r) ? valueAt(s, ui) : undefined;
  if (r < 15 && value === undefined && !hasNameBelow(s, layout)) {
    const size = round(Math.min(Math.max(smallest, r * 0.85), layout.nameSize ?? Infinity));
    const out = round(Math.max(r * 0.86, 10.8)); // clear of the name
    const name = svg`<text class="name" font-size=${size} y=${round(size * 0.36)}>${shownName(s, ui)}</text>`;
    if (s.twoPhase || !hasTerm) return { drawn: name, detail: '' };
    const termSize = ui.appearance ? 11 : 9;
    const width = Math.ceil(6 + textWidth(String(s.term), termSize, true));
    const drawn = svg`${name} <rect class="term-dot" x=${round(out - width / 2)} y=${round(out - 6.5)} width=${width} height="13" rx="6.5" /><text class=${classes('term-number', termSize > 9 && 'large')} x=${out} y=${round(out + 3.2)}>${s.term}</text>`;
    return { drawn, detail: String(s.term) };
  }
  const name = round(Math.min(clamp(r * 0.5, 12, 19), ((layout.nameSize ?? Infinity) * r) / layout.r));
  const small = round(clamp(r * 0.33, smallest, 13));
  let under = '';
  if (value !== undefined) under = fitted([`${ui.spotlight?.key}=${value}`, value], 1.6 * r, small);
  else if (hasTerm) under = s.twoPhase ? lockedKeys(s.twoPhase) : termText(s.term, r, small, ui);
  const look = hasTerm ? 'in-term' : 'stored';
  if (hasNameBelow(s, layout))
    return { drawn: svg`<text class=${look} font-size=${small} y="4">${under}</text>`, detail: under };
  const drawn = svg`<text class="name" data-name=${editableName(ui, s.id)} font-size=${name} y=${under ? (r < 18 ? -2 : -1) : round(name * 0.36)}>${shownName(s, ui)}</text>
    ${under ? svg`<text class=${look} font-size=${small} y=${round(clamp(r * 0.42, 11, 17))}>${under}</text>` : nothing}`;
  return { drawn, detail: under };
};

/** The word is shortened if the lower half of the circle has no room for it. */
function termText(term: number, r: number, size: number, ui: Styled): string {
  const fits = (text: string) => textWidth(text, size) <= (r < TERM_RADIUS ? 1.5 : 1.72) * r;
  const [whole, short] = [labelOf(ui, 'term #', term), labelOf(ui, 't#', term)];
  if (fits(whole)) return whole;
  // An author's word has no short form, and "gen. 2" says more than a bare number.
  const abbreviated = whole.replace(/^(\p{sc=Latin}{3})\p{sc=Latin}{2,}/u, '$1.');
  return short === String(term) && fits(abbreviated) ? abbreviated : short;
}

/** More circles behind the first one, because it stands for many servers. */
const pile = (r: number): TemplateResult =>
  svg`<circle class="pile" r=${r} cx="9" cy="-5" /><circle class="pile" r=${r} cx="4.5" cy="-2.5" />`;

/** A sign in place of the crown. Across the circle, it would run through the name. */
const crashSign = ({ r }: ServerLayout): TemplateResult =>
  svg`<path class="bolt" d="M0 ${-r - 10}${BOLT}" />`;

/** The marks around the circle: crown, lock, election timer or votes. */
const marksAround = (props: ServerProps): TemplateResult => {
  const { server: s, layout, frame, ui } = props;
  if (showsVotes(s, ui)) return svg`${crown(layout)}${voteDots(props)}`;
  if (s.role === 'leader' || s.twoPhase?.coordinates) return crown(layout);
  if (s.twoPhase) return s.twoPhase.prepared.length > 0 ? lock(layout) : svg``;
  const dragged = ui.gesture?.type === 'timer' && ui.gesture.server === s.id ? ui.gesture.left : null;
  const { electionTimer } = s;
  const stepUs = ui.motion
    ? Math.ceil(settingValue(frame.settings, 'election-timeout', s.id).minUs / TIMER_STEPS)
    : 1;
  // Servers that are drawn as one have different timers.
  const timer =
    alikeOf(s).length === 1 &&
    !isHidden(ui, 'timers') &&
    electionTimer &&
    moving(
      ui,
      (atUs) => {
        const shownUs = atUs - (atUs % stepUs);
        return guard([props, shownUs], () => timerArc(electionTimer, layout.r, shownUs, dragged));
      },
      frame.atUs,
    );
  const held =
    ui.holdsTimers &&
    timer === null &&
    svg`<circle class="timer-held" r=${layout.r + RING_DISTANCE} pathLength="28" />`;
  return svg`${timer || held || nothing}${s.role === 'follower' ? nothing : voteDots(props)}`;
};

const crown = ({ r, lines }: ServerLayout): TemplateResult =>
  svg`<path class="crown" d=${CROWN}
      transform="translate(0 ${-r - 4}) scale(${lines < 2 ? 0.75 : 1})" />`;

/** The keys that prepared transactions have locked. */
const lockedKeys = ({ prepared }: TwoPhaseFrame): string => prepared.map(({ key }) => key).join(' ');

/** A lock in place of the crown: the server has voted yes and may not decide on its own. */
const lock = ({ r, lines }: ServerLayout): TemplateResult =>
  svg`<path class="lock" d="M-6 -7H6V2H-6ZM-4.5 -7V-10A4.5 4.5 0 0 1 4.5 -10V-7H2.5V-10A2.5 2.5 0 0 0 -2.5 -10V-7Z"
    transform="translate(0 ${-r - RING_DISTANCE - 3}) scale(${lines < 2 ? 0.75 : 1})" />`;

/** The election timer as a shrinking arc, with a handle at its end. */
const timerArc = (
  timer: { setUs: number; deadlineUs: number },
  r: number,
  atUs: number,
  dragged: number | null,
): TemplateResult => {
  const remaining = clamp((timer.deadlineUs - atUs) / Math.max(1, timer.deadlineUs - timer.setUs), 0, 1);
  const left = Math.min(dragged ?? 1, remaining); // no scenario command makes a timer longer
  const angle = left * 2 * Math.PI;
  const end = `${round((r + RING_DISTANCE) * Math.sin(angle))} ${round(-(r + RING_DISTANCE) * Math.cos(angle))}`;
  // The grip is a line of length zero: unlike the centre of a circle, its points are not styles that must be recalculated.
  return svg`<circle class="timer-hit" r=${r + RING_DISTANCE}><title>${t('Election timer: drag its end back to the top to let it fire')}</title></circle><circle class="timer-track" r=${r + RING_DISTANCE} />
    <path class=${classes('timer', (left < 0.25 || dragged !== null) && 'soon')} d=${arc(r + RING_DISTANCE, left)} />
    <polyline class=${classes('timer-grip', dragged !== null && 'held')} points="${end} ${end}" />`;
};

/** With more voters than this, an arc shows the share of the votes. */
const MOST_DOTS = 9;

/** One dot per voter. A candidate has them above its circle, a leader on the right of its crown. */
const voteDots = ({ server: s, layout }: ServerProps): TemplateResult => {
  const [dotDistance, out, r] = layout.lines < 2 ? [8, 13, 2.8] : [10, 15, 3.4];
  const isLeader = s.role === 'leader';
  const distance = layout.r + (isLeader ? 7 : out);
  const { voters, outgoing } = s.configuration;
  const all = [...new Set([...outgoing, ...voters])].sort();
  if (all.length > MOST_DOTS) {
    const given = all.filter((id) => s.votes.includes(id)).length;
    return svg`<circle class="votes" r=${distance - 4} /><path class="votes given" d=${arc(distance - 4, given / all.length)} />`;
  }
  return svg`${all.map((id, i) => {
    const angle = ((isLeader ? i + 2 : i - (all.length - 1) / 2) * dotDistance) / distance;
    const [x, y] = [round(distance * Math.sin(angle)), round(-distance * Math.cos(angle))];
    return svg`<circle class=${classes('vote', s.votes.includes(id) && 'given')} r=${r} cx=${x} cy=${y} />`;
  })}`;
};
