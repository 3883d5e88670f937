// Draws the story of an answer while the website is built: as HTML for its page, and as files. A topic and a puzzle get a single panel.

import { html, type TemplateResult } from 'lit-html';
import { engine } from '../../base/engine/engine.ts';
import { balanced } from '../../diagrams/text-size.ts';
import { figureSvg } from '../../features/figures/export/figure.ts';
import { PictureRenderer } from '../../features/figures/export/renderer.ts';
import { IMAGE_WIDTHS } from '../../features/figures/export/story.ts';
import { svgLines } from '../../features/figures/export/svg.ts';
import { withText } from '../../features/figures/export/svg-text.ts';
import { type FigurePanel, panelsOf } from '../../features/figures/layout/panels.ts';
import { elementHeight, reservedStyle } from '../../features/figures/layout/reserved-height.ts';
import { storyHeader } from '../../features/figures/layout/story.ts';
import { storyHeight } from '../../features/figures/layout/story-height.ts';
import { type StoryPicture, svgOf } from '../../features/figures/layout/story-pictures.ts';
import { neededNotes, storyAlt } from '../../features/figures/layout/story-text.ts';
import type { FigurePlan } from '../../features/figures/state/plan.ts';
import { builtInPuzzle, readBuiltIn } from '../../features/puzzles/catalog.ts';
import { guestFields } from '../../features/share/answer-embed.ts';
import { type AnswerFile, storyTextOf, type TopicFile } from '../../run/scenario/answer-file.mjs';
import type { Topic } from '../../run/scenario/topics.ts';
import { withFields } from '../../stage/scene/edit-figure-text.ts';
import { figureSceneOf } from '../../stage/scene/figure-link.ts';
import { lineErrorsText, readFigureText, textFields } from '../../stage/scene/figure-text.ts';
import { LABELS } from '../../stage/state/chinese.ts';
import { momentOf } from '../../stage/state/moment.ts';
import { HeadlessCanvas } from '../headless/canvas.ts';
import { allPainters, plannedFigure } from '../headless/figure.ts';
import { markupOf } from './markup.ts';
import { withOpenedFigure } from './opened-figure.ts';
import { prerenderedPanels } from './panels.ts';

export { hashedName } from '../../features/figures/export/scope.ts';
export { RULES } from '../../generated/rules.ts';
export { mistakesIn } from './mistakes.ts';
export { balanced };

const LESSON_TABLES = import.meta.glob<Record<string, string>>('../../features/lessons/zh/*.ts', {
  import: 'LABELS',
  eager: true,
});

/** The Chinese of the stage and the lessons, whose titles the pages in `learn/` list. */
export const STAGE_LABELS = new Map([...Object.values(LESSON_TABLES).flatMap(Object.entries), ...LABELS]);

export interface DrawnStory {
  /** Its panels, legend and footnotes. They need {@link styleSheet}. */
  readonly html: string;
  readonly alt: string;
  /** The footnotes without which a single panel would mislead. */
  readonly notes: string;
  /** What *Share* needs without an engine: the checks of a link, and the height of an iframe. */
  readonly sharing: { readonly release: string; readonly fingerprint: string; readonly height: number };
  /** The shared ones, and then those of each case. */
  readonly stills: readonly DrawnStill[];
  /** The whole story as SVG files. */
  readonly files: Readonly<Record<keyof typeof IMAGE_WIDTHS, string>>;
}

/** One panel that stands for a whole page, in the index or in a link preview. */
export interface DrawnStill {
  readonly caption: string;
  /** What the picture shows, for screen readers. */
  readonly description: string;
  /** An SVG element that fits a phone. It needs {@link styleSheet}. */
  inline(): string;
  file(): string;
}

/** All pages share their classes. */
const forPages = new PictureRenderer('both', new HeadlessCanvas());
const fileCanvas = new HeadlessCanvas();

/** The classes of all stories that have been drawn. Paper is white, so the dark colours are only for screens. */
export const styleSheet = (): string => forPages.styleSheet().replace('@media ', '@media screen and ');

/** `origin` and `paragraph` are HTML. site/questions/answer.ts adds the buttons' listeners. */
export const headerHtml = (title: string, origin: string, paragraph: string, edit: string): string =>
  withRawHtml((raw) =>
    storyHeader({
      ui: {},
      isPage: true,
      title,
      origin: raw(origin),
      paragraph: raw(paragraph),
      edit,
      play() {},
      share() {},
    }),
  );

/** Throws an error for the author if the scenario or a field is invalid. */
export async function drawStory(answer: Pick<AnswerFile, 'slug' | 'title' | 'story'>): Promise<DrawnStory> {
  const { title, story: text } = answer;
  const session = (await engine()).open(text);
  let plan: FigurePlan | undefined;
  try {
    const { errors } = readFigureText(text);
    if (errors.length > 0) throw new Error(lineErrorsText(errors));
    const fields = { ...Object.fromEntries(textFields(text)), story: '' };
    const figure = plannedFigure(session, fields, allPainters(null));
    plan = figure.plan;
    // Its patterns have ids, which the stills of one page would share.
    if (plan.pictures.includes('space-time')) throw new Error('Show “sequence” instead of “space-time”.');
    const untitled = await momentOf(text, { logFrom: figure.scene.logFrom });
    const moment = { ...untitled, frame: { ...untitled.frame, title } };
    const { panels } = panelsOf(plan, moment);
    const { wide, narrow, body } = prerenderedPanels(figure, panels, '../');
    const fileAt = (width: number) =>
      withText(
        figureSvg(new PictureRenderer('light', fileCanvas), figure, moment, width),
        storyTextOf(answer),
      );
    return {
      html: withRawHtml((raw) => body((picture) => raw(inline(picture)))),
      alt: storyAlt(title, plan, panels),
      notes: neededNotes(panels)
        .map(([sentence, term = '']) => sentence.replace('#', term))
        .join(' '),
      sharing: {
        ...(await linkChecks(storyTextOf(answer))),
        height: storyHeight(plan, moment, { ...figure.scene, source: answer.slug }, narrow),
      },
      stills: panels.map((panel) =>
        stillOf(figure.plan, panel, wide.get(panel) as StoryPicture, narrow.get(panel) as StoryPicture),
      ),
      files: { wide: fileAt(IMAGE_WIDTHS.wide), narrow: fileAt(IMAGE_WIDTHS.narrow) },
    };
  } finally {
    plan?.free();
    session.free();
  }
}

/** An answer as one frame in a post. */
export interface DrawnFrame {
  /** What *Share* needs without an engine. `rooms` is JSON: the room without the heading, and with it. */
  readonly sharing: { readonly deciding: number; readonly notes: string; readonly rooms: string };
  readonly file: string;
}

export async function drawFrame(
  answer: Pick<AnswerFile, 'slug' | 'title' | 'story'>,
  deciding: number,
  { notes }: DrawnStory,
): Promise<DrawnFrame> {
  const story = { title: answer.title, text: storyTextOf(answer), deciding, notes };
  const rooms = [];
  let file = '';
  for (const hasHeading of [false, true]) {
    const text = withFields(story.text, guestFields(story, { hasHeading }));
    const room = await withOpenedFigure(text, { view: 'stage', ...figureSceneOf(text) }, (figure) => {
      const { plan, moment, scene } = figure;
      file ||= withText(
        figureSvg(new PictureRenderer('light', fileCanvas), figure, moment, IMAGE_WIDTHS.wide),
        text,
      );
      return {
        height: elementHeight(plan, moment, scene, IMAGE_WIDTHS.wide),
        style: reservedStyle(plan, moment, scene),
      };
    });
    rooms.push(room);
  }
  return { sharing: { deciding, notes, rooms: JSON.stringify(rooms) }, file };
}

export async function drawTopic(topic: Pick<TopicFile, 'slug' | 'title' | 'story'>): Promise<DrawnStill> {
  const [still, ...others] = (await drawStory(topic)).stills;
  if (!still || others.length > 0) throw new Error('Expected one “say”, for the caption of the picture.');
  return still;
}

interface PuzzleIntroduction {
  readonly title: string;
  readonly task: string;
  readonly topic: Topic;
  /** Draws the position, with the task as its caption. */
  draw(lang?: string): Promise<DrawnStill>;
}

/** What the page of a built-in puzzle shows. Nothing of it tells whether the puzzle is impossible. */
export function puzzleIntroduction(name: string): PuzzleIntroduction {
  const puzzle = builtInPuzzle(name);
  if (!puzzle) throw new Error(`There is no puzzle “${name}”.`);
  const task = readFigureText(puzzle.text).fields.get('task') ?? '';
  const draw = async (lang = 'en') => {
    await engine();
    const position = readBuiltIn(puzzle).position.replace(/^(start|move-by-move)\n/gm, '');
    const fields = new Map([
      ['lang', lang],
      ['show', 'cluster logs'],
      ['hide', 'timers heartbeats arrows legend'],
    ]);
    const story = withFields(`${position}start\nsay "The position"\n`, fields);
    return { ...(await drawTopic({ slug: name, title: puzzle.title, story })), caption: task };
  };
  return { title: puzzle.title, task, topic: puzzle.topic, draw };
}

async function linkChecks(text: string): Promise<{ release: string; fingerprint: string }> {
  const { open, version } = await engine();
  const session = open(text);
  try {
    session.seek(session.scenario().endUs);
    return { release: version(), fingerprint: session.fingerprint() };
  } finally {
    session.free();
  }
}

function stillOf(
  { headings }: FigurePlan,
  panel: FigurePanel,
  picture: StoryPicture,
  narrow: StoryPicture,
): DrawnStill {
  const text = panel.caption?.text ?? '';
  // Without the label of its case, a harmful ending would seem to be what Raft does.
  const caption = panel.caseIndex === null ? text : `${headings[panel.caseIndex]?.label}: ${text}`;
  const texts = { title: caption, description: picture.description };
  return {
    caption,
    description: picture.description,
    inline: () => inline(narrow).replace(/<title>.*?<\/title>/g, ''), // tooltips are English in any language
    file: () => new PictureRenderer('light', fileCanvas).picture(svgOf(picture), texts),
  };
}

function inline(picture: StoryPicture): string {
  const { width, height } = picture;
  const lines = svgLines(forPages.draw(svgOf(picture)), forPages).slice(1, -1);
  const content = lines.map((line) => line.trim()).join('');
  return `<svg viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" aria-hidden="true">${content}</svg>`;
}

/** Renders a template in which `raw` inserts finished HTML. No text can imitate its placeholder, because `<` is escaped. */
function withRawHtml(template: (raw: (markup: string) => TemplateResult) => TemplateResult): string {
  const parts: string[] = [];
  const markup = markupOf(template((part) => html`<slot>${parts.push(part) - 1}</slot>`));
  return markup.replace(/<slot>(\d+)<\/slot>/g, (_, i) => parts[i] ?? '');
}
