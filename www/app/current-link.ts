// The link to what a playground shows: its run, and the fields of its scene that a fresh page would not have anyway.

import { clusterState } from '../base/engine/cluster-state.ts';
import { parseScenario, type Session } from '../base/engine/engine.ts';
import { isMoveByMove, startUsOf } from '../base/engine/scenario.ts';
import { followPlayhead } from '../diagrams/geometry.ts';
import { hasWindow } from '../diagrams/show.ts';
import type { Controller, ModeLink } from '../stage/controller/controller.ts';
import { HISTORY } from '../stage/controller/history-code.ts';
import type { Run } from '../stage/controller/run.ts';
import { PARTS } from '../stage/panels/on-demand.ts';
import { impliedDrawer } from '../stage/scene/drawer.ts';
import {
  INITIAL_SCENE,
  isFigure,
  playsByDefault,
  type StatedScene,
  withoutDefaults,
} from '../stage/scene/scene.ts';
import {
  drawerOf,
  hasDrawer,
  isPresenting,
  isReadersRun,
  screenOf,
  showsKnownFuture,
} from '../stage/scene/screen.ts';
import type { SceneLink } from '../stage/scene/url.ts';
import { wantsList } from '../stage/state/column.ts';
import { hasGrid } from '../stage/state/flow.ts';
import { keptOthers } from '../stage/state/history/history.ts';
import { talkField } from '../stage/state/history/talk.ts';
import { hasTask } from '../stage/state/slots.ts';
import { playsAnswer } from '../stage/state/state.ts';
import { followsMove, recentWindow } from '../stage/state/time-window.ts';
import type { AppState } from './state.ts';
import type { AppStore } from './store.ts';

/** Captures the present moment. The rest of the work waits in the returned function, so that it does not delay the answer to a command. */
export function currentLink(
  store: AppStore,
  run: Run,
  controllers: readonly Pick<Controller, 'link'>[],
): (() => SceneLink) | null {
  const { session, text } = run;
  if (session === null) return null;
  const controller = controllers.find(({ link }) => link);
  const ofMode: ModeLink | null = controller?.link ? controller.link(session) : { needsRun: true };
  if (ofMode === null) return null;
  const { state } = store;
  const { scene, evidence, revision, preset, written } = state;
  if (scene.mode.type === 'logs' && !ofMode.needsRun)
    return () => ({ run: null, scene: { mode: scene.mode } });
  const frame = clusterState(session);
  // A reader can step between events of the same time. Then the time alone does not say where the playhead is.
  const mayBeBetween =
    !scene.playing && session.events(frame.seq - 1, 2).every(({ atUs }) => atUs === frame.atUs);
  const { current } = state.history.present;
  const others = keptOthers(state.history.present);
  const comparison = state.history.present.others.find(({ id }) => id === state.branches.comparedWith);
  const drawsTime =
    screenOf(state).pace === 'fixed' || drawerOf(state) === 'space-time' || scene.pictures?.some(hasWindow);
  const evidenceOf = evidence && revision <= evidence.revision ? evidence.violation.seq : null;
  const needsFuture =
    drawsTime ||
    showsKnownFuture(state) ||
    evidenceOf !== null ||
    (scene.selection !== null && 'seq' in scene.selection);
  const isWatched = showsKnownFuture(state);
  const knownUs = isWatched ? run.recorder.history.present.current.seenUs : frame.endUs;
  const hasFuture = knownUs > frame.atUs || (!isWatched && !frame.live);

  return () => {
    const scenario = parseScenario(text);
    const stated = withoutDefaults(scene, {
      // A link without a time opens at the step `start` or after its last typed move, so time 0 must be stated then.
      ...(scene.atUs === 0 &&
        !scene.clip && { atUs: isMoveByMove(scenario) ? scenario.endUs : startUsOf(scenario) }),
      playing: playsByDefault(scene),
      ...(!isFigure(scene) && { lang: scene.lang }), // the language is the visitor's
      window:
        drawsTime && !scene.clip
          ? (recentWindow(state) ?? followPlayhead(INITIAL_SCENE.window, scene.atUs, false))
          : scene.window,
      ...ofMode.implied,
    });
    // Without a window, the recipient's diagram follows the move.
    const { window: _, ...withoutWindow } = stated;
    const hasOwnWindow = !followsMove(state) && followsMove({ ...state, hasOwnWindow: false });
    const shown = followsMove(state)
      ? withoutWindow
      : { ...stated, ...(hasOwnWindow && { window: scene.window }) };
    const canCheck = frame.live && run.session === session && store.state.revision === revision;
    const history = {
      seq: mayBeBetween && (!canCheck || hasEventsDue(session)) ? frame.seq : null,
      knownUs: needsFuture && hasFuture ? knownUs : null,
      isPastEnd: frame.atUs > (frame.scenarioEndUs ?? Infinity) || null,
      evidenceOf,
      talk: isPresenting(state) ? talkField(state.history.present) : null,
      branchName: current.name,
      otherBranch: (comparison && HISTORY.value?.differenceOf(run.engine, text, comparison.text)) ?? null,
      otherBranchName: comparison?.name ?? null,
      ...ofMode.history,
    };
    const titled = PARTS.yourRun.value?.titledText({ scenario, text, frame }, state) ?? text;
    const builtIn = titled === written.canonicalAtOpening ? preset : null;
    const ordered = others.map(({ id, text, name }) => ({ text, name, order: id - current.id }));
    const linked = {
      text: titled,
      builtIn,
      ...(isReadersRun(state) && others.length > 0 && { others: ordered }),
    };
    return {
      run: ofMode.needsRun ? linked : null,
      scene: withStatedDrawer({ ...shown, ...statedColumn(state), history }, state),
    };
  };
}

/** A link to free play always says whether the column is open, because its default depends on the recipient's page. */
function statedColumn(state: AppState): StatedScene {
  const isFreePlay = hasGrid(state) && !hasTask(state) && !isPresenting(state) && !playsAnswer(state);
  return isFreePlay ? { hasFlow: wantsList(state) } : {};
}

/** States the drawer's tab unless the other fields imply it. */
function withStatedDrawer({ drawer: _, ...stated }: StatedScene, state: AppState): StatedScene {
  if (!hasDrawer(state)) return stated;
  const { drawer, level } = state.scene;
  const fields = { ...stated, ...(drawer === 'events' && level !== INITIAL_SCENE.level && { level }) };
  return drawer === impliedDrawer(fields) ? fields : { ...fields, drawer };
}

/** Whether more happens at this very time. Only a copy can tell, if the run has not been simulated further. */
function hasEventsDue(session: Session): boolean {
  const copy = session.copy();
  copy.seek(session.atUs());
  const hasMore = copy.seq() > session.seq();
  copy.free();
  return hasMore;
}
