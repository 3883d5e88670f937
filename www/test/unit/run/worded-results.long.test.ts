// @vitest-environment happy-dom

// The results of steps in Chinese, and with an author's labels.

import { readdirSync, readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { parseScenario } from '../../../base/engine/engine.ts';
import { serverNames } from '../../../base/engine/scenario.ts';
import { isLabel } from '../../../base/translations/labels.ts';
import { plainText, rendered } from '../../../base/translations/phrase.ts';
import { RESULT_LABELS } from '../../../base/translations/results.ts';
import { appearanceOf } from '../../../diagrams/appearance/build.ts';
import { captionText } from '../../../diagrams/appearance.ts';
import { resultSentence, stepSentences } from '../../../run/explain/steps/results.ts';
import { LABELS } from '../../../stage/scene/figure-formats.ts';
import { isResultLabel, stepWording } from '../../../stage/state/wording.ts';
import { element, opened } from '../../drawn-figure.ts';
import { loadPage } from '../../drawn-page.ts';
import { withoutKeptTerms } from '../../english-terms.ts';
import { sample } from '../../sample.ts';

beforeAll(loadPage);

const read = (path: string) => readFileSync(path, 'utf8');
const CHINESE: Record<string, string> = Object.assign({}, ...Object.values(RESULT_LABELS));
const EXAMPLES = readdirSync('examples/steps').filter((name) => name.endsWith('.raft'));
const ROWS = read('crates/raft-session/tests/steps/results.txt')
  .split('\n')
  .filter((row) => row.includes(' ==> '))
  .map((row) => `raft 1; ${row.startsWith('servers') ? '' : 'servers A B C; '}${row.split(' ==> ')[0]}`);
const STORY = 'servers A B C\nleader A\nput x=1 to B\nget x leader-local\ncrash A\nelect C';

const figure = (attributes: string, text = STORY) =>
  opened(element(`<raft-playground figure ${attributes}>${text}</raft-playground>`));

/** Keys, values, units and the names of rules are not words. */
const englishIn = (text: string) =>
  withoutKeptTerms(
    text.replace(
      /(AppendEntries|InstallSnapshot|RequestVote|PreVote|ReadIndex)(Reply)?|TimeoutNow|CheckQuorum|nextIndex/g,
      '',
    ),
  )
    .replace(/\w+=\w+|\d ?(ms|us|min)\b|(规则|读|读到) [\w-]+/g, '')
    .match(/[a-z]{2,}/gi) ?? [];

async function sentencesAtStops(page: Awaited<ReturnType<typeof figure>>): Promise<string[]> {
  const sentences: string[] = [];
  for (const atUs of [page.plan().firstUs, ...page.plan().stops.map((stop) => stop.atUs)]) {
    page.dispatch({ type: 'scrubbed', atUs });
    await page.settle();
    sentences.push(page.sentence() ?? '');
  }
  return sentences;
}

function sentencesIn(...[scenario, fields]: Parameters<typeof stepWording>): string[] {
  const appearance = appearanceOf(stepWording(scenario, fields));
  return stepSentences(scenario).map((one) => captionText({ appearance }, one));
}

describe('the table', () => {
  test('has exactly the labels of the engine', () => {
    const directory = 'crates/raft-session/src/step_wording';
    // These have no labels. What `author.rs` and `no_effect.rs` say is for authors, and stays in English.
    const withoutLabels = ['mod.rs', 'phrase.rs', 'author.rs', 'no_effect.rs'];
    const files = readdirSync(directory).filter((name) => !withoutLabels.includes(name));
    const code = files.map((name) => read(`${directory}/${name}`).replace(/\/\/.*|#\[.*/g, '')).join('');
    // A string with braces belongs to `format!`.
    const labels = Array.from(code.matchAll(/"(.*?)"/g), ([, text = '']) => text).filter(
      (text) => !text.includes('{'),
    );
    expect(labels.filter((label) => !isResultLabel(label) && !isLabel(label))).toEqual([]);
    const { Headlines, Details, Parts, Findings } = RESULT_LABELS;
    const ofPage = ['# …', 'The run stops at “#”', '#.'];
    expect(
      Object.keys({ ...Headlines, ...Details, ...Parts, ...Findings }).filter((key) => !labels.includes(key)),
    ).toEqual(ofPage);
  });

  test('uses each value once, unless it is English', () => {
    const differing = Object.entries(CHINESE).filter(([key, text]) => {
      const used = Array.from(text.matchAll(/#(\d)?/g), ([, number], i) => Number(number ?? i + 1));
      return used.sort().join() !== Array.from(key.matchAll(/#/g), (_, i) => i + 1).join();
    });
    expect(differing.map(([key]) => key)).toEqual(['This had no effect: #', '# …', 'The run stops at “#”']);
  });

  test('an author can write every key', () => {
    expect(LABELS.read(LABELS.write(CHINESE))).toEqual(CHINESE);
  });
});

test('each kind of result is Chinese, and the engine’s English without labels', () => {
  // Authors get terser words for entries and reads. Those are released keys, so they must apply to the readers' labels.
  const terse = {
    '# is on # of #, committed': '# is on # of #, committed',
    '# is on # of #, not committed': '# is on # of #, not committed',
    '# reads nothing': '# reads nothing',
    '#: # was already acknowledged': '#',
  };
  const labels = new Map(stepWording(parseScenario('raft 1'), { lang: null, labels: terse }).resultLabels);
  const wrong: string[] = [];
  for (const row of ROWS) {
    const scenario = parseScenario(row);
    for (const { text, result } of scenario.steps) {
      const headline = (result && resultSentence(text, result).phrases?.clauses.slice(0, 1)) ?? [];
      const runs = rendered(headline, { labels, names: serverNames(scenario) });
      const english = plainText(runs).replace(/ reads \w+=/, ' reads ');
      if (result && !result.sentence.startsWith(english)) wrong.push(`${result.sentence} ≠ ${english}`);
    }
    for (const text of sentencesIn(scenario, { lang: 'zh', labels: null }))
      if (englishIn(text).length > 0 || text.includes('#')) wrong.push(text);
  }
  expect([...new Set(wrong)]).toEqual([]);
});

test('names replace servers, also in advice and quoted lines, but no value that looks like one', async () => {
  const page = await figure('', 'servers ann bob cy\nleader ann\nput x=S2\nget x\nrestart bob');
  expect((await sentencesAtStops(page)).slice(-2)).toEqual([
    'C1 reads x=S2.',
    'bob is running. The run stops at “restart bob”.',
  ]);
  expect(page.session().scenario().steps.at(-1)?.result?.sentence).toBe(
    'bob is running. Write “crash bob” first.',
  );
});

describe('with lang: zh', () => {
  test('the results are Chinese, with the author’s names, also where the run stops', async () => {
    const page = await figure('lang="zh" names="C1=客户端"');
    expect(await sentencesAtStops(page)).toEqual([
      '3 个节点启动，还没有 Leader。',
      'A 赢得任期 1，获得 B 和 C 的选票。',
      '条目 2（x=1）存在于 2/3 个节点上，已提交。',
      '客户端 读到 x=1。',
      'A 宕机。',
      'C 无法当选。 B 的日志更长，而且 A 已宕机。 运行到此停止。',
    ]);
    expect(page.root.querySelector('.figure-sentence .details')?.textContent).toMatch(/^B 的日志/);
  });

  test.each(sample(EXAMPLES, 3))('no stop of %s has an English word', async (name) => {
    const text = read(`examples/steps/${name}`).replace(/^(say|note|title|#\|).*/gm, '');
    const page = await figure('lang="zh" names="甲, 乙, 丙, 丁, 戊"', text);
    const sentences = await sentencesAtStops(page);
    const spoken = Array.from(page.root.querySelectorAll('.figure-pictures > [role=img]'), (one) =>
      one.getAttribute('aria-label'),
    );
    expect(sentences).not.toContain('');
    expect(spoken).toHaveLength(1);
    expect([...sentences, ...spoken].filter((one) => englishIn(one ?? '').length > 0)).toEqual([]);
  });

  test('a wait has no automatic narration', async () => {
    const page = await figure('lang="zh"', 'servers 3\nleader S1\ncrash S1\nwait 1s');
    await page.seek(page.session().scenario().endUs / 1000 - 100);
    expect(page.sentence()).toBe('进行中…');
  });

  test.each([
    ['storyboard', STORY],
    ['cases="甲: crash A\n乙: crash B" at="end"', 'servers A B C\nleader A\nstart'],
  ])('the captions of %s are Chinese', async (attribute, text) => {
    const page = await figure(`lang="zh" ${attribute}`, text);
    expect(page.root.querySelector('.figure')?.textContent).toContain('A 宕机。');
  });
});

describe('labels', () => {
  test('replace a headline, with its values in any order', async () => {
    const page = await figure(
      String.raw`labels="# is on # of #\, committed=#2 copies make #1 safe!, # crashes=# stürzt ab, term=epoch"`,
    );
    expect(page.plan().errors).toEqual([]);
    expect((await sentencesAtStops(page)).slice(1, 5)).toEqual([
      'A wins epoch 1 with the votes of B and C.',
      '2 copies make Entry 2 (x=1) safe!',
      'C1 reads x=1.',
      'A stürzt ab.',
    ]);
  });

  test('name a property in one word or in several', () => {
    const scenario = parseScenario('raft 1; servers 3; off one-vote; elect S1 by S2; timeout S3 to S2');
    for (const key of ['ElectionSafety', 'Election Safety']) {
      expect(isResultLabel(key)).toBe(true);
      expect(sentencesIn(scenario, { lang: null, labels: { [key]: 'Rule 1' } }).join()).toContain(
        'Rule 1 is violated',
      );
    }
  });

  test('with an unknown key get a warning', async () => {
    const page = await figure('labels="# explodes=# booms"');
    expect(page.plan().errors.join()).toContain('There is no label “# explodes”.');
  });
});
