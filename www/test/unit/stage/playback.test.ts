import { expect, test } from 'vitest';
import { Player } from '../../../stage/shell/playback.ts';

/** A player whose frames the test runs one by one. Its simulation reaches every requested time. */
function createPlayer(speed: number) {
  let frame: ((now: number) => void) | null = null;
  const ticks: number[] = [];
  const player = new Player({
    tick: (atUs) => {
      ticks.push(atUs);
      player.follow(atUs, true, speed);
    },
    requestFrame: (callback) => {
      frame = callback;
      return 1;
    },
    cancelFrame: () => {
      frame = null;
    },
  });
  const runFrame = (now: number) => {
    const due = frame;
    frame = null;
    due?.(now);
  };
  return { player, ticks, runFrame, isFrameRequested: () => frame !== null };
}

test('real time becomes simulated time at the chosen speed', () => {
  const { player, ticks, runFrame } = createPlayer(0.1);
  player.follow(0, true, 0.1);
  for (const now of [1000, 1020, 1040]) runFrame(now);
  expect(ticks).toEqual([2_000, 4_000]);
});

test('slow motion loses no fractions of a microsecond', () => {
  const { player, ticks, runFrame } = createPlayer(0.001);
  player.follow(0, true, 0.001);
  for (let i = 0; i <= 1000; i++) runFrame(i * 16.7);
  expect(ticks[ticks.length - 1]).toBe(16_700);
});

test('a slow frame does not make the run jump', () => {
  const { player, ticks, runFrame } = createPlayer(1);
  player.follow(0, true, 1);
  runFrame(0);
  runFrame(60_000);
  expect(ticks).toEqual([100_000]);
});

test('playback continues from the new position of the playhead', () => {
  const { player, ticks, runFrame } = createPlayer(1);
  player.follow(0, true, 1);
  runFrame(0);
  runFrame(10);
  player.follow(500_000, true, 1);
  runFrame(20);
  expect(ticks).toEqual([10_000, 510_000]);
});

test('playback waits for a simulation that is too slow', () => {
  let frame: ((now: number) => void) | null = null;
  const ticks: number[] = [];
  const player = new Player({
    tick: (atUs) => {
      ticks.push(atUs);
      player.follow(ticks.length * 1_000, true, 1); // the simulation advances by only one millisecond per frame
    },
    requestFrame: (callback) => {
      frame = callback;
      return 1;
    },
    cancelFrame: () => {},
  });
  player.follow(0, true, 1);
  for (const now of [0, 16, 32, 48]) (frame as ((now: number) => void) | null)?.(now);
  expect(ticks).toEqual([16_000, 17_000, 18_000]);
});

test('no animation frames are requested while paused', () => {
  const { player, isFrameRequested } = createPlayer(1);
  player.follow(0, false, 1);
  expect(isFrameRequested()).toBe(false);
  player.follow(0, true, 1);
  expect(isFrameRequested()).toBe(true);
  player.follow(0, false, 1);
  expect(isFrameRequested()).toBe(false);
});

test('time during a pause is not simulated', () => {
  const { player, ticks, runFrame } = createPlayer(1);
  player.follow(0, true, 1);
  runFrame(0);
  runFrame(10);
  player.follow(10_000, false, 1);
  player.follow(10_000, true, 1);
  runFrame(90);
  runFrame(100);
  expect(ticks).toEqual([10_000, 20_000]);
});
