// A Vite plugin that puts the first picture of the story into the HTML of the page. www/embed/ahead/ draws it.

import { build, type Plugin, type Rolldown } from 'vite';

type Story = typeof import('../../www/embed/ahead/story.ts');

/** The script that a mode of vite.config.ts builds. */
async function scriptOf(mode: string): Promise<string> {
  const built = await build({ mode, logLevel: 'error', build: { write: false } });
  return (built as Rolldown.RolldownOutput).output[0].code;
}

/** Neither styles nor scripts are inline, so the picture appears under a strict Content-Security-Policy too. */
export function firstPicture(): Plugin {
  let story: Story;
  return {
    name: 'first-picture',
    apply: 'build',
    enforce: 'pre',
    async buildStart() {
      story = await import(
        `data:text/javascript;base64,${Buffer.from(await scriptOf('story')).toString('base64')}`
      );
      this.emitFile({ type: 'asset', name: 'reveal.js', source: await scriptOf('reveal') });
    },
    transform: {
      filter: { id: /\/shell\/document\.css$/ },
      handler: (css) => css + story.styles,
    },
    transformIndexHtml: {
      order: 'post',
      handler(html, { bundle = {} }) {
        const reveal = Object.keys(bundle).find((name) => name.startsWith('assets/reveal-'));
        return html
          .replace('<head>', `$&\n    <link rel="preload" as="script" href="./${reveal}">`)
          .replace(/<noscript>.*<\/noscript>/, `<script src="./${reveal}"></script>`)
          .replace('</raft-playground>', (end) => story.markup + end);
      },
    },
  };
}
