// Gives the servers, entries and terms in a generated sentence the colours that they have in the picture.

import { reworded, type Styled, withNames } from '../diagrams/appearance.ts';
import type { ColouredRange } from '../diagrams/coloured-text.ts';
import { serverColour, termClass } from '../diagrams/types.ts';
import type { Claim, PlacedEntry } from '../explain/claims.ts';
import type { Frame } from '../generated/engine.ts';

/** The results of steps exist only as text. A quotation is matched so that it is skipped: it has the author's words. */
const MENTION =
  /“.*?”|(?<label>[^\s(（。]+=[^\s）]*[^\s.,:;)）]|\bno-op\b|\bdel \w+)|\b(?<server>S\d+)\b|(?:\b[Tt]erm|任期) (?<term>\d+)|(?:\b[Ee]ntr(?:y|ies)|条目) (?<first>\d+)(?:(?:–| to | and | 和 )(?<last>\d+))?/g;

/** `english` has the ids of servers. The ranges refer to the same text with the author's names and labels. */
export function coloursOf(
  english: string,
  frame: Frame,
  ui: Styled,
  claims: readonly Claim[] = [],
): ColouredRange[] {
  const text = reworded(ui, english);
  const matches = [...text.matchAll(MENTION)];
  const named = matches.flatMap(({ groups }) => groups?.server ?? []);

  function colourOf({ label, server: id, term, first, last = first }: Record<string, string>): string | null {
    if (term) return termClass(Number(term));
    if (label) return entryColour((entry) => entry.text === label, frame, claims, named);
    if (first)
      return entryColour(
        ({ index }) => Number(first) <= index && index <= Number(last),
        frame,
        claims,
        named,
      );
    const server = frame.servers.find((one) => one.id === id);
    if (!server) return null;
    return server.up ? serverColour(server) : termClass(0);
  }

  const ranges: ColouredRange[] = [];
  for (const match of matches) {
    const colour = colourOf(match.groups ?? {});
    if (colour === null) continue;
    const from = withNames(ui, text.slice(0, match.index)).length;
    const isLiteral = Boolean(match.groups?.server ?? match.groups?.label);
    ranges.push({ from, to: from + withNames(ui, match[0]).length, colour, isLiteral });
  }
  return ranges;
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
