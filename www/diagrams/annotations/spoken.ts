// The author's notes for screen readers.

import type { Annotation, AnnotationTarget } from '../../run/scenario/annotations.ts';
import { labelOf, nameOf, type Styled, withNames } from '../appearance.ts';

/** Empty for a note without a target. */
export function targetText(target: AnnotationTarget, ui: Styled): string {
  switch (target.kind) {
    case 'instant':
      return '';
    case 'endpoint':
      return nameOf(ui, target.name);
    case 'link':
      return `${nameOf(ui, target.from)} → ${nameOf(ui, target.to)}`;
    case 'entries': {
      const { server, first, last } = target;
      const entries =
        first === last ? labelOf(ui, 'entry #', first) : labelOf(ui, 'entries #–#', first, last);
      return server === null ? entries : `${nameOf(ui, server)}, ${entries}`;
    }
  }
}

export function spokenAnnotation({ text, target }: Annotation, ui: Styled): string {
  if (target.kind === 'instant') return labelOf(ui, 'Note: #', withNames(ui, text));
  return labelOf(ui, 'Note on #: #', targetText(target, ui), withNames(ui, text));
}
