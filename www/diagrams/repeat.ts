// The directive `repeat` of lit-html, without its leak. Version 3.3.3 leaves the end marker of each removed item in the DOM
// (https://github.com/lit/lit/issues/5298), so a picture that plays would collect comment nodes without bound.

import type { ChildPart } from 'lit-html';
import { directive, type PartInfo } from 'lit-html/directive.js';
import { getCommittedValue, getDirectiveClass } from 'lit-html/directive-helpers.js';
import {
  type ItemTemplate,
  type KeyFn,
  repeat as leakingRepeat,
  type RepeatDirective,
  // biome-ignore lint/style/noRestrictedImports: this file wraps the directive
} from 'lit-html/directives/repeat.js';

// lit-html exports the class only as a type.
const LeakingRepeat = getDirectiveClass(leakingRepeat([], String)) as new (info: PartInfo) => RepeatDirective;

class Repeat extends LeakingRepeat {
  override update<Item>(
    part: ChildPart,
    values: [Iterable<Item>, KeyFn<Item> | ItemTemplate<Item>, ItemTemplate<Item>],
  ) {
    const committed = getCommittedValue(part);
    // The update overwrites entries of this array.
    const items: ChildPart[] = Array.isArray(committed) ? [...committed] : [];
    const result = super.update(part, values);
    for (const { startNode, endNode } of items)
      if (!startNode?.parentNode) endNode?.parentNode?.removeChild(endNode);
    return result;
  }
}

export const repeat = directive(Repeat) as typeof leakingRepeat;
