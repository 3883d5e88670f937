// Divides a figure into panels: one for each case, one for each still of a storyboard, or else a single one.

import { captionText } from '../../../diagrams/appearance.ts';
import type { ColouredRange } from '../../../diagrams/coloured-text.ts';
import { firstIndexAtEnd } from '../../../diagrams/logs/layout.ts';
import type { Ui } from '../../../diagrams/types.ts';
import type { Frame, Scenario } from '../../../generated/engine.ts';
import { type Caption, captionKey, NO_CAPTION, withAside } from '../../../run/explain/caption.ts';
import { shownCaption } from '../../../run/explain/say-lines.ts';
import { stepCaptionAt } from '../../../run/explain/steps/results.ts';
import { NO_HIGHLIGHT } from '../../../run/explain/violations.ts';
import { stageFrame } from '../../../stage/state/frames.ts';
import { type Sentence, sentenceOf, type ToldMoment } from '../../../stage/state/sentence.ts';
import { spotlightOf } from '../../../stage/state/spotlight.ts';
import {
  type CasesForm,
  type LockstepForm,
  type RunForm,
  type StillsForm,
  timeInCase,
} from '../state/forms.ts';
import type { NamedPainting } from '../state/painters.ts';
import type { CaseHeading, FigurePlan } from '../state/plan.ts';
import { tidied } from '../state/stops.ts';

export interface FigurePanel {
  /** `null` if it belongs to all cases, or there are none. */
  readonly caseIndex: number | null;
  /** The first panel of a case has one. */
  readonly heading?: CaseHeading | undefined;
  /** The sentence of its still, or what the latest step has done in its case. */
  readonly caption?: PanelCaption;
  /** Whether a reader has added it to the story. */
  readonly isAdded?: boolean;
  readonly frame: Frame;
  readonly ui: Ui;
  readonly paintings: readonly NamedPainting[];
}

export interface PanelCaption {
  /** The letter or number of a still. */
  readonly mark?: string;
  readonly text: string;
  readonly colours: readonly ColouredRange[];
}

export interface ShownPanels {
  readonly panels: readonly FigurePanel[];
  /** `grid`: side by side as far as they fit. `stack`: one below the other. `lanes`: the same without gaps, as parts of one picture. */
  readonly arrangement: 'grid' | 'stack' | 'lanes';
  /** Whether the cases have been alike so far, so that one panel can stand for all. */
  readonly isShared?: boolean;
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
    ...(moment.narration?.isOwn && { highlight: NO_HIGHLIGHT }),
  };
  switch (form.kind) {
    case 'run':
      return runPanel(form, plan, { ...moment, ui });
    case 'cases':
    case 'lockstep':
      return casePanels(form, plan, ui);
    case 'stills':
      return stillPanels(form, plan, ui);
  }
}

/** How many panels could stand side by side. */
export function panelsInGrid(plan: FigurePlan): number {
  const { form } = plan;
  if (form.kind === 'stills') return form.stills.length;
  return form.kind !== 'run' && arrangementOf(form, plan) === 'grid' ? form.cases.length : 1;
}

/** The sentences for which the figure keeps room below its panels. */
export function sentencesBelow(plan: FigurePlan): readonly string[] {
  const { form, sentences, results } = plan;
  switch (form.kind) {
    case 'run':
      return [...sentences, ...results.map(({ text }) => text)];
    case 'cases':
      return sentences;
    case 'lockstep':
      return hasOnlyCaptions(plan) ? [] : form.lockstep.sentences.common.map((one) => captionText(plan, one));
    case 'stills':
      return [];
  }
}

/** The sentences for which the panel of each case keeps room. */
export function captionsOfCases(plan: FigurePlan): readonly string[] {
  const { form, results } = plan;
  if (form.kind !== 'lockstep') return form.kind === 'cases' ? results.map(({ text }) => text) : [];
  const { own, common } = form.lockstep.sentences;
  return (hasOnlyCaptions(plan) ? [...common, ...own] : own).map((one) => captionText(plan, one));
}

/** If cases side by side need captions, their common sentences use that room too. */
function hasOnlyCaptions(plan: FigurePlan): boolean {
  const { form } = plan;
  return (
    form.kind === 'lockstep' && form.lockstep.sentences.own.length > 0 && arrangementOf(form, plan) === 'grid'
  );
}

function runPanel({ scenario }: RunForm, { paintings }: FigurePlan, moment: ToldMoment): ShownPanels {
  const said = sentenceOf(moment);
  // A step that Raft forbids is often the point of a figure, so only violations are red.
  const sentence = said.kind === 'stopped' ? { ...said, isBad: false } : said;
  const frame = moment.ui.motion ? moment.frame : tidied(moment.frame, scenario);
  const ui = { ...moment.ui, spotlight: spotlightOf(sentence) };
  return { panels: [{ caseIndex: null, frame, ui, paintings }], arrangement: 'stack', sentence };
}

/** A panel of another frame than the playhead's, with its own caption. */
function told(frame: Frame, playheadUi: Ui, caption: Caption): { ui: Ui; sentence: Sentence } {
  const ui: Ui = {
    ...playheadUi,
    atUs: frame.atUs,
    logFrom: playheadUi.logFollows ? firstIndexAtEnd(frame, playheadUi.logCount) : playheadUi.logFrom,
    motion: undefined,
    highlight: NO_HIGHLIGHT,
  };
  const sentence = sentenceOf({ frame, ui, narration: null, violation: null }, caption);
  return { ui: { ...ui, spotlight: spotlightOf(sentence) }, sentence };
}

function stillPanels({ stills }: StillsForm, { headings, answer }: FigurePlan, playheadUi: Ui): ShownPanels {
  const panels = stills.map(
    ({ frame, caseIndex, mark, caption: said, isSilent, paintings, addedAppearance }, i) => {
      const appearance = addedAppearance ?? playheadUi.appearance;
      const { ui, sentence } = told(frame, { ...playheadUi, appearance, isStill: true }, said);
      const beginsCase = caseIndex !== null && caseIndex !== stills[i - 1]?.caseIndex;
      let caption = { mark, text: isSilent ? '' : withAside(sentence), colours: sentence.colours ?? [] };
      if (mark === answer?.quoted?.mark) caption = { ...answer.quoted, colours: [] };
      return {
        caseIndex,
        heading: beginsCase ? headings[caseIndex] : undefined,
        caption,
        isAdded: addedAppearance !== undefined,
        frame,
        ui,
        paintings,
      };
    },
  );
  return { panels, arrangement: 'grid', sentence: { text: '' } };
}

function casePanels(form: CasesForm | LockstepForm, plan: FigurePlan, playheadUi: Ui): ShownPanels {
  const { atUs, logFollows, logFrom } = playheadUi;
  const cases = form.cases.map(({ session, scenario, paintings }, i) => {
    session.seek(timeInCase(form, i, atUs));
    return { scenario, paintings, frame: tidied(stageFrame(session, logFollows ? null : logFrom), scenario) };
  });
  const { common, captions } =
    form.kind === 'lockstep' ? wordsAtStop(form, plan, atUs) : wordsAtTime(cases, plan);
  const holds = ({ text }: Caption, { said, saidHolds }: Frame) => text !== said || saidHolds !== false;
  // It appears once, and only while it is true of every case.
  const below = cases.every(({ frame }) => holds(common, frame)) ? common : NO_CAPTION;
  const panels = cases.map(({ frame, paintings }, caseIndex) => {
    const own = captions?.[caseIndex] ?? NO_CAPTION;
    const { sentence } = told(frame, playheadUi, holds(own, frame) ? own : NO_CAPTION);
    const text = withAside(sentence);
    return {
      caseIndex,
      heading: plan.headings[caseIndex],
      ...(captions && { caption: { text, colours: sentence.colours ?? [] } }),
      frame,
      ui: told(frame, playheadUi, text === '' ? below : own).ui,
      paintings,
    };
  });
  return {
    panels,
    arrangement: arrangementOf(form, plan),
    isShared: form.kind === 'lockstep' && form.lockstep.isSharedAt(atUs),
    sentence: cases[0] ? told(cases[0].frame, playheadUi, below).sentence : { text: '' },
  };
}

interface CaseWords {
  /** Below all cases. */
  readonly common: Caption;
  /** Of each case; `null` if they never have any. */
  readonly captions: readonly Caption[] | null;
}

function wordsAtStop({ lockstep }: LockstepForm, plan: FigurePlan, atUs: number): CaseWords {
  const { captions, isCommon } = lockstep.saidAt(atUs);
  const hasCaptions = lockstep.sentences.own.length > 0;
  if (!isCommon || hasOnlyCaptions(plan)) return { common: NO_CAPTION, captions };
  const common = captions.find(({ text }) => text === '') ?? captions[0] ?? NO_CAPTION;
  return { common, captions: hasCaptions ? [] : null };
}

/** A caption is what the current step does in a case, or what only this case says. */
function wordsAtTime(cases: readonly { frame: Frame; scenario: Scenario }[], plan: FigurePlan): CaseWords {
  const keys = new Set(plan.results.map(({ key }) => key));
  const isResult = (one: Caption | null) => one !== null && keys.has(captionKey(one));
  const said = cases.map(({ frame, scenario }) => shownCaption(scenario, frame));
  const isCommon = plan.sentences.length > 0 && !said.some(isResult);
  const common = (isCommon && said[0]) || NO_CAPTION;
  if (plan.results.length === 0) return { common, captions: null };
  const captions = cases.map(
    ({ frame, scenario }) =>
      [stepCaptionAt(scenario, frame.atUs), shownCaption(scenario, frame)].find(isResult) ?? NO_CAPTION,
  );
  return { common, captions };
}

function arrangementOf(
  { kind }: CasesForm | LockstepForm,
  { paintings }: FigurePlan,
): ShownPanels['arrangement'] {
  if (paintings.every(({ labelsItsCase }) => labelsItsCase)) return 'lanes';
  // Cases with steps are stories of their own, so their logs need not line up.
  const standsBeside = ({ isUpright, leastWidth }: NamedPainting) =>
    isUpright || (kind === 'lockstep' && leastWidth !== undefined);
  return paintings.every(standsBeside) ? 'grid' : 'stack';
}
