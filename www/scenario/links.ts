// Makes links to a run. A link contains the scenario, the first digits of the run's fingerprint, and the state of the page.

import { type Engine, parseScenario } from '../engine/engine.ts';
import { prepare } from '../engine/prepare.ts';
import { compress, decompress } from './link-compression.ts';

/** Longer links are compressed. */
const LONGEST_UNCOMPRESSED = 1500;
/** The maximum length of a link. Some programs do not accept longer ones. */
const LONGEST_LINK = 8000;
/** How long the search for a fingerprint may take, and how long one slice of it is. */
const SEARCH_MS = 2000;
const SLICE_MS = 40;
/** How many digits of the fingerprint a link contains. */
const DIGITS = 8;
/** The `/` in the name of a scenario. In a link, `/` ends a line. */
const SLASH = '.s';

/** The state of the page that a link restores, beside the scenario. */
export interface LinkNotes {
  readonly view?: string;
  readonly at?: string;
  readonly speed?: string;
  readonly play?: string;
  readonly from?: string;
  /** The open panel of the stage, and the question of Compare reads. */
  readonly panel?: string;
  readonly ask?: string;
  /** The release that made the link. Release 0.1.0 did not write this. */
  readonly by?: string;
  /** The first digits of the fingerprint. */
  readonly is?: string;
}

/** What a link contains. */
export interface OpenedLink {
  readonly text: string;
  readonly notes: LinkNotes;
  /** False if the text has another length than the link says. Older links say none. */
  readonly isWhole: boolean;
}

/**
 * Reads a link, also a compressed one, and loads what its program needs. Returns `null` if it contains no scenario, and throws an error if it
 * is damaged.
 */
export async function openLink(engine: Pick<Engine, 'readLink'>, link: string): Promise<OpenedLink | null> {
  const read = engine.readLink(link);
  if (read === null) return null;
  const { deflate, length, ...notes }: Readonly<Record<string, string>> = Object.fromEntries(read.notes);
  const text = deflate === undefined ? read.text : await decompress(deflate, Number(length));
  if (text === null) throw new Error('This link is damaged: its scenario is incomplete.');
  await prepare(text);
  return { text, notes, isWhole: length === undefined || Number(length) === byteLength(text) };
}

const byteLength = (text: string): number => new TextEncoder().encode(text).length;

/** The scenario that a link's `from` names. */
export const scenarioNamed = (from: string): string => from.replace(SLASH, '/');

/** The release that made links without a `by`. */
export const FIRST_RELEASE = '0.1.0';

/** How the title of a run begins that a reader has changed. */
export const YOUR_RUN = 'Your run: ';

/** Shown instead of a link that is not ready yet. */
export const LINK_PENDING = '…';

/**
 * Makes a link to share and reports it twice: first without the run's fingerprint, then with it, because computing it takes longer. An
 * empty link means that the scenario is too long.
 */
export async function makeLink(
  engine: LinkEngine,
  text: string,
  notes: LinkNotes,
  report: (link: string) => void,
): Promise<void> {
  const links = new LinkMaker(engine);
  for (const withFingerprint of [false, true]) report((await links.make(text, notes, withFingerprint)) ?? '');
}

/** The functions of the engine that links need. */
type LinkEngine = Pick<Engine, 'linkOf' | 'readLink' | 'open' | 'version'>;

/** Makes links. It keeps the compressed text and the fingerprint of the latest scenario. */
export class LinkMaker {
  readonly #engine: LinkEngine;
  #latest: { readonly text: string; readonly encoded: Promise<Encoded>; fingerprint?: string | null } | null =
    null;

  constructor(engine: LinkEngine) {
    this.#engine = engine;
  }

  /** The part of the link after the `#`; `null` if it would be too long. */
  async make(text: string, notes: LinkNotes, withFingerprint: boolean): Promise<string | null> {
    if (text !== this.#latest?.text) this.#latest = { text, encoded: this.#encode(text) };
    const made = this.#latest;
    const { fragment, length } = await made.encoded;
    if (withFingerprint && made.fingerprint === undefined)
      made.fingerprint = await fingerprintOf(this.#engine, text);
    const is = made.fingerprint?.slice(0, DIGITS);
    const proof = is === undefined ? {} : { by: this.#engine.version(), is, length };
    const written = (parts: Readonly<Record<string, string | undefined>>) =>
      Object.entries(parts)
        .map(([name, value]) => (value === undefined ? '' : `/${name}=${value.replace('/', SLASH)}`))
        .join('');
    // The length comes first. So if a program cuts the end of a link off, the page notices it.
    const format = /^raft\+1/.exec(fragment)?.[0] ?? '';
    const link = `${format}${written(proof)}${fragment.slice(format.length)}${written({ ...notes })}`;
    return link.length > LONGEST_LINK ? null : link;
  }

  async #encode(text: string): Promise<Encoded> {
    const fragment = this.#engine.linkOf(text);
    const compressed = fragment.length > LONGEST_UNCOMPRESSED ? `raft+1/${await compress(text)}` : fragment;
    if (compressed.length < fragment.length) return { fragment: compressed, length: undefined };
    return { fragment, length: String(byteLength(this.#engine.readLink(fragment)?.text ?? '')) };
  }
}

/** A scenario in a link, and the length of its text. A compressed scenario has its length already. */
interface Encoded {
  readonly fragment: string;
  readonly length: string | undefined;
}

/** Whether a link with these first digits of a fingerprint shows the same run as `text` does now. `null` if that takes too long. */
export async function isRunOf(
  engine: Pick<Engine, 'open'>,
  text: string,
  digits: string,
): Promise<boolean | null> {
  const { script, endUs } = parseScenario(text);
  // Pages until 0.3.0 ended the fingerprint 5 s after the last command that has no range of times.
  const exact = script.filter(({ atUs, latestUs }) => atUs === latestUs);
  const earlier = exact.length < script.length ? [(exact.at(-1)?.atUs ?? 0) + 5_000_000] : [];
  for (const untilUs of [endUs, ...earlier]) {
    const found = await fingerprintOf(engine, text, untilUs);
    if (found === null || found.startsWith(digits)) return found === null ? null : true;
  }
  return false;
}

/** The fingerprint that `raft run` prints for this scenario. It is computed in slices, so that the page stays responsive; `null` if that takes too long. */
export async function fingerprintOf(
  engine: Pick<Engine, 'open'>,
  text: string,
  endUs = parseScenario(text).endUs, // `engine` may be that of an earlier release
): Promise<string | null> {
  const run = engine.open(text);
  try {
    for (let before = -1, spent = 0; spent < SEARCH_MS; spent += SLICE_MS) {
      const reached = run.playTo(endUs, SLICE_MS / 4);
      const fingerprint = run.fingerprint(); // continues from the previous slice
      if (reached >= endUs) return fingerprint;
      if (reached === before) return null; // the run is longer than the engine can keep
      before = reached;
      await new Promise((resolve) => setTimeout(resolve, SLICE_MS / 2));
    }
    return null;
  } finally {
    run.free();
  }
}
