// A whole figure as one picture, with its sentence. The page and the command line both use this.

import { svg, type TemplateResult } from 'lit-html';
import { colouredLines } from '../../../diagrams/coloured-text.ts';
import { balanced } from '../../../diagrams/text-size.ts';
import { publicTitle } from '../../../run/scenario/public-title.ts';
import { hasPuzzle, type Scene } from '../../../stage/scene/scene.ts';
import type { ToldMoment } from '../../../stage/state/sentence.ts';
import { withHeadline } from '../../../stage/state/sentence.ts';
import { inWords, withAnnotations } from '../layout/description.ts';
import { drawFigure } from '../layout/draw.ts';
import { panelsOf } from '../layout/panels.ts';
import { isTimeless, PADDING } from '../state/outline.ts';
import type { FigurePlan } from '../state/plan.ts';
import type { PictureRenderer, PictureTexts } from './renderer.ts';
import { drawStoryFile } from './story.ts';

const FONT_SIZE = 17;
const DETAILS_SIZE = 15;
const LINE_HEIGHT = 24;

export interface PlannedFigure {
  readonly plan: FigurePlan;
  readonly scene: Scene;
}

export function figureSentence({ plan, scene }: PlannedFigure, moment: ToldMoment): string {
  if (hasPuzzle(scene)) return scene.task ?? '';
  if (isTimeless(scene) && scene.narration !== 'own') return '';
  const { sentence } = panelsOf(plan, moment);
  // A sequence diagram has the author's sentences as banners.
  if (plan.pictures.includes('sequence') && plan.sentences.includes(sentence.text)) return '';
  return withHeadline(sentence);
}

export const sentenceLines = (text: string, width: number): string[] =>
  text.split('\n').flatMap((part) => balanced(part, width - 2 * PADDING, FONT_SIZE));

/** An SVG document. */
export function figureSvg(renderer: PictureRenderer, ...request: Parameters<typeof figurePicture>): string {
  const { template, texts } = figurePicture(...request);
  return renderer.picture(template, texts);
}

/** The frames of an animation have `leastLines`, so that all get the same height. */
export function figurePicture(
  figure: PlannedFigure,
  moment: ToldMoment,
  width: number,
  leastLines?: number,
): { template: TemplateResult; texts: PictureTexts; height: number } {
  const { plan, scene } = figure;
  const ui = { ...moment.ui, isStill: leastLines === undefined };
  const isStory = plan.story && plan.form.kind === 'stills';
  const story = isStory ? drawStoryFile(plan, scene, { ...moment, ui }, width) : null;
  const { pictures, height, sentence } = story ?? drawFigure(plan, { ...moment, ui }, width);
  const text = figureSentence(figure, moment);
  const lines = sentenceLines(text, width);
  const headlines = sentenceLines(text.split('\n')[0] ?? '', width).length;
  const room = Math.max(lines.length, leastLines ?? 0) * LINE_HEIGHT;
  const { isBad = false, colours = [] } = hasPuzzle(scene) ? {} : sentence; // a task is not the run's sentence
  const look = isBad ? 'bad' : '';
  const wholeHeight = Math.ceil(height + room + (room > 0 ? PADDING : 0));
  const template = svg`<svg class="picture" width=${width} height=${wholeHeight}>${story?.around}
    ${pictures.map(({ box, svg: picture }) => svg`<g transform="translate(${box.x} ${box.y})">${picture}</g>`)}
    ${colouredLines(text, lines, colours).map((line, i) => svg`<text class="export-sentence ${i < headlines ? look : 'details'}" font-size=${i < headlines ? FONT_SIZE : DETAILS_SIZE} x=${PADDING} y=${height + FONT_SIZE + i * LINE_HEIGHT}>${line}</text>`)}
  </svg>`;
  const title = scene.asked || publicTitle(moment.frame.title);
  const ofPicture = plan.paintings.find((one) => one.description)?.description;
  const hasPanels = plan.form.kind !== 'run';
  const summary = scene.alt || text.replace('\n', ' ') || (!hasPanels && ofPicture);
  const shown = summary ? withAnnotations(summary, pictures) : inWords(pictures);
  const preface = scene.alt ? [] : [plan.rulesOff && `${plan.rulesOff}.`, plan.answer?.text];
  const description = [...preface.filter(Boolean), shown].join(' ');
  return { template, texts: { title: title || 'Raft Playground', description }, height: wholeHeight };
}
