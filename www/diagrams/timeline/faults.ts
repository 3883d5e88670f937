// What happens to the cluster besides crashes and pauses: partitions, cut links, transfers, snapshots, and changes of members, settings, clocks and disks.

import { filledIn, type Phrase, plainText, rendered } from '../../base/translations/phrase.ts';
import type { LaneMark, MarkWords, TimelineLanes, WallSpan } from '../../generated/engine.ts';
import { DEFAULTS } from '../../generated/settings.ts';
import { phraseOf } from '../../run/explain/phrases.ts';
import { settingChanges, settingNote, subjectOf } from '../../run/explain/setting-text.ts';
import { labelOf, nameOf, type Styled, translated, vocabularyOf, withNames } from '../appearance.ts';
import type { Window } from '../geometry.ts';
import type { Row, Sheet } from './sheet.ts';

export interface Note {
  readonly atUs: number;
  readonly look: 'warn' | 'plain';
  readonly texts: readonly string[];
  /** How many cut links it stands for. If links are cut one after another, the note about all of them gets the room. */
  readonly cutCount?: number;
}

function isolationTexts(ui: Styled, servers: readonly string[]): string[] {
  const names = servers.map((id) => nameOf(ui, id));
  const short = labelOf(ui, 'cut');
  if (names.length === 1) return [labelOf(ui, '# is cut off', ...names), short];
  const counted = labelOf(ui, '# servers are cut off', names.length);
  return [...(names.length <= 3 ? [labelOf(ui, '# are cut off', names.join(', '))] : []), counted, short];
}

function wallTexts(ui: Styled, wall: WallSpan): string[] {
  const short = labelOf(ui, 'cut');
  const [first] = wall.cuts;
  const isOneLink = wall.cuts.every(({ from, to }) =>
    [from, to].every((end) => end === first?.from || end === first?.to),
  );
  if (!first || !isOneLink) return [labelOf(ui, first ? 'links cut' : 'partition'), short];
  const label = wall.cuts.length > 1 ? 'link # ↔ # cut' : 'link # → # cut';
  return [labelOf(ui, label, nameOf(ui, first.from), nameOf(ui, first.to)), short];
}

function phraseInLanguage(ui: Styled, { phrase, values }: MarkWords): string {
  const label = `${phrase} #`;
  if (ui.appearance?.labels.has(label)) return filledIn(translated(ui, label), values.join(' '));
  return wordByWord(ui, [phrase, ...values]);
}

/** A setting with its value can have a label of its own, as `disk lies` has. */
function settingInLanguage(ui: Styled, { phrase, values }: MarkWords): string {
  const words = [phrase, ...values];
  return ui.appearance?.labels.get(words.join(' ')) ?? wordByWord(ui, words);
}

const wordByWord = (ui: Styled, words: readonly string[]): string =>
  words.map((word) => translated(ui, word)).join(' ');

function markTexts(ui: Styled, { kind, server, text, words }: LaneMark): string[] {
  // A recording from another Raft has only texts.
  const { keyword, phrase, values } = words ?? { keyword: text, phrase: text, values: [] };
  const inLanguage = kind === 'setting' ? settingInLanguage : phraseInLanguage;
  const said = withNames(ui, inLanguage(ui, { keyword, phrase, values }));
  const short = translated(ui, kind === 'transfer' ? kind : keyword);
  if (kind === 'setting' && values.length === 1) return [said];
  if (server === null || kind === 'configuration') return [said, short];
  return [...[said, short].map((one) => labelOf(ui, '#: #', nameOf(ui, server), one)), short];
}

/** A setting of one server's disk or clock has the mark of a fault. */
const isSetting = ({ kind, words }: LaneMark): boolean =>
  kind === 'setting' || (words?.phrase ?? '') in DEFAULTS;

/** A line such as `set latency S3 50ms` changes several links. Naming only the first would hide the others. */
function settingTexts(ui: Styled, mark: LaneMark, marks: readonly LaneMark[]): string[] {
  // A figure quotes its author's command, whose words are the keys of its labels.
  if (!ui.appearance) {
    const together = marks.filter((other) => other.atUs === mark.atUs && isSetting(other));
    return settingPhrases(together).map((one) => plainText(rendered([one], vocabularyOf(ui), true)));
  }
  if (mark.kind !== 'setting') return markTexts(ui, mark);
  const others = marks.filter(
    (other) => other !== mark && other.atUs === mark.atUs && other.kind === 'setting',
  );
  const [full = '', ...shorter] = markTexts(ui, mark);
  return [
    others.length > 0 ? labelOf(ui, '#, #', full, labelOf(ui, '# more', others.length)) : full,
    ...shorter,
  ];
}

function settingPhrases(marks: readonly LaneMark[]): Phrase[] {
  const changes = settingChanges(marks.map(({ text }) => text));
  const [only] = changes;
  if (only && changes.length === 1)
    return [settingNote(only), phraseOf('# changed|setting', subjectOf({ ...only, scopes: [] }))];
  const summary = phraseOf('settings changed');
  return changes.length === 2 ? [phraseOf('#, #', ...changes.map(settingNote)), summary] : [summary];
}

/** More snapshots than this are routine, and would crowd out the other notes. */
const MOST_SNAPSHOTS = 6;

/** In the order of time. The faults of one moment share a note. `changes` replace the engine's words for the changes of members. */
export function notesOf(ui: Styled, data: TimelineLanes, window: Window, changes?: readonly Note[]): Note[] {
  const { marks, walls } = data.lanes;
  const notes = new Map<number, Note>();
  const add = (atUs: number, look: Note['look'], texts: string[]) => notes.set(atUs, { atUs, look, texts });
  const configurations = new Set<string>();
  const planned = [...(changes ?? [])];
  const snapshots = marks.filter(({ kind }) => kind === 'snapshot');
  for (const mark of marks) {
    const { kind, atUs } = mark;
    if (kind === 'cut' || kind === 'healed') {
      const wall = walls.findLast(({ fromUs, toUs }) => fromUs === atUs && toUs > atUs);
      if (wall)
        notes.set(atUs, { atUs, look: 'warn', texts: wallTexts(ui, wall), cutCount: wall.cuts.length });
      else add(atUs, kind === 'cut' ? 'warn' : 'plain', [labelOf(ui, kind)]);
    } else if (kind === 'configuration') {
      // Each server adopts a configuration at its own time. Only the first is of interest.
      if (!changes && atUs > 0 && !configurations.has(mark.text)) add(atUs, 'plain', markTexts(ui, mark));
      configurations.add(mark.text);
    } else if (kind === 'transfer' || kind === 'snapshot') {
      if (kind === 'transfer' || snapshots.length <= MOST_SNAPSHOTS)
        planned.push({ atUs, look: 'plain', texts: markTexts(ui, mark) });
      else if (mark === snapshots[0])
        planned.push({ atUs, look: 'plain', texts: [labelOf(ui, 'many snapshots')] });
    } else if (kind === 'setting') {
      // Settings at the start are the setup of the run, like those of the header.
      if (atUs > 0 && !notes.has(atUs)) add(atUs, 'plain', settingTexts(ui, mark, marks));
    } else if ((kind === 'disk' || kind === 'clockJumped') && !notes.has(atUs))
      add(atUs, 'warn', isSetting(mark) ? settingTexts(ui, mark, marks) : markTexts(ui, mark));
  }
  for (const [i, { fromUs, servers }] of data.isolations.entries()) {
    const before = data.isolations[i - 1];
    // If one of several isolated servers crashes, it is no news that the others are still cut off.
    // Nor is it if a change of the voters interrupts their isolation, while the network stays as it is.
    const goesOn =
      before &&
      (before.toUs === fromUs || walls.some((wall) => wall.fromUs <= before.fromUs && fromUs < wall.toUs));
    const isNews = !goesOn || servers.some((id) => !before.servers.includes(id));
    if (isNews || walls.some((wall) => wall.fromUs === fromUs))
      add(fromUs, 'warn', isolationTexts(ui, servers));
  }
  const shown = [...notes.values(), ...planned].filter(
    ({ atUs }) => atUs >= window.fromUs && atUs < window.toUs,
  );
  return shown.sort((a, b) => a.atUs - b.atUs);
}

/** With more notes than this, lines across the lanes would hide the bands' shapes. They become ticks. */
const MOST_LINES = 12;

export function drawNoteLines(sheet: Sheet, notes: readonly Note[], lanes: Row): void {
  const row = notes.length > MOST_LINES ? { y: lanes.y, height: 3 } : lanes;
  let lastX = -Infinity;
  for (const { atUs, look } of notes) {
    const x = sheet.x(atUs);
    if (x < lastX + 3) continue;
    sheet.line(x, row, look);
    lastX = x;
  }
}

/** Notes of a higher rank are placed first. An isolation, like any other fault, says more than a count of links. */
const rankOf = ({ look, cutCount }: Note): number =>
  look === 'warn' ? cutCount || Number.MAX_SAFE_INTEGER : 0;

/** A note that does not fit into `row` goes into one of those above it. Returns whether each has got its full text. */
export function drawNoteTexts(sheet: Sheet, notes: readonly Note[], row: Row, rowCount = 1): boolean {
  if (notes.length > MOST_LINES) return true;
  let isComplete = true;
  for (const note of notes.toSorted((a, b) => rankOf(b) - rankOf(a))) {
    const written = note.texts.findIndex((text) => writeNote(sheet, note, text, row, rowCount));
    isComplete &&= written === 0;
  }
  return isComplete;
}

export const NOTE_PITCH = 17;

function writeNote(sheet: Sheet, { atUs, look }: Note, text: string, row: Row, rowCount: number): boolean {
  const x = sheet.x(atUs);
  const spots = [
    { x, side: 'middle' },
    { x: x - 2, side: 'start' },
    { x: x + 2, side: 'end' },
  ] as const;
  for (let rise = 0; rise < rowCount * NOTE_PITCH; rise += NOTE_PITCH) {
    if (!sheet.label([text], spots, { ...row, y: row.y - rise }, { look })) continue;
    if (rise > 0) sheet.line(x, { y: row.y + row.height - rise, height: rise }, look);
    return true;
  }
  return false;
}
