// A recording on the page: the verdict, the controls for time, the diagrams and the lines.

import { html, nothing, type TemplateResult } from 'lit-html';
import { clusterDiagram } from '../../diagrams/cluster/cluster.ts';
import { logsDiagram } from '../../diagrams/logs/logs.ts';
import { wave } from '../../diagrams/space-time/arrows.ts';
import { spaceTimeDiagram } from '../../diagrams/space-time/space-time.ts';
import { runRows } from '../../diagrams/timeline/run-rows.ts';
import type { Ui } from '../../diagrams/types.ts';
import type { Frame } from '../../generated/engine.ts';
import { list } from '../../run/explain/format.ts';
import { icons } from '../../stage/panels/icons.ts';
import { playback } from '../../stage/panels/playback.ts';
import { tabs } from '../../stage/panels/tabs.ts';
import { timeline } from '../../stage/panels/timeline.ts';
import { checks } from './checks.ts';
import { frameAt, momentAt } from './frames.ts';
import { inspector } from './inspector.ts';
import { lines } from './lines.ts';
import { area, capital, named, type Props, uiFor } from './parts.ts';
import { SPEEDS, type Tab } from './state.ts';
import { verdictNote } from './verdict.ts';

const VIEWS: Readonly<Record<Tab, readonly [label: string, view: (props: Props) => TemplateResult]>> = {
  cluster: ['Cluster', cluster],
  logs: ['Logs', logs],
  'space-time': ['Space-time', spaceTime],
  lines: ['Lines', lines],
  checks: ['Checks', checks],
};

/** A narrower page shows one view at a time. */
const WIDE = 960;

/** `bar` is the content of the row with the title. `comparison` replaces the diagrams. */
export function recordingPage(
  props: Props,
  bar: TemplateResult,
  comparison: TemplateResult | null,
): TemplateResult {
  const isNarrow = (props.sizes.get('page')?.width ?? WIDE) < WIDE;
  return html`<div class="page recording ${isNarrow ? 'narrow' : 'wide'}" data-area="page">
    <section class="bar" aria-label="Trace">${bar}</section>
    ${isNarrow ? nothing : timeControls(props)}
    <main>${named(props, verdictNote(props))}${namesKey(props)}${comparison ?? (isNarrow ? oneView(props) : allViews(props))}</main>
    ${isNarrow ? timeControls(props) : nothing}
  </div>`;
}

/** Says which server is which, if their names are too long to be used. */
function namesKey({ replay }: Props): TemplateResult | typeof nothing {
  const others = replay.printed ? [] : replay.run.servers.filter(({ id, printed }) => id !== printed);
  if (others.length === 0) return nothing;
  return html`<p class="soft">${list(others.map(({ id, printed }) => `${id} is ${printed}`))}.</p>`;
}

function timeControls(props: Props): TemplateResult {
  const { replay, state, at, dispatch } = props;
  const chooseSpeed = (event: Event) =>
    dispatch({ type: 'speedChanged', speed: Number((event.target as HTMLSelectElement).value) });
  const buttons = playback({
    name: 'Playback',
    play: {
      label: state.playing ? 'Pause' : 'Play',
      icon: state.playing ? icons.pause : icons.play,
      key: 'Space',
      press: () => dispatch({ type: 'playToggled' }),
    },
    back: { label: 'Step back', key: '←', press: () => dispatch({ type: 'stepped', by: -1 }) },
    forward: { label: 'Step forward', key: '→', press: () => dispatch({ type: 'stepped', by: 1 }) },
    speed: html`<select class="speed-list wide-only" aria-label="Speed" @change=${chooseSpeed}>${SPEEDS.map((speed) => html`<option value=${speed} .selected=${speed === state.speed}>${speed} ${replay.unit}s/s</option>`)}</select>`,
  });
  return html`<section class="time" aria-label="Time">
    ${buttons}${area(props, 'timeline', ({ width }) => wholeRun(props, width))}
    <span class="position mono">${at < 0 ? 'start' : replay.place(at)}</span>
    <button type="button" class="button continue" title=${state.continues ? 'Esc' : 'The built-in Raft takes over the logs, terms and votes'}
      @click=${() => dispatch({ type: 'continueToggled' })}>${state.continues ? 'Back to the trace' : 'Continue from here'}</button>
  </section>`;
}

const wholeRun = ({ replay, lanes, state, dispatch }: Props, width: number): TemplateResult =>
  timeline({
    run: replay,
    playhead: state,
    isPlaying: state.playing,
    reachedUs: replay.endUs,
    endUs: replay.endUs,
    width,
    rows: runRows(0, 12),
    servers: replay.names,
    names: replay.printed,
    commandsUs: lanes.faultsUs,
    violationsUs: replay.run.findings.map(({ step }) => replay.timeOf(step)),
    windowAt: () => ({ fromUs: 0, toUs: Math.max(1, replay.endUs) }),
    lanesIn: () => lanes.outline,
    seek: (atUs) => dispatch({ type: 'scrubbed', atUs }),
  });

function allViews(props: Props): TemplateResult {
  const card = (tab: Tab) => html`<section class="card of-${tab}" aria-label=${VIEWS[tab][0]}>
    <div class="head"><h2>${VIEWS[tab][0]}</h2>${tools(props, tab)}</div>${VIEWS[tab][1](props)}</section>`;
  return html`<div class="all-views">${card('cluster')}${card('logs')}${card('space-time')}
    <div class="stack">${tabbed(props, ['lines', 'checks'])}${inspector(props)}</div></div>`;
}

const oneView = (props: Props): TemplateResult =>
  html`<div class="stack">${tabbed(props, Object.keys(VIEWS) as Tab[])}${inspector(props)}</div>`;

function tabbed(props: Props, shown: readonly Tab[]): TemplateResult {
  const showsFailure = props.replay.run.failedTest !== null && props.state.finding === null;
  const chosen = shown.includes(props.state.tab) ? props.state.tab : showsFailure ? 'checks' : 'lines';
  const items = shown.map((id) => ({
    id,
    label: id === 'lines' ? `${capital(props.replay.unit)}s` : VIEWS[id][0],
  }));
  return html`<div class="card">
    <div class="head">${tabs('Views', items, chosen, 'view', (tab) => props.dispatch({ type: 'tabChosen', tab }))}${tools(props, chosen)}</div>
    <div id="view" role="tabpanel" aria-labelledby="view-${chosen}">${VIEWS[chosen][1](props)}</div>
  </div>`;
}

/** What stands beside the name of a view. */
function tools(
  {
    replay: {
      run: { messages, simulation },
    },
    state,
    dispatch,
  }: Props,
  tab: Tab,
): TemplateResult | typeof nothing {
  if (tab === 'lines' && messages.length > 0)
    return html`<label class="check aside"><input type="checkbox" .checked=${state.listsMessages} @change=${() => dispatch({ type: 'messagesToggled' })} /> Messages</label>`;
  if (tab !== 'space-time') return nothing;
  const sign = (path: string, words: string) =>
    html`<span class="key"><svg width="26" height="12" aria-hidden="true"><path d=${path} /></svg>${words}</span>`;
  const hasArrows = messages.some(({ received, fate }) => received !== null || fate);
  return html`<div class="row soft aside">
    ${hasArrows ? nothing : `The trace shows no ${messages.length > 0 ? 'arrivals of ' : ''}messages`}
    ${messages.some(({ isGuessed }) => isGuessed) ? sign(wave([1, 6, 25, 6]), 'guessed') : nothing}
    ${hasArrows && messages.some(({ received, fate }) => received === null && fate?.kind !== 'underway') ? sign('M17 2l8 8m0 -8l-8 8', simulation ? 'never received' : 'no line shows its arrival') : nothing}
    <button type="button" class="tool small" aria-label="Show the whole run" title="Show the whole run (0)" @click=${() => dispatch({ type: 'wholeRunShown' })}>${icons.whole}</button>
  </div>`;
}

const diagram = (
  props: Props,
  name: keyof Ui['size'],
  draw: (frame: Frame, ui: Ui) => TemplateResult,
): TemplateResult =>
  area(props, name, (size) => {
    const ui = uiFor(props, momentAt(props.replay, props.at), size);
    return draw(frameAt(props.replay, ui.atUs, ui), ui);
  });

function cluster(props: Props): TemplateResult {
  return diagram(props, 'cluster', (frame, ui) => clusterDiagram(frame, ui, props.dispatch));
}

function logs(props: Props): TemplateResult {
  if (!props.replay.showsLogs(props.at))
    return html`<p class="soft pad">The trace does not show all logs at this ${props.replay.unit}.</p>`;
  return diagram(props, 'logs', (frame, ui) => logsDiagram(frame, ui, props.dispatch));
}

function spaceTime(props: Props): TemplateResult {
  const {
    lanes,
    state: { window, selection },
    dispatch,
  } = props;
  const chain = new Set(selection?.type === 'message' ? [selection.seq] : []);
  return diagram(props, 'space-time', (frame, ui) =>
    spaceTimeDiagram({ ...lanes.within(window), frame, chain, lacksLatency: true }, ui, dispatch),
  );
}
