// @vitest-environment happy-dom

// The link of a figure that its reader has changed.

import { beforeAll, expect, test } from 'vitest';
import { element, opened } from '../../../drawn-figure.ts';
import { drawnPage, loadPage } from '../../../drawn-page.ts';

beforeAll(loadPage);

const RUN = `raft 1
#| at: 100ms
#| buttons: Crash: crash leader; C1 put x=1
#| buttons: Like etcd: preset etcd
#| buttons: Another run: reseed
servers 3
@0ms timeout S1
@50ms say "S1 leads."
@1s end`;

const figure = (attributes: string, text = RUN) =>
  opened(element(`<raft-playground ${attributes}>${text}</raft-playground>`));

function seen(page: Awaited<ReturnType<typeof figure>>) {
  const { buttons, slider, isChanged } = page.state().figure ?? {};
  const { toUs } = page.plan();
  const runs = [page.text(), ...page.cases().map(({ session }) => session.text())];
  return { runs, toUs, atUs: page.scene().atUs, buttons, slider, isChanged, sentence: page.sentence() };
}

test.each([
  ['slider="latency 1ms..9ms"', '8', ['Crash']],
  ['slider="latency 1ms..9ms" playing', '8', ['Another run', 'Crash']],
  ['slider="servers 3..7"', '5', ['Like etcd', 'Crash']],
  ['slider="latency 1ms..9ms" rerun', '8', ['Crash', 'Another run']],
  ['slider="servers 3..7" cases="A: set pre-vote on\nB: set pre-vote off"', '5', ['Like etcd', 'Crash']],
])(
  'with %s, the link shows what the reader saw, and Reset the original',
  async (attributes, value, buttons) => {
    const sender = await figure(attributes);
    const [original, originalUrl] = [seen(sender), await sender.url()];
    await sender.slide(value);
    for (const label of buttons) {
      await sender.seek(400);
      await sender.click(label);
    }
    await sender.seek(900);
    expect(sender.text()).toContain('crash');
    const url = await sender.url();

    const reader = await figure(`playing link="${url}"`, '');
    expect(reader.notice()).toBeNull();
    expect(seen(reader)).toEqual(seen(sender));
    expect(reader.scene().playing).toBe(false);
    expect(await reader.url()).toBe(url);
    await reader.click('Reset');
    expect(seen(reader)).toEqual(original);
    expect(await reader.url()).toBe(originalUrl);
  },
);

test('Share offers that link too', async () => {
  const page = await drawnPage('#raft+1/servers+3/click=crash/at=400ms');
  await page.click('Crash S2');
  const reader = await drawnPage(await page.share());
  expect(reader.frame().servers.map(({ up }) => up)).toEqual([true, false, true]);
});

test.each(['nonsense', 'button+7', 'slider+3', 'servers+500', 'seed+-1', 'command+5'])(
  'a link with the changes “%s” shows the original, and says that it is damaged',
  async (changes) => {
    const page = await drawnPage(`#raft+1/servers+3/figure=1/at=100ms/changes=${changes}/seen=1s`);
    expect(page.notice()).toContain('changes');
    expect([page.state().figure?.isChanged, page.scene().atUs]).toEqual([false, 100_000]);
  },
);
