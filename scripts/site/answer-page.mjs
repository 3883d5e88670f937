// @ts-check
// The page of one answer. It is complete without scripts; www/site/questions/answer.ts adds *Play* and *Share*.

import { storyTextOf } from '../../www/run/scenario/answer-file.mjs';
import { topicUrl } from '../../www/run/scenario/topics.ts';
import { notesHtml, proseHtml } from './answer-prose.mjs';
import { escaped } from './html.mjs';
import { editorUrl } from './live-figures.mjs';

/** @import { DrawnFrame, DrawnStory } from '../../www/embed/ahead/answer.ts' */
/** @import { Answer } from './answers.mjs' */
/** @import { Drawer } from './question-pages.mjs' */
/** @import { LinkGroup } from './answer-links.mjs' */

/** @type {(answer: Answer, story: DrawnStory | undefined, links: LinkGroup[], drawer: Drawer, frame?: DrawnFrame) => string} */
export function answerHtml(answer, story, links, { headerHtml }, frame) {
  const { slug, topic, title, lead } = answer;
  const text = storyTextOf(answer);
  const trail = `<a href="./">Questions</a> › <a href="../${topicUrl(topic.slug)}">${escaped(topic.title)}</a>`;
  const data = { slug, title, alt: story?.alt ?? title, ...story?.sharing, ...frame?.sharing };
  const attributes = Object.entries(data).map(([name, value]) => `data-${name}="${escaped(String(value))}"`);
  return `<main class="answer">
<div class="story-page">
${headerHtml(title, trail, proseHtml(lead), editorUrl(text, `questions/${slug}.html`))}
<pre id="story" hidden ${attributes.join(' ')}>${escaped(text)}</pre>
${readerModeImage(slug, story?.alt ?? title)}
<div id="stills">${story?.html ?? ''}</div>
</div>
${notesHtml(answer)}
<nav class="further" aria-label="Further reading">${links.map(linkGroupHtml).join('\n')}</nav>
</main>`;
}

/**
 * Reader mode drops the inline pictures, and shows this hidden one. The page itself must not load it, so it poses as a lazy image.
 * Mozilla's Readability resolves those only if the URL mentions a bitmap format, hence the fragment.
 *
 * @type {(slug: string, alt: string) => string}
 */
const readerModeImage = (slug, alt) =>
  `<img class="for-reader-mode lazy" src="data:," data-url="pictures/${slug}.svg#.png" alt="${escaped(alt)}" />`;

/** @type {(group: LinkGroup) => string} */
function linkGroupHtml({ heading, links }) {
  const items = links.map(({ before = '', text, url }) => {
    const target =
      url === null ? `<code>${escaped(text)}</code>` : `<a href="${escaped(url)}">${escaped(text)}</a>`;
    return `<li>${before}${target}</li>`;
  });
  return `<section><h2>${escaped(heading)}</h2><ul>${items.join('')}</ul></section>`;
}
