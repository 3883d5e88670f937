// The panels of a story in the browser. Each rendering draws a few more, so that a long story blocks neither typing nor scrolling.

import type { TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { finish, type Sliced } from '../../../base/engine/sliced.ts';
import { memo } from '../../../diagrams/memo.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import type { ToldMoment } from '../../../stage/state/sentence.ts';
import { storySheet } from '../../../stage/style/sheets.ts';
import type { PlacedPicture } from '../layout/draw.ts';
import { type FigurePanel, panelsOf } from '../layout/panels.ts';
import { decidingFigure, type StoryBody, storyBody } from '../layout/story.ts';
import {
  drawPanels,
  PANEL_WIDTHS,
  panelWidthFor,
  partsOf,
  type StoryPicture,
  type StoryPictures,
  svgOf,
} from '../layout/story-pictures.ts';
import { decidingPanel, footnotesOf } from '../layout/story-text.ts';
import style from './story.css?inline';

storySheet.replaceSync(style);

export interface LivePanels extends Pick<StoryBody, 'plan' | 'home' | 'action' | 'sequel' | 'foldOf'> {
  readonly scene: Scene;
  readonly moment: ToldMoment;
  readonly width: number;
  /** Asks for another rendering. Only during one is the plan known not to be freed. */
  readonly redraw: () => void;
  /** SVG that lies over a panel's pictures, such as buttons. */
  readonly overPictures?: (pictures: readonly PlacedPicture[]) => unknown;
}

/** With the rendering that follows, this stays below the 50 ms from which a delay is noticed. */
const SLICE_MS = 20;

const drawings = memo<{ panels: readonly FigurePanel[]; drawn: StoryPictures; work: Sliced<unknown> }>();

const leadingPictures = memo<StoryPicture | undefined>();

/** The room beside the answer on a small laptop, by features/figures/view/story.css. */
const BESIDE_ANSWER = { width: 605, height: 420 };
/** At the last of these, a large cluster and its logs stand side by side. */
const LEADING_WIDTHS = [PANEL_WIDTHS.narrow, PANEL_WIDTHS.wide, 700];

const scaleBesideAnswer = ({ width, height }: StoryPicture): number =>
  Math.min(BESIDE_ANSWER.width / width, BESIDE_ANSWER.height / height);

/** The layout of a panel that has the largest text beside the answer. It does not wait for the panels before it. */
function leadingPicture(
  plan: LivePanels['plan'],
  panel: FigurePanel,
  isWide: boolean,
): StoryPicture | undefined {
  return leadingPictures(panel, [isWide], () => {
    let best: StoryPicture | undefined;
    for (const width of isWide ? LEADING_WIDTHS : [PANEL_WIDTHS.narrow]) {
      if (best && scaleBesideAnswer(best) >= BESIDE_ANSWER.width / width) break;
      const picture = finish(drawPanels(plan, [panel], width)).get(panel);
      if (picture && (!best || scaleBesideAnswer(picture) > scaleBesideAnswer(best))) best = picture;
    }
    return best;
  });
}

/** `deciding` is the panel for the story's header. */
export function livePanels(props: LivePanels): { body: TemplateResult; deciding: unknown } {
  const { plan, scene, moment, redraw, overPictures } = props;
  const width = panelWidthFor(props.width);
  const { panels, drawn, work } = drawings(plan, [width], () => {
    const { panels } = panelsOf(plan, moment);
    const drawn: StoryPictures = new Map();
    return { panels, drawn, work: drawPanels(plan, panels, width, drawn) };
  });
  const deadline = performance.now() + SLICE_MS;
  while (!work.next().done) {
    if (performance.now() < deadline || drawn.size === panels.length) continue;
    setTimeout(redraw);
    break;
  }
  const pictureOf: StoryBody['pictureOf'] = (of) => {
    const picture = drawn.get(of);
    if (!picture) return undefined;
    const content = of !== 'legend' && overPictures?.(picture.parts);
    return {
      description: picture.description,
      svg: guard([picture], () => svgOf(picture)),
      overlay: content ? svgOf({ ...picture, content }) : undefined,
    };
  };
  const footnotes = drawn.size < panels.length ? [] : footnotesOf(plan, scene, partsOf(drawn));
  const pointed = scene.isPointed && decidingPanel(panels, scene);
  const leading = pointed && leadingPicture(plan, pointed, width === PANEL_WIDTHS.wide);
  const deciding = decidingFigure(panels, scene, (of) =>
    leading
      ? { description: leading.description, svg: guard([leading], () => svgOf(leading)) }
      : pictureOf(of),
  );
  return {
    body: storyBody({ ...props, panels, footnotes, pictureOf, hasDeciding: deciding !== undefined }),
    deciding,
  };
}
