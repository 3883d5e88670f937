// Links contain a reader's moves. Each row of `released-moves.json` was recorded with the release that it names, and never changes.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { readAttempts } from '../../../features/what-if/attempts.ts';
import { cutStory, withMoves } from '../../../features/what-if/cut-story.ts';
import { openLink } from '../../../run/scenario/links.ts';
import { lineOf, MOVES } from '../../../stage/moves/typed/kinds.ts';
import { fieldsIn } from '../../../stage/scene/url.ts';
import { ENGINE, startEngine } from '../../engine.ts';

beforeAll(startEngine);

type RecordedMove = Record<'key' | 'release' | 'link' | 'line' | 'label' | 'fingerprint', string>;

const RECORDED: RecordedMove[] = JSON.parse(readFileSync('www/test/released-moves.json', 'utf8'));

test('each move has a recorded link', () => {
  expect(RECORDED.map(({ key }) => key).sort()).toEqual(Object.keys(MOVES).sort());
});

test.each(RECORDED)('a link of $release that ends with $key keeps its run', async (recorded) => {
  const opened = await openLink(ENGINE, recorded.link);
  const variations = fieldsIn(new URLSearchParams(), opened?.notes ?? {}).get('variations');
  const [attempt] = readAttempts(variations ?? '');
  const move = attempt?.moves.at(-1);
  if (!opened || !attempt || !move) throw new Error('The link has no move.');
  const cut = cutStory(opened.text, attempt);
  const session = ENGINE.open(withMoves(cut, attempt.moves));
  session.seek(session.scenario().endUs);
  expect(recorded).toMatchObject({
    key: move[0],
    line: lineOf(move),
    label: cut.wording.move(move),
    fingerprint: session.fingerprint(),
  });
  session.free();
});
