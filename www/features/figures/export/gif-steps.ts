// The frames of a GIF of steps. It rests after each step, which costs no bytes, so only the motion between the rests has a limit.

import { advance, type Pace, readingSeconds } from '../../../stage/state/pace.ts';
import type { Stop } from '../../../stage/state/stops/of-steps.ts';
import { FRAME_MS, type GifFrame } from './gif-frames.ts';

/** What a figure shows at one time. */
export interface Sample {
  readonly sentence: string;
  /** The captions of its cases. */
  readonly captions: readonly string[];
  readonly pace: Pace;
}

/** The moving frames of one step, and of all steps. A step that needs more plays faster. */
const MOST_FRAMES = { step: 80, all: 600 };
/** Long enough to notice a step that has no new sentence, to read the shortest one, and to see that the story is over. */
const LEAST_REST_S = { silent: 0.6, told: 1.5, last: 3 };

export function* framesOfSteps(
  fromUs: number,
  rests: readonly Stop[],
  sampleAt: (atUs: number) => Sample,
): Generator<GifFrame> {
  const most = Math.min(MOST_FRAMES.step, Math.floor(MOST_FRAMES.all / rests.length));
  let leftUs = fromUs;
  let read: readonly string[] = [];
  for (const [i, { atUs, leavesUs = atUs + 1 }] of rests.entries()) {
    yield* motion(leftUs, atUs, most, sampleAt);
    const { sentence, captions } = sampleAt(atUs);
    const texts = [sentence, ...captions].filter((text) => text !== '');
    const unread = texts.filter((text) => !read.includes(text)).join(' ');
    let least = unread === '' ? LEAST_REST_S.silent : LEAST_REST_S.told;
    if (i === rests.length - 1) least = LEAST_REST_S.last;
    const delayMs = 1000 * Math.max(least, readingSeconds(unread));
    yield { atUs, sentence, delayMs, leastStepUs: 0 };
    read = texts;
    leftUs = leavesUs;
  }
}

/** At most `most` frames, at the figure's own pace if that fits. */
function motion(fromUs: number, toUs: number, most: number, sampleAt: (atUs: number) => Sample): GifFrame[] {
  if (most === 0) return [];
  for (let seconds = FRAME_MS / 1000; ; seconds *= 1.3) {
    const frames: GifFrame[] = [];
    let exactUs = fromUs;
    while (exactUs < toUs && frames.length < most) {
      const atUs = Math.floor(exactUs);
      const { sentence, pace } = sampleAt(atUs);
      frames.push({ atUs, sentence, delayMs: FRAME_MS, leastStepUs: 0 });
      exactUs = advance(pace, exactUs, seconds);
    }
    if (exactUs >= toUs) return frames;
  }
}
