// The rules of Raft behind the outcome of a move.

import type { Journal } from '../../../diagrams/trace-queries/journal/journal.ts';
import { ruleAbout, ruleBetween } from '../../../diagrams/trace-queries/rule-at.ts';
import type { RuleTopic } from '../../../diagrams/trace-queries/rules/topics.ts';
import { isRead } from '../../../run/explain/operation.ts';
import type { RuleFact } from '../../../run/explain/rule-fact.ts';
import type { RunMove } from '../run-moves.ts';
import { mainFacts, type OperationFact, type OutcomeFact, outcomeOf } from './outcome.ts';

const MOST_RULES = 3;

/** One rule of each kind. That of a typed move's own sentence comes first. The journal must have been read until `toUs`. */
export function rulesOfMove(journal: Journal, move: RunMove, toUs: number): RuleFact[] {
  const { source } = journal;
  const found = move.typed ? [ruleBetween(source, move.atUs - 1, move.typed.endUs)] : [];
  for (const fact of mainFacts(outcomeOf(journal, move, toUs)))
    found.push(ruleAbout(source, move.atUs, toUs, topicsOfFact(fact)));
  const rules: RuleFact[] = [];
  for (const rule of found) if (rule && !rules.some(({ kind }) => kind === rule.kind)) rules.push(rule);
  return rules.slice(0, MOST_RULES);
}

function topicsOfFact(fact: OutcomeFact): RuleTopic[] {
  switch (fact.kind) {
    case 'steps-down':
      return [{ about: 'step-down', servers: [fact.server] }];
    case 'wins':
    case 'first-leader':
    case 'takes-over':
    case 're-elected':
      return [{ about: 'win', servers: [fact.server] }];
    case 'campaigns':
    case 'pre-votes':
      return [{ about: 'HearsLeader' }, { about: 'LogBehind' }];
    case 'rejoins':
    case 'catches-up':
      return [
        { about: 'snapshot', servers: fact.servers },
        { about: 'overwritten', servers: fact.servers },
        { about: 'append-refused', servers: fact.servers },
      ];
    case 'members':
      return [{ about: 'snapshot' }];
    case 'operation':
      return topicsOfOperation(fact);
    case 'count':
      if (fact.of === 'stale') return [{ about: 'stale-read' }];
      return fact.of === 'overwritten' ? [{ about: 'overwritten' }] : [];
    default:
      return [];
  }
}

function topicsOfOperation({ op, operation, status }: OperationFact): RuleTopic[] {
  switch (status.is) {
    case 'committed':
      return [{ about: 'commit', op }];
    case 'stored':
      return [{ about: 'open-entry', op }];
    case 'overwritten':
      return [{ about: 'overwritten' }];
    case 'stale':
      return [{ about: 'stale-read', op }];
    case 'unanswered':
      if (!isRead(operation)) return [{ about: 'lost-forward', op }];
      return [
        { about: 'waiting-read', op },
        { about: 'open-entry', op },
      ];
    case 'lost':
      return [{ about: 'lost-forward', op }];
    case 'refused':
    case 'erased':
    case 'read':
      return [];
  }
}
