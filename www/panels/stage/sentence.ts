// Draws the sentence of a stage.

import { html, nothing, type TemplateResult } from 'lit-html';
import { colouredHtml } from '../../diagrams/coloured-text.ts';
import type { Sentence } from '../../state/sentence.ts';

/** A text of more characters than this is set in smaller type, so that the picture keeps its room. */
const LONG = 150;

/** The sentence as a paragraph, with a link at its end. */
export const stageText = (
  { text, aside, isBad, colours }: Sentence,
  link: TemplateResult | typeof nothing = nothing,
): TemplateResult =>
  html`<p class="stage-text ${isBad ? 'bad' : ''} ${text.length + (aside?.length ?? 0) > LONG ? 'long' : ''}">${colouredHtml(text, colours)} ${aside || link !== nothing ? html`<span class="aside">${aside && colouredHtml(aside, colours, text.length + 1)}${link}</span>` : nothing}</p>`;
