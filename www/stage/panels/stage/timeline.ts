// What the timeline in the bottom bar shows of a simulated run.

import type { TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import own from '../../../diagrams/style/run-timeline.css?inline';
import lanes from '../../../diagrams/style/time-lanes.css?inline';
import { commandTimes } from '../../../diagrams/timeline/run.ts';
import type { RunRows } from '../../../diagrams/timeline/run-rows.ts';
import type { TimerSpan } from '../../../generated/engine.ts';
import { isTerse } from '../../state/flow.ts';
import { stagePanelOf } from '../../state/state.ts';
import { followsMove } from '../../state/time-window.ts';
import { windowChoice } from '../../state/timeline-window.ts';
import { timelineSheet } from '../../style/sheets.ts';
import type { PageProps } from '../card.ts';
import { timeline } from '../timeline.ts';
import { CHANGE_NAME } from '../undo-button.ts';

timelineSheet.replaceSync(lanes + own);

export function runTimeline(
  { viewModel, state, dispatch }: PageProps,
  rows: RunRows,
  hasAllTimers = stagePanelOf(state) === 'timeouts',
): TemplateResult {
  const { frame, scenario, ui, query } = viewModel;
  return timeline({
    run: query((session) => session),
    revision: [frame.branch, viewModel.scenarioRevision, rows.hasServerLanes, hasAllTimers].join(),
    playhead: ui,
    isPlaying: state.scene.playing,
    reachedUs: viewModel.reachedUs,
    endUs: frame.scenarioEndUs,
    width: ui.size.timeline.width,
    rows,
    isOnStage: ui.isOnStage,
    isBrief: isTerse(viewModel, state),
    servers: frame.servers.map(({ id }) => id),
    names: ui.names,
    translations: ui.translations,
    commandsUs: commandTimes(scenario),
    nameOfCommand: (atUs) => CHANGE_NAME.request()?.nameOfMoveAt(atUs, viewModel) || t('A command'),
    detailed: followsMove(state) ? ui.window : null,
    violationsUs: frame.violations.map(({ atUs }) => atUs),
    ...windowChoice(viewModel, state),
    lanesIn({ fromUs, toUs }) {
      if (frame.protocol !== 'raft') return null;
      const all = query((session) => session.timelineLanes(fromUs, toUs, rows.hasServerLanes));
      const timers = hasAllTimers ? all.timers : racingTimers(all.timers);
      return { ...all, timers, lanes: { ...all.lanes, ops: [] } };
    },
    hasStops: viewModel.narration?.route !== undefined,
    seek: (atUs, isDrag) => dispatch({ type: 'scrubbed', atUs, isDrag }),
    dragEnded: () => dispatch({ type: 'paused' }), // renders, so the window can follow
  });
}

/** The timers that ran out, and those that they beat. They explain who stands for election. */
function racingTimers(timers: readonly TimerSpan[]): TimerSpan[] {
  const endsUs = timers.filter((one) => one.fired && one.toUs >= one.deadlineUs).map(({ toUs }) => toUs);
  return timers.filter(({ fromUs, toUs }) => endsUs.some((us) => fromUs < us && us <= toUs));
}
