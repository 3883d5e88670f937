// Checks sentences against the state of the cluster. Each kind of sentence has a form and a predicate. The predicates know nothing of the
// code that makes the sentences: they parse the sentence and compare it with the frame and the trace.

import { settingValue } from '../../base/engine/settings.ts';
import type { TraceReader } from '../../base/engine/trace-reader.ts';
import type { ClientFrame, Frame, ServerFrame, TraceEvent } from '../../generated/engine.ts';

/** What a sentence is compared with. */
export interface Moment {
  /** The state after the event, or now. */
  readonly frame: Frame;
  /** The event that the sentence describes; `null` if it describes the state. */
  readonly event: TraceEvent | null;
  readonly trace: TraceReader;
}

/** Whether a sentence is true. `parts` are the values of the placeholders in its form. */
export type Predicate = (parts: readonly string[], moment: Moment) => boolean;
/** A form such as `{S} is the leader in term {n}.`, with its predicate. */
export type Kinds = Readonly<Record<string, Predicate>>;

const PLACEHOLDERS: Readonly<Record<string, string>> = {
  S: '(S\\d)',
  C: '(C\\d)',
  n: '(\\d+)',
  /** A duration. */
  time: '(-?[\\d.\\u202f]+ (?:µs|ms|s))',
  names: '([SC]\\d(?:, [SC]\\d)*(?: and [SC]\\d)?)',
  /** A transaction of two-phase commit. */
  tx: '(C\\d\\.\\d+)',
  entries: '(entry \\d+|entries \\d+–\\d+)',
  operation: '((?:put|get|del) [^ ]+(?: acknowledged-by leader| [a-z-]+)?)',
  any: '(.+)',
};

const toPattern = (form: string): RegExp =>
  new RegExp(
    `^${form.replace(/[.*+?^$()|[\]\\]/g, '\\$&').replace(/\{(\w+)\}/g, (_, name: string) => PLACEHOLDERS[name] ?? 'unknown placeholder')}$`,
  );

/** Splits a text into its sentences. */
export const sentencesOf = (text: string): string[] => text.split(/(?<=[.?!]”?) (?=[A-Z“])/);

type Kind = readonly [form: string, pattern: RegExp, isTrue: Predicate];

/** Finds the kind of each sentence and evaluates its predicate. */
export class SentenceChecker {
  readonly #kinds: readonly Kind[];
  /** The kind of a sentence by its text without numbers, which is much faster than trying all patterns. */
  readonly #known = new Map<string, number>();
  /** How many sentences of each kind were checked. */
  readonly counts = new Map<string, number>();

  constructor(...tables: readonly Kinds[]) {
    this.#kinds = tables
      .flatMap((table) => Object.entries(table))
      .map(([form, isTrue]) => [form, toPattern(form), isTrue]);
  }

  /** What is wrong with a text: a sentence that is false, or one of an unknown kind. `null` if all is right. */
  mistakeIn(text: string, moment: Moment): string | null {
    for (const sentence of sentencesOf(text)) {
      const found = this.#find(sentence);
      if (found === null) return `unknown kind of sentence: ${sentence}`;
      const [form, parts, isTrue] = found;
      this.counts.set(form, (this.counts.get(form) ?? 0) + 1);
      if (!isTrue(parts, moment)) return `not true: ${sentence}`;
    }
    return null;
  }

  #find(sentence: string): readonly [string, readonly string[], Predicate] | null {
    const skeleton = sentence.replace(/\d+/g, '0');
    const first = this.#known.get(skeleton);
    const candidates = first === undefined ? this.#kinds.keys() : [first, ...this.#kinds.keys()];
    for (const i of candidates) {
      const [form, pattern, isTrue] = this.#kinds[i] as Kind;
      const match = pattern.exec(sentence);
      if (match === null) continue;
      this.#known.set(skeleton, i);
      return [form, match.slice(1), isTrue];
    }
    return null;
  }
}

export const serverIn = ({ frame }: Moment, id: string | undefined): ServerFrame => {
  const server = frame.servers.find((one) => one.id === id);
  if (!server) throw new Error(`no server ${id}`);
  return server;
};

export const clientIn = ({ frame }: Moment, id: string | undefined): ClientFrame => {
  const client = frame.clients.find((one) => one.id === id);
  if (!client) throw new Error(`no client ${id}`);
  return client;
};

/** `S1, S2 and S3` as a list. */
export const namesIn = (text = ''): string[] => text.split(/, | and /);

/** Whether two lists have the same names, in any order. */
export const sameNames = (a: readonly string[], b: readonly string[]): boolean =>
  [...a].sort().join() === [...b].sort().join();

/** Whether all these rules are on. */
export const areOn =
  (...rules: readonly string[]): Predicate =>
  (_, { frame }) =>
    rules.every((rule) => settingValue(frame.settings, 'rule', rule) === 'on') &&
    !(rules.some((rule) => rule.startsWith('synced-')) && syncsLater(frame));

/** Whether servers rely on writes that they sync later. */
export const syncsLater = ({ settings }: Frame): boolean => settingValue(settings, 'sync-every') !== 0;

export const isOff = ({ frame }: Moment, rule: string): boolean =>
  settingValue(frame.settings, 'rule', rule) === 'off';

/** A sentence that is true of every run, because it repeats a definition or says what something is for. */
export const always: Predicate = () => true;
