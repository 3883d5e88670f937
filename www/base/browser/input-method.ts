// For every handler of `keydown` that can get keys from a text field.

/** The `keyCode` of a key that an input method has processed. */
const PROCESSED = 229;

/**
 * Whether the key chooses, confirms or cancels a word of an input method, as for Chinese. Safari ends the composition before the last
 * `keydown`, so there only the `keyCode` tells.
 */
export const belongsToInputMethod = ({ isComposing, keyCode }: KeyboardEvent): boolean =>
  isComposing || keyCode === PROCESSED;
