// The answer with which a shared figure begins. A link stores only the question (`asked`), the moment (`deciding` or `answered`) and the
// names of the lines (`answers`). The words come from the run, so they stay true when an author edits it.
//
// Only a figure with these fields loads this folder. So the answer draws itself, and the code of other figures need not import its templates.

import { html, nothing } from 'lit-html';
import { hasSteps } from '../../../../base/engine/scenario.ts';
import { type Sliced, simulate } from '../../../../base/engine/sliced.ts';
import { analysisDiagram, spokenLines } from '../../../../diagrams/analysis.ts';
import { captionText, labelOf, type Styled } from '../../../../diagrams/appearance.ts';
import { ruleOfPointer } from '../../../../diagrams/trace-queries/rule-at.ts';
import type { AnalysisLine } from '../../../../run/explain/analysis/line.ts';
import { isAllWell } from '../../../../run/explain/analysis/lines.ts';
import { resultCaption } from '../../../../run/explain/caption.ts';
import { duration } from '../../../../run/explain/format.ts';
import { FIELDS } from '../../../../stage/scene/fields.ts';
import { type AnalysedMoment, analysisAt, linesOf } from '../../../../stage/state/analysis-reader.ts';
import { RULE_POINTER, ruleOfCaption, toldAt } from '../../../../stage/state/moment-rule.ts';
import { briefLinesAt, caveatUntil, inOrder } from '../../state/brief-answer.ts';
import { FieldError } from '../../state/field-error.ts';
import type { AnswerRequest, FigureAnswer } from '../../state/painters.ts';
import { type Still, sentenceOfPanel } from '../../state/storyboard.ts';
import { analysisBox, answerLines, commentLabel, sendersComment } from './lines.ts';
import { ruleHtml, type ShownRule, shownRule } from './rule.ts';
import { answerSentence, sentenceHtml } from './sentence.ts';

/** With more lines, their reasons would push the story off the first screen. */
const MOST_WITH_REASONS = 2;

export function* answerOf(request: AnswerRequest): Sliced<FigureAnswer> {
  const { session, scene, hasCases, errors, plan, stills } = request;
  const scenario = session.scenario();
  const last = stills.at(-1);
  const endUs = last?.frame.atUs ?? plan.toUs ?? scenario.endUs;
  const atUs = last ? endUs : Math.min(scene.answeredUs ?? endUs, Math.max(endUs, scene.atUs));
  const ui: Styled = { appearance: last?.addedAppearance ?? plan.appearance };
  const isPointed = scene.isPointed && !hasCases;
  const panel =
    isPointed && scene.story ? stills.find(({ mark }) => mark === String(scene.deciding)) : undefined;
  let all: AnalysisLine[] = [];
  if ((scene.answers || panel) && !hasCases) {
    yield* simulate(session, atUs);
    all = linesOf(analysisAt(session, last?.frame ?? { atUs }), ui);
  }
  if (scene.answers?.length && all.length === 0)
    errors.add(
      new FieldError(FIELDS.common.answers, 'It needs the built-in Raft, and a run without cases.').message,
    );

  const chosen = chosenLines(request, all, (panel ?? last)?.frame ?? { atUs }, ui);
  const sentence = panel && answerSentence(panel, scene, ui);
  const rule = panel || (isPointed && !scene.story) ? yield* ruleOf(request, panel, atUs, ui) : null;
  // Whoever asks who can win also wants to know why the others cannot.
  const showsReasons = ({ id, isQuiet }: AnalysisLine) =>
    scene.story && ((chosen.length <= MOST_WITH_REASONS && !scene.isBrief) || (id === 'leader' && !isQuiet));
  const detailsOf = (line: AnalysisLine) =>
    [line.note, ...(showsReasons(line) ? line.reasons : [])].join(' ');
  const noteOf = ({ note }: AnalysisLine) => note;
  let moment = labelOf(ui, 'At #:', duration(atUs));
  if (last || (hasSteps(scenario) && atUs === endUs)) moment = labelOf(ui, 'At the end of this story:');
  // A brief answer tells the past too, and that of a story needs the room for the deciding panel.
  if (chosen.length === 0 || (scene.isBrief && last)) moment = '';
  // A story's question is its title.
  const heading = scene.story && last ? '' : (scene.asked ?? '');
  const isQuiet = all.length > 0 && isAllWell(all);
  const isRepeated = ({ id }: AnalysisLine) => (panel ?? last) === last && scene.answers?.includes(id);
  const others = (isQuiet ? all.slice(0, 1) : all).filter((line) => !isRepeated(line));
  // A write that can go either way has its buttons below its line.
  const hasButtons = ({ id }: AnalysisLine) =>
    id === 'writes' && plan.verdict?.rows.some(({ fate }) => fate === 'CanBeLost');
  const boxed = panel ? all.filter((line) => !isRepeated(line) || hasButtons(line)) : all;
  const comment = scene.comment && !panel ? `${commentLabel(scene, ui)} ${scene.comment}` : '';
  const labelled = sentence && { ...sentence, text: `${sentence.label} ${sentence.text}`.trim() };
  const ruleText = rule?.text ?? '';
  return {
    text: [labelled?.text, ruleText, spokenLines(chosen, noteOf), comment].filter(Boolean).join(' '),
    quoted: panel && sentence && captionBeside(sentence.text, panel, ui),
    header(isVaried, home) {
      if (sentence)
        return html`<div class="story-answer">${sentenceHtml(sentence)}${ruleHtml(rule, ui, home)}${chosen.length > 0 ? answerLines(chosen, showsReasons) : nothing}</div>`;
      if (chosen.length === 0 && !comment) return nothing;
      const when = isVaried ? labelOf(ui, 'At the end of the original story:') : moment;
      return html`<div class="story-answer"><small>${when}</small>${answerLines(chosen, showsReasons)}${sendersComment(scene, ui)}</div>`;
    },
    box: (buttonsOf) => analysisBox({ ui, lines: boxed, isQuiet, verdict: plan.verdict, buttonsOf }),
    draw: (width) =>
      analysisDiagram(chosen, {
        width,
        heading,
        moment,
        sentence: labelled,
        rule: ruleText,
        detailsOf,
        comment,
        isBrief: scene.isBrief,
      }),
    drawOthers: (width) => analysisDiagram(others, { width, detailsOf: noteOf }),
  };
}

/** The deciding panel keeps those sentences of its caption that the answer does not repeat. `undefined` if it keeps all. */
function captionBeside(answer: string, { mark, caption }: Still, ui: Styled): FigureAnswer['quoted'] {
  const { phrases } = caption;
  const sentences = phrases
    ? [...phrases.clauses, ...phrases.asides].map((clause) =>
        captionText(ui, resultCaption({ ...phrases, clauses: [clause], asides: [] })),
      )
    : [captionText(ui, caption)];
  const others = sentences.filter((one) => !answer.includes(one));
  if (others.length === sentences.length) return undefined;
  return { mark, text: others.join(' ') || labelOf(ui, 'This is the moment that the answer describes.') };
}

/** The lines that `answers` names. `all` are those of the end, and empty if the run has no analysis. */
function chosenLines(
  { session, scene, stills }: AnswerRequest,
  all: readonly AnalysisLine[],
  moment: AnalysedMoment,
  ui: Styled,
): AnalysisLine[] {
  if (!scene.answers?.length || all.length === 0) return [];
  if (!scene.isBrief) {
    const lines = scene.isPointed ? linesOf(analysisAt(session, moment), ui) : all;
    return lines.filter(({ id }) => scene.answers?.includes(id));
  }
  const chosen = inOrder(briefLinesAt(session, moment, ui), scene.answers);
  // A story has no list of moves, which would say this beside the move.
  const lastLine = chosen.at(-1);
  const caveat = stills.length > 0 ? caveatUntil(session.scenario(), moment.atUs, ui) : '';
  if (lastLine && caveat) chosen.splice(-1, 1, { ...lastLine, note: `${lastLine.note} ${caveat}`.trim() });
  return chosen;
}

function* ruleOf(
  { session, scene, errors }: AnswerRequest,
  panel: Still | undefined,
  answeredUs: number,
  ui: Styled,
): Sliced<ShownRule | null> {
  const atUs = panel?.frame.atUs ?? answeredUs;
  yield* simulate(session, atUs);
  if (scene.ruleEvent !== null) {
    const pointer = RULE_POINTER.read(scene.ruleEvent);
    if (pointer === undefined)
      errors.add(new FieldError(FIELDS.common.ruleEvent, `Expected ${RULE_POINTER.expected}.`).message);
    return shownRule(pointer && ruleOfPointer(session, pointer), ui);
  }
  const found = panel
    ? ruleOfCaption(session, sentenceOfPanel(panel), { afterUs: panel.previous?.atUs ?? -1, atUs }, ui)
    : toldAt(session, atUs, { ui })?.rule;
  return shownRule(found?.fact, ui);
}
