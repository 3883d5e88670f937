// The layer that every view of a run has: entries and snapshots.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { t, translatable } from '../../base/translations/t.ts';
import {
  type ConfigurationFrame,
  type LogCell,
  ONE_BY_ONE,
  type ServerFrame,
} from '../../generated/engine.ts';
import { isInitialEntry } from '../../run/explain/operation.ts';
import { recordText } from '../../run/explain/two-phase-names.ts';
import {
  isHidden,
  labelOf,
  nameOf,
  operationText,
  type Styled,
  translated,
  withNames,
} from '../appearance.ts';
import { round } from '../geometry.ts';
import { repeat } from '../repeat.ts';
import { classes, dispatching, isSelected } from '../selectable.ts';
import { emphasisOfEntry, isNamed, spokenEmphasis } from '../spotlight.ts';
import { serverColour, termClass, type Ui } from '../types.ts';
import {
  cellAt,
  cellShapes,
  columnAt,
  columns,
  isInView,
  type LogGrid,
  sizedFor,
  translate,
} from './grid.ts';
import { sample } from './legend.ts';
import { GAP, type LogLayer, type LogsView } from './rows.ts';

export const ENTRIES: LogLayer = {
  draw(s, view) {
    const { grid } = view;
    const shown = s.log.filter(({ index }) => isInView(index, grid));
    // Each entry keeps its element while it scrolls.
    return svg`${grid.scrolls ? svg`<path class="empty" d=${emptyPlaces(s, shown, grid)} />` : nothing}${snapshotBlock(s, view)}${repeat(
      shown,
      ({ index }) => index % (grid.count + 1),
      (cell) => svg`<g transform=${translate(cellAt(cell.index, grid))}>${entry(cell, s, view)}</g>`,
    )}`;
  },
  legend: ({ protocol }) => [
    { mark: sample('committed'), texts: [protocol === 'raft' ? 'committed' : 'on disk'] },
    {
      mark: sample('open'),
      texts: protocol === 'raft' ? ['not known to be committed', 'unconfirmed'] : ['not on disk'],
    },
  ],
};

export const isSelectedRow = ({ id }: ServerFrame, { selection }: Ui): boolean =>
  isSelected(selection, id) || (selection?.type === 'entry' && selection.server === id);

const STORAGE_NAMES = {
  'on-disk': translatable('on disk'),
  claimed: translatable('relied on, but not on disk'),
  'in-cache': translatable('only in the page cache'),
  'in-memory': translatable('only in memory'),
};
export type EntryStorage = keyof typeof STORAGE_NAMES;

export function storageOf(index: number, s: ServerFrame): EntryStorage {
  if (index <= s.syncedIndex) return 'on-disk';
  if (index <= (s.claimedIndex ?? 0)) return 'claimed';
  return index <= s.writtenIndex ? 'in-cache' : 'in-memory';
}

/** The text for which a column should have room. Of a configuration, that is the number of learners or voters, and in a figure the voters. */
export function entryText(cell: LogCell, ui: Styled): string {
  if (cell.record) return translated(ui, recordText(cell));
  if (cell.configuration) return configurationTexts(cell.configuration, ui, cell.inheritsLearners)[0];
  return cell.operation && ui.appearance ? operationText(ui, cell.operation) : translated(ui, cell.text);
}

/** The longest first: `voters 1,2,4` and `3 voters`, or `voters A,B→A,C` and `joint`. */
export function configurationTexts(
  { voters, outgoing, learners }: ConfigurationFrame,
  ui: Styled,
  inheritsLearners = false,
): [string, ...string[]] {
  const isJoint = outgoing.length > 0;
  const addsLearner = !isJoint && learners.length > 0 && !inheritsLearners;
  if (addsLearner && learners.length === 1 && ui.appearance && !ui.appearance.labels.has('1 learner'))
    return [`${labelOf(ui, 'learner')} ${nameOf(ui, learners[0] ?? '')}`, labelOf(ui, '1 learner')];
  if (addsLearner) return [labelOf(ui, learners.length === 1 ? '1 learner' : '# learners', learners.length)];
  if (!isJoint && voters.length === 1) return [labelOf(ui, '1 voter')];
  const brief = isJoint ? labelOf(ui, 'joint') : labelOf(ui, '# voters', voters.length);
  if (!(ui.appearance || ui.names) || voters.length > ONE_BY_ONE) return [brief];
  const list = (ids: readonly string[]) => ids.map((id) => nameOf(ui, id).replace(/^S(?=\d+$)/, '')).join();
  return [`${labelOf(ui, 'voters')} ${isJoint ? `${list(outgoing)}→` : ''}${list(voters)}`, brief];
}

export const hasWords = ({ operation }: LogCell): boolean => operation?.words !== undefined;

export function entryTexts(cell: LogCell, ui: Styled): string[] {
  if (!cell.configuration) return [entryText(cell, ui)];
  const texts = configurationTexts(cell.configuration, ui, cell.inheritsLearners);
  if (cell.configuration.outgoing.length === 0) texts.push(labelOf(ui, 'config'));
  return ui.appearance || ui.names ? texts : [cell.text, ...texts];
}

export function entry(cell: LogCell, s: ServerFrame, view: LogsView): unknown {
  const { ui, dispatch, settledIndex = 0 } = view;
  const grid = sizedFor(cell.index, view.grid);
  const emphasis = emphasisOfEntry(s.id, cell, ui.spotlight);
  const isNoOp = cell.kind === 'noop';
  const hasOnlyTerms =
    view.hasOnlyTerms || grid.onlyTerms?.has(cell.index) || (ui.isOnStage && isInitialEntry(cell));
  const { index, term, text } = cell;
  const storage = storageOf(index, s);
  // A two-phase commit record is final once it is on disk.
  const isCommitted = s.twoPhase ? storage === 'on-disk' : index <= (s.committedAtStop ?? s.commitIndex);
  const isApplied = index <= s.lastApplied || !s.up;
  // Only one row's cells are in the tab order: all of them would be too many stops.
  const isTabStop = isSelectedRow(s, ui);
  const isChosen = isTabStop && ui.selection?.type === 'entry' && ui.selection.index === index;
  const isWrong = ui.highlight.entries.has(`${s.id} ${index}`);
  // Terse logs have each term once in a row, and it replaces the word of a no-op.
  const repeatsTerm =
    ui.isTerse &&
    isInView(index - 1, grid) &&
    s.log.some((one) => one.index === index - 1 && one.term === term);
  const startsTerm = ui.isTerse && isNoOp && emphasis !== 'marked';
  const hasTerm =
    hasOnlyTerms || (!s.twoPhase && !isHidden(ui, 'term-numbers') && !repeatsTerm && !startsTerm);
  const isSettled = isCommitted && index <= settledIndex && emphasis !== 'marked' && !isWrong;
  const isBlank = isNoOp && !isNamed('no-ops', ui.spotlight);
  const state = [
    isBlank,
    startsTerm,
    isSettled,
    storage,
    isCommitted,
    isApplied,
    isTabStop,
    isChosen,
    isWrong,
    emphasis,
    hasTerm,
    hasWords(cell),
    ui.appearance,
    ui.names?.size,
  ];
  return guard([s.id, index, term, text, grid.cell.width, grid.cell.height, hasOnlyTerms, ...state], () => {
    const isRound = cell.kind === 'configuration';
    let texts = isBlank ? [''] : entryTexts(cell, ui);
    if (startsTerm) texts = [labelOf(ui, 't#', term)];
    const content = startsTerm ? `${texts[0]}, ${text}` : `${isRound ? 'voters ' : ''}${text}`;
    // On the stage, the term precedes the content as it does in the cell (WCAG 2.5.3).
    const withTerm = ui.isEnlarged
      ? t('#, term #: #', index, term, content)
      : t('#: #, term #', index, content, term);
    const facts = [s.twoPhase ? `${index}: ${content}` : withTerm];
    if (!s.twoPhase) facts.push(isCommitted ? t('committed') : t('not known to be committed'));
    if (!s.twoPhase && isCommitted && !isApplied) facts.push(t('not applied yet'));
    if (!ui.isRecorded) facts.push(t(STORAGE_NAMES[storage]));
    const description = isRound ? withNames(ui, facts.join(', ')) : facts.join(', ');
    const select = dispatching(dispatch, { type: 'entrySelected', server: s.id, index });
    return svg`<g class=${classes('entry', s.twoPhase ? serverColour(s) : termClass(term), isCommitted ? 'committed' : 'open', isSettled && 'settled', emphasis, isChosen && 'selected')}
        role="button" tabindex=${isTabStop ? 0 : -1} @click=${select} @keydown=${select}
        aria-label=${t('# entry ###', nameOf(ui, s.id), description, isWrong ? t(', involved in the violation') : '', spokenEmphasis(emphasis))}>
      ${cellShapes({ term: hasTerm ? term : undefined, texts: hasOnlyTerms ? undefined : texts, isProse: hasWords(cell), isRound, isWrong }, grid)}
      <title>${description}</title>
    </g>`;
  });
}

/** The places without an entry, as one path. They show how far the drawer's logs have scrolled. */
function emptyPlaces({ snapshot }: ServerFrame, cells: readonly LogCell[], grid: LogGrid): string {
  const r = 4;
  const [width, side] = [round(grid.cell.width - 2 * r), round(grid.cell.height - 2 * r)];
  const corner = (x: number, y: number): string => `a${r} ${r} 0 0 1 ${x} ${y}`;
  const box = `h${width}${corner(r, r)}v${side}${corner(-r, r)}h${-width}${corner(-r, -r)}v${-side}${corner(r, -r)}z`;
  return columns(grid)
    .filter((index) => index > (snapshot?.lastIndex ?? 0) && !cells.some((cell) => cell.index === index))
    .map((index) => cellAt(index, grid))
    .map(({ x, y }) => `M${round(x + r)} ${y}${box}`)
    .join('');
}

/** The width of the visible part of a snapshot. */
export const snapshotWidth = ({ snapshot }: ServerFrame, grid: LogGrid): number =>
  round(columnAt(Math.min(grid.from + grid.count, (snapshot?.lastIndex ?? 0) + 1), grid) - grid.left - GAP);

/** One wide cell in place of all entries that a snapshot covers. */
function snapshotBlock(s: ServerFrame, { grid, ui, dispatch }: LogsView): TemplateResult | typeof nothing {
  const width = snapshotWidth(s, grid);
  if (s.snapshot === null || width < GAP) return nothing;
  const { lastIndex, lastTerm } = s.snapshot;
  const name = labelOf(ui, 'snapshot');
  const term = isHidden(ui, 'term-numbers') ? undefined : lastTerm;
  // The lines above the cell would cover the indexes or the previous row.
  const isCramped = ui.isOnStage && grid.row - grid.cell.height < 7;
  return svg`<g class="snapshot ${termClass(lastTerm)}" transform=${translate(cellAt(grid.from, grid))} @click=${dispatching(dispatch, { type: 'serverSelected', id: s.id })}>
    ${cellShapes({ term, texts: [`${name} ≤ ${lastIndex}`, name, `≤ ${lastIndex}`, ''] }, { ...grid, cell: { ...grid.cell, width } })}
    ${isCramped ? nothing : svg`<path class="pile" d="M3 -3H${round(width - 3)}M6 -5.5H${round(width - 6)}" />`}
    <title>${t('This snapshot replaces all entries up to #, the last one of term #', lastIndex, lastTerm)}</title>
  </g>`;
}
