// The sentence with which a pointed story answers its question: the sentence of one panel, or what the sender has written instead.

import { html, type TemplateResult } from 'lit-html';
import type { Styled } from '../../../../diagrams/appearance.ts';
import { type ColouredRange, colouredHtml } from '../../../../diagrams/coloured-text.ts';
import { dirOf } from '../../../../diagrams/text-direction.ts';
import { withAside } from '../../../../run/explain/caption.ts';
import type { Scene } from '../../../../stage/scene/scene.ts';
import { worded } from '../../../../stage/state/sentence.ts';
import { type Still, sentenceOfPanel } from '../../state/storyboard.ts';
import { commentLabel } from './lines.ts';

interface AnswerSentence {
  /** Marks the words as the sender's. Empty for the page's own. */
  readonly label: string;
  readonly text: string;
  readonly colours: readonly ColouredRange[];
}

export function answerSentence(panel: Still, scene: Scene, ui: Styled): AnswerSentence {
  if (scene.comment)
    return { label: commentLabel(scene, ui, 'The sender’s answer:'), text: scene.comment, colours: [] };
  const sentence = worded(sentenceOfPanel(panel), panel.frame, ui);
  return { label: '', text: withAside(sentence), colours: sentence.colours ?? [] };
}

export function sentenceHtml({ label, text, colours }: AnswerSentence): TemplateResult {
  if (label)
    return html`<p class="finding-sentence"><span class="finding-label">${label}</span> <q dir=${dirOf(text)}>${text}</q></p>`;
  return html`<p class="finding-sentence" dir=${dirOf(text)}>${colouredHtml(text, colours)}</p>`;
}
