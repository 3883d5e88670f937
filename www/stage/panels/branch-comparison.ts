// Compares two branches at the same time: one sentence, both clusters, and a table of the differences.

import { html, nothing, type TemplateResult } from 'lit-html';
import { clusterDiagram } from '../../diagrams/cluster/cluster.ts';
import type { Ui } from '../../diagrams/types.ts';
import type { BranchComparison, Frame, LogCell, LogDifference, ServerFrame } from '../../generated/engine.ts';
import { list, time } from '../../run/explain/format.ts';
import { operationResult } from '../../run/explain/operation-result.ts';
import { leaderOf } from '../../run/explain/quorum.ts';
import { withSpaces } from '../../run/explain/violations.ts';
import type { State } from '../state/state.ts';
import { isCatchingUp, type ViewModel } from '../state/view-model.ts';
import type { PageProps } from './card.ts';
import { clock } from './clock.ts';
import { eventSteps, playback } from './playback.ts';
import { linearizabilityText } from './violations.ts';

/** The comparison that the reader has chosen in the dialog *Variations*. */
export function branchComparison(
  names: readonly [current: string, other: string],
  props: PageProps,
): TemplateResult {
  const { viewModel, state } = props;
  const { frame: here, branchComparison: found } = viewModel;
  if (found === null)
    return html`<p class="soft">“${names[1]}” has too many events to compare. Switch to it to see its state.</p>`;
  const there = found.frame;
  const { rows, same } = differences(here, found);
  const waiting = isCatchingUp(there, here.atUs);
  return html`<section class="beside" aria-label="Comparison of two variations">
    <p class="says">${waiting ? `Simulating “${names[1]}” up to ${time(here.atUs)}…` : summarizeDifference(here, there)}${
      !waiting && there.atUs < here.atUs ? ` “${names[1]}” ended at ${time(there.atUs)}.` : nothing
    }</p>
    ${playback({ name: 'Playback', ...eventSteps(props), rest: clock({ atUs: here.atUs }) })}
    <div class="pair">${[here, there].map((frame, i) => smallCluster(frame, `${i === 0 ? 'Current' : 'Other'}: ${names[i]}`, viewModel, state))}</div>
    ${
      rows.length === 0
        ? nothing
        : html`<table><thead><tr><th scope="col">difference</th><th scope="col">current</th><th scope="col">other</th></tr></thead>
      <tbody>${rows.map(([what, current, other]) => html`<tr><th scope="row">${what}</th><td>${current}</td><td>${other}</td></tr>`)}</tbody></table>`
    }
    ${same.length > 0 ? html`<p class="soft">The same in both: ${list(same)}.</p>` : nothing}
  </section>`;
}

/** A small cluster diagram that does not react to clicks. */
function smallCluster(frame: Frame, caption: string, { ui }: ViewModel, { page }: State): TemplateResult {
  const width = Math.floor((Math.min(page.width - 24, 900) - 80) / 2);
  const size = { width, height: Math.round(Math.min(240, Math.max(150, width * 0.62))) };
  const still: Ui = {
    ...ui,
    size: { ...ui.size, cluster: size },
    selection: null,
    partitionChoice: null,
    gesture: null,
  };
  return html`<figure><figcaption>${caption}</figcaption><div inert>${clusterDiagram({ ...frame, clients: [] }, still, () => {})}</div></figure>`;
}

/** The state machine of the server that has applied the most entries. */
const appliedState = ({ servers }: Frame): ReadonlyMap<string, string> => {
  const [first] = [...servers].sort((a, b) => b.lastApplied - a.lastApplied);
  return new Map(first?.state.map(({ key, value }) => [key, value]));
};

/** The keys whose values differ. */
function differingKeys(
  here: Frame,
  there: Frame,
): readonly (readonly [key: string, current: string | undefined, other: string | undefined])[] {
  const [current, other] = [appliedState(here), appliedState(there)];
  const keys = [...new Set([...current.keys(), ...other.keys()])].sort();
  return keys.flatMap((key) =>
    current.get(key) === other.get(key) ? [] : [[key, current.get(key), other.get(key)] as const],
  );
}

/** The most important difference in one sentence: the leader, the committed data, or a violation. */
export function summarizeDifference(here: Frame, there: Frame): string {
  const [current, other] = [leaderOf(here), leaderOf(there)];
  const leads = (leader: ServerFrame | undefined, other: ServerFrame | undefined) =>
    leader === undefined
      ? 'there is no leader'
      : `${leader.id} ${other && leader.term < other.term ? 'still ' : ''}leads term ${leader.term}`;
  const [key, value, itsValue] = differingKeys(here, there)[0] ?? [];
  const data = (set: string | undefined) =>
    key === undefined
      ? ''
      : set === undefined
        ? ` and ${key} has no value`
        : ` and ${key}=${set} is committed`;
  if (current?.id !== other?.id || current?.term !== other?.term)
    return `In this variation ${leads(current, other)}${data(value)}. In the other one ${leads(other, current)}${data(itsValue)}.`;
  const both =
    here.protocol === 'raft' ? `In both variations ${leads(current, other)}` : 'Both variations continue';
  if (key !== undefined)
    return `${both}. In this one${data(value).slice(4)}, in the other one${data(itsValue).slice(4)}.`;
  const [wrong, itsWrong] = [firstViolation(here), firstViolation(there)];
  if (wrong !== itsWrong)
    return `${both}, but ${wrong ? `in this one ${wrong}` : `in the other one ${itsWrong}`}.`;
  return `${both}, and the same data is committed.`;
}

/** The first violation, as a clause; empty if there is none. */
const firstViolation = ({ violations: [first], linearizable }: Frame): string => {
  if (first) return `${withSpaces(first.property)} is violated`;
  return linearizable.verdict === 'no' ? 'the client history is not linearizable' : '';
};

type Row = readonly [what: string, here: string, there: string];

/** The differences as rows of a table, and the names of the parts that are the same. */
export function differences(
  here: Frame,
  { frame: there, logs }: BranchComparison,
): { rows: Row[]; same: string[] } {
  const same: string[] = [];
  const all = (what: string, rows: readonly Row[]): readonly Row[] => {
    const differ = rows.filter(([, current, other]) => current !== other);
    if (differ.length === 0) same.push(what);
    return differ;
  };
  const both = (describe: (frame: Frame) => string): [string, string] => [describe(here), describe(there)];
  const of = <T>(
    items: (frame: Frame) => readonly T[],
    describe: (item: T) => string,
    name: (item: T) => string,
  ): Row[] => {
    const [current, other] = [items(here), items(there)];
    const cell = (item: T | undefined) => (item === undefined ? '–' : describe(item));
    const longer = current.length < other.length ? other : current;
    return longer.map((item, i) => [name(item), cell(current[i]), cell(other[i])]);
  };
  const rows = [
    ...all('the leader', [['leader', ...both((frame) => leaderOf(frame)?.id ?? 'none')]]),
    ...all(
      'servers',
      of(
        (frame) => frame.servers,
        describeServer,
        ({ id }) => id,
      ),
    ),
    ...all('logs', logRows(logs)),
    ...all(
      'data',
      differingKeys(here, there).map(([key, current, other]) => [key, current ?? '–', other ?? '–'] as const),
    ),
    ...all('properties', [
      [
        'properties',
        ...both(
          ({ violations }) =>
            violations.map(({ property }) => `${withSpaces(property)} violated`).join(', ') || 'all hold',
        ),
      ],
    ]),
    ...all('the client history', [
      ['client history', ...both(({ linearizable }) => linearizabilityText(linearizable.verdict))],
    ]),
    ...all(
      'operations',
      of(
        (frame) => frame.clients,
        ({ current, last }) => {
          const op = current ?? last;
          return op ? operationResult(op) : 'none yet';
        },
        ({ id }) => id,
      ),
    ),
  ];
  return { rows, same };
}

const describeServer = ({
  up,
  removed,
  paused,
  role,
  term,
  commitIndex,
  lastIndex,
  twoPhase,
}: ServerFrame): string => {
  const down = removed ? 'removed' : 'down';
  const is = !up ? down : paused ? 'paused' : role;
  return twoPhase
    ? `${up ? 'up' : 'down'}, ${lastIndex} records`
    : `${is}, term ${term}, commit ${commitIndex} of ${lastIndex}`;
};

/** The first difference between the logs of each server. Servers with the same difference share a row. */
function logRows(logs: readonly LogDifference[]): Row[] {
  const alike = new Map<string, { servers: string[]; log: LogDifference }>();
  for (const log of logs) {
    const key = JSON.stringify([log.index, log.here, log.there]);
    const known = alike.get(key);
    if (known) known.servers.push(log.server);
    else alike.set(key, { servers: [log.server], log });
  }
  const describe = (cell: LogCell | null) => (cell === null ? 'no entry' : `${cell.text}, term ${cell.term}`);
  return [...alike.values()].map(({ servers, log }) => [
    `entry ${log.index} of ${list(servers)}`,
    describe(log.here),
    describe(log.there),
  ]);
}
