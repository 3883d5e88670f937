// Tells two-phase commit: the request for votes, the votes, the decision, and servers that wait for it.

import type { Phrase } from '../../../base/translations/phrase.ts';
import type {
  TraceEvent,
  TransactionChange,
  TwoPhaseNote,
  TwoPhaseReason,
} from '../../../generated/engine.ts';
import { narrated } from '../caption.ts';
import { mentions } from '../claims.ts';
import { serverName, verb } from '../format.ts';
import { named, phraseOf, verbatim } from '../phrases.ts';
import { transactionName } from '../two-phase-messages.ts';
import { changeText } from '../two-phase-names.ts';
import { namesOf, sentence } from '../wording.ts';
import type { NarrationWriter } from './narration.ts';

export class Transactions {
  readonly #narration: NarrationWriter;
  /** What each transaction changes, by its name. */
  readonly #changes = new Map<string, TransactionChange>();

  constructor(narration: NarrationWriter) {
    this.#narration = narration;
  }

  read(traceEvent: TraceEvent): void {
    const { event, atUs } = traceEvent;
    if (event.type === 'TwoPhaseNoted') this.#note(traceEvent, serverName(event.server), event.note);
    if (event.type !== 'Sent' || event.packet.type !== 'TwoPhase') return;
    const { from, to, transaction, body } = event.packet.message;
    const name = transactionName(transaction);
    const isNew = this.#narration.isNew(`${name} ${from} ${to} ${body.type}`);
    if (isNew) this.#narration.watch(atUs, event);
    if (!isNew || body.type !== 'Vote') return;
    const key = this.#changes.get(name)?.key ?? '';
    const isYes = body.refused === null;
    this.#narration.tell(
      traceEvent,
      isYes ? 'votesGranted' : 'refused',
      [serverName(from)],
      (names) => ({
        ...sentence(
          names,
          phraseOf(
            isYes ? verb(names, '# votes yes', '# vote yes') : verb(names, '# votes no', '# vote no'),
            namesOf(names),
          ),
          isYes ? phraseOf('until the decision, # is locked', verbatim(key)) : null,
        ),
        claims: [mentions(...names)],
      }),
      { topic: `${name} ${isYes}` },
    );
  }

  #note(traceEvent: TraceEvent, server: string, note: TwoPhaseNote): void {
    const name = transactionName(note.transaction);
    if (note.type === 'Began') this.#changes.set(name, note.change);
    const change = this.#changes.get(name);
    if (change === undefined) return;
    const narration = this.#narration;
    const what = verbatim(changeText(change));
    switch (note.type) {
      case 'Began':
        narration.tell(traceEvent, 'votesRequested', [server], () =>
          sentence(
            [server],
            phraseOf('# asks every server to vote on #', named(server), what),
            phraseOf('a single no stops it'),
          ),
        );
        break;
      case 'GaveUp':
        narration.tell(traceEvent, 'refused', [server], () =>
          sentence([server], phraseOf('# aborts #', named(server), what), whyAborted(note.because)),
        );
        break;
      case 'AcknowledgementCounted':
        if (serverName(note.from) === server)
          narration.tell(traceEvent, 'committed', [server], () => ({
            ...narrated(
              phraseOf('all have voted yes, so # commits # and tells the others', named(server), what),
            ),
            actors: [server],
          }));
        break;
      case 'Blocked':
        narration.tell(
          traceEvent,
          'incident',
          [server],
          (names) => ({
            ...sentence(
              names,
              phraseOf(
                verb(
                  names,
                  '# is blocked: it has no decision on #',
                  '# are blocked: they have no decision on #',
                ),
                namesOf(names),
                what,
              ),
              phraseOf('# stays locked', verbatim(change.key)),
            ),
            claims: [mentions(...names)],
          }),
          { topic: `blocked ${name}`, once: `blocked ${name} ${server}` },
        );
        break;
      case 'ReadWaits':
        narration.tell(
          traceEvent,
          'incident',
          [server],
          () => narrated(phraseOf('a read of #1 has to wait: #1 is locked', verbatim(note.key))),
          {
            once: `${name} delays a read`,
          },
        );
        break;
    }
  }
}

function whyAborted(because: TwoPhaseReason): Phrase {
  if (because.type === 'VotedNo') return phraseOf('# has voted no', named(serverName(because.by)));
  return phraseOf(because.type === 'TimeIsUp' ? 'some votes are missing' : 'its disk has no decision');
}
