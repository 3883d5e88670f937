import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { wordCount } from '../../../run/explain/word-count.ts';
import { advance, type Pace, paceOf } from '../../../stage/state/pace.ts';
import { startEngine } from '../../engine.ts';
import { scenarioTexts } from '../../scenarios.ts';
import { narrationOf } from '../../stories.ts';

beforeAll(startEngine);

/** How many seconds of real time pass while the playhead moves between two times. */
function seconds(pace: Pace, fromUs: number, toUs: number): number {
  return pace.reduce((total, { fromUs: start, speed }, i) => {
    const end = pace[i + 1]?.fromUs ?? Number.POSITIVE_INFINITY;
    return total + Math.max(0, Math.min(end, toUs) - Math.max(start, fromUs)) / 1e6 / speed;
  }, 0);
}

// Moves have a pace of their own, which move-by-move.long.test.ts checks.
const NARRATED = scenarioTexts().filter(({ text }) => !/^move-by-move$/m.test(text));

describe.each(NARRATED)('$name', ({ text }) => {
  const told = () => {
    const { narration, session, endUs } = narrationOf(text);
    return {
      ...narration,
      steps: narration.steps,
      flights: narration.flights,
      session,
      endUs,
      pace: paceOf(narration),
    };
  };

  test('every sentence stays for its reading time, at 200 words a minute', () => {
    const { steps, pace, endUs } = told();
    for (const { atUs, untilUs, expiresUs = untilUs, text, aside } of steps) {
      if (atUs === endUs) continue; // playback stops here, so the sentence stays
      const words = wordCount(`${text} ${aside ?? ''}`);
      expect(seconds(pace, atUs, Math.min(untilUs, expiresUs)), text).toBeGreaterThanOrEqual(
        (words / 200) * 60 - 1e-6,
      );
    }
  });

  test('no message that a step is about crosses in under 0.7 s', () => {
    const { flights, pace } = told();
    for (const { sentUs, arrivesUs } of flights)
      expect(seconds(pace, sentUs, arrivesUs), `sent at ${sentUs}`).toBeGreaterThan(0.7 - 1e-6);
  });

  test('nothing lasts longer than 5 s without news, unless a caption needs more time to be read', () => {
    const { steps, pace } = told();
    for (const { kind, atUs, untilUs, expiresUs = untilUs, text } of steps) {
      const longest = kind === 'caption' ? Math.max(5, (wordCount(text) / 200) * 60) : 5;
      expect(seconds(pace, atUs, Math.min(untilUs, expiresUs)), text).toBeLessThanOrEqual(longest + 1e-6);
      expect(seconds(pace, expiresUs, untilUs), `after ${text}`).toBeLessThanOrEqual(5 + 1e-6);
    }
  });
});

describe('the first story', () => {
  const text = readFileSync('scenarios/first-value.raft', 'utf8');

  test('shows an election and a committed write within a minute', () => {
    const { narration, session } = narrationOf(text);
    const pace = paceOf(narration);
    const committed = session.events(0, session.eventCount()).find(({ event }) => event.type === 'Returned');
    expect(committed?.event).toMatchObject({ outcome: { type: 'Ok' } });
    expect(seconds(pace, 0, committed?.atUs ?? Number.POSITIVE_INFINITY)).toBeLessThan(60);
  });

  /** Chosen by what the messages are, not by what the narration says about them. */
  test('shows every vote and every copy of the value on its way for 0.7 s', () => {
    const { narration, session } = narrationOf(text);
    const pace = paceOf(narration);
    const events = session.events(0, session.eventCount());
    const matters = /"(RequestVote|RequestVoteReply|Request|Response)"|put x=10/;
    const sent = events.filter(
      ({ event }) => event.type === 'Sent' && matters.test(JSON.stringify(event.packet)),
    );
    const first = sent.filter(({ atUs }) => atUs < 630_000); // later copies are retries
    expect(first.length).toBe(4 + 4 + 1 + 4);
    for (const { atUs, event } of first)
      if (event.type === 'Sent') expect(seconds(pace, atUs, event.arrivesUs)).toBeGreaterThan(0.7);
  });
});

describe('the player', () => {
  const PACE: Pace = [
    { fromUs: 0, speed: 1 },
    { fromUs: 100_000, speed: 0.01 },
    { fromUs: 110_000, speed: 0.5 },
  ];

  test('slows down exactly where the pace does, even within one frame', () => {
    expect(advance(PACE, 90_000, 0.01)).toBeCloseTo(100_000);
    expect(advance(PACE, 90_000, 0.11)).toBeCloseTo(101_000);
    expect(advance(PACE, 90_000, 1.03)).toBeCloseTo(120_000);
    expect(advance([], 0, 1)).toBeGreaterThan(0);
  });
});
