// Turns a run that does harm into a few pictures with one sentence each.

import type { Engine, Session } from '../../base/engine/engine.ts';
import { TraceReader } from '../../base/engine/trace-reader.ts';
import type { Frame, ViolationFrame } from '../../generated/engine.ts';
import type { FoundRun } from '../../generated/search.ts';
import { serverName } from '../../run/explain/format.ts';
import { headline } from '../../run/explain/harm.ts';
import { entriesAt } from '../../run/explain/placed-entries.ts';
import { type NarrationStep, Narrator, type StepKind } from '../../run/explain/steps.ts';
import { highlightOf } from '../../run/explain/violation-highlight.ts';
import { type Highlight, NO_HIGHLIGHT, withSpaces } from '../../run/explain/violations.ts';
import { tellCommands } from './commands.ts';
import { miscounted } from './messages.ts';

/** One picture of the storyboard. */
export interface StoryboardPanel {
  /** The event that the picture shows. */
  readonly seq: number;
  readonly frame: Frame;
  readonly text: string;
  readonly aside: string | null;
  readonly highlight: Highlight;
  /** Whether a property is violated in this picture. */
  readonly isViolation?: boolean;
  /** Whether it shows a command of the scenario, rather than what follows from it. */
  readonly isCommand?: boolean;
  /** Whether this is the moment of the harm. */
  readonly isHarm: boolean;
}

/** The event at which a user's program first departs from Raft. */
interface WrongEvent {
  readonly seq: number;
  readonly atUs: number;
  readonly server: number;
}

export interface Storyboard {
  /** The run that it tells. */
  readonly text: string;
  readonly panels: readonly StoryboardPanel[];
  /** For each picture, the event that it shows and its causes, the latest first. */
  readonly events: readonly (readonly number[])[];
  /** The picture that is chosen at first: that of the wrong step, or else the last one. */
  readonly first: number;
}

/** The most pictures of a storyboard, besides those of its commands. */
const MOST_PANELS = 8;
/** With fewer pictures than this, less important steps are shown too. */
const FEWEST_PANELS = 4;
/** How much real time one call of the engine may take. All runs found are much shorter. */
const BUDGET_MS = 2_000;
/** The log entries that a small picture needs to know. */
export const LOG_ENTRIES = 8;
/** Steps of at least this weight are always shown if there is room. */
const TURNING_POINT = 4;
/** The weight of a step that a later picture refers to, which is above all others. */
const CITED = 6;
/** How often a storyboard says the same about other servers, terms or values. */
const MOST_REPETITIONS = 3;
/** An event has at most this many causes between it and the call that led to it: messages wait for the disk. */
const MOST_CAUSES = 8;

/** How much each kind of step matters to the harm. A step that a command causes counts as a turning point. */
export const WEIGHTS: Readonly<Record<StepKind, number>> = {
  elected: 5,
  result: 5,
  stopped: 5,
  violation: 5,
  violating: 5,
  readRequested: 5,
  committed: 4,
  answered: 3,
  gaveUp: 3,
  incident: 3,
  requested: 3,
  stalemate: 3,
  steppedDown: 2,
  refused: 2,
  timeout: 2,
  appended: 1,
  votesGranted: 1,
  learned: 1,
  written: 1,
  caption: 1,
  lost: 0,
  start: 0,
  opening: 0,
  running: 0,
  waiting: 0,
  outcome: 0,
  votesRequested: 0,
  heartbeats: 0,
};

/** The pictures up to the violation, one of them with the wrong step. Without a violation they end with that step. */
export function tellRun(
  engine: Pick<Engine, 'open'>,
  run: FoundRun,
  most: number,
  step: WrongEvent | null,
): Storyboard {
  const session = engine.open(run.text);
  try {
    const narration = narrationOf(session);
    const others = narration.filter(({ atUs }) => atUs !== step?.atUs);
    const room = most - (step === null ? 0 : 1);
    const told =
      run.property === null && step !== null
        ? panelsBefore(session, narration, step.atUs, room)
        : panelsOf(session, others, run, room);
    const panels = step === null ? told : withWrongStep(told, step, session);
    const first = step === null ? panels.length - 1 : panels.findIndex(({ seq }) => seq === step.seq);
    return { text: run.text, panels, events: panels.map(({ seq }) => withCauses(session, seq)), first };
  } finally {
    session.free();
  }
}

/** The pictures of a counterexample, with its commands. */
export function tellCounterexample(engine: Pick<Engine, 'open'>, run: FoundRun): readonly StoryboardPanel[] {
  const session = engine.open(run.text);
  try {
    return panelsWithCommands(engine, session, narrationOf(session), run);
  } finally {
    session.free();
  }
}

/** A violation in the same moment needs no picture of its own. */
function withWrongStep(
  panels: readonly StoryboardPanel[],
  { seq, atUs, server }: WrongEvent,
  session: Session,
): readonly StoryboardPanel[] {
  const same = panels.find(({ frame }) => frame.atUs === atUs);
  const highlight = same?.highlight ?? { ...NO_HIGHLIGHT, names: new Set([`S${server}`]) };
  const text = `S${server} takes the first wrong step.`;
  const wrong = { seq, frame: frameAt(session, atUs), text, aside: null, highlight, isHarm: true };
  return [...panels.filter((panel) => panel !== same), wrong].sort((a, b) => a.seq - b.seq);
}

/** An event and its causes, the latest first. */
function withCauses(session: Session, seq: number): readonly number[] {
  const found: number[] = [];
  for (let at: number | null = seq; at !== null && found.length < MOST_CAUSES;) {
    found.push(at);
    at = session.events(at, 1)[0]?.cause ?? null;
  }
  return found;
}

/** Simulates the whole run and tells its steps. */
export function narrationOf(session: Session): readonly NarrationStep[] {
  const endUs = session.playTo(Number.MAX_SAFE_INTEGER, BUDGET_MS, Number.MAX_SAFE_INTEGER);
  const narration = new Narrator(session);
  narration.readOn(endUs);
  return narration.steps;
}

/** The pictures of a run that was shrunk. The harm needs each of its commands, so each has a picture. */
export function panelsWithCommands(
  engine: Pick<Engine, 'open'>,
  session: Session,
  steps: readonly NarrationStep[],
  run: FoundRun,
): readonly StoryboardPanel[] {
  const commands = commandPanels(engine, session);
  const timesUs = commands.map(({ frame }) => frame.atUs);
  // At the time of a command, the narration would repeat it. Only a violation is news.
  const effects = steps.flatMap((step): NarrationStep | [] => {
    if (!timesUs.includes(step.atUs)) return step;
    return isViolation(step) ? { ...step, kind: 'violation', text: '', aside: null } : [];
  });
  const panels = panelsOf(session, effects, run, MOST_PANELS);
  const harm = panels.at(-1) as StoryboardPanel;
  const messages = miscounted(session, harm.seq).map((step) => stepPanel(session, step));
  const others = panels.filter(({ seq }) => seq !== messages[0]?.seq); // the narration may have told that vote
  // The sort is stable, so causes precede their effects.
  return [...commands, ...messages, ...others]
    .filter(({ frame }) => frame.atUs <= harm.frame.atUs)
    .sort((a, b) => a.frame.atUs - b.frame.atUs);
}

export const commandPanels = (engine: Pick<Engine, 'open'>, session: Session): StoryboardPanel[] =>
  tellCommands(engine, session, frameAt).map(({ text, frame }) => ({
    seq: frame.seq - 1,
    frame,
    text,
    aside: null,
    highlight: NO_HIGHLIGHT,
    isCommand: true,
    isHarm: false,
  }));

const isViolation = ({ kind }: NarrationStep): boolean => kind === 'violation' || kind === 'violating';

function panelsOf(
  session: Session,
  steps: readonly NarrationStep[],
  run: FoundRun,
  most: number,
): readonly StoryboardPanel[] {
  session.toEnd();
  const end = session.frame(1, LOG_ENTRIES);
  const violation = end.violations.find(({ property }) => property === run.property);
  const harmUs = violation?.atUs ?? end.atUs;
  const all = [...steps, ...(violation ? commitsBefore(violation, steps, session) : [])];
  const cited = end.violations
    .filter(({ atUs }) => atUs <= harmUs)
    .flatMap((one) => firstVote(one, all, session));
  if (violation) cited.push(...citedBy(violation, all, session));
  const panels = panelsBefore(session, all, harmUs, most - 1, cited);
  const last = steps.find(({ atUs }) => atUs === harmUs);
  return [...panels, violation ? violationPanel(session, violation, last, run) : harmPanel(end, run)];
}

/** The pictures of the steps before this time that matter most. */
function panelsBefore(
  session: Session,
  steps: readonly NarrationStep[],
  untilUs: number,
  most: number,
  cited: readonly NarrationStep[] = [],
): readonly StoryboardPanel[] {
  const before = steps.filter(({ atUs }) => atUs < untilUs).sort((a, b) => a.seq - b.seq);
  return chosen(before, session, most, cited).map((step) => stepPanel(session, step));
}

/** The elections and commits that the sentence about a violation refers to. */
function citedBy(
  { seq }: ViolationFrame,
  steps: readonly NarrationStep[],
  session: Session,
): NarrationStep[] {
  const timesUs = session.violationContext(seq).events.map((one) => session.events(one, 1)[0]?.atUs);
  return steps.filter(
    ({ kind, atUs }) => (kind === 'elected' || kind === 'committed') && timesUs.includes(atUs),
  );
}

/** The first of a server's two votes in one term. The violation's events lack it if it never reached the disk. */
function firstVote(
  { property, seq, atUs }: ViolationFrame,
  steps: readonly NarrationStep[],
  session: Session,
): NarrationStep[] {
  if (property !== 'OneVotePerTerm') return [];
  const [voter] = session.violationContext(seq).names;
  const termAt = (us: number) => frameAt(session, us).servers.find(({ id }) => id === voter)?.term;
  const vote = steps.findLast(
    (step) =>
      step.atUs < atUs &&
      step.kind === 'votesGranted' &&
      step.claims.some(({ type, names }) => type === 'votedFor' && names.some((name) => name === voter)),
  );
  return vote && termAt(vote.atUs) === termAt(atUs) ? [vote] : [];
}

/** The commits that the violation is about and that the narration of the run leaves out. */
function commitsBefore(
  { seq }: ViolationFrame,
  steps: readonly NarrationStep[],
  session: Session,
): readonly NarrationStep[] {
  const involved = new Set(session.violationContext(seq).events);
  return untoldCommits(steps, session).filter((step) => involved.has(step.seq));
}

const TELLS_COMMIT: ReadonlySet<StepKind> = new Set(['committed', 'violation', 'violating']);

/** The commits that the narration of a run leaves out, because no client asked for these entries. */
export function untoldCommits(steps: readonly NarrationStep[], session: Session): readonly NarrationStep[] {
  const told = new Set(steps.filter(({ kind }) => TELLS_COMMIT.has(kind)).map(({ atUs }) => atUs));
  return session.events(0, session.eventCount()).flatMap(({ seq, atUs, event }) => {
    if (event.type !== 'Committed' || told.has(atUs)) return [];
    const name = serverName(event.server);
    const [entry] = entriesAt(session, seq, event.server, event.through, event.through);
    const text = entry ? `${name} commits ${entry.text} of term ${entry.term}.` : `${name} commits an entry.`;
    return [{ seq, atUs, untilUs: atUs, kind: 'committed' as const, text, aside: null, claims: [] }];
  });
}

/** At most `most` steps to show, in their order: those that matter most, and of equal ones the latest. */
function chosen(
  steps: readonly NarrationStep[],
  session: Session,
  most: number,
  cited: readonly NarrationStep[],
): readonly NarrationStep[] {
  const told = new Map<string, number>();
  const weighed = steps.map((step, at) => {
    const what = `${step.kind} ${session.events(step.seq, 1)[0]?.event.type}`;
    const times = (told.get(what) ?? 0) + 1;
    told.set(what, times);
    if (cited.includes(step)) return { step, at, weight: CITED };
    return { step, at, weight: times > MOST_REPETITIONS ? 0 : weightOf(step, session) };
  });
  return weighed
    .sort((a, b) => b.weight - a.weight || b.at - a.at)
    .filter(({ weight }, i) => weight >= TURNING_POINT || (weight > 0 && i < FEWEST_PANELS - 1))
    .slice(0, most)
    .sort((a, b) => a.at - b.at)
    .map(({ step }) => step);
}

/** What a command does matters as much as an election. */
const weightOf = (step: NarrationStep, session: Session): number =>
  isCommand(step, session) ? WEIGHTS.elected : WEIGHTS[step.kind];

/** Whether a command of the scenario is the cause of this incident. */
export const isCommand = ({ kind, seq }: NarrationStep, session: Session): boolean =>
  kind === 'incident' && session.events(seq, 1)[0]?.cause === null;

/** The picture of a step. If the step only names a violation, the sentence says what happened. */
function stepPanel(session: Session, step: NarrationStep): StoryboardPanel {
  const { seq, atUs, kind, text, aside } = step;
  const frame = frameAt(session, atUs);
  const violation = kind === 'violation' ? frame.violations.at(-1) : undefined;
  const told =
    violation === undefined
      ? { text, aside }
      : {
          text: violation.evidence,
          aside: [aside, text || `This violates ${withSpaces(violation.property)}.`]
            .filter(Boolean)
            .join(' '),
        };
  return { seq, frame, ...told, highlight: NO_HIGHLIGHT, isViolation: isViolation(step), isHarm: false };
}

/** The last picture: what happens at this moment, and why it is a violation. */
function violationPanel(
  session: Session,
  violation: ViolationFrame,
  step: NarrationStep | undefined,
  run: FoundRun,
): StoryboardPanel {
  return {
    seq: violation.seq,
    frame: frameAt(session, violation.atUs),
    // Harm to progress takes ten seconds. What happens at their end is not the cause.
    text:
      step === undefined || step.kind === 'violation' || run.property === 'Progress'
        ? `${headline(run)}.`
        : step.text,
    aside: violation.evidence,
    highlight: highlightOf(session.violationContext(violation.seq), new TraceReader(session)),
    isHarm: true,
  };
}

/** What never happens in a run, where that needs more words than its headline. */
const NEVER_HAPPENS: Readonly<Partial<Record<NonNullable<FoundRun['harm']>, string>>> = {
  noService: 'Clients have had no reply for ten seconds.',
  noHandover: 'The chosen server never becomes leader.',
};

/** The last picture of a run in which something never happens. */
const harmPanel = (frame: Frame, run: FoundRun): StoryboardPanel => ({
  seq: frame.seq - 1,
  frame,
  text: (run.harm && NEVER_HAPPENS[run.harm]) ?? `${headline(run)}.`,
  aside: null,
  highlight: NO_HIGHLIGHT,
  isHarm: true,
});

export function frameAt(session: Session, atUs: number): Frame {
  session.seek(atUs);
  return session.frame(1, LOG_ENTRIES);
}
