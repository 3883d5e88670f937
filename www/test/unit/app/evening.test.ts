// The path of *Raft in one evening*, the visitor's place on it, and the file of progress.

import { readFileSync } from 'node:fs';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { readTopics } from '../../../../scripts/site/catalog.mjs';
import { eveningPlace, eveningProgress } from '../../../app/evening/progress.ts';
import { mergeProgressFile, progressFile, storageFailure } from '../../../app/evening/progress-file.ts';
import { addPlaces } from '../../../features/lessons/storage/places.ts';
import { syncResults } from '../../../features/lessons/storage/results.ts';
import { addPuzzlePlaces, puzzlePlaces } from '../../../features/puzzles/storage/places.ts';
import { markHelp, markSolved } from '../../../features/puzzles/storage/solved.ts';
import { EVENING, type EveningStop } from '../../../run/scenario/evening.ts';
import { eveningUrl, SUMMARY_URL } from '../../../run/scenario/topics.ts';
import { LEARN_PAGE_LABELS } from '../../../site/learn/chinese.ts';
import { FakeStorage } from '../../fake-storage.ts';

const newBrowser = () => void vi.stubGlobal('localStorage', new FakeStorage());
beforeEach(newBrowser);

const visitLesson = (name: string, at: number) =>
  addPlaces({
    [name]: { step: 2, screen: 0, at, round: 0, answers: { 1: { chosen: ['S1'], result: 'right' } } },
  });
const visitPuzzle = (name: string, at: number) => addPuzzlePlaces({ [name]: { text: `moves at ${at}`, at } });
const merge = (text: string) => mergeProgressFile(new Blob([text]));

test('the path leads through nine chapters to the summary', () => {
  expect(EVENING.filter(({ kind }) => kind === 'lesson').map(({ chapter }) => chapter)).toEqual([
    1, 2, 3, 4, 5, 6, 7, 8, 9,
  ]);
  expect(EVENING.map(({ nextUrl }) => nextUrl)).toEqual([...EVENING.slice(1).map(eveningUrl), SUMMARY_URL]);
});

test('the evening takes less than 100 minutes', () => {
  expect(EVENING.reduce((sum, { minutes }) => sum + minutes, 0)).toBeLessThan(100);
});

test('each Chinese text of the pages in learn/ is used', () => {
  const pages = ['learn-page', 'topic-page', 'course-pages'].map((name) =>
    readFileSync(`scripts/site/${name}.mjs`, 'utf8'),
  );
  const topics = readTopics().flatMap(({ lead, question, point, story }) => [lead, question, point, story]);
  const texts = [...pages, ...topics].join('\n').replaceAll('\\u00a0', '\u00a0');
  expect(Object.keys(LEARN_PAGE_LABELS).filter((label) => !texts.includes(label))).toEqual([]);
});

describe('Continue', () => {
  test('begins with the first lesson, and counts the results of earlier releases', () => {
    expect(eveningProgress()).toMatchObject({ hasBegun: false, current: { name: '01-consensus' } });
    expect(eveningPlace()).toBeNull();
    localStorage.setItem('raft-playground.lessons-done', '["01-consensus", "06-figure-8"]');
    expect(eveningPlace()).toEqual({ url: '?puzzle=three-copies&evening', title: 'The replicated log' });
  });

  test('leads someone who has finished the evening of release 0.15.0 to its two new chapters', () => {
    const lessons = '01-consensus 02-elections 07-partitions 09-quorums 08-clients 11-reading 06-figure-8';
    const puzzles = `three-copies quiet-election same-term three-leaders lost-write new-leader acknowledged-write
      longest-log late-message applied-twice old-leader fresh-leader figure-8 ghost`;
    syncResults({ completed: lessons.split(' ') });
    for (const name of puzzles.split(/\s+/)) markSolved(name, 'unaided');
    visitPuzzle('ghost', 1);
    const { done, current } = eveningProgress();
    const open = EVENING.filter((stop) => !done.includes(stop)).map(({ topic }) => topic.title);
    expect([...new Set(open)]).toEqual(['Log repair', 'Crashes and disks']);
    expect(current?.name).toBe('05-repair');
    expect(Object.keys(JSON.parse(progressFile()).solvedPuzzles)).toHaveLength(14);
  });

  test('leads to the latest place, or past it once that is finished, and only then to what was skipped', () => {
    visitPuzzle('ghost', 1);
    visitLesson('07-partitions', 2);
    expect(eveningProgress().current?.name).toBe('07-partitions');
    syncResults({ completed: ['07-partitions'] });
    markSolved('three-leaders', 'helped');
    expect(eveningProgress().current?.name).toBe('lost-write');
    visitPuzzle('ghost', 3);
    markSolved('ghost', 'unaided');
    expect(eveningProgress().current?.name).toBe('01-consensus');
  });

  test.each(EVENING)('comes round to $name, and ends only when that is done too', (last) => {
    const finish = ({ kind, name }: EveningStop) =>
      kind === 'lesson' ? syncResults({ completed: [name] }) : markSolved(name, 'helped');
    for (const stop of EVENING) if (stop !== last) finish(stop);
    visitPuzzle('ghost', 1);
    expect(eveningProgress().current).toBe(last);
    finish(last);
    expect(eveningProgress().current).toBeUndefined();
  });

  test('keeps the puzzles of two browsers, and the later of two equally long attempts', () => {
    visitPuzzle('ghost', 2);
    visitPuzzle('figure-8', 1);
    visitPuzzle('ghost', 1);
    expect(puzzlePlaces()).toMatchObject({ ghost: { at: 2 }, 'figure-8': { at: 1 } });
  });
});

describe('the file of progress', () => {
  function makeProgress(): string {
    syncResults({ completed: ['01-consensus'], scores: { '01-consensus': { unaided: 1, questions: 2 } } });
    visitLesson('02-elections', 5);
    visitPuzzle('ghost', 4);
    markSolved('three-copies', 'helped');
    markHelp('three-copies', 'hint');
    return progressFile();
  }

  test('carries everything to another browser', async () => {
    const file = makeProgress();
    newBrowser();
    expect(await merge(file)).toBe('merged');
    expect(progressFile()).toBe(file);
  });

  test('removes nothing, and keeps the better result', async () => {
    const file = makeProgress();
    newBrowser();
    syncResults({ completed: ['08-clients'] });
    markSolved('three-copies', 'unaided');
    visitPuzzle('ghost', 9);
    await merge(file);
    expect(JSON.parse(progressFile())).toMatchObject({
      completed: ['01-consensus', '08-clients'],
      solvedPuzzles: { 'three-copies': 'unaided' },
      puzzlePlaces: { ghost: { at: 9 } },
    });
  });

  test.each([
    ['', 'foreign'],
    ['null', 'foreign'],
    ['raft 1\nservers 3', 'foreign'],
    ['{"name": "package"}', 'foreign'],
    ['{"completed":["08-clients"],"sco', 'damaged'],
    ['{"completed":["08-clients", 3],"scores":{}}', 'damaged'],
    ['{"completed":["08-clients"],"scores":[]}', 'damaged'],
    ['{"completed":["08-clients"],"scores":{},"solvedPuzzles":{"ghost":"yes"}}', 'damaged'],
    ['{"completed":["08-clients"],"scores":{},"puzzlePlaces":{"ghost":null}}', 'damaged'],
    ['{"completed":["08-clients"],"scores":{},"lessonPlaces":{"a":{"step":-1}}}', 'damaged'],
    ['{"completed":[],"scores":{},"puzzlePlaces":{"ghost":{"text":"","at":1,"others":[1]}}}', 'damaged'],
  ])('“%s” is %s, and changes nothing', async (text, outcome) => {
    makeProgress();
    const before = { ...localStorage };
    expect(await merge(text)).toBe(outcome);
    expect({ ...localStorage }).toEqual(before);
  });

  test('is damaged if it is nested too deeply to compare', async () => {
    const nested = '['.repeat(500_000) + ']'.repeat(500_000);
    expect(await merge(`{"completed":${nested},"scores":{}}`)).toBe('damaged');
  });

  const puzzles = (count: number, value: unknown) =>
    Object.fromEntries(Array.from({ length: count }, (_, i) => [`puzzle-${i}`, value]));

  test.each([
    ['30 MB', { note: ' '.repeat(30_000_000) }],
    ['5,000 solved puzzles', { solvedPuzzles: puzzles(5_000, 'helped') }],
    ['help in 5,000 puzzles', { puzzleHelp: puzzles(5_000, 'hint') }],
    ['moves in 5,000 puzzles', { puzzlePlaces: puzzles(5_000, { text: '', at: 1 }) }],
    ['so many puzzles that a stored one would go', { solvedPuzzles: puzzles(500, 'helped') }],
  ])('is too large with %s, and changes nothing', async (_, members) => {
    makeProgress();
    const before = { ...localStorage };
    expect(await merge(JSON.stringify({ completed: [], scores: {}, ...members }))).toBe('large');
    expect({ ...localStorage }).toEqual(before);
  });

  test('can have 500 puzzles', async () => {
    const file = JSON.stringify({ completed: [], scores: {}, solvedPuzzles: puzzles(500, 'helped') });
    expect([await merge(file), await merge(file)]).toEqual(['merged', 'merged']);
  });

  test('without progress stores nothing', async () => {
    expect(await merge(progressFile())).toBe('merged');
    expect({ ...localStorage }).toEqual({});
  });

  test('keeps the best score, whichever release had more questions', async () => {
    const files = [3, 1].map((questions) =>
      JSON.stringify({ completed: [], scores: { a: { unaided: questions, questions } } }),
    );
    for (const order of [files, files.toReversed()]) {
      newBrowser();
      for (const file of order) await merge(file);
      expect(syncResults().scores).toEqual({ a: { unaided: 3, questions: 3 } });
    }
  });

  test('of release 0.15.0 opens whole, and what that only opened removes nothing', async () => {
    const position = 'raft 1\nservers 5\nmove-by-move\n';
    const worked = {
      completed: ['01-consensus'],
      scores: { '07-partitions': { unaided: 1, questions: 3 } },
      solvedPuzzles: { 'three-copies': 'unaided' },
      puzzleHelp: { ghost: 'hint' },
      lessonPlaces: {
        '07-partitions': {
          step: 2,
          screen: 1,
          at: 5,
          round: 0,
          answers: { 1: { chosen: ['S3'], result: 'right' } },
        },
      },
      puzzlePlaces: { ghost: { text: `${position}move elect S3\nelect S3\n`, at: 6 } },
    };
    const opened = {
      completed: [],
      scores: {},
      solvedPuzzles: {},
      puzzleHelp: {},
      lessonPlaces: { '07-partitions': { step: 0, screen: 0, at: 8, round: 0, answers: {} } },
      puzzlePlaces: { ghost: { text: position, at: 9 } },
    };
    for (const order of [[worked], [worked, opened], [opened, worked]]) {
      newBrowser();
      for (const file of order) expect(await merge(JSON.stringify(file))).toBe('merged');
      expect(JSON.parse(progressFile())).toEqual(worked);
    }
  });

  test('changes nothing if the room ends in the middle of it', async () => {
    const file = makeProgress();
    newBrowser();
    const { setItem } = FakeStorage.prototype;
    const fault = vi.spyOn(FakeStorage.prototype, 'setItem').mockImplementation((key, text) => {
      if (/puzzle-places|probe/.test(key)) throw new DOMException('', 'QuotaExceededError');
      setItem.call(localStorage, key, text);
    });
    expect(await merge(file)).toBe('unstored');
    expect({ ...localStorage }).toEqual({});
    expect(storageFailure()).toBe('full');
    fault.mockRestore();
    expect(storageFailure()).toBeNull();
    vi.stubGlobal('localStorage', undefined);
    expect(storageFailure()).toBe('blocked');
  });
});
