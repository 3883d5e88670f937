// Besides its settings, a preset of the panel Timeouts starts something that shows their effect: a failover, or a client that keeps
// writing. The next preset ends it.

import { t } from '../../base/translations/t.ts';
import type { Command, Frame, Procedure, Scenario } from '../../generated/engine.ts';
import { duration } from '../explain/format.ts';
import { listOf, named } from '../explain/phrases.ts';
import { leaderOf, reachedBy } from '../explain/quorum.ts';
import { cameWithPreset, runningLoads } from './script-lines.ts';

/** The run at the moment at which a preset is chosen. */
export interface PresetContext {
  readonly frame: Frame;
  readonly scenario: Scenario;
  procedures(): readonly Procedure[];
}

export const FAILOVER: Procedure = { kind: 'failover', server: null };

const WRITE_INTERVAL_US = 500_000;

/** Lets a client write, unless one has a load already. */
export function startWriter({ frame, scenario }: PresetContext): Command[] {
  const leader = leaderOf(frame)?.id ?? '';
  const client = frame.clients.find(({ id }) => reachedBy(frame, id).includes(leader)) ?? frame.clients[0];
  if (!client || runningLoads(scenario, frame.atUs).length > 0) return [];
  return [{ type: 'load', client: client.id, load: { kind: 'put', pace: 'every', us: WRITE_INTERVAL_US } }];
}

/** Leaves the loads of the scenario and of the user alone. */
export function stopWriter({ frame, scenario }: PresetContext): Command[] {
  const client = presetWriter(scenario, frame.atUs);
  return client ? [{ type: 'stopLoad', client }] : [];
}

export function cancelFailover(run: PresetContext): Command[] {
  const isPending = run.procedures().some(({ kind }) => kind === 'failover');
  return isPending ? [{ type: 'cancel', procedure: FAILOVER }] : [];
}

function presetWriter(scenario: Scenario, nowUs: number): string | undefined {
  return runningLoads(scenario, nowUs).find(
    ({ atUs, load }) =>
      load.kind === 'put' && load.us === WRITE_INTERVAL_US && cameWithPreset(atUs, scenario),
  )?.client;
}

/** What the latest preset has started; `null` if it only changed settings. */
export function presetEffectText(scenario: Scenario, nowUs: number): string | null {
  const client = presetWriter(scenario, nowUs);
  if (client) return t('With this preset, # writes every #.', client, duration(WRITE_INTERVAL_US));
  const last = scenario.script.findLast(({ atUs }) => atUs <= nowUs);
  if (last?.command.type !== 'procedure' || !cameWithPreset(last.atUs, scenario)) return null;
  if (last.command.procedure.kind !== 'failover') return null;
  for (const { atUs, command } of scenario.script)
    if (atUs === last.atUs && command.type === 'fault' && command.fault === 'restart')
      return t('This also restarts #, and then crashes the leader.', listOf(command.servers.map(named)));
  return t('This also crashes the leader.');
}
