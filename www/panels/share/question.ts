// Shares a question about logs, with its answers or without them.

import { html, nothing } from 'lit-html';
import { PROMPT_NAMES, promptWords } from '../../explain/logs/prompts.ts';
import { modeOf } from '../../scene/scene.ts';
import type { SceneLink } from '../../scene/url.ts';
import type { Answered } from '../../state/ask/asking.ts';
import { positionIn } from '../../state/ask/position.ts';
import { isAboutRun } from '../../state/ask/query.ts';
import { sharedAddress } from '../../state/ask/start.ts';
import type { PageProps } from '../card.ts';
import { checkbox, type Shareable, selectOption } from './form.ts';
import { snippetOf } from './run.ts';

interface Options {
  readonly hasAnswers: boolean;
  readonly prompts: string;
}

export function shareableQuestion(
  { state, dispatch }: PageProps,
  answered: Answered,
  shown: SceneLink,
): Shareable<Options> {
  const { exercise, source, asked, address } = answered;
  const usual: Options = { hasAnswers: exercise?.phase !== 'open', prompts: address.ask ?? 'all' };
  const questions = new Map([['all', 'All three questions']]);
  for (const about of PROMPT_NAMES) questions.set(about, promptWords({ about }, asked).text);
  if (!questions.has(usual.prompts)) questions.set(usual.prompts, 'The same questions');
  return {
    about: 'For chats, emails and slides.',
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
    options(chosen, choose) {
      const { hasAnswers, prompts } = { ...usual, ...chosen };
      const ask = hasAnswers ? null : prompts;
      const save = (format: 'svg' | 'png') =>
        html`<button type="button" class="button" @click=${() => dispatch({ type: 'askCommanded', command: { type: 'pictureSaved', format, ask } })}>Save as ${format.toUpperCase()}</button>`;
      return html`<div class="share-choices">
          ${checkbox('With the answers', hasAnswers, (hasAnswers) => choose({ hasAnswers }))}
          ${hasAnswers || source === 'puzzle' ? nothing : selectOption('Ask', prompts, [...questions], (prompts) => choose({ prompts }))}
        </div>
        <p class="soft">${hasAnswers ? 'Readers see the answers, and can change the logs.' : 'Readers answer first, and the page checks them. A picture shows no answers.'}</p>
        <h3>As a picture</h3>
        <div class="row wrap">${save('svg')}${save('png')}<span class="soft" role="status">${state.exportStatus}</span></div>`;
    },
  };
}
