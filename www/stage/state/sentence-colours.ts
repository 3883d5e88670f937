// Gives the servers, entries and terms in a generated sentence the colours that they have in the picture.

import { type PhraseValue, type TextRun, valuesOf } from '../../base/translations/phrase.ts';
import type { ColouredRange } from '../../diagrams/coloured-text.ts';
import { serverColour, termClass } from '../../diagrams/types.ts';
import type { Frame } from '../../generated/engine.ts';
import type { Claim, PlacedEntry } from '../../run/explain/claims.ts';

/** A coloured number takes the noun before it along. */
const NOUN = /(?:\bterm|\bentry|任期|条目) $/i;

/** `claims` are those of a narrator's sentence. The result of a step has none, and does not single out the logs of its servers. */
export function coloursOf(
  runs: readonly TextRun[],
  frame: Frame,
  claims: readonly Claim[] | null,
): ColouredRange[] {
  const named = claims ? runs.flatMap(({ value }) => (value?.type === 'server' ? value.words : [])) : [];
  const colourOfEntry: EntryColour = (isMeant) => entryColour(isMeant, frame, claims ?? [], named);
  const ranges: ColouredRange[] = [];
  let before = '';
  for (const { text, value } of runs) {
    const colour = value && valueColour(value, frame, colourOfEntry);
    if (colour) {
      const from = NOUN.exec(before)?.index ?? before.length;
      const isLiteral = valuesOf(value).some(({ type }) => type === 'server' || type === 'command');
      ranges.push({ from, to: before.length + text.length, colour, isLiteral });
    }
    before += text;
  }
  return ranges;
}

type EntryColour = (isMeant: (entry: PlacedEntry) => boolean) => string | null;

function valueColour(value: PhraseValue, frame: Frame, colourOfEntry: EntryColour): string | null {
  switch (value.type) {
    case 'server':
      return colourOfServer(value.words, frame);
    case 'term':
    case 'entries':
      return value.term === undefined ? null : termClass(value.term);
    case 'indexes':
      return colourOfEntry(({ index }) => value.first <= index && index <= value.last);
    case 'command':
      return colourOfEntry(({ text }) => text === value.words);
    default:
      return null;
  }
}

function colourOfServer(id: string | undefined, { servers }: Frame): string | null {
  const server = servers.find((one) => one.id === id);
  if (!server) return null;
  return server.up ? serverColour(server) : termClass(0);
}

/** Logs can disagree about an entry, so this looks first at what the sentence is about. `null` if several terms remain. */
function entryColour(
  isMeant: (entry: PlacedEntry) => boolean,
  { protocol, servers }: Frame,
  claims: readonly Claim[],
  named: readonly string[],
): string | null {
  if (protocol !== 'raft') return null;
  const logsOf = (names: readonly string[]) =>
    servers.flatMap(({ id, log }) => (names.includes(id) ? log : []));
  const claimed = claims.flatMap((claim) => {
    if (claim.type === 'removed') return claim.entries;
    return claim.type === 'entry' ? logsOf(claim.names).filter(({ index }) => index === claim.index) : [];
  });
  for (const entries of [claimed, logsOf(named), servers.flatMap(({ log }) => log)]) {
    const [term, other] = new Set(entries.filter(isMeant).map((entry) => entry.term));
    if (term !== undefined) return other === undefined ? termClass(term) : null;
  }
  return null;
}
