// @vitest-environment happy-dom

// Texts with `case` lines in the editor.

import { beforeAll, describe, expect, test, vi } from 'vitest';
import { completionsAt, helpAt } from '../../../app/text-editor/grammar.ts';
import { lineBeforeStep, withSwitch } from '../../../app/text-editor/line-edits.ts';
import { withCase } from '../../../base/engine/cases.ts';
import { resolveSteps } from '../../../base/engine/engine.ts';
import { finish } from '../../../base/engine/sliced.ts';
import { WarningSearch } from '../../../pkg/raft_wasm.js';
import { withTryIfFailing } from '../../../tools/editor/failing-step.ts';
import { publishedText } from '../../../tools/editor/publish.ts';
import { errorsOf, readingOf } from '../../../tools/editor/reading.ts';
import { resultsOf } from '../../../tools/editor/results.ts';
import { withRuleCases } from '../../../tools/editor/rule-cases.ts';
import { rewritten } from '../../../tools/editor/sentences.ts';
import { startEngine } from '../../engine.ts';

beforeAll(startEngine);

const SHARED = 'servers A B C\nleader A\nput x=1 to B\ncrash A\n';
const TEXT = `${SHARED}case "Raft"
elect C
expect leader C
case "Unchecked" # mine
off up-to-date-vote
elect C
note C "lacks x=1"
expect leader B
`;

const results = (text: string) => finish(resultsOf(readingOf(text)));

test('each line has the result of its own case, even after another case has stopped', () => {
  const found = results(TEXT);
  expect([3, 6, 7, 10, 11, 12].map((line) => found.get(line)?.text)).toEqual(
    [/committed/, /cannot win/, /not reached/, /C wins/, /until the end/, /does not hold/].map((words) =>
      expect.stringMatching(words),
    ),
  );
});

test('an edit replays only its own case, and moves the warnings of the others', () => {
  results(TEXT);
  const edited = TEXT.replace('"Raft"\n', '"Raft"\nrestart A\n');
  const resolver = resolveSteps(edited);
  let steps = 0;
  while (resolver.runSome(0)) steps += 1; // without a budget, each call plays one step
  resolver.free();
  expect(steps).toBe(5);
  const searches = vi.spyOn(WarningSearch.prototype, 'warnings');
  expect(results(edited).get(13)?.text).toMatch(/does not hold/);
  expect(searches).toHaveBeenCalledOnce();
  searches.mockRestore();
});

test('clicks write into the cursor’s case, or into the header', async () => {
  expect(await withTryIfFailing(TEXT, 5, 'leader C')).toBe('try leader C');
  expect(await withTryIfFailing(TEXT, 9, 'leader C')).toBe('leader C');
  const ended = 'heal\ncase "a"\nend\ncase "b"\nheal';
  expect([3, 5].map((line) => lineBeforeStep(ended, line))).toEqual([2, 5]);
  const own = 'case "a"\nset pre-vote off\nheal';
  expect(withSwitch(own, 'pre-vote', true)).toBe(`set pre-vote on\n${own}`);
});

test('publishing and choosing a case keep all cases and comments', () => {
  expect(publishedText(TEXT).replace(/^#\|.*\n/gm, '')).toBe(
    `raft 1\n${TEXT.replace('expect leader C\n', '')}`,
  );
  expect(rewritten(TEXT, withCase(TEXT, 1))).toBe(TEXT.replace(' # mine', ' shown # mine'));
});

test('“case” does not go with the field “cases”', () => {
  const field = '#| cases: Up: heal\n#| cases: Down: crash B\n';
  expect(errorsOf(field + TEXT)?.results.get(1)?.text).toMatch(/cannot have both/);
  expect(errorsOf(`${field}${SHARED}say "One; case 'two'"\n# case "three"`)).toBeNull();
});

test('“case” is completed among steps, but not among times', () => {
  const offered = (text: string) =>
    completionsAt(text, text.length, { servers: 3, clients: 1, atUs: 0 })?.options.map(({ label }) => label);
  expect(offered(`${SHARED}ca`)).toContain('case');
  expect(offered('@1s heal\nca')).not.toContain('case');
  expect(offered('case "a"\nse')).not.toContain('seed');
  expect(helpAt(TEXT, SHARED.length)?.label).toBe('case');
});

describe('What if nobody checked this?', () => {
  const fork = (text: string, rule = 'up-to-date-vote') => finish(withRuleCases(readingOf(text), rule));
  const WITHOUT = 'case "Without “Vote only for an up-to-date log”"\noff up-to-date-vote\n';

  test('forks as late as possible, and repeats only what happens', () => {
    const ending = '# the point\ntry elect C\nsay "B refuses."\nexpect no-leader\nrestart A\n';
    expect(fork(SHARED + ending)).toEqual({
      text: `${SHARED}\ncase "Raft"\n${ending}\n${WITHOUT}elect C\nrestart A\n`,
      line: 15,
    });
  });

  test('forks within a line, and at a step that stops the run', () => {
    const shared = SHARED.trim().replaceAll('\n', '; ');
    expect(fork(`${shared}; elect C; elect A`)).toEqual({
      text: `${shared}\n\ncase "Raft"\nelect C; elect A\n\n${WITHOUT}elect C\ntry elect A\n`,
      line: 8,
    });
  });

  test('shares no step if the rule must be off from the first vote', () => {
    expect(fork('servers A B C\nelect A by B\ncrash B\nrestart B\ntimeout C to B', 'durable-vote')).toEqual({
      text: expect.stringMatching(/^servers A B C\n\ncase "Raft"\nelect A.*off durable-vote\nelect A/s),
      line: 12,
    });
  });

  test('does not fork where “off” would end the lease that the story is about', () => {
    const story = `servers A B C; set stickiness on; set election-timeout 1s..2s
leader A; transfer A->B until TimeoutNow; deliver TimeoutNow A->B to C; put x=1 to C; get x lease via A`;
    expect(fork(story, 'lease-lost-by-transfer')).toMatchObject({
      text: expect.stringContaining('off lease-lost-by-transfer\nleader A'),
    });
  });

  test('says if the rule changes nothing, although any “off” would end a lease', () => {
    expect(fork('servers A B C\nset stickiness on\nleader A\nput x=1\nget x lease')).toBe('unchanged');
  });

  test.each([TEXT, '@0ms timeout S1', `#| cases: a: heal\n#| cases: b: heal\n${SHARED}try elect C`])(
    'does not fork a text with cases or times: %#',
    (text) => expect(fork(text)).toBe('unfit'),
  );
});
