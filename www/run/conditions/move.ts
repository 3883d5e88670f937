// The reader's latest command in a task, and what has become of it.

import { identityOf } from '../../base/engine/scenario.ts';
import { t } from '../../base/translations/t.ts';
import type { Command, Event, Outcome, TimedCommand, TraceEvent } from '../../generated/engine.ts';
import { serverName, verb } from '../explain/format.ts';
import { interventionText } from '../explain/interventions.ts';
import { isRead, operationLabel } from '../explain/operation.ts';
import { whyChangeRefused } from '../explain/orders.ts';
import { namesOf } from '../explain/wording.ts';
import { movePhrase } from './move-words.ts';

type OperationCommand = Extract<Command, { type: 'operation' }>;

export class ReaderMove {
  readonly command: Command;
  readonly atUs: number;
  /** The events at the instant of the command. */
  readonly #immediate: Event[] = [];
  #invoked: { readonly op: number; readonly atUs: number } | null = null;
  #returned: { readonly outcome: Outcome; readonly tookUs: number } | null = null;
  #isTransferAborted = false;

  constructor({ command, atUs }: TimedCommand) {
    this.command = command;
    this.atUs = atUs;
  }

  /** Takes the run's events in order, from the time of the command on. */
  add({ event, atUs }: TraceEvent): void {
    const { command } = this;
    if (atUs === this.atUs) this.#immediate.push(event);
    if (event.type === 'Invoked' && command.type === 'operation') {
      // The client may first have to finish other operations.
      const isSame = identityOf(event.operation) === identityOf(command.operation);
      if (isSame && `C${event.client}` === command.client) this.#invoked ??= { op: event.op, atUs };
    } else if (event.type === 'Returned' && event.op === this.#invoked?.op) {
      this.#returned = { outcome: event.outcome, tookUs: atUs - this.#invoked.atUs };
    } else if (event.type === 'Noted' && event.note.type === 'TransferAborted') {
      this.#isTransferAborted = true;
    }
  }

  /** Whether it is a client's operation that has succeeded. */
  get hasSucceeded(): boolean {
    return this.#returned?.outcome.type === 'Ok';
  }

  /** What has happened so far. */
  describe(): string {
    const { command } = this;
    if (command.type === 'operation') return this.#operationResult(command);
    return this.#failure() ?? t('You #.', movePhrase(command));
  }

  #operationResult({ client, operation }: OperationCommand): string {
    const request = isRead(operation)
      ? t("#'s read", client)
      : t("#'s `#`", client, operationLabel(operation));
    if (!this.#invoked) return t('# is still busy with an earlier request.', client);
    if (!this.#returned) return t('# has no answer yet.', request);
    const { outcome, tookUs } = this.#returned;
    if (outcome.type === 'Unknown') return t('# timed out.', request);
    if (outcome.type === 'Failed') return t('# failed.', request);
    if (!isRead(operation)) return t('# succeeded in # ms.', request, Math.round(tookUs / 1000));
    if (outcome.value === null) return t('# found no value for `#`.', client, operation.key);
    return t('# read `#`.', client, `${operation.key}=${outcome.value}`);
  }

  /** Why the command had no effect; `null` if it had one. */
  #failure(): string | null {
    const { command } = this;
    if (command.type === 'fault' && (command.fault === 'crash' || command.fault === 'restart')) {
      const { servers, fault } = command;
      const type = fault === 'crash' ? 'Crashed' : 'Restarted';
      if (this.#immediate.some((event) => event.type === type && servers.includes(serverName(event.server))))
        return null;
      if (fault === 'crash')
        return t(verb(servers, '# was already down.', '# were already down.'), namesOf(servers));
      return t(verb(servers, '# was already running.', '# were already running.'), namesOf(servers));
    }
    if (command.type !== 'transfer' && command.type !== 'change' && command.type !== 'snapshot') return null;
    const refusal = refusalOfLastOrder(this.#immediate);
    if (refusal === null && command.type === 'transfer' && this.#isTransferAborted)
      return t('# did not take over, so # gave up the transfer.', command.to, command.from);
    return refusal;
  }
}

/** While time stands still, the reader can give several orders at one instant. */
function refusalOfLastOrder(events: readonly Event[]): string | null {
  for (const event of [...events].reverse()) {
    if (event.type === 'Ordered') return null;
    if (event.type === 'OrderLost') return interventionText(event);
    if (event.type !== 'Noted') continue;
    const [server, note] = [serverName(event.server), event.note];
    if (note.type === 'ChangeRefused') return `${server} refused. ${whyChangeRefused(note.because)}`;
    if (note.type === 'TransferRefused')
      return note.because === 'notLeader'
        ? t('# refused: it was not the leader.', server)
        : t('# refused: a leader can hand over only to another voter.', server);
  }
  return null;
}
