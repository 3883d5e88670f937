// Finds the event after which a claim no longer holds. The narration must know this in advance, so that each sentence is read while it is true.

import type { Event } from '../../../generated/engine.ts';
import type { Claim } from '../claims.ts';
import { clientName, serverName } from '../format.ts';
import type { Cluster } from './cluster.ts';

type ServerEvent = Extract<Event, { server: number }>;

/** `cluster` is the state just after the event. */
export function endsClaim(event: Event, claim: Claim, cluster: Cluster): boolean {
  if (claim.type === 'apart')
    return (
      event.type === 'Healed' ||
      event.type === 'Partitioned' ||
      (event.type === 'LinkCut' && claim.names.length === 0)
    );
  if (claim.type === 'client')
    return (
      (event.type === 'Invoked' || event.type === 'Returned') &&
      claim.names.includes(clientName(event.client))
    );
  return (
    'server' in event &&
    claim.names.includes(serverName(event.server)) &&
    endsServerClaim(event, claim, cluster)
  );
}

function endsServerClaim(event: ServerEvent, claim: Claim, cluster: Cluster): boolean {
  const stops = event.type === 'Crashed' || event.type === 'PoweredOff';
  const note = event.type === 'Noted' ? event.note : null;
  const append = event.type === 'Written' ? event.write.append : null;
  switch (claim.type) {
    case 'process':
      if (claim.is === 'down') return event.type === 'Restarted';
      return stops || event.type === (claim.is === 'up' ? 'Paused' : 'Resumed');
    case 'role':
      return stops || (note?.type === 'Became' && note.role !== claim.is);
    case 'term':
      return note?.type === 'Became' && cluster.server(event.server).term !== claim.term;
    case 'votedFor':
      return stops || note?.type === 'Became' || note?.type === 'LeaderKnown';
    case 'entry':
      if (note?.type === 'Truncated') return note.from <= claim.index;
      if (event.type === 'Written') return (event.write.snapshot?.lastIndex ?? 0) >= claim.index;
      if (event.type === 'Committed') return claim.is === 'open' && event.through >= claim.index;
      return claim.is === 'committed' && event.type === 'Restarted';
    case 'unsynced':
      return (
        stops ||
        (event.type === 'Synced' && cluster.copies(claim.entry).onDisk.includes(serverName(event.server)))
      );
    case 'lacks':
      return (
        event.type === 'Restored' || (append !== null && append.first + append.entries.length > claim.index)
      );
    case 'sameLogs':
      return append !== null;
    default:
      return false;
  }
}
