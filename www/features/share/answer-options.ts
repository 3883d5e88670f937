// The inputs with which a sender puts a question and its answer above what they share. This file needs no engine.

import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { t } from '../../base/translations/t.ts';
import type { AnalysisLine, LineId } from '../../run/explain/analysis/line.ts';
import { COMMENT, LONGEST_COMMENT, LONGEST_QUESTION } from '../../stage/scene/formats.ts';
import { checkbox, selectOption } from './inputs.ts';

export interface AnswerOptions {
  /** As it is typed. */
  readonly question: string;
  /** The answer as it is typed; `null` while it is the page's own sentence. */
  readonly comment: string | null;
  readonly answers: readonly LineId[];
  /** The number of the panel that a story leads with. */
  readonly deciding: number | null;
  readonly isChinese: boolean;
}

export interface AnswerOffer {
  /** What the page says about the shared moment. */
  readonly sentence: string;
  /** The analysis of that moment, which takes a trial run. */
  lines(): readonly AnalysisLine[];
  /** The caption of each panel of a story. */
  readonly captions: readonly string[];
  /** The label of the option `isChinese`; `null` if it is not offered. */
  readonly inChinese: string | null;
}

type Choose = (change: Partial<AnswerOptions>) => void;

/** A panel's entry in a menu has at most this many letters of its caption. */
const LONGEST_TITLE = 70;

/** Japanese has Han characters too, but hardly a sentence without kana. */
export const looksChinese = (text: string): boolean =>
  /\p{sc=Han}/u.test(text) && !/[\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}]/u.test(text);

/** The sender's own answer, or `null` if they have left the page's. */
export const ownWords = ({ comment }: Partial<AnswerOptions>): string | null =>
  COMMENT.read(comment ?? '') || null;

/** `live` leaves a field alone while it has this text. Setting it would end an input method's composition. */
export function answerTexts(
  { sentence }: AnswerOffer,
  options: AnswerOptions,
  choose: Choose,
): TemplateResult {
  const typed = ({ target }: Event) => (target as HTMLInputElement).value;
  function answer(event: Event): void {
    const text = typed(event);
    choose({ comment: text === sentence ? null : text });
  }
  const hint = ownWords(options)
    ? t('Marked as your words. Clear it to get the original back.')
    : t('The sentence of this moment. You can rewrite it.');
  return html`<div class="share-answer">
    <label>${t('Question')} <input type="text" class="field" placeholder=${t('Optional. It becomes the title.')} dir="auto" autocomplete="off"
      maxlength=${LONGEST_QUESTION} .value=${live(options.question)} @input=${(event: Event) => choose({ question: typed(event) })} /></label>
    <label for="share-answer">${t('Answer')}</label>
    <textarea id="share-answer" class="field" rows="5" placeholder=${sentence} dir="auto" aria-describedby="share-answer-hint"
      maxlength=${LONGEST_COMMENT} .value=${live(options.comment ?? sentence)} @input=${answer}></textarea>
    <small id="share-answer-hint" class="soft">${hint}</small>
  </div>`;
}

export function answerChoices(offer: AnswerOffer, options: AnswerOptions, choose: Choose): TemplateResult {
  const { captions, inChinese } = offer;
  const { answers, deciding, isChinese } = options;
  const lines = offer.lines();
  const ids = lines.map(({ id }) => id);
  const tick = ({ id, label, text }: AnalysisLine) =>
    checkbox(html`<span><span class="soft">${label}:</span> ${text}</span>`, answers.includes(id), (isOn) =>
      choose({ answers: ids.filter((one) => (one === id ? isOn : answers.includes(one))) }),
    );
  const panels = captions.map((caption, i) => [i + 1, `${i + 1}. ${shortened(caption)}`] as const);
  return html`
    ${panels.length > 1 ? selectOption(t('Panel shown first'), deciding, panels, (deciding) => choose({ deciding })) : nothing}
    ${inChinese && checkbox(inChinese, isChinese, (isChinese) => choose({ isChinese }))}
    ${lines.length > 0 ? html`<fieldset class="share-lines"><legend>${t('Add to the answer')}</legend>${lines.map(tick)}</fieldset>` : nothing}`;
}

function shortened(caption: string): string {
  const letters = [...caption];
  return letters.length > LONGEST_TITLE ? `${letters.slice(0, LONGEST_TITLE).join('')}…` : caption;
}
