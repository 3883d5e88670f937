export default {
  title: 'Notes',
  url: 'https://your.blog/',
  baseUrl: '/',
  onBrokenLinks: 'ignore', // the navigation bar links to a home page, which this site lacks
  scripts: [{ type: 'module', src: 'https://your.host/raft/embed/markdown.js' }],
  plugins: ['@docusaurus/plugin-content-pages'],
  themes: ['@docusaurus/theme-classic'],
};
