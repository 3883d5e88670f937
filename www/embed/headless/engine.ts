// The command line's native engine, behind the page's interface. In its script, this file replaces base/engine/engine.ts (vite.config.ts).

import type * as Page from '../../base/engine/engine.ts';
import type { Session, SessionView } from '../../base/engine/engine.ts';
import { withRefusals } from '../../base/engine/refusal.ts';

/**
 * Asks the engine about one of its sessions. The questions are named after the page's functions and methods, and the answer is JSON.
 * `picture-script.test.mjs` checks that `raft-cli/src/picture/script.rs` answers each of them.
 */
export type Ask = (session: number, question: string, ...args: (number | string)[]) => string;

let native: Ask;

/** Returns the session that the command line has opened. */
export function connect(ask: Ask): SessionView {
  native = withRefusals(ask);
  return sessionWith(0);
}

/** A session that the script has opened also takes commands, and judges conditions. */
type OwnSession = SessionView &
  Pick<Session, 'command' | 'holds' | 'wholeLog'> & { reopen(text: string): OwnSession };

function sessionWith(id: number): OwnSession {
  const ask = (question: keyof OwnSession, ...args: (number | string)[]) =>
    JSON.parse(native(id, question, ...args));
  return {
    copy: () => sessionWith(ask('copy')),
    reopen: openSession, // the native engine is quick enough to simulate the past again
    free: () => ask('free'),
    tryRead: (commands) => ask('tryRead', JSON.stringify(commands)),
    branchWith: (commands) => ask('branchWith', JSON.stringify(commands)),
    command: (lines) => ask('command', lines),
    holds: (expectation) => ask('holds', expectation),
    wholeLog: (server) => ask('wholeLog', server),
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
    arrows: (fromUs, toUs) => new Float64Array(ask('arrows', fromUs, toUs)),
    lanes: (...args) => ask('lanes', ...args),
    timelineLanes: (fromUs, toUs, withTimers) => ask('timelineLanes', fromUs, toUs, Number(withTimers)),
    violationMarks: (...args) => ask('violationMarks', ...args),
    events: (...args) => ask('events', ...args),
    messages: (...args) => ask('messages', ...args),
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
    writeFates: () => ask('writeFates'),
    analysis: () => ask('analysis'),
    analysisWhilePlaying: () => ask('analysisWhilePlaying'),
    leaderHistory: () => ask('leaderHistory'),
    whyUncommitted: (...args) => ask('whyUncommitted', ...args),
  };
}

const NO_SESSION = -1;

/** A refusal arrives with the page's message, but without its line and column as fields. */
const call = (name: keyof typeof Page | 'open', ...args: string[]) =>
  JSON.parse(native(NO_SESSION, name, ...args));

export const openSession = (text: string): OwnSession => sessionWith(call('open', text));
export const parseScenario: typeof Page.parseScenario = (text) => call('parseScenario', text);
export const readOutline: typeof Page.readOutline = (text) => call('readOutline', text);
export const parseCommands: typeof Page.parseCommands = (text, lines) => call('parseCommands', text, lines);
export const editScenario: typeof Page.editScenario = (text, changes) =>
  call('editScenario', text, JSON.stringify(changes));
export const commandText: typeof Page.commandText = (command) => call('commandText', JSON.stringify(command));
export const parseValue: typeof Page.parseValue = (field, text) => call('parseValue', field, text);
export const valueText: typeof Page.valueText = (field, value) =>
  call('valueText', field, JSON.stringify(value));

/** There is no page to keep responsive, so steps are played when a text opens. */
export const resolveInSlices = (): number[] => [];

export { isRefusal } from '../../base/engine/refusal.ts';
