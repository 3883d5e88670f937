// The speeds of playback.

/** Simulated seconds per second. */
export const SPEEDS = [0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10] as const;
/** 1/10×: an election takes about two seconds to watch. */
export const DEFAULT_SPEED = 6;

/** Simulated seconds per second at a position in {@link SPEEDS}. */
export const speedAt = (position: number | null): number => SPEEDS[position ?? DEFAULT_SPEED] ?? 1;

/** The position of the speed that is nearest to this one. */
export function nearestSpeed(requested: number): number {
  const distances = SPEEDS.map((speed) => Math.abs(Math.log(speed / requested)));
  return distances.indexOf(Math.min(...distances));
}

/** A speed as text: `1/10×` or `2×`. */
export function speedLabel(position: number): string {
  const speed = speedAt(position);
  return speed < 1 ? `1/${Math.round(1 / speed)}×` : `${speed}×`;
}
