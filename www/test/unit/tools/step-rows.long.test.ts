// @vitest-environment happy-dom

// A step unfolds into rows, and each row has a card.

import { readdirSync, readFileSync } from 'node:fs';
import { render } from 'lit-html';
import { beforeAll, expect, test } from 'vitest';
import type { StepRow } from '../../../app/text-editor/folded-rows.ts';
import { FIRST_ROWS } from '../../../app/text-editor/row-list.ts';
import { stepRows } from '../../../app/text-editor/step-rows.ts';
import { openSession } from '../../../base/engine/engine.ts';
import { finish } from '../../../base/engine/sliced.ts';
import type { TraceEvent } from '../../../generated/engine.ts';
import { editorCard } from '../../../tools/editor/card.ts';
import { pictureNames, readingOf, spanOfLine } from '../../../tools/editor/reading.ts';
import { offLine } from '../../../tools/editor/without-rule.ts';
import { drawnPage, loadPage } from '../../drawn-page.ts';
import { sample } from '../../sample.ts';

beforeAll(loadPage);

/** The rows and the events of each line that unfolds. */
function stepsOf(text: string): { line: number; rows: StepRow[]; events: TraceEvent[] }[] {
  const reading = readingOf(text);
  const session = openSession(text);
  const steps = [];
  for (const line of new Set(reading.lines.map((one) => one.line))) {
    const span = spanOfLine(reading, line);
    if (!span) continue;
    const rows = finish(stepRows(session, span, { names: pictureNames(reading) }));
    for (const { atUs } of rows) expect(span.fromUs <= atUs && atUs <= span.toUs).toBe(true);
    const all = session.events(0, session.eventCount());
    steps.push({ line, rows, events: all.filter(({ atUs }) => span.fromUs <= atUs && atUs <= span.toUs) });
  }
  session.free();
  return steps;
}

const lastRows = (text: string): string[] =>
  (stepsOf(text).at(-1)?.rows ?? []).map(({ who, text, detail }) =>
    [who, text, detail].filter(Boolean).join(' | '),
  );

/** The messages that are sent, held, delivered or lost, without the heartbeats that steps suppress. */
function countMessages(events: readonly TraceEvent[]): number {
  const ids = new Set<number>();
  for (const { event } of events) {
    if (!('message' in event) || event.type === 'Hastened') continue;
    if (event.type === 'Lost' && event.because === 'suppressed') ids.delete(event.message);
    else ids.add(event.message);
  }
  return ids.size;
}

const messagesIn = (rows: readonly StepRow[]) => rows.reduce((sum, { messages }) => sum + messages, 0);

const LOST_ELECTION = 'servers A B C\nleader A\nput x=1 to B\ncrash A\ntry elect C';

test('a lost election unfolds into its messages and changes', () => {
  expect(lastRows(LOST_ELECTION)).toEqual([
    'C | times out: candidate in term 2',
    'C → A | vote? | Lost, because A is down',
    'C → B | vote? | B moves to term 2',
    'B → C | no: your log is behind',
  ]);
});

test.each([
  ['put x=1 to B', 'A → C | append x=1 | Lost, because this step leaves it out'],
  ['isolate C\nput x=1', 'A → C | append x=1 | Lost, because the link is cut'],
  ['hold all A->C\nput x=1', 'A → C | append x=1 | Held by a “hold” step'],
  ['drop all A->C\nput x=1', 'A → C | append x=1 | Dropped by a “drop” step'],
  ['put x=1 until AppendEntries', 'A → C | append x=1 | Still in flight'],
  ['put x=1 until AppendEntries\ncrash A', 'A → C | append x=1 (sent earlier) | Lost, because A crashes'],
  ['#| names: A=primary, C1=app\nput x=1', 'app → primary | put x=1'],
])('after “%s”, a row says “%s”', (steps, row) => {
  expect(lastRows(`servers A B C\nleader A\n${steps}`)).toContain(row);
});

test.each([
  ['servers 5\nleader S1\ncrash S5\nwait 5s', 12],
  ['servers 101\nleader S1\nput x=1\nwait 300ms', 16],
])('“%s” has few rows, which stand for all messages', (text, most) => {
  const steps = stepsOf(text);
  expect(steps.at(-1)?.rows.length).toBeLessThanOrEqual(most);
  for (const { rows, events } of steps) {
    expect(rows.length).toBeLessThanOrEqual(FIRST_ROWS);
    expect(messagesIn(rows)).toBe(countMessages(events));
  }
});

test.each(sample(readdirSync('examples/steps'), 12))(
  'the rows of %s agree with the trace, and have cards',
  async (file) => {
    const text = readFileSync(`examples/steps/${file}`, 'utf8');
    const page = await drawnPage('');
    page.dispatch({ type: 'scenarioApplied', text, isDraft: true });
    await page.settle();
    const card = {
      name: null,
      row: null,
      classes: '',
      reading: readingOf(text),
      commands: [],
      skipRule() {},
    };
    const root = document.createElement('div');
    for (const { line, rows, events } of stepsOf(text)) {
      expect(messagesIn(rows), `line ${line}`).toBe(countMessages(events));
      const elections = events.filter(
        ({ event }) => event.type === 'Noted' && event.note.type === 'Became' && event.note.role === 'leader',
      );
      expect(rows.filter((row) => row.text.startsWith('leader of'))).toHaveLength(elections.length);
      for (const { who, text: words, detail, atUs, selection } of rows) {
        const place = `line ${line}: ${who} ${words} ${detail}`;
        if (card.reading.names.size > 0) expect(place).not.toMatch(/\bS\d/);
        if (who === '' && !selection) continue; // a change of the network
        page.dispatch({ type: 'scrubbed', atUs });
        page.dispatch({ type: 'sceneChanged', changes: { selection, playing: false } });
        const viewModel = page.view();
        expect(viewModel.inspection?.type, place).toBe(selection?.type ?? 'a card');
        render(editorCard({ viewModel, state: page.state(), dispatch() {} }, { ...card, selection }), root);
        expect(root.querySelector('.inspect-body')?.textContent, place).toMatch(/\w{4}/);
      }
    }
  },
);

test.each([
  [LOST_ELECTION, /crash A\noff up-to-date-vote\ntry elect C$/],
  [LOST_ELECTION.replaceAll('\n', '; '), /crash A; off up-to-date-vote; try elect C$/],
])('“off” goes before the step that checks, and changes its result', (text, expected) => {
  const reading = readingOf(text);
  const [offset, insert] = offLine(reading, 'up-to-date-vote', reading.scenario.endUs - 10);
  const changed = text.slice(0, offset) + insert + text.slice(offset);
  expect(changed).toMatch(expected);
  expect(readingOf(changed).scenario.steps.at(-1)?.result?.brief).toMatch(/wins/);
});

test('with times, “off” is a timed command', () => {
  const text = 'servers 3\n@0ms timeout S1\n@1s end';
  expect(offLine(readingOf(text), 'one-vote', 10_000)).toEqual([
    text.indexOf('\n@1s'),
    '\n@10ms off one-vote',
  ]);
});

test('rows name an entry in the author’s words', () => {
  expect(lastRows('servers A B\nleader A\nput x=1 as "Ann"')).toContain('A | appends “Ann” as entry 2');
});
