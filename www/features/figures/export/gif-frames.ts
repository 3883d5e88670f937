// Turns the time that a figure gives its reader into long frames.

/** GIF counts in hundredths of a second, and this is 20 frames a second. */
export const FRAME_MS = 50;

export interface GifFrame {
  readonly atUs: number;
  readonly sentence: string;
  readonly delayMs: number;
  /** A shorter step to the next frame only passes the time until the sentence is read. */
  readonly leastStepUs: number;
}

/**
 * A live figure slows down while its sentence is read. In a GIF, a crawl costs as many bytes as quick motion. So the first frame of a
 * sentence waits instead, and the others follow at the usual speed. Each sentence lasts as long as before.
 */
export function withPauses(frames: readonly GifFrame[]): GifFrame[] {
  const kept: (Omit<GifFrame, 'delayMs'> & { delayMs: number })[] = [];
  let first = 0;
  for (const [i, frame] of frames.entries()) {
    const [last, pause] = [kept.at(-1), kept[first]];
    if (!last || !pause || frame.sentence !== last.sentence) {
      first = kept.push({ ...frame }) - 1;
      continue;
    }
    const leastUs = Math.min(last.leastStepUs, frame.leastStepUs);
    const [dueUs, beforeUs] = [last.atUs + leastUs, frames[i - 1]?.atUs ?? 0];
    if (frame.atUs === last.atUs) last.delayMs += frame.delayMs;
    else if (i === frames.length - 1 || frame.atUs - beforeUs >= leastUs) kept.push({ ...frame });
    else if (frame.atUs < dueUs) pause.delayMs += frame.delayMs;
    else kept.push({ ...frame, atUs: Math.max(dueUs, beforeUs) });
  }
  return kept;
}

/**
 * Previews and paused GIFs show only the first frame, so that should say something. A GIF loops, so the frames before the first telling one
 * can follow the last. If there is none, the outcome comes first.
 */
export function beginningWith(
  frames: readonly GifFrame[],
  isTelling: (frame: GifFrame) => boolean,
): GifFrame[] {
  const first = frames.findIndex(isTelling); // -1 is the last
  return [...frames.slice(first), ...frames.slice(0, first)];
}

/** Joins short frames until each lasts this long. The last frame and the pauses stay. */
export function thinned(frames: readonly GifFrame[], leastMs: number): GifFrame[] {
  const kept: GifFrame[] = [];
  for (const frame of frames) {
    const last = kept.at(-1);
    if (last && last.delayMs < leastMs && frame.delayMs < leastMs)
      kept[kept.length - 1] = { ...last, delayMs: last.delayMs + frame.delayMs };
    else kept.push(frame);
  }
  return kept;
}
