// Finds the entries that leaders have overwritten since the last command. The stage shows them until the next one.

import type { Session } from '../../base/engine/engine.ts';
import { isWithoutEffect } from '../../base/engine/scenario.ts';
import type { RemovedEntry } from '../../diagrams/spotlight.ts';
import type { Frame, Scenario } from '../../generated/engine.ts';
import { entriesRemovedAt } from '../../run/explain/placed-entries.ts';

export class OverwrittenEntries {
  #key = '';
  #entries: readonly RemovedEntry[] = [];

  /** What each server has removed last. `revision` changes with the scenario. */
  at(session: Session, frame: Frame, { script }: Scenario, revision: number): readonly RemovedEntry[] {
    let commandUs = -1;
    for (const { atUs, command } of script)
      if (atUs <= frame.atUs && !isWithoutEffect(command) && command.type !== 'steer')
        commandUs = Math.max(commandUs, atUs);
    // Overwriting changes the term of a log's last entry, so there is nothing new to find while those terms stay.
    const key = [revision, frame.branch, commandUs, ...frame.servers.map(({ lastTerm }) => lastTerm)].join();
    if (key !== this.#key) this.#entries = removedAfter(commandUs, session, frame);
    this.#key = key;
    return this.#entries;
  }
}

function removedAfter(afterUs: number, session: Session, frame: Frame): RemovedEntry[] {
  const latest = new Map<string, number>();
  for (const { kind, server, seq, atUs } of session.lanes(Math.max(0, afterUs), frame.atUs + 1).marks)
    if (kind === 'truncated' && server && atUs > afterUs && seq < frame.seq) latest.set(server, seq);
  return [...latest].flatMap(([server, seq]) => {
    const event = session.events(seq, 1)[0]?.event;
    if (event?.type !== 'Noted' || event.note.type !== 'Truncated') return [];
    const { from, through } = event.note;
    return entriesRemovedAt(session, seq, event.server, from, through).map((entry) => ({ ...entry, server }));
  });
}
