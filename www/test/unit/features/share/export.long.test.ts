// @vitest-environment happy-dom

// The exports that can be created without a browser.

import { readdirSync, readFileSync } from 'node:fs';
import { render, type TemplateResult } from 'lit-html';
import { beforeAll, describe, expect, test } from 'vitest';
import type { AppState } from '../../../../app/state.ts';
import { INITIAL_APP_STATE } from '../../../../app/state.ts';
import {
  Animation,
  type AnimationScript,
  captionLines,
  sampleTimes,
  significantPoints,
} from '../../../../features/figures/export/animation.ts';
import type { PictureRenderer, PictureTexts } from '../../../../features/figures/export/renderer.ts';
import { animationRange, type ExportRequest } from '../../../../features/figures/export/request.ts';
import { escapeXml } from '../../../../features/figures/export/svg.ts';
import { exportFile } from '../../../../features/share/export/export.ts';
import { MAX_MESSAGES } from '../../../../features/share/export/mermaid.ts';
import { initSync, Session } from '../../../../pkg/raft_wasm.js';
import type { Scene } from '../../../../stage/scene/scene.ts';
import { ViewModelBuilder } from '../../../../stage/state/view-model.ts';
import { withScene } from '../../../unrendered-page.ts';

beforeAll(() => {
  initSync({ module: readFileSync('www/pkg/raft_wasm_bg.wasm') });
});

const open = (text: string): Session => Session.open(text);

function played(text: string, us?: number): Session {
  const session = open(text);
  const to = us ?? session.frame(1, 0).scenarioEndUs ?? 0;
  while (session.playTo(to, 50) < to && !session.frame(1, 0).ended) {}
  return session;
}

const scenario = (name: string) => readFileSync(`scenarios/${name}.raft`, 'utf8');
const state = (session: Session, more: Partial<Scene> = {}): AppState => {
  const { endUs, atUs } = session.frame(1, 0);
  return withScene({ window: { fromUs: 0, toUs: endUs }, atUs, ...more });
};

async function exported(request: Partial<ExportRequest>, session: Session, more: Partial<Scene> = {}) {
  const complete: ExportRequest = { source: 'trace', format: 'jsonl', theme: 'light', ...request };
  const made = await exportFile(complete, { session, state: state(session, more), open });
  if (typeof made === 'string') throw new Error(made);
  return { ...made, text: await made.content.text() };
}

describe('JSON Lines', () => {
  // crates/raft-cli/tests/commands.rs compares the output of the command line with the same files.
  test.each(['trace', 'history'] as const)(
    'the exported %s is the same as from the command line',
    async (source) => {
      const { text, name } = await exported(
        { source },
        played(readFileSync('www/test/exports/run.raft', 'utf8')),
      );
      expect(text).toBe(readFileSync(`www/test/exports/run.${source}.jsonl`, 'utf8'));
      expect(name).toBe(`half-a-second-of-three-servers.${source}.jsonl`);
    },
  );

  test('there is one line per event, and each can be parsed again', async () => {
    const session = played(scenario('four-ways-to-read'));
    const lines = (await exported({ source: 'trace' }, session)).text.trimEnd().split('\n');
    const { seq } = session.frame(1, 0);
    expect(lines.length).toBe(seq);
    expect(lines.map((line) => JSON.parse(line))).toEqual(session.events(0, seq));
  });
});

/*
 * The part of Mermaid's grammar that exports use. No name is a keyword such as `end`, and no text contains a special character or a line end.
 * Mermaid itself is too large to be a dependency. Version 11.17.2 drew the exports of all scenarios and lessons, of a tenth of each run, and
 * of a scenario made to break it. Each drawing had the right number of arrows and notes.
 */
const NAME = '[SC]\\d+';
const WORDS = '(?:[\\p{L}\\p{N} .,·’“”–…=()+/-]|#\\d+;)+';
const GRAMMAR = new RegExp(
  `^  (?:(?:participant|actor) ${NAME}(?: as \\w+)?|${NAME}(?:->>|-->>|-x)${NAME}: ${WORDS}|Note over ${NAME}(?:,${NAME})?: ${WORDS})$`,
  'u',
);

describe('Mermaid', () => {
  const diagram = async (text: string, more: Partial<Scene> = {}, us?: number) =>
    exported({ source: 'space-time', format: 'mermaid' }, played(text, us), more);

  test.each(readdirSync('scenarios').flatMap((name) => /(.*)\.raft$/.exec(name)?.[1] ?? []))(
    '%s',
    async (name) => {
      const { text } = await diagram(scenario(name));
      const [first, ...lines] = text.trimEnd().split('\n');
      expect(first).toBe('sequenceDiagram');
      for (const line of lines) expect(line).toMatch(GRAMMAR);
      expect(text.length).toBeLessThan(50_000);
    },
  );

  test('messages are ordered by their arrival, and lost ones have a cross', async () => {
    const { text } = await diagram(scenario('leader-crash'), {
      window: { fromUs: 960_000, toUs: 1_000_000 },
    });
    const arrows = text.split('\n').filter((line) => /->>|-x/.test(line));
    expect(arrows.slice(0, 3)).toEqual([
      '  S5-xS1: RequestVote for term 2, lost',
      '  S5->>S2: RequestVote for term 2',
      '  S5->>S4: RequestVote for term 2',
    ]);
    expect(text).toContain('S2-->>S5: vote in term 2');
  });

  test('characters with a meaning in Mermaid or HTML are escaped by their number', async () => {
    const hostile = `raft 1\nservers 3\nclients 1\nseed 1\n@5ms say "]]>--><script>alert(1)</script>; end #quot; %%{init}%% style x: a#b;"\n@10ms timeout S1\n@60ms C1 put end=note\n@200ms end\n`;
    const { text } = await diagram(hostile);
    expect(text).toContain('#60;script#62;alert(1)#60;/script#62;#59; end #35;quot#59; #37;#37;#123;init');
    expect(text).toContain('put end=note');
    expect(text.replace(/#\d+;|-?->>/g, '')).not.toMatch(/[<>&;%"{}#]/);
    for (const line of text.trimEnd().split('\n').slice(1)) expect(line).toMatch(GRAMMAR);
  });

  test('servers have their names, also one that is a keyword of Mermaid', async () => {
    const { text } = await diagram('servers Ann loop node-3\nleader Ann\nput x=1\nnote "S1 has it"');
    expect(text).toContain('participant S1 as Ann\n  participant S2 as loop\n  participant S3 as node-3\n');
    const words = text.match(/: .*/g)?.join() ?? '';
    expect(words).toContain('Ann has it');
    expect(words).not.toMatch(/S\d/);
  });

  test('a long diagram is cut, and the diagram and the page say so', async () => {
    const { text, remark } = await diagram(scenario('four-ways-to-read'));
    expect(text.match(/->>|-x/g)?.length).toBeLessThanOrEqual(MAX_MESSAGES);
    expect(remark).toMatch(/^Heartbeats and their replies are left out\. Messages from .* on are left out/);
    expect(text).toContain('Heartbeats and their replies are left out.');
  });
});

describe('an animated picture', () => {
  /** Renders without the styles of a browser: all elements have the same class. */
  class UnstyledRenderer implements Pick<PictureRenderer, 'classOf' | 'draw' | 'document'> {
    readonly #container = document.createElement('div');
    classOf = () => 'a';
    draw(template: TemplateResult): Element {
      render(template, this.#container);
      return this.#container.firstElementChild as Element;
    }
    document(_: unknown, { title }: PictureTexts, lines: readonly string[], css = ''): string {
      return `<svg><title>${escapeXml(title)}</title><style>${css}</style>\n${lines.join('\n')}</svg>`;
    }
  }

  function animate(text: string, fromUs: number, toUs: number, bare = false): string {
    const session = open(text);
    const size = { width: 480, height: 400 };
    const script: AnimationScript = {
      fromUs,
      toUs,
      seconds: 4,
      stillUs: toUs,
      size,
      withoutHeartbeats: bare,
    };
    const animation = new Animation(
      script,
      new ViewModelBuilder(session).build(INITIAL_APP_STATE, null).ui,
      new UnstyledRenderer() as never,
    );
    for (const us of sampleTimes(script)) {
      session.playTo(us, 1000);
      animation.addFrame(session.frame(1, 0));
    }
    return animation.document({ title: 'A <b>', description: '' });
  }

  test('shows each message of the chosen period while it travels', () => {
    const text = animate(scenario('leader-crash'), 950_000, 1_000_000);
    const motions = [
      ...text.matchAll(/<animateMotion path="M[^"]+" keyPoints="([^"]+)" keyTimes="([^"]+)"/g),
    ];
    expect(motions.length).toBeGreaterThan(10);
    for (const [, points, times] of motions) {
      for (const list of [points, times]) {
        const numbers = (list as string).split(';').map(Number);
        expect(numbers).toEqual([...numbers].sort((a, b) => a - b));
        expect(numbers).toHaveLength(4);
      }
    }
    expect(text).toContain('candidate');
    expect(text).toContain('leader');
  });

  test('has all key times in ascending order, from 0 on', () => {
    const text = animate(scenario('minority-partition'), 0, 1_300_000);
    for (const [, list] of text.matchAll(/<animate [^>]*keyTimes="([^"]+)"/g)) {
      const times = (list as string).split(';').map(Number);
      expect(times[0]).toBe(0);
      expect(times).toEqual([...times].sort((a, b) => a - b));
      expect(times.at(-1)).toBeLessThanOrEqual(1);
    }
    for (const [, values, times] of text.matchAll(/values="([^"]+)" keyTimes="([^"]+)"/g))
      expect(values?.split(';').length).toBe(times?.split(';').length);
  });

  test('shows the islands of a partition, and lets every server and client glide there', () => {
    const text = animate(scenario('minority-partition'), 0, 1_300_000);
    expect(text).toContain('2 of 5 · no majority');
    const glides = [...text.matchAll(/<animateTransform [^>]*values="0 0;0 0;-?[\d.]+ -?[\d.]+;0 0;0 0"/g)];
    expect(glides.length).toBeGreaterThanOrEqual(7);
  });

  test('has no scripts and no external requests, and escapes markup', () => {
    const hostile = `raft 1\nservers 3\nclients 1\nseed 1\ntitle <script>\n@0ms say "</text><script>alert(1)</script><image href=//x.y>"\n@5ms timeout S1\n@60ms C1 put k=1\n@200ms end\n`;
    const text = animate(hostile, 0, 200_000);
    expect(text).toContain('&lt;/text&gt;&lt;script&gt;');
    expect(text).not.toMatch(/<(script|foreignObject|image|a|iframe)\b|\bon\w+=|javascript:|https?:/i);
    for (const [, href] of text.matchAll(/href="([^"]*)"/g)) expect(href).toMatch(/^#m\d+$/);
  });

  test('is smaller without heartbeats', () => {
    const [whole, bare] = [false, true].map(
      (less) => animate(scenario('leader-crash'), 0, 700_000, less).length,
    );
    expect(bare).toBeLessThan((whole ?? 0) * 0.7);
  });

  test('does not move if the reader prefers reduced motion', () => {
    const text = animate(scenario('leader-crash'), 0, 300_000);
    expect(text).toContain(
      '@media (prefers-reduced-motion:reduce){.raft-still{display:inline}.raft-moving{display:none}}',
    );
    const still = text.slice(text.indexOf('<g class="raft-still">'));
    expect(still).toContain('leader');
    expect(still).not.toContain('<animate');
  });

  test('plays the period of the diagram at the speed of the page, in 3 to 20 seconds', () => {
    const at = (window: Scene['window']) => withScene({ window, atUs: 250_000 });
    const window = { fromUs: 100_000, toUs: 900_000 };
    expect(animationRange(at(window), 2e6)).toEqual({ ...window, seconds: 8, stillUs: 250_000 });
    expect(animationRange(at(window), 300_000)).toEqual({
      fromUs: 100_000,
      toUs: 300_000,
      seconds: 3,
      stillUs: 250_000,
    });
    expect(animationRange(at({ fromUs: 0, toUs: 9e6 }), 2e7).seconds).toBe(20);
    const empty = animationRange(at({ fromUs: 5e6, toUs: 6e6 }), 2e6);
    expect(empty.toUs).toBeGreaterThan(empty.fromUs);
  });

  test('a series of values keeps only the points where its slope changes', () => {
    expect(significantPoints([100, 90, 80, 70, 100, 100, 100])).toEqual([0, 3, 4, 6]);
    expect(significantPoints([5])).toEqual([0]);
  });

  test('captions are wrapped to the width of the picture', () => {
    const size = { width: 300, height: 100 };
    expect(captionLines(null, size)).toEqual([]);
    const lines = captionLines('one two three four five six '.repeat(9), size);
    expect(lines).toHaveLength(3);
    expect(lines.at(-1)).toMatch(/ …$/);
    for (const line of lines) expect(line.length).toBeLessThanOrEqual(40);
    expect(captionLines('x'.repeat(500), size)[0]?.length).toBeLessThan(40);
  });
});

test('an exported SVG has no control characters, because XML forbids them', () => {
  expect(escapeXml('a\u0000\u001b<&>"\ud800b😀')).toBe('a\ufffd\ufffd&lt;&amp;&gt;&quot;\ufffdb😀');
});
