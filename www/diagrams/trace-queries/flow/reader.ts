// Reads a trace into the rows of the message flow, one event at a time. No decision looks ahead, so the rows never give away what comes
// later, and do not depend on how the reading is divided.

import type { SessionView } from '../../../base/engine/engine.ts';
import type { Link } from '../../past.ts';
import { Journal } from '../journal/journal.ts';
import { FlowMessages } from './messages.ts';
import { FlowResults } from './results.ts';
import { FlowRows } from './rows.ts';

/** The engine decodes its trace in chunks of this many events. */
const CHUNK = 512;

/** No fold reaches across one of these moves, because each has its own lines in the list of moves. */
export type MoveTimes = readonly { readonly atUs: number }[];

export class FlowReader {
  readonly rows: FlowRows;
  /** Decoding the events costs more than following them, so the journal shares this reading. */
  readonly journal: Journal;
  /** The number of the next event. */
  seq = 0;
  /** The time of the last event. */
  atUs = -1;
  readonly #source: SessionView;
  readonly #messages: FlowMessages;
  readonly #results: FlowResults;

  /** What happens before `fromUs` gets no row. */
  constructor(source: SessionView, fromUs = 0) {
    this.#source = source;
    this.rows = new FlowRows(source, fromUs);
    this.journal = new Journal(source);
    this.#results = new FlowResults(source, this.rows);
    this.#messages = new FlowMessages(source, this.rows, this.#results);
  }

  /** Makes sure that a note on this link has a row to point at. */
  showLatest(link: Link, fromSeq: number): void {
    this.#messages.showLatest(link, fromSeq);
  }

  /** Reads one chunk of the events before `endSeq`. Returns whether any are left. */
  readChunk(endSeq: number, moves: MoveTimes = []): boolean {
    const count = Math.min(endSeq - this.seq, CHUNK - (this.seq % CHUNK));
    if (count <= 0) return false;
    const events = this.#source.events(this.seq, count);
    const facts = new Map(this.#source.messages(this.seq, count).map((one) => [one.seq, one]));
    const moveAfter = (afterUs: number) => moves.find(({ atUs }) => atUs > afterUs)?.atUs ?? Infinity;
    let moveUs = moveAfter(this.atUs);
    for (const traced of events) {
      // If the run continues past its end, another event gets this number.
      if (traced.event.type === 'Ended') break;
      if (traced.atUs >= moveUs) {
        this.rows.divide();
        moveUs = moveAfter(traced.atUs);
      }
      this.journal.follow(traced);
      this.rows.follow(traced);
      this.#messages.follow(traced, facts.get(traced.seq));
      this.#results.follow(traced, this.#messages.triggerOf(traced));
      this.seq = traced.seq + 1;
      this.atUs = traced.atUs;
    }
    this.journal.settle();
    const isChunkRead = events.at(-1)?.seq === this.seq - 1;
    return isChunkRead && this.seq < endSeq;
  }
}
