// The captions whose expectations fail: their mark in the text, the notice before they are shared, and their repair.

import { html, nothing, type TemplateResult } from 'lit-html';
import { replaced } from '../../app/text-editor/line-edits.ts';
import type { LineResult } from '../../app/text-editor/line-results.ts';
import { scenariosOf } from '../../base/engine/cases.ts';
import { outlineOf, playedStatements } from '../../base/engine/outline.ts';
import type { Statement } from '../../generated/engine.ts';
import { isFalseCaption } from '../../run/explain/say-lines.ts';
import type { Reading } from './reading.ts';

/** The false captions of all cases and their failed expectations, in the order of the text. */
function falseStatements(text: string): Statement[] {
  const outline = outlineOf(text);
  const found = new Set<Statement>();
  for (const scenario of scenariosOf(text)) {
    let falseUs: number | undefined;
    for (const statement of playedStatements(outline, scenario)) {
      const step = scenario.steps[statement.step ?? -1];
      if (!step?.result) continue;
      if (isFalseCaption(step)) falseUs = step.result.toUs;
      // An expectation takes no time, so it has that of the caption which it checks.
      if (isFalseCaption(step) || (step.result.failed && step.result.toUs === falseUs)) found.add(statement);
    }
  }
  return outline.statements.filter((statement) => found.has(statement));
}

/** Writes a bare `say` for each false caption, and removes its failed expectations. */
export function withResultsAsCaptions(text: string): string {
  for (const statement of falseStatements(text).reverse())
    text = replaced(text, statement, statement.keyword === 'say' ? 'say' : '');
  return text;
}

export function falseCaptionResults({ text, lines }: Reading): [line: number, LineResult][] {
  const label = 'To show the results in place of all false captions, write';
  const choices = [
    {
      label: 'say',
      name: 'Replace all false captions with the results',
      edited: () => withResultsAsCaptions(text),
    },
  ];
  const captions = lines.filter(({ step }) => step && isFalseCaption(step));
  return captions.map(({ line }, i) => [
    line,
    {
      text: 'readers see “This does not hold here”',
      look: 'warning',
      offer: { label, choices, needsCursor: i > 0 },
    },
  ]);
}

export function falseCaptionNotice(
  text: string,
  replace: (text: string) => void,
): TemplateResult | typeof nothing {
  const { length } = falseStatements(text).filter(({ keyword }) => keyword === 'say');
  if (length === 0) return nothing;
  const [captions, them] = length === 1 ? ['One caption does', 'it'] : [`${length} captions do`, 'them'];
  return html`<b>${captions} not hold, and readers will see ${them} marked.</b>
    <button type="button" class="link" @click=${() => replace(withResultsAsCaptions(text))}>Replace ${them} with the results</button>`;
}
