// All Chinese labels of the stage: those that figures have too, and each table in translations/zh/. Homework adds its own table
// when it opens.

import { DEFAULTS } from '../../generated/settings.ts';
import { capitalized } from '../../run/explain/format.ts';
import { settingLabel, settingName } from '../../run/explain/setting-text.ts';
import { allInChinese } from './wording.ts';

const FILES = import.meta.glob<Record<string, Record<string, string>>>('../../base/translations/zh/*.ts', {
  eager: true,
});

export const LABELS = new Map(allInChinese());
for (const file of Object.values(FILES))
  for (const table of Object.values(file))
    for (const [label, chinese] of Object.entries(table)) LABELS.set(label, chinese);
// A sentence names a setting as its control does.
for (const name of Object.keys(DEFAULTS)) {
  const title = capitalized(settingName(name).replace(/[“”]/g, ''));
  LABELS.set(settingLabel(name), LABELS.get(title) ?? LABELS.get(name) ?? title);
}
