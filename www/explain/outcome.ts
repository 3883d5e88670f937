// Says how things stand when a story has nothing more to tell. The stage keeps this sentence, so it follows from the frame alone.

import type { Frame, ServerFrame } from '../generated/engine.ts';
import { canDecide, countText, leaderOf, majorities } from './quorum.ts';
import { inWords } from './steps/cluster.ts';
import { summary } from './summary.ts';

export function outcome(frame: Frame): { text: string; aside: string | null } {
  const leader = leaderOf(frame);
  for (const server of frame.servers) {
    const text = whyStuck(server, frame);
    if (text === null) continue;
    const isReplaced = leader && leader !== server && canCommit(leader, frame);
    return { text, aside: isReplaced ? `${leader.id} leads the majority.` : null };
  }
  const { servers, protocol } = frame;
  const isSame = protocol === 'raft' && servers.length > 1 && haveSameLog(servers);
  return {
    text: summary(frame),
    aside: isSame ? `All ${inWords(servers.length)} servers have the same log.` : null,
  };
}

/** The running servers that no split separates from this one. */
function reachedBy({ id }: ServerFrame, { servers, groups }: Frame): string[] {
  const sideOf = (name: string) => groups?.find((group) => group.includes(name));
  const own = sideOf(id);
  return servers.filter(({ id, up }) => up && (!own || (sideOf(id) ?? own) === own)).map(({ id }) => id);
}

const canCommit = (leader: ServerFrame, frame: Frame): boolean =>
  canDecide(frame, reachedBy(leader, frame), 'commit-majority');

/** Says that a leader has a client's write and too few servers for it. */
function whyStuck(server: ServerFrame, frame: Frame): string | null {
  const { id, up, role, log, commitIndex, configuration } = server;
  const entry = log.findLast(({ index, kind }) => index > commitIndex && kind === 'command');
  if (!up || role !== 'leader' || !entry || frame.cuts.length > 0 || canCommit(server, frame)) return null;
  const reached = countText(majorities(configuration, reachedBy(server, frame)), frame);
  return `${id} reaches only ${reached}, so it cannot commit ${entry.text}.`;
}

/** Whether all servers run and their logs are equal as far as the frame has them, which includes their ends. */
function haveSameLog(servers: readonly ServerFrame[]): boolean {
  const cells = ({ log }: ServerFrame) => log.map(({ index, term, text }) => [index, term, text]).join();
  const hasEnd = ({ up, log, lastIndex }: ServerFrame) => up && log.at(-1)?.index === lastIndex;
  return servers.every(hasEnd) && new Set(servers.map(cells)).size === 1;
}
