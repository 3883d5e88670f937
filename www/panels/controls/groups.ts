// The groups of controls beyond faults: settings, rules, the start of a scenario, and the search through all of them.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Group } from '../../scenario/control-groups.ts';
import { COMMANDS, SETTINGS } from '../../scenario/language.ts';
import { isAvailable } from '../../scenario/vocabulary.ts';
import { clients } from './clients.ts';
import { network } from './network.ts';
import { type ControlsProps, withExplanation } from './panel.ts';
import { rules } from './rules.ts';
import { matchesSearch } from './search.ts';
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

/** The controls of all groups whose name, label or explanation contains a text. */
export function searchResults(find: string, panel: ControlsProps): TemplateResult {
  const { protocol } = panel.viewModel.frame;
  const fits = (...words: string[]) => matchesSearch(find, words);
  const known = SETTINGS.filter(
    (one) => isAvailable(one, protocol) && fits(one.name, one.label, one.description),
  );
  const does = COMMANDS.filter(
    (one) => one.label !== '' && isAvailable(one, protocol) && fits(one.name, one.label, one.description),
  );
  const rows = protocol === 'raft' ? rules(panel, find) : [];
  return html`${known.map((one) => settingRow(one, panel))}
    ${does.map(({ name, label, description, group }) => {
      const go = () => group !== '' && panel.dispatch({ type: 'groupChosen', group });
      const button = html`<button type="button" class="link" aria-describedby="says-found-${name}" @click=${go}>${label}</button>`;
      return withExplanation(
        `found-${name}`,
        html`${button}<span class="soft">${group}</span>`,
        description,
        [],
        panel,
        'setting',
      );
    })}
    ${rows}
    ${known.length + does.length + rows.length === 0 ? html`<p class="soft">No control matches.</p>` : nothing}`;
}
