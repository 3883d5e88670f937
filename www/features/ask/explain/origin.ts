// Says how logs can arise, term by term, or which rule they break.

import type { BrokenLogRule, Cell, Origin, Reign } from '../../../generated/outlook.ts';
import { capitalized, entries, inWords, list } from '../../../run/explain/format.ts';
import { type AskedLogs, entryName, highestTerm, servers, shownIndex, termAt, type Words } from './table.ts';

const NOWHERE: Cell = { server: 0, index: 0 };

export function aboutBroken({ rule, term, cells }: BrokenLogRule, asked: AskedLogs): Words {
  const [cell = NOWHERE, other = NOWHERE] = cells;
  const index = shownIndex(asked, cell.index);
  switch (rule) {
    case 'Hole':
      return {
        text: `S${cell.server}’s log has a gap at index ${index}.`,
        aside: 'Raft never does this: a server accepts an entry only if it has the previous one (§5.3).',
      };
    case 'FallingTerm':
      return {
        text: `In S${cell.server}’s log, the term drops from ${termAt(asked, { ...cell, index: cell.index - 1 })} to ${termAt(asked, cell)} at index ${index}.`,
        aside:
          'Raft never does this: a leader appends entries of its own term, and terms only increase (§5.1).',
      };
    case 'LogMatching':
      return {
        text: `S${other.server} and S${cell.server} both have term ${term} at index ${index}, but differ before it.`,
        aside: 'Raft never does this: logs that share an entry are identical up to it (Log Matching, §5.3).',
      };
    case 'TwoLeaders':
      return {
        text: `Term ${term} begins at ${entryName(asked, cell)}, and also at ${entryName(asked, other)}.`,
        aside:
          'Raft never does this: it takes two leaders, and a term has at most one (Election Safety, §5.2).',
      };
  }
}

/** `null` while the search goes on. */
export function aboutOrigin(origin: Origin | null, asked: AskedLogs): Words {
  switch (origin?.type) {
    case undefined:
      return { text: 'Searching for a run that produces these logs…', aside: '' };
    case 'Story':
      return aboutStory(origin, Math.max(asked.term, highestTerm(asked)));
    case 'Broken': {
      const { text, aside } = aboutBroken(origin.broken, asked);
      return { text: 'These logs cannot arise.', aside: `${text} ${aside}` };
    }
    case 'NoVotes': {
      const [first = NOWHERE, ...others] = origin.cells;
      const earlier = list(others.map((cell) => entryName(asked, cell)));
      return {
        text: 'These logs cannot arise.',
        aside: `No server could have won term ${origin.term} and written ${entryName(asked, first)}: the servers with ${earlier} were more up to date, and refused (§5.4.1).`,
      };
    }
    case 'NoRun':
      return {
        text: `No run reaches these logs by term ${origin.byTerm}.`,
        aside: 'The search has tried every order of leaders, votes and copies up to that term.',
      };
    case 'NotDecided':
      return {
        text: 'It is unknown whether these logs can arise.',
        aside: 'The search ran out of steps. It needs fewer if the logs skip fewer terms.',
      };
  }
}

/** `latest` is the highest term that a server has. */
function aboutStory({ reigns, needsLaterTerm }: Origin & { type: 'Story' }, latest: number): Words {
  const last = reigns.at(-1)?.term;
  if (last === undefined) return { text: 'Every cluster begins with these logs.', aside: '' };
  if (last > latest) {
    const earlier = needsLaterTerm
      ? `, but not in term ${latest} or earlier`
      : `. For term ${latest} or earlier, it is unknown`;
    return {
      text: `These logs can arise in term ${last}${earlier}.`,
      aside: 'A later leader replicates old entries and adds none of its own.',
    };
  }
  if (reigns.length < last)
    return {
      text: `These logs can arise by term ${last}.`,
      aside: 'This is one way. The other terms have no leader.',
    };
  return {
    text: `These logs can arise in ${inWords(last)} ${last === 1 ? 'term' : 'terms'}.`,
    aside: 'This is one way.',
  };
}

/** What one leader of a story does, and who gets its entries. */
export function aboutReign({ leader, votes, writes, copies, logs }: Reign): Words {
  const voters = votes.filter((voter) => voter !== leader);
  const wins = voters.length === 0 || votes.length === logs.length ? 'wins' : `wins with ${servers(voters)},`;
  const written = writes === 1 ? 'an entry' : writes === 0 ? 'nothing' : `${inWords(writes)} entries`;
  const text = `S${leader} ${wins} and writes ${written}.`;
  if (copies.length === 0)
    return { text, aside: `Nobody gets ${writes === 1 ? 'it' : writes > 1 ? 'them' : 'an entry'}.` };
  const rangeOf = ({ from, to }: Reign['copies'][number]) => entries(from, to);
  const told = [...new Set(copies.map(rangeOf))].map((range) => {
    const ids = copies.filter((copy) => rangeOf(copy) === range).map(({ server }) => server);
    const who = ids.length > 1 && ids.length === logs.length - 1 ? 'all others' : servers(ids);
    return `${who} ${ids.length > 1 ? 'get' : 'gets'} ${range}`;
  });
  const cut = copies.filter(({ removes }) => removes > 0).map(({ server }) => server);
  const loses = cut.length === 0 ? '' : ` This overwrites entries on ${servers(cut)}.`;
  return { text, aside: `${capitalized(told.join('; '))}.${loses}` };
}
