// Writes logs as texts that `readLogs` reads back.

type Logs = readonly (readonly number[])[];

/** A log of one entry says `t12`, because `12` would be two entries. */
const termsOf = (log: readonly number[]): string[] =>
  log.map((term) => (term === 0 ? '_' : log.length === 1 && term > 9 ? `t${term}` : String(term)));

/** One line for each server: `S1: 1 1 2`. */
export const logsAsLines = (logs: Logs): string =>
  logs.map((log, i) => `S${i + 1}: ${termsOf(log).join(' ') || '-'}`).join('\n');

/** For an address: `112/11/0`, or `1,1,12/1,1/0` with a term above 9. It ends with a digit, which no chat cuts off. */
export function logsInAddress(logs: Logs): string {
  const separator = logs.length > 1 && logs.flat().every((term) => term <= 9) ? '' : ',';
  const text = logs.map((log) => termsOf(log).join(separator) || '0').join('/');
  return logs.length === 1 ? `S1:${text}` : text;
}
