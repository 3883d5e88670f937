// @ts-check
// The page of a topic: its two sentences, its picture, and a link to everything on it.
// Nothing is folded, so that a reader who comes from one item reaches any other with the next click.

import { SWITCH_LABELS } from '../../www/run/explain/switch-labels.ts';
import { proseHtml } from './answer-prose.mjs';
import * as catalog from './catalog.mjs';
import { figureWords } from './figure-translation.mjs';
import { FIGURES_PAGES } from './figures-page.mjs';
import { escaped } from './html.mjs';
import { editionLink, figureHtml, storyIn } from './learn-editions.mjs';
import { figureLinks } from './live-figures.mjs';

/** @import { DrawnStill } from '../../www/embed/ahead/answer.ts' */
/** @import { TopicFile } from '../../www/run/scenario/answer-file.mjs' */
/** @import { TopicGroup } from '../../www/run/scenario/topics.ts' */
/** @import { Answer } from './answers.mjs' */
/** @import { Edition } from './learn-editions.mjs' */

/** @typedef {{ heading: string, groups: TopicGroup<string>[] }} Shelf Each item is the HTML of a line. */

/** @type {<T>(heading: string, groups: TopicGroup<T>[], lineOf: (item: T) => string | false) => Shelf} */
const shelf = (heading, groups, lineOf) => ({
  heading,
  groups: groups.map((group) => ({ ...group, items: group.items.flatMap((item) => lineOf(item) || []) })),
});

/**
 * All content, by its kind.
 *
 * @type {(answers: Answer[], edition: Edition) => Shelf[]}
 */
export function shelvesOf(answers, edition) {
  const { t, link, englishLink } = edition;
  const evening = catalog.itemsOf(catalog.eveningChapters()).map(({ name }) => name);
  const questions = new Map(answers.map(({ slug, title }) => [slug, title]));
  /** @type {Record<string, string>} */
  const labels = SWITCH_LABELS;
  return [
    shelf(t('Read|article'), catalog.sectionGroups(), (one) => one.isListed && edition.sectionLink(one.name)),
    shelf(t('Figures'), catalog.figureGroups(), ({ name, title }) =>
      link(`${FIGURES_PAGES[edition.lang]}#${name}`, figureWords(edition.lang)(title)),
    ),
    shelf(t('Lessons'), catalog.lessonGroups(), (one) =>
      lessonLine(one, evening.includes(one.name), edition),
    ),
    shelf(
      t('Puzzles'),
      catalog.puzzleGroups(),
      ({ name, title, isListed }) =>
        isListed &&
        `${link(`?puzzle=${name}`, t(title))} <small class="done" data-puzzle="${name}" hidden>✓ ${t('Solved')}</small>`,
    ),
    shelf(t('Questions'), catalog.answerGroups(), (slug) =>
      englishLink(`questions/${slug}.html`, questions.get(slug) ?? slug),
    ),
    shelf(t('Play|page'), catalog.scenarioGroups(), (one) => one.isListed && scenarioLine(one, edition)),
    shelf(t('Break a rule'), catalog.ruleGroups(), (rule) =>
      englishLink(`?break=${rule}`, labels[rule] ?? rule),
    ),
    shelf(t('Experiments'), catalog.experimentGroups(), (one) =>
      englishLink(`?experiments=${one.name}`, one.title),
    ),
  ];
}

/**
 * Only the evening's lessons are translated.
 *
 * @type {(lesson: { name: string, title: string, minutes: number }, isInEvening: boolean, edition: Edition) => string}
 */
function lessonLine({ name, title, minutes }, isInEvening, { t, link, englishLink }) {
  const url = `?lesson=${name}`;
  const score = t(
    '# of # answered without help',
    '<span data-unaided></span>',
    '<span data-questions></span>',
  );
  return `${isInEvening ? link(url, t(title)) : englishLink(url, title)} <small>${t('#\u00a0min', minutes)}</small>
<small class="done" data-lesson="${name}" hidden>✓ ${t('Done|chapter')}</small> <small data-score="${name}" hidden>${score}</small>`;
}

/** @type {(scenario: { name: string, title: string }, edition: Edition) => string} */
function scenarioLine({ name, title }, { t, link, up }) {
  const label = escaped(t('Present: #', t(title)));
  const present = `<a class="aside" href="${up}?scenario=${name}&amp;view=stage&amp;present=1" aria-label="${label}">${t('Present')}</a>`;
  return `${link(`?scenario=${name}&view=stage&flow=0`, t(title))} ${present}`;
}

/** @type {(topic: TopicFile, all: TopicFile[], shelves: Shelf[], still: DrawnStill | undefined, edition: Edition) => string} */
export function topicHtml({ slug, title, lead, story }, all, shelves, still, edition) {
  const { t, lang, folder } = edition;
  // The picture is the story's only stop.
  const figure = storyIn(
    story.replace(/^raft 1\n/m, `$&title ${title}\n#| at: end\n#| controls: none\n#| narration: own\n`),
    edition,
  );
  let sections = '';
  for (const { heading, groups } of shelves) {
    const lines = groups.find((group) => group.slug === slug)?.items ?? [];
    if (lines.length === 0) continue;
    const homework = `<p><a class="aside" href="${edition.up}?homework=new&amp;topic=${slug}">${t('Set as homework')}</a></p>`;
    sections += `<section><h2>${heading}</h2><ul><li>${lines.join('</li>\n<li>')}</li></ul>${heading === t('Puzzles') ? homework : ''}</section>\n`;
  }
  const others = all.map((topic) => {
    const current = topic.slug === slug ? ' aria-current="page"' : '';
    return `<li><a href="${topic.slug}.html"${current}>${escaped(t(topic.title))}</a></li>`;
  });
  return `<div class="topic">
<main>
<h1>${escaped(t(title))}</h1>
<div class="lead">${proseHtml(t(lead), t('The Raft paper'))}</div>
${figureHtml(still)}${figureLinks(figure, folder, lang)}
${sections}<p class="actions editions">${editionLink(`${slug}.html`, edition)}</p></main>
<nav aria-labelledby="topics"><h2 id="topics">${t('Topics')}</h2><ol>${others.join('')}</ol></nav>
</div>`;
}
