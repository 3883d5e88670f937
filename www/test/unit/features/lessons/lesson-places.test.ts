import { describe, expect, it } from 'vitest';
import type { LessonPlace } from '../../../../features/lessons/progress.ts';
import { mergePlaces, validPlaces } from '../../../../features/lessons/storage/places.ts';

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
  it('keeps the further place, and the answers and lessons of both browsers', () => {
    const one = { a: place({ step: 5, at: 1, answers: { 4: RIGHT } }), b: place({ step: 1 }) };
    const other = { a: place({ step: 2, at: 2, answers: { 1: WRONG } }) };
    const both = { a: place({ step: 5, at: 1, answers: { 1: WRONG, 4: RIGHT } }), b: one.b };
    expect(mergePlaces(one, other)).toEqual(both);
    expect(mergePlaces(other, one)).toEqual(both);
  });

  it('keeps the better answer to a question until the next round', () => {
    const first = { a: place({ answers: { 1: WRONG, 2: WRONG } }) };
    const again = place({ at: 1, answers: { 1: RIGHT } });
    expect(mergePlaces(first, { a: again }).a?.answers).toEqual({ 1: RIGHT, 2: WRONG });
    expect(mergePlaces({ a: again }, first).a?.answers).toEqual({ 1: RIGHT, 2: WRONG });
    const nextRound = { a: { ...again, round: 1 } };
    expect(mergePlaces(first, nextRound)).toEqual(nextRound);
    expect(mergePlaces(nextRound, first)).toEqual(nextRound);
  });

  it('ranks places by their step, moves, screen and time, in either direction', () => {
    const moves = (text: string) => ({ moves: { text, atUs: 1 } });
    const ranked = [
      place({ screen: 2, at: 8 }),
      place({ screen: 2, at: 9 }),
      place({ screen: 3, at: 7 }),
      place({ at: 6, ...moves('heal\n') }),
      place({ at: 6, ...moves('crash S1\n') }),
      place({ at: 5, ...moves('heal\nheal\n') }),
      place({ step: 1, at: 4 }),
    ];
    for (const [i, one] of ranked.entries())
      for (const [j, other] of ranked.entries())
        expect(mergePlaces({ a: one }, { a: other }).a).toEqual(ranked[Math.max(i, j)]);
  });

  it('drops what is malformed, and keeps the rest', () => {
    for (const value of [null, 3, 'text', [place({})]]) expect(validPlaces(value)).toEqual({});
    const answers = { 1: RIGHT, 2: null, 3: { chosen: [1], result: 'right' }, 4: { chosen: [] }, x: RIGHT };
    const stored = { a: { ...place({}), answers }, b: place({ step: -1 }), c: { step: 1 }, d: null };
    expect(validPlaces(stored)).toEqual({ a: place({ answers: { 1: RIGHT } }) });
  });
});
