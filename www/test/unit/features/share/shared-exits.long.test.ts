// @vitest-environment happy-dom
// Shares the stops of seeded runs in every form, and presses each button that leads on from there. All must arrive at the sender's logs.

import { beforeAll, expect, test, vi } from 'vitest';
import { openSession, parseScenario, type Session } from '../../../../base/engine/engine.ts';
import { startUsOf } from '../../../../base/engine/scenario.ts';
import { EmbeddedPlayground } from '../../../../embed/element.ts';
import { ASK_THE_LOGS } from '../../../../features/ask/state/state.ts';
import { shownVariationText } from '../../../../features/what-if/playable-moves.ts';
import { FRESH_RUN } from '../../../../run/scenario/fresh-run.ts';
import { openLink } from '../../../../run/scenario/links.ts';
import { saidStops } from '../../../../stage/state/stops/of-steps.ts';
import { firstEntry } from '../../../../tools/editor/first-text.ts';
import { element, opened } from '../../../drawn-figure.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../../drawn-page.ts';
import { ENGINE } from '../../../engine.ts';
import {
  ask,
  linkTo,
  propsOf,
  runWithSteps,
  STOP_NUMBERS,
  stopsOf,
  timedRun,
  toCopy,
  visit,
} from '../../../shared-runs.ts';
import { unrenderedPage } from '../../../unrendered-page.ts';

const PATIENCE = { timeout: 60_000, interval: 1 };

/** The URLs to which the page has led, in this tab or in another. */
const visited: string[] = [];

beforeAll(async () => {
  await loadPage();
  vi.spyOn(location, 'assign').mockImplementation((url) => void visited.push(String(url)));
  vi.spyOn(window, 'open').mockImplementation((url) => {
    visited.push(String(url));
    return null;
  });
  vi.spyOn(console, 'warn').mockImplementation(() => {}); // an embed reports each random move that has had no effect
  EmbeddedPlayground.home = 'https://example.org/';
  customElements.define('embedded-playground', EmbeddedPlayground);
});

/** What the sender saw, and a description of that for a failure. */
interface Sent {
  readonly logs: string[];
  /** The terms of each server's entries on its disk. */
  readonly onDisk: number[][];
  readonly where: string;
}

function logsOf(session: Session): string[] {
  return session.frame(1, 1000).servers.map(({ id, up, role, term, commitIndex, lastIndex, log }) => {
    const entries = log.map((entry) => `${entry.term} ${JSON.stringify(entry.operation ?? entry.kind)}`);
    return `${id} ${up ? role : 'down'}, term ${term}, ${commitIndex} of ${lastIndex} committed: ${entries.join(', ')}`;
  });
}

const sentBy = ({ session, scene, text }: DrawnPage): Sent => ({
  logs: logsOf(session()),
  onDisk: session().diskLogs().question.logs,
  where: `at ${scene().atUs} µs of\n${text()}`,
});

function logsAt(text: string, atUs: number): string[] {
  using session = openSession(text);
  session.seek(atUs);
  return logsOf(session);
}

function logsInPanel(story: string, panel: number): string[] {
  const scenario = parseScenario(story);
  const stop = saidStops(scenario, { fromUs: startUsOf(scenario), toUs: scenario.endUs })[panel - 1];
  return stop ? logsAt(story, stop.atUs) : [];
}

const fragmentOf = (link: string): string => link.slice(link.indexOf('#'));
const textIn = async (link: string): Promise<string> =>
  (await openLink(ENGINE, fragmentOf(link)))?.text ?? '';

async function follow(link: string) {
  const page = unrenderedPage();
  await page.open(fragmentOf(link));
  expect(page.refusals, link).toEqual([]);
  return page;
}

async function expectStage(link: string, sent: Sent, way: string): Promise<void> {
  const page = await follow(link);
  expect(logsOf(page.session()), `${way}, ${sent.where}`).toEqual(sent.logs);
  expect(page.scene(), `${way}, ${sent.where}`).toMatchObject({ view: 'stage', playing: false });
}

/** The link must open a story that leads with the sender's moment. */
async function expectPanel(link: string, sent: Sent, way: string): Promise<void> {
  const { scene, text } = await follow(link);
  expect(logsInPanel(text(), scene().deciding ?? 0), `${way}, ${sent.where}`).toEqual(sent.logs);
}

function expectQuestion(page: DrawnPage, sent: Sent): void {
  expect(page.state().asking?.asked.logs, `Ask the logs, ${sent.where}`).toEqual(sent.onDisk);
}

const nextVisit = (): Promise<string> => vi.waitUntil(() => visited.pop(), PATIENCE);

async function press(page: DrawnPage, selector: string): Promise<void> {
  const button = page.root.querySelector<HTMLElement>(selector);
  if (!button) throw new Error(`There is no ${selector} in: ${page.root.textContent}`);
  button.click();
  await page.settle();
}

/** The URL to which a press of *What if…?* or *Show how* has led, or `null` if it has opened a variation in place. */
async function outcomeOf(page: DrawnPage): Promise<string | null> {
  await vi.waitUntil(() => visited.length > 0 || page.scene().variations, PATIENCE);
  await page.settle();
  return visited.pop() ?? null;
}

async function closeVariation(story: DrawnPage): Promise<void> {
  story.dispatch({ type: 'sceneChanged', changes: { variations: null } });
  await story.settle();
}

/** A variation leads on to the stage, and after a move also to the editor. */
async function expectVariation(story: DrawnPage, panel: number, sent: Sent): Promise<void> {
  const link = await outcomeOf(story);
  if (link) return expectStage(link, sent, 'What if…?');
  await story.click('Continue on the stage');
  await expectStage(await nextVisit(), sent, 'What if…?, Continue on the stage');
  await press(story, '.moves-row button');
  await press(story, '[data-action=edit]');
  expect(logsInPanel(await textIn(await nextVisit()), panel), `a move, Edit, ${sent.where}`).toEqual(
    sent.logs,
  );
  await closeVariation(story);
}

/** The verdict is about the last panel. */
async function expectEndings(story: DrawnPage, panel: number, sent: Sent): Promise<void> {
  async function endings() {
    await story.settle();
    return (
      !story.root.querySelector('.show-how[aria-busy=true]') &&
      story.root.querySelectorAll('.show-how button')
    );
  }
  const { length } = await vi.waitUntil(endings, PATIENCE);
  for (let i = 0; i < length; i++) {
    ((await vi.waitUntil(endings, PATIENCE))[i] as HTMLElement).click();
    const link = await outcomeOf(story);
    if (link) {
      expectQuestion(await drawnPage(link), sent);
      continue;
    }
    await press(story, '[data-action=edit]');
    expect(logsInPanel(await textIn(await nextVisit()), panel), `Show how, ${sent.where}`).toEqual(sent.logs);
    await closeVariation(story);
  }
}

async function leaveStory(link: string, sent: Sent): Promise<void> {
  const story = await visit(link);
  const panel = story.scene().deciding ?? 0;
  const buttons = Array.from(
    story.root.querySelectorAll('.story-buttons > :is(button, a)'),
    (one) => one.textContent,
  );
  expect(buttons, 'each of these is pressed below').toEqual([
    'Play',
    'Continue on the stage',
    'Edit',
    'Share',
  ]);

  await story.click('Continue on the stage');
  await expectStage(await nextVisit(), sent, 'Continue on the stage');
  expect(logsInPanel(firstEntry(propsOf(story)).text, panel), `Edit, ${sent.where}`).toEqual(sent.logs);
  await expectPanel(await story.share(), sent, 'Share');
  await press(story, `.story-body [data-stop="${panel}"] .what-if`);
  await expectVariation(story, panel, sent);
  if (panel === story.state().figure?.plan.story?.stops) await expectEndings(story, panel, sent);

  await story.click('Play');
  story.dispatch({ type: 'scrubbed', atUs: story.state().figure?.plan.stops[panel - 1]?.atUs ?? 0 });
  await story.settle();
  await press(story, '.figure-controls .what-if');
  await expectVariation(story, panel, sent);
  await story.click('Explore this run');
  expect(logsOf(story.session()), `Play, Explore this run, ${sent.where}`).toEqual(sent.logs);
}

async function leaveStage(link: string, sent: Sent): Promise<void> {
  const stage = await visit(link);
  expect(logsOf(stage.session()), `the stage, ${sent.where}`).toEqual(sent.logs);
  await expectStage(await stage.url(), sent, 'the address');
  const { text } = firstEntry(propsOf(stage));
  expect(logsAt(text, stage.scene().atUs), `the editor, ${sent.where}`).toEqual(sent.logs);
  if (sent.onDisk.flat().length === 0) return; // without an entry, *Ask the logs* opens Figure 7
  stage.dispatch(ASK_THE_LOGS);
  await stage.settle();
  expectQuestion(stage, sent);
}

/** The links *Open in Raft Playground* and *Remix* of the element that this markup puts into a page. */
async function linksOfEmbed(markup: string): Promise<string[]> {
  document.body.innerHTML = markup.replaceAll('raft-playground', 'embedded-playground');
  const embed = document.querySelector('embedded-playground') as EmbeddedPlayground;
  await embed.pause();
  const links = [...(embed.shadowRoot?.querySelectorAll<HTMLAnchorElement>('a[target=_blank]') ?? [])];
  await vi.waitUntil(() => links.every(({ href }) => href !== ''), PATIENCE);
  embed.remove();
  return links.map(({ href }) => href);
}

async function choose(sender: DrawnPage, option: string): Promise<boolean> {
  const label = [...sender.root.querySelectorAll('.share label')].find(
    (one) => one.textContent.trim() === option,
  );
  const input = label?.querySelector('input');
  if (!input) return false;
  Object.assign(input, { checked: true }).dispatchEvent(new Event('change'));
  await sender.settle();
  return true;
}

const markupIn = async (sender: DrawnPage): Promise<string> =>
  (await toCopy(sender)).replace(/<\/?div>|<script.*/g, '');

async function leaveEmbed(sender: DrawnPage, sent: Sent, kind: string): Promise<void> {
  const [open = '', remix = ''] = await linksOfEmbed(await markupIn(sender));
  await expectStage(open, sent, `${kind}, Open in Raft Playground`);
  expect(logsAt(await textIn(remix), sender.scene().atUs), `${kind}, Remix, ${sent.where}`).toEqual(
    sent.logs,
  );
}

async function leaveEmbeddedStory(sender: DrawnPage, sent: Sent): Promise<void> {
  const markup = await markupIn(sender);
  const [open = '', remix = ''] = await linksOfEmbed(markup);
  const panel = (await follow(open)).scene().deciding ?? 0;
  for (const link of [open, remix])
    expect(logsInPanel(await textIn(link), panel), `an embedded story, ${sent.where}`).toEqual(sent.logs);
  // Without a website to lead to, *What if…?* continues every panel in place.
  const story = await opened(element(markup));
  story.store.apply({ type: 'hostChanged', host: { playgroundUrl: '' } });
  await story.settle();
  await press(story, `.story-body [data-stop="${panel}"] .what-if`);
  expect(await outcomeOf(story)).toBeNull();
  await press(story, '.moves-row button');
  const variation = shownVariationText(story.state().figureText ?? '', story.scene().variations);
  expect(logsInPanel(variation ?? '', panel), `What if…? in a post, ${sent.where}`).toEqual(sent.logs);
}

/** Returns whether this stop made a story. */
async function leaveEachForm(sender: DrawnPage): Promise<boolean> {
  const sent = sentBy(sender);
  await sender.press('s');
  await sender.settle(); // the form loads when it is first drawn
  await ask(sender, 'Why?');
  await sender.click('Options', '.share');
  const link = await toCopy(sender);
  const isStory = (await follow(link)).scene().story;
  if (isStory) await leaveStory(link, sent);
  await choose(sender, 'The stage');
  await leaveStage(await toCopy(sender), sent);
  await sender.click('Embed', '.share');
  if (isStory && (await choose(sender, 'A story of panels'))) await leaveEmbeddedStory(sender, sent);
  await choose(sender, 'The stage');
  await leaveEmbed(sender, sent, 'the default embed');
  await choose(sender, 'With the five controls');
  await leaveEmbed(sender, sent, 'an embedded stage');
  await sender.press('Escape');
  return isStory;
}

const UNDECIDED =
  'raft 1\nservers 3\n@0ms timeout S3\n@200ms partition S3 C1 | S1 S2\n@201ms C1 put x=2 via S3\n@250ms crash S3\n@260ms heal';

test('after a crash that leaves a write undecided', async () => {
  const sender = await visit(`${await linkTo(UNDECIDED)}/at=250ms`);
  expect(sender.root.textContent).toContain('x=2 can still go either way');
  expect(await leaveEachForm(sender)).toBe(true);
});

const NEW_CLUSTER = 'raft 1\nservers 3\nleader S1\nstart\nmove-by-move';
const RUNS: [name: string, textOrLink: () => string][] = [
  ['the undecided write', () => UNDECIDED],
  ['a built-in scenario', () => '#raft+1/scenario=leader-crash/view=stage/play=0'],
];
for (const seed of [1, 2, 3, 4]) {
  const timedStart = `${timedRun(seed, 'servers 3', 2)}\n@1500ms move-by-move`;
  RUNS.push(
    [`timed run ${seed}`, () => timedRun(seed)],
    [`run ${seed} with steps`, () => runWithSteps(seed, NEW_CLUSTER)],
    [`run ${seed} with times, and then steps`, () => runWithSteps(seed, timedStart)],
  );
}

// Each stop opens a dozen pages, so without SWEEP the stop above stands for all.
if (process.env.SWEEP)
  test.each(RUNS)('each stop of %s', { timeout: 1_200_000 }, async (_, textOrLink) => {
    let stories = 0;
    for await (const sender of stopsOf(textOrLink(), STOP_NUMBERS))
      if (await leaveEachForm(sender)) stories += 1;
    expect(stories).toBeGreaterThan(0);
  });

/** From the front page: *Skip*, *Crash*, *Next step* twice, and *Share* with a question. Its last caption comes 1 µs before its fork. */
const STORY_OF_0_15 =
  '#raft+1/by=0.15.0/is=7897562f/length=374/rest=90/title+Crash+S3/servers+5/clients+1/seed+1/set+storage+write-first/set+client-retry+never/set+client-window+100/0ms+timeout+S3/70ms+C1+put+x=1+via+S3/215441us+say+.qS3+leads+a+cluster+of+5+servers.d+They+run+Raft+as+in+the+paper.d.q/215442us+crash+S3/215442us+say+.qCrash+the+leader.c+S3.d.q/398145us+say+.qS2+wins+term+2+with+three+of+five+votes.d.q/398146us+move-by-move/asked=Why.x3fx/deciding=3/pointed=1/rule=win+385.223ms+S2/play=0/figure=1/story=1/after=1';

test('a story that release 0.15.0 has made continues as the run of its sender', async () => {
  await (await visit(STORY_OF_0_15)).click('Continue on the stage');
  const stage = await follow(await nextVisit());
  expect(stage.scene()).toMatchObject({ atUs: 398_145, playing: false });
  expect(stage.frame().servers[1]).toMatchObject({ role: 'leader', term: 2 });
  const { script, fork } = stage.session().scenario();
  expect({ script, fork }).toEqual({
    script: parseScenario(`${FRESH_RUN}@215442us crash S3`).script,
    fork: null,
  });
});
