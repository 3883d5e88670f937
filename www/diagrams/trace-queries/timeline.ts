// Completes the engine's lanes with what only the picture `timeline` shows.

import type { SessionView } from '../../base/engine/engine.ts';
import { timedSettings } from '../../base/engine/scenario.ts';
import { settingValue } from '../../base/engine/settings.ts';
import type { Configuration, LaneMark, TimelineLanes } from '../../generated/engine.ts';
import { serverNumber } from '../../run/explain/format.ts';
import type { Styled } from '../appearance.ts';
import type { Window } from '../geometry.ts';
import { configurationKey, type MemberChange, type MemberHistory, statusIn } from '../members.ts';
import { hasLayer, type TimelineChoice } from '../timeline/layout.ts';
import type { TimelineData } from '../timeline/picture.ts';
import { memberHistory } from './members.ts';

/** Adds the configurations and the author's notes until `nowUs`. */
export function timelineData(
  session: SessionView,
  ui: Styled,
  choice: TimelineChoice,
  data: TimelineLanes,
  nowUs: number,
): TimelineData {
  const { window } = choice;
  const toUs = Math.min(nowUs, window.toUs);
  const needsMembers =
    hasLayer(choice, 'members') || data.lanes.marks.some(({ kind }) => kind === 'configuration');
  const members = needsMembers ? asCounted(session, memberHistory(session, toUs)) : null;
  // A server takes a snapshot when it is removed, which is only bookkeeping.
  const marks = data.lanes.marks.filter(({ kind, server, seq }) => {
    const last =
      kind === 'snapshot' && members?.changes.findLast((one) => one.server === server && one.seq < seq);
    return !last || statusIn(last.after, serverNumber(last.server)) !== 'not a member';
  });
  return {
    ...data,
    lanes: {
      ...data.lanes,
      marks: ui.appearance?.labels.has('rule') ? marks.map((mark) => withoutRuleName(session, mark)) : marks,
    },
    timers: withSuspensions(data, session),
    leases: withDrifts(data, session),
    members,
    annotations: choice.annotations.filter(({ fromUs }) => window.fromUs <= fromUs && fromUs <= toUs),
  };
}

/** Timers run only while a step waits. In between they keep their level, because an empty lane would look like a timeout. */
function withSuspensions({ timers, lanes }: TimelineLanes, session: SessionView): TimelineData['timers'] {
  if (timers.length === 0) return timers;
  const waits = session.scenario().steps.flatMap(({ kind, result }) => (kind === 'wait' && result) || []);
  return timers.map((timer) => {
    const { server, toUs, fired } = timer;
    if (fired || waits.length === 0 || waits.some((wait) => wait.fromUs < toUs && toUs < wait.toUs))
      return timer;
    const span = lanes.spans.findLast((one) => one.server === server && one.fromUs <= toUs);
    let suspendedUntilUs = span?.toUs ?? toUs;
    // The engine does not list the timers in the order of time.
    for (const next of timers)
      if (next !== timer && next.server === server && next.fromUs >= toUs)
        suspendedUntilUs = Math.min(suspendedUntilUs, next.fromUs);
    return { ...timer, suspendedUntilUs };
  });
}

/** A lease lasts as long as its holder's clock says. */
function withDrifts({ leases }: TimelineLanes, session: SessionView): TimelineData['leases'] {
  const all = leases.length > 0 ? timedSettings(session.scenario()) : [];
  return leases.map((lease) => {
    const settings = all.filter(({ atUs }) => atUs < lease.toUs).map(({ setting }) => setting);
    return { ...lease, drift: settingValue(settings, 'drift', lease.server) };
  });
}

/** The names of rules have no translation. */
function withoutRuleName(session: SessionView, mark: LaneMark): LaneMark {
  const setting = mark.kind === 'setting' ? session.changedSetting(mark.seq) : null;
  if (setting?.name !== 'rule') return mark;
  return { ...mark, words: { keyword: 'rule', phrase: 'rule', values: [String(setting.value)] } };
}

/** Without the rule `both-majorities`, the old voters of a joint configuration do not count. That makes it a direct switch. */
function asCounted(session: SessionView, history: MemberHistory): MemberHistory {
  if (history.changes.every(({ after }) => after.outgoing.length === 0)) return history;
  const switches = timedSettings(session.scenario()).filter(
    ({ setting }) => setting.name === 'rule' && setting.scope === 'both-majorities',
  );
  const current = new Map<string, Configuration>();
  const changes: MemberChange[] = [];
  for (const change of history.changes) {
    const { server, atUs } = change;
    const isDirect = switches.findLast((one) => one.atUs <= atUs)?.setting.value === 'off';
    const before = current.get(server) ?? history.initial;
    const after = isDirect ? { ...change.after, outgoing: [] } : change.after;
    if (configurationKey(before) !== configurationKey(after)) changes.push({ ...change, before, after });
    current.set(server, after);
  }
  return { ...history, changes };
}

/** How much longer the latest change must show to last `leastUs`. A configuration has a length only in the layer `members`. */
export function missingUs(
  { lanes }: TimelineLanes,
  endUs: number,
  leastUs: number,
  hasMembers = false,
): number {
  let changedUs = 0;
  for (const { fromUs } of [...lanes.spans, ...lanes.walls]) changedUs = Math.max(changedUs, fromUs);
  for (const { kind, atUs } of lanes.marks)
    if (hasMembers && kind === 'configuration') changedUs = Math.max(changedUs, atUs);
  return Math.max(0, changedUs + leastUs - endUs);
}

/**
 * Lets the state at `endUs` last longer. Periods that are shown with their length stay as they are.
 * `sequels` are the timelines of later stills. No period outlasts its end in one of them, because the stills would contradict each other.
 */
export function withLastState(
  data: TimelineLanes,
  endUs: number,
  extraUs: number,
  sequels: readonly TimelineLanes[] = [],
): TimelineLanes {
  if (extraUs === 0) return data;
  function prolonged<T extends Window>(
    periodsOf: (timeline: TimelineLanes) => readonly T[],
    laneOf: (period: T) => string = () => '',
  ): T[] {
    const last = new Map(periodsOf(data).map((period) => [laneOf(period), period]));
    return periodsOf(data).map((period) => {
      if (period.toUs < endUs || last.get(laneOf(period)) !== period) return period;
      let toUs = endUs + extraUs;
      for (const sequel of sequels) {
        const whole = periodsOf(sequel).findLast(
          (one) => laneOf(one) === laneOf(period) && one.fromUs === period.fromUs,
        );
        if (whole && whole.toUs < sequel.knownUs) toUs = Math.min(toUs, whole.toUs);
      }
      return { ...period, toUs };
    });
  }
  const { lanes } = data;
  const hasHealed = lanes.marks.some(({ kind, atUs }) => kind === 'healed' && atUs === endUs);
  return {
    ...data,
    lanes: {
      ...lanes,
      spans: prolonged(
        (one) => one.lanes.spans,
        ({ server }) => server,
      ),
      walls: hasHealed ? lanes.walls : prolonged((one) => one.lanes.walls),
    },
    terms: prolonged((one) => one.terms),
    isolations: hasHealed ? data.isolations : prolonged((one) => one.isolations),
    knownUs: endUs + extraUs,
  };
}
