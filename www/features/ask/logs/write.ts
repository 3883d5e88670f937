// Writes logs as texts that `readLogs` reads back.

interface Logs {
  readonly logs: readonly (readonly number[])[];
  readonly firstIndex?: number;
  readonly names?: readonly string[];
}

/** A log of one entry says `t12`, because `12` would be two entries. */
const termsOf = (log: readonly number[]): string[] =>
  log.map((term) => (term === 0 ? '_' : log.length === 1 && term > 9 ? `t${term}` : String(term)));

/** One line for each server: `S1: 1 1 2`. */
export function logsAsLines({ logs, firstIndex = 1, names = [] }: Logs): string {
  const lines = logs.map((log, i) => `${names[i] ?? `S${i + 1}`}: ${termsOf(log).join(' ') || '-'}`);
  return [...(firstIndex > 1 ? [`index: ${firstIndex}`] : []), ...lines].join('\n');
}

/** For an address: `112/11/0`, or `1,1,12/1,1/0` with a term above 9. It ends with a digit, which no chat cuts off. */
export function logsInAddress({ logs, firstIndex = 1 }: Logs): string {
  const separator = logs.length > 1 && logs.flat().every((term) => term <= 9) ? '' : ',';
  const text = logs.map((log) => termsOf(log).join(separator) || '0').join('/');
  if (firstIndex > 1) return `index:${firstIndex}/${text}`;
  return logs.length === 1 ? `S1:${text}` : text;
}
