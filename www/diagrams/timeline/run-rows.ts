// The heights in the timeline below the stage. The page needs them before the drawing code has loaded.

export interface RunRows {
  readonly hasServerLanes: boolean;
  readonly fontSize: number;
  /** Where the first lane begins. The playhead's grip is above it. */
  readonly top: number;
  readonly laneHeight: number;
  readonly pitch: number;
  readonly height: number;
}

/** `servers` is the number of lanes, or 0 if all servers share one. */
export function runRows(servers: number, fontSize: number, padding = 2): RunRows {
  const top = 7;
  const laneHeight = servers > 0 ? fontSize + padding : Math.max(20, fontSize + 4);
  const pitch = laneHeight + 2;
  const height = top + (servers > 0 ? servers * pitch + fontSize + 7 : laneHeight + 4);
  return { hasServerLanes: servers > 0, fontSize, top, laneHeight, pitch, height };
}
