// Suggests a key and a value for the buttons and shortcuts, so that a reader can try a client without writing a command.

import type { Frame } from '../../generated/engine.ts';
import { writtenValue } from './operation.ts';

/** A key, by default the one that the clients use, and a number that nobody has written there. */
export function suggestWrite({ clients, servers }: Frame, wanted?: string): { key: string; value: number } {
  const operations = clients.flatMap(({ current, last }) =>
    [current?.operation ?? [], last?.operation ?? []].flat(),
  );
  // A key such as `k4` is generated, and means nothing to the user.
  const key = wanted ?? operations.find((one) => !/^k\d+$/.test(one.key))?.key ?? 'x';
  const written = operations.map((one) => ({ key: one.key, value: writtenValue(one) }));
  const values = [...written, ...servers.flatMap(({ state }) => state)]
    .filter((pair) => pair.key === key)
    .map(({ value }) => Number.parseInt(value ?? '', 10) || 0);
  const queued = clients.reduce((sum, { waiting }) => sum + waiting, 0); // the frame does not have their values
  return { key, value: 1 + queued + Math.max(0, ...values) };
}
