// One of the prepared choices of a panel of the stage.

import { html, nothing, type TemplateResult } from 'lit-html';

export const choiceButton = (
  words: string,
  isChosen: boolean,
  choose: () => void,
  title?: string,
): TemplateResult =>
  html`<button type="button" class="choice" aria-pressed=${isChosen} title=${title ?? nothing} @click=${choose}>${words}</button>`;
