// The height of an iframe that shows a story without scrolling. The sizes are those of features/figures/view/story.css. Fonts differ, so the estimate is generous.

import { finish } from '../../../base/engine/sliced.ts';
import { labelOf } from '../../../diagrams/appearance.ts';
import { wrapped } from '../../../diagrams/text-size.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import type { ToldMoment } from '../../../stage/state/sentence.ts';
import { HEIGHTS, offersWhatIf } from '../state/outline.ts';
import type { FigurePlan } from '../state/plan.ts';
import { ON_CARD, USUAL_WIDTHS } from '../state/surroundings.ts';
import { type FigurePanel, panelsOf } from './panels.ts';
import { elementHeight } from './reserved-height.ts';
import { drawPanels, PANEL_WIDTHS, partsOf, type StoryPictures } from './story-pictures.ts';
import { decidingPanel, footnotesOf, panelsOfCase } from './story-text.ts';

const WIDTH = USUAL_WIDTHS.wide - 32;
const COLUMN = (WIDTH - 40) / 2;
/** The room that each part takes besides its text and its picture. */
const AROUND = {
  card: 24,
  origin: 28,
  buttons: 58,
  paragraph: 12,
  panel: 28,
  whatIf: 37,
  showHow: 31,
  case: 27,
  wholeStory: 50,
  part: 16,
};
/** The lines of the analysis are this much larger as HTML than in an image. */
const HTML_LINES = 1.3;
/** The sentence and the rule of a pointed story differ less. */
const HTML_SENTENCE = 1.1;
const NUMBER_WIDTH = 33;

/** `size` is in em. A bold text counts as a tenth larger. */
function textHeight(text: string, width: number, size = 1): number {
  const pixels = size * ON_CARD.textSize;
  return wrapped(text, width, pixels).length * 1.5 * pixels;
}

function answerHeight({ answer }: FigurePlan, { isPointed }: Scene, width: number): number {
  const scale = isPointed ? HTML_SENTENCE : HTML_LINES;
  return scale * (answer?.draw(width / scale).height ?? 0);
}

function headerHeight(plan: FigurePlan, moment: ToldMoment, scene: Scene, width: number): number {
  let height =
    AROUND.buttons +
    textHeight(scene.asked || moment.frame.title, width, 1.375) +
    answerHeight(plan, scene, width);
  if (scene.source) height += AROUND.origin;
  if (scene.caption) height += AROUND.paragraph + textHeight(scene.caption, width);
  return height;
}

/** For a column of the usual width. `drawn` are the story's narrow pictures, if the caller has them. */
export function storyHeight(
  plan: FigurePlan,
  moment: ToldMoment,
  scene: Scene,
  drawn?: StoryPictures,
): number {
  if (plan.form.kind !== 'stills') {
    const player = elementHeight(plan, moment, scene, USUAL_WIDTHS.wide, ON_CARD);
    return Math.ceil(AROUND.card + headerHeight(plan, moment, scene, WIDTH) + AROUND.part + player);
  }
  const pictures = drawn ?? finish(drawPanels(plan, panelsOf(plan, moment).panels, PANEL_WIDTHS.narrow));
  const deciding = decidingPanel(
    [...pictures.keys()].filter((one) => one !== 'legend'),
    scene,
  );
  let height = headerHeight(plan, moment, scene, deciding ? COLUMN : WIDTH);
  if (deciding) height = Math.max(height, rowHeight([deciding], pictures)) + AROUND.wholeStory;
  height += AROUND.card;
  const footnotes = footnotesOf(plan, scene, partsOf(pictures)).map(([sentence, term = '']) =>
    labelOf(plan, sentence, term),
  );
  const verdict = plan.answer ? null : plan.verdict;
  if (plan.answer)
    height +=
      (scene.isPointed ? 0 : answerHeight(plan, scene, WIDTH)) +
      HTML_LINES * plan.answer.drawOthers(WIDTH / HTML_LINES).height +
      AROUND.buttons;
  for (const text of [plan.rulesOff, verdict?.summary, verdict?.assumption, footnotes.join(' ')])
    if (text) height += AROUND.part + textHeight(text, WIDTH, 0.875);
  for (const { headline, explanation, fate } of plan.verdict?.rows ?? []) {
    if (verdict) height += AROUND.part + textHeight(`${headline} ${explanation}`, WIDTH, 1.1);
    if (fate === 'CanBeLost' && offersWhatIf(scene)) height += AROUND.showHow;
  }
  if (verdict) height += 2 * AROUND.part; // the line above its rows
  const legend = pictures.get('legend');
  if (legend) height += AROUND.part + legend.height;
  return Math.ceil(height + gridHeight(plan, scene, pictures) + HEIGHTS.link);
}

function rowHeight(row: readonly FigurePanel[], pictures: StoryPictures): number {
  const text = Math.max(...row.map(({ caption }) => textHeight(caption?.text || '1', COLUMN - NUMBER_WIDTH)));
  const picture = Math.max(...row.map((one) => pictures.get(one)?.height ?? 0));
  return AROUND.panel + text + (picture * COLUMN) / PANEL_WIDTHS.narrow;
}

/** The shared panels stand in pairs, and so do the cases below them. */
function gridHeight({ headings }: FigurePlan, scene: Scene, pictures: StoryPictures): number {
  const panels = [...pictures.keys()].filter((one) => one !== 'legend');
  let height = 0;
  function addRow(row: readonly FigurePanel[]): void {
    height += rowHeight(row, pictures) + (offersWhatIf(scene) ? AROUND.whatIf : 0);
  }
  const shared = panelsOfCase(panels, null);
  for (let i = 0; i < shared.length; i += 2) addRow(shared.slice(i, i + 2));
  for (let i = 0; i < headings.length; i += 2) {
    const labels = headings.slice(i, i + 2).map(({ label }) => textHeight(label, COLUMN, 1.25));
    height += AROUND.case + Math.max(...labels);
    const pair = [panelsOfCase(panels, i), panelsOfCase(panels, i + 1)];
    for (let row = 0; pair.some((own) => row < own.length); row++)
      addRow(pair.flatMap((own) => own[row] ?? []));
  }
  return height;
}
