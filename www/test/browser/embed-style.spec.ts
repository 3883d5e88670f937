// Each CSS property that docs/ELEMENT.md offers to a post changes the look of an embed.

import { readFileSync } from 'node:fs';
import type { Locator } from '@playwright/test';
import { scriptTag } from '../../features/share/snippets.ts';
import { hosts } from './hosts.ts';
import { expect, test } from './page.ts';

const [, STYLE = ''] = /^## Style$(.*?)^## /ms.exec(readFileSync('docs/ELEMENT.md', 'utf8')) ?? [];
const LISTED = Array.from(STYLE.matchAll(/`(--[a-z-]+)`/g), ([, name = '']) => name);
const PROPERTIES = [...new Set([...LISTED, '--good-soft', '--bad-soft', '--warn-soft'])];

const RUN = 'raft 1;@0ms timeout S1;@100ms put x=1;@200ms isolate S5;@250ms crash S4';

/** A value that no other property has. */
function ownValue(property: string): string {
  const number = PROPERTIES.indexOf(property);
  if (property === '--font' || property === '--mono') return `font${number}`;
  return /size|radius/.test(property) ? `14.${number}1px` : `rgb(${number}, 2, 3)`;
}

const KINDS = [
  'color',
  'background-color',
  'border-top-color',
  'fill',
  'stroke',
  'font-family',
  'font-size',
  'border-top-left-radius',
];

/** The colours, fonts and sizes of the visible parts of these embeds. */
const usedValues = (embeds: Locator): Promise<string[]> =>
  embeds.evaluateAll((hosts, kinds) => {
    const parts = hosts.flatMap((host) => [...(host.shadowRoot?.querySelectorAll('*') ?? [])]);
    const styles = parts.filter((part) => part.checkVisibility()).map((part) => getComputedStyle(part));
    return [...new Set(styles.flatMap((style) => kinds.map((kind) => style.getPropertyValue(kind))))];
  }, KINDS);

test('each documented colour, font and size reaches an embed of the whole stage', async ({ page }) => {
  const { home, post, close } = await hosts();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.setViewportSize({ width: 1000, height: 2400 });
  const embeds = [
    ['at="300ms" select="S1"', RUN],
    ['view="stage" controls="all" at="700ms" panel="timeouts" drawer="script"', `${RUN};@260ms crash S3`],
    ['view="stage" controls="all" at="100ms"', 'raft 1;@0ms timeout S1;@50ms set heartbeat 20s'],
    ['view="stage" controls="all" drawer="checks"', 'raft 1;leader S1;start;move-by-move'],
  ];
  const properties = PROPERTIES.filter((property) => property !== '--gap');
  const style = `<style>raft-playground{${properties.map((one) => `${one}:${ownValue(one)}`).join(';')}}</style>`;
  const tags = embeds.map(([fields, run]) => `<raft-playground ${fields}>${run}</raft-playground>`);
  await page.goto(post(scriptTag('raft-playground.js', home) + style + tags.join('')));
  const unused = async () => {
    const used = await usedValues(page.locator('raft-playground'));
    return properties.filter((property) => !used.includes(ownValue(property)));
  };
  await expect.poll(unused).toEqual([]);
  close();
});

test('--gap spaces the parts of an embedded stage in each arrangement', async ({ page }) => {
  const { home, post, close } = await hosts();
  await page.goto(
    post(
      `${scriptTag('raft-playground.js', home)}<raft-playground view="stage" controls="all" at="300ms">${RUN}</raft-playground>`,
    ),
  );
  const embed = page.locator('raft-playground');
  /** The space between the cluster and the logs, or the tabs above them. */
  const spaceWith = (gap: string) =>
    embed.evaluate((host: HTMLElement, value) => {
      host.style.setProperty('--gap', value);
      const boxOf = (selector: string) =>
        host.shadowRoot?.querySelector(selector)?.getBoundingClientRect() as DOMRect;
      const [cluster, logs] = [boxOf('.stage-cluster'), boxOf('.stage-logs .drawing')];
      return Math.max(logs.left - cluster.right, logs.top - cluster.bottom);
    }, gap);
  for (const [arrangement, width, height] of [
    ['wide', 1400, 760],
    ['two-columns', 900, 580],
    ['upright', 390, 700],
    ['sideways', 800, 360],
  ] as const) {
    await page.setViewportSize({ width, height: 800 });
    await embed.evaluate((host: HTMLElement, px) => host.style.setProperty('height', `${px}px`), height);
    await expect(embed.locator(`.grid-${arrangement} .stage-logs .drawing`)).toBeVisible();
    expect(await spaceWith('32px'), arrangement).toBeGreaterThan((await spaceWith('12px')) + 9);
  }
  close();
});
