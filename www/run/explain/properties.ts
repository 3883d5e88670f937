// States what each protocol guarantees, one sentence per property.

import type { Property, Protocol } from '../../generated/engine.ts';

const LINEARIZABILITY =
  'Each client operation takes effect at one moment between its start and its end. Reads in modes that do not promise this are left out (§8).';

/** The properties of Figure 3 in the paper's order, then those that the playground checks in addition. */
const RAFT: Readonly<Record<Exclude<Property, 'Atomicity'>, string>> = {
  ElectionSafety: 'At most one server becomes leader in a term (§5.2).',
  LeaderAppendOnly: 'A leader never overwrites or deletes entries in its log (§5.3).',
  LogMatching:
    'If two logs have an entry with the same index and term, they are identical up to that entry (§5.3).',
  LeaderCompleteness: 'A committed entry is in the logs of the leaders of all later terms (§5.4).',
  StateMachineSafety: 'No two servers apply different entries at the same index (§5.4.3).',
  Durability:
    'The term, the vote and the entries that a server reported to others survive its crashes and power losses (§5.2, thesis 3.8).',
  ReadFreshness: 'A linearizable read sees all writes that were acknowledged before it began (§8).',
  Progress:
    'A majority that is up and connected has a stable leader that serves clients. The check allows ten election timeouts, and at least 10 s (§5.6).',
  ExactlyOnce:
    'A client operation takes effect at most once, however often the client sends it (§8, thesis 6.3).',
  MonotonicTerm: 'A server’s term never decreases (§5.1).',
  OneVotePerTerm: 'A server votes for at most one candidate in a term (§5.2).',
  MonotonicCommit:
    'While a server runs, its commit index never decreases, and the committed entries stay in its log.',
  QuorumDurability: 'Committed entries are on the disks of a majority, and stay there (§5.3, thesis 3.8).',
  ConfigurationOverlap:
    'Any majority of a configuration shares a server with any majority of the next one (§6, thesis 4.1).',
  Linearizability: LINEARIZABILITY,
};

const TWO_PHASE: Readonly<Partial<Record<Property, string>>> = {
  Atomicity:
    'All servers end a transaction in the same way, and a transaction commits only if all vote for it.',
  Durability: 'A vote or a decision is on disk before a server tells others about it.',
  Linearizability: LINEARIZABILITY,
};

/** The properties that a protocol guarantees, each with its sentence. */
export const propertiesOf = (protocol: Protocol): readonly [property: string, guarantee: string][] =>
  Object.entries(protocol === 'raft' ? RAFT : TWO_PHASE);
