// The layer `quorums`: an outline around those who confirmed the latest write, and one around those who elected the latest leader.

import { nothing, svg } from 'lit-html';
import {
  type ClusterLayer,
  type LayerView,
  labelOf,
  nameOf,
  operationText,
  type Styled,
} from '../appearance.ts';
import { centreOf } from '../cluster/layout.ts';
import { isLand } from '../cluster/zones.ts';
import { type Box, clamp, round } from '../geometry.ts';
import { alikeOf } from '../large-clusters.ts';
import type { Quorum, Quorums } from '../past.ts';
import { classes } from '../selectable.ts';
import { countText } from '../sequence/words.ts';
import { fitted, lineBox, textWidth } from '../text-size.ts';
import { termClass } from '../types.ts';
import { countBaseline, outline, outlineEdges, rowBoxes } from './voters.ts';

const FONT_SIZE = 11.5;
const NONE: Quorums = { commit: null, election: null };

const membersOf = (quorum: Quorum | null): string[] => [
  ...new Set(quorum?.sets.flatMap(({ counted }) => counted)),
];

const inBoth = ({ commit, election }: Quorums): string[] =>
  membersOf(commit).filter((id) => membersOf(election).includes(id));

function textsOf(quorums: Quorums, ui: Styled) {
  const { commit, election } = quorums;
  const shared = inBoth(quorums).map((id) => nameOf(ui, id));
  return {
    commit:
      commit &&
      labelOf(ui, 'committed #: #', operationText(ui, commit.operation), countText(ui, commit.sets)),
    election:
      election && labelOf(ui, 'elected #: #', nameOf(ui, election.leader), countText(ui, election.sets)),
    both: commit && election && labelOf(ui, 'in both: #', shared.join(', ') || labelOf(ui, 'none')),
  };
}

export const QUORUMS: ClusterLayer = {
  room: { above: 11, below: 11, beside: 3, edge: 20 },
  // In this order, each set is one piece.
  rank(id, { spotlight }) {
    const { commit, election } = spotlight?.quorums ?? NONE;
    const hasVoted = membersOf(election).includes(id);
    if (membersOf(commit).includes(id)) return hasVoted ? 1 : 0;
    return hasVoted ? 2 : 3;
  },
  reserved(view) {
    const { width } = view.layout.size;
    const captions = [false, true].map((isBelow) =>
      lineBox({ x: width / 2, y: countBaseline(isBelow, view, 8) }, width),
    );
    return [...rowBoxes(view), ...captions];
  },
  place(view) {
    const { layout, ui } = view;
    const quorums = ui.spotlight?.quorums ?? NONE;
    const texts = textsOf(quorums, ui);
    const right = layout.size.width - 4;
    const shared = texts.both ? [texts.both, labelOf(ui, '# in both', inBoth(quorums).length)] : [];
    // The caption of the election moves to the right as far as the names of those in both need.
    const spare = right - 20 - textWidth(texts.election ?? '', FONT_SIZE, true);
    const least =
      shared.length > 0
        ? textWidth(fitted(shared, Math.max(spare, 70), FONT_SIZE, true), FONT_SIZE, true) + 16
        : 0;
    const commit =
      texts.commit && caption([texts.commit], membersOf(quorums.commit), false, [4, right], view);
    const election =
      texts.election &&
      caption([texts.election], membersOf(quorums.election), true, [4 + least, right], view, 1);
    const both =
      election && texts.both && caption(shared, inBoth(quorums), true, [4, election.box.x - 10], view);
    const set = (quorum: Quorum, isBelow: boolean, text: unknown) =>
      svg`<g class=${classes('quorum', termClass(quorum.term), isBelow && 'of-election')}>
        <path class=${classes('set', layout.grounds.some(isLand) && 'on-land')} d=${outline(drawnMembers(quorum, view), isBelow, view)} />${text}</g>`;
    return {
      boxes: [commit, election, both].flatMap((one) => (one ? one.box : [])),
      outlines: [quorums.commit, quorums.election].flatMap((one, i) =>
        one ? outlineEdges(drawnMembers(one, view), i > 0, view) : [],
      ),
      draw: () => [
        quorums.commit && commit ? set(quorums.commit, false, commit.drawn) : nothing,
        quorums.election && election ? set(quorums.election, true, election.drawn) : nothing,
        both ? svg`<g class="quorum in-both">${both.drawn}</g>` : nothing,
      ],
    };
  },
};

/** A server that stands for many is inside only if all of them are. */
function drawnMembers(quorum: Quorum, { frame }: LayerView): string[] {
  const members = membersOf(quorum);
  return frame.servers.filter((s) => alikeOf(s).every((id) => members.includes(id))).map(({ id }) => id);
}

/** A text above or below some servers, within a range of x. `share` says where among them, from 0 at the left to 1. */
function caption(
  ways: readonly string[],
  members: readonly string[],
  isBelow: boolean,
  [left, right]: readonly [number, number],
  view: LayerView,
  share = 0.5,
): { box: Box; drawn: unknown } {
  const { layout } = view;
  const text = fitted(ways, right - left, FONT_SIZE, true);
  const half = textWidth(text, FONT_SIZE, true) / 2;
  const xs = members.filter((id) => layout.names.includes(id)).map((id) => centreOf(id, layout).x);
  const wanted = xs.length > 0 ? Math.min(...xs) + share * (Math.max(...xs) - Math.min(...xs)) : left;
  const at = {
    x: round(clamp(wanted - (share - 0.5) * half, left + half, right - half)),
    y: round(countBaseline(isBelow, view, 8)),
  };
  return {
    box: lineBox(at, 2 * half),
    drawn: svg`<text x=${at.x} y=${at.y} font-size=${FONT_SIZE}>${text}</text>`,
  };
}

/** The sets for a screen reader. */
export function spokenQuorums(quorums: Quorums, ui: Styled): string[] {
  const { commit, election, both } = textsOf(quorums, ui);
  const names = (quorum: Quorum | null) =>
    membersOf(quorum)
      .map((id) => nameOf(ui, id))
      .join(', ');
  return [
    commit && `${commit} (${names(quorums.commit)})`,
    election && `${election} (${names(quorums.election)})`,
    both,
  ].filter((text) => text !== null);
}
