// Draws the sentence of a stage.

import { html, nothing, type TemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { t } from '../../../base/translations/t.ts';
import { colouredHtml } from '../../../diagrams/coloured-text.ts';
import { movesOf } from '../../moves/run-moves.ts';
import type { Sentence } from '../../state/sentence.ts';
import type { PageProps } from '../card.ts';

/** A text of more characters than this is set in smaller type, so that the picture keeps its room. */
const LONG = 150;
/** The same for a text that has an aside below it, and so only one line. */
const LONG_LINE = 88;

/** A Chinese character is as wide as two Latin ones. */
const widthOf = (text: string): number => text.replace(/\p{sc=Han}/gu, 'xx').length;

function isLong(text: string, aside: string, hasLink: boolean): boolean {
  if (widthOf(text + aside) > LONG) return true;
  return (aside !== '' || hasLink) && Math.max(widthOf(text), widthOf(aside)) > LONG_LINE;
}

const paragraph = (
  { text, aside, isBad, colours }: Sentence,
  link: TemplateResult | typeof nothing,
): TemplateResult =>
  html`<p class="stage-text ${isBad ? 'bad' : ''} ${isLong(text, aside ?? '', link !== nothing) ? 'long' : ''}">${colouredHtml(text, colours)} ${aside || link !== nothing ? html`<span class="aside">${aside && colouredHtml(aside, colours, text.length + 1)}${link}</span>` : nothing}</p>`;

/**
 * The sentence as a paragraph, with a link at its end. Each sentence gets a new one, because a browser that translates a paragraph also
 * reorders its parts. One with a link stays, because the link may have the focus.
 */
export const stageText = (
  sentence: Sentence,
  link: TemplateResult | typeof nothing = nothing,
): TemplateResult =>
  html`${keyed(link === nothing && `${sentence.text} ${sentence.aside}`, paragraph(sentence, link))}`;

/** What the sentence adds after a press beyond the last stop. Empty at any other time. */
export function endingOf({ viewModel, state }: PageProps): string {
  if (state.lastStopAtRevision !== state.revision || state.scene.playing) return '';
  const hasMoves = movesOf(viewModel.scenario).moves.length > 0;
  return t(hasMoves ? 'That was the last move.' : 'This run has no moves.');
}

/** Draw this even without a text, because screen readers may miss a region that appears together with its text. */
export const liveRegion = (text: string): TemplateResult =>
  html`<span class="visually-hidden" aria-live="polite">${text}</span>`;
