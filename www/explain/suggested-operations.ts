// Suggests a key and a value for the buttons and shortcuts, so that a reader can try a client without writing a command.

import type { Frame } from '../generated/engine.ts';

/** The key that the clients use, and a number that nobody has written there. */
export function suggestWrite({ clients, servers }: Frame): { key: string; value: number } {
  const operations = clients
    .flatMap(({ current, last }) => [current?.text ?? '', last?.text ?? ''])
    .filter(Boolean);
  const key = operations[0]?.match(/ ([^= ]+)/)?.[1] ?? 'x';
  const stored = servers.flatMap(({ state }) => state.map((pair) => `put ${pair.key}=${pair.value}`));
  const values = [...operations, ...stored].map(
    (text) => Number.parseInt(text.split(`put ${key}=`)[1] ?? '', 10) || 0,
  );
  const queued = clients.reduce((sum, { waiting }) => sum + waiting, 0); // the frame does not have their values
  return { key, value: 1 + queued + Math.max(0, ...values) };
}
