// Says how one moment of a run differs with the rule on. It reads both states, because a story leaves out much that does happen.

import type { Frame, ServerFrame } from '../../generated/engine.ts';

/** One thing that holds in `on` and not in `off`, if possible about the server `subject`. `null` if both look alike. */
export function differenceOf(off: Frame, on: Frame, subject?: string): string | null {
  const isSubject = ({ id }: ServerFrame) => Number(id === subject);
  for (const server of on.servers.toSorted((a, b) => isSubject(b) - isSubject(a))) {
    const other = off.servers.find(({ id }) => id === server.id);
    const predicate = other && ofServer(other, server);
    if (predicate) return `${server.id} ${predicate}.`;
  }
  const isAnswered = ({ messages }: Frame, client: string) =>
    messages.some(({ to, success }) => to === client && success);
  const client = on.clients.find(({ id, current }) => current && isAnswered(off, id) && !isAnswered(on, id));
  if (client) return `${client.id} gets no answer yet.`;
  const unsent = off.messages.find(
    ({ from, to }) => !on.messages.some((one) => one.from === from && one.to === to),
  );
  return unsent ? `No message is on its way from ${unsent.from} to ${unsent.to}.` : null;
}

function ofServer(off: ServerFrame, on: ServerFrame): string | null {
  if (!on.up) return off.up ? 'is down' : null;
  if (on.role !== off.role || on.term !== off.term) return `is ${ROLES[on.role]} in term ${on.term}`;
  if (on.commitIndex < off.commitIndex) return `has not committed entry ${on.commitIndex + 1}`;
  if (on.commitIndex > off.commitIndex) return `has committed entry ${on.commitIndex}`;
  if (on.lastIndex < off.lastIndex) return `has no entry ${on.lastIndex + 1}`;
  if (on.lastIndex > off.lastIndex) return `has entry ${on.lastIndex}`;
  return null;
}

const ROLES: Readonly<Record<ServerFrame['role'], string>> = {
  leader: 'the leader',
  follower: 'a follower',
  candidate: 'a candidate',
  preCandidate: 'a pre-candidate',
};
