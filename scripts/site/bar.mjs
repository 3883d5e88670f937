// The bar at the top of every page of the website. It is plain HTML, so it is there before any script, and also without one.
// www/stage/shell/bar.css has its style, and www/stage/shell/bar.ts what the pages of the playground add to it.

/** The name of each page, its title, and its address within the website. */
const PLAYGROUND = [
  ['play', 'Play', ''],
  ['learn', 'Learn', 'learn/'],
  ['puzzles', 'Puzzles', '?puzzles'],
  ['questions', 'Questions', 'questions/'],
  ['figures', 'Figures', 'figures/'],
];
/** A tool also has a line that says what it is. */
const TOOLS = [
  ['editor', 'Editor', '?editor', 'Write a figure or a puzzle for your own page'],
  ['logs', 'Ask the logs', '?logs', 'See who can win, and which entries are safe'],
  ['break', 'Break Raft', '?break', 'Turn off a rule and find what goes wrong'],
  ['experiments', 'Experiments', '?experiments', 'Vary a setting and chart many runs'],
  ['write', 'Write Raft', '?own', 'Implement it yourself, with tests'],
  ['judge', 'Judge a trace', '?run', 'Check the output of your implementation'],
];
const DOCS = ['docs', 'Docs', 'docs/'];

/** www/stage/shell/bar-language.ts connects it. */
const LANGUAGE_SWITCH = '<button type="button" class="site-language" lang="zh-Hans">中文</button>';

const LOGO =
  '<svg viewBox="0 0 24 24" aria-hidden="true"><path d="M12 6 5 18h14z"/><circle cx="12" cy="6" r="4.5"/><circle cx="5" cy="18" r="3.5"/><circle cx="19" cy="18" r="3.5"/></svg>';

/** www/site/search/field.ts adds its list of results. */
const SEARCH_FIELD =
  '<input type="search" name="q" role="combobox" aria-expanded="false" aria-label="Search" aria-keyshortcuts="/" placeholder="Search" maxlength="200" autocomplete="off" /><svg viewBox="0 0 24 24" aria-hidden="true"><path d="M15 15a6 6 0 1 0-.1.1L20 20"/></svg><kbd aria-hidden="true">/</kbd>';

/**
 * The bar as HTML.
 *
 * @param {string} up the way from the page to the folder of the website
 * @param {string} [current] the name of the page
 * @param {string} [skipTo] the id of the page's content, for a link that skips the bar
 */
export function bar(up, current, skipTo) {
  const link = ([name, title, address], attributes = '') =>
    `<a href="${up + address}" data-page="${name}"${attributes}${name === current ? ' aria-current="page"' : ''}>${title}</a>`;
  const tool = ([name, title, address, about]) =>
    `<div>${link([name, title, address], ` aria-describedby="about-${name}"`)}<small id="about-${name}">${about}</small></div>`;
  const tools = `<button type="button" popovertarget="site-tools">Tools</button><div id="site-tools" role="group" aria-label="Tools" popover>${TOOLS.map(tool).join('')}</div>`;
  return `<header lang="en" class="site-bar">${skipTo ? `<a class="skip-link" href="#${skipTo}">Skip to the content</a>` : ''}
      <a class="site-name" href="${up}start/">${LOGO}<span>Raft Playground</span></a>
      <nav id="site-pages" aria-label="Pages" popover>${PLAYGROUND.map((page) => link(page)).join('')}${tools}${link(DOCS)}${LANGUAGE_SWITCH}</nav>
      <form class="site-search" role="search" aria-label="Website" action="${up}questions/">${SEARCH_FIELD}</form>
      <button type="button" class="site-share" aria-haspopup="dialog" hidden>Share</button>
      <button type="button" class="site-menu" popovertarget="site-pages">Menu</button>
    </header>`;
}
