// @ts-check
// The page *Learn*, as a new visitor sees it, and *Raft on one page*. www/site/learn/learn.ts adds the visitor's progress. All of its
// texts are in the HTML, so the script needs no translations.

import { eveningUrl } from '../../www/run/scenario/topics.ts';
import { itemsOf, lessonGroups } from './catalog.mjs';
import { escaped } from './html.mjs';
import { editionLink, figureHtml } from './learn-editions.mjs';

/** @import { DrawnStill } from '../../www/embed/ahead/answer.ts' */
/** @import { TopicFile } from '../../www/run/scenario/answer-file.mjs' */
/** @import { EveningItem, TopicGroup } from '../../www/run/scenario/topics.ts' */
/** @import { Edition } from './learn-editions.mjs' */

/**
 * @typedef {object} Course
 * @property {TopicFile[]} topics
 * @property {TopicGroup<EveningItem>[]} chapters
 * @property {Map<string, DrawnStill>} stills by the topic's slug
 * @property {Map<string, { title: string, task: string, still: DrawnStill | undefined }>} puzzles by name
 */

/** @type {(items: readonly EveningItem[]) => number} */
const minutesOf = (items) => items.reduce((sum, { minutes }) => sum + minutes, 0);

/** @type {(course: Course, slug: string) => TopicFile} */
const topicAt = ({ topics }, slug) => /** @type {TopicFile} */ (topics.find((topic) => topic.slug === slug));

/** @type {(course: Course, item: EveningItem) => string} */
const titleOf = ({ puzzles }, { kind, name }) =>
  (kind === 'puzzle' ? puzzles.get(name) : itemsOf(lessonGroups()).find((one) => one.name === name))?.title ??
  name;

/** @type {(course: Course, edition: Edition) => string} */
export function learnHtml(course, edition) {
  const { t, link, article } = edition;
  const { topics, chapters, stills } = course;
  const cards = cardsOf(course, edition);
  const minutes = Math.round(minutesOf(itemsOf(chapters)) / 5) * 5;
  const further = topics
    .filter(({ slug }) => !chapters.some((chapter) => chapter.slug === slug))
    .map(
      ({ slug, title }) =>
        `<li><a href="${slug}.html">${stills.get(slug)?.inline() ?? ''}${escaped(t(title))}</a></li>`,
    );
  return `<main class="learn">
<h1>${t('Raft in one evening')}</h1>
<p class="lead">${t('Nine chapters, each a lesson and its puzzles.')}
<span data-when="new">${t('They take about # minutes.', minutes)}</span>
<span data-when="begun" hidden>${t('You have about # minutes to go.', '<span data-minutes-left></span>')}</span></p>
<p class="to-article">${t('Prefer to read? # takes 20 minutes.', link(article, t('How Raft works')))}</p>
<p class="notice" data-storage="blocked" role="alert" hidden>${t('This browser does not let the site store your progress, so it is lost when you leave a page.')}</p>
<p class="notice" data-storage="full" role="alert" hidden>${t('The browser has no space left to store your progress. Save it to a file, and free some space.')}</p>
<section class="up-next" aria-labelledby="up-next">${[...cards.values()][0]}</section>
${[...cards].map(([key, card]) => `<template data-card="${key}">${card}</template>`).join('\n')}
<ol class="chapters">${chapters.map((chapter) => chapterRow(course, chapter, edition)).join('\n')}</ol>
<p class="to-summary"><a href="one-page.html">${t('Raft on one page')}</a></p>
<h2>${t('Further topics')}</h2>
<ul class="further">${further.join('\n')}</ul>
${progressFile(edition)}
<p class="actions editions">${editionLink('', edition)}</p>
</main>`;
}

/**
 * What the page shows when a lesson or puzzle is next, by `KIND/NAME`, and what it shows at the end.
 *
 * @type {(course: Course, edition: Edition) => Map<string, string>}
 */
function cardsOf(course, { t, up }) {
  const start = `<span data-when="new">${t('Start|evening')}</span><span data-when="begun" hidden>${t('Continue')}</span>`;
  /** @type {(place: string, title: string, text: string, button: string, still: DrawnStill | undefined) => string} */
  const card = (place, title, text, button, still) =>
    `<div><p class="place">${place}</p><h2 id="up-next">${escaped(t(title))}</h2><p>${escaped(t(text))}</p>${button}</div>${still?.inline() ?? ''}`;
  const cards = new Map();
  for (const [n, { slug, items }] of course.chapters.entries())
    for (const [i, item] of items.entries()) {
      const puzzle = item.kind === 'puzzle' ? course.puzzles.get(item.name) : undefined;
      const place = puzzle
        ? t('Chapter # · Puzzle # of #', n + 1, i, items.length - 1)
        : t('Chapter # · Lesson', n + 1);
      const button = `<a class="button primary" href="${up}${escaped(eveningUrl(item))}">${start}</a>`;
      const text = puzzle?.task ?? topicAt(course, slug).question;
      const still = puzzle ? puzzle.still : course.stills.get(slug);
      cards.set(`${item.kind}/${item.name}`, card(place, titleOf(course, item), text, button, still));
    }
  const toSummary = `<a class="button primary" href="one-page.html">${t('Continue')}</a>`;
  const about = 'The nine ideas of Raft, each with a picture, and the five properties that they guarantee.';
  return cards.set(
    'summary',
    card(t('The end of the evening'), 'Raft on one page', about, toSummary, undefined),
  );
}

/** @type {(course: Course, chapter: TopicGroup<EveningItem>, edition: Edition) => string} */
function chapterRow(course, { slug, title, items }, { t, up }) {
  const marks = items.map((item) => {
    const name = escaped(t(item.kind === 'lesson' ? 'Lesson: #' : 'Puzzle: #', t(titleOf(course, item))));
    return `<a class="${item.kind}" href="${up}${escaped(eveningUrl(item))}" title="${name}" data-stop="${item.kind}/${item.name}"><span class="unseen">${name}</span><span class="unseen" data-done hidden> (${t('Done|chapter')})</span></a>`;
  });
  const [lesson] = /** @type {[EveningItem]} */ (items);
  return `<li data-chapter="${slug}"><a class="chapter" href="${up}${eveningUrl(lesson)}">${escaped(t(title))}</a>
<span class="question">${escaped(t(topicAt(course, slug).question))}</span>
<a class="to-topic" href="${slug}.html" aria-label="${escaped(t('Topic: #', t(title)))}">${t('Topic')}</a>
<span class="stops">${marks.join('')}</span>
<span class="state"><span data-open>${t('#\u00a0min', minutesOf(items))}</span><span class="done" data-finished hidden>${t('Done|chapter')}</span></span></li>`;
}

/** @type {(edition: Edition) => string} */
const progressFile = ({ t }) => `<section class="progress-file" hidden>
<h2>${t('Your progress')}</h2>
<p>${t('It is stored only in this browser. To continue elsewhere, save it to a file and open that file there. Opening a file adds to your progress, and removes nothing.')}</p>
<p class="actions"><button type="button" class="button" data-save>${t('Save to a file')}</button>
<label class="button">${t('Open a file')}<input class="unseen" type="file" accept=".json,application/json" /></label></p>
<p role="status"><span class="done" data-outcome="merged" hidden>${t('The progress in the file has been added.')}</span>
<span class="failed" data-outcome="foreign" hidden>${t('This is not a progress file of Raft Playground. Choose a file that was saved on this page. Nothing has changed.')}</span>
<span class="failed" data-outcome="large" hidden>${t('This file is too large. A progress file has at most 2 MB, and a browser keeps at most 500 puzzles. Nothing has changed.')}</span>
<span class="failed" data-outcome="damaged" hidden>${t('This progress file is damaged. Save it again in the browser that it came from. Nothing has changed.')}</span>
<span class="failed" data-outcome="unstored" hidden>${t('The browser could not store the progress in this file. Nothing has changed.')}</span></p>
</section>`;

/** The properties of the paper's Figure 3: each name, what it says, and the rule that gives it. */
const PROPERTIES = /** @type {const} */ ([
  [
    'Election Safety',
    'A term has at most one leader.',
    'A server votes once per term, and keeps its term and vote on disk. The winner needs a majority.',
  ],
  [
    'Leader Append-Only',
    'A leader never removes or changes its own entries.',
    'Entries flow only from the leader to its followers.',
  ],
  [
    'Log Matching',
    'If two logs have an entry with the same index and term, they are identical up to that entry.',
    'A leader creates at most one entry at each index. A follower accepts entries only if the one before them matches.',
  ],
  [
    'Leader Completeness',
    'An entry that is committed in a term is in the log of every leader of a later term.',
    'Voters refuse a candidate whose log is behind. A leader counts copies only for entries of its own term.',
  ],
  [
    'State Machine Safety',
    'No two servers apply different entries at the same index.',
    'Servers apply only committed entries, in order. Leader Completeness keeps those entries in place.',
  ],
]);

/** @type {(edition: Edition) => string} */
function guarantees({ t }) {
  const rows = PROPERTIES.map(
    ([name, meaning, rule]) =>
      `<tr><th scope="row"><b>${t(name)}</b> ${t(meaning)}</th><td>${t(rule)}</td></tr>`,
  );
  return `<section class="guarantees"><h2>${t('What Raft guarantees')}</h2>
<table><thead><tr><th scope="col">${t('Property, from Figure 3 of the paper')}</th><th scope="col">${t('The rule that gives it')}</th></tr></thead>
<tbody>${rows.join('\n')}</tbody></table></section>`;
}

/** @type {(course: Course, edition: Edition) => string} */
export function summaryHtml(course, edition) {
  const { t, up, lang } = edition;
  const points = course.chapters.map(({ slug }) => {
    const { question, point } = topicAt(course, slug);
    return `<li><div><h2><a href="${slug}.html">${escaped(t(question))}</a></h2><p>${escaped(t(point))}</p></div>${figureHtml(course.stills.get(slug))}</li>`;
  });
  const name = itemsOf(course.chapters).at(-1)?.name ?? '';
  const { title = '', task = '' } = course.puzzles.get(name) ?? {};
  // The puzzle's own page gives the link a preview in chats, but is English.
  const url = up + (lang === 'en' ? `puzzles/${name}.html` : `?puzzle=${name}`);
  return `<main class="summary">
<h1>${t('Raft on one page')}</h1>
<ol>${points.join('\n')}</ol>
${guarantees(edition)}
<section class="challenge"><h2>${t('A puzzle for a colleague')}</h2>
<p><a href="${url}" data-puzzle-link><b>${escaped(t(title))}</b></a><br />${escaped(t(task))}</p>
<p><code class="address" hidden></code></p>
<p class="actions"><button type="button" class="button primary" data-copy hidden>${t('Copy the link')}</button>
<button type="button" class="button" data-print hidden>${t('Print this page')}</button>
<a class="button" href="./">${t('Further topics')}</a>
<span role="status"><span class="done" data-outcome="copied" hidden>${t('The link is copied.')}</span>
<span class="failed" data-outcome="uncopied" hidden>${t('The browser did not allow copying. Copy the address above by hand.')}</span></span></p>
</section>
<p class="actions editions">${editionLink('one-page.html', edition)}</p>
</main>`;
}
