// Makes links to a run. A link contains the scenario, the first digits of the run's fingerprint, and the scene.

import { type Engine, parseScenario } from '../../base/engine/engine.ts';
import { outlineOf } from '../../base/engine/outline.ts';
import { prepareInSlices } from '../../base/engine/prepare.ts';
import { Refusal } from '../../base/engine/refusal.ts';
import type { Scenario } from '../../generated/engine.ts';
import { scenarioText } from './catalog.ts';
import { compress, decompress, decompressStart } from './link-compression.ts';
import { unescaped } from './link-escapes.ts';
import { type EncodedRun, hasAllNotes, LINK_FORMAT, type LinkNotes, writeLink } from './link-format.ts';
import type { LinkedVariation } from './linked-variations.ts';
import { YOUR_RUN } from './public-title.ts';

/** Longer links are compressed. */
const LONGEST_UNCOMPRESSED = 1500;
/** The maximum length of a link. Some programs do not accept longer ones. */
const LONGEST_LINK = 8000;
/** How long the search for a fingerprint may take, and how long one slice of it is. */
const SEARCH_MS = 2000;
const SLICE_MS = 40;
/** A table of results has dozens of links, so each may cost only milliseconds. */
const SHORT_RUN_EVENTS = 10_000;
/** A variation of release 0.10.0. Its link had no checks, but always ended in notes. */
const UNCHECKED_VARIATION = /^raft 1\ntitle (What if |如果).*\nsay ""\n(try|wait) /s;

const INCOMPLETE = 'This link is damaged: its scenario is incomplete.';

export interface LinkedRun {
  readonly text: string;
  /** The name of the built-in scenario with this text. Then the link has only that name. */
  readonly builtIn?: string | null;
  /** Whether the link has the text as it is written, with its comments. Only the compressed form can hold those. */
  readonly isVerbatim?: boolean;
  /** The run's other variations. The one that was used last comes first. */
  readonly others?: readonly LinkedVariation[];
}

/** What a link contains. */
export interface OpenedLink {
  /** Empty if the link names a built-in scenario that this release does not have. */
  readonly text: string;
  readonly notes: LinkNotes;
  /** False if the link was cut off. Older links do not state their lengths, so they mostly count as whole. */
  readonly isWhole: boolean;
  /** Whether the cut is within the scenario, and not only within the notes after it. */
  readonly isTextCut?: boolean;
}

/** Whether a text is played move by move. The text may have errors. */
export const hasFork = (text: string): boolean =>
  outlineOf(text).statements.some(({ keyword }) => keyword === 'move-by-move');

/** Whether a text has no errors, and no step that stops its run. */
export function playsToEnd(text: string): boolean {
  try {
    return !parseScenario(text).steps.some(({ result }) => result?.stopsRun);
  } catch {
    return false;
  }
}

/**
 * Reads a link, also a compressed one, and loads what its program needs. Returns `null` if it contains no scenario, and throws an error if it
 * is damaged.
 */
export async function openLink(
  engine: Pick<Engine, 'readLink' | 'linkOf'>,
  link: string,
): Promise<OpenedLink | null> {
  const read = engine.readLink(link);
  if (read === null) return null;
  const notes: LinkNotes = Object.fromEntries(read.notes.map(([name, value]) => [name, unescaped(value)]));
  const { by, deflate, length, scenario, from } = notes;
  const hasNotes = hasAllNotes(read.notes);
  if (scenario !== undefined) {
    const text = await builtInText(scenario);
    if (text === null && !hasNotes) throw new Refusal(INCOMPLETE);
    return { text: text ?? '', notes, isWhole: hasNotes };
  }
  const text = deflate === undefined ? read.text : await decompress(deflate, Number(length));
  if (text === null && deflate && !hasNotes) {
    const start = await decompressStart(deflate);
    if (hasFork(start)) return { text: start, notes, isWhole: false, isTextCut: true };
  }
  // A link that ends within its checks would otherwise open the default cluster.
  if (text === null || (by !== undefined && text.trim() === 'raft 1')) throw new Refusal(INCOMPLETE);
  await prepareInSlices(text);
  const hasText = length === undefined || Number(length) === byteLength(text);
  const isWhole = read.notes.length > 0 ? hasText && hasNotes : !UNCHECKED_VARIATION.test(text);
  try {
    const own = from === undefined ? null : await builtInText(from);
    if (own !== null && engine.linkOf(own) === engine.linkOf(text)) return { text: own, notes, isWhole };
  } catch {
    // Offline, or the text has errors: it opens without its name.
  }
  return { text, notes, isWhole, isTextCut: !hasText && !hasNotes };
}

const byteLength = (text: string): number => new TextEncoder().encode(text).length;

/** A `/` ends a line of a link, so the name of a scenario has `.s` instead. */
const nameInLink = (name: string): string => name.replace('/', '.s');

const builtInText = (name: string): Promise<string | null> =>
  scenarioText(name.replace('.s', '/')).catch(() => {
    throw new Refusal('This link’s scenario could not be loaded. Are you offline?');
  });

/** The release that made links without a `by`. */
export const FIRST_RELEASE = '0.1.0';

export const titleSourceOf = ({ title }: Scenario): 'author' | 'page' =>
  title === '' || title.startsWith(YOUR_RUN) ? 'page' : 'author';

/** The functions of the engine that links need. */
export type LinkEngine = Pick<Engine, 'linkOf' | 'readLink' | 'open' | 'version'>;

function encodeRun(engine: LinkEngine, text: string): EncodedRun {
  const fragment = engine.linkOf(text);
  const length = byteLength(engine.readLink(fragment)?.text ?? '');
  return { lines: fragment.slice(LINK_FORMAT.length), release: engine.version(), length };
}

/** A link of any length, for a caller that cannot wait for compression or for a fingerprint. */
export const immediateLink = (engine: LinkEngine, text: string, notes?: LinkNotes): string =>
  writeLink(encodeRun(engine, text), notes);

/** Like {@link immediateLink}, with a fingerprint if the run is short enough to simulate without a noticeable delay. */
export function checkedLink(engine: LinkEngine, text: string, notes?: LinkNotes): string {
  return writeLink({ ...encodeRun(engine, text), fingerprint: shortRunFingerprint(engine, text) }, notes);
}

function shortRunFingerprint(engine: LinkEngine, text: string): string | null {
  const { endUs, program } = parseScenario(text);
  if (program !== null) return null; // one event of a program can take any time
  const run = engine.open(text);
  try {
    for (let before = -1; before < run.eventCount() && run.eventCount() < SHORT_RUN_EVENTS;) {
      before = run.eventCount();
      if (run.playTo(endUs, 1) >= endUs) return run.fingerprint();
    }
    return null;
  } finally {
    run.free();
  }
}

/** Makes links. It keeps the compressed text and the fingerprint of the latest scenario. */
export class LinkMaker {
  readonly #engine: LinkEngine;
  #latest: {
    readonly text: string;
    readonly isVerbatim: boolean;
    readonly encoded: Promise<EncodedRun>;
    fingerprint?: string | null;
  } | null = null;

  constructor(engine: LinkEngine) {
    this.#engine = engine;
  }

  /** The part of the link after the `#`; `null` if it would be too long. */
  async make(
    { text, builtIn, isVerbatim = false }: LinkedRun,
    notes: LinkNotes,
    withFingerprint: boolean,
  ): Promise<string | null> {
    if (text !== this.#latest?.text || isVerbatim !== this.#latest.isVerbatim)
      this.#latest = { text, isVerbatim, encoded: this.#encode(text, isVerbatim) };
    const made = this.#latest;
    const encoded = await made.encoded;
    if (withFingerprint && made.fingerprint === undefined)
      made.fingerprint = await fingerprintOf(this.#engine, text);
    const { fingerprint } = made;
    const link = builtIn
      ? writeLink(
          { lines: '', release: encoded.release, fingerprint },
          { scenario: nameInLink(builtIn), ...notes },
        )
      : writeLink({ ...encoded, fingerprint }, notes);
    return link.length > LONGEST_LINK ? null : link;
  }

  /** Like {@link immediateLink}, with the name of a built-in scenario. */
  uncompressed({ text, builtIn }: LinkedRun, notes?: LinkNotes): string {
    return immediateLink(this.#engine, text, { ...(builtIn && { from: nameInLink(builtIn) }), ...notes });
  }

  async #encode(text: string, isVerbatim: boolean): Promise<EncodedRun> {
    const plain = encodeRun(this.#engine, text);
    if (!isVerbatim && LINK_FORMAT.length + plain.lines.length <= LONGEST_UNCOMPRESSED) return plain;
    const lines = `/${await compress(text)}`;
    return isVerbatim || lines.length < plain.lines.length ? { lines, release: plain.release } : plain;
  }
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
  endUs = parseScenario(text).endUs,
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
