// The bar at the top of every page of the website. It is plain HTML, so it is there before any script, and also without one.
// www/shell/bar.css has its style, and www/shell/bar.ts what the pages of the playground add to it.

/** The name of each page, its title, and its address within the website. */
const PLAYGROUND = [
  ['article', 'Intro', 'start/'],
  ['play', 'Play', ''],
  ['lessons', 'Lessons', '?lesson'],
];
const TOOLS = [
  ['logs', 'Ask the logs', '?logs'],
  ['break', 'Break Raft', '?break'],
  ['experiments', 'Experiments', '?experiments'],
  ['write', 'Write Raft', '?own'],
  ['judge', 'Judge a trace', '?run'],
];
const DOCS = ['docs', 'Docs', 'docs/'];

const LOGO =
  '<svg viewBox="0 0 24 24" aria-hidden="true"><path d="M12 6 5 18h14z"/><circle cx="12" cy="6" r="4.5"/><circle cx="5" cy="18" r="3.5"/><circle cx="19" cy="18" r="3.5"/></svg>';

/**
 * The bar as HTML.
 *
 * @param {string} up the way from the page to the folder of the website
 * @param {string} [current] the name of the page
 */
export function bar(up, current) {
  const link = ([name, title, address]) =>
    `<a href="${up + address}" data-page="${name}"${name === current ? ' aria-current="page"' : ''}>${title}</a>`;
  const tools = `<button type="button" popovertarget="site-tools">Tools</button><div id="site-tools" role="group" aria-label="Tools" popover>${TOOLS.map(link).join('')}</div>`;
  return `<header lang="en" class="site-bar">
      <a class="site-name" href="${up}start/">${LOGO}<span>Raft Playground</span></a>
      <nav id="site-pages" aria-label="Pages" popover>${PLAYGROUND.map(link).join('')}${tools}${link(DOCS)}</nav>
      <button type="button" class="site-share" aria-haspopup="dialog" hidden><span>Share<span class="site-long"> or embed</span></span></button>
      <button type="button" class="site-menu" popovertarget="site-pages">Menu</button>
    </header>`;
}
