// What the editor's buttons and a server's card ask, and the lines that the answers become.

import { settingValue } from '../../base/engine/settings.ts';
import type { Frame, ServerFrame } from '../../generated/engine.ts';
import { leaderOf } from '../../run/explain/quorum.ts';
import { WAYS, WAYS_TO_READ } from '../../run/explain/ways-to-read.ts';
import { type Chooser, candidatesFor } from '../../run/scenario/chooser.ts';
import { possibleActions } from '../../run/scenario/possible-actions.ts';
import {
  allMessagesLine,
  clause,
  freeValue,
  getLine,
  putLine,
  replicateLine,
} from '../../run/scenario/step-lines.ts';
import type { Reading } from './reading.ts';

/** A finished line, or the next question. */
export type Reply = string | StepPrompt | null;

/** If only one server can be chosen, that click answers it. */
export interface StepPrompt extends Chooser {
  readonly chosen?: readonly string[];
  readonly field?: { readonly label: string; readonly value: string; readonly isLong?: boolean };
  /** The buttons that answer it while nothing is chosen. Enter presses the first. Without them, there is *Add*. */
  readonly shortcuts?: readonly Shortcut[];
  /** The label of a switch that changes the line. */
  readonly option?: string;
  /** Replaces the label *Add*. */
  readonly verb?: string;
  answer(chosen: readonly string[], typed: string, hasOption?: boolean): Reply;
}

export type Shortcut = readonly [
  label: string,
  reply: (typed: string, hasOption?: boolean) => Reply,
  hint?: string,
];

export type Offer = readonly [label: string, reply: Reply];

/** Writes a step. `who` names those who take part besides its actor, and is empty for everyone. */
type StepWriter = (who: string, typed: string, hasOption?: boolean) => string;

const quoted = (text: string): string => `"${text.replace(/["\\]/g, '\\$&')}"`;

const WAIT: StepPrompt = {
  question: 'How much time passes?',
  field: { label: 'Time', value: '1s' },
  candidates: [],
  option: 'Without elections',
  answer: (_, typed, isWithout) => `wait ${typed}${isWithout ? ' without elections' : ''}`,
};

/** The offers for one moment of a text. */
export class StepOffers {
  readonly #reading: Reading;
  readonly #frame: Frame;
  readonly #all: readonly string[];
  readonly #leader: string | undefined;

  constructor(reading: Reading, frame: Frame) {
    this.#reading = reading;
    this.#frame = frame;
    this.#all = candidatesFor(frame, 'any');
    this.#leader = leaderOf(frame)?.id;
  }

  /** Those that the text cannot express are `null`. */
  buttons(): Offer[] {
    const isRaft = this.#frame.protocol === 'raft';
    const running = candidatesFor(this.#frame, 'crash');
    const stopOrStart = (id: string) => this.#line(running.includes(id) ? 'crash' : 'restart', id);
    const crashQuestion = running.length < this.#all.length ? 'Who crashes or restarts?' : 'Who crashes?';
    return [
      [
        'Elect…',
        isRaft
          ? oneOf('Who stands for election?', candidatesFor(this.#frame, 'elect'), (id) =>
              this.#election('elect', id),
            )
          : null,
      ],
      ['Write…', this.#write()],
      ['Replicate…', this.#reading.isTimed ? null : this.#replicate()],
      ['Read…', this.#read()],
      ['Crash…', oneOf(crashQuestion, this.#all, stopOrStart)],
      ['Split…', this.#split()],
      ['Delay…', this.#delay()],
      ['Wait…', this.#reading.isTimed ? null : WAIT],
      ['Caption', this.sentence('')],
      ['Note', this.#note([])],
    ];
  }

  menu(server: ServerFrame): Offer[] {
    const { id } = server;
    const { isTimed } = this.#reading;
    const isRaft = this.#frame.protocol === 'raft';
    const can = possibleActions(server, this.#frame);
    const offers: Offer[] = [];
    if (isRaft && server.up && server.role === 'leader') {
      offers.push(['Write…', this.#write(id)]);
      if (can.replicate && !isTimed) offers.push(['Replicate…', this.#replicate(id)]);
    } else if (can.timeout && isTimed) offers.push(['Time out', this.#election('timeout', id)]);
    else if (can.timeout)
      offers.push(
        ['Make leader', this.#line('leader', id)],
        ['Elect…', this.#election('elect', id)],
        ['Time out…', this.#election('timeout', id)],
      );
    offers.push(can.crash ? ['Crash', this.#line('crash', id)] : ['Restart', this.#line('restart', id)]);
    if (can.isolate) offers.push(['Isolate', this.#partition([id])]);
    if (this.#all.length > 1) offers.push(['Delay its messages…', this.#delayFrom(id)]);
    if (can.snapshot) offers.push(['Take a snapshot', this.#line('snapshot', id)]);
    if (can.add) offers.push(['Add to the cluster', this.#line('add', id)]);
    else if (can.remove) offers.push(['Remove from the cluster', this.#line('remove', id)]);
    return [...offers, ['Note…', this.#note([id])]];
  }

  sentence(value: string): StepPrompt {
    return {
      question: 'Write a caption. You can click the servers that it is about.',
      field: { label: 'Caption', value, isLong: true },
      candidates: this.#all,
      answer: (ids, typed) => `say ${quoted(typed)}${ids.length > 0 ? this.#line(' about', ...ids) : ''}`,
    };
  }

  #note(chosen: readonly string[]): StepPrompt {
    return {
      question: 'Write a note on a server, or on the link between two.',
      field: { label: 'Note', value: '', isLong: true },
      candidates: this.#all,
      chosen,
      answer: (ids, typed) => ['note', this.#names(ids).join('->'), quoted(typed)].filter(Boolean).join(' '),
    };
  }

  #election(word: 'elect' | 'timeout', id: string): Reply {
    if (this.#reading.isTimed) return this.#line('timeout', id);
    const question = `Who gets ${this.#names([id])}’s request for votes?`;
    const round: StepWriter = (who) => this.#line('timeout', id) + clause('to', who);
    if (word === 'timeout') return this.#receivers(question, id, round);
    const election: StepWriter = (who, typed, isOneRound) =>
      isOneRound ? round(who, typed) : this.#line('elect', id) + clause('by', who);
    return { ...this.#receivers(question, id, election), option: 'One round only' };
  }

  #write(via = this.#leader): StepPrompt {
    const field = { label: 'Key and value', value: `x=${freeValue(this.#reading.text)}` };
    const start = (typed: string) => putLine(typed, this.#via(via));
    if (!this.#reading.isTimed) return { ...this.#replication('Who gets it?', via, start), field };
    return {
      question: 'What does the client write?',
      field,
      candidates: [],
      answer: (_, typed) => `C1 ${start(typed)}`,
    };
  }

  #replicate(via = this.#leader): StepPrompt {
    return this.#replication('Who gets the leader’s log?', via, () => replicateLine(this.#via(via)));
  }

  #replication(question: string, leader: string | undefined, start: (typed: string) => string): StepPrompt {
    const write: StepWriter = (who, typed, stopsEarly) =>
      start(typed) + clause('to', who) + (stopsEarly ? ' until received' : '');
    return { ...this.#receivers(question, leader, write), option: 'Stop before the sync' };
  }

  #read(): StepPrompt {
    return {
      question: 'Whom does the client ask?',
      field: { label: 'Key', value: 'x' },
      candidates: candidatesFor(this.#frame, 'receive'),
      most: 1,
      shortcuts: [['The leader', (key) => this.#readMode(key)]],
      answer: ([id], key) => this.#readMode(key, id),
    };
  }

  /** The scenario's own mode comes first, and needs no word. `log` has none, so it is offered only as that. */
  #readMode(key: string, id?: string): Reply {
    const [name = ''] = this.#names(id ? [id] : []);
    const line = (mode: string) => `${this.#reading.isTimed ? 'C1 ' : ''}${getLine(key, mode, name)}`;
    if (this.#frame.protocol !== 'raft') return line('');
    const usual = settingValue(this.#frame.settings, 'reads');
    const others = WAYS.filter((way) => way !== usual && way !== 'log').reverse();
    return {
      question: `How does ${name || 'the leader'} read ${key}?`,
      candidates: [],
      shortcuts: [usual, ...others].map((way) => [
        WAYS_TO_READ[way].name,
        () => line(way === usual ? '' : way),
        WAYS_TO_READ[way].isSafe ? WAYS_TO_READ[way].how : 'can be stale',
      ]),
      answer: () => line(''),
    };
  }

  #split(): StepPrompt {
    return {
      question: 'Who is cut off from the others?',
      candidates: this.#all,
      shortcuts: [['Heal the network', () => 'heal']],
      answer: (ids) => this.#partition(ids),
    };
  }

  #delay(): Reply {
    const ids = this.#all;
    return ids.length > 1
      ? oneOf('Whose messages are delayed or lost?', ids, (id) => this.#delayFrom(id))
      : null;
  }

  #delayFrom(from: string): StepPrompt {
    const others = candidatesFor(this.#frame, 'any', from);
    return oneOf(`${this.#names([from])}’s messages to whom?`, others, (to) => {
      const [sender = from, receiver = to] = this.#names([from, to]);
      const line = (verb: string) => () => allMessagesLine(verb, sender, receiver);
      return {
        question: `What happens to the messages from ${sender} to ${receiver}?`,
        candidates: [],
        shortcuts: [
          ['Hold all', line('hold')],
          ['Drop all', line('drop')],
          ['Deliver all', line('deliver')],
        ],
        answer: line('hold'),
      };
    });
  }

  #partition(side: readonly string[]): string {
    const others = candidatesFor(this.#frame, 'any', ...side);
    return others.length === 0 ? 'heal' : this.#line('partition', ...side, '|', ...others);
  }

  #receivers(question: string, actor: string | undefined, write: StepWriter): StepPrompt {
    return {
      question,
      candidates: candidatesFor(this.#frame, 'receive', actor),
      shortcuts: [
        ['Everyone', (typed, hasOption) => write('', typed, hasOption)],
        ['Nobody', (typed, hasOption) => write('nobody', typed, hasOption)],
      ],
      answer: (ids, typed, hasOption) =>
        write(this.#names(this.#all.filter((id) => ids.includes(id))).join(' '), typed, hasOption),
    };
  }

  #via(id: string | undefined): string {
    return id && id !== this.#leader ? this.#names([id]).join() : '';
  }

  #names(ids: readonly string[]): string[] {
    return ids.map((id) => this.#reading.names.get(id) ?? id);
  }

  #line(start: string, ...ids: string[]): string {
    return [start, ...this.#names(ids)].join(' ');
  }
}

function oneOf(question: string, candidates: readonly string[], reply: (id: string) => Reply): StepPrompt {
  return { question, candidates, most: 1, shortcuts: [], answer: ([id]) => (id ? reply(id) : null) };
}
