// What the page shows of a program, as a link or a reload restores it.

import type { Course } from '../../generated/own.ts';
import { oneOf, POSITION, TIME } from '../../stage/scene/formats.ts';
import { integerIn, readParameters, writeParameters } from '../../stage/shell/parameters.ts';
import { shownRun } from './selectors.ts';
import type { Bookmark, WriteState } from './state.ts';

/** `atUs` is the playhead of the cluster. */
export function bookmarkOf(state: WriteState, atUs: number): Bookmark {
  const { chosen, view, showsSolution, watched, board, picture } = state;
  return {
    chosen,
    view,
    showsSolution,
    watched: watched && { ...watched, atUs },
    restoredWorked: state.restoredWorked ?? state.worked,
    restoredPicture: board?.text === shownRun(state) && picture !== board.first ? picture : null,
  };
}

export function writeBookmark({
  chosen,
  view,
  showsSolution,
  watched,
  restoredWorked,
  restoredPicture,
}: Bookmark): string {
  const common = { stage: chosen, pane: view !== 'run' && view };
  if (watched !== null) {
    const show = watched.program === 'built-in' && 'built-in';
    return writeParameters({ ...common, show, at: watched.atUs > 0 && TIME.write(watched.atUs) });
  }
  const show = showsSolution ? 'solution' : 'verdict';
  const picture = restoredPicture !== null && POSITION.write(restoredPicture);
  return writeParameters({ ...common, show, worked: restoredWorked, picture });
}

/** Reads the URL's parameters. Without any, a link plays its `run` from the start. */
export function readBookmark({ stages }: Course, run: string | null): Bookmark {
  const { stage, pane, show, at, worked, picture } = readParameters({
    stage: integerIn(1, stages.length),
    pane: oneOf(['code', 'run', 'stages']).read,
    show: oneOf(['verdict', 'solution', 'built-in']).read,
    at: TIME.read,
    worked: integerIn(0, stages.length),
    picture: POSITION.read,
  });
  const watches = run !== null && show !== 'verdict' && show !== 'solution';
  return {
    chosen: stage ?? null,
    view: pane ?? (run === null ? 'code' : 'run'),
    showsSolution: show === 'solution',
    watched: watches ? { text: run, program: show ?? 'mine', atUs: at ?? 0 } : null,
    restoredWorked: worked ?? null,
    restoredPicture: picture ?? null,
  };
}
