// @ts-check
// Writes the page *Figures*, in each language: the files of `figures/`, drawn ahead, each with *Embed* and *Edit*.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { SCENARIOS_LABELS } from '../../www/base/translations/zh/scenarios.ts';
import { bundleScript } from './bundle-script.mjs';
import { figureGroups } from './catalog.mjs';
import { figureWords, translatedFigure } from './figure-translation.mjs';
import { escaped, GENERAL_PREVIEW, htmlPage, upFrom } from './html.mjs';
import { FIGURE_STYLES, figureLinks, prerendered } from './live-figures.mjs';

/** @typedef {typeof import('../../www/embed/types/first-picture.d.ts')} Prerenderer */

export const FIGURES_PAGES = { en: 'figures/', 'zh-Hans': 'figures/zh/' };

const ABOUT =
  'Each figure is a real run of Raft. Try it here, and put it into your own post, slides or course.';

/** @type {(site: string, address: string | undefined, prerenderer: Prerenderer) => Promise<void>} */
export async function writeFiguresPages(site, address, prerenderer) {
  for (const [lang, path] of Object.entries(FIGURES_PAGES)) {
    const [t, up] = [figureWords(lang), upFrom(path)];
    const head = [
      ...Object.entries(FIGURES_PAGES).map(
        ([other, to]) => `<link rel="alternate" hreflang="${other}" href="${address ?? up}${to}" />`,
      ),
      `<link rel="preload" as="style" href="${up}${FIGURE_STYLES}" />`,
      `<link rel="stylesheet" href="${up}figures/figures.css" />`,
      `<script type="module" src="${up}figures/figures.js"></script>`,
    ];
    const page = {
      title: t('Figures'),
      description: t(ABOUT),
      path,
      lang,
      ...GENERAL_PREVIEW,
      current: 'figures',
      head: head.join('\n    '),
      body: await figuresHtml(lang, path, prerenderer),
    };
    mkdirSync(`${site}/${path}`, { recursive: true });
    writeFileSync(`${site}/${path}index.html`, htmlPage(page, address));
  }
  writeFileSync(`${site}/figures/figures.css`, readFileSync('www/site/figures/figures.css'));
  await bundleScript(site, 'www/site/figures/wake.ts', { entryFileNames: 'figures/figures.js' });
}

/** @type {(lang: string, path: string, prerenderer: Prerenderer) => Promise<string>} */
async function figuresHtml(lang, path, prerenderer) {
  const [t, up] = [figureWords(lang), upFrom(path)];
  /** @type {Record<string, string>} */
  const topicTitles = lang === 'en' ? {} : SCENARIOS_LABELS;
  let contents = '';
  let cards = '';
  for (const group of figureGroups()) {
    const topic = escaped(topicTitles[group.title] ?? group.title);
    contents += `<li><a href="#${group.items[0]?.name}">${topic}</a></li>`;
    for (const { name, title, text: english } of group.items) {
      const text = translatedFigure(english, lang, t);
      const place = { source: `figures/${name}.raft`, path };
      const picture = await prerendered({ text, column: 'narrow' }, title, place, prerenderer);
      cards += `<section id="${name}" aria-labelledby="${name}-title">
<p class="of-topic">${topic}</p>
<h2 id="${name}-title"><a href="#${name}">${escaped(t(title))}</a></h2>
<raft-playground><pre hidden>${escaped(text)}</pre>${picture}</raft-playground>
${figureLinks(text, path, lang)}
</section>\n`;
    }
  }
  const edition =
    lang === 'en'
      ? '<a href="zh/" lang="zh-Hans" hreflang="zh-Hans">简体中文</a>'
      : '<a href="../?lang=en" lang="en" hreflang="en">English</a>';
  return `<main class="figures" data-failed="${t('The figure could not be loaded. Check your connection, and reload the page.')}">
<h1>${t('Figures')}</h1>
<p class="lead">${t(ABOUT)}</p>
<p class="actions"><a href="${up}docs/embedding.html">${t('How to embed a figure')}</a> <a href="${up}?editor">${t('Make your own')}</a> ${edition}</p>
<noscript><p>${t('Without JavaScript, the figures stand still. Each has its text below it, for a code block labelled raft.')}</p></noscript>
<nav aria-label="${t('Topics')}"><ul>${contents}</ul></nav>
<div class="figure-cards">
${cards}</div>
<p class="licence">${t('You may publish and change these figures, under the MIT or the Apache 2.0 licence.')}</p>
</main>`;
}
