// The settings, the rules and the lines of the header that a search finds.

import { html, nothing } from 'lit-html';
import type { SettingName } from '../../../base/engine/settings.ts';
import { t } from '../../../base/translations/t.ts';
import type { Entered } from '../../../run/scenario/entered.ts';
import { HEADERS, SETTINGS, type SettingWord } from '../../../run/scenario/language.ts';
import { RULE_GROUPS } from '../../../run/scenario/rules.ts';
import { systemPresets } from '../../../run/scenario/system-presets.ts';
import { linkRow } from '../controls/links.ts';
import { type ControlsProps, field } from '../controls/panel.ts';
import { ruleRow } from '../controls/rules.ts';
import { settingRow } from '../controls/setting.ts';
import { presetPicker, START_ROWS } from '../controls/start.ts';
import { warningsFor } from '../controls/timing.ts';
import type { Findable } from './findable.ts';
import { WORDS } from './words.ts';

/** The titles of the settings whose labels are clear only in their groups. */
const TITLES: Partial<Record<SettingName, string>> = {
  heartbeat: 'Heartbeat interval',
  contact: 'Server that a client asks first',
  latency: 'Network latency',
  loss: 'Message loss',
  duplicate: 'Message duplication',
  write: 'Disk write time',
  fsync: 'Fsync time',
  disk: 'Full or lying disk',
  storage: 'While the disk writes',
  drift: 'Clock drift',
};

/** The settings that most people come for. The others must not hide a fault that shares a word with them. */
const COMMON: readonly SettingName[] = [
  'election-timeout',
  'heartbeat',
  'pre-vote',
  'check-quorum',
  'snapshot-every',
  'latency',
  'loss',
  'fsync',
  'disk',
  'drift',
];

/** A shorter explanation is shown whole. */
const LONG_EXPLANATION = 80;

/** Shows the first sentence of a long explanation, and the rest on request. */
function briefRow(word: SettingWord, panel: ControlsProps) {
  const { label, scope } = word;
  const description = t(word.description);
  const look = scope === '' ? {} : { lead: t('Set to') };
  const [first = description] = description.split(/(?<=\.) |(?<=。)/);
  if (description.length < LONG_EXPLANATION || first === description) return settingRow(word, panel, look);
  const isBrief = field(panel, 'explained', '') === '';
  const toggle = () =>
    panel.dispatch({ type: 'fieldEdited', name: 'explained', value: isBrief ? 'yes' : '' });
  const text = isBrief ? t('More') : t('Less');
  const remarkOn = (commands: Entered) =>
    html`${panel.remarkOn?.(commands)} <button type="button" class="link" aria-label=${t('# about #', text, t(label))} aria-expanded=${!isBrief} @click=${toggle}>${text}</button>`;
  return settingRow(
    { ...word, description: isBrief ? first : description },
    { ...panel, remarkOn },
    { ...look, isBrief },
  );
}

function settingControl(word: SettingWord, panel: ControlsProps) {
  const { state, viewModel } = panel;
  // A setting for all servers is one line, and holds for those that join later too.
  const isForAll = state.targets.length === viewModel.frame.servers.length;
  const row = briefRow(word, isForAll ? { ...panel, state: { ...state, targets: [] } } : panel);
  const isTimer = word.name === 'election-timeout' || word.name === 'heartbeat';
  return html`${word.scope === '[link]' ? linkRow(panel) : nothing}${row}${isTimer ? warningsFor(word.group, panel) : nothing}`;
}

function setting(word: SettingWord): Findable {
  const { name, label, description, protocol, scope } = word;
  const title = TITLES[name] ?? label;
  return {
    title,
    names: [name, label],
    description,
    protocol,
    weight: COMMON.includes(name) ? 1.1 : 0.7,
    isRow: scope === '',
    ...(scope.includes('server') && { servers: { usual: scope === 'server' ? 'leader' : 'all' } }),
    fields: ([from, to]) => (from ? { from, ways: '↔', ...(to && { to }) } : {}),
    draw: (panel) => settingControl({ ...word, label: title }, panel),
  };
}

const RULES: readonly Findable[] = RULE_GROUPS.flatMap(({ items }) => items).map((rule) => {
  const isWellKnown = rule.label in WORDS;
  return {
    title: rule.label,
    names: [rule.name],
    words: isWellKnown ? ['turn off the rule', 'disable'] : ['rule'],
    description: rule.description,
    protocol: 'raft',
    weight: isWellKnown ? 0.7 : 0.35,
    isRow: true,
    draw: (panel) => ruleRow(rule, panel),
  };
});

function header(name: keyof typeof START_ROWS, weight = 1): Findable {
  const { label = name, description = '' } = HEADERS.find((one) => one.name === name) ?? {};
  const protocol = name === 'voters' ? 'raft' : '';
  return {
    title: label,
    names: [name],
    description,
    protocol,
    weight,
    isRow: true,
    draw: START_ROWS[name],
  };
}

const START: readonly Findable[] = [
  header('title'),
  header('protocol'),
  header('servers', 0.6),
  header('voters', 0.6),
  header('clients', 0.7),
  header('seed'),
  {
    title: 'Settings of a real system',
    names: ['presets', 'system'],
    description: 'Applies the timeouts and options that a real system has by default.',
    protocol: 'raft',
    fields(_named, _frame, query) {
      const words = query.toLowerCase().split(/\W+/);
      const system = systemPresets().find(({ name }) =>
        words.includes(name.toLowerCase().split(/\W/)[0] ?? ''),
      );
      return system ? { system: system.name } : {};
    },
    draw: presetPicker,
  },
];

export const SETTING_ITEMS: readonly Findable[] = [...SETTINGS.map(setting), ...START, ...RULES];
