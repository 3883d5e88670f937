// A figure's text as the values that the editor's controls show. A change of a value changes only its own lines of the text.

import { parseScenario } from '../../../base/engine/engine.ts';
import { hasSteps, startUsOf } from '../../../base/engine/scenario.ts';
import { isPictureName, type Picture, type PictureTraits, timeOf, traitsOf } from '../../../diagrams/show.ts';
import type { Ui } from '../../../diagrams/types.ts';
import { isTimeless, statedPictures } from '../../../features/figures/state/outline.ts';
import { withFields } from '../../../stage/scene/edit-figure-text.ts';
import { figureSceneOf } from '../../../stage/scene/figure-link.ts';
import { type Scene, type StatedScene, withDefaults, writeScene } from '../../../stage/scene/scene.ts';
import type { RunSurvey } from '../../../stage/state/run-survey.ts';
import { type OwnSentence, sentencesOf, withScript, withSentences } from '../sentences.ts';

export interface FigureDraft {
  readonly text: string;
  /** In the order of time. */
  readonly sentences: readonly OwnSentence[];
  /** The fields that the author chooses directly. */
  readonly fields: Partial<Scene>;
  /** An endless figure has only its start. */
  readonly clip: Ui['window'];
  /** The whole story, if the text has steps. Each edit can move its times, so the text does not state them. */
  readonly story: Ui['window'] | null;
  /** The moment of a still. */
  readonly momentUs: number;
  readonly playback: 'still' | 'steps' | 'once' | 'loop' | 'endless';
  readonly autoplays: boolean;
  readonly theme: '' | 'light' | 'dark';
}

export type DraftChanges = Partial<Omit<FigureDraft, 'text'>>;
export type EditDraft = (changes: DraftChanges) => void;

export function draftOf(text: string, survey: RunSurvey): FigureDraft {
  const stated = figureSceneOf(text);
  const { clip, loop, playing, atUs, controls, theme, history: _, statedControls: __, ...fields } = stated;
  const scene = withDefaults(stated);
  const pictures = scene.pictures ?? statedPictures(scene).filter(isPictureName);
  const story = storyRange(text);
  let playback: FigureDraft['playback'] = 'endless';
  if (loop) playback = 'loop';
  else if (controls === 'none' && !playing) playback = 'still';
  else if (controls === 'steps' || (story && !controls)) playback = 'steps';
  else if (clip || scene.follow || survey.hasEnd || pictures.some((word) => timeOf(word) === 'clip'))
    playback = 'once';
  const fromUs = playback === 'endless' ? (atUs ?? 0) : 0;
  const range = clip ?? story ?? clipOf(fromUs, Math.max(survey.settledUs, (atUs ?? 0) + STEP_US));
  // As for readers, a still opens at its start unless a picture shows a range of time.
  const staysAtStart =
    playback === 'still' && !story && statedPictures(scene).every((name) => timeOf(name) === 'moment');
  return {
    text,
    sentences: sentencesOf(text),
    fields:
      scene.chart === null
        ? { ...fields, pictures: pictures.length > 0 ? pictures : usualPictures(survey, story !== null) }
        : fields,
    clip: range,
    story,
    momentUs: atUs ?? (staysAtStart ? range.fromUs : range.toUs),
    playback,
    autoplays: playing === true,
    theme: theme === 'light' || theme === 'dark' ? theme : '',
  };
}

function storyRange(text: string): FigureDraft['story'] {
  const scenario = parseScenario(text);
  return hasSteps(scenario) ? { fromUs: startUsOf(scenario), toUs: scenario.endUs } : null;
}

export const usualPictures = ({ hasValues }: RunSurvey, isStory = false): Picture[] =>
  hasValues || isStory ? ['cluster', 'logs'] : ['cluster'];

/** The text after a change. Comments, and the fields that do not change, stay as their author wrote them. */
export function changedText(draft: FigureDraft, changes: DraftChanges): string {
  const [before, after] = [fieldsOf(draft), fieldsOf({ ...draft, ...changes })];
  const changed = new Map<string, string | null>();
  for (const name of new Set([...after.keys(), ...before.keys()]))
    if (before.get(name) !== after.get(name)) changed.set(name, after.get(name) ?? null);
  let { text } = draft;
  if (changes.sentences) text = withSentences(text, changes.sentences);
  if (changes.playback === 'endless' && !draft.story)
    text = withScript(text, {
      script: parseScenario(text).script.filter(({ command }) => command.type !== 'end'),
    });
  return withFields(text, changed);
}

/** The handles of the clip move in steps of a millisecond. */
export const STEP_US = 1000;

/** A clip of at least one step. Its start gives way. */
export function clipOf(fromUs: number, toUs: number): Ui['window'] {
  return { fromUs: Math.max(0, Math.min(fromUs, toUs - STEP_US)), toUs: Math.max(toUs, STEP_US) };
}

/** The shortest clip that also contains this moment. */
export const clipWith = ({ fromUs, toUs }: Ui['window'], atUs: number): Ui['window'] =>
  clipOf(Math.min(fromUs, atUs), Math.max(toUs, atUs));

export const isStill = ({ playback, fields }: Pick<FigureDraft, 'playback' | 'fields'>): boolean =>
  playback === 'still' || isTimeless(withDefaults(fields));

/** An operation that the figure follows brings its own clip, and a chart has none. */
export const hasClip = ({ fields }: Pick<FigureDraft, 'fields'>): boolean =>
  !fields.follow && typeof fields.chart !== 'string';

/** Whether this field configures one of the pictures. */
export const usesField = (show: readonly Picture[], field: PictureTraits['field']): boolean =>
  show.some((word) => isPictureName(word) && traitsOf(word).field === field);

/** The fields that these values need, in their text form. */
export function fieldsOf(draft: Omit<FigureDraft, 'text' | 'sentences'>): Map<string, string> {
  const { clip, playback, autoplays, theme, momentUs, story } = draft;
  // The handles move in whole milliseconds.
  const isAtEnd = (us: number) => story !== null && us > story.toUs - STEP_US;
  const isWhole = clip.fromUs === story?.fromUs && isAtEnd(clip.toUs);
  const { mode, ...chosen } = draft.fields;
  const scene: { -readonly [Key in keyof StatedScene]: StatedScene[Key] } = { ...chosen };
  // The mode has only the question of a comparison.
  if (mode && usesField(chosen.pictures ?? [], 'modes')) scene.mode = mode;
  if (theme) scene.theme = theme;
  if (hasClip(draft) && !isWhole && (isStill(draft) || playback !== 'endless')) scene.clip = clip;
  if (isStill(draft)) {
    scene.controls = 'none';
    if (typeof chosen.chart !== 'string' && !chosen.storyboard && !isAtEnd(momentUs)) scene.atUs = momentUs;
  } else {
    if (playback === 'endless' && hasClip(draft) && clip.fromUs > 0) scene.atUs = clip.fromUs;
    if (playback === 'steps' && !story) scene.controls = 'steps';
    if (playback !== 'steps' && story) scene.controls = 'play';
    scene.loop = playback === 'loop';
    scene.playing = autoplays;
  }
  const fields = writeScene(withoutFlagsOff(scene));
  fields.delete('figure');
  return fields;
}

/** A flag that is off needs no line, and as an attribute it would be on. */
const withoutFlagsOff = (scene: StatedScene): StatedScene =>
  Object.fromEntries(Object.entries(scene).filter(([, value]) => value !== false));
