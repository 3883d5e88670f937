// The groups of controls beyond faults: settings, rules and the start of a scenario.

import { html, type TemplateResult } from 'lit-html';
import type { Group } from '../../../run/scenario/control-groups.ts';
import { SETTINGS } from '../../../run/scenario/language.ts';
import { clients } from './clients.ts';
import { network } from './network.ts';
import type { ControlsProps } from './panel.ts';
import { rules } from './rules.ts';
import { clocks, disk, log, members } from './servers.ts';
import { settingRow, settings } from './setting.ts';
import { start } from './start.ts';
import { timing, warningsFor, warningsOf } from './timing.ts';

/** A setting of another group that leases depend on. The group for reads shows it too. */
const LEASE_SETTINGS = SETTINGS.filter(({ name }) => name === 'stickiness');

const GROUP_CONTENT: Readonly<Partial<Record<Group, (panel: ControlsProps) => TemplateResult>>> = {
  clients,
  network,
  timing,
  log,
  reads: (panel) => html`${settings('reads', panel)}${LEASE_SETTINGS.map((one) => settingRow(one, panel))}`,
  disk,
  clocks,
  members,
  rules: (panel) => html`${rules(panel)}`,
  start,
};

/** A group of controls. Warnings about its settings follow them, so that no control moves when one appears. */
export const groupControls = (id: Group, panel: ControlsProps): TemplateResult =>
  html`${GROUP_CONTENT[id]?.(panel)}${warningsFor(id, panel)}`;

/** The groups with warnings about their settings. */
export const groupsWithWarnings = (panel: ControlsProps): readonly Group[] =>
  warningsOf(panel).map((warning) => warning.group);
