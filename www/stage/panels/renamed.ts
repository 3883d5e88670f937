// Puts the author's names into a panel. Its code says S1 throughout, as the engine and all commands do.

import { isTemplateResult } from 'lit-html/directive-helpers.js';
import { type Styled, withNames } from '../../diagrams/appearance.ts';

/** The markup before a value that is an attribute for the code, not for the reader. */
const BEFORE_DATA = /\s(?!title=|aria-label=)[\w.-]+=(?:"[^"]*)?$/;

/** The same template with these names in its texts. It cannot look into a directive such as `guard`, whose content needs its own call. */
export function renamed<Part>(part: Part, ui: Styled): Part {
  if (!ui.names && !ui.appearance) return part;
  if (typeof part === 'string') return withNames(ui, part) as Part;
  if (Array.isArray(part)) return part.map((one) => renamed(one, ui)) as Part;
  if (!isTemplateResult(part) || !('strings' in part)) return part;
  const values = part.values.map((value, i) =>
    BEFORE_DATA.test(part.strings[i] ?? '') ? value : renamed(value, ui),
  );
  return { ...part, values };
}

/** Only the names of `servers A B C`. They never look like S1, so a part may be renamed twice. */
export const withServerNames = <Part>(part: Part, { names }: Styled): Part => renamed(part, { names });
