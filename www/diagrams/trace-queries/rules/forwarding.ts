// The rule behind a write that a follower has forwarded, and that never reached the leader.

import { packetOf } from '../../../base/engine/causes.ts';
import type { OpFrame, Packet } from '../../../generated/engine.ts';
import { serverName } from '../../../run/explain/format.ts';
import type { RuleFact } from '../../../run/explain/rule-fact.ts';
import { MOST_EVENTS, type RuleEvidence } from './evidence.ts';

/** `null` unless the client's latest attempt before `endSeq` was lost between two servers. */
export function ruleOfLostForward(run: RuleEvidence, write: OpFrame, endSeq: number): RuleFact | null {
  if (endSeq - write.seq > MOST_EVENTS) return null;
  const isRequest = (packet: Packet): boolean => packet.type === 'Request' && packet.op === write.op;
  let fact: RuleFact | null = null;
  for (const { event, cause } of run.between(write.seq, endSeq)) {
    if (event.type === 'Sent' && isRequest(event.packet)) fact = null;
    const packet = event.type === 'Lost' || event.type === 'Delivered' ? packetOf(cause, run.trace) : null;
    if (packet?.type !== 'Forwarded' || !isRequest(packet.packet)) continue;
    // A leader may have an earlier attempt in its log.
    if (event.type === 'Delivered') return null;
    fact = {
      kind: 'lost-forward',
      server: serverName(packet.from),
      leader: serverName(packet.to),
      client: write.client,
    };
  }
  return fact;
}
