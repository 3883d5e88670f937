// The questions that a reader is asked about logs, and why a run leaves some of them without an answer.

import type { Cell, Gap } from '../../../generated/outlook.ts';
import { list } from '../../../run/explain/format.ts';
import { type AskedLogs, entryName, type Words, whileDown } from './table.ts';

/** Who can win, which entries are safe, which will be lost, and whether the logs can arise. */
export const PROMPT_NAMES = ['win', 'safe', 'lost', 'arise'] as const;

/** What a reader is asked before the answers show. */
export type Prompt =
  | { readonly about: (typeof PROMPT_NAMES)[number] }
  /** What becomes of one entry. */
  | { readonly about: 'fate'; readonly cell: Cell };

const RESTART = 'All servers restart, and no message is in flight.';

export function promptWords(prompt: Prompt, asked: AskedLogs): Words {
  switch (prompt.about) {
    case 'win':
      return {
        text: `Who can win the next election${whileDown(asked)}?`,
        aside: asked.down?.length ? 'The other servers restart, and no message is in flight.' : RESTART,
      };
    case 'safe':
      return { text: 'Which entries are safe?', aside: `${RESTART} No future leader lacks a safe entry.` };
    case 'lost':
      return { text: 'Which entries will be lost?', aside: `${RESTART} No future leader has such an entry.` };
    case 'fate':
      return { text: `What happens to ${entryName(asked, prompt.cell)}?`, aside: RESTART };
    case 'arise':
      return {
        text: 'Can these logs arise in Raft?',
        aside: 'Servers may crash, messages may be lost, and a leader need not write an entry.',
      };
  }
}

export function aboutGap(gap: Gap): string {
  const missing = [
    ...(gap.winners ? [] : ['who can win']),
    ...(gap.fates ? [] : ['what is safe']),
    ...(gap.origin ? [] : ['how the logs arise']),
  ];
  return `${causeOf(gap)}, so the logs alone do not show ${list(missing, 'or')}.`;
}

function causeOf({ because, rule, server }: Gap): string {
  const disk = server === null ? 'A disk' : `The disk of S${server}`;
  switch (because) {
    case 'OtherProtocol':
      return 'This run does not use Raft';
    case 'Program':
      return 'These servers run a program that may follow other rules';
    case 'ChangingMembers':
      return 'The servers do not agree on who is a member';
    case 'ChangedMembers':
      return 'The cluster’s membership has changed';
    case 'RuleOff':
      return `The rule “${rule}” is or was off`;
    case 'LyingDisk':
      return `${disk} may lose what it has confirmed`;
    case 'ReplacedDisk':
      return `${disk} was replaced`;
  }
}
