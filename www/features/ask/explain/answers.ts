// Says who can win the next election and what becomes of an entry, each with its reason.

import type { Candidacy, Cell, EntryOutlook, Fate, Outlook, Reign } from '../../../generated/outlook.ts';
import { capitalized, entries, inWords, list } from '../../../run/explain/format.ts';
import {
  type AskedLogs,
  entryName,
  isDown,
  logOf,
  servers,
  shownIndex,
  type Words,
  whileDown,
} from './table.ts';

export const FATE_NAMES: Readonly<Record<Fate, string>> = {
  Safe: 'safe',
  CanBeLost: 'can be lost',
  WillBeLost: 'will be lost',
};

/** What all answers assume, and what they do not say. */
export const scopeOf = ({ down = [] }: AskedLogs): string =>
  down.length > 0
    ? `The election excludes ${servers(down)} and ignores partitions. Safety assumes any server can come back.`
    : 'This assumes all servers restart, with no partition or message in flight. Safe is not the same as committed.';

const votersOf = ({ logs, learners }: AskedLogs): number => logs.length - learners.length;

export const winnersOf = ({ candidacies }: Outlook): Candidacy[] => candidacies.filter(({ wins }) => wins);

export function aboutWinners(outlook: Outlook, asked: AskedLogs): string {
  const winners = winnersOf(outlook).map(({ server }) => server);
  const who =
    winners.length === 1
      ? `Only ${servers(winners)}`
      : winners.length === outlook.candidacies.length
        ? 'Every server'
        : winners.length > 3
          ? `${capitalized(inWords(winners.length))} servers`
          : servers(winners) || 'Nobody';
  return `${who} can win the next election${whileDown(asked)}.`;
}

/** The safe entries are the start of one log. */
export function aboutSafeEntries({ fates }: Outlook, asked: AskedLogs): string {
  const counts = fates.map((log) => log.filter((fate) => fate === 'Safe').length);
  const most = Math.max(...counts);
  if (fates.flat().length === 0) return 'The logs are empty.';
  if (fates.flat().every((fate) => fate === 'Safe')) return 'All entries are safe.';
  if (most === 0) return 'No entry is safe.';
  const holder = `S${counts.indexOf(most) + 1}`;
  const last = shownIndex(asked, most);
  return last === 1
    ? `The first entry of ${holder} is safe.`
    : `The first ${inWords(last)} entries of ${holder} are safe.`;
}

/** Those that will be lost are the ends of logs. */
export function aboutLostEntries({ fates }: Outlook, asked: AskedLogs): string {
  const ends = fates.flatMap((log, row) => {
    const from = log.indexOf('WillBeLost') + 1;
    return from > 0
      ? [`${entries(shownIndex(asked, from), shownIndex(asked, log.length))} of S${row + 1}`]
      : [];
  });
  return ends.length > 0 ? `${capitalized(list(ends))} will be lost.` : 'Every entry can survive.';
}

export function aboutServer(outlook: Outlook, asked: AskedLogs, server: number): Words {
  const candidacy = outlook.candidacies[server - 1];
  if (candidacy === undefined || asked.learners.includes(server))
    return {
      text: `S${server} is not a voter.`,
      aside: 'A learner, or a server outside the cluster, cannot vote or be elected.',
    };
  if (isDown(asked, server))
    return {
      text: `S${server} is down, so it cannot vote or be elected.`,
      aside: `It is still a member, so a majority is still ${inWords(outlook.majority)}. ${aboutWinners(outlook, asked)}`,
    };
  const others = candidacy.votes.filter((voter) => voter !== server);
  const own =
    others.length === 0
      ? 'only its own vote'
      : `its own vote and ${others.length > 1 ? 'those' : 'that'} of ${servers(others)}`;
  const text = candidacy.wins
    ? `S${server} can win${whileDown(asked)}. It gets ${own}.`
    : `S${server} cannot win${whileDown(asked)}. It gets ${own}, and needs ${inWords(outlook.majority)}.`;
  return { text, aside: whyRefused(candidacy, asked) };
}

/** Who refuses a candidate, and by which rule. */
function whyRefused({ refusals }: Candidacy, { down = [] }: AskedLogs): string {
  if (refusals.length === 0)
    return `Nobody refuses, because no ${down.length > 0 ? 'running server’s ' : ''}log is more up to date than its own (§5.4.1).`;
  const reason = (because: Candidacy['refusals'][number]['because'], ofOne: string, ofSeveral: string) => {
    const ids = refusals.filter((refusal) => refusal.because === because).map(({ server }) => server);
    return ids.length === 0 ? [] : [`${servers(ids)} ${ids.length > 1 ? ofSeveral : ofOne}`];
  };
  return `${[
    ...reason('LaterTerm', 'refuses: its last term is later', 'refuse: their last terms are later'),
    ...reason(
      'LongerLog',
      'refuses: its log ends in the same term and is longer',
      'refuse: their logs end in the same term and are longer',
    ),
  ].join('. ')} (§5.4.1).`;
}

export function aboutEntry(entry: EntryOutlook, outlook: Outlook, asked: AskedLogs, cell: Cell): Words {
  const name = capitalized(entryName(asked, cell));
  const copies = `on ${inWords(entry.holders.length)} of ${inWords(votersOf(asked))} ${asked.learners.length > 0 ? 'voters' : 'servers'}`;
  const isOnMajority = entry.holders.length >= outlook.majority;
  switch (entry.fate) {
    case 'Safe':
      return {
        text: `${name} is safe, whether or not a leader has committed it.`,
        aside: whySafe(entry, asked),
      };
    case 'CanBeLost':
      return {
        text: `${name} is ${copies}, and can ${isOnMajority ? 'still ' : ''}be lost.`,
        aside: howLost(entry.lost ?? [], asked),
      };
    case 'WillBeLost':
      return {
        text: `${name} will be lost.`,
        aside: `Too many servers will always refuse ${servers(entry.holders) || 'a server that is not a voter'} (§5.4.1). Whoever wins lacks the entry and overwrites it (§5.3).`,
      };
  }
}

function whySafe({ holders }: EntryOutlook, { logs, learners }: AskedLogs): string {
  const without = logs
    .map((_, row) => row + 1)
    .filter((id) => !holders.includes(id) && !learners.includes(id));
  if (without.length === 0)
    return 'Every possible leader has it, and a leader never removes its own entries (§5.3).';
  const lack =
    without.length > 1 ? 'lack it and can never win without it' : 'lacks it and can never win without it';
  return `${servers(without)} ${lack}: too many logs are more up to date (§5.4.1).`;
}

/** The elections after which a server without the entry leads. */
function howLost(reigns: readonly Reign[], asked: AskedLogs): string {
  const last = reigns.at(-1);
  if (last === undefined) return '';
  const voters = last.votes.filter((voter) => voter !== last.leader);
  const leader = `S${last.leader}`;
  if (reigns.length === 1)
    return `${leader} lacks it, and ${servers(voters)} would vote for ${leader}: ${whyGranted(last.leader, voters, asked)} (§5.4.1).`;
  const before = reigns.slice(0, -1).map(({ leader, copies }) => {
    const cut = copies.filter(({ removes }) => removes > 0).map(({ server }) => server);
    if (cut.length === 0) return `S${leader} wins and writes an entry.`;
    return `S${leader} wins and truncates the ${cut.length > 1 ? 'logs' : 'log'} of ${servers(cut)}.`;
  });
  return `It takes ${inWords(reigns.length)} elections. ${before.join(' ')} Then ${leader}, which lacks it, wins with ${servers(voters)}.`;
}

function whyGranted(candidate: number, voters: readonly number[], asked: AskedLogs): string {
  const lastTerm = (server: number) => logOf(asked, server).at(-1) ?? 0;
  const isLater = voters.every((voter) => lastTerm(voter) < lastTerm(candidate));
  if (voters.length > 1)
    return isLater ? 'its last term is later than theirs' : 'its log is at least as up to date as theirs';
  return isLater ? 'its last term is later' : 'its log is at least as up to date';
}
