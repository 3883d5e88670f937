// The names and titles of the built-in scenarios, grouped by the question that they answer.

import order from '../../scenarios/order?raw';

export interface CatalogEntry {
  /** The path of its file in `scenarios/`, without the extension. */
  readonly name: string;
  readonly title: string;
}

export interface CatalogGroup {
  readonly question: string;
  readonly scenarios: readonly CatalogEntry[];
}

/** Reads lines with a name and a title. */
const entriesOf = (lines: readonly string[]): readonly CatalogEntry[] =>
  lines.map((line) => {
    const [name = ''] = line.split(' ', 1);
    return { name, title: line.slice(name.length).trim() };
  });

/** All built-in scenarios, in the recommended order. In the file, a line with a question starts with `#`, and its scenarios follow. */
export const SCENARIO_GROUPS: readonly CatalogGroup[] = order
  .trim()
  .split(/^# /m)
  .slice(1)
  .map((group) => {
    const [question = '', ...lines] = group.trim().split('\n');
    return { question, scenarios: entriesOf(lines) };
  });

export const SCENARIOS: readonly CatalogEntry[] = SCENARIO_GROUPS.flatMap(({ scenarios }) => scenarios);
