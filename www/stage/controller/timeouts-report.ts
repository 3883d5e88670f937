// Says what has happened since the timeouts were changed.

import type { Session } from '../../base/engine/engine.ts';
import type { SettingName } from '../../base/engine/settings.ts';
import { t } from '../../base/translations/t.ts';
import type { Frame, Scenario } from '../../generated/engine.ts';
import { leaderOf } from '../../run/explain/quorum.ts';

const highestTerm = (all: readonly { readonly term: number }[]): number =>
  Math.max(0, ...all.map(({ term }) => term));

const TIMES: readonly SettingName[] = ['election-timeout', 'heartbeat', 'latency'];

/** The time of the last change of a timeout or of the latency until now. */
const changedUs = ({ script }: Scenario, nowUs: number): number | undefined =>
  script.findLast(
    ({ atUs, command }) => atUs <= nowUs && command.type === 'set' && TIMES.includes(command.setting.name),
  )?.atUs;

/** The elections since the last change; `null` if there was no change, or no election since. */
export function electionsText(session: Session, frame: Frame): string | null {
  const sinceUs = changedUs(session.scenario(), frame.atUs);
  if (sinceUs === undefined) return null;
  const before = highestTerm(session.lanes(sinceUs, sinceUs).spans);
  const terms = highestTerm(frame.servers) - before;
  if (terms <= 0) return null;
  const { spans, thinned } = session.lanes(sinceUs, frame.atUs);
  const led = new Set(
    spans.filter(({ role, term }) => role === 'leader' && term > before).map(({ term }) => term),
  );
  let elections = t(terms === 1 ? '1 new term' : '# new terms', terms);
  if (!thinned && led.size === 0)
    elections = t(terms > 1 ? '#, all without a leader' : '#, without a leader', elections);
  else if (!thinned && led.size !== terms)
    elections = t('#, # without a leader', elections, terms - led.size);
  const leader = leaderOf(frame);
  const now = leader
    ? t(leader.term < before + terms ? '# still leads term #.' : '# leads term #.', leader.id, leader.term)
    : t('There is no leader now.');
  return t('Since the change: #. #', elections, now);
}
