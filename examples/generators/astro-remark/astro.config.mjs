import { unified } from '@astrojs/markdown-remark';
import mdx from '@astrojs/mdx';
import remarkRaft from 'raft-playground/remark';

export default {
  markdown: { processor: unified({ remarkPlugins: [[remarkRaft, { theme: 'page' }]] }) },
  integrations: [mdx()],

  // The rest is only for the test.
  outDir: 'public',
  publicDir: 'static',
  vite: { resolve: { noExternal: ['cookie'] } }, // the other generators install an older version
};
