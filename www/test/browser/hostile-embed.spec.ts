// Invalid content, attributes and messages: the embedded element shows a run or an error message. It runs no script and never hangs.

import { readdirSync, readFileSync } from 'node:fs';
import { ALL_FIELDS } from '../../stage/scene/scene.ts';
import { LARGE_SCENES, summaryOf } from '../field-values.ts';
import { sample } from '../sample.ts';
import { dice, HANG_MS, MARKUP, watchForHangs } from './hostile.ts';
import { hosts } from './hosts.ts';
import { expect, expectProblems, test } from './page.ts';

test.use({ bypassCSP: true }); // a policy would hide that a script could run

/** The number of elements and of messages to try. `HOSTILE=20000` runs for a whole night. */
const COUNT = Number(process.env.HOSTILE ?? (process.env.SWEEP ? 250 : 40));

const ATTRIBUTES = [
  ...ALL_FIELDS.map(({ name }) => name),
  'scenario',
  'src',
  'link',
  'home',
  'theme',
  'caption',
  'style',
];

/** A scenario with random changes. */
function mutated(text: string, roll: () => number): string {
  const pick = <T>(all: readonly T[]): T => all[Math.floor(roll() * all.length)] as T;
  const at = () => Math.floor(roll() * text.length);
  let out = text;
  for (let n = 0; n < 1 + roll() * 3; n++) {
    const place = at();
    const kind = Math.floor(roll() * 7);
    if (kind === 0) out = out.slice(0, place) + pick(MARKUP) + out.slice(place);
    else if (kind === 1) out = out.slice(0, place) + out.slice(place + 1 + Math.floor(roll() * 20));
    else if (kind === 2)
      out = out.replace(/\d+/g, (number) => (roll() < 0.3 ? `${number}9999999999` : number));
    else if (kind === 3) out = `${out}\n${out}`;
    else if (kind === 4)
      out = out.replace(/^raft 1/m, `raft ${pick(['2', '-1', '99999999999999999999', 'x', ''])}`);
    else if (kind === 5) out = out.replace(/^title .*/m, `title ${pick(MARKUP)}`);
    else out = out.slice(0, place) + String.fromCharCode(Math.floor(roll() * 0xffff)) + out.slice(place);
  }
  return out;
}

/** A random message from another window. Some resemble valid requests, some are deeply nested. */
function message(roll: () => number, depth: number): unknown {
  const pick = <T>(all: readonly T[]): T => all[Math.floor(roll() * all.length)] as T;
  const words = ['raft-playground', 'type', 'height', '__proto__', ...MARKUP];
  const kind = Math.floor(roll() * 7);
  if (kind === 0) return pick([null, true, 0, -1, 1e9, 1e308, 420]);
  if (kind === 1 || depth > 6) return pick(words);
  if (kind === 2) return Array.from({ length: roll() * 5 }, () => message(roll, depth + 1));
  if (kind === 3) return Array.from({ length: 200 }).reduce<unknown>((inner) => [inner], 'deep');
  const more = Array.from({ length: roll() * 4 }, () => [pick(words), message(roll, depth + 1)]);
  return { type: pick(words), ...Object.fromEntries(more) };
}

test('invalid content and attributes', async ({ page }) => {
  test.setTimeout(120_000 + COUNT * 200);
  const { empty, close } = await hosts();
  const texts = readdirSync('scenarios')
    .filter((name) => name.endsWith('.raft'))
    .map((name) => readFileSync(`scenarios/${name}`, 'utf8'));
  const roll = dice(20_000);
  await page.goto(empty);
  // Load the engine first, so that its download does not count as a delay.
  await page.evaluate(() => document.body.append(document.createElement('raft-playground')));
  await expect(page.getByRole('button', { name: /^S1, / })).toBeVisible();
  await watchForHangs(page);
  page.on('dialog', () => expect(null, 'a dialog').toBe('none'));
  let refused = 0;
  for (let n = 0; n < COUNT; n++) {
    const body = mutated(texts[Math.floor(roll() * texts.length)] ?? '', roll);
    const given = Object.fromEntries(
      ATTRIBUTES.filter(() => roll() < 4 / ATTRIBUTES.length).map((name) => [
        name,
        MARKUP[Math.floor(roll() * MARKUP.length)] ?? '',
      ]),
    );
    const seen = await page.evaluate(
      async ([body, given]) => {
        await customElements.whenDefined('raft-playground');
        window.longest = 0;
        const element = document.createElement('raft-playground');
        element.textContent = body;
        for (const [name, value] of Object.entries(given)) element.setAttribute(name, value);
        document.body.replaceChildren(element);
        const within = <T>(selector: string) => element.shadowRoot?.querySelector(selector) as T | null;
        const settled = () => within('.page:not(.centred), .figure') ?? within('[role=alert]');
        const begun = performance.now();
        await element.pause(); // resolves when the element has opened its content; until then, views may come and go
        do await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
        while (settled() === null && performance.now() - begun < 20_000);
        return {
          settled: settled() !== null,
          broke: within('.trouble button') !== null,
          refused: within('[role=alert]') !== null,
          longest: window.longest,
          ran: 'ran' in window,
          scripts: element.shadowRoot?.querySelectorAll('script, iframe, object, embed').length,
        };
      },
      [body, given] as const,
    );
    const about = `number ${n}: ${JSON.stringify({ body: body.slice(0, 300), given })}`;
    expect({ ...seen, refused: null, longest: 0 }, about).toEqual({
      settled: true,
      broke: false,
      refused: null,
      longest: 0,
      ran: false,
      scripts: 0,
    });
    expect(seen.longest, about).toBeLessThan(HANG_MS);
    refused += Number(seen.refused);
  }
  expect(refused).toBeGreaterThan(COUNT / 10);
  expectProblems(page); // requests for addresses that do not exist
  close();
});

test('large valid attributes on a long run @slow', async ({ page }) => {
  const scenes = sample(LARGE_SCENES, 21);
  test.setTimeout(60_000 + scenes.length * 5000);
  const { empty, close } = await hosts();
  for (const [n, scene] of scenes.entries()) {
    // Chromium would otherwise collect about 60 earlier pages at once, in a task of two seconds that counts against this scene.
    if (n % 20 === 19) await page.requestGC();
    await page.goto(empty); // ends the work of the previous element
    await watchForHangs(page);
    await page.evaluate(async (scene) => {
      await customElements.whenDefined('raft-playground');
      const element = document.createElement('raft-playground');
      element.textContent = 'raft 1;@0ms load C1 put every 100ms;@36000s end';
      for (const [name, value] of Object.entries(scene)) element.setAttribute(name, value);
      document.body.append(element);
    }, scene);
    await page.locator('.page:not(.centred), .figure, .work-progress, [role=alert]').first().waitFor();
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))));
    await expect(page.locator('.trouble button'), summaryOf(scene)).toHaveCount(0);
    expect.soft(await page.evaluate(() => window.longest), summaryOf(scene)).toBeLessThan(HANG_MS);
  }
  close();
});

test('a frame answers only the surrounding page, and only with its height', async ({ page }) => {
  const { blog, close } = await hosts();
  await page.goto(blog);
  await page.locator('iframe').scrollIntoViewIfNeeded();
  await expect(page.frameLocator('iframe').getByRole('button', { name: 'Play' })).toBeVisible();
  const frame = page.frames()[1];
  if (!frame) throw new Error('There is no frame.');
  await watchForHangs(frame);
  const roll = dice(20_002);
  const messages = JSON.stringify(Array.from({ length: COUNT }, () => message(roll, 0)));
  const answers = await page.evaluate(async (messages) => {
    const got: unknown[] = [];
    window.addEventListener('message', ({ data }) => got.push(data));
    const { contentWindow } = document.querySelector('iframe') as HTMLIFrameElement;
    for (const message of JSON.parse(messages)) contentWindow?.postMessage(message, '*');
    contentWindow?.postMessage({ type: 'raft-playground', height: 1e9, script: 'window.ran=1' }, '*');
    await new Promise((done) => setTimeout(done, 1000));
    return got;
  }, messages);
  expect(new Set(answers.map((answer) => JSON.stringify(answer)))).toEqual(
    new Set(['{"type":"raft-playground","height":420}']),
  );
  const seen = await frame.evaluate(() => ({ ran: 'ran' in window, longest: window.longest }));
  expect(seen.ran).toBe(false);
  expect(seen.longest).toBeLessThan(HANG_MS);
  close();
});
