// Sentences of the engine in which code stands between backticks.

import { html, type TemplateResult } from 'lit-html';

export const withCode = (text: string): (string | TemplateResult)[] =>
  text.split('`').map((part, i) => (i % 2 === 0 ? part : html`<code>${part}</code>`));
