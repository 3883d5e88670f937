// Formats the space-time diagram as text for Mermaid, which code hosts and notebooks render: the messages in the order
// of arrival, with notable events as notes. Mermaid has no time axis, so the notes contain the time.

import type { EventLookup } from '../../../base/engine/causes.ts';
import { levelOf } from '../../../base/engine/trace-reader.ts';
import { annotationText } from '../../../diagrams/annotations/lanes.ts';
import { namesOf } from '../../../diagrams/annotations/targets.ts';
import { isHidden, nameOf, type Styled, withNames } from '../../../diagrams/appearance.ts';
import { messageText } from '../../../diagrams/sequence/words.ts';
import { chooseMessages, isLeftOut } from '../../../diagrams/trace-queries/choice.ts';
import type { TraceExcerpt } from '../../../diagrams/trace-queries/excerpt.ts';
import { isReply, type Transmission } from '../../../diagrams/transmission.ts';
import type { Event, Frame, TraceEvent } from '../../../generated/engine.ts';
import { disabledRules, disabledRulesText } from '../../../run/explain/disabled-rules.ts';
import { describeEvent } from '../../../run/explain/events.ts';
import { clientName, serverName, time } from '../../../run/explain/format.ts';
import { messageParts } from '../../../run/explain/message-names.ts';
import { shortened } from '../../../run/explain/operation-result.ts';
import { englishName } from '../../../run/explain/wording.ts';
import type { Annotation } from '../../../run/scenario/annotations.ts';

/** Larger diagrams are unreadable, and code hosts reject texts of more than 50,000 characters. */
export const MAX_MESSAGES = 150;
const MAX_CHARACTERS = 45_000;
const MAX_TEXT_LENGTH = 120;

/** A diagram, and a sentence on what was omitted; `null` if nothing was. */
export interface Diagram {
  readonly text: string;
  readonly omitted: string | null;
}

export function mermaid(
  frame: Frame,
  trace: TraceExcerpt,
  lookup: EventLookup,
  annotations: readonly Annotation[],
  ui: Styled = {},
): Diagram {
  const names = [...frame.servers, ...frame.clients].map(({ id }) => id);
  const all = `${names[0]}${names.length > 1 ? `,${names.at(-1)}` : ''}`;
  const ended = trace.messages.filter((one) => one.end !== null && !isLeftOut(one));
  const isMany = ended.length > MAX_MESSAGES;
  const chosen = isMany ? chooseMessages(ended, trace.source.scenario()) : ended;
  const endedBy = new Map(chosen.map((message) => [message.end?.seq, message]));
  const steps = trace.events.flatMap((event) => {
    const message = endedBy.get(event.seq);
    return message ? arrowLine(message, event, names, lookup, ui) : noteLine(event, names, all, lookup, ui);
  });
  // The sort is stable, so a note follows the events of its instant.
  steps.push(...annotations.map((annotation) => annotationLine(annotation, names, all, ui)));
  steps.sort((a, b) => a.atUs - b.atUs);
  let [messages, characters] = [0, 0];
  const cut = steps.find(({ line, isMessage }) => {
    characters += line.length + 3;
    if (isMessage) messages += 1;
    return messages > MAX_MESSAGES || characters > MAX_CHARACTERS;
  });
  const shown = cut ? steps.slice(0, steps.indexOf(cut)) : steps;
  const reasons = isMany ? ['Heartbeats and their replies are left out.'] : [];
  if (cut)
    reasons.push(`Messages from ${time(cut.atUs)} on are left out, because the diagram would be too long.`);
  const omitted = reasons.join(' ');
  const rulesOff = isHidden(ui, 'rules') ? '' : disabledRulesText(disabledRules(lookup.scenario()));
  const lines = [
    'sequenceDiagram',
    ...names.map((id) => participantLine(id, nameOf(ui, id))),
    ...(rulesOff === '' ? [] : [`Note over ${all}: ${escapeText(rulesOff)}`]),
    ...shown.map(({ line }) => line),
    ...(omitted === '' ? [] : [`Note over ${all}: ${escapeText(omitted)}`]),
  ];
  return { text: `${lines.join('\n  ')}\n`, omitted: omitted === '' ? null : omitted };
}

/** A name is only an alias, because it can be a keyword of Mermaid, such as `loop`, or contain a dash. */
function participantLine(id: string, name: string): string {
  const line = `${id.startsWith('C') ? 'actor' : 'participant'} ${id}`;
  return name === id ? line : `${line} as ${escapeText(name)}`;
}

interface SequenceLine {
  readonly line: string;
  readonly atUs: number;
  readonly isMessage?: boolean;
}

function arrowLine(
  message: Transmission,
  { atUs, event }: TraceEvent,
  names: readonly string[],
  lookup: EventLookup,
  ui: Styled,
): SequenceLine[] {
  const { from, to, packet } = message;
  if (!names.includes(from) || !names.includes(to)) return [];
  const lost = event.type === 'Lost';
  const arrow = lost ? '-x' : isReply(packet) ? '-->>' : '->>';
  const noun =
    message.purpose === 'commit'
      ? messageText({}, message)
      : englishName(messageParts(packet, lookup, message.purpose).noun);
  const said =
    message.words && message.from.startsWith('S') && packet.type !== 'Forwarded'
      ? `${noun} (“${message.words}”)`
      : noun;
  const line = `${from}${arrow}${to}: ${escapeText(message.words ? said : withNames(ui, noun))}${lost ? ', lost' : ''}`;
  return [{ line, atUs, isMessage: true }];
}

function noteLine(
  event: TraceEvent,
  names: readonly string[],
  all: string,
  lookup: EventLookup,
  ui: Styled,
): SequenceLine[] {
  const { atUs, event: details } = event;
  if (levelOf(details) !== 'story' || SKIPPED_EVENTS.has(details.type)) return [];
  const actor = actorOf(details);
  const over = actor !== null && names.includes(actor) ? actor : all;
  const text = `${time(atUs)} · ${withNames(ui, describeEvent(event, lookup).what)}`;
  return [{ line: `Note over ${over}: ${escapeText(text)}`, atUs }];
}

function annotationLine(
  annotation: Annotation,
  names: readonly string[],
  all: string,
  ui: Styled,
): SequenceLine {
  const over = namesOf(annotation.target).filter((name) => names.includes(name));
  const text = escapeText(annotationText(ui, annotation, over.length > 0));
  return { line: `Note over ${over.join() || all}: ${text}`, atUs: annotation.fromUs };
}

/** Events that the messages already show, or that do not help here. */
const SKIPPED_EVENTS: ReadonlySet<Event['type']> = new Set(['Began', 'Invoked', 'Returned']);

/** The server or client that an event is about, if there is exactly one. */
const actorOf = (event: Event): string | null =>
  'server' in event ? serverName(event.server) : 'client' in event ? clientName(event.client) : null;

/** Escapes all characters that have a meaning in Mermaid or HTML. */
const escapeText = (text: string): string =>
  shortened(text, MAX_TEXT_LENGTH)
    .replace(/\s+/g, ' ')
    .replace(/[^\p{L}\p{N} .,·’“”–…=()+/-]/gu, (sign) => `#${sign.codePointAt(0)};`);
