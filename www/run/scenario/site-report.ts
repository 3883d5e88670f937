// Says who can still commit while links are cut or servers are down.

import { t } from '../../base/translations/t.ts';
import type { Frame } from '../../generated/engine.ts';
import { list } from '../explain/format.ts';
import { hasMajority } from '../explain/quorum.ts';

export interface Remark {
  readonly text: string;
  readonly isWarning: boolean;
}

type Names = readonly string[];

const MOST_NAMED = 8;

const named = (ids: Names): string => (ids.length > MOST_NAMED ? t('# servers', ids.length) : list(ids));

/** `null` while the network is whole and a majority runs. */
export function divisionReport(frame: Frame): Remark | null {
  const all = frame.servers.filter(({ up, paused }) => up && !paused).map(({ id }) => id);
  const able = all.filter((id) => hasMajority(frame, id));
  if (able.length === 0)
    return { text: t('No server reaches a majority, so no write can be committed.'), isWarning: true };
  if (frame.groups === null && frame.cuts.length === 0) return null;
  const others = all.filter((id) => !able.includes(id));
  if (others.length === 0)
    return { text: t('Links are cut, but every running server still reaches a majority.'), isWarning: false };
  const text = t(
    able.length > 1
      ? 'Only # reach a majority now. # cannot commit writes.'
      : 'Only # reaches a majority now. # cannot commit writes.',
    named(able),
    named(others),
  );
  return { text, isWarning: true };
}
