// Finds the valid fields that have no effect in their figure, or probably not the intended one.

import { hasCommand, hasSteps, serverNames } from '../../../base/engine/scenario.ts';
import { isChinese } from '../../../base/translations/language.ts';
import { PICTURE_NAMES, timeOf, traitsOf } from '../../../diagrams/show.ts';
import type { Scenario } from '../../../generated/engine.ts';
import { duration, serverName } from '../../../run/explain/format.ts';
import { isAnswer } from '../../../run/scenario/answer-list.ts';
import { FIELDS } from '../../../stage/scene/fields.ts';
import { AT_END } from '../../../stage/scene/formats.ts';
import {
  ALL_FIELDS,
  hasPuzzle,
  isFigure,
  readScene,
  type Scene,
  type SceneText,
  withDefaults,
} from '../../../stage/scene/scene.ts';
import { hasPlayButton, hasStopButtons, isTimeless, statedPictures } from './outline.ts';

type FieldMessage = readonly [name: string, message: string];

/** These open parts of the playground that a figure does not have. */
const PLAYGROUND_ONLY = ['since', 'messages', 'dialog', 'panel', 'question'];
const PUZZLE_ONLY = ['task', 'allow', 'clue', 'solve', 'point', 'impossible'];
/** The other fields of figures also apply to the playground's views. */
const FIGURE_ONLY = [
  'buttons',
  'slider',
  'rerun',
  'replay',
  'cases',
  'storyboard',
  'story',
  'stops',
  'server-click',
  'readouts',
  'chart',
];

/** A message for each such field, by its name. It can also have messages for fields that are not set. */
export function ineffectiveFields(fields: SceneText, scenario: Scenario): Map<string, string> {
  const scene = withDefaults(readScene(fields, scenario.names).stated);
  return new Map([
    ...doubtfulTexts(scene, fields, scenario),
    ...missingParticipants(scene, scenario),
    ...doubtfulMoment(scene, fields, scenario),
    ...(isFigure(scene) ? unusedByPictures(scene, scenario) : []),
    ...unhidden(scene, scenario),
    ...ofOtherModes(scene),
  ]);
}

const noEffect = (names: readonly string[], when: string): FieldMessage[] =>
  names.map((name) => [name, `“${name}” has no effect ${when}.`]);

const hasEnd = (scenario: Scenario): boolean => hasCommand(scenario, ({ type }) => type === 'end');

function* ofOtherModes(scene: Scene): Iterable<FieldMessage> {
  for (const mode of ['lesson', 'logs'] as const) {
    const names = Object.values(FIELDS[mode]).map(({ name }) => name);
    if (scene.mode.type !== mode)
      yield* noEffect(
        names.filter((name) => name !== mode),
        `without “${mode}”`,
      );
  }
  if (!hasPuzzle(scene)) yield* noEffect(PUZZLE_ONLY, 'without “goal”');
  for (const { name, only } of ALL_FIELDS)
    if (only === 'workbench' && scene.view === 'stage') yield* noEffect([name], 'outside the workbench');
  if (isFigure(scene)) yield* noEffect(PLAYGROUND_ONLY, 'in a figure');
  else yield* noEffect(FIGURE_ONLY, 'here, because another field shows the playground instead of a figure');
  if (scene.view !== 'stage')
    yield* noEffect(['show', 'narration', 'follow', 'modes'], `in the view “${scene.view}”`);
  for (const { name } of Object.values(FIELDS.history))
    yield [name, `“${name}” is meant for the links that Share writes, not for a figure’s text.`];
}

/** Whether the stops matter in a figure with steps. */
export const usesStops = (scene: Scene): boolean =>
  hasStopButtons(scene, true) || scene.storyboard || scene.story || scene.cases !== null;

function* unusedByPictures(scene: Scene, scenario: Scenario): Iterable<FieldMessage> {
  const pictures = statedPictures(scene);
  for (const picture of PICTURE_NAMES) {
    const { field } = traitsOf(picture);
    if (field && !pictures.includes(picture)) yield* noEffect([field], `without the picture “${picture}”`);
  }
  if (!scene.answers && !scene.isPointed) yield* noEffect(['answered'], 'without “answers”');
  if (!scene.isPointed) yield* noEffect(['rule'], 'without “pointed”');
  if (!pictures.includes('compare') && !pictures.includes('placement'))
    yield* noEffect(['read'], 'without the picture “compare”');
  if (!pictures.includes('reads')) yield* noEffect(['stale'], 'without the picture “reads”');
  const hasLogs = pictures.length === 0 || pictures.includes('logs') || pictures.includes('terms');
  if (!hasLogs) yield* noEffect(['index'], 'without the picture “logs” or “terms”');
  if (!pictures.includes('space-time') || scene.clip || hasEnd(scenario))
    yield ['zoom', 'A figure chooses its own range of time. Use “clip” instead of “zoom”.'];
  const isInSteps = hasSteps(scenario) || scene.cases !== null;
  if (!isInSteps) yield* noEffect(['stops'], 'in a scenario without steps');
  else if (!usesStops(scene) && !scenario.cases)
    yield* noEffect(['stops'], 'without Back and Next, “cases” or “storyboard”');
  if (!hasPlayButton(scene)) yield* noEffect(['speed'], 'in a figure that does not play');
  if (isTimeless(scene)) {
    if (scene.loop) yield* noEffect(['loop'], 'in a figure that does not play');
    if (scene.playing) yield* noEffect(['playing'], 'in a figure that does not play');
  }
  if (scene.chart !== null) yield* noEffect(['show', 'at', 'clip'], 'with “chart”');
}

/** The pictures and views that are about the whole cluster, and those that have only servers. */
const WITHOUT_SERVERS = ['compare', 'placement', 'reads', 'chart', 'events', 'controls', 'scenario'];
const WITHOUT_CLIENTS = [...WITHOUT_SERVERS, 'logs', 'terms', 'roles'];

function* unhidden(scene: Scene, scenario: Scenario): Iterable<FieldMessage> {
  const shown: readonly string[] = scene.view === 'stage' ? statedPictures(scene) : [scene.view];
  if (shown.length === 0) return;
  const hidden = (scene.hide ?? []).filter((word) => /^[SC]\d/.test(word));
  for (const id of hidden) {
    const [without, kind] = id.startsWith('S') ? [WITHOUT_SERVERS, 'server'] : [WITHOUT_CLIENTS, 'client'];
    const name = serverNames(scenario).get(id) ?? id;
    if (shown.every((picture) => without.includes(picture)))
      yield ['hide', `Hiding ${name} has no effect, because “${shown[0]}” cannot leave out a ${kind}.`];
  }
  const all = Array.from({ length: scenario.servers }, (_, i) => serverName(i + 1));
  if (shown.includes('space-time') && all.every((id) => hidden.includes(id)))
    yield ['hide', '“space-time” needs a server that is not hidden, so it shows them all.'];
}

function* doubtfulMoment(scene: Scene, fields: SceneText, scenario: Scenario): Iterable<FieldMessage> {
  const { atUs, clip } = scene;
  const { endUs, script } = scenario;
  if (atUs === AT_END) return;
  if (clip && (atUs < clip.fromUs || atUs > clip.toUs)) yield ['at', '“at” is outside the clip.'];
  else if (hasEnd(scenario) && atUs > endUs)
    yield ['at', `“at” is after the end of the scenario at ${duration(endUs)}.`];
  const isStill =
    !hasPlayButton(scene) &&
    !isTimeless(scene) &&
    statedPictures(scene).every((name) => timeOf(name) === 'moment');
  if (
    isFigure(scene) &&
    isStill &&
    !hasSteps(scenario) &&
    !fields.has('at') &&
    script.some((timed) => timed.atUs > atUs)
  )
    yield [
      'controls',
      `On a page, this figure stays at ${duration(atUs)}. Choose its moment with “at”, such as “at: end”.`,
    ];
}

function* doubtfulTexts(scene: Scene, fields: SceneText, { servers }: Scenario): Iterable<FieldMessage> {
  const { lang, names, source } = scene;
  if (source !== null && !isAnswer(source))
    yield [
      'source',
      '“source” is ignored, because there is no such answer. For questions/partition.html, write “partition”.',
    ];
  if (lang && !isChinese(lang) && !/^en(?![a-z])/i.test(lang))
    yield ['lang', `There are no labels in “${lang}”, only in “en” and “zh”. Translate them with “labels”.`];
  const [first = '', second] = Object.values(names ?? {});
  const words = first.split(/[\s/|]+/);
  if (servers > 1 && second === undefined && words.length > 1 && !fields.get('names')?.includes('='))
    yield ['names', `“${first}” is one name, for S1. For several servers, write “${words.join(', ')}”.`];
  if (/^[SC]\d+[:：]/.test(first))
    yield ['names', `All of “${first}” is a name. Did you mean “${first.replace(/[:：]\s*/, '=')}”?`];
  for (const name of ['names', 'labels'] as const) {
    if (fields.get(name) === '') yield* noEffect([name], 'without a value');
    for (const [key, text] of Object.entries(scene[name] ?? {})) {
      if (!key.includes('#') && /(?:^|\s)#\s/.test(text))
        yield [name, `All of “${text}” is shown. Put a comment on a line of its own.`];
      else if (/^[[{][^\]}]*$/.test(text))
        yield [name, `The bracket in “${text}” is shown, because the list could not be read.`];
    }
  }
}

function* missingParticipants(scene: Scene, scenario: Scenario): Iterable<FieldMessage> {
  const { names, selection, cases, slider, buttons } = scene;
  const mayGrow =
    slider?.setting === 'servers' ||
    [...(cases ?? []), ...(buttons ?? [])].some(({ action }) => /servers|clients|preset/.test(action)) ||
    hasCommand(scenario, ({ type }) => type === 'servers' || type === 'clients');
  if (mayGrow) return;
  const named = { names: Object.keys(names ?? {}), select: Object.values(selection ?? {}).map(String) };
  for (const [name, ids] of Object.entries(named)) {
    const missing = ids.find(
      (id) =>
        /^[SC]\d+$/.test(id) && Number(id.slice(1)) > (id[0] === 'S' ? scenario.servers : scenario.clients),
    );
    if (missing) yield [name, `“${name}” refers to ${missing}, which this scenario does not have.`];
  }
}
