// Fills in the commands of an author's buttons: `crash LEADER` becomes `crash S3` while S3 leads.

import type { Frame, ServerFrame } from '../../generated/engine.ts';
import { serverNumber } from '../explain/format.ts';
import { leaderOf } from '../explain/quorum.ts';
import { suggestWrite } from '../explain/suggested-operations.ts';
import { type ServerNames, withServerIds } from '../scenario/server-names.ts';

export const PLACEHOLDERS = /\b(LEADER|DEPOSED|OLDEST|FOLLOWERS|FOLLOWER|DOWN|CLIENT|PAIR)\b/g;

/** Replaces the words in capitals. Returns `null` if the cluster has nothing that one of them stands for. */
export function withNames(text: string, frame: Frame, serverNames: ServerNames = []): string | null {
  const followers = followersOf(frame);
  const client = frame.clients.find(({ current }) => current === null) ?? frame.clients[0];
  const { key, value } = suggestWrite(frame);
  const names: Readonly<Record<string, () => string | undefined>> = {
    LEADER: () => leaderOf(frame)?.id,
    DEPOSED: () => deposedLeader(frame)?.id,
    OLDEST: () => (deposedLeader(frame) ?? leaderOf(frame))?.id,
    FOLLOWER: () => followers.pop()?.id, // each one stands for another server
    FOLLOWERS: () => joined(followers),
    DOWN: () => joined(frame.servers.filter(({ up }) => !up)),
    CLIENT: () => client?.id,
    PAIR: () => `${key}=${value}`,
  };
  let isComplete = true;
  const named = text.replace(PLACEHOLDERS, (word) => {
    const name = names[word]?.();
    if (name === undefined) isComplete = false;
    return name ?? '';
  });
  return isComplete
    ? named
        .split('\n')
        .map((line) => withOthers(line, named, frame, serverNames))
        .join('\n')
    : null;
}

/** `OTHERS` are the servers that its line does not name. If that line names none, the other lines of the text count. */
function withOthers(line: string, text: string, { servers }: Frame, names: ServerNames): string {
  return line.replace(/\bOTHERS\b/g, () => {
    const own = rangesIn(withServerIds(line, names));
    const ranges = own.length > 0 ? own : rangesIn(withServerIds(text, names));
    const isNamed = (n: number) => ranges.some(([first, last]) => first <= n && n <= last);
    return joined(servers.filter(({ id }) => !isNamed(serverNumber(id)))) ?? '';
  });
}

/** The first and last server of each `S2` or `S2..S5`. */
const rangesIn = (text: string): [number, number][] =>
  Array.from(text.matchAll(/\bS(\d+)(?:\s*(?:\.\.|。。|…+)\s*S?(\d+))?\b/gi), ([, first, last = first]) => [
    Number(first),
    Number(last),
  ]);

const joined = (servers: readonly ServerFrame[]): string | undefined =>
  servers.map(({ id }) => id).join(' ') || undefined;

/** The running servers that follow the leader, or could, and that it can reach. */
function followersOf(frame: Frame): ServerFrame[] {
  const leader = leaderOf(frame)?.id;
  const groupOf = (id: string) => frame.groups?.find((group) => group.includes(id));
  const isConnected = (id: string) => {
    const [own, other] = [groupOf(id), groupOf(leader ?? id)];
    return !own || !other || own === other; // a server in no group reaches all others
  };
  return frame.servers.filter(
    ({ id, up, paused, role }) => up && !paused && role !== 'leader' && isConnected(id),
  );
}

/** The leader of an earlier term, which does not know yet that there is a new one. */
function deposedLeader(frame: Frame): ServerFrame | undefined {
  const latest = leaderOf(frame);
  return frame.servers.find(({ id, up, role }) => up && role === 'leader' && id !== latest?.id);
}
