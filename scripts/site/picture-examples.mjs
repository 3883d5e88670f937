// @ts-check
// An example of each picture and layer. The manual shows them as thumbnails, and snapshots.test.ts compares their drawings.

const WRITE = `servers A B C
leader A
put x=1
start
put x=2 to B`;

const BEHIND = `servers A B C
leader A
put x=1 to B
elect B by A
put y=2 to A`;

const UNSYNCED = `servers A B C
leader A
put x=1 to B until received`;

const DIVERGED = `servers A B
set no-op off
begin A log 1 1 3
begin B log 1 1 2
elect A
replicate until AppendEntriesReply
continue until AppendEntriesReply`;

const ISOLATED = `servers A B C
leader A
put x=1
isolate A
leader B
put x=2`;

const FAILOVER = `servers A B C
set stickiness on
set reads lease
set election-timeout 150ms..200ms
set latency 10ms
set fsync 5ms
@0ms   timeout A
@100ms C1 put x=1 via A
@200ms partition A | B C C1
@500ms C1 put x=2 via B
@600ms end`;

const TIMED_MOVES = `servers 3
set client-retry never
@0ms   timeout S1
@200ms isolate S1
@600ms C1 put x=1 via S1
@700ms heal
@900ms end`;

export const TIMED_WRITE = `servers 3
set latency 10ms
set fsync 3ms
@0ms   timeout S1
@100ms C1 put x=1 via S1
@220ms end`;

const ONE_WRITE = `servers A B
leader A
start
put x=1`;

/**
 * The scenario and the alt text for each value of `show`. Each is drawn at its end.
 *
 * @type {Record<string, [scenario: string, alt: string]>}
 */
const EXAMPLES = {
  cluster: [WRITE, 'A leader, two followers and a client'],
  'cluster leases': ['servers A B C\nset stickiness on\nleader A', 'A leader with a bar for its lease'],
  'cluster values': [WRITE, 'Three servers, each with its value of x'],
  'cluster regions': [
    'servers A B C\nregion north A\nregion south B C\nleader B',
    'One server in the region north, and two in south',
  ],
  'cluster map': [
    'servers A B C\nregion virginia A\nregion london B\nregion frankfurt C\nset latency virginia<->london 40ms\nset latency virginia<->frankfurt 47ms\nset latency london<->frankfurt 8ms\nset election-timeout 1s..2s\nleader A',
    'Three servers on a map, with the round trips between their cities',
  ],
  'cluster voters': [
    'servers A B C D\nvoters 3\nleader A',
    'An outline around three voters, and a spare server outside it',
  ],
  'cluster quorums': [
    'servers A B C\nleader A\nput x=1 to B\nelect B by C',
    'Two outlines overlap at B: the servers that stored a write, and those that elected B',
  ],
  'cluster links': ['servers A B C\nleader A\ncut A<->C', 'Lines between three servers, one of them broken'],
  'cluster disks': [
    UNSYNCED.replace('A B C', 'A B'),
    'The memory and the disk of each server. B has an entry only in memory',
  ],
  'cluster arrows': [WRITE, 'Numbered arrows for the messages of a write'],
  logs: [BEHIND, 'Three logs, of which one is behind'],
  'logs indexes': [BEHIND, 'Logs with markers for the leader’s nextIndex and matchIndex'],
  'logs values': [BEHIND, 'Logs with the values that each server stores'],
  'logs state': [BEHIND, 'Logs with an arrow to each server’s state machine'],
  'logs disks': [UNSYNCED, 'Logs with a line under the entries on disk. B’s last entry is not on disk yet'],
  'logs shelves': [
    UNSYNCED,
    'Two shelves for each server. B’s last entry is in memory, and not yet on its disk',
  ],
  'logs repair': [DIVERGED, 'Two logs. The follower has refused entry 3, and entry 2 matches'],
  terms: [BEHIND, 'Three logs whose entries show only their terms'],
  'terms indexes': [BEHIND, 'The terms of three logs, with markers for nextIndex and matchIndex'],
  'terms disks': [UNSYNCED, 'The terms of three logs, with a line under the entries on disk'],
  'terms repair': [DIVERGED, 'The terms of two logs. The follower has refused entry 3, and entry 2 matches'],
  roles: [
    'servers A B C\nleader A\ntimeout C to nobody',
    'Follower, candidate and leader, with a server in each role',
  ],
  timeline: [FAILOVER, 'A lane for each server. A is cut off, and another server takes over'],
  'timeline timers': [FAILOVER, 'A timeline with election timers that run down'],
  'timeline leases': [FAILOVER, 'A timeline with the leases of the old and the new leader'],
  'timeline outages': [FAILOVER, 'A timeline that marks the time without a working leader'],
  'timeline leaders': [FAILOVER, 'One lane with two terms, each beginning with an election'],
  'timeline members': [
    'servers A B C\nvoters 2\nleader A\nadd C',
    'A timeline in which each server’s configuration grows from two voters to three',
  ],
  flow: [ONE_WRITE, 'The message flow of one write'],
  moves: [TIMED_MOVES, 'Three numbered moves with their outcomes: cut off the leader, write, and heal'],
  'moves messages': [TIMED_MOVES, 'Three moves, each with its rounds of messages'],
  sequence: [ONE_WRITE, 'A sequence diagram of one write'],
  'sequence heartbeats': [ONE_WRITE, 'A sequence diagram of a write and the next heartbeats'],
  'sequence disks': [ONE_WRITE, 'A sequence diagram with a note where the entry reaches each disk'],
  'sequence numbers': [ONE_WRITE, 'A sequence diagram with numbered messages'],
  'space-time': [TIMED_WRITE, 'The messages of an election and a write, on a time axis'],
  analysis: [ISOLATED, 'Four lines about a cluster whose old leader is cut off'],
  placement: [
    'servers 3\nclients 2\nregion dublin S1 C1\nregion london S2\nregion frankfurt S3 C2\nset latency 250us\nset latency dublin<->london 6ms\nset latency dublin<->frankfurt 14ms\nset latency london<->frankfurt 8ms',
    'Two tables: the latencies in two regions, and the outage after the loss of each region',
  ],
  compare: [
    `#| modes: leader-local read-index\n${ISOLATED}`,
    'The answers of two read modes, from a leader that is cut off',
  ],
};

/**
 * @param {string} show a picture, or a picture and one of its layers
 * @returns {{ text: string, alt: string }}
 */
export function pictureExample(show) {
  const example = EXAMPLES[show];
  if (!example) throw new Error(`Add an example of “${show}” to scripts/site/picture-examples.mjs.`);
  const [scenario, alt] = example;
  return { text: `#| show: ${show}\n#| at: end\n#| narration: none\n${scenario}\n`, alt };
}
