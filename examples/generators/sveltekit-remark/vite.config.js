import adapter from '@sveltejs/adapter-static';
import { sveltekit } from '@sveltejs/kit/vite';
import { mdsvex } from 'mdsvex';
import remarkRaft from 'raft-playground/remark';

const extensions = ['.md', '.svx'];

export default {
  plugins: [
    sveltekit({
      extensions: ['.svelte', ...extensions],
      preprocess: mdsvex({ extensions, remarkPlugins: [[remarkRaft, { theme: 'page' }]] }),
      adapter: adapter({ pages: 'public' }),
    }),
  ],
  ssr: { noExternal: ['cookie'] }, // only for the test, whose other generators install an older version
};
