// The buttons of a figure: checks what the author wrote, and says which of them can be pressed at the playhead.

import { parseCommands, parseScenario, type Session } from '../../../base/engine/engine.ts';
import { outlineOf, partOf, splitStatements, type TextRange } from '../../../base/engine/outline.ts';
import { hasSteps } from '../../../base/engine/scenario.ts';
import { type Sliced, seekInSlices } from '../../../base/engine/sliced.ts';
import type { Frame } from '../../../generated/engine.ts';
import { type ParsedCondition, parseCondition } from '../../../run/conditions/conditions.ts';
import { PLACEHOLDERS, withNames } from '../../../run/conditions/placeholders.ts';
import { Since } from '../../../run/conditions/since.ts';
import type { ServerNames } from '../../../run/scenario/server-names.ts';
import type { SystemPreset } from '../../../run/scenario/system-presets.ts';
import { FIELDS } from '../../../stage/scene/fields.ts';
import type { FigureButton } from '../../../stage/scene/figure-formats.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import { baseOfCases } from '../state/cases.ts';
import { FieldError } from '../state/field-error.ts';
import { casesOf, timeInCase } from '../state/forms.ts';
import { changesStart, keepsMoment } from '../state/outline.ts';
import type { FigurePlan } from '../state/plan.ts';
import type { OfferedButton } from '../state/state.ts';
import {
  isInForce,
  presetNamed,
  readVariation,
  type Variation,
  variedText,
  withReadersSteps,
} from '../state/variation.ts';

interface ParsedButton {
  readonly label: string;
  readonly lines: string;
  readonly when: ParsedCondition | null;
  /** Without `rerun` and `cases`, a preset starts another run. */
  readonly preset: SystemPreset | null;
  /** With them, this is what the button changes from the start. */
  readonly variation: Variation | null;
  readonly reseeds: boolean;
  /** The part of the author's run that `play 1s..2s` plays. */
  readonly clip: Scene['clip'];
  /** Whether a command has `leader` in place of a server. */
  readonly namesLeader: boolean;
}

/** How many entries of each log a condition can see. */
const ENTRIES = 64;
/** Reading this many events takes a few milliseconds. */
const EVENTS_PER_STEP = 1024;

/** The first such word in some commands that is neither the start of a command nor in a quotation. */
const argumentNamed = (word: string, commands: string): TextRange | undefined =>
  outlineOf(commands)
    .statements.flatMap(({ words }) => words.slice(1))
    .find((one) => partOf(commands, one) === word);

/** The commands of a button, and the condition that follows `when`. */
function splitAtWhen(action: string): [commands: string, condition?: string] {
  const when = argumentNamed('when', action);
  return when ? [action.slice(0, when.from).trim(), action.slice(when.to).trim()] : [action.trim()];
}

export class Buttons {
  readonly all: readonly ParsedButton[];
  readonly #start: Frame;
  readonly #names: ServerNames;
  /** The events from the figure's start to `seq`, for conditions such as `new-leader`. */
  #read: { session: Session; seq: number; since: Since } | null = null;

  /** Throws a `FieldError`. */
  constructor(scene: Scene, presets: readonly SystemPreset[], session: Session) {
    this.#start = session.frame(1, ENTRIES, true);
    this.#names = session.scenario().names;
    this.all = (scene.buttons ?? []).map((button) => {
      try {
        const parsed = this.#parse(button, scene, presets, session);
        return { ...parsed, namesLeader: argumentNamed('leader', parsed.lines) !== undefined };
      } catch (thrown) {
        throw new FieldError(FIELDS.figure.buttons, `In “${button.label}”: ${(thrown as Error).message}`);
      }
    });
  }

  #parse(
    { label, action }: FigureButton,
    scene: Scene,
    presets: readonly SystemPreset[],
    session: Session,
  ): Omit<ParsedButton, 'namesLeader'> {
    const start = this.#start;
    const [command = '', condition] = splitAtWhen(action);
    const when = condition === undefined ? null : parseCondition(condition, this.#names);
    when?.holds({ session, frame: start, start, since: new Since(start) }); // the engine checks its part only now
    const lines = splitStatements(command).join('\n');
    const plain = { label, lines, when, preset: null, variation: null, reseeds: false, clip: null };
    if (command === 'reseed') return { ...plain, reseeds: true };
    if (lines.split('\n').includes('reseed'))
      throw new Error('“reseed” must be the only command of its button.');
    if (command.startsWith('play ')) {
      const clip = FIELDS.figure.clip.format.read(command.slice('play '.length));
      if (!clip) throw new Error('“play” takes a range of time, such as 300ms..600ms.');
      return { ...plain, clip };
    }
    const name = /^preset (.+)/.exec(command)?.[1];
    if (name === undefined ? scene.rerun && changesStart({ label, action: command }) : keepsMoment(scene)) {
      const variation = readVariation(command, session.text(), presets);
      parseScenario(variedText(session.text(), [variation]));
      return { ...plain, variation };
    }
    if (name !== undefined) return { ...plain, preset: presetNamed(name, presets) };
    // Who will lead or be down is not known yet, so any server stands in.
    const example = withNames(lines.replace(/\b(LEADER|DEPOSED|DOWN)\b/g, 'FOLLOWER'), start, this.#names);
    const text = baseOfCases(session.text(), scene, presets);
    if (example !== null && hasSteps(parseScenario(text))) withReadersSteps(text, example.split('\n'));
    else if (example !== null) parseCommands(session.text(), example.replace(/^\s*\+\S+/gm, ''));
    // Each case has its own leader, which the engine finds.
    return scene.cases || session.scenario().cases
      ? { ...plain, lines: lines.replace(/\bLEADER\b/g, 'leader') }
      : plain;
  }

  /** With cases, conditions and the other words in capitals go by the first one. */
  *offered(base: Session, { form }: FigurePlan, chosen?: SystemPreset['settings']): Sliced<OfferedButton[]> {
    const cases = casesOf(form);
    const sessions = cases.length > 0 ? cases.map(({ session }) => session) : [base];
    for (const [i, one] of cases.entries())
      yield* seekInSlices(one.session, timeInCase(form, i, base.atUs()));
    const [session = base] = sessions;
    const needsEvents = this.all.some(({ when }) => when?.needsEvents);
    const since = needsEvents ? yield* this.#since(session) : new Since(this.#start);
    const frame = session.frame(1, this.all.some(({ when }) => when?.needsLogs) ? ENTRIES : 0, true);
    return this.all.map(({ label, lines, namesLeader, when, preset, variation }) => {
      const lacksLeader = namesLeader && !variation && !sessions.some((one) => one.hasLeader());
      // `restart DOWN; heal` must still heal while all servers are up.
      const needed = frame.servers.every(({ up }) => up) ? lines.replace(/^\S+ DOWN$/gm, '').trim() : lines;
      return {
        label: withNames(label, frame) ?? label.replace(PLACEHOLDERS, (word) => word.toLowerCase()),
        isShown: when?.holds({ session, frame, start: this.#start, since }) ?? true,
        lines: lacksLeader || needed === '' ? null : withNames(needed, frame, this.#names),
        isChosen: variation
          ? sessions.every((one) => isInForce([variation], one.scenario()))
          : preset && preset.settings === chosen,
      };
    });
  }

  *#since(session: Session): Sliced<Since> {
    const seq = Math.max(session.seq(), this.#start.seq);
    if (this.#read?.session !== session || seq < this.#read.seq)
      this.#read = { session, seq: this.#start.seq, since: new Since(this.#start) };
    const read = this.#read;
    while (read.seq < seq) {
      const count = Math.min(seq - read.seq, EVENTS_PER_STEP);
      for (const event of session.events(read.seq, count)) read.since.add(event);
      read.seq += count;
      if (read.seq < seq) yield read.seq / seq;
    }
    return read.since;
  }
}
