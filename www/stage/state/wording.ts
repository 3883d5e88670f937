// The labels in a figure's language, or as its author wants them. Other figures do not load this.

import { hasSteps } from '../../base/engine/scenario.ts';
import { FORMER_RESULT_LABELS, RETIRED_LABELS } from '../../base/translations/former-results.ts';
import { isLabel, labelsFor } from '../../base/translations/labels.ts';
import { isChinese } from '../../base/translations/language.ts';
import { MOVE_LABELS } from '../../base/translations/moves.ts';
import { type Phrase, plainText, rendered } from '../../base/translations/phrase.ts';
import { PUZZLE_LABELS } from '../../base/translations/puzzles.ts';
import { RESULT_LABELS } from '../../base/translations/results.ts';
import { RULE_LABELS } from '../../base/translations/rules.ts';
import type { StepWording } from '../../diagrams/appearance/build.ts';
import type { Scenario } from '../../generated/engine.ts';
import { DEFAULTS } from '../../generated/settings.ts';
import { settingLabel } from '../../run/explain/setting-text.ts';
import type { Scene } from '../scene/scene.ts';

const CHINESE: Readonly<Record<string, string>> = Object.assign(
  {},
  MOVE_LABELS,
  PUZZLE_LABELS,
  ...Object.values(RESULT_LABELS),
);
/** The sentences about rules are translated too, but their labels are no keys of `labels=`. */
const WITH_RULES = { ...RULE_LABELS, ...CHINESE };
const OPENING = '# servers start without a leader';

/** The key of a property can also be one word, such as `ElectionSafety`. */
const ALIASES = new Map(Object.keys(RESULT_LABELS.Names).map((key) => [key.replaceAll(' ', ''), key]));

export const isResultLabel = (text: string): boolean =>
  Object.hasOwn(CHINESE, text) || ALIASES.has(text) || Object.values(FORMER_RESULT_LABELS).includes(text);

export const isKnownLabel = (text: string): boolean =>
  isLabel(text) || isResultLabel(text) || RETIRED_LABELS.includes(text);

export const pictureLabels = ({
  lang,
  labels,
}: Partial<Pick<Scene, 'lang' | 'labels'>>): Record<string, string> =>
  Object.fromEntries(labelsFor(lang ?? '', new Map(Object.entries(labels ?? {}))));

let chineseLabels: ReadonlyMap<string, string> | undefined;

/** For the stage, which has no author's labels. */
export function allInChinese(): ReadonlyMap<string, string> {
  chineseLabels ??= labelsFor('zh', new Map(), WITH_RULES);
  return chineseLabels;
}

export function stepWording(
  scenario: Scenario,
  { lang, labels: stated }: Pick<Scene, 'lang' | 'labels'>,
): StepWording {
  const own = new Map(Object.entries(stated ?? {}).map(([key, text]) => [ALIASES.get(key) ?? key, text]));
  for (const [label, former] of Object.entries(FORMER_RESULT_LABELS)) {
    const text = own.get(label) ?? own.get(former);
    if (text !== undefined) own.set(label, text);
  }
  const labels = labelsFor(lang ?? '', own, WITH_RULES);
  // The key of a setting is its name in the scenario.
  for (const name of Object.keys(DEFAULTS)) {
    const text = labels.get(name);
    if (text !== undefined) labels.set(settingLabel(name), text);
  }
  const resultLabels = [...labels];
  if (!hasSteps(scenario) || !(isChinese(lang ?? '') || own.has(OPENING))) return { resultLabels };
  const opening: Phrase[] = scenario.protocol === 'raft' ? [[OPENING, [String(scenario.servers)]]] : [];
  return { resultLabels, opening: plainText(rendered(opening, { labels })) };
}
