// Hides the heartbeats of a frame, and the replies to them.

import type { Frame, LostFrame, MessageFrame } from '../../generated/engine.ts';

/** A commit or a probe goes too: as a dot without a label, it looks like any heartbeat. */
export function withoutHeartbeats(frame: Frame): Frame {
  const stays = ({ kind, isHeartbeat }: MessageFrame | LostFrame) => !isHeartbeat && kind !== 'Heartbeat';
  return { ...frame, messages: frame.messages.filter(stays), lost: frame.lost.filter(stays) };
}
