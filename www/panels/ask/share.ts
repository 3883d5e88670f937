// The dialog that shares a question as a link, an embed or a picture, with its answers or without them.

import { html, nothing, type TemplateResult } from 'lit-html';
import { PROMPT_NAMES, promptWords } from '../../explain/logs/prompts.ts';
import { LINK_PENDING } from '../../scenario/links.ts';
import { isAboutRun } from '../../state/ask/query.ts';
import { checkbox, copyRow, formatButtons, selectOption } from '../share.ts';
import { FORMATS } from '../share-texts.ts';
import type { AskProps } from './props.ts';
import { questionText, sharedAddress } from './share-texts.ts';

export function shareSheet({ answered, state, dispatch, command }: AskProps): TemplateResult {
  const { fields } = state;
  const { exercise, source, asked } = answered;
  const edit = (name: string, value: string) =>
    dispatch({ type: 'fieldEdited', name: `share ${name}`, value });
  const format = FORMATS.find((one) => one === fields['share way']) ?? 'Link';
  const hasAnswers = (fields['share answers'] ?? (exercise ? '' : 'yes')) !== '';
  const prompts = fields['share prompts'] ?? '';
  const ask = hasAnswers ? null : prompts;
  const address = sharedAddress(answered, ask);
  const page = location.href.replace(/[?#].*$/s, '');
  const isPending = isAboutRun(address) && (fields.link ?? LINK_PENDING) === LINK_PENDING;
  const run = isAboutRun(address) ? `${fields.link}/at=${state.atUs / 1000}ms` : '';
  const options = [
    ['', 'All three questions'] as const,
    ...PROMPT_NAMES.map((about) => [about, promptWords({ about }, asked).text] as const),
  ];
  const save = (format: 'svg' | 'png') =>
    html`<button type="button" class="button" @click=${() => command({ type: 'pictureSaved', format, ask })}>Save as ${format.toUpperCase()}</button>`;
  return html`<div class="share-choices">
      ${checkbox('With the answers', hasAnswers, (on) => edit('answers', on))}
      ${hasAnswers || source === 'puzzle' ? nothing : selectOption('Ask', prompts, options, (value) => edit('prompts', value))}
    </div>
    <p class="soft">${hasAnswers ? 'Readers see the answers, and can change the logs.' : 'Readers answer first, and the page checks them. A picture shows no answers.'}</p>
    ${formatButtons(format, edit, format === 'Link' ? 'For chats, mails and slides.' : undefined)}
    ${
      isAboutRun(address) && fields.link === ''
        ? html`<p role="status">This run is too long for a link. Change an entry to share the logs alone.</p>`
        : copyRow(isPending ? '' : questionText(format, address, { page, run }), fields, edit)
    }
    <h3>As a picture</h3>
    <div class="row wrap">${save('svg')}${save('png')}<span class="soft" role="status">${fields.exported ?? nothing}</span></div>`;
}
