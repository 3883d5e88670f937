// The front page introduces the playground and links to its lessons and scenarios. Each scenario has a small picture, drawn from its run.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { bar } from './bar.mjs';
import { lessons, scenarioGroups } from './catalog.mjs';
import { escaped, withPreview } from './html.mjs';
import { HEIGHT, WIDTH } from './run-picture.mjs';

/**
 * Writes the front page and the style sheet of the website. `link-pages.mjs` draws the pictures.
 *
 * @param {string} site the folder of the website
 * @param {string | undefined} address of the website, if it is known
 */
export function writeFrontPage(site, address) {
  const groups = scenarioGroups().map(
    ({ question, entries }) =>
      `<h3>${escaped(question)}</h3>\n<ul class="scenarios">${entries.map(scenarioCard).join('\n')}</ul>`,
  );
  const page = readFileSync('www/start/index.html', 'utf8')
    .replace('BAR', () => bar('../'))
    .replace('LESSONS', () => lessons().map(lessonCard).join('\n'))
    .replace('SCENARIOS', () => groups.join('\n'));
  mkdirSync(`${site}/start`, { recursive: true });
  const preview = { path: 'start/', picture: 'start/pictures/playground.png' };
  writeFileSync(`${site}/start/index.html`, withPreview(page, preview, address));
  // The website uses the playground's colours.
  const sheets = ['www/style/tokens.css', 'www/shell/bar.css', 'www/start/start.css', 'www/start/text.css'];
  writeFileSync(`${site}/start/start.css`, sheets.map((file) => readFileSync(file, 'utf8')).join('\n'));
}

function scenarioCard({ name, title }) {
  // A scenario without a rule has no picture here: the violation is a single event, which a picture of this size does not show.
  const picture = name.startsWith('broken/')
    ? ''
    : `<img src="pictures/${name}.svg" alt="" loading="lazy" width="${WIDTH}" height="${HEIGHT}" />`;
  return `<li><a href="../?scenario=${name}">${picture}<span>${escaped(title)}</span></a></li>`;
}

const lessonCard = ({ name, title, length }) =>
  `<li><a href="../?lesson=${name}"><span>${escaped(title)}<small>${length}</small></span></a></li>`;
