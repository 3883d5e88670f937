// Reads what a story says about each of its panels, and writes the sender's question and answer into its text.

import { openSession } from '../../base/engine/engine.ts';
import { startUsOf } from '../../base/engine/scenario.ts';
import { finish } from '../../base/engine/sliced.ts';
import { captionText } from '../../diagrams/appearance.ts';
import { memo } from '../../diagrams/memo.ts';
import type { AnalysisLine } from '../../run/explain/analysis/line.ts';
import { withFields } from '../../stage/scene/edit-figure-text.ts';
import { figureSceneOf } from '../../stage/scene/figure-link.ts';
import { QUESTION } from '../../stage/scene/formats.ts';
import { withDefaults } from '../../stage/scene/scene.ts';
import { briefLinesAt } from '../figures/state/brief-answer.ts';
import { sentenceOfPanel, stillsOf, storyboardStops } from '../figures/state/storyboard.ts';
import { styleOf } from '../what-if/continuation.ts';
import { type AnswerOptions, ownWords } from './answer-options.ts';

export interface OfferedPanel {
  readonly caption: string;
  /** The answer, if the story leads with this panel. */
  readonly sentence: string;
  lines(): readonly AnalysisLine[];
}

const knownLines = memo<AnalysisLine[]>();

/** A story with cases offers none, because their numbers repeat. */
export function offeredPanels(text: string): OfferedPanel[] {
  const scene = withDefaults(figureSceneOf(text));
  const session = openSession(text);
  try {
    const scenario = session.scenario();
    if (scenario.cases || scene.cases) return [];
    const ui = styleOf(scenario, scene);
    const range = scene.clip ?? { fromUs: startUsOf(scenario), toUs: scenario.endUs };
    const stills = finish(stillsOf(storyboardStops(session, null, range, scene.stops), scene));
    function linesAt(atUs: number): AnalysisLine[] {
      const reopened = openSession(text);
      try {
        return briefLinesAt(reopened, { atUs }, ui);
      } finally {
        reopened.free();
      }
    }
    return stills.map((still) => ({
      caption: captionText(ui, still.caption),
      sentence: captionText(ui, sentenceOfPanel(still)),
      lines: () => knownLines(still.frame, [], () => linesAt(still.frame.atUs)),
    }));
  } finally {
    session.free();
  }
}

/** A story that is passed on keeps the question and the answer that it came with. */
export function statedAnswer(text: string): Omit<AnswerOptions, 'isChinese'> {
  const { asked, answers, comment, deciding } = withDefaults(figureSceneOf(text));
  return { question: asked ?? '', answers: answers ?? [], comment, deciding };
}

export function withAnswer(text: string, options: AnswerOptions): string {
  const { question, answers, deciding } = options;
  const hasLines = answers.length > 0;
  const stated = figureSceneOf(text);
  return withFields(
    text,
    new Map([
      ['asked', QUESTION.read(question) || null],
      ['deciding', deciding === null ? null : String(deciding)],
      ['pointed', deciding === null ? null : ''],
      ['rule', deciding === stated.deciding ? (stated.ruleEvent ?? null) : null], // it is about one panel
      ['comment', ownWords(options)],
      ['answers', hasLines ? answers.join(' ') : null],
      ['brief', hasLines ? '' : null],
    ]),
  );
}
