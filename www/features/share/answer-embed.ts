// The fields that turn an answer's story into a guest in somebody else's post. It needs no engine.

import { readFigureText } from '../../stage/scene/figure-text.ts';

export interface EmbedChoices {
  /** All panels, instead of one frame with *Back* and *Next*. */
  readonly isStrip: boolean;
  readonly hasHeading: boolean;
}

export interface EmbeddedAnswer {
  readonly title: string;
  /** With `story: true`. */
  readonly text: string;
  /** The number of the panel that decides the question. */
  readonly deciding: number;
  /** The footnotes without which its picture would mislead. */
  readonly notes: string;
}

/** `null` removes a field of the story. */
export function guestFields(
  { title, text, deciding, notes }: EmbeddedAnswer,
  { isStrip = false, hasHeading = false }: Partial<EmbedChoices>,
): Map<string, string | null> {
  const fields = new Map<string, string | null>();
  if (isStrip) {
    const hidden = readFigureText(text).fields.get('hide') ?? '';
    if (!hasHeading) fields.set('hide', `${hidden} heading footnotes`.trim());
    return fields;
  }
  fields.set('story', null).set('source', null).set('controls', 'steps').set('deciding', String(deciding));
  if (hasHeading) fields.set('asked', title);
  if (notes) fields.set('caption', notes);
  return fields;
}
