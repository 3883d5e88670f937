// @vitest-environment happy-dom

// The names of `servers A B C` work wherever `S1` does, and `hide` works in every picture or warns.

import { beforeAll, describe, expect, test } from 'vitest';
import { changeField } from '../../../app/live-fields.ts';
import { sceneAttributes } from '../../../app/opening.ts';
import { finish } from '../../../base/engine/sliced.ts';
import { allPainters, plannedFigure } from '../../../embed/headless/figure.ts';
import { warningsOf } from '../../../features/figures/state/warnings.ts';
import { figureLinkOf, figureSceneOf } from '../../../stage/scene/figure-link.ts';
import { readFigureText } from '../../../stage/scene/figure-text.ts';
import { readScene } from '../../../stage/scene/scene.ts';
import { element, opened } from '../../drawn-figure.ts';
import { drawnPage, loadPage } from '../../drawn-page.ts';
import { ENGINE } from '../../engine.ts';
import { figure } from '../../painted-figure.ts';

beforeAll(loadPage);

const STEPS = 'servers Ann Bob Cy\nleader Ann\nstart\nput x=1';
const TIMED = 'servers Ann Bob Cy\n@0ms timeout Ann\n@100ms C1 put x=1 via Ann\n@200ms end';

const embedded = (text: string, attributes = '') =>
  opened(element(`<raft-playground ${attributes}>${text}</raft-playground>`));
const warnings = (text: string) => finish(warningsOf(text)).map(({ message }) => message);

describe('a field', () => {
  const NAMES = ['A', 'node-1', '北京', 'legend', 'max', 'event'];
  const read = (name: string, value: string, names: string[] = []) =>
    readScene(new Map([[name, value]]), names);

  test.each([
    ['hide', 'a, 北京 timers', 'S1 S3 timers'],
    ['hide', 'A S1', 'S1'],
    ['names', 'A=primary, 北京=Beijing, C1=app', 'S1=primary, S3=Beijing, C1=app'],
    ['names', 'node-1, A', 'S1=node-1, S2=A'],
    ['select', 'A', 'S1'],
    ['select', 'node-1', 'S2'],
    ['select', 'node-1.4', 'S2.4'],
    ['select', 'node-1-A', 'S2-S1'],
    ['select', 'C1-node-1', 'C1-S2'],
    ['slider', 'Disk: fsync node-1 1ms..9ms', 'Disk: fsync S2 1ms..9ms'],
    ['slider', 'drift A -50%..0%', 'drift S1 -50%..0%'],
    ['slider', 'election-timeout max max 1ms..9ms', 'election-timeout S5 max 1ms..9ms'],
    ['read', 'C1.北京.A', 'C1.S3.A'],
    // A field's own words win.
    ['hide', 'legend', 'legend'],
    ['select', 'event.7', 'event.7'],
    ['slider', 'election-timeout max 1ms..9ms', 'election-timeout max 1ms..9ms'],
  ])('%s: %s means %s', (name, value, meant) => {
    expect(read(name, meant).damaged).toEqual([]);
    expect(read(name, value, NAMES)).toEqual(read(name, meant));
    expect(readFigureText(`#| ${name}: ${value}\nservers ${NAMES.join(' ')}`).errors).toEqual([]);
  });

  test.each(['hide: Dan', 'select: Dan', 'select: Ann-Dan', 'slider: fsync Dan 1ms..9ms', 'read: C1.Dan.x'])(
    '%s is an error without such a server',
    (line) => expect(readFigureText(`#| ${line}\n${STEPS}`).errors).toMatchObject([{ line: 1 }]),
  );

  test('takes a name in a line, an attribute, a URL and on the command line', async () => {
    const text = `#| hide: [Cy]\n${STEPS}`;
    const linked = await drawnPage('?hide=Cy#raft+1/servers+Ann+Bob+Cy/figure=1');
    for (const page of [await embedded(text), await embedded(STEPS, 'hide="Cy"'), linked]) {
      expect([page.scene().hide, page.notice()]).toEqual([['S3'], null]);
      expect(page.state().figureText).toContain('Cy');
      expect(figureSceneOf(page.state().figureText ?? '').hide).toEqual(['S3']);
    }
    expect(figureLinkOf(text).scene.hide).toEqual(['S3']);
    expect(plannedFigure(ENGINE.open(STEPS), { hide: 'Cy' }, allPainters(null)).scene.hide).toEqual(['S3']);
    expect(warnings(text)).toEqual([]);
  });

  test('takes a name when its attribute changes', async () => {
    const tag = element(`<raft-playground hide="Cy">${STEPS}</raft-playground>`);
    const page = await opened(tag);
    tag.setAttribute('hide', 'Bob');
    changeField(page.store, tag, 'hide', sceneAttributes(tag));
    expect(page.scene().hide).toEqual(['S2']);
  });
});

test.each([
  ['steps', STEPS],
  ['times', TIMED],
])('buttons, their conditions and cases take names, with %s', async (_, text) => {
  const page = await embedded(`#| at: end
#| buttons: Split: partition Ann Bob | OTHERS when up on Ann Bob and leader Ann and voters Ann Bob Cy
#| buttons: Restart: restart Cy when down on Cy
#| buttons: Crash LEADER: crash LEADER
${text}`);
  expect(page.notice()).toBeNull();
  expect(page.state().figure?.buttons).toMatchObject([
    { isShown: true, lines: 'partition Ann Bob | S3' },
    { isShown: false },
    { isShown: true },
  ]);
  expect(page.controls().join()).toContain('Crash Ann');
  const { plan } = figure(`#| cases: Down: crash Cy\n#| cases: Slow: set fsync Bob 20ms\n${text}`);
  expect(plan.errors).toEqual([]);
});

describe('hide', () => {
  test.each(['cluster', 'logs', 'terms', 'roles', 'timeline', 'flow', 'sequence', 'space-time'])(
    'leaves a server out of %s',
    (show) => {
      expect(figure(TIMED, { show }).draw(200).markup).toContain('Bob');
      const { markup } = figure(TIMED, { show, hide: 'S2' }).draw(200);
      expect(markup).toContain('Cy');
      expect(markup).not.toContain('Bob');
    },
  );

  test.each(['cluster', 'timeline', 'flow', 'sequence', 'space-time'])(
    'leaves a client out of %s',
    (show) => {
      const text = TIMED.replace('\n', '\nclients 2\n').replace(
        '@200ms',
        '@100ms C2 put y=2 via Ann\n@200ms',
      );
      expect(figure(text, { show }).draw(200).markup).toMatch(/\bC1\b/);
      const { markup } = figure(text, { show, hide: 'C1' }).draw(200);
      expect(markup).toMatch(/\bC2\b/);
      expect(markup).not.toMatch(/\bC1\b/); // a path can have a curve such as C146
    },
  );

  test.each([3, 12])('takes the messages with the lane, among %i servers', (servers) => {
    const text = TIMED.replace('Ann Bob Cy', String(servers)).replaceAll('Ann', 'S1');
    const drawn = (hide: string) => figure(text, { show: 'space-time', hide }).draw(200);
    const arrows = (hide: string) =>
      Array.from(drawn(hide).root.querySelectorAll('.arrow'), (one) => one.getAttribute('d')).join('');
    // All messages are to or from the leader.
    expect(arrows('S2')).not.toBe('');
    expect(arrows('S1')).toBe('');
    expect(drawn('S1').markup).not.toMatch(/NaN|undefined|S1\b/);
  });

  test('leaves a server out of the table of costs, which has the names', async () => {
    const { root, settle } = await embedded(`#| show: costs\n#| hide: Bob\n#| at: end\n${TIMED}`);
    await settle(); // the first rendering asks for the table's code
    const shown = root.querySelector('.lesson-costs')?.textContent;
    expect(shown).toMatch(/from Ann\s+Cy/);
  });

  test.each([
    ['compare', 'Bob', 'Hiding Bob has no effect, because “compare” cannot leave out a server.'],
    ['reads', 'S2', 'Hiding Bob has no effect, because “reads” cannot leave out a server.'],
    ['logs', 'C1', 'Hiding C1 has no effect, because “logs” cannot leave out a client.'],
    ['space-time', 'Ann Bob Cy', '“space-time” needs a server that is not hidden, so it shows them all.'],
  ])('warns in %s about %s', (show, hide, message) =>
    expect(warnings(`#| show: ${show}\n#| hide: ${hide}\n${TIMED}`)).toEqual([message]),
  );
});

describe('the playground', () => {
  const RUN =
    'raft+1/servers+A+B+C/0ms+timeout+A/100ms+C1+put+x=1+via+A/160ms+partition+A+|+B+C/170ms+crash+C/180ms+C1+get+x/900ms+end';

  /** The texts for readers and screen readers that still number a server. */
  function numbered(root: Element): string[] {
    const texts = [...root.querySelectorAll('*')].flatMap((one) => [
      one.getAttribute('aria-label'),
      one.getAttribute('title'),
      ...[...one.childNodes].map((node) => (node.nodeType === Node.TEXT_NODE ? node.textContent : null)),
    ]);
    return texts.flatMap((text) => (text && /\bS[123]\b/.test(text) ? text : []));
  }

  async function shown(fields: string, isEmbedded = false) {
    const page = await drawnPage(`?at=190ms&${fields}#${RUN}`, undefined, isEmbedded);
    await page.settle(); // the first rendering asks for more code
    expect([page.notice(), page.frame().atUs]).toEqual([null, 190_000]);
    return page;
  }

  test.each([
    'view=workbench',
    'view=workbench&select=A',
    'view=workbench&select=A-B',
    'view=workbench&select=C1',
    'view=workbench&dialog=verdict',
    'view=stage&drawer=events',
    'view=stage&drawer=logs',
    'view=stage&drawer=timers',
    'view=stage&select=B.2',
    'view=stage&select=A-B',
    'view=stage&panel=reads',
    'view=stage&panel=timeouts',
  ])('has the names with %s', async (fields) => {
    expect(numbered((await shown(fields)).root)).toEqual([]);
  });

  test('has them in all controls, whose values stay those of the engine', async () => {
    const { root, settle } = await shown('view=controls', true);
    const groups = () => root.querySelectorAll<HTMLElement>('.more-groups button');
    const values = new Set<string>();
    for (const [i, { textContent }] of groups().entries()) {
      root.querySelector<HTMLElement>('.more-back')?.click();
      await settle();
      groups()[i]?.click();
      await settle();
      expect(numbered(root), textContent).toEqual([]);
      for (const option of root.querySelectorAll('option'))
        if (option.textContent === 'B') values.add(option.value);
    }
    expect([...values]).toEqual(['S2']);
  });
});
