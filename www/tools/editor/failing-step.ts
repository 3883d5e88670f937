// A step that a click adds may fail, as a lost election does. That is part of the story, so it must not stop the run.

import { withCase } from '../../base/engine/cases.ts';
import { isRefusal, parseScenario } from '../../base/engine/engine.ts';
import { outlineOf } from '../../base/engine/outline.ts';
import { prepareInSlices } from '../../base/engine/prepare.ts';

export const withLine = (text: string, after: number, line: string): string =>
  text.split('\n').toSpliced(after, 0, line).join('\n');

/** The step as it must be written after this line: with `try` if the run would stop at it. */
export async function withTryIfFailing(text: string, after: number, step: string): Promise<string> {
  const fails = await stopsAt(withLine(text, after, step), after + 1);
  return fails ? `try ${step}` : step;
}

async function stopsAt(text: string, line: number): Promise<boolean> {
  const statement = outlineOf(text).statements.find((one) => one.line === line);
  if (!statement || statement.step === null) return false;
  await prepareInSlices(text);
  try {
    const run = statement.case === null ? text : withCase(text, statement.case);
    return parseScenario(run).steps[statement.step]?.result?.stopsRun ?? false;
  } catch (thrown) {
    if (!isRefusal(thrown)) throw thrown;
    return false; // the editor shows the error once the line is written
  }
}
