// How many voters are counted, and how many are needed, as the cards say it.

import { t } from '../../base/translations/t.ts';
import type { Frame, Majority } from '../../generated/engine.ts';

/** `2 of 5 servers`; `2 of 3 voters` if other servers run too; `2 of 3 new voters and 1 of 3 old voters` during joint consensus. */
export function countText(sets: readonly Majority[], { servers }: Frame): string {
  const [current, old] = sets;
  if (!current) return t('none');
  const part = ({ counted, voters }: Majority) => t('# of #', counted.length, voters.length);
  if (old) return t('# new voters and # old voters', part(current), part(old));
  return t(current.voters.length === servers.length ? '# servers' : '# voters', part(current));
}

/** `3 are needed`; `2 and 2 are needed` during joint consensus. */
export const neededText = (sets: readonly Majority[]): string => {
  const counts = sets.map(({ needed }) => needed);
  return t(counts.length === 1 && counts[0] === 1 ? '# is needed' : '# are needed', counts.join(t(' and ')));
};
