// Divides a figure into panels: one for each case, one for each still of a storyboard, or else a single one.

import { reworded, withNames } from '../../diagrams/appearance.ts';
import type { ColouredRange } from '../../diagrams/coloured-text.ts';
import { firstIndexAtEnd } from '../../diagrams/logs/layout.ts';
import { inDirectionOf } from '../../diagrams/text-direction.ts';
import { textWidth } from '../../diagrams/text-size.ts';
import type { Ui } from '../../diagrams/types.ts';
import { stepCaptionAt } from '../../explain/steps/results.ts';
import { NO_HIGHLIGHT } from '../../explain/violations.ts';
import type { Frame } from '../../generated/engine.ts';
import { type Sentence, sentenceOf, type ToldMoment } from '../sentence.ts';
import { coloursOf } from '../sentence-colours.ts';
import { spotlightOf } from '../spotlight.ts';
import {
  type CasesForm,
  type LockstepForm,
  type PaintedCase,
  type RunForm,
  type StillsForm,
  timeInCase,
} from './forms.ts';
import type { NamedPainting } from './painters.ts';
import type { FigurePlan } from './plan.ts';
import { tidied } from './stops.ts';
import { stageFrame } from './storyboard.ts';

export interface Panel {
  /** Above its pictures: the label of its case. */
  readonly heading?: string;
  /** Below them: the sentence of its still, or what the current step does in its case. */
  readonly caption?: PanelCaption;
  readonly frame: Frame;
  readonly ui: Ui;
  readonly paintings: readonly NamedPainting[];
}

interface PanelCaption {
  readonly text: string;
  readonly colours: readonly ColouredRange[];
  /** It keeps room for this text, so that the figure's height never changes. */
  readonly longest: string;
}

export interface ShownPanels {
  readonly panels: readonly Panel[];
  /** `grid`: side by side as far as they fit. `stack`: one below the other. `lanes`: the same without gaps, as parts of one picture. */
  readonly arrangement: 'grid' | 'stack' | 'lanes';
  /** Below all panels. */
  readonly sentence: Sentence;
}

/** What a figure shows at a moment. */
export function panelsOf(plan: FigurePlan, moment: ToldMoment): ShownPanels {
  const { form } = plan;
  const ui: Ui = {
    ...moment.ui,
    appearance: plan.appearance,
    isOnStage: true,
    ...(plan.series.length > 0 && { series: plan.series }),
    // Only automatic narration explains the marks of a violation.
    ...(moment.story?.isOwn && { highlight: NO_HIGHLIGHT }),
  };
  switch (form.kind) {
    case 'run':
      return runPanel(form, plan, { ...moment, ui });
    case 'cases':
    case 'lockstep':
      return casePanels(form, plan, ui);
    case 'stills':
      return stillPanels(form, ui);
  }
}

/** How many panels could stand side by side. */
export function panelsInGrid(plan: FigurePlan): number {
  const { form } = plan;
  if (form.kind === 'stills') return form.stills.length;
  return form.kind !== 'run' && arrangementOf(form, plan) === 'grid' ? form.cases.length : 1;
}

/** The sentences for which the figure keeps room below its panels. */
export function sentencesBelow({ form, sentences, results }: FigurePlan): readonly string[] {
  switch (form.kind) {
    case 'run':
      return [...sentences, ...results.map(({ text }) => text)];
    case 'cases':
    case 'lockstep':
      return sentences;
    case 'stills':
      return [];
  }
}

function runPanel({ scenario }: RunForm, { paintings }: FigurePlan, moment: ToldMoment): ShownPanels {
  const said = sentenceOf(moment);
  // A step that Raft forbids is often the point of a figure, so only violations are red.
  const sentence = said.kind === 'stopped' ? { ...said, isBad: false } : said;
  const frame = moment.ui.motion ? moment.frame : tidied(moment.frame, scenario);
  const ui = { ...moment.ui, spotlight: spotlightOf(sentence) };
  return { panels: [{ frame, ui, paintings }], arrangement: 'stack', sentence };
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

function stillPanels({ stills }: StillsForm, playheadUi: Ui): ShownPanels {
  const panels = stills.map(({ frame, label, text, isSilent, paintings }, i) => {
    const { ui, sentence } = told(frame, { ...playheadUi, isStill: true }, text);
    const letter = `(${String.fromCharCode('a'.charCodeAt(0) + i)})`;
    const caption = [label, isSilent ? '' : reworded(ui, text)].filter((part) => part !== '').join(': ');
    const title = inDirectionOf(withNames(ui, caption), `${letter} ${caption}`.trim());
    const colours = sentence.colours?.length ? coloursOf(title, frame, ui) : [];
    const named = withNames(ui, title);
    return { caption: { text: named, colours, longest: named }, frame, ui, paintings };
  });
  return { panels, arrangement: 'grid', sentence: { text: '' } };
}

/** The sentence appears once, and only while it is true of every case. */
function casePanels(form: CasesForm | LockstepForm, plan: FigurePlan, playheadUi: Ui): ShownPanels {
  const cases = form.cases.map((one, i) => {
    const { label, session, scenario, paintings } = one;
    session.seek(timeInCase(form, i, playheadUi.atUs));
    const frame = tidied(stageFrame(session, playheadUi.logFollows ? null : playheadUi.logFrom), scenario);
    return {
      heading: withNames(plan, label),
      ...(plan.results.length > 0 && { caption: captionOf(one, frame, plan) }),
      frame,
      paintings,
    };
  });
  const isTrue = plan.sentences.length > 0 && cases.every(({ frame }) => frame.saidHolds !== false);
  const isShared = !cases.some(({ frame }) => isResult(frame.said, plan));
  const text = (isTrue && isShared && cases[0]?.frame.said) || '';
  const panels = cases.map((one) => ({ ...one, ...told(one.frame, playheadUi, text) }));
  return { panels, arrangement: arrangementOf(form, plan), sentence: panels[0]?.sentence ?? { text } };
}

const isResult = (text: string | null, plan: FigurePlan): boolean =>
  text !== null && plan.results.some((result) => result.text === withNames(plan, text));

/** What the current step does in a case, or what only this case says. */
function captionOf({ session, scenario }: PaintedCase, frame: Frame, plan: FigurePlan): PanelCaption {
  const text = [stepCaptionAt(scenario, session.atUs()), frame.said].find((one) => isResult(one, plan)) ?? '';
  return {
    text: withNames(plan, text),
    colours: text === frame.said ? [] : coloursOf(text, frame, plan),
    longest: plan.results.map((one) => one.text).reduce((a, b) => (textWidth(b) > textWidth(a) ? b : a)),
  };
}

function arrangementOf(
  { kind }: CasesForm | LockstepForm,
  { paintings }: FigurePlan,
): ShownPanels['arrangement'] {
  if (paintings.every(({ labelsItsCase }) => labelsItsCase)) return 'lanes';
  // Cases with steps are stories of their own, so their logs need not line up.
  const standsBeside = ({ isUpright, column }: NamedPainting) =>
    isUpright || (kind === 'lockstep' && column === 'side');
  return paintings.every(standsBeside) ? 'grid' : 'stack';
}
