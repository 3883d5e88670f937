// Chooses the lanes of a large cluster for the space-time diagram.

import {
  type Frame,
  type LaneSpan,
  type Lanes,
  ONE_BY_ONE,
  type ServerFrame,
} from '../../generated/engine.ts';
import { choose, MOST_CHOSEN, namesInFocus, placesOf, shownName } from '../large-clusters.ts';
import { summarizeRows } from '../summary-rows.ts';
import type { Name, SpaceTimeData, Ui } from '../types.ts';

let lastWindow:
  | { readonly data: SpaceTimeData; readonly key: string; readonly summary: SpaceTimeData }
  | undefined;

/** The diagram's data for the servers that are drawn, without the servers and clients that are hidden. */
export const summarizeWindow = (data: SpaceTimeData, ui: Ui): SpaceTimeData => {
  const { frame: whole, arrows, lanes } = data;
  const shown = ui.appearance?.shownPart(whole) ?? whole;
  const isLarge = shown.servers.length > ONE_BY_ONE;
  if (shown === whole && !isLarge) return data;
  const servers = isLarge ? chooseInWindow(shown, lanes, ui) : shown.servers;
  const frame = { ...whole, servers, clients: shown.clients };
  const key = [
    ...servers.map((one) => `${one.id}${shownName(one)}`),
    ...frame.clients.map(({ id }) => id),
  ].join();
  const last = lastWindow;
  if (last?.key === key && last.data.arrows === arrows && last.data.lanes === lanes) {
    return { ...data, frame, arrows: last.summary.arrows, lanes: last.summary.lanes };
  }
  const summary = {
    ...data,
    frame,
    arrows: summarizeRows(arrows, whole, frame),
    lanes: summarizeLanes(lanes, placesOf(whole, frame).own, frame),
  };
  lastWindow = { data, key, summary };
  return summary;
};

/** Also chooses the servers that led or wanted to lead in the window. */
const chooseInWindow = (frame: Frame, lanes: Lanes, ui: Ui): ServerFrame[] => {
  const isInWindow = (span: LaneSpan) =>
    span.up && span.role !== 'follower' && span.toUs > ui.window.fromUs && span.fromUs < ui.window.toUs;
  const active = lanes.spans.filter(isInWindow);
  const leaders = active.filter(({ role }) => role === 'leader');
  const focus = [...namesInFocus(frame, ui), ...[...leaders, ...active].map(({ server }) => server)];
  return choose(frame, [...new Set(focus)].slice(0, MOST_CHOSEN));
};

const summarizeLanes = (lanes: Lanes, places: readonly number[], { servers, clients }: Frame): Lanes => {
  const names = new Set<Name | null>([null, ...[...servers, ...clients].map(({ id }) => id)]);
  const drawn = <T extends readonly number[]>(all: readonly T[]): T[] =>
    all.flatMap((one) => {
      const place = places[one[0] as number] ?? -1;
      return place < 0 ? [] : [[place, ...one.slice(1)] as unknown as T];
    });
  return {
    ...lanes,
    spans: lanes.spans.filter(({ server }) => names.has(server)),
    marks: lanes.marks.filter(({ server }) => names.has(server)),
    ops: lanes.ops.filter(({ client }) => names.has(client)),
    commits: drawn(lanes.commits),
    writes: drawn(lanes.writes),
  };
};
