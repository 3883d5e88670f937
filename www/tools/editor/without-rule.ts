// "What if nobody checked this?" in the editor: it forks the text, or else writes an `off` line.

import { lineBeforeCommand } from '../../app/text-editor/line-edits.ts';
import { labelOf } from '../../run/scenario/rules.ts';
import { TIME } from '../../stage/scene/formats.ts';
import type { ViewModel } from '../../stage/state/view-model.ts';
import type { LiveText } from './live-text.ts';
import { isPlayed, type Reading } from './reading.ts';
import { withRuleCases } from './rule-cases.ts';

export function skipRule(live: LiveText, rule: string, atUs: number, notify: (text: string) => void): void {
  const { pane, current } = live;
  if (!current) return;
  live.untilEdited(withRuleCases(current, rule), (cases) => {
    if (live.current?.text !== current.text) return;
    if (cases === 'unchanged')
      return notify(`This story ends the same without “${labelOf(rule)}”, wherever the rule is turned off.`);
    if (cases === 'unfit') pane.insertAt(...offLine(current, rule, atUs));
    else {
      pane.replace(cases.text, cases.line);
      void live.showAllCases();
    }
    if (matchMedia('(hover: hover)').matches) pane.focus();
  });
}

/** When the check is made. `replayUs` tells a message's checks from those of the request that it answers. */
export function checkedAtUs(
  { inspection, frame }: Pick<ViewModel, 'inspection' | 'frame'>,
  replayUs: number | null,
): number {
  if (inspection?.type === 'entry') return inspection.facts?.committedUs ?? frame.atUs;
  if (inspection?.type !== 'message') return frame.atUs;
  const { message, request } = inspection;
  return (request?.replayUs === replayUs ? request : message).atUs ?? frame.atUs;
}

/** The insertion that turns a rule off: above the step that is under way at a time, or else as a timed command. */
export function offLine(
  { text, scenario, statements }: Reading,
  rule: string,
  atUs: number,
): [offset: number, text: string] {
  const index = scenario.steps.findLastIndex((step) => isPlayed(step) && step.result.fromUs <= atUs);
  const statement = statements.find(({ step }) => step === index);
  if (statement) {
    const before = text.slice(text.lastIndexOf('\n', statement.from) + 1, statement.from);
    return before.trim() === ''
      ? [statement.from - before.length, `${before}off ${rule}\n`]
      : [statement.from, `off ${rule}; `];
  }
  const line = `@${TIME.write(atUs)} off ${rule}`;
  const above = text.split('\n', lineBeforeCommand(text, 0, atUs));
  return above.length > 0 ? [above.join('\n').length, `\n${line}`] : [0, `${line}\n`];
}
