// A small page for each lesson, for each scenario, and for the other parts of the playground. Chats show its title, text and picture next
// to a link. The playground itself is a single page, which looks the same to them whatever it opens.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { marked } from 'marked';
import { topicUrl } from '../../www/run/scenario/topics.ts';
import { plainText } from './answer-prose.mjs';
import { lessonGroups, scenarioGroups } from './catalog.mjs';
import { escaped, htmlPage, summary, upFrom } from './html.mjs';
import { HEIGHT, openEngine, pngOf, runToDraw, svgOf, WIDTH } from './run-picture.mjs';

/** The pages of the playground that are neither a lesson nor a scenario. docs/gallery/links has their pictures. */
const PARTS = [
  {
    name: 'break',
    title: 'Break Raft',
    text: 'Switch off one rule of Raft and see, seconds later, a short run in which that loses a committed entry, elects two leaders or returns an old value.',
  },
  {
    name: 'experiments',
    title: 'Experiments',
    text: 'How long is a cluster without a leader? What does a slower disk cost? Thousands of simulated runs answer with one chart, and each of its points opens the run behind it.',
  },
  {
    name: 'own',
    title: 'Write Raft',
    text: 'Write the functions of the Raft paper in JavaScript, right in the browser. Simulated servers run them, and the playground finds a short run that breaks them.',
  },
  {
    name: 'run',
    title: 'Judge a trace',
    text: 'Drop in the output of your Raft servers. The playground opens at the line that breaks a rule, and shows what should have happened.',
  },
];

const RUN_ALT = 'A timeline of the run, with a line for each server and the messages between them.';

/**
 * Writes the pages and their pictures.
 *
 * @param {string} site the folder of the website
 * @param {string | undefined} address of the website. Only pages with a known address need pictures for chats.
 */
export async function writeLinkPages(site, address) {
  const engine = await openEngine();
  const write = (page) => {
    const file = `${site}/${page.path}`;
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, htmlPage(page, address));
  };
  const draw = async (name, title, scenario, isLesson = false) => {
    const run = runToDraw(engine, scenario, isLesson);
    const file = `${site}/start/pictures/${name}`;
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(`${file}.svg`, svgOf(run, escaped(title)));
    if (address !== undefined) writeFileSync(`${file}.png`, await pngOf(run));
  };
  for (const part of PARTS) write(partPage(part));
  for (const topic of scenarioGroups())
    for (const { name, title } of topic.items) {
      if (name.startsWith('broken/')) continue; // the rule's answer is its page
      const text = readFileSync(`scenarios/${name}.raft`, 'utf8');
      await draw(name, title, text);
      write(scenarioPage(name, title, text, topic));
    }
  const all = lessonGroups()
    .flatMap((topic) => topic.items.map((lesson) => ({ ...lesson, topic })))
    .map((lesson, n) => ({ ...lesson, title: `${n + 1}. ${lesson.title}` }));
  for (const [n, lesson] of all.entries()) {
    const scenario = readFileSync(`lessons/${lesson.name}/scenario.raft`, 'utf8');
    await draw(`lessons/${lesson.name}`, lesson.title, scenario, true);
    write(lessonPage(lesson, all[n + 1]));
  }
}

function partPage({ name, title, text }) {
  const picture = `start/pictures/${name}.png`;
  const image = `<img src="pictures/${name}.png" alt="" width="1200" height="630" />`;
  const body = about(
    { path: `start/${name}.html`, title, text: `<p class="lead">${escaped(text)}</p>` },
    { image },
    [[`?${name}`, `Open ${title}`]],
  );
  const pictureAlt = `A screenshot of the page “${title}”.`;
  return { title, description: text, path: `start/${name}.html`, picture, pictureAlt, body };
}

const topicButton = ({ slug, title }) => [topicUrl(slug), `Topic: ${title}`];

function scenarioPage(name, title, scenario, topic) {
  const [comment] = /^(?:#.*\n)+/.exec(scenario) ?? [''];
  const text = comment.replace(/^# ?/gm, '').replace(/\s+/g, ' ').trim();
  const path = `start/scenarios/${name}.html`;
  const links = [[`?scenario=${name}`, 'Play it'], topicButton(topic)];
  const body = about(
    { path, title, text: `<p class="lead">${escaped(text)}</p>` },
    runImage(path, name),
    links,
  );
  const source = `<h2>The scenario</h2>\n<p>This text describes the whole run. The playground and the <a href="${upFrom(path)}docs/cli.html">command line</a> replay it exactly. You can change it, or write your own in the <a href="${upFrom(path)}docs/scenario.html">scenario language</a>.</p>\n<pre tabindex="0"><code>${escaped(scenario.slice(comment.length))}</code></pre>`;
  return {
    title,
    description: summary(text),
    path,
    picture: `start/pictures/${name}.png`,
    pictureAlt: RUN_ALT,
    body: body.replace('</main>', () => `${source}\n</main>`),
  };
}

/** The options of a question, up to the end of its step. */
const ASKS = /\n\nask (outcome|servers|entries)\b.*/s;

function lessonPage({ name, title, minutes, steps: count, topic }, next) {
  const lesson = readFileSync(`lessons/${name}/lesson.md`, 'utf8');
  const [, ...steps] = lesson.split(/^## /m);
  // A step is its title, its text, and perhaps the condition for the next step or the options of a question.
  const [first] = steps.map((step) =>
    step
      .replace(ASKS, '')
      .replace(/^(show|mark) .*\n/gm, '')
      .split(/\n\n/)
      .slice(1)
      .filter((part) => !/^(until|task) /.test(part)),
  );
  const path = `start/lessons/${name}.html`;
  const text = `<div class="lead">${marked.parse(first.join('\n\n'))}</div>`;
  const body = about({ path, title, text }, runImage(path, `lessons/${name}`), [
    [`?lesson=${name}`, `Start the lesson (${minutes} min, ${count} steps)`],
    topicButton(topic),
  ]);
  // The titles of the steps after the first question could answer it.
  const titles = steps
    .slice(0, steps.findIndex((step) => ASKS.test(step)) + 1 || steps.length)
    .map((step) => `<li>${marked.parseInline(step.split('\n', 1)[0])}</li>`);
  const following = next
    ? `\n<p>Next lesson: <a href="${next.name}.html">${escaped(next.title)}</a></p>`
    : '';
  return {
    title,
    description: summary(plainText(first.join(' '))),
    path,
    picture: `start/pictures/lessons/${name}.png`,
    pictureAlt: RUN_ALT,
    body: body.replace(
      '</main>',
      () => `<h2>First steps</h2>\n<ol>${titles.join('\n')}</ol>${following}\n</main>`,
    ),
  };
}

const runImage = (path, name) => ({
  image: `<img src="${upFrom(path)}start/pictures/${name}.svg" alt="" width="${WIDTH}" height="${HEIGHT}" />`,
  caption:
    'Time runs from left to right. Each server has a line, which is thick while the server leads. Each colour is a term.',
});

/** Title, text, picture and buttons. The picture opens the playground too. */
function about({ path, title, text }, { image, caption = '' }, links) {
  const up = upFrom(path);
  const buttons = links.map(
    ([query, label], n) =>
      `<a class="button${n === 0 ? ' primary' : ''}" href="${up}${query}">${escaped(label)}</a>`,
  );
  return `<main class="text about">
<h1>${escaped(title)}</h1>
${text}
<p class="actions">${buttons.join(' ')}</p>
<a class="picture" href="${up}${links[0][0]}" tabindex="-1" aria-hidden="true">${image}</a>
<p class="caption">${caption}</p>
</main>`;
}
