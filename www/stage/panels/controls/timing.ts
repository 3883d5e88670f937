// The controls for timing: the settings of elections, a chart that compares them, and warnings if they do not fit together.

import { html, nothing, svg, type TemplateResult } from 'lit-html';
import { t, tParts } from '../../../base/translations/t.ts';
import type { Frame } from '../../../generated/engine.ts';
import { duration } from '../../../run/explain/format.ts';
import { currentConfiguration, leaderOf } from '../../../run/explain/quorum.ts';
import type { Group } from '../../../run/scenario/control-groups.ts';
import { checkTiming, type TimingReport, type Warning } from '../../../run/scenario/timing-checks.ts';
import { isAvailable } from '../../../run/scenario/vocabulary.ts';
import { SPEEDS, speedAt, speedLabel } from '../../scene/speed.ts';
import type { Content, ControlsProps } from './panel.ts';
import { settings } from './setting.ts';

const reports = new WeakMap<Frame, TimingReport>();

/** The times of the current cluster, measured from the position of its leader. Several groups of controls ask for them in one rendering. */
function timingOf({ viewModel: { frame } }: ControlsProps): TimingReport {
  const configuration = currentConfiguration(frame);
  const report = reports.get(frame) ?? checkTiming(frame.settings, configuration, leaderOf(frame)?.id);
  reports.set(frame, report);
  return report;
}

/** The warnings about the timing settings. Only for Raft. */
export const warningsOf = (panel: ControlsProps): readonly Warning[] =>
  isAvailable({ protocol: 'raft' }, panel.viewModel.frame.protocol) ? timingOf(panel).warnings : [];

/** The warnings about settings of this group. */
export const warningsFor = (group: Group, panel: ControlsProps): Content => {
  const own = warningsOf(panel).filter((warning) => warning.group === group);
  return own.length === 0
    ? nothing
    : html`<ul class="notice warn" aria-label=${t('Warnings')} tabindex="0">${own.map(({ text }) => html`<li>${text}</li>`)}</ul>`;
};

export function timing(panel: ControlsProps): TemplateResult {
  const { frame } = panel.viewModel;
  const judged = timingOf(panel);
  return html`${settings('timing', panel)}
    ${frame.protocol === 'raft' ? html`${fasterPlayback(judged.failover[1], panel)}${timingChart(judged)}` : nothing}`;
}

/** If a failover takes longer than this to watch, the panel offers a higher speed. */
const LONGEST_WAIT_S = 15;
/** How long a failover takes to watch at the offered speed, at most. */
const FAST_WAIT_S = 5;

/** Offers a higher speed if a failover takes long to watch. This happens with the long timeouts of some real systems. */
function fasterPlayback(failoverUs: number, { state, dispatch }: ControlsProps): Content {
  const lasts = (speed: number) => failoverUs / 1e6 / speed;
  if (lasts(speedAt(state.scene.speed)) <= LONGEST_WAIT_S) return nothing;
  const found = SPEEDS.findIndex((speed) => lasts(speed) <= FAST_WAIT_S);
  const speed = found < 0 ? SPEEDS.length - 1 : found;
  return html`<p class="soft">${t('At this speed a failover takes more than # s to watch.', LONGEST_WAIT_S)}
    <button type="button" class="link" @click=${() => dispatch({ type: 'speedChanged', speed })}>${t('Play at #', speedLabel(speed))}</button></p>`;
}

/** The width of the chart and the left end of its bars, in units of its view box. */
const WIDTH = 300;
const LEFT = 198;

/** Compares the times on a logarithmic axis. */
function timingChart({
  roundTrip: round,
  leader,
  heartbeatUs,
  timeout,
  failover,
}: TimingReport): TemplateResult {
  const bars = [
    [t('RTT and fsync'), round[0], round[1]],
    [t('Heartbeat'), heartbeatUs, heartbeatUs],
    [t('Election timeout'), timeout[0], timeout[1]],
    [t('Failover'), failover[0], failover[1]],
  ] as const;
  const all = bars.flatMap(([, least, most]) => [Math.max(1, least), Math.max(1, most)]);
  const [low, high] = [Math.log(Math.min(...all)), Math.log(Math.max(...all))];
  const x = (us: number) =>
    LEFT + 4 + ((Math.log(Math.max(1, us)) - low) / Math.max(0.1, high - low)) * (WIDTH - LEFT - 10);
  const words = (least: number, most: number) =>
    least === most ? duration(least) : `${duration(rounded(least))} – ${duration(rounded(most))}`;
  return html`<figure class="stability">
    <svg viewBox="0 0 ${WIDTH} 76" role="img" aria-label=${t('Comparison of times: #', bars.map(([name, least, most]) => `${name} ${words(least, most)}`).join('; '))}>
      ${bars.map(
        ([name, least, most], row) => svg`<text x="0" y=${13 + row * 19}>${name}</text>
        <rect class="bar-${row}" x=${x(least) - 2} y=${5 + row * 19} width=${Math.max(4, x(most) - x(least) + 4)} height="10" rx="3" />
        <text class="value" x="104" y=${13 + row * 19}>${words(least, most)}</text>`,
      )}
    </svg>
    <figcaption class="soft">${tParts('Round trip ≪ election timeout ≪ time between failures (§5.6).#', leader === null ? nothing : t(' The round trip is from #, the leader, to a majority.', leader))}</figcaption>
  </figure>`;
}

/** Rounds to two significant digits. */
const rounded = (us: number): number => Number(us.toPrecision(2));
