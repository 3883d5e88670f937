// The analysis in figures, as `raft picture` draws it.

import { readdirSync, readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { openSession } from '../../../../base/engine/engine.ts';
import { HeadlessCanvas } from '../../../../embed/headless/canvas.ts';
import { allPainters, plannedFigure, toldMoment } from '../../../../embed/headless/figure.ts';
import { CaptionRenderer } from '../../../../features/figures/export/caption.ts';
import { figureSvg } from '../../../../features/figures/export/figure.ts';
import { analysisAt, linesOf } from '../../../../stage/state/analysis-reader.ts';
import { startEngine } from '../../../engine.ts';
import { aUi } from '../../../frames.ts';
import { sample } from '../../../sample.ts';

beforeAll(startEngine);

const MISSED = 'servers A B C\nleader C\nput x=1 to B\ncrash C';

/** `part` is how much of the run has played. */
function drawn(text: string, fields: Record<string, string>, { width = 680, part = 1, isStill = true } = {}) {
  using session = openSession(text);
  session.seek(Math.round(part * session.scenario().endUs));
  const figure = plannedFigure(session, { figure: '', narration: 'none', ...fields }, allPainters(null));
  const moment = toldMoment(session, figure.scene, aUi(width, 400, { atUs: session.atUs() }));
  const renderer = new CaptionRenderer('light', new HeadlessCanvas(), figure.scene);
  const svg = figureSvg(renderer, figure, moment, width, isStill ? undefined : 0);
  return {
    words: svg
      .replace(/<(desc|title|style).*?<\/\1>|<[^>]*>/gs, '')
      .replace(/\s+/g, ' ')
      .trim(),
    height: / height="(.*?)"/.exec(svg)?.[1],
    lines: linesOf(session.analysis(), figure.plan),
  };
}

test.each([{}, { story: '' }, { storyboard: '' }, { story: '', controls: 'steps' }])(
  'an image with %j begins with the question, and the answer at its end',
  (fields) => {
    const { words } = drawn(MISSED, { ...fields, asked: '<S1> & who?', answers: 'leader' }, { part: 0.5 });
    expect(words).toMatch(/^&lt;S1&gt; &amp; who\? At the end of this story: Next leader Only B can win/);
  },
);

test('each still has its own analysis, with the author’s names and language', () => {
  expect(drawn(MISSED, { show: 'analysis', storyboard: '' }).words).toMatch(/C can commit.*Only B can win/);
  const { words } = drawn(MISSED, { show: 'analysis', lang: 'zh', names: '甲, 乙, 丙' });
  expect(words).toContain('乙');
  expect(words).not.toMatch(/\b[ABC]\b|S\d|[a-z]+ [a-z]+/);
});

test('a run without an analysis says why', () => {
  expect(() => drawn('protocol two-phase-commit', { show: 'analysis' })).toThrow('needs Raft');
  expect(() => drawn('protocol two-phase-commit', { answers: 'cluster' })).toThrow('needs the built-in Raft');
  expect(() => drawn(MISSED, { answers: 'who' })).toThrow('any of cluster, leader, writes, reads');
});

test('analysing another moment leaves the playhead between the same two events', () => {
  const session = openSession('@0ms timeout S1\n@100ms crash S1');
  for (let steps = 0; steps < 40 && session.stepForward(); steps++) {
    const playhead = [session.atUs(), session.seq()];
    expect(analysisAt(session, { atUs: 101_000 })?.cluster.leader).toBeNull();
    expect([session.atUs(), session.seq()]).toEqual(playhead);
  }
  session.free();
});

const SCENARIOS = readdirSync('scenarios')
  .filter((name) => name.endsWith('.raft'))
  .map((name) => [name, readFileSync(`scenarios/${name}`, 'utf8')] as const)
  .filter(([, text]) => !/^(protocol|case) /m.test(text));

test.each(sample(SCENARIOS, 8))(
  'while %s plays, the picture keeps its height and drops no word',
  (_, text) => {
    const moments = [0, 0.3, 0.6, 1].map((part) =>
      drawn(text, { show: 'analysis' }, { width: 330, part, isStill: false }),
    );
    expect(new Set(moments.map(({ height }) => height)).size).toBe(1);
    for (const { words, lines } of moments)
      for (const line of lines) expect(words).toContain(line.text.replace(/\s+/g, ' '));
  },
);
