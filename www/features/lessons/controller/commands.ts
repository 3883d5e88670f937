// Turns the buttons of a lesson's task into commands for the cluster as it is: `crash LEADER` becomes `crash S3` while S3 leads.

import { tIfLabel } from '../../../base/translations/t.ts';
import type { Frame, ServerFrame } from '../../../generated/engine.ts';
import type { ConditionContext } from '../../../run/conditions/conditions.ts';
import { serverNumber } from '../../../run/explain/format.ts';
import { leaderOf } from '../../../run/explain/quorum.ts';
import { suggestWrite } from '../../../run/explain/suggested-operations.ts';
import { type ServerNames, withServerIds } from '../../../run/scenario/server-names.ts';
import type { TaskButton } from '../lesson.ts';
import type { OfferedCommand } from '../progress.ts';

/** The commands that a task offers at this moment, in order. Before the moment at which its step began, there is no context, and only replays are possible. */
export const offeredCommands = (
  buttons: readonly TaskButton[],
  context: ConditionContext | null,
): readonly OfferedCommand[] =>
  buttons.flatMap((button): OfferedCommand[] => {
    const { command, when, replayFromUs } = button;
    const label = tIfLabel(button.label);
    if (replayFromUs !== null) return [{ key: command, label, line: command, replayFromUs }];
    if (context === null || (when !== null && !when(context))) return [];
    const general = command.replace(/\b(CLIENT|PAIR)\b/g, '');
    const [key, words, line] = [general, label, command].map((text) => withNames(text, context.frame));
    return key && words && line ? [{ key, label: words, line, replayFromUs }] : [];
  });

/** *Do it for me* gives one command in this time, so that the reader can follow, and repeats a command only after the longer time. */
const HELP_PAUSE_US = 150_000;
const HELP_REPEAT_US = 600_000;

/** Chooses the commands with which *Do it for me* completes a task. */
export class TaskHelper {
  /** When it last gave each command, by its key, and any command. */
  readonly #given = new Map<string, number>();
  #lastGivenUs = Number.NEGATIVE_INFINITY;

  /** The first offered command that was not given lately; `undefined` if it is too early for another one. */
  choose(atUs: number, offered: () => readonly OfferedCommand[]): OfferedCommand | undefined {
    if (atUs < this.#lastGivenUs + HELP_PAUSE_US) return undefined;
    const next = offered().find(
      (one) => atUs >= (this.#given.get(one.key) ?? Number.NEGATIVE_INFINITY) + HELP_REPEAT_US,
    );
    if (!next) return undefined;
    this.#given.set(next.key, atUs);
    this.#lastGivenUs = atUs;
    return next;
  }
}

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
