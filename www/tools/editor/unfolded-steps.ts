// Computes the rows of the unfolded steps, and again when the text above them changes.

import type { StepRow } from '../../app/text-editor/folded-rows.ts';
import { messageOf } from '../../base/browser/errors.ts';
import { openSession } from '../../base/engine/engine.ts';
import { Lazy } from '../../base/engine/lazy.ts';
import { partOf } from '../../base/engine/outline.ts';
import type { Sliced } from '../../base/engine/sliced.ts';
import type { LiveText } from './live-text.ts';
import { pictureNames, type Reading, readingAt, spanOfLine } from './reading.ts';

const STEP_ROWS = new Lazy(() => import('../../app/text-editor/step-rows.ts'));

/** What each list of rows was computed from. */
const sources = new WeakMap<readonly StepRow[], string>();

const remark = (text: string, atUs: number): StepRow[] => [
  { who: '', text, detail: '', look: 'repeats', atUs, selection: null, messages: 0 },
];

export async function updateRows(live: LiveText): Promise<void> {
  const { pane, current } = live;
  if (!current) return;
  const isCurrent = () => live.current?.text === current.text;
  for (const [line, shown] of pane.unfolded) {
    const reading = readingAt(current, line);
    const span = spanOfLine(reading, line);
    if (!span) {
      pane.showRows(line, []);
      continue;
    }
    const names = pictureNames(reading);
    const above = reading.statements
      .filter((one) => one.line <= line)
      .map((one) => partOf(reading.text, one));
    const source = JSON.stringify([above, [...names], span]);
    if (shown && sources.get(shown) === source) continue;
    try {
      const { stepRows } = await STEP_ROWS.load();
      if (!isCurrent()) return;
      const work = inSession(reading, (session) => stepRows(session, span, { names }));
      live.untilEdited(work, (found) => {
        const rows = found.length > 0 ? found : remark('Nothing is sent, and nothing changes.', span.toUs);
        sources.set(rows, source);
        if (isCurrent()) pane.showRows(line, rows);
      });
    } catch (thrown) {
      if (isCurrent()) pane.showRows(line, remark(messageOf(thrown), span.toUs));
    }
  }
}

function* inSession<Result>(
  { run }: Reading,
  work: (session: ReturnType<typeof openSession>) => Sliced<Result>,
): Sliced<Result> {
  const session = openSession(run);
  try {
    return yield* work(session);
  } finally {
    session.free();
  }
}
