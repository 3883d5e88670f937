// The page *Editor*: typing, clicking, the playhead, and that nothing is lost.

import { pathToFileURL } from 'node:url';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import { picker, sample } from '../sample.ts';
import {
  answer,
  button,
  copied,
  drawn,
  expectText,
  line,
  openArticle,
  openEditor,
  press,
  saved,
  sentence,
  textField,
  textOf,
  write,
} from './editor-page.ts';
import { freshTest } from './fixtures.ts';
import { accessibilityProblems, expect, goToPage, test } from './page.ts';

test('five clicks from the first page put an example on the clipboard @main', async ({ page }) => {
  await page.goto('./');
  await goToPage(page, 'Editor');
  await press(page, 'Examples', 'Why does a voter compare logs?');
  await expect(line(page, /^leader/).first()).toHaveAttribute('data-outcome', /term 1/);
  expect(await copied(page, 'Markdown')).toMatch(/^```raft\n.*off up-to-date-vote.*```$/s);
});

test('clicks build Figure 8, one changed line stops the last candidate, and the link shows why @slow', async ({
  page,
  browser,
}) => {
  test.slow();
  await openEditor(page);
  await press(page, 'Examples', '5 servers', 'Options', 'No-op entries', 'Options', 'Server B');
  await page.getByRole('menuitem', { name: 'Make leader' }).click();
  const clicks = `Write… Everyone, Elect… A Everyone, Write… B Add, Crash… A, Elect… E C D Add, Write… Nobody, Crash… E, Crash… A,
    Elect… A B C Add, Replicate… B C Add, Write… Nobody, Crash… A, Crash… E, Elect… E Everyone, Replicate… Everyone`;
  await press(page, ...clicks.split(/[\s,]+/).map((name) => (name.length === 1 ? `Server ${name}` : name)));
  await expect(line(page, /^elect E$/)).toHaveAttribute('data-outcome', /E wins/);

  await line(page, 'put x=4 to nobody').click();
  await press(page, /^Remove line/, 'Write…', 'B', 'C', 'Add');
  await expect(line(page, /^elect E$/)).toHaveAttribute('data-outcome', /E cannot win.*at most 2 of 5/);
  await expect(line(page, /^replicate$/)).toHaveAttribute('data-outcome', 'not reached');
  await line(page, /^elect E$/).click();
  const why = /E cannot win\. The logs of B and C end in a later term, and A is down/;
  await expect(sentence(page)).toHaveText(why);

  const fresh = await browser.newPage({ viewport: { width: 712, height: 900 } });
  await fresh.goto(await copied(page, 'link'));
  await expect(fresh.locator('.story-caption').last()).toHaveText(why);
  await press(page, 'Copy link', 'Copy a link to this stop');
  await expect(page.locator('.editor-notice')).toContainText('opens at this stop');
  await fresh.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await expect(sentence(fresh)).toHaveText(why);
  await expect.poll(() => drawn(fresh)).toEqual(await drawn(page));
  await press(fresh, 'Edit this figure');
  await expect(fresh.locator('.cm-activeLine')).toHaveText('elect E');
  await fresh.goBack();
  await expect(button(fresh, 'Edit this figure')).toBeVisible();
  await fresh.close();
});

test('clicks hold all messages, stop before a sync, and wait without elections @slow', async ({ page }) => {
  await openEditor(page);
  await press(page, 'Examples', '3 servers', 'Server A');
  await page.getByRole('menuitem', { name: 'Make leader' }).click();
  await press(page, 'Delay…', 'B', 'A', 'Hold all', 'Write…', 'Stop before the sync', 'B', 'Add');
  await expect(line(page, 'put x=1 to B until received')).toHaveAttribute('data-outcome', /not committed/);
  await press(page, 'Wait…', 'Without elections', 'Add', 'Delay…', 'B', 'A', 'Deliver all');
  await expect(sentence(page)).toContainText('held messages from B');
  expect(await textOf(page)).toMatch(/hold all B->A\n.*\nwait 1s without elections\ndeliver all B->A/);
});

test('the cursor is the playhead, and undo takes back one line or click at a time @slow', async ({
  page,
}) => {
  await openEditor(page);
  await line(page, 'put x=1').click();
  await page.keyboard.press('ArrowDown');
  await expect(sentence(page)).toContainText('x=2');
  await press(page, /Next/);
  await expect(page.locator('.cm-activeLine')).toHaveText('crash A');
  await press(page, 'Crash…', 'A');
  await expect(sentence(page)).toHaveText('A restarts.');
  await textField(page).focus();
  await page.keyboard.type('\nqq B\nheal\nheal\nheal');
  await expect(line(page, 'qq B')).toHaveClass(/ed-failed/);
  await expect(button(page, 'Copy Markdown')).toBeDisabled();
  await expect(page.locator('.figure-pictures')).toBeVisible();
  const typed = await textOf(page);
  await page.keyboard.press('ControlOrMeta+z');
  await expectText(page).toContain('qq B\nheal\nheal\n');
  await press(page, 'Redo');
  await page.reload();
  await expectText(page).toBe(typed);
  while ((await textOf(page)).includes('restart A')) await press(page, 'Undo');
  await expect(page.locator('.cm-activeLine')).toHaveText('crash A');
  await expect(sentence(page)).toHaveText('A crashes.');
});

test('a draft outlasts an example, a link, Back and a second tab, even while it is invalid @slow', async ({
  page,
  context,
}) => {
  await openEditor(page);
  await write(page, 'title Mine\nqq');
  await press(page, 'Examples', 'Why does a voter compare logs?');
  await expectText(page).toContain('servers A B C');
  await page.goBack();
  await expectText(page).toBe('title Mine\nqq');
  await page.goto('./?editor#raft+1/title+Linked');
  await expectText(page).toContain('Linked');
  await page.goBack();

  const other = await context.newPage();
  await other.goto('./?editor');
  await expectText(other).toBe('title Mine\nqq');
  await write(other, 'title Other');
  await page.reload();
  await expectText(page).toBe('title Mine\nqq');
  await press(other, 'Examples');
  await expect(other.locator('.draft')).toHaveText([/^Other/, /^Mine/]);
});

freshTest('without storage the editor says so, and a reload still keeps the text @slow', async ({ page }) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('', 'QuotaExceededError');
    };
  });
  await openEditor(page);
  await write(page, '# Nothing yet');
  await press(page, 'Server S2');
  await page.getByRole('menuitem', { name: 'Make leader' }).click();
  await expect(page.getByRole('alert')).toContainText('no space to store your draft');
  const questions: string[] = [];
  page.on('dialog', (dialog) => {
    questions.push(dialog.type());
    void dialog.accept();
  });
  await page.reload();
  expect(questions).toEqual(['beforeunload']);
  await expect(sentence(page)).toContainText('S2 wins');
  await expect(page.getByRole('alert')).toContainText('no space to store your draft');
});

test('a reload opens the latest text, even if the browser has lost the history entry @slow', async ({
  page,
}) => {
  await openEditor(page, '#raft+1/leader+S1');
  const address = page.url();
  await write(page, 'leader S2 # mine');
  await expect(page).toHaveURL(/deflate=/);
  await page.evaluate((earlier) => {
    history.replaceState(null, '', earlier);
    history.replaceState = () => {};
  }, address);
  await page.reload();
  await expectText(page).toBe('leader S2 # mine');
});

test('a pasted link opens as a draft, unless it is part of a line or damaged @slow', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  async function pasteAfter(text: string, link: string): Promise<void> {
    await write(page, text);
    await page.evaluate((copy) => navigator.clipboard.writeText(copy), link);
    await page.keyboard.press('ControlOrMeta+v');
  }
  const url = 'https://a.example/#raft+1/title+Linked/leader+S2/show=logs/figure=1';
  await openEditor(page);
  await pasteAfter('# from ', url);
  await expectText(page).toBe(`# from ${url}`);
  await pasteAfter('\n', '#raft+1/deflate=AA/length=9');
  await expect(page.locator('.editor-notice')).toContainText('damaged');
  await pasteAfter('\n', `[![A figure](a.svg)](${url}/live=1)`);
  await expectText(page).toMatch(/#\| show: logs.*leader S2/s);
  await press(page, 'Examples');
  await expect(page.locator('.draft').first()).toHaveText(/^Linked/);
});

test('neither undo nor text that is typed over everything changes another draft @slow', async ({ page }) => {
  await openEditor(page, '=split-vote');
  const example = await textOf(page);
  await textField(page).press('ControlOrMeta+End');
  await page.keyboard.type('# mine');
  await openEditor(page, '=split-vote');
  await press(page, 'Examples');
  await expect(page.getByRole('dialog')).toContainText('A browser can delete drafts');
  await page.locator('.draft').click();
  await expectText(page).toContain('# mine');
  await page.reload();
  await press(page, 'Undo');
  await expectText(page).toBe(example);
  await press(page, 'Redo');
  await textField(page).press('ControlOrMeta+a');
  await page.keyboard.type('title Other');
  await press(page, 'Examples');
  await expect(page.locator('.draft')).toHaveText([/^Other/, /split vote/]);
  await page.locator('.draft').last().click();
  await expectText(page).toBe(`${example}# mine`);
});

freshTest('on macOS, the key that the help names formats the text @slow', async ({ page }) => {
  await page.addInitScript(() => Object.defineProperty(navigator, 'platform', { value: 'MacIntel' }));
  await openEditor(page, '#raft+1');
  await textField(page).press('Meta+a');
  await page.keyboard.insertText('Servers: 3\n');
  await expect(page.locator('.ed-meaning')).toContainText('⇧⌘F: format');
  await page.keyboard.press('Shift+Meta+F');
  await expectText(page).toContain('servers 3');
});

test('the Escape that ends an input method in Safari leaves a prompt open', async ({ page }) => {
  await openEditor(page);
  await sentence(page).click();
  const field = page.locator('.composer input');
  await field.dispatchEvent('keydown', { key: 'Escape', keyCode: 229 });
  await field.press('x');
  await field.press('Escape');
  await expect(field).toBeHidden();
});

test('an input method and the keyboard write a figure on a phone @slow', async ({ page, context }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openEditor(page);
  await press(page, 'Text');
  await write(page, 'servers 甲 乙 丙\nleader ');
  const tools = await context.newCDPSession(page);
  await tools.send('Input.imeSetComposition', { text: 'yi', selectionStart: 2, selectionEnd: 2 });
  await tools.send('Input.insertText', { text: '乙' });
  await expect(line(page, /^leader 乙$/)).toHaveAttribute('data-outcome', /乙/);
  await button(page, 'Figure').press('Enter');
  await button(page, 'Server 甲').press('Enter');
  await expect(page.getByRole('menuitem').first()).toBeFocused();
  for (const key of ['ArrowUp', 'Enter']) await page.keyboard.press(key);
  await answer(page, '12345678901234567');
  await expect(page.getByRole('alert')).toHaveText('A name can have at most 16 characters. This one has 17.');
  await answer(page, 'a, b=c');
  await expect(button(page, 'Server a, b=c')).toBeFocused();
  await button(page, 'Note').press('Enter');
  await button(page, '丙').press('Space');
  await answer(page, '跟随者');
  await press(page, 'Text');
  await expectText(page).toMatch(/leader 乙\nnote 丙 "跟随者"$/);
  for (const name of ['More buttons', 'Options', 'Examples']) {
    expect(await accessibilityProblems(page)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    await press(page, name);
  }
  expect(await accessibilityProblems(page)).toEqual([]);
});

test('a phone shows the whole picture or the text, with the sentence, Next and the buttons', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('./?editor=figure-8-overwritten');
  await press(page, 'Back', 'Back');
  await expect(page.locator('.figure-stops')).toContainText('14 of 16');
  const [logs, cursorLine] = [page.locator('[data-figure=logs]'), page.locator('.cm-activeLine')];
  for (const [name, shown, hidden] of [
    ['Figure', logs, cursorLine],
    ['Text', cursorLine, logs],
  ] as const) {
    await press(page, name);
    for (const part of [shown, sentence(page), button(page, /Next/), page.locator('.composer')])
      await expect(part).toBeInViewport({ ratio: 0.99 });
    await expect(hidden).toBeHidden();
  }
});

test('on a phone, taps make a split vote, a stale read and a lost election @slow', async ({
  browser,
  baseURL,
}) => {
  const page = await browser.newPage({
    viewport: { width: 390, height: 844 },
    hasTouch: true,
    isMobile: true,
    reducedMotion: 'reduce',
  });
  async function tap(names: string): Promise<void> {
    for (const name of names.split(', ')) {
      const target = button(page, name === 'Leader alone' ? /^Leader alone/ : name);
      await expect(target).toBeInViewport({ ratio: 0.99 });
      await target.tap();
    }
  }
  await page.goto(`${baseURL}?editor`);
  await tap('Examples, 5 servers, Elect…, A, One round only, B, Add, Elect…, C, One round only, D, Add');
  await expect(sentence(page)).toContainText('C gets 2 of 5 votes');
  await tap('Elect…, A, Everyone, Write…, Everyone, Split…, A, Add, Elect…, B, Everyone, Write…, Everyone');
  await tap('Read…, A, Leader alone');
  await expect(sentence(page)).toContainText('stale');
  await tap('Crash…, A, Crash…, A, Elect…, A, Everyone');
  await expect(sentence(page)).toContainText('A cannot win');
  await tap('Text');
  await expectText(page).toMatch(/restart A\ntry elect A\n$/);
  await tap('Undo');
  await expectText(page).toMatch(/restart A\n$/);
  await page.close();
});

test('a sentence keeps the steps as stops, and a note can end earlier @slow', async ({ page }) => {
  await openEditor(page);
  const steps = 'servers A B C\nleader A\nnote A "leads"\nput x=1\ncrash A';
  await write(page, steps);
  await press(page, 'Caption');
  await answer(page, 'It is gone.');
  await expect(sentence(page)).toHaveText('It is gone.');
  await expect(page.locator('.figure-stops')).toContainText('3 of 3');
  await press(page, 'Undo');
  await expectText(page).toBe(steps);
  await write(page, `${steps}\nsay "Typed."`);
  await expect(page.locator('.figure-stops')).toContainText('1 of 1');
  await press(page, 'Write #| stops: all');
  await expect(page.locator('.figure-stops')).toContainText('3 of 3');
  await line(page, 'leads').click();
  await press(page, 'End the note after line 5');
  await expect(line(page, 'leads')).toHaveAttribute('data-outcome', 'shows until line 5');
  await page.keyboard.press('ControlOrMeta+.');
  await expectText(page).toContain('put x=1\nnote A ""\ncrash A\nsay');
});

test('logs below the cluster are in view on a laptop', async ({ page }) => {
  await openEditor(page);
  await write(
    page,
    `#| caption: Long names and entries
#| names: A=<i>n</i>, C1=a&b
#| labels: leader=<u>boss</u> $&
servers A B C
leader A
put x=1 as "<b>w</b> &lt; $& #1; a|b" to B
note B "<s>n</s> ]]> --> %% ; #35;"
say "B has it."
put y=2 as "Save to S3 for C1"`,
  );
  await line(page, /^say/).click();
  await expect(sentence(page)).toHaveText('B has it.');
  for (const size of [
    { width: 1366, height: 768 },
    { width: 1280, height: 720 },
  ]) {
    await page.setViewportSize(size);
    await expect(page.locator('[data-figure=logs]')).toBeInViewport({ ratio: 0.99 });
    const hidden = () =>
      page.locator('.figure-pictures').evaluate((box) => box.scrollHeight - box.clientHeight);
    await expect.poll(hidden).toBeLessThanOrEqual(1);
  }
});

test('a tall sequence scrolls to its last row, and keeps its names in view', async ({ page }) => {
  await page.goto('./?editor#raft+1/leader+S1/put+x=1/put+x=2/crash+S1/figure=1/show=sequence');
  await expect(page.locator('.lifeline-note', { hasText: 'crashed' })).toBeInViewport();
  await expect(page.locator('.lifeline-note').first()).not.toBeInViewport();
  await expect(page.locator('.lifeline-head').first()).toBeInViewport();
});

test('in a timed text, a new sentence shows at once, and later lines stay', async ({ page }) => {
  await openEditor(page, '#raft+1/servers+3/100ms+timeout+S1/2s+end/at=300.4ms');
  const automatic = await sentence(page).innerText();
  await sentence(page).click();
  await expect(page.getByRole('textbox', { name: 'Caption' })).toHaveValue(automatic);
  await page.keyboard.press('Escape');
  await expect(button(page, 'Undo')).toBeDisabled();
  for (const text of ['It leads.', 'It has won.']) {
    await sentence(page).click();
    await answer(page, text);
    await expect(sentence(page)).toHaveText(text);
  }
  await press(page, 'Write…', 'Add');
  await expectText(page).toMatch(/S1\n@301ms say "It has won\."\n@301ms C1 put x=1\n@2s +end/);
});

test('Present fills the window, and a remote steps through it from the start', async ({ page }) => {
  await openEditor(page);
  await line(page, 'put x=2').click();
  await press(page, 'Present');
  await expect(textField(page)).toBeHidden();
  await expect(page.locator('.figure-stops')).toContainText('0 of 5');
  await page.keyboard.press('PageDown');
  await expect(sentence(page)).toContainText('A wins term 1');
  await page.keyboard.press('Escape');
  await expect(page.locator('.cm-activeLine')).toHaveText('leader A');
  await expect(button(page, 'Present')).toBeFocused();
});

/** The texts that are not among the others, however those are wrapped. */
function missing(texts: readonly string[], others: readonly string[]): string[] {
  const all = others.join('').replace(/\s/g, '');
  return texts.filter((text) => !all.includes(text.replace(/\s/g, '')));
}

freshTest('the playground as one file has the editor @slow', async ({ page }) => {
  await page.goto(`${pathToFileURL(`${SITE}/raft-playground.html`)}#raft+1/leader+S1/view=stage`);
  await press(page, 'Stage options', 'Edit this run', 'Crash…', 'S2');
  await expectText(page).toContain('crash S2');
  await page.reload();
  await expect(sentence(page)).toHaveText('S2 crashes.');
  await page.goBack();
  await expect(button(page, /^Share/)).toBeVisible();
});

test('the editor, the embed and the file of an example show the same @slow', async ({ page, context }) => {
  test.setTimeout(600_000);
  const article = await context.newPage();
  await openEditor(page);
  await press(page, 'Examples');
  const names = await page.locator('.tile').allInnerTexts();
  await expect(page.locator('.tile img')).toHaveCount(names.length, { timeout: 60_000 });
  // The file of a puzzle is a still of its position, which puzzle-figure.test.ts checks.
  const figures = names.filter((name) => !name.includes('puzzle'));
  for (const name of sample(figures, 6)) {
    await press(page, name);
    const text = (await copied(page, 'Markdown')).replace(/^```.*/gm, '').replaceAll('<', '&lt;');
    const ms = await page.locator('raft-figure-preview').evaluate((one: HTMLMediaElement) => one.currentTime);
    const embed = await openArticle(
      article,
      `<script type="module" src="embed/raft-playground.js"></script><raft-playground><pre>${text}</pre></raft-playground>`,
      'max-width:656px', // the inside of the editor's card, which is 680 px wide
    );
    await expect(embed.locator('.figure')).toBeVisible();
    await embed.evaluate((one, currentTime) => void Object.assign(one, { currentTime }), ms);
    await expect.poll(() => drawn(article), name).toEqual(await drawn(page));

    await press(page, 'Export');
    const svg = String(await saved(page, 'SVG')).replace(/<style>.*<\/style>/s, ''); // the page's policy forbids styles
    const inFile = await page.evaluate((file) => {
      const texts = new DOMParser().parseFromString(file, 'image/svg+xml').querySelectorAll('text');
      return Array.from(texts, (one) => one.textContent);
    }, svg);
    const shown = await page.locator('[data-figure] text:visible, .figure-sentence').allTextContents();
    expect(missing(shown, inFile), name).toEqual([]);
    expect(missing(inFile, shown), name).toEqual([]);
    await press(page, 'Close', 'Examples');
  }
});

// As in walks.long.test.ts, but CodeMirror needs a browser.
for (let seed = 0; seed < Number(process.env.SWEEP ?? 1); seed += 1)
  test(`after random clicks a reload shows the same, and undo leads back to the start: seed ${seed} @slow`, async ({
    page,
  }) => {
    test.slow();
    const pick = picker(seed);
    const path = [pick(['stale-candidate', 'split-vote', 'roles', 'write-steps'])];
    await openEditor(page, `=${path[0]}`);
    const first = await textOf(page);
    await press(page, 'Options', 'More…');
    for (let n = 0; n < 30; n += 1) {
      const scope = pick(['.composer', '.composer', '.options', '.figure-servers', '.figure-controls']);
      const isAsking = (await page.locator('[role=menu], .composer form').count()) > 0;
      const controls = page
        .locator(isAsking ? '[role=menu], .composer form' : scope)
        .locator('button:enabled:visible');
      const name = await controls.evaluateAll(
        async (all: HTMLElement[], at) => {
          const control = all[at % all.length];
          control?.click();
          for (let frame = 0; frame < 3; frame += 1) await new Promise(requestAnimationFrame);
          return control?.ariaLabel ?? control?.textContent ?? '';
        },
        pick([...Array(997).keys()]),
      );
      path.push(name);
      // Only a smaller cluster may make the text invalid.
      if (/^\d$/.test(name) && (await page.locator('#mistake').isVisible())) await press(page, 'Undo');
      await expect(page.locator('#mistake'), path.join(' › ')).toBeHidden();
    }
    await page.keyboard.press('Escape');
    await press(page, 'Options');
    await textField(page).press('ControlOrMeta+Enter');
    await press(page, /^Picture/); // waits for the picture
    await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
    const [text, picture] = [await textOf(page), await drawn(page)];
    await page.reload();
    await expectText(page).toBe(text);
    await expect.poll(() => drawn(page), `${path.join(' › ')}\n${text}`).toEqual(picture);
    await textField(page).focus();
    for (const _ of path) await page.keyboard.press('ControlOrMeta+z');
    await expectText(page).toBe(first);
  });

test('each wrong line offers its correction, by a click or a key', async ({ page }) => {
  await openEditor(page);
  await write(page, 'servers A B C\n#| show: sequnce\nleader A\nB crashes\ndance\nget x.');
  await expect(line(page, 'B crashes')).toHaveAttribute('data-outcome', /did you mean "crash B"/);
  await expect(page.getByRole('link', { name: 'See the list' })).toHaveAttribute('href', 'docs/steps.html');
  expect(await accessibilityProblems(page)).toEqual([]);
  await press(page, 'Write #| show: sequence', 'Write crash B');
  await line(page, 'dance').click();
  await page.keyboard.press('Shift+Home');
  await page.keyboard.insertText('put x=1');
  await expect(line(page, 'get x.')).toHaveAttribute('data-outcome', /full stop/);
  await page.keyboard.press('ControlOrMeta+.');
  await expectText(page).toBe('servers A B C\n#| show: sequence\nleader A\ncrash B\nput x=1\nget x');
  await press(page, 'Undo');
  await expectText(page).toMatch(/get x\.$/);
});
