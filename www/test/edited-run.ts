// A stage on which a test makes moves and edits the run, and a check of a replay's roles that reads only the two traces.

import { vi } from 'vitest';
import type { Engine } from '../base/engine/engine.ts';
import { finish, simulate } from '../base/engine/sliced.ts';
import type { ServerFrame } from '../generated/engine.ts';
import { FRESH_RUN, FRESH_RUN_US } from '../run/scenario/fresh-run.ts';
import type { RunEdit } from '../stage/moves/edits.ts';
import { movesOf } from '../stage/moves/run-moves.ts';
import {
  actionOf,
  type Item,
  type MainAction,
  mainActions,
  serverActions,
} from '../stage/panels/selection-actions.ts';
import { forStage } from '../stage/state/slots.ts';
import { moveNotesOf } from '../stage/state/state.ts';
import { ENGINE, given, linesOf } from './engine.ts';
import { unrenderedPage } from './unrendered-page.ts';

/** Each move is followed by this much time, unless the test says otherwise. */
const PAUSE_US = 1_000_000;

/** Load `REPLAYS` first. */
export function editedRun(text = FRESH_RUN, engine: Engine = ENGINE) {
  const page = unrenderedPage(engine);
  const { dispatch, frame, session } = page;
  dispatch({ type: 'viewChosen', view: 'stage' });
  dispatch({ type: 'scenarioApplied', text });
  page.effects.run.seek(FRESH_RUN_US);

  const wait = (us = PAUSE_US) => page.effects.run.seek(session().atUs() + us);
  const moves = () => movesOf(session().scenario()).moves;
  const isIdle = () => page.state().replayProgress === null && !page.effects.run.pending;
  const idle = () => vi.waitUntil(isIdle, { interval: 1, timeout: 60_000 });
  function use(item: Item, waitUs?: number) {
    dispatch(actionOf(item));
    wait(waitUs);
  }
  /** Goes to the end of the next election, if one ends soon. At the stage's own speed, that is when a visitor clicks again. */
  function awaitElection() {
    const nowUs = session().atUs();
    finish(simulate(session(), nowUs + PAUSE_US));
    const { spans } = session().lanes(nowUs, nowUs + PAUSE_US);
    const wins = spans.filter(({ role, fromUs }) => role === 'leader' && fromUs > nowUs);
    if (wins.length > 0) page.effects.run.seek(Math.min(...wins.map(({ fromUs }) => fromUs)));
    else wait(60_000); // long enough to commit a write
  }
  async function edit(edit: RunEdit) {
    dispatch({ type: 'runEdited', edit });
    await idle();
  }
  return {
    ...page,
    wait,
    awaitElection,
    idle,
    use,
    edit,
    moves,
    notes: () => moveNotesOf(page.state()),
    lines: () => moves().map(({ commands }) => linesOf(commands)?.replaceAll('\n', '; ')),
    press: (name: MainAction, waitUs?: number) => use(mainActions(frame())[name], waitUs),
    onCard: (id: string, name: keyof ReturnType<typeof serverActions>) =>
      use(serverActions(frame().servers.find((one) => one.id === id) as ServerFrame, frame())[name]),
    give: (lines: string, waitUs?: number) => use({ label: lines, does: forStage(given(lines)) }, waitUs),
    leaveOut: (number: number) => edit({ type: 'leaveOut', atUs: moves()[number - 1]?.atUs ?? -1 }),
    async undo() {
      dispatch({ type: 'undoRequested' });
      await idle();
    },
  };
}

export type EditedPage = ReturnType<typeof editedRun>;

/** `stale` is a leader that a running leader of a later term has replaced. */
export type HitRole = 'leader' | 'stale' | 'follower';

/** For each time at which the script stops servers, or splits a minority off a whole network: the highest role among them. */
export function rolesHit(text: string, untilUs: number): Map<number, HitRole> {
  const session = ENGINE.open(text);
  session.seek(untilUs);
  const events = session.events(0, session.eventCount());
  session.free();

  const leaderTerms = new Map<number, number>();
  const hits = new Map<number, HitRole>();
  let isSplit = false;
  function hit(atUs: number, server: number) {
    const term = leaderTerms.get(server);
    if (term === undefined) hits.set(atUs, hits.get(atUs) ?? 'follower');
    else if (hits.get(atUs) !== 'leader')
      hits.set(atUs, term === Math.max(...leaderTerms.values()) ? 'leader' : 'stale');
  }
  for (const { atUs, cause, event } of events) {
    if (event.type === 'Noted' && event.note.type === 'Became') {
      if (event.note.role === 'leader') leaderTerms.set(event.server, event.note.term);
      else leaderTerms.delete(event.server);
    } else if (event.type === 'Crashed' || event.type === 'PoweredOff' || event.type === 'Paused') {
      if (cause === null) hit(atUs, event.server);
      if (event.type !== 'Paused') leaderTerms.delete(event.server);
    } else if (event.type === 'Partitioned') {
      const sides = event.groups.map((group) => group.filter((name) => name.startsWith('S')));
      const [minority = [], next = []] = sides.sort((a, b) => a.length - b.length);
      if (!isSplit && minority.length < next.length)
        for (const name of minority) hit(atUs, Number(name.slice(1)));
      isSplit = true;
    } else if (event.type === 'Healed') isSplit = false;
  }
  return hits;
}
