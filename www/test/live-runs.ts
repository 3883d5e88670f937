// Seeded runs such as a visitor makes by clicking on the stage, each stopped at an arbitrary moment.

import { editScenario, type Session } from '../base/engine/engine.ts';
import { settingValue } from '../base/engine/settings.ts';
import type { Command, Frame } from '../generated/engine.ts';
import { addServer } from '../run/scenario/add-server.ts';
import { loadSettings } from '../run/scenario/direct-write.ts';
import { FRESH_RUN, FRESH_RUN_US } from '../run/scenario/fresh-run.ts';
import { runLike, systemPresets } from '../run/scenario/system-presets.ts';
import { choiceCommands, TIMEOUT_CHOICES } from '../run/scenario/timeout-choices.ts';
import { RULE_OPTIONS, settingsOf } from '../stage/moves/rule-sets.ts';
import { linkItems, messageItems } from '../stage/panels/network-actions.ts';
import {
  clientItems,
  type Item,
  isPossible,
  mainActions,
  moveItems,
  operationItems,
  serverActions,
} from '../stage/panels/selection-actions.ts';
import { ENGINE } from './engine.ts';
import { type Pick, picker } from './sample.ts';

type Click = readonly Command[];

export const frameOf = (session: Session): Frame => session.frame(0, 200);

export function clicksOf(items: readonly Item[]): Click[] {
  const clicks: Click[] = [];
  for (const { does } of items.filter(isPossible)) {
    if (!('type' in does)) clicks.push(does);
    else if (does.type === 'commandGiven') clicks.push(does.commands);
  }
  return clicks;
}

/** What the cards of servers, clients and one link offer. Dragging and keys give the same commands. */
export function cardClicks(frame: Frame): Click[] {
  const ofServers = frame.servers.flatMap((server) => [
    ...Object.values(serverActions(server, frame)),
    ...operationItems(frame, server.id),
    ...moveItems(server.id, frame),
  ]);
  const ofClients = frame.clients.flatMap(({ id }) => clientItems(id, frame));
  return clicksOf([
    ...ofServers,
    ...ofClients,
    ...(frame.servers.length > 1 ? linkItems('S1', 'S2', frame) : []),
  ]);
}

function randomClick(session: Session, pick: Pick): Click {
  const frame = frameOf(session);
  const run = { frame, scenario: session.scenario(), procedures: () => session.procedures() };
  const main = clicksOf(Object.values(mainActions(frame)));
  const cards = cardClicks(frame);
  const rare = [
    choiceCommands(pick(TIMEOUT_CHOICES), run),
    runLike(pick(systemPresets()).name, run), // starts a load too
    pick([addServer(frame, run.procedures()), ...clicksOf(frame.messages.slice(0, 1).flatMap(messageItems))]),
  ];
  const click = pick(pick([main, main, cards, rare]));
  return [...loadSettings(click, run.scenario, frame.atUs), ...click];
}

/** The caller frees it. */
export function liveRun(seed: number): Session {
  const pick = picker(seed);
  const fresh = ENGINE.open(FRESH_RUN);
  const settings = [
    ...fresh.scenario().settings,
    ...settingsOf(RULE_OPTIONS.filter(() => pick([true, false, false]))),
  ];
  fresh.free();
  const resized = editScenario(FRESH_RUN, { servers: pick([5, 5, 5, 3, 3, 7, 4, 2, 1, 9]) });
  const session = ENGINE.open(editScenario(resized, { seed: String(seed), settings }));
  session.seek(FRESH_RUN_US);
  for (let clicks = pick([1, 2, 3, 4, 6]); clicks > 0; clicks--) {
    session.give(randomClick(session, pick));
    const { maxUs } = settingValue(frameOf(session).settings, 'election-timeout');
    session.seek(session.atUs() + pick([0, 3_000, 12_000, 20_000, 31_000, maxUs >> 1, maxUs, 2 * maxUs]));
  }
  // Few arbitrary moments are in the middle of an election or a write, so half of the runs go on to one.
  for (
    let steps = pick([0, 60]);
    steps > 0 && frameOf(session).messages.every((one) => one.isHeartbeat);
    steps--
  )
    session.stepForward();
  session.seek(session.atUs());
  return session;
}
