// An entry has room for about six letters. So two entries that differ, such as `put x=1` and `put x=7`, could look the same.

import type { ServerFrame } from '../../generated/engine.ts';

/** So many letters stay before the first difference. */
const BEFORE = 3;

/** Where servers have different commands at one index, each command begins shortly before the difference. */
export function withVisibleConflicts(servers: readonly ServerFrame[]): ServerFrame[] {
  const commands = new Map<number, Set<string>>();
  for (const { index, text } of servers.flatMap(({ log }) => log))
    commands.set(index, (commands.get(index) ?? new Set<string>()).add(text));
  return servers.map((server) => ({
    ...server,
    log: server.log.map((cell) => ({
      ...cell,
      text: fromDifference(cell.text, commands.get(cell.index) ?? []),
    })),
  }));
}

/** `…x=7` for `put x=7` beside `put x=1`. */
export function fromDifference(text: string, all: Iterable<string>): string {
  const others = [...all].filter((other) => other !== text);
  if (others.length === 0) return text;
  const letters = [...text];
  const common = (other: string): number => {
    const theirs = [...other];
    const first = letters.findIndex((letter, i) => letter !== theirs[i]);
    return first < 0 ? letters.length : first;
  };
  const same = Math.max(...others.map(common));
  const start = Math.max(same - BEFORE, letters.slice(0, same).lastIndexOf(' ') + 1);
  return start > 1 && start < letters.length ? `…${letters.slice(start).join('')}` : text;
}
