// Draws one server. A leader is filled and has a crown. A follower is an outline and needs no label. A candidate has a dashed outline and
// one dot per possible vote. A crashed server is grey and crossed out, a server without power is an empty outline, and a server without a
// vote is small inside a wider, dashed ring.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { countText, isDeposed, majorities, membership } from '../../explain/quorum.ts';
import { downReason } from '../../explain/server-down.ts';
import { allFaults, clockError, worstFault } from '../../explain/server-health.ts';
import { twoPhaseState } from '../../explain/two-phase.ts';
import type { Frame, ServerFrame, TwoPhaseFrame } from '../../generated/engine.ts';
import { arc, clamp, type Point, round } from '../geometry.ts';
import { alikeOf, shownName, spokenName } from '../large-clusters.ts';
import { classes, dispatching, isSelected, selectedLeader } from '../selectable.ts';
import { type Dispatch, serverColour, type Ui } from '../types.ts';
import { badges } from './badges.ts';
import { asKnownTo } from './islands.ts';
import type { ServerLayout } from './server-room.ts';

/** A timer released with less than this share left fires. */
export const FIRES_BELOW = 0.07;

/** The distance between the circle and the election timer around it. */
const RING_DISTANCE = 5.5;

export interface ServerProps {
  readonly server: ServerFrame;
  readonly at: Point;
  /** The classes of the ground on which it stands. */
  readonly ground: string;
  readonly layout: ServerLayout;
  readonly frame: Frame;
  readonly ui: Ui;
  readonly dispatch: Dispatch;
}

export const server = (props: ServerProps): TemplateResult => {
  const { server: s, at, ground, layout, frame, ui, dispatch } = props;
  const lines = alikeOf(s).length > 1 ? [inPlural(roleOf(props))] : textBelow(props);
  const isTarget = ui.gesture?.type === 'line' && ui.gesture.to === s.id;
  const isMarked =
    isSelected(ui.selection, s.id) || isTarget || (ui.partitionChoice ?? ui.site ?? []).includes(s.id);
  const select = dispatching(dispatch, { type: 'serverSelected', id: s.id });
  const memberRole = membership(s, asKnownTo(s.id, frame));
  const isNonVoter = memberRole === 'learner' || memberRole === 'not a member';
  const r = isNonVoter ? round(layout.r * 0.8) : layout.r;
  const role = !s.up ? 'crashed' : s.twoPhase?.prepared.some(({ blocked }) => blocked) ? 'blocked' : s.role;
  const details = new Set([
    spokenName(s),
    ...(s.twoPhase ? [] : [`term ${s.term}`]),
    ...(s.twoPhase && s.up ? [] : [roleOf(props)]),
    ...lines,
    ...allFaults(s, frame),
    ...(s.lastIndex > s.syncedIndex ? [`${s.lastIndex - s.syncedIndex} not on disk`] : []),
  ]);
  const label = [...details].join(', ');
  const shownLines = lines.filter((line) => line !== 'follower');
  return svg`<g class=${classes('server', role, s.up && s.twoPhase?.coordinates && 'coordinator', ground, s.unpowered && 'unpowered', s.paused && 'paused', isNonVoter && 'non-voter', serverColour(s), layout.lines < 2 && 'compact', isMarked && 'selected')}
      role="button" tabindex="0" aria-label=${label} aria-pressed=${isMarked}
      transform="translate(${round(at.x)} ${round(at.y)})" @click=${select} @keydown=${select}>
    <circle class="focus" r=${layout.r + 9.5} />
    ${isNonVoter ? svg`<circle class="border" r=${layout.r} />` : nothing}
    ${alikeOf(s).length > 1 ? pile(r) : nothing}
    <circle class="body" r=${r} />
    ${s.up ? marksAround(props) : s.unpowered ? nothing : crossedOut(round(r * 0.71))}
    ${nameAndTerm(s, r, ui.isEnlarged ? 11 : 10)}
    ${ui.isRecorded ? nothing : badges(s, frame, layout)}
    ${shownLines.slice(0, layout.lines).map((line, i) => {
      const y = layout.r + (layout.lines < 2 ? 19 : 21) + 13 * i;
      return svg`<text class=${line === lines[0] ? 'role' : 'detail'} y=${y}>${line}</text>`;
    })}
  </g>`;
};

/**
 * The name and term inside the circle, as large as it allows. In the smallest circles the term stands beside the name.
 */
const nameAndTerm = (s: ServerFrame, r: number, smallest: number): TemplateResult => {
  if (r < 15) {
    const size = round(Math.max(smallest, r * 0.85));
    const out = round(r * 0.86);
    const name = svg`<text class="name" font-size=${size} y=${round(size * 0.36)}>${shownName(s)}</text>`;
    if (s.twoPhase) return name;
    return svg`${name}<circle class="term-dot" r="6.5" cx=${out} cy=${out} /><text class="term-number" x=${out} y=${out + 3.2}>${s.term}</text>`;
  }
  const under = s.twoPhase ? lockedKeys(s.twoPhase) : `${r < 22 ? 't' : 'term '}${s.term}`;
  const [name, small] = [round(clamp(r * 0.5, 12, 19)), round(clamp(r * 0.33, smallest, 13))];
  return svg`<text class="name" font-size=${name} y=${under ? (r < 18 ? -2 : -1) : round(name * 0.36)}>${shownName(s)}</text>
    ${under && svg`<text class="in-term" font-size=${small} y=${round(clamp(r * 0.42, 11, 17))}>${under}</text>`}`;
};

/** More circles behind the first one, because it stands for many servers. */
const pile = (r: number): TemplateResult =>
  svg`<circle class="pile" r=${r} cx="9" cy="-5" /><circle class="pile" r=${r} cx="4.5" cy="-2.5" />`;

const crossedOut = (d: number): TemplateResult =>
  svg`<path class="crossed" d="M${-d} ${-d}L${d} ${d}M${d} ${-d}L${-d} ${d}" />`;

/** The marks around the circle: crown, lock, election timer or votes. */
const marksAround = (props: ServerProps): TemplateResult => {
  const { server: s, layout, frame, ui } = props;
  if (s.role === 'leader' || s.twoPhase?.coordinates) return crown(layout);
  if (s.twoPhase) return s.twoPhase.prepared.length > 0 ? lock(layout) : svg``;
  const dragged = ui.gesture?.type === 'timer' && ui.gesture.server === s.id ? ui.gesture.left : null;
  // Servers that are drawn as one have different timers.
  const timer =
    alikeOf(s).length === 1 && s.electionTimer && timerArc(s.electionTimer, layout.r, frame.atUs, dragged);
  if (s.role === 'follower') return svg`${timer || nothing}`;
  const turn = round((frame.atUs / 1000) % 360); // follows simulated time, so that the dashes stop when it does
  return svg`${timer || nothing}<circle class="dashes" r=${layout.r - 4} transform="rotate(${turn})" />${voteDots(props)}`;
};

const crown = ({ r, lines }: ServerLayout): TemplateResult =>
  svg`<path class="crown" d="M-9 0L-10.5 -10L-4.5 -5.5L0 -12L4.5 -5.5L10.5 -10L9 0Z"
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
  const [x, y] = [
    round((r + RING_DISTANCE) * Math.sin(angle)),
    round(-(r + RING_DISTANCE) * Math.cos(angle)),
  ];
  return svg`<circle class="timer-hit" r=${r + RING_DISTANCE}><title>Election timer: drag its end back to the top to let it fire</title></circle><circle class="timer-track" r=${r + RING_DISTANCE} />
    <path class=${classes('timer', (left < 0.25 || dragged !== null) && 'soon')} d=${arc(r + RING_DISTANCE, left)} />
    <circle class=${classes('timer-grip', dragged !== null && 'held')} r="4.5" cx=${x} cy=${y} />`;
};

/** With more voters than this, an arc shows the share of the votes. */
const MOST_DOTS = 9;

/** The votes of a candidate above its circle: one dot per voter. */
const voteDots = ({ server: s, layout }: ServerProps): TemplateResult => {
  const [dotDistance, out, r] = layout.lines < 2 ? [8, 13, 2.8] : [10, 15, 3.4];
  const distance = layout.r + out;
  const { voters, outgoing } = s.configuration;
  const all = [...new Set([...outgoing, ...voters])].sort();
  if (all.length > MOST_DOTS) {
    const given = all.filter((id) => s.votes.includes(id)).length;
    return svg`<circle class="votes" r=${distance - 4} /><path class="votes given" d=${arc(distance - 4, given / all.length)} />`;
  }
  return svg`${all.map((id, i) => {
    const angle = ((i - (all.length - 1) / 2) * dotDistance) / distance;
    const [x, y] = [round(distance * Math.sin(angle)), round(-distance * Math.cos(angle))];
    return svg`<circle class=${classes('vote', s.votes.includes(id) && 'given')} r=${r} cx=${x} cy=${y} />`;
  })}`;
};

/** The text below the circle: the role, and the most important detail. */
const textBelow = (props: ServerProps): string[] => {
  const { server: s, frame, ui, layout } = props;
  if (s.up && s.twoPhase) return twoPhaseState(s.twoPhase, frame);
  const role = roleOf(props);
  if (ui.isRecorded && s.role !== 'follower' && s.votes.length === 0) return [role]; // the trace shows no votes
  const { gesture } = ui;
  if (gesture?.type === 'timer' && gesture.server === s.id) {
    const hint = gesture.left < FIRES_BELOW ? 'times out now' : 'drag to the top';
    return layout.lines === 1 ? [hint] : [role, hint];
  }
  const progress = (ui.isOnStage ? undefined : selectedLeader(frame, ui))?.progress.find(
    ({ server }) => server === s.id,
  );
  if (progress && s.up && layout.lines === 1) return [`m ${progress.matchIndex}  n ${progress.nextIndex}`];
  const fault = worstFault(s, frame);
  if (fault !== null && layout.lines === 1 && s.role === 'follower' && s.up) return [fault];
  const detail = progress ? `match ${progress.matchIndex}, next ${progress.nextIndex}` : detailOf(s, frame);
  return detail === null ? [role] : [role, detail];
};

const inPlural = (role: string): string =>
  /^(follower|learner|candidate|pre-candidate)$/.test(role) ? `${role}s` : role;

const roleOf = ({ server: s, frame }: ServerProps): string => {
  if (!s.up) return downReason(s);
  if (s.role === 'leader') return isDeposed(s, frame) ? 'stale leader' : 'leader';
  if (s.role === 'follower') return membership(s, asKnownTo(s.id, frame)) ?? s.role;
  return s.role === 'preCandidate' ? 'pre-candidate' : s.role;
};

const detailOf = (s: ServerFrame, frame: Frame): string | null => {
  const fault = worstFault(s, frame);
  if (fault !== null || !s.up) return fault;
  if (s.role === 'candidate' || s.role === 'preCandidate') return votesText(s, frame);
  const error = clockError(s, frame)?.[0];
  if (error) return `clock ${error}`;
  if (s.transfer) return `transfers to ${s.transfer}`;
  return s.role === 'follower' && s.votedFor && !s.leader ? `voted for ${s.votedFor}` : null;
};

/** The votes received and needed, according to the candidate's own configuration. */
const votesText = (s: ServerFrame, frame: Frame): string => {
  const sets = majorities(s.configuration, s.votes);
  return sets.length > 1
    ? sets.map(({ counted, voters }) => `${counted.length} of ${voters.length}`).join(', ')
    : `${countText(sets, frame).split(' ').slice(0, 3).join(' ')} votes`;
};
