// Shares a question about logs, with its answers or without them.

import { html, nothing } from 'lit-html';
import { Lazy } from '../../base/engine/lazy.ts';
import { modeOf } from '../../stage/scene/scene.ts';
import type { SceneLink } from '../../stage/scene/url.ts';
import { PROMPT_NAMES, promptWords } from '../ask/explain/prompts.ts';
import type { Answered } from '../ask/state/asking.ts';
import { positionIn } from '../ask/state/position.ts';
import { isAboutRun } from '../ask/state/query.ts';
import { sharedAddress } from '../ask/state/start.ts';
import type { Shareable, ShareTab } from './form.ts';
import { imageNotLoaded } from './image-box.ts';
import { checkbox, selectOption } from './inputs.ts';
import { snippetOf } from './link-snippet.ts';

const IMAGE = new Lazy(() => import('../ask/picture.ts'));

const ABOUT: Readonly<Record<ShareTab, string>> = {
  link: 'A link to these logs, for a chat or an email. Nothing is uploaded.',
  image: 'An image of these logs, for a slide or a worksheet.',
  embed: 'Put these logs into a blog or a course.',
};

interface Options {
  readonly hasAnswers: boolean;
  readonly prompts: string;
}

export function shareableQuestion(answered: Answered, shown: SceneLink): Shareable<Options> {
  const { exercise, source, asked, address } = answered;
  const usual: Options = { hasAnswers: exercise?.phase !== 'open', prompts: address.ask ?? 'all' };
  const questions = new Map([['all', 'All three questions']]);
  for (const about of PROMPT_NAMES) questions.set(about, promptWords({ about }, asked).text);
  if (!questions.has(usual.prompts)) questions.set(usual.prompts, 'The same questions');
  return {
    embeds: ['tag', 'frame'],
    about: ({ tab }) => ABOUT[tab],
    ifTooLong: 'This run is too long for a link. Change an entry to share the logs alone.',
    snippet(chosen, withFingerprint) {
      const { hasAnswers, prompts } = { ...usual, ...chosen };
      const isAsShown = hasAnswers === usual.hasAnswers && (hasAnswers || prompts === usual.prompts);
      const mode = isAsShown
        ? { ...positionIn(answered), ...(source === 'run' && sharedAddress(answered, address.ask)) }
        : modeOf('logs', sharedAddress(answered, hasAnswers ? null : prompts));
      const link = isAboutRun(mode)
        ? { ...shown, scene: { ...shown.scene, mode } }
        : { run: null, scene: { mode } };
      return snippetOf(link, 'Ask the logs', withFingerprint);
    },
    image(chosen) {
      const { hasAnswers, prompts } = { ...usual, ...chosen };
      const ask = hasAnswers ? null : prompts;
      const draw = async (theme: 'light' | 'both') =>
        (await IMAGE.load().catch(imageNotLoaded)).questionSvg(answered, theme, ask);
      return {
        key: String(ask),
        stem: hasAnswers ? 'logs.answers' : 'logs.question',
        // A PNG is light, because most are printed.
        draw: hasAnswers && !answered.origin ? null : () => draw('light'),
        svgFile: () => draw('both'),
      };
    },
    inputs(chosen, choose) {
      const { hasAnswers, prompts } = { ...usual, ...chosen };
      return html`<div class="share-choices">
          ${checkbox('With the answers', hasAnswers, (hasAnswers) => choose({ hasAnswers }))}
          ${hasAnswers || source === 'puzzle' ? nothing : selectOption('Ask', prompts, [...questions], (prompts) => choose({ prompts }))}
        </div>
        <p class="soft">${hasAnswers ? 'Readers see the answers. In a link or an embed, they can change the logs.' : 'Readers answer first, and the page checks them. The image shows no answers.'}</p>`;
    },
  };
}
