// A story as one picture: its title and paragraph, all panels, its footnotes, and where it was made.

import { svg, type TemplateResult } from 'lit-html';
import { labelOf } from '../../../diagrams/appearance.ts';
import { wrapped } from '../../../diagrams/text-size.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import type { ToldMoment } from '../../../stage/state/sentence.ts';
import { drawFigure } from '../layout/draw.ts';
import { drawCaption } from '../layout/lettering.ts';
import { type PlacedPicture, picturesOf, usualShape, withoutEmptyLogs } from '../layout/panel-layout.ts';
import { decidingPanel, footnotesOf } from '../layout/story-text.ts';
import { PADDING } from '../state/outline.ts';
import type { SizedDrawing } from '../state/painters.ts';
import type { FigurePlan } from '../state/plan.ts';
import { CREDIT } from './svg-text.ts';

/** The column of a comment on GitHub or Stack Overflow, and that of a phone. */
export const IMAGE_WIDTHS = { wide: 650, narrow: 358 };

/** Bold letters are this much wider than plain ones. */
const BOLD = 1.1;

/** Like `drawFigure`, with the texts around the panels. */
export function drawStoryFile(plan: FigurePlan, scene: Scene, moment: ToldMoment, width: number) {
  const drawing = drawFigure(plan, moment, width);
  const around: TemplateResult[] = [];
  let y = 0;
  function addText(text: string, look: string, size: number, measuredSize = size): void {
    if (text !== '') y += PADDING / 2;
    for (const line of wrapped(text, width - 2 * PADDING, measuredSize)) {
      y += Math.round(1.35 * size);
      around.push(svg`<text class=${look} font-size=${size} x=${PADDING} y=${y}>${line}</text>`);
    }
  }
  function addLines(lines: SizedDrawing): void {
    if (lines.height === 0) return;
    around.push(svg`<g transform="translate(${PADDING} ${y + PADDING})">${lines.svg}</g>`);
    y += PADDING + lines.height;
  }
  addText(scene.asked || moment.frame.title, 'export-title', 20, 20 * BOLD);
  if (plan.answer) addLines(plan.answer.draw(width - 2 * PADDING));
  addText(scene.caption ?? '', 'export-sentence', 15);
  const deciding = decidingPanel(
    drawing.pictures.map(({ panel }) => panel),
    scene,
  );
  if (deciding?.caption) {
    const inner = width - 2 * PADDING;
    if (!scene.isPointed) addLines(drawCaption(deciding.caption, inner));
    const parts = withoutEmptyLogs(picturesOf(deciding, usualShape(inner), plan.room));
    addLines({
      height: Math.max(0, ...parts.map(({ box }) => box.y + box.height)),
      svg: svg`${parts.map((one) => svg`<g transform="translate(${one.box.x} ${one.box.y})">${one.svg}</g>`)}`,
    });
    y += PADDING;
    addText(labelOf(plan, 'The whole story'), 'export-title', 17);
  }
  const top = y + PADDING / 2;
  const pictures = drawing.pictures.map((one) => ({ ...one, box: { ...one.box, y: one.box.y + top } }));
  if (scene.isPointed) around.push(...panelAreas(pictures));
  y = top + drawing.height - PADDING;
  if (plan.answer) addLines(plan.answer.drawOthers(width - 2 * PADDING));
  else if (plan.verdict) {
    for (const { headline, explanation } of plan.verdict.rows) {
      y += PADDING / 2;
      addText(headline, 'export-title', 15, 15 * BOLD);
      y -= PADDING / 2;
      addText(explanation, 'export-sentence', 15);
    }
    addText(plan.verdict.summary, 'export-sentence', 15);
  }
  addText(plan.verdict?.assumption ?? '', 'export-caption', 13);
  const footnotes = footnotesOf(plan, scene, pictures);
  const sentences = footnotes.map(([sentence, term]) =>
    labelOf(plan, sentence, term ? labelOf(plan, term) : ''),
  );
  addText(sentences.join(' '), 'export-caption', 13);
  y += 2 * PADDING;
  around.push(
    svg`<text class="export-caption" font-size="12" data-credit="" x=${PADDING} y=${y}>${CREDIT}</text>`,
  );
  return { ...drawing, pictures, height: y + PADDING, around };
}

/** A rectangle of the background’s colour behind each panel, by which the preview of *Share* knows where the sender has clicked. */
function panelAreas(pictures: readonly PlacedPicture[]): TemplateResult[] {
  const parts = pictures.filter(({ name }) => name !== 'legend' && name !== 'rules');
  return [...new Set(parts.map(({ panel }) => panel))].map((panel) => {
    const boxes = parts.filter((one) => one.panel === panel).map(({ box }) => box);
    const left = Math.min(...boxes.map(({ x }) => x));
    const top = Math.min(...boxes.map(({ y }) => y));
    const right = Math.max(...boxes.map(({ x, width }) => x + width));
    const bottom = Math.max(...boxes.map(({ y, height }) => y + height));
    return svg`<rect class="paper" data-panel=${panel.caption?.mark} x=${left} y=${top} width=${right - left} height=${bottom - top} />`;
  });
}
