// What the element needs to read and write the `#|` lines of a text. The opening has none.

export { figureLinkOf, figureTextOf, serverNamesIn } from '../stage/scene/figure-link.ts';
export { lineErrorsText, readFigureText, textFields } from '../stage/scene/figure-text.ts';
export { changeField, isLiveField } from './live-fields.ts';
