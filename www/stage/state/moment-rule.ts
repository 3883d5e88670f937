// The sentence of a moment together with its rule. *Share* and the recipient's stage, story, image or embed all ask here.

import type { SessionView } from '../../base/engine/engine.ts';
import { beginsWithSteps } from '../../base/engine/scenario.ts';
import { rendered } from '../../base/translations/phrase.ts';
import { captionText, type Styled, vocabularyOf } from '../../diagrams/appearance.ts';
import { type FoundRule, ruleAt, ruleOfPointer } from '../../diagrams/trace-queries/rule-at.ts';
import {
  POINTED_SUBJECTS,
  type RulePointer,
  type ToldSentence,
} from '../../diagrams/trace-queries/rules/pointers.ts';
import { withAside } from '../../run/explain/caption.ts';
import { outcome } from '../../run/explain/outcome.ts';
import { leaderOf } from '../../run/explain/quorum.ts';
import { ruleBehind } from '../../run/explain/rule-behind.ts';
import type { RuleFact } from '../../run/explain/rule-fact.ts';
import { sayLines } from '../../run/explain/say-lines.ts';
import { type Format, TIME } from '../scene/formats.ts';
import { readAt } from './analysis-reader.ts';
import { stageFrame } from './frames.ts';
import { worded } from './sentence.ts';
import { isOwnRun, type State } from './state.ts';
import { STOPS } from './stops/load.ts';
import type { ViewModel } from './view-model.ts';

/** Who reads a sentence. */
export interface Audience {
  /** Their language, and their names for the servers. */
  readonly ui: Styled;
  /** The built-in scenario that they have opened, as long as it is unchanged. */
  readonly builtIn?: string | null;
  /** The violation that they have closed. */
  readonly dismissed?: number | null;
}

export const audienceOf = ({ ui, undoable }: ViewModel, { preset, scene }: State): Audience => ({
  ui,
  builtIn: isOwnRun(undoable) ? null : preset,
  dismissed: scene.dismissedViolation,
});

export interface ExplainedMoment {
  readonly sentence: string;
  readonly rule: FoundRule | null;
}

/** `null` until `STOPS` has loaded. The run must be known until `atUs`. */
export function toldAt(session: SessionView, atUs: number, audience: Audience): ExplainedMoment | null {
  const { ui, builtIn = null, dismissed = null } = audience;
  const moments = STOPS.value;
  if (!moments) return null;
  return readAt(session, { atUs }, () => {
    const said: ToldSentence = moments.pausedSentence(session, ui, builtIn, dismissed);
    const sentence = withAside(worded(said, stageFrame(session, null), ui));
    if (said.kind !== 'caption') return { sentence, rule: ruleAt(session, said, atUs) };
    const previous = sayLines(session.scenario()).findLast((line) => line.atUs < (said.atUs ?? atUs));
    return { sentence, rule: ruleOfCaption(session, said, { afterUs: previous?.atUs ?? -1, atUs }, ui) };
  });
}

/**
 * The rule behind an author's caption that is shown at `atUs`. It stands for what has happened since `afterUs`. While timers run, nothing says what it
 * is about. Then it gets the rule of the last event, and only if it names a server or a write that this rule names too.
 */
export function ruleOfCaption(
  session: SessionView,
  caption: ToldSentence,
  { afterUs, atUs }: { readonly afterUs: number; readonly atUs: number },
  ui: Styled,
): FoundRule | null {
  const scenario = session.scenario();
  if (beginsWithSteps(scenario) || atUs > (scenario.fork?.atUs ?? Infinity))
    return ruleAt(session, { ...caption, kind: 'caption' }, atUs);
  return readAt(session, { atUs }, () => {
    const frame = stageFrame(session, null);
    const step = STOPS.value?.lastUncaptionedStep(session);
    const candidates = [
      step && step.atUs > afterUs ? ruleAt(session, step, atUs) : null,
      ruleAt(session, { ...outcome(frame), kind: 'outcome' }, atUs),
    ];
    // No event tells that a leader does not commit an entry of an earlier term, so the narrator has no sentence about it.
    const leader = leaderOf(frame);
    if (leader) {
      const pointer: RulePointer = { about: 'open-entry', atUs, server: leader.id, entry: leader.lastIndex };
      const fact = ruleOfPointer(session, pointer);
      if (fact?.kind === 'old-term') candidates.push({ fact, pointer });
    }
    return candidates.find((found) => found && sharesName(captionText(ui, caption), found.fact, ui)) ?? null;
  });
}

function sharesName(text: string, fact: RuleFact, ui: Styled): boolean {
  const subjects = ['entry' in fact ? fact.entry.name : '', ruleBehind(fact).clause];
  const words = new Set(text.split(/[\s,.:;’'()，。：、（）]+/));
  return rendered(subjects, vocabularyOf(ui), true).some(
    (run) => (run.value?.type === 'server' || run.value?.type === 'command') && words.has(run.text),
  );
}

/** The value of the field `rule`. `null` says that the caption has no rule. */
export const RULE_POINTER: Format<RulePointer | null> = {
  expected: '“none”, or an event such as “commit 412.5ms entry 3”',
  read(text) {
    if (text.trim() === 'none') return null;
    const [, word, time = '', server, entry, op] =
      /^(\S+) (\S+)(?: (S\d{1,3}))?(?: entry (\d{1,9}))?(?: op (\d{1,9}))?$/.exec(text.trim()) ?? [];
    const [about, atUs] = [POINTED_SUBJECTS.find((one) => one === word), TIME.read(time)];
    if (!about || atUs === undefined) return undefined;
    return {
      about,
      atUs,
      ...(server && { server }),
      ...(entry && { entry: Number(entry) }),
      ...(op && { op: Number(op) }),
    };
  },
  write(pointer) {
    if (pointer === null) return 'none';
    const { about, atUs, server, entry, op } = pointer;
    const words = [about, TIME.write(atUs)];
    if (server) words.push(server);
    if (entry !== undefined) words.push(`entry ${entry}`);
    if (op !== undefined) words.push(`op ${op}`);
    return words.join(' ');
  },
};
