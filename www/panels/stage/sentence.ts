// Draws the sentence of a stage.

import { html, nothing, type TemplateResult } from 'lit-html';
import { colouredHtml } from '../../diagrams/coloured-text.ts';
import type { Sentence } from '../../state/sentence.ts';

/** A text of more characters than this is set in smaller type, so that the picture keeps its room. */
const LONG = 150;
/** The same for a text that has an aside below it, and so only one line. */
const LONG_LINE = 88;

function isLong(text: string, aside: string, hasLink: boolean): boolean {
  if (text.length + aside.length > LONG) return true;
  return (aside !== '' || hasLink) && Math.max(text.length, aside.length) > LONG_LINE;
}

/** The sentence as a paragraph, with a link at its end. */
export const stageText = (
  { text, aside, isBad, colours }: Sentence,
  link: TemplateResult | typeof nothing = nothing,
): TemplateResult =>
  html`<p class="stage-text ${isBad ? 'bad' : ''} ${isLong(text, aside ?? '', link !== nothing) ? 'long' : ''}">${colouredHtml(text, colours)} ${aside || link !== nothing ? html`<span class="aside">${aside && colouredHtml(aside, colours, text.length + 1)}${link}</span>` : nothing}</p>`;
