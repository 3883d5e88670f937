// The question and the answer of a run that is shared as the stage.

import { t } from '../../base/translations/t.ts';
import { memo } from '../../diagrams/memo.ts';
import type { FoundRule } from '../../diagrams/trace-queries/rule-at.ts';
import type { AnalysisLine } from '../../run/explain/analysis/line.ts';
import { withAside } from '../../run/explain/caption.ts';
import { withOtherMode } from '../../run/explain/five-reads.ts';
import { QUESTION } from '../../stage/scene/formats.ts';
import type { StatedScene } from '../../stage/scene/scene.ts';
import { languageOf } from '../../stage/state/language.ts';
import { audienceOf, type ExplainedMoment, RULE_POINTER, toldAt } from '../../stage/state/moment-rule.ts';
import { chooseSentence, sentenceOf } from '../../stage/state/sentence.ts';
import { stagePanelOf } from '../../stage/state/state.ts';
import { STOPS } from '../../stage/state/stops/load.ts';
import { briefLinesAt } from '../figures/state/brief-answer.ts';
import { fiveReadsIn } from '../reads/shown-reads.ts';
import { panelSentence } from '../reads/trials.ts';
import { type AnswerOffer, type AnswerOptions, looksChinese, ownWords } from './answer-options.ts';
import type { ShareTab } from './form.ts';
import { withoutEnd } from './recap.ts';
import type { ShareProps } from './state.ts';

export const NO_TEXTS: AnswerOptions = {
  question: '',
  comment: null,
  answers: [],
  deciding: null,
  isChinese: false,
};

const knownLines = memo<AnalysisLine[]>();

/** A link that is passed on keeps what it came with. */
export function answerOptionsOf(chosen: Partial<AnswerOptions>, { state }: ShareProps): AnswerOptions {
  const { scene } = state;
  const { question = scene.asked ?? '', comment = scene.comment, answers = scene.answers ?? [] } = chosen;
  return {
    question,
    comment,
    answers,
    deciding: null,
    isChinese: chosen.isChinese ?? (languageOf(state) !== null || looksChinese(question)),
  };
}

/** Whether the sender has added anything to the moment. */
export const hasAnswer = (options: AnswerOptions): boolean =>
  options.question.trim() !== '' || ownWords(options) !== null || options.answers.length > 0;

export const stageSentence = ({ viewModel }: ShareProps): string => withAside(sentenceOf(viewModel));

/** While *Compare reads* is open, the stage tells what the reads show. A story and a figure tell the run instead. */
function sentenceOfReads({ viewModel, state }: ShareProps): string {
  const played = fiveReadsIn(state)?.played?.way;
  const said = panelSentence(state) ?? chooseSentence(viewModel);
  return withAside(sentenceOf(viewModel, played ? withOtherMode(said, played) : said));
}

const knownMoments = memo<ExplainedMoment | null>();

/** The rule behind the stage's sentence. */
export function stageRule({ viewModel, state }: ShareProps): FoundRule | null {
  const { frame, text, query } = viewModel;
  const audience = audienceOf(viewModel, state);
  const key = [text, frame.seq, frame.atUs, audience.dismissed, STOPS.request()];
  return (
    query((session) => knownMoments(session, key, () => toldAt(session, frame.atUs, audience)))?.rule ?? null
  );
}

/** What an embed says at a time. It has no built-in scenario's narration, and no prompt for a first move. */
function embeddedSentence({ viewModel }: ShareProps, atUs: number): string {
  const { frame, text, ui, forkable, query } = viewModel;
  function told(): ExplainedMoment | null {
    const session = forkable.reopen(frame.atUs > (frame.scenarioEndUs ?? Infinity) ? withoutEnd(text) : text);
    try {
      session.seek(atUs);
      return toldAt(session, atUs, { ui: { ...ui, translations: undefined } });
    } finally {
      session.free();
    }
  }
  return (
    query((session) => knownMoments(session, [text, 'embed', atUs, STOPS.request()], told))?.sentence ?? ''
  );
}

interface OptionsOfTab extends AnswerOptions {
  readonly tab: ShareTab;
  /** Whether an embed is the stage with its controls, and not a figure. */
  readonly explores?: boolean;
  /** The time of another moment than the playhead's, which the sender has chosen among the panels of the story. */
  readonly pointedUs?: number | undefined;
}

/** A link leads to the Chinese stage. An image or an embed is a figure, whose narrator speaks only English. */
export const isChineseFigure = ({ isChinese, tab }: OptionsOfTab): boolean => isChinese && tab !== 'link';

export function answerOfferOf(options: OptionsOfTab, props: ShareProps): AnswerOffer {
  const { frame, ui, text, query } = props.viewModel;
  const isSendersLanguage = options.isChinese === (languageOf(props.state) !== null);
  const isStage =
    options.tab === 'link' || (options.tab === 'embed' && options.explores && !options.isChinese);
  let sentence = '';
  if (isStage && isSendersLanguage && stagePanelOf(props.state) === 'reads')
    sentence = sentenceOfReads(props);
  else if (options.tab === 'embed' && !options.isChinese)
    sentence = embeddedSentence(props, options.pointedUs ?? frame.atUs);
  else if (isSendersLanguage && !isChineseFigure(options)) sentence = stageSentence(props);
  return {
    sentence,
    lines: () =>
      query((session) =>
        knownLines(session, [text, frame.seq, frame.atUs], () => briefLinesAt(session, frame, ui)),
      ),
    captions: [],
    inChinese: t('In Chinese (中文)'),
  };
}

/** `namesRule` adds the rule of the moment even without a question. A Chinese figure leaves the telling to its moves and its analysis. */
export function answerFields(options: OptionsOfTab, props: ShareProps, namesRule: boolean): StatedScene {
  const { question, answers, isChinese, tab } = options;
  const { state } = props;
  const hasLines = answers.length > 0;
  const isAnswered = hasAnswer(options);
  // The reads of *Compare reads* happen in copies of the run, so the run's own rule is not what the sender points at.
  const rule = (isAnswered || namesRule) && stagePanelOf(state) !== 'reads' ? stageRule(props) : null;
  return {
    asked: QUESTION.read(question) || null,
    answers: hasLines ? answers : null,
    answeredUs: isAnswered || rule ? state.scene.atUs : null,
    ...(isAnswered && { isBrief: true }),
    ...(rule && { isPointed: true }),
    // An image shows the sender's own sentence, which can be that of a built-in scenario.
    ...(rule?.pointer && tab === 'image' && { ruleEvent: RULE_POINTER.write(rule.pointer) }),
    comment: ownWords(options),
    ...(isChinese && { lang: 'zh' }),
    ...(isChineseFigure(options) && { narration: 'none' }),
  };
}
