export default {
  title: 'Notes',
  url: 'https://your.blog/',
  baseUrl: '/',
  scripts: [{ type: 'module', src: 'https://your.host/raft/embed/markdown.js' }],
  plugins: ['@docusaurus/plugin-content-pages'],
  themes: ['@docusaurus/theme-classic'],
};
