// The start of an own case in panels, as in links with `variations=own…`: a healthy cluster that A leads, of the chosen size and rules.

import { editScenario } from '../../base/engine/engine.ts';
import { Refusal } from '../../base/engine/refusal.ts';
import type { WhatIfLabel } from '../../base/translations/what-if.ts';
import { MoveWording } from '../../stage/moves/offers/wording.ts';
import { RULE_OPTIONS, settingsOf } from '../../stage/moves/rule-sets.ts';
import type { Move, MoveKind } from '../../stage/moves/typed/kinds.ts';
import { asFigureText } from '../../stage/scene/edit-figure-text.ts';
import { withDefaults } from '../../stage/scene/scene.ts';
import { PRESETS } from '../../stage/state/presets.ts';

export interface ClusterSetup {
  readonly servers: number;
  /** A key of `RULE_SETS`, or the id of a system's preset. */
  readonly rules: string;
}

export const FIRST_SETUP: ClusterSetup = { servers: 5, rules: 'paper' };

/** Pictures group the servers of a larger cluster, so a reader could not click them. */
export const SERVER_LETTERS: readonly string[] = [...'ABCDEFGHI'];

/** A key lists the options that are on. URLs contain these keys. */
export const RULE_SETS = new Map<string, WhatIfLabel>([
  ['paper', 'as in the paper'],
  ['pre-vote', 'with PreVote'],
  ['check-quorum', 'with CheckQuorum'],
  ['leases', 'with leases'],
  ['pre-vote.check-quorum', 'with PreVote and CheckQuorum'],
  ['pre-vote.leases', 'with PreVote and leases'],
  ['check-quorum.leases', 'with CheckQuorum and leases'],
  ['pre-vote.check-quorum.leases', 'with PreVote, CheckQuorum and leases'],
]);

// biome-ignore format: a list
const BEYOND_PAPER: readonly MoveKind[] = [
  'add', 'join', 'remove', 'retire', 'transfer', 'stale', 'leader-local', 'read-index', 'lease',
];

/** `departureFromPaper` for moves that have not been played yet. */
export const leavePaper = (moves: readonly Move[]): boolean =>
  moves.some(([kind]) => BEYOND_PAPER.includes(kind));

/** A figure's text with one stop. A system's rules need `PRESETS` to be loaded. Throws an error for the reader if the rules are unknown. */
export function ownCaseStory(
  { servers, rules }: ClusterSetup,
  moves: readonly Move[],
  lang: string | null,
): string {
  const label = RULE_SETS.get(rules);
  const preset = label ? undefined : PRESETS.value?.systemPresets().find(({ id }) => id === rules);
  if (!label && !preset)
    throw new Refusal(`This link is damaged: there is no preset “${rules.slice(0, 20)}”.`);

  const wording = new MoveWording(withDefaults({ lang }), new Map());
  const caption =
    rules === 'paper' && leavePaper(moves)
      ? wording.label('The cluster starts like this.')
      : openingCaption(wording, 'A', servers, preset?.name ?? rules);
  const header = [
    'raft 1',
    `title ${wording.label('Your own case')}`,
    `servers ${SERVER_LETTERS.slice(0, servers).join(' ')}`,
  ];
  const text = [...header, 'leader A', 'start', `say "${caption}"`].join('\n');
  const fields = new Map<string, string>();
  if (lang) fields.set('lang', lang);
  const settings =
    preset?.settings ?? settingsOf(RULE_OPTIONS.filter((one) => rules.split('.').includes(one)));
  return asFigureText(editScenario(text, { settings }), fields);
}

/** A shared link has no menu of rules, so its first caption names them. `rules` is a key of `RULE_SETS`, `single-server-changes`, or the name of a system. */
export function openingCaption(wording: MoveWording, leader: string, servers: number, rules: string): string {
  const label =
    rules === 'single-server-changes'
      ? 'with the single-server membership changes of the thesis'
      : RULE_SETS.get(rules);
  const how = label ? wording.label(label) : wording.label('with the settings of #', rules);
  return servers === 1
    ? wording.label('#2 is the only server, and the leader. It runs Raft #1.', how, leader)
    : wording.label('#3 leads a cluster of #1 servers. They run Raft #2.', String(servers), how, leader);
}
