import { describe, expect, it } from 'vitest';
import type { LessonPlace } from '../../lessons/progress.ts';
import { mergePlaces, validPlaces } from '../../shell/lesson-places.ts';

const RIGHT = { chosen: ['S1'], result: 'right' } as const;
const WRONG = { chosen: ['S2'], result: 'wrong' } as const;
const place = (more: Partial<LessonPlace>): LessonPlace => ({
  step: 0,
  screen: 0,
  at: 0,
  round: 0,
  answers: {},
  ...more,
});

describe('the places in lessons', () => {
  it('keeps the later place, and the answers and lessons of both tabs', () => {
    const one = { a: place({ step: 5, at: 1, answers: { 4: RIGHT } }), b: place({ step: 1 }) };
    const other = { a: place({ step: 2, at: 2, answers: { 1: WRONG } }) };
    const both = { a: place({ step: 2, at: 2, answers: { 1: WRONG, 4: RIGHT } }), b: one.b };
    expect(mergePlaces(one, other)).toEqual(both);
    expect(mergePlaces(other, one)).toEqual(both);
  });

  it('keeps the first answer to a question until the next round', () => {
    const first = { a: place({ answers: { 1: WRONG, 2: WRONG } }) };
    const again = place({ at: 1, answers: { 1: RIGHT } });
    expect(mergePlaces(first, { a: again }).a?.answers).toEqual(first.a.answers);
    const nextRound = { a: { ...again, round: 1 } };
    expect(mergePlaces(first, nextRound)).toEqual(nextRound);
    expect(mergePlaces(nextRound, first)).toEqual(nextRound);
  });

  it('drops what is malformed, and keeps the rest', () => {
    for (const value of [null, 3, 'text', [place({})]]) expect(validPlaces(value)).toEqual({});
    const answers = { 1: RIGHT, 2: null, 3: { chosen: [1], result: 'right' }, 4: { chosen: [] }, x: RIGHT };
    const stored = { a: { ...place({}), answers }, b: place({ step: -1 }), c: { step: 1 }, d: null };
    expect(validPlaces(stored)).toEqual({ a: place({ answers: { 1: RIGHT } }) });
  });
});
