// The question and the answer above a shared stage. They are about one moment, and go when the run changes (stage/state/update-scene.ts).

import { html, nothing, type TemplateResult } from 'lit-html';
import { t, tParts } from '../../base/translations/t.ts';
import { memo } from '../../diagrams/memo.ts';
import findings from '../../diagrams/style/findings.css?inline';
import { dirOf } from '../../diagrams/text-direction.ts';
import type { AnalysisLine } from '../../run/explain/analysis/line.ts';
import { duration } from '../../run/explain/format.ts';
import type { PageProps } from '../../stage/panels/card.ts';
import { icons } from '../../stage/panels/icons.ts';
import type { GridPlan } from '../../stage/panels/stage/grid-plan.ts';
import { NO_ANSWER } from '../../stage/scene/scene.ts';
import { analysisAt, linesOf } from '../../stage/state/analysis-reader.ts';
import { audienceOf, type ExplainedMoment, toldAt } from '../../stage/state/moment-rule.ts';
import { isLow } from '../../stage/state/page-shape.ts';
import { STOPS } from '../../stage/state/stops/load.ts';
import { answerSheet } from '../../stage/style/sheets.ts';
import { answerLines, sendersComment } from '../figures/pictures/analysis/lines.ts';
import { ruleHtml, shownRule } from '../figures/pictures/analysis/rule.ts';
import { briefLinesAt, inOrder } from '../figures/state/brief-answer.ts';
import style from './shared-answer.css?inline';

answerSheet.replaceSync(findings + style);

const knownLines = memo<AnalysisLine[]>();
const knownMoments = memo<ExplainedMoment | null>();

/** The question may be about the open `detail`, so the sender's own words stay. The page's additions give it their room. */
export function stageAnswer(
  { viewModel, state, dispatch }: PageProps,
  detail: GridPlan['detail'],
): TemplateResult | typeof nothing {
  if (detail === 'more') return nothing; // the reader is choosing a move
  const { frame, text, ui } = viewModel;
  const { asked, answers, answeredUs, isBrief, isPointed, comment } = state.scene;
  const atUs = answeredUs ?? viewModel.scenario.endUs;
  let lines: AnalysisLine[] = [];
  // After a reload at an earlier time, the run has not been simulated that far.
  const isKnown = atUs <= Math.max(frame.endUs, viewModel.reachedUs);
  if (isKnown && answers?.length && detail !== 'card')
    lines = viewModel.query((session) =>
      knownLines(session, [text, atUs, answers, isBrief], () =>
        isBrief
          ? inOrder(briefLinesAt(session, { atUs }, ui), answers)
          : linesOf(analysisAt(session, { atUs }), ui).filter(({ id }) => answers?.includes(id)),
      ),
    );
  let moment: ExplainedMoment | null = null;
  if (isKnown && isPointed && detail === null && STOPS.request())
    moment = viewModel.query((session) =>
      knownMoments(session, [text, atUs, ui.translations], () =>
        toldAt(session, atUs, audienceOf(viewModel, state)),
      ),
    );
  const rule = shownRule(moment?.rule?.fact, ui);
  const hasQuestion = Boolean(asked || comment || (answers?.length && detail !== 'card'));
  if (!hasQuestion && rule === null) return nothing;
  const time = html`<button type="button" class="link" title=${t('Go to this moment')}
    @click=${() => dispatch({ type: 'scrubbed', atUs })}>${duration(atUs)}</button>`;
  let about: unknown = t('A question from the sender of this link');
  if (!hasQuestion) about = tParts('This link was shared at #.', time);
  else if (answers?.length || answeredUs !== null)
    about = tParts('The answer is about the cluster at #.', time);
  // On a phone, the question pushes the stage's own sentence off the first screen.
  const repeatsSentence = hasQuestion && moment !== null && state.layout === 'narrow' && !isLow(state.page);
  return html`<section class="shared-answer ${hasQuestion ? '' : 'only-rule'}" aria-label=${hasQuestion ? t('Shared question') : t('Shared moment')}>
    <div class="shared-question">${asked ? html`<h2 dir=${dirOf(asked)}>${asked}</h2>` : nothing}
      ${detail === null ? html`<small>${about}</small>` : nothing}</div>
    ${repeatsSentence ? html`<p class="finding-sentence">${moment?.sentence}</p>` : nothing}
    ${lines.length > 0 ? answerLines(lines, () => lines.length === 1 && !isBrief) : nothing}
    ${sendersComment(state.scene, ui)}${ruleHtml(rule, ui, state.home && './')}
    <button type="button" class="tool small" aria-label=${hasQuestion ? t('Close the question') : t('Close the rule')} @click=${() => dispatch({ type: 'sceneChanged', changes: NO_ANSWER })}>${icons.close}</button>
  </section>`;
}
