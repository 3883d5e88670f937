// Turns a run that does harm into a few pictures with one sentence each.

import type { Engine, Session } from '../engine/engine.ts';
import { TraceReader } from '../engine/trace-reader.ts';
import { headline } from '../explain/harm.ts';
import { Cluster } from '../explain/steps/cluster.ts';
import { type Step, type StepKind, StoryTeller } from '../explain/steps.ts';
import { highlightOf } from '../explain/violation-highlight.ts';
import { type Highlight, NO_HIGHLIGHT } from '../explain/violations.ts';
import type { Frame, ViolationFrame } from '../generated/engine.ts';
import type { FoundRun } from '../generated/search.ts';

/** One picture of the storyboard. */
export interface Panel {
  /** The event that the picture shows. */
  readonly seq: number;
  readonly frame: Frame;
  readonly text: string;
  readonly aside: string | null;
  readonly highlight: Highlight;
  /** Whether this is the moment of the harm. */
  readonly isHarm: boolean;
}

/** The most pictures of a storyboard. */
const MOST_PANELS = 8;
/** With fewer pictures than this, less important steps are shown too. */
const FEWEST_PANELS = 4;
/** How much real time one call of the engine may take. All runs found are much shorter. */
const BUDGET_MS = 2_000;
/** The log entries that a small picture needs to know. */
export const LOG_ENTRIES = 8;
/** Steps of at least this weight are always shown if there is room. */
const TURNING_POINT = 4;
/** How often a storyboard says the same about other servers, terms or values. */
const MOST_REPETITIONS = 3;

/** How much each kind of step matters to the harm. A step that a command causes counts as a turning point. */
export const WEIGHTS: Readonly<Record<StepKind, number>> = {
  elected: 5,
  violation: 5,
  committed: 4,
  answered: 3,
  incident: 3,
  requested: 3,
  steppedDown: 2,
  refused: 2,
  timeout: 2,
  appended: 1,
  votesGranted: 1,
  learned: 1,
  written: 1,
  caption: 1,
  start: 0,
  outcome: 0,
  votesRequested: 0,
  heartbeats: 0,
};

/** The pictures of a run that does harm, at most `most`. */
export function tellRun(engine: Pick<Engine, 'open'>, run: FoundRun, most = MOST_PANELS): readonly Panel[] {
  const session = engine.open(run.text);
  try {
    return panelsOf(session, storyOf(session), run, most);
  } finally {
    session.free();
  }
}

/** Simulates the whole run and tells its steps. */
export function storyOf(session: Session): readonly Step[] {
  const endUs = session.playTo(Number.MAX_SAFE_INTEGER, BUDGET_MS, Number.MAX_SAFE_INTEGER);
  const story = new StoryTeller(session);
  story.readOn(endUs);
  return story.steps;
}

export function panelsOf(
  session: Session,
  steps: readonly Step[],
  run: FoundRun,
  most = MOST_PANELS,
): readonly Panel[] {
  session.toEnd();
  const end = session.frame(1, LOG_ENTRIES);
  const violation = end.violations.find(({ property }) => property === run.property);
  const harmUs = violation?.atUs ?? end.atUs;
  const all = [...steps, ...(violation ? commitsBefore(violation, steps, session) : [])];
  const panels = panelsBefore(session, all, harmUs, most - 1);
  const last = steps.find(({ atUs }) => atUs === harmUs);
  return [...panels, violation ? violationPanel(session, violation, last, run) : harmPanel(end, run)];
}

/** The pictures of the steps before this time that matter most. */
export function panelsBefore(
  session: Session,
  steps: readonly Step[],
  untilUs: number,
  most: number,
): readonly Panel[] {
  const before = steps.filter(({ atUs }) => atUs < untilUs).sort((a, b) => a.seq - b.seq);
  return chosen(before, session, most).map((step) => stepPanel(session, step));
}

/** The commits that the violation is about and that the story of the run leaves out. */
function commitsBefore({ seq }: ViolationFrame, steps: readonly Step[], session: Session): readonly Step[] {
  const involved = new Set(session.violationContext(seq).events);
  return untoldCommits(steps, session).filter((step) => involved.has(step.seq));
}

const TELLS_COMMIT: ReadonlySet<StepKind> = new Set(['committed', 'violation']);

/** The commits that the story of a run leaves out, because no client asked for these entries. */
export function untoldCommits(steps: readonly Step[], session: Session): readonly Step[] {
  const told = new Set(steps.filter(({ kind }) => TELLS_COMMIT.has(kind)).map(({ atUs }) => atUs));
  const cluster = new Cluster();
  return session.events(0, session.eventCount()).flatMap((traceEvent) => {
    cluster.apply(traceEvent);
    const { seq, atUs, event } = traceEvent;
    if (event.type !== 'Committed' || told.has(atUs)) return [];
    const { name, log } = cluster.server(event.server);
    const entry = log[event.through];
    const text = entry ? `${name} commits ${entry.text} of term ${entry.term}.` : `${name} commits an entry.`;
    return [{ seq, atUs, untilUs: atUs, kind: 'committed' as const, text, aside: null }];
  });
}

/** At most `most` steps to show, in their order: those that matter most, and of equal ones the latest. */
function chosen(steps: readonly Step[], session: Session, most: number): readonly Step[] {
  const told = new Map<string, number>();
  const weighed = steps.map((step, at) => {
    const what = step.text.replace(/\b[A-Za-z]?\d+\b/g, '');
    const times = (told.get(what) ?? 0) + 1;
    told.set(what, times);
    return { step, at, weight: times > MOST_REPETITIONS ? 0 : weightOf(step, session) };
  });
  return weighed
    .sort((a, b) => b.weight - a.weight || b.at - a.at)
    .filter(({ weight }, i) => weight >= TURNING_POINT || (weight > 0 && i < FEWEST_PANELS - 1))
    .slice(0, most)
    .sort((a, b) => a.at - b.at)
    .map(({ step }) => step);
}

/** What a command does matters as much as an election, and so does a read. */
function weightOf(step: Step, session: Session): number {
  const { kind, text } = step;
  const isRead = kind === 'requested' && text.includes(' to read ');
  return isCommand(step, session) || isRead ? TURNING_POINT + 1 : WEIGHTS[kind];
}

/** Whether a command of the scenario is the cause of this incident. */
export const isCommand = ({ kind, seq }: Step, session: Session): boolean =>
  kind === 'incident' && session.events(seq, 1)[0]?.cause === null;

/** The picture of a step. If the step only names a violation, the sentence says what happened. */
function stepPanel(session: Session, { seq, atUs, kind, text, aside }: Step): Panel {
  const frame = frameAt(session, atUs);
  const violation = kind === 'violation' && isVerdict(text) ? frame.violations.at(-1) : undefined;
  const isVisible = aside === LEADS; // the picture shows who leads
  const told =
    violation === undefined
      ? { text, aside: isVisible ? null : aside }
      : { text: sentenceOf(violation), aside: [aside, text].filter(Boolean).join(' ') };
  return { seq, frame, ...told, highlight: NO_HIGHLIGHT, isHarm: false };
}

const LEADS = 'It is the leader now.';

export const VERDICT = 'This violates';
const isVerdict = (text: string): boolean => text.startsWith(VERDICT);

/** What the engine says about a violation, without the name of the property. */
const sentenceOf = ({ text }: ViolationFrame): string => text.slice(text.indexOf(': ') + 2);

/** The last picture: what happens at this moment, and why it is a violation. */
function violationPanel(
  session: Session,
  violation: ViolationFrame,
  step: Step | undefined,
  run: FoundRun,
): Panel {
  return {
    seq: violation.seq,
    frame: frameAt(session, violation.atUs),
    // Harm to progress takes ten seconds. What happens at their end is not the cause.
    text:
      step === undefined || isVerdict(step.text) || run.property === 'Progress'
        ? `${headline(run)}.`
        : step.text,
    aside: sentenceOf(violation),
    highlight: highlightOf(session.violationContext(violation.seq), new TraceReader(session)),
    isHarm: true,
  };
}

/** The last picture of a run in which something never happens. */
const harmPanel = (frame: Frame, { harm }: FoundRun): Panel => ({
  seq: frame.seq - 1,
  frame,
  text: harm.startsWith('clients')
    ? 'Clients have asked for ten seconds. Nobody answers.'
    : 'The chosen server never becomes leader.',
  aside: null,
  highlight: NO_HIGHLIGHT,
  isHarm: true,
});

export function frameAt(session: Session, atUs: number): Frame {
  session.seek(atUs);
  return session.frame(1, LOG_ENTRIES);
}
