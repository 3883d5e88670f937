// The path of *Raft in one evening*, the visitor's place on it, and the file of progress.

import { readFileSync } from 'node:fs';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { readTopics } from '../../../scripts/lib/catalog.mjs';
import { EVENING } from '../../scenario/evening.ts';
import { eveningUrl, SUMMARY_URL } from '../../scenario/topics.ts';
import { eveningPlace, eveningProgress } from '../../shell/evening-progress.ts';
import { storePlaces } from '../../shell/lesson-places.ts';
import { syncResults } from '../../shell/lesson-results.ts';
import { mergeProgressFile, progressFile, storageFailure } from '../../shell/progress-file.ts';
import { puzzlePlaces, storePuzzlePlaces } from '../../shell/puzzle-places.ts';
import { markHelp, markSolved } from '../../shell/solved-puzzles.ts';
import { LEARN_PAGE_LABELS } from '../../translations/learn-pages.ts';
import { FakeStorage } from '../fake-storage.ts';

const newBrowser = () => void vi.stubGlobal('localStorage', new FakeStorage());
beforeEach(newBrowser);

const visitLesson = (name: string, at: number) =>
  storePlaces({
    [name]: { step: 2, screen: 0, at, round: 0, answers: { 1: { chosen: ['S1'], result: 'right' } } },
  });
const visitPuzzle = (name: string, at: number) =>
  storePuzzlePlaces({ [name]: { text: `moves at ${at}`, at } });
const merge = (text: string) => mergeProgressFile(new Blob([text]));

test('the path leads through seven chapters to the summary', () => {
  expect(EVENING.filter(({ kind }) => kind === 'lesson').map(({ chapter }) => chapter)).toEqual([
    1, 2, 3, 4, 5, 6, 7,
  ]);
  expect(EVENING.map(({ nextUrl }) => nextUrl)).toEqual([...EVENING.slice(1).map(eveningUrl), SUMMARY_URL]);
});

test('each Chinese text of the pages in learn/ is used', () => {
  const pages = ['learn-page', 'topic-page', 'course-pages'].map((name) =>
    readFileSync(`scripts/lib/${name}.mjs`, 'utf8'),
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

  test('leads to the latest place, or past it once that is finished, and not back to what was skipped', () => {
    visitPuzzle('ghost', 1);
    visitLesson('07-partitions', 2);
    expect(eveningProgress().current?.name).toBe('07-partitions');
    syncResults({ completed: ['07-partitions'] });
    markSolved('three-leaders', 'helped');
    expect(eveningProgress().current?.name).toBe('lost-write');
    visitPuzzle('ghost', 3);
    markSolved('ghost', 'unaided');
    expect(eveningProgress().current).toBeUndefined();
  });

  test('keeps the puzzles of two tabs, and the later moves of each', () => {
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
      completed: ['08-clients', '01-consensus'],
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
  ])('“%s” is %s, and changes nothing', async (text, outcome) => {
    makeProgress();
    const before = { ...localStorage };
    expect(await merge(text)).toBe(outcome);
    expect({ ...localStorage }).toEqual(before);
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
