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
const ALL_GROUPS: readonly CatalogGroup[] = order
  .trim()
  .split(/^# /m)
  .slice(1)
  .map((group) => {
    const [question = '', ...lines] = group.trim().split('\n');
    return { question, scenarios: entriesOf(lines) };
  });

/** Unlisted scenarios have been replaced, and remain so that their links keep working. */
export const SCENARIO_GROUPS = ALL_GROUPS.filter(({ question }) => question !== 'Unlisted');

export const SCENARIOS: readonly CatalogEntry[] = ALL_GROUPS.flatMap(({ scenarios }) => scenarios);
