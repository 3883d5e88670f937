// The page's style sheets, created once and shared by all elements on a page. Constructed style sheets need neither a style element nor
// a style attribute, so the page works under a strict content security policy.

import arrangement from '../../base/style/arrangement.css?inline';
import controls from '../../base/style/controls.css?inline';
import tokens from '../../base/style/tokens.css?inline';
import cluster from '../../diagrams/style/cluster.css?inline';
import logs from '../../diagrams/style/logs.css?inline';
import picture from '../../diagrams/style/picture.css?inline';
import terms from '../../diagrams/style/terms.css?inline';
import stage from './stage.css?inline';
import stagePicture from './stage-picture.css?inline';

/** The style sheets of parts that the page loads on demand. Until then they are empty and hold their places. `later-sheets.ts` fills them. */
export const laterSheets = {
  branches: new CSSStyleSheet(),
  cards: new CSSStyleSheet(),
  events: new CSSStyleSheet(),
  gallery: new CSSStyleSheet(),
  guided: new CSSStyleSheet(),
  help: new CSSStyleSheet(),
  inspector: new CSSStyleSheet(),
  overlays: new CSSStyleSheet(),
  panels: new CSSStyleSheet(),
  scenario: new CSSStyleSheet(),
  settings: new CSSStyleSheet(),
  spaceTime: new CSSStyleSheet(),
  stagePanels: new CSSStyleSheet(),
  toolbar: new CSSStyleSheet(),
  violations: new CSSStyleSheet(),
};

/** The places of features in the cascade. Each feature fills its sheet when its view loads. */
export const latencySheet = new CSSStyleSheet();
export const readsSheet = new CSSStyleSheet();
export const exportDialogSheet = new CSSStyleSheet();
export const chosenSheet = new CSSStyleSheet();
export const lessonSheet = new CSSStyleSheet();
export const shareSheet = new CSSStyleSheet();
export const askSheet = new CSSStyleSheet();

/** The styles of figures, stories, the pictures that `show` chooses, the timeline and the message flow, filled on load. */
export const figureSheet = new CSSStyleSheet();
export const playableSheet = new CSSStyleSheet();
export const storySheet = new CSSStyleSheet();
export const answerSheet = new CSSStyleSheet();
export const whatIfSheet = new CSSStyleSheet();
export const puzzleFigureSheet = new CSSStyleSheet();
export const pictureSheet = new CSSStyleSheet();
export const timelineSheet = new CSSStyleSheet();
export const flowSheet = new CSSStyleSheet();
export const analysisSheet = new CSSStyleSheet();

/** The same for the title row and the footer (`bar-sheet.ts`). */
export const barSheet = new CSSStyleSheet();
export const gridSheet = new CSSStyleSheet();
export const drawerSheet = new CSSStyleSheet();
export const toolsSheet = new CSSStyleSheet();
export const moveBarSheet = new CSSStyleSheet();
export const moreSheet = new CSSStyleSheet();
export const stopSheet = new CSSStyleSheet();
export const presentSheet = new CSSStyleSheet();
export const taskSheet = new CSSStyleSheet();
export const taskPageSheet = new CSSStyleSheet();
export const puzzleSheet = new CSSStyleSheet();
export const placementSheet = new CSSStyleSheet();
export const regionsSheet = new CSSStyleSheet();

const cache = new Map<string, CSSStyleSheet>();

/** The page's style sheets. Between rules of the same specificity, the later sheet wins. */
export const sheets: CSSStyleSheet[] = [
  sheetOf(arrangement),
  sheetOf(tokens),
  sheetOf(terms),
  sheetOf(controls),
  laterSheets.toolbar,
  laterSheets.panels,
  laterSheets.settings,
  laterSheets.events,
  sheetOf(cluster),
  sheetOf(logs),
  laterSheets.spaceTime,
  sheetOf(picture),
  laterSheets.inspector,
  laterSheets.violations,
  laterSheets.help,
  laterSheets.scenario,
  latencySheet,
  laterSheets.branches,
  exportDialogSheet,
  laterSheets.guided,
  chosenSheet,
  lessonSheet,
  shareSheet,
  laterSheets.gallery,
  sheetOf(stage),
  barSheet,
  gridSheet,
  toolsSheet,
  sheetOf(stagePicture),
  pictureSheet,
  timelineSheet,
  readsSheet,
  laterSheets.stagePanels,
  laterSheets.cards,
  flowSheet,
  analysisSheet,
  drawerSheet,
  askSheet,
  figureSheet,
  playableSheet,
  storySheet,
  answerSheet,
  whatIfSheet,
  puzzleFigureSheet,
  moveBarSheet,
  moreSheet,
  stopSheet,
  presentSheet,
  taskSheet,
  taskPageSheet,
  puzzleSheet,
  regionsSheet,
  placementSheet,
  laterSheets.overlays,
];

/** Returns a style sheet that shadow roots can adopt. The same text gives the same object. */
export function sheetOf(text: string): CSSStyleSheet {
  const sheet = cache.get(text) ?? new CSSStyleSheet();
  if (!cache.has(text)) sheet.replaceSync(text);
  cache.set(text, sheet);
  return sheet;
}
