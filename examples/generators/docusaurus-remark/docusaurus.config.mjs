import remarkRaft from 'raft-playground/remark';

export default {
  title: 'Notes',
  url: 'https://your.blog/',
  baseUrl: '/',
  markdown: { format: 'detect' }, // the test needs both Markdown and MDX
  clientModules: ['./raft.js'],
  plugins: [
    ['@docusaurus/plugin-content-pages', { path: 'posts', remarkPlugins: [[remarkRaft, { theme: 'page' }]] }],
  ],
  themes: ['@docusaurus/theme-classic'],
  themeConfig: { colorMode: { respectPrefersColorScheme: true } },
};
