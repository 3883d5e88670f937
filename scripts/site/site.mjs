// The website around the playground: the front page, the figures, a page for each link that people share, and the documentation.

import { copyFileSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { readAnswers } from './answers.mjs';
import { coursePaths } from './course-pages.mjs';
import { writeDocs } from './docs-pages.mjs';
import { writeFiguresPages } from './figures-page.mjs';
import { writeFrontPage } from './front-page.mjs';
import { canonicalUrl, notFoundPage } from './html.mjs';
import { writeLinkPages } from './link-pages.mjs';
import { projectAddress } from './project-address.mjs';
import { writeSearch } from './search-index.mjs';

/**
 * Writes `start/`, `figures/` and `docs/`. If the address of the website is known, search engines get a list of all pages.
 *
 * @param {string} site the folder of the website
 * @param [prerenderer] draws the figures; by default, the one that was built into `site`
 */
export async function writeSite(site, address = projectAddress(), prerenderer = undefined) {
  mkdirSync(`${site}/start/pictures`, { recursive: true });
  for (const name of readdirSync('docs/gallery/links'))
    copyFileSync(`docs/gallery/links/${name}`, `${site}/start/pictures/${name}`);
  prerenderer ??= await import(pathToFileURL(`${site}/embed/first-picture.js`).href);
  await writeFrontPage(site, address?.homepage, prerenderer);
  await writeFiguresPages(site, address?.homepage, prerenderer);
  await writeLinkPages(site, address?.homepage);
  const manual = await writeDocs(site, address, prerenderer);
  await writeSearch(site, manual);
  for (const name of ['LICENSE-MIT', 'LICENSE-APACHE']) copyFileSync(name, `${site}/${name}`);
  writeFileSync(`${site}/404.html`, notFoundPage(address?.homepage));
  if (address) writeSitemap(site, address.homepage);
}

function writeSitemap(site, homepage) {
  const pages = ['start', 'figures', 'docs'].flatMap((folder) =>
    readdirSync(`${site}/${folder}`, { recursive: true })
      .filter((name) => name.endsWith('.html'))
      .sort()
      .map((name) => `${folder}/${name}`),
  );
  pages.push(
    'questions/index.html',
    ...readAnswers().map(({ slug }) => `questions/${slug}.html`),
    ...coursePaths(),
  );
  const addresses = ['', ...pages].map((page) => `<url><loc>${canonicalUrl(page, homepage)}</loc></url>`);
  writeFileSync(
    `${site}/sitemap.xml`,
    `<?xml version="1.0" encoding="UTF-8"?>\n<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">\n${addresses.join('\n')}\n</urlset>\n`,
  );
  // Crawlers read this file only at the root of a host.
  if (new URL(homepage).pathname === '/')
    writeFileSync(`${site}/robots.txt`, `User-agent: *\nAllow: /\nSitemap: ${homepage}sitemap.xml\n`);
}
