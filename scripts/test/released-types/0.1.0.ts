// Uses what release 0.1.0 added to the package's types. Never change it: users have written such programs.

import type { RaftChange, RaftEvent, RaftViolation } from 'raft-playground';

const element: HTMLElement = document.createElement('raft-playground');

element.addEventListener('raft-change', ({ detail }): RaftChange => {
  const change: { scenario: string; atUs: number; playing: boolean; branch: number } = detail;
  return change;
});
element.addEventListener('raft-event', ({ detail }): RaftEvent => {
  const event: { seq: number; atUs: number; event: { type: string }; cause: number | null } = detail;
  console.log(detail.event.server);
  return event;
});
element.addEventListener('raft-violation', ({ detail }): RaftViolation => {
  const violation: { seq: number; atUs: number; property: string; sentence: string } = detail;
  return violation;
});
