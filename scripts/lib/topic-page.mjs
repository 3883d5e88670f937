// @ts-check
// The page of a topic: its two sentences, its picture, and a link to everything on it. It has no script of its own.
// Nothing is folded, so that a reader who comes from one item reaches any other with the next click.

import { SWITCH_LABELS } from '../../www/explain/switch-labels.ts';
import { proseHtml } from './answer-prose.mjs';
import * as catalog from './catalog.mjs';
import { escaped } from './html.mjs';

/** @import { DrawnStill } from '../../www/embed/ahead/answer.ts' */
/** @import { TopicFile } from '../../www/scenario/answer-file.mjs' */
/** @import { TopicGroup } from '../../www/scenario/topics.ts' */
/** @import { Answer } from './answers.mjs' */

/** @typedef {{ heading: string, groups: TopicGroup<string>[] }} Shelf Each item is the HTML of a line. */

/** @type {(url: string, text: string) => string} */
const link = (url, text) => `<a href="../${escaped(url)}">${escaped(text)}</a>`;

/** @type {<T>(heading: string, groups: TopicGroup<T>[], lineOf: (item: T) => string | false) => Shelf} */
const shelf = (heading, groups, lineOf) => ({
  heading,
  groups: groups.map((group) => ({ ...group, items: group.items.flatMap((item) => lineOf(item) || []) })),
});

/**
 * All content, by its kind.
 *
 * @type {(answers: Answer[]) => Shelf[]}
 */
export function shelvesOf(answers) {
  const questions = new Map(answers.map(({ slug, title }) => [slug, title]));
  /** @type {Record<string, string>} */
  const labels = SWITCH_LABELS;
  return [
    shelf('Read', catalog.sectionGroups(), (one) => one.isListed && link(`start/#${one.name}`, one.title)),
    shelf(
      'Lessons',
      catalog.lessonGroups(),
      ({ name, title, minutes }) => `${link(`?lesson=${name}`, title)} <small>${minutes}&nbsp;min</small>`,
    ),
    shelf('Puzzles', catalog.puzzleGroups(), (one) => one.isListed && link(`?puzzle=${one.name}`, one.title)),
    shelf('Questions', catalog.answerGroups(), (slug) =>
      link(`questions/${slug}.html`, questions.get(slug) ?? slug),
    ),
    shelf('Play', catalog.scenarioGroups(), (one) => one.isListed && scenarioLine(one)),
    shelf('Break a rule', catalog.ruleGroups(), (rule) => link(`?break=${rule}`, labels[rule] ?? rule)),
    shelf('Experiments', catalog.experimentGroups(), (one) => link(`?experiments=${one.name}`, one.title)),
  ];
}

/** @type {(scenario: { name: string, title: string }) => string} */
function scenarioLine({ name, title }) {
  const present = `<a class="aside" href="../?scenario=${name}&amp;view=stage&amp;present=1" aria-label="Present: ${escaped(title)}">Present</a>`;
  return `${link(`?scenario=${name}&view=stage`, title)} ${present}`;
}

/** @type {(topic: TopicFile, all: TopicFile[], shelves: Shelf[], still: DrawnStill | undefined) => string} */
export function topicHtml({ slug, title, lead }, all, shelves, still) {
  let sections = '';
  for (const { heading, groups } of shelves) {
    const lines = groups.find((group) => group.slug === slug)?.items ?? [];
    if (lines.length > 0)
      sections += `<section><h2>${heading}</h2><ul><li>${lines.join('</li>\n<li>')}</li></ul></section>\n`;
  }
  const others = all.map((topic) => {
    const current = topic.slug === slug ? ' aria-current="page"' : '';
    return `<li><a href="${topic.slug}.html"${current}>${escaped(topic.title)}</a></li>`;
  });
  return `<div class="topic">
<main>
<h1>${escaped(title)}</h1>
<div class="lead">${proseHtml(lead)}</div>
${still ? `<figure>${still.inline()}<figcaption>${escaped(still.caption)}</figcaption></figure>` : ''}
${sections}</main>
<nav aria-labelledby="topics"><h2 id="topics">Topics</h2><ol>${others.join('')}</ol></nav>
</div>`;
}
