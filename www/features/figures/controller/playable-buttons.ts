// The buttons of a `playable` figure. They do what the main controls of the stage do.

import { commandText, type Session } from '../../../base/engine/engine.ts';
import type { Sliced } from '../../../base/engine/sliced.ts';
import { labelOf, nameOf } from '../../../diagrams/appearance.ts';
import type { Command } from '../../../generated/engine.ts';
import { isPartitioned } from '../../../run/explain/quorum.ts';
import { fault } from '../../../run/scenario/commands.ts';
import { serverFor, writeSettings } from '../../../run/scenario/direct-write.ts';
import { mainServer, splitCommand, writeCommand } from '../../../run/scenario/instructive.ts';
import { surveyInSlices } from '../../../stage/state/run-survey.ts';
import type { FigurePlan } from '../state/plan.ts';
import type { OfferedButton } from '../state/state.ts';

/** Enough entries of each log to find the next value to write. */
const ENTRIES = 9;

function button(label: string, shortLabel: string, commands: readonly Command[]): OfferedButton {
  const lines = commands.length > 0 ? commands.map((one) => commandText(one)).join('\n') : null;
  return { label, shortLabel, lines, isShown: true, isChosen: null };
}

export class PlayableButtons {
  /** They only give commands. */
  readonly all = [];

  *offered(session: Session, plan: FigurePlan): Sliced<OfferedButton[]> {
    const frame = session.frame(1, ENTRIES, true);
    const main = mainServer(frame)?.id;
    const down = frame.servers.filter(({ up, removed }) => !up && !removed).map(({ id }) => id);
    const write = writeCommand(frame);
    const writes = write.commands.map((one) =>
      one.type === 'operation' ? { ...one, via: one.via ?? serverFor(one.client, frame) } : one,
    );
    const isOnEachSide = writes.filter(({ type }) => type === 'operation').length > 1;
    const anyWrite = labelOf(plan, 'Write #', '').trim(); // the label “Write” is that of a setting
    const [crash, restart] = [labelOf(plan, 'Crash'), labelOf(plan, 'Restart')];
    const network = labelOf(plan, isPartitioned(frame) ? 'Heal' : 'Split');
    const writeButton = button(
      isOnEachSide ? anyWrite : labelOf(plan, 'Write #', write.what),
      anyWrite,
      main ? [...writeSettings(frame, session.scenario()), ...writes] : [],
    );
    return [
      { ...writeButton, isWrite: true },
      button(
        main ? labelOf(plan, 'Crash #', nameOf(plan, main)) : crash,
        crash,
        main ? [fault('crash', [main])] : [],
      ),
      button(
        down.length === 1 ? labelOf(plan, 'Restart #', nameOf(plan, down.join())) : restart,
        restart,
        down.length > 0 ? [fault('restart', down)] : [],
      ),
      button(network, network, isPartitioned(frame) ? [{ type: 'heal' }] : splitCommand(frame)),
    ];
  }

  /** When the consequences of the reader's commands are over. */
  *settledUs(session: Session, lastUs: number): Sliced<number> {
    return (yield* surveyInSlices(session.text(), lastUs)).settledUs;
  }
}
