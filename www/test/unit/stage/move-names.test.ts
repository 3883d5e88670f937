// A move has one name: on its button, in the list of moves, in *Undo* and in the title of a shared run.

import { beforeAll, expect, test } from 'vitest';
import { INITIAL_APP_STATE } from '../../../app/state.ts';
import { parseCommands, parseScenario } from '../../../base/engine/engine.ts';
import { NO_SCENARIO } from '../../../base/engine/scenario.ts';
import type { Styled } from '../../../diagrams/appearance.ts';
import { titleText } from '../../../diagrams/moves/heading.ts';
import type { Command, Frame } from '../../../generated/engine.ts';
import { FAULTS } from '../../../generated/faults.ts';
import { moveInWords } from '../../../run/conditions/move-words.ts';
import { buttonLabel, VERBS } from '../../../run/explain/verbs.ts';
import { FRESH_RUN } from '../../../run/scenario/fresh-run.ts';
import { MoveList } from '../../../stage/moves/list/move-list.ts';
import { nameOfMove, nameOfUnseenMove } from '../../../stage/moves/move-name.ts';
import { stageWording } from '../../../stage/moves/offers/stage-position.ts';
import { movesOf } from '../../../stage/moves/run-moves.ts';
import { titleOfMoves } from '../../../stage/moves/run-title.ts';
import { withTypedMoves } from '../../../stage/moves/typed/append.ts';
import { movesFor } from '../../../stage/moves/typed/from-commands.ts';
import { MOVES, type Move } from '../../../stage/moves/typed/kinds.ts';
import { linkItems, messageItems } from '../../../stage/panels/network-actions.ts';
import {
  clientItems,
  type Item,
  isPossible,
  mainActions,
  moveItems,
  operationItems,
  serverActions,
} from '../../../stage/panels/selection-actions.ts';
import { stepWording } from '../../../stage/state/wording.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { readFlow } from '../../flow.ts';
import { listOf } from '../../move-list.ts';

beforeAll(startEngine);

const UI: Styled = {};
const ROLE = /(the leader|the old leader|a follower), /g;
const wordsOf = (text: string): string[] => text.toLowerCase().match(/[\w=]+/g) ?? [];
/** A role moves its server to the end of a list. */
const withoutRoles = (text: string): string[] => wordsOf(text.replace(ROLE, '')).sort();

/** Checks that all names of the last move in `text` agree, and returns the one without roles. */
function agreedName(text: string, before: string): string {
  const session = ENGINE.open(text);
  const scenario = session.scenario();
  const move = movesOf(scenario).moves.at(-1);
  if (!move) throw new Error(`No move in ${text}`);
  session.seek(move.atUs - 1);
  const name = titleText(UI, nameOfMove(move, session));
  expect(session.atUs()).toBe(move.atUs - 1);

  const seenUs = move.typed?.endUs ?? move.atUs;
  session.seek(seenUs);
  const listed = new MoveList(readFlow(session).journal, scenario).seenUntil(seenUs).at(-1);
  expect(listed && titleText(UI, listed.heading)).toBe(name);
  session.seek(0);
  expect(titleText(UI, nameOfMove(move, session)), 'with the playhead at the start').toBe(name);
  session.free();

  const unseen = titleText(UI, nameOfUnseenMove(move, scenario.servers));
  // Only a run that was seen tells what a message is, and that a write went to the leader.
  if (!/^(Drop|Hold|Deliver|Duplicate) a message$|^Write \S+ at S\d$/.test(unseen))
    expect(withoutRoles(name)).toEqual(withoutRoles(unseen));
  expect(wordsOf(unseen)[0]).toBe(wordsOf(name)[0]);
  const title = titleOfMoves(scenario, parseScenario(before), true);
  expect(wordsOf(title).slice(-wordsOf(unseen).length)).toEqual(wordsOf(unseen));
  return unseen;
}

function itemsAt(frame: Frame): Item[] {
  const items: Item[] = Object.values(mainActions(frame));
  for (const server of frame.servers.filter(({ id }) => ['S1', 'S3', 'S6'].includes(id))) {
    items.push(...Object.values(serverActions(server, frame)), ...moveItems(server.id, frame));
    if (server.up) items.push(...operationItems(frame, server.id));
  }
  items.push(...clientItems('C1', frame), ...linkItems('S1', 'S2', frame));
  return [...items, ...frame.messages.slice(-1).flatMap(messageItems)].filter(isPossible);
}

function commandsOf({ does }: Item): readonly Command[] {
  if (!('type' in does)) return does;
  return does.type === 'commandGiven' ? does.commands : [];
}

/** Between them, these runs offer each button. S3 leads at first. */
const PASTS = [
  '@995ms C1 put x=2 via S3',
  '@300ms crash S1; @300ms cut S1<->S2; @400ms servers 6',
  '@300ms pause S1',
  '@300ms clients 2; @300ms partition S2 S3 C1 | S1 S4 S5 C2',
];
/** The words of a button that stand for its card, or that the name spells out. A name gives a side by its servers. */
const DETAILS = wordsOf('here now both ways even if stale C1 C2');

test('each button of the bar and the cards is a short form of its move’s name', () => {
  const names = new Set<string>();
  for (const past of PASTS) {
    const before = FRESH_RUN + past;
    const base = ENGINE.open(before);
    base.seek(1_000_000);
    const frame = base.frame(0, 9);
    base.free();
    for (const item of itemsAt(frame)) {
      const commands = commandsOf(item);
      if (commands.length === 0) continue;
      const session = ENGINE.open(before);
      session.seek(1_000_000);
      session.schedule(1_000_001, commands);
      const name = agreedName(session.text(), before);
      session.free();
      const wanted = wordsOf(item.label).filter((word) => !DETAILS.includes(word));
      expect(wordsOf(name), item.label).toEqual(expect.arrayContaining(wanted));
      names.add(name.replace(/ \S*(S\d|C\d|=\d|\bx\b).*/, ''));
    }
  }
  expect([...names].sort()).toMatchInlineSnapshot(`
    [
      "Add",
      "Crash",
      "Cut the link",
      "Cut the links",
      "Deliver a message",
      "Drop a message",
      "Duplicate a message",
      "Freeze",
      "Heal the network",
      "Hold a message",
      "Let",
      "Move",
      "Pause",
      "Power off",
      "Power on",
      "Read",
      "Remove",
      "Restart",
      "Restore the link",
      "Restore the links",
      "Resume",
      "Split off",
      "Transfer leadership to",
      "Write",
      "Write on each side",
    ]
  `);
});

// biome-ignore format: a list of moves
const TYPED: readonly Move[] = [
  'run 1s', 'crash S3', 'crashAll S1.S3', 'powerOff S1', 'wipe S1', 'restart S1', 'restartAll S1.S2', 'pause S1', 'freeze S1', 'resume S1',
  'isolate S1', 'isolateTwo S3 S1', 'split S1.S2', 'regroup S1.S2', 'sides S1-S2-S3.S4.S5', 'cut S1 S3', 'cutOneWay S1 S3', 'mend S1 S3',
  'mendOneWay S1 S3', 'delay S3 S1', 'heal', 'release S3 S1', 'deliver S3 S1 AppendEntries', 'continue', 'elect S1', 'electBy S1 S2.S4',
  'timeout S1', 'forceElection S1 S3', 'transfer S3 S1', 'replicate S3', 'sendLog S3 S1', 'sendEntry x=1 S1 S3', 'snapshot S1', 'add S1',
  'join S6', 'joinLearner S6', 'remove S1', 'retire S1', 'replace S1 S6 S2.S3.S4.S5.S6', 'beginReplacing S1 S6 S2.S3.S4.S5.S6',
  'write C1 x=2', 'writeTo C1 x=2 S1', 'append C1 x=2 S3', 'writeReaching C1 x=2 S3 S1.S2', 'writeReachingOne C1 x=2 S3 S1',
  'writeStored C1 x=2 S3', 'writeCommitted C1 x=2 S3', 'retry C1', 'read C1 x', 'readFrom C1 x S1', 'logRead C1 x S3', 'stale C1 x S1',
  'leader-local C1 x S3', 'read-index C1 x S3', 'lease C1 x S3', 'replicateTo S3 S1.S2', 'timeoutAll S1.S2', 'writeUnanswered C1 x=2 S3', 'loseReply S3 C1',
  'otherWrite C2 x=2', 'runWithoutElections 1s',
].map((words) => words.split(' ') as unknown as Move);

const FORKED = `${FRESH_RUN}@300ms move-by-move`;
const buttonOf = (move: Move): string => stageWording(parseScenario(FORKED), INITIAL_APP_STATE).move(move);

test('move by move, each button has its move’s name', () => {
  expect(TYPED.map(([kind]) => kind).sort()).toEqual(Object.keys(MOVES).sort());
  for (const move of TYPED) expect(agreedName(withTypedMoves(FORKED, [move]), FORKED)).toBe(buttonOf(move));
});

test('a card makes a move of the same name, whether time runs or waits', () => {
  const session = ENGINE.open(FRESH_RUN);
  session.seek(300_000);
  const frame = session.frame(0, 9);
  session.free();
  const compared = new Set<string>();
  for (const commands of itemsAt(frame).map(commandsOf)) {
    const [move] = movesFor(commands, frame) ?? [];
    if (!move) continue;
    expect(buttonOf(move)).toBe(titleText(UI, nameOfUnseenMove({ atUs: 300_001, commands }, 5)));
    compared.add(move[0]);
  }
  expect([...compared].sort()).toMatchInlineSnapshot(`
    [
      "crash",
      "cut",
      "cutOneWay",
      "freeze",
      "pause",
      "powerOff",
      "read",
      "retire",
      "sides",
      "split",
      "stale",
      "timeout",
      "transfer",
      "write",
      "writeTo",
    ]
  `);
});

test('the workbench’s buttons for faults have the same verbs', () => {
  for (const [name, , , label] of FAULTS)
    expect(wordsOf(buttonLabel(name))).toEqual(expect.arrayContaining(wordsOf(label)));
});

test('a figure’s label for “cut off #” still counts', () => {
  const { resultLabels } = stepWording(NO_SCENARIO, { lang: null, labels: { 'cut off #': 'unplug #' } });
  expect(new Map(resultLabels).get(VERBS.splitOff[0])).toBe('unplug #');
});

test('writes on the same side are not “on each side”, seen or not', () => {
  const text = `${FRESH_RUN}@300ms clients 2; @400ms C1 put x=2 via S3; @400ms C2 put x=3 via S1; @500ms end`;
  for (const seenUs of [0, 500_000])
    expect(listOf(text, { seenUs })[2]).toMatch(/^2\. Write x=2 at S3 and x=3 at S1\./);
});

test('a move’s first caption is its name, as the author wrote it', () => {
  const steps = 'move; crash S3; say "S3 # dies."; say "Later"; move crash S1; crash S1; say';
  const text = `${FORKED}; ${steps}`;
  for (const seenUs of [0, 400_000]) {
    const [, first, second] = listOf(text, { seenUs });
    expect([first, second]).toEqual([
      expect.stringMatching(/^1\. S3 # dies\.( \w|$)/),
      expect.stringMatching(/^2\. Crash S1\./),
    ]);
  }
});

test('several messages of a run that was not seen are counted', () => {
  const commands = parseCommands('raft 1', 'drop m4\ndrop m5');
  expect(titleText(UI, nameOfUnseenMove({ atUs: 1, commands }, 5))).toBe('Drop 2 messages');
});

test('a lesson tells a move with the same verb, in the past', () => {
  const faults = FAULTS.map(([name]) => `${name} S1`);
  const lines = [...faults, 'mend S1->S2', 'cut S1->S2', 'isolate S1', 'timeout S1', 'heal'];
  expect(lines.flatMap((line) => parseCommands('raft 1', line).map(moveInWords))).toMatchInlineSnapshot(`
    [
      "crashed S1",
      "restarted S1",
      "powered off S1",
      "powered on S1",
      "wiped S1",
      "paused S1",
      "froze S1",
      "resumed S1",
      "backed up S1",
      "restored the backup of S1",
      "restored the link from S1 to S2",
      "cut the link from S1 to S2",
      "split off S1",
      "let S1 time out",
      "healed the network",
    ]
  `);
});
