// In a still, a heartbeat that happens to be in flight is a dot without a meaning.

import type { Frame, LostFrame, MessageFrame } from '../../generated/engine.ts';
import { isRead } from '../../run/explain/operation.ts';

/** Whether a picture is about the heartbeats on a link. */
export type IsSubject = (link: { readonly from: string; readonly to: string }) => boolean;

/** Heartbeats stay if they are the subject, are held, or may confirm a read. */
export function withoutStrayHeartbeats(frame: Frame, isSubject: IsSubject): Frame {
  if (frame.clients.some(({ current }) => current && isRead(current.operation))) return frame;
  const stays = (one: MessageFrame | LostFrame) =>
    !(one.isHeartbeat || one.kind === 'Heartbeat') || isSubject(one);
  return {
    ...frame,
    messages: frame.messages.filter((one) => stays(one) || one.heldUs !== null),
    lost: frame.lost.filter(stays),
  };
}
