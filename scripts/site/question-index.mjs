// @ts-check
// The index of the questions: a card for each topic, and then the rules.

import { OWN_CASE_URL } from '../../www/run/scenario/own-case-url.mjs';
import { topicUrl } from '../../www/run/scenario/topics.ts';
import { escaped } from './html.mjs';

/** @import { DrawnStill } from '../../www/embed/ahead/answer.ts' */
/** @import { Rules } from './answer-links.mjs' */
/** @import { Answer } from './answers.mjs' */

export const ABOUT =
  'Short answers to common questions about the Raft consensus algorithm. Each has a run that you can play, edit and embed.';

/** A topic begins with its most general answers. The index shows this many, and the search prefers them. */
export const FIRST_ANSWERS = 3;

/**
 * `stills` has the picture of each topic, by its slug.
 *
 * @type {(answers: Answer[], rules: Rules, stills: Map<string, DrawnStill>) => string}
 */
export function indexHtml(answers, rules, stills) {
  const groups = [...Map.groupBy(answers, ({ topic }) => topic.slug)];
  return `<main class="questions">
<h1>Questions about Raft</h1>
<section id="search-results" hidden></section>
<p class="lead">Each has a short answer, and a run that you can play, edit and embed. You can also browse them <a href="#rules">rule by rule</a>, or <a href="../docs/playground.html#offline">download them</a> to read offline.</p>
<a class="own-case" href="../${OWN_CASE_URL}"><b>Your own case</b> Choose a cluster, crash servers or split the network, and see what Raft does.</a>
<div class="topic-cards">${groups.map(([slug, group]) => cardHtml(slug, group, stills.get(slug))).join('\n')}</div>
<h2 id="rules">Rule by rule</h2>
<p>Each answer shows what goes wrong without one rule of the paper or of the thesis.</p>
${groups.map(([, group]) => rulesHtml(group, rules)).join('')}
</main>`;
}

/** @type {(answers: Answer[]) => string} */
const titleOf = ([first]) => escaped(first?.topic.title ?? '');

/** @type {(slug: string, answers: Answer[], still: DrawnStill | undefined) => string} */
function cardHtml(slug, answers, still) {
  const items = answers.map(
    (answer) => `<li><a href="${answer.slug}.html">${escaped(answer.title)}</a></li>`,
  );
  // A fold for a single line would save nothing.
  const rest = items.length > FIRST_ANSWERS + 1 ? items.splice(FIRST_ANSWERS) : [];
  const more = `<details><summary>${rest.length} more</summary><ul>${rest.join('')}</ul></details>`;
  return `<section><h2 id="${slug}"><a href="../${topicUrl(slug)}">${titleOf(answers)}</a></h2>${still?.inline() ?? ''}
<ul>${items.join('')}</ul>${rest.length > 0 ? more : ''}</section>`;
}

/** @type {(answers: Answer[], rules: Rules) => string} */
function rulesHtml(answers, rules) {
  let items = '';
  for (const { slug, title } of answers) {
    const [, , , text] = rules.find(([name]) => name === slug) ?? [];
    if (text) items += `<li>${escaped(text)} <a href="${slug}.html" title="${escaped(title)}">Why?</a></li>`;
  }
  return items && `<section class="rules"><h3>${titleOf(answers)}</h3><ul>${items}</ul></section>\n`;
}
