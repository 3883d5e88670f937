// Converts between a figure's text and its link. The usual link has no comments, so it carries the `#|` lines as fields.

import { editScenario, parseScenario } from '../../base/engine/engine.ts';
import { outlineOf } from '../../base/engine/outline.ts';
import { likelyNames, type ServerNames } from '../../run/scenario/server-names.ts';
import { asFigureText, withFields } from './edit-figure-text.ts';
import { FIELDS } from './fields.ts';
import { readFigureText } from './figure-text.ts';
import { readScene, type SceneText, type StatedScene, withEndOf } from './scene.ts';
import type { SceneLink } from './url.ts';

const {
  pictures,
  controls,
  theme,
  caption,
  alt,
  source,
  asked,
  answers,
  answeredUs,
  isBrief,
  deciding,
  isPointed,
  ruleEvent,
  comment,
  atUs,
  playing,
  speed,
  window: zoom,
  logFrom,
  selection,
} = FIELDS.common;

/** The fields that belong in a figure's text. Others, such as an open dialog, describe somebody's screen. */
const TEXT_FIELDS = [
  pictures,
  ...Object.values(FIELDS.figure),
  FIELDS.play.read,
  ...Object.values(FIELDS.puzzle),
  ...[atUs, playing, speed, controls, theme, caption, alt, source, zoom, logFrom, selection],
  ...[asked, answers, answeredUs, isBrief, deciding, isPointed, ruleEvent, comment],
];

/** The text of a figure whose fields come from a link or from attributes. Invalid fields are left out. */
export function figureTextOf(scenario: string, fields: SceneText): string {
  const valid = new Map<string, string>();
  const names = likelyNames(scenario);
  for (const { name, format } of TEXT_FIELDS) {
    const value = fields.get(name);
    if (value !== undefined && format.read(value, names) !== undefined) valid.set(name, value);
  }
  return asFigureText(scenario, valid);
}

export function serverNamesIn(text: string): ServerNames {
  return likelyNames(text).length === 0 ? [] : outlineOf(text).names; // most texts need not be parsed
}

/** What the `#|` lines of a text state. Like an element, a figure plays only if it says so. */
export function figureSceneOf(text: string): StatedScene {
  const { stated } = readScene(
    new Map([...readFigureText(text).fields, ['figure', '']]),
    serverNamesIn(text),
  );
  return withEndOf({ playing: false, ...stated }, () => parseScenario(text).endUs);
}

export function figureLinkOf(text: string, history?: StatedScene['history']): SceneLink {
  // With long attributes, the whole text can exceed the engine's limit for a scenario.
  const names = [...readFigureText(text).fields.keys()];
  const scenario = withFields(text, new Map(names.map((name) => [name, null])));
  return {
    run: { text: editScenario(scenario, {}) },
    scene: { ...figureSceneOf(text), ...(history && { history }) },
  };
}
