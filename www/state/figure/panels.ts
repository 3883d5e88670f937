// Divides a figure into panels: one for each case, one for each still of a storyboard, or else a single one.

import { svg } from 'lit-html';
import { withNames } from '../../diagrams/appearance.ts';
import { type ColouredRange, colouredLines } from '../../diagrams/coloured-text.ts';
import { firstIndexAtEnd } from '../../diagrams/logs/layout.ts';
import { inDirectionOf } from '../../diagrams/text-direction.ts';
import { balanced } from '../../diagrams/text-size.ts';
import type { Ui } from '../../diagrams/types.ts';
import { stepCaptionAt } from '../../explain/steps/results.ts';
import { NO_HIGHLIGHT } from '../../explain/violations.ts';
import type { Frame } from '../../generated/engine.ts';
import { type Sentence, sentenceOf, type ToldMoment } from '../sentence.ts';
import { coloursOf } from '../sentence-colours.ts';
import { spotlightOf } from '../spotlight.ts';
import type { SizedDrawing } from './painters.ts';
import type { FigurePlan, NamedPainting } from './plan.ts';
import { tidied } from './stops.ts';
import { stageFrame } from './storyboard.ts';

export interface Panel {
  /** The label of its case, or the sentence of its still. Otherwise empty. */
  readonly title: string;
  /** What the current step does in its case. */
  readonly result?: string;
  /** Of its caption: the sentence of its still, or the result. */
  readonly colours?: readonly ColouredRange[];
  readonly frame: Frame;
  readonly ui: Ui;
  readonly paintings: readonly NamedPainting[];
}

/** What a figure shows at a moment. */
export function panelsOf(plan: FigurePlan, moment: ToldMoment): { panels: Panel[]; sentence: Sentence } {
  const ui: Ui = {
    ...moment.ui,
    appearance: plan.appearance,
    isOnStage: true,
    ...(plan.series.length > 0 && { series: plan.series }),
    // Only automatic narration explains the marks of a violation.
    ...(moment.story?.isOwn && { highlight: NO_HIGHLIGHT }),
  };
  if (plan.stills.length > 0) return { panels: stillPanels(plan, ui), sentence: { text: '' } };
  if (plan.cases.length > 0) return casePanels(plan, ui);
  const said = sentenceOf({ ...moment, ui });
  // A step that Raft forbids is often the point of a figure, so only violations are red.
  const sentence = said.kind === 'stopped' ? { ...said, isBad: false } : said;
  const frame = ui.motion ? moment.frame : tidied(moment.frame, plan.scenario);
  const panel = { title: '', frame, paintings: plan.paintings };
  return { panels: [{ ...panel, ui: { ...ui, spotlight: spotlightOf(sentence) } }], sentence };
}

/** A panel of another frame than the playhead's, with an author's sentence. */
function told(frame: Frame, playheadUi: Ui, text: string): { ui: Ui; sentence: Sentence } {
  const ui: Ui = {
    ...playheadUi,
    atUs: frame.atUs,
    logFrom: playheadUi.logFollows ? firstIndexAtEnd(frame, playheadUi.logCount) : playheadUi.logFrom,
    motion: undefined,
    flights: null,
    highlight: NO_HIGHLIGHT,
  };
  const sentence = sentenceOf({ frame, ui, story: null, violation: null }, { text });
  return { ui: { ...ui, spotlight: spotlightOf(sentence) }, sentence };
}

function stillPanels({ stills }: FigurePlan, playheadUi: Ui): Panel[] {
  return stills.map(({ frame, label, text, isSilent, paintings }, i) => {
    const { ui, sentence } = told(frame, { ...playheadUi, isStill: true }, text);
    const letter = `(${String.fromCharCode('a'.charCodeAt(0) + i)})`;
    const caption = [label, isSilent ? '' : text].filter((part) => part !== '').join(': ');
    const title = inDirectionOf(withNames(ui, caption), `${letter} ${caption}`.trim());
    const colours = sentence.colours?.length ? coloursOf(title, frame, ui) : [];
    return { title: withNames(ui, title), colours, frame, ui, paintings };
  });
}

/** The sentence appears once, and only while it is true of every case. */
function casePanels(plan: FigurePlan, playheadUi: Ui): { panels: Panel[]; sentence: Sentence } {
  const cases = plan.cases.map(({ label, session, scenario, paintings }, i) => {
    session.seek(plan.lockstep?.timeIn(i, playheadUi.atUs) ?? playheadUi.atUs);
    const frame = tidied(stageFrame(session, playheadUi.logFollows ? null : playheadUi.logFrom), scenario);
    const candidates = [stepCaptionAt(scenario, session.atUs()), frame.said];
    const caption = candidates.find((text) => text && plan.results.includes(withNames(plan, text))) ?? '';
    return {
      result: withNames(plan, caption),
      title: withNames(plan, label),
      colours: caption === frame.said ? [] : coloursOf(caption, frame, plan),
      frame,
      paintings,
    };
  });
  const isTrue = plan.sentences.length > 0 && cases.every(({ frame }) => frame.saidHolds !== false);
  const isShared = !cases.some(({ frame }) => plan.results.includes(withNames(plan, frame.said ?? '')));
  const text = (isTrue && isShared && cases[0]?.frame.said) || '';
  const panels = cases.map((one) => ({ ...one, ...told(one.frame, playheadUi, text) }));
  return { panels, sentence: panels[0]?.sentence ?? { text } };
}

const FONT_SIZE = 15;
const LINE_HEIGHT = 20;

/** The title of a panel, in as many lines as it needs. */
export function lettering(
  kind: 'heading' | 'caption',
  title: string,
  width: number,
  isCentred: boolean,
  colours?: readonly ColouredRange[],
): SizedDrawing {
  const lines = balanced(title, width, FONT_SIZE);
  const height = lines.length * LINE_HEIGHT + 4;
  const look = kind === 'caption' ? 'still-caption' : isCentred ? 'case-heading middle' : 'case-heading';
  const texts = colouredLines(title, lines, kind === 'caption' ? colours : []).map(
    (line, i) =>
      svg`<text class=${look} x=${isCentred ? width / 2 : 0} y=${FONT_SIZE + i * LINE_HEIGHT}>${line}</text>`,
  );
  return {
    height,
    svg: svg`<svg class="lettering" width=${width} height=${height} overflow="visible">${texts}</svg>`,
  };
}
