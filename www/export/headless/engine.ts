// The command line's native engine, behind the page's interface. In its script, this file replaces engine/engine.ts (vite.config.ts).

import type { Field, SessionView } from '../../engine/engine.ts';

/**
 * Asks the engine about one of its sessions. The questions are named after the page's functions and methods, and the answer is JSON.
 * `picture-script.test.mjs` checks that `raft-cli/src/picture/script.rs` answers each of them.
 */
export type Ask = (session: number, question: string, ...args: (number | string)[]) => string;

let native: Ask;

/** Returns the session that the command line has opened. */
export function connect(ask: Ask): SessionView {
  native = ask;
  return sessionWith(0);
}

function sessionWith(id: number): SessionView {
  const ask = (question: keyof SessionView, ...args: (number | string)[]) =>
    JSON.parse(native(id, question, ...args));
  return {
    copy: () => sessionWith(ask('copy')),
    free: () => ask('free'),
    tryRead: (commands) => ask('tryRead', JSON.stringify(commands)),
    branchWith: (commands) => ask('branchWith', JSON.stringify(commands)),
    seek: (atUs) => ask('seek', atUs),
    lookAhead: (untilUs) => ask('lookAhead', untilUs),
    stepBack: () => ask('stepBack'),
    isOver: () => ask('isOver'),
    seq: () => ask('seq'),
    atUs: () => ask('atUs'),
    scenario: () => ask('scenario'),
    text: () => ask('text'),
    fingerprint: () => ask('fingerprint'),
    frame: (logFrom, logCount) => ask('frame', logFrom, logCount),
    flights: () => new Float64Array(ask('flights')),
    arrows: (fromUs, toUs) => new Float64Array(ask('arrows', fromUs, toUs)),
    lanes: (...args) => ask('lanes', ...args),
    violationMarks: (...args) => ask('violationMarks', ...args),
    outline: () => ask('outline'),
    events: (...args) => ask('events', ...args),
    eventCount: () => ask('eventCount'),
    operation: (op) => ask('operation', op),
    invocation: (...args) => ask('invocation', ...args) ?? undefined,
    committed: (...args) => ask('committed', ...args) ?? undefined,
    changedSetting: (seq) => ask('changedSetting', seq),
    violationContext: (seq) => ask('violationContext', seq),
    roleAt: (...args) => ask('roleAt', ...args),
    logAt: (...args) => ask('logAt', ...args),
    sidesAt: (seq) => ask('sidesAt', seq),
    majoritiesAt: (seq, servers, knownTo) => ask('majoritiesAt', seq, knownTo, ...servers),
    canElectAt: (seq, servers) => ask('canElectAt', seq, ...servers),
    copiesAt: (...args) => ask('copiesAt', ...args),
    wasCommittedAt: (...args) => ask('wasCommittedAt', ...args),
    whyCommittedAt: (...args) => ask('whyCommittedAt', ...args),
    whyUncommitted: (...args) => ask('whyUncommitted', ...args),
  };
}

export const parseValue = (field: Field, text: string): number | null =>
  JSON.parse(native(0, 'parseValue', field, text));

export const isRefusal = (thrown: unknown): boolean => thrown instanceof Error && thrown.name === 'Error';
