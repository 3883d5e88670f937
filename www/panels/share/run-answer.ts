// The question and the answer of a run that is shared from the stage.

import { memo } from '../../diagrams/memo.ts';
import type { LineId } from '../../explain/analysis/line.ts';
import { QUESTION } from '../../scene/formats.ts';
import type { StatedScene } from '../../scene/scene.ts';
import { briefLinesAt } from '../../state/figure/brief-answer.ts';
import type { PageProps } from '../card.ts';
import type { AnswerOffer, AnswerOptions } from './answer-options.ts';
import { likelyAnswers, offeredLines } from './likely-answer.ts';

const knownChanges = memo<LineId[]>();

/** The stage has its own analysis, so a link repeats lines of it only below a question. `storyUs` is when the sender began. */
export function answerOptionsOf(
  chosen: Partial<AnswerOptions>,
  { state: { scene }, viewModel }: PageProps,
  storyUs: number,
): AnswerOptions {
  const { question = scene.asked ?? '', comment = scene.comment ?? '', isChinese = false } = chosen;
  const typed = { question, comment, deciding: null, isChinese };
  if (question.trim() === '') return { ...typed, answers: [], comment: '' };
  const { text, frame } = viewModel;
  const changed = () =>
    viewModel.query((session) =>
      knownChanges(session, [text, frame.seq, storyUs], () =>
        likelyAnswers(session, { atUs: Math.min(storyUs, frame.atUs) }, frame),
      ),
    );
  return { ...typed, answers: chosen.answers ?? scene.answers ?? changed() };
}

export function answerOfferOf({ question }: AnswerOptions, { viewModel }: PageProps): AnswerOffer {
  const { frame, ui, query } = viewModel;
  const lines = question.trim() === '' ? [] : query((session) => briefLinesAt(session, frame, ui));
  return { lines: offeredLines(lines), inChinese: 'In Chinese (中文), with playback controls only' };
}

/** The narrator speaks only English, so a Chinese figure leaves the telling to its moves and its analysis. */
export function answerFields(
  { question, answers, comment, isChinese }: AnswerOptions,
  atUs: number,
): StatedScene {
  const hasLines = answers.length > 0;
  return {
    asked: QUESTION.read(question) || null,
    answers: hasLines ? answers : null,
    answeredUs: hasLines ? atUs : null,
    ...(hasLines && { isBrief: true }),
    comment: QUESTION.read(comment) || null,
    ...(isChinese && { lang: 'zh', narration: 'none' }),
  };
}
