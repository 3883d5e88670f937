// The scene: one value that says what is shown of a run. Its types, its defaults and its text form all follow from the table in fields.ts.

import { readPictures } from '../../diagrams/show.ts';
import type { ServerNames } from '../../run/scenario/server-names.ts';
import { FIELDS, type Field, type PANES } from './fields.ts';
import { AT_END } from './formats.ts';

type Section = keyof typeof FIELDS;
type Values<Name extends Section> = {
  readonly [Key in keyof (typeof FIELDS)[Name]]: (typeof FIELDS)[Name][Key] extends { initial: infer Value }
    ? Value
    : never;
};

export type ModeOf<Name extends 'play' | 'lesson' | 'logs'> = { readonly type: Name } & Values<Name>;
/** A figure has only the pictures, sentences and controls that its author chose. */
export type FigureMode = { readonly type: 'figure' } & Pick<Values<'play'>, 'read'>;
/** What the user is doing. Each mode has its own fields, and one controller. */
export type Mode = ModeOf<'play'> | FigureMode | ModeOf<'lesson'> | ModeOf<'logs'>;
export type ModeName = Mode['type'];

export interface Scene extends Values<'common'>, Values<'figure'>, Values<'puzzle'> {
  readonly mode: Mode;
  /** `controls` as the author wrote it. Hosts fill in or replace that field, but a figure's default depends on its scenario. */
  readonly statedControls?: Values<'common'>['controls'] | undefined;
}

/** What a link or attributes state. The session and the controllers keep the `history` once it is restored. */
export interface StatedScene extends Partial<Scene> {
  readonly history?: Partial<Values<'history'>>;
}

export type View = Scene['view'];
export type Pane = (typeof PANES)[number];
export type DrawerTab = Exclude<Scene['drawer'], 'none'>;
export type Overlay = NonNullable<Scene['overlay']>;
export type StagePanel = NonNullable<ModeOf<'play'>['panel']>;

/** The text of each field, by its name. */
export type SceneText = ReadonlyMap<string, string>;

const rowsOf = (section: Section): [key: string, field: Field<unknown>][] => Object.entries(FIELDS[section]);

export const ALL_FIELDS: readonly Field<unknown>[] = Object.values(FIELDS).flatMap(Object.values);

function initial<Name extends Section>(section: Name): Values<Name> {
  return Object.fromEntries(rowsOf(section).map(([key, field]) => [key, field.initial])) as Values<Name>;
}

export function modeOf<Name extends Exclude<ModeName, 'figure'>>(
  type: Name,
  values: Partial<Values<Name>> = {},
): ModeOf<Name> {
  return { ...initial(type), ...values, type };
}

/** The changes that turn a figure into an ordinary stage. */
export const NO_FIGURE = { ...initial('figure'), pictures: null };

/** The changes that remove a shared question and its answer. */
export const NO_ANSWER = {
  asked: null,
  answers: null,
  answeredUs: null,
  isBrief: false,
  deciding: null,
  isPointed: false,
  ruleEvent: null,
  comment: null,
};

/** The changes that end a puzzle. */
export const NO_PUZZLE = initial('puzzle');

export const INITIAL_SCENE: Scene = {
  ...initial('common'),
  ...NO_FIGURE,
  ...NO_PUZZLE,
  mode: modeOf('play'),
};

/** `lang` is missing, because any HTML element can have it. */
const FIGURE_ROWS = rowsOf('figure').filter(([key]) => key !== 'lang');

/** Whether an author has set a field of figures. Names, labels and the clip then apply in every view. */
export function hasFigureFields(scene: Scene): boolean {
  if (FIGURE_ROWS.some(([key, field]) => scene[key as keyof Scene] !== field.initial)) return true;
  const { pictures, controls } = scene;
  if (controls === 'steps') return true;
  // A stage with its own controls can show the pictures of a lesson too.
  return (
    pictures !== null && (controls === 'play' || controls === 'none' || !readPictures(pictures.join(' ')))
  );
}

export const isFigure = ({ mode }: Scene): boolean => mode.type === 'figure';

export const hasPuzzle = ({ goal, puzzleName }: StatedScene): boolean => Boolean(goal || puzzleName);

/** In an embed, a puzzle is a figure whatever its other fields say. */
export const PUZZLE_FIGURE: StatedScene = {
  mode: { type: 'figure', read: {} },
  view: 'stage',
  controls: 'play',
  playing: false,
};

export const hasOwnNarration = ({ narration }: Scene): boolean => narration === 'own' || narration === 'none';

/** Whether a lesson or a question determines the run. */
export const isGuided = (mode: Mode | undefined): mode is ModeOf<'lesson'> | ModeOf<'logs'> =>
  mode?.type === 'lesson' || mode?.type === 'logs';

/** Chooses between free play and a figure. Older links and elements do not say `figure`, so its fields imply it. */
export function modeFor(scene: Scene): Mode {
  const { mode, view, controls } = scene;
  if (isGuided(mode)) return mode;
  const canBeFigure = view === 'stage' && controls !== 'explore';
  if (mode.type === 'figure') return canBeFigure ? mode : modeOf('play', { read: mode.read });
  return canBeFigure && hasFigureFields(scene) ? { type: 'figure', read: mode.read } : mode;
}

/** Completes a stated scene. A few defaults depend on other fields. */
export function withDefaults({ history: _, ...stated }: StatedScene): Scene {
  const needsStage = stated.mode !== undefined && stated.mode.type !== 'play';
  const scene: Scene = {
    ...INITIAL_SCENE,
    ...((needsStage ||
      stated.isPresenting ||
      stated.puzzleName ||
      stated.goal ||
      stated.pictures ||
      hasFigureFields({ ...INITIAL_SCENE, ...stated })) && {
      view: 'stage',
    }),
    ...(stated.clip && { atUs: stated.clip.fromUs, window: stated.clip }),
    ...stated,
  };
  const view = scene.editing && scene.view === 'stage' ? 'workbench' : scene.view;
  return { ...scene, view, mode: modeFor({ ...scene, view }) };
}

/** Replaces `at: end` by its time. `endUs` gives the end of the scenario. */
export function withEndOf(stated: StatedScene, endUs: () => number): StatedScene {
  return stated.atUs === AT_END ? { ...stated, atUs: stated.clip?.toUs ?? endUs() } : stated;
}

/** Whether a link that does not say so plays. One that names a moment rests there. */
export const playsByDefault = ({ atUs, mode, clip, isPresenting }: Scene): boolean =>
  !isPresenting &&
  atUs === (clip?.fromUs ?? 0) &&
  (mode.type === 'figure' || (mode.type === 'play' && mode.panel !== 'reads'));

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/** What a link must state to restore a scene. `implied` are the values that opening the link gives without being told. */
export function withoutDefaults(scene: Scene, implied: Partial<Scene>): StatedScene {
  const { mode, pictures, view } = scene;
  const figure = Object.fromEntries(FIGURE_ROWS.map(([key]) => [key, scene[key as keyof Scene]]));
  const defaults: Record<string, unknown> = {
    ...withDefaults({ mode, pictures, ...figure }),
    ...NO_FIGURE,
    ...implied,
  };
  const { statedControls: _, ...stated }: Record<string, unknown> = { ...scene };
  for (const [key, { only }] of [...rowsOf('common'), ...rowsOf('figure'), ...rowsOf('puzzle')]) {
    const isUnused = only === 'embed' || (only === 'workbench' && view === 'stage');
    if (isUnused || isSame(stated[key], defaults[key])) delete stated[key];
  }
  if (mode.type === 'play' && mode.panel === 'more' && scene.group) stated.group = scene.group;
  return stated;
}

/** Reads the fields. One that is damaged is left out and reported; unknown fields are ignored. `names` are those of the scenario. */
export function readScene(
  text: SceneText,
  names: ServerNames = [],
): { stated: StatedScene; damaged: Field<unknown>[] } {
  const damaged: Field<unknown>[] = [];
  function read<Name extends Section>(section: Name): Partial<Values<Name>> {
    const values: Record<string, unknown> = {};
    for (const [key, field] of rowsOf(section)) {
      const written = text.get(field.name);
      if (written === undefined) continue;
      const value = field.format.read(written, names);
      if (value === undefined) damaged.push(field);
      else values[key] = value;
    }
    return values as Partial<Values<Name>>;
  }
  let mode: Mode;
  if (text.has('logs')) mode = modeOf('logs', read('logs'));
  else if (text.get('lesson')) mode = modeOf('lesson', read('lesson'));
  else if (read('figureMode').isOn) mode = { type: 'figure', read: read('play').read ?? {} };
  else mode = modeOf('play', read('play'));
  let stated: StatedScene = {
    ...read('common'),
    ...read('figure'),
    ...read('puzzle'),
    mode,
    history: read('history'),
  };
  if (stated.controls) stated = { ...stated, statedControls: stated.controls };
  // A figure whose only field is damaged is still a figure.
  if (FIGURE_ROWS.some(([, field]) => damaged.includes(field))) stated = { narration: 'auto', ...stated };
  return { stated: text.get('lesson') === '' ? { ...stated, overlay: 'lessons' } : stated, damaged };
}

export function writeScene(stated: StatedScene): Map<string, string> {
  const text = new Map<string, string>();
  function write(section: Section, values: Readonly<Record<string, unknown>>): void {
    for (const [key, { name, format, initial }] of rowsOf(section)) {
      const value = values[key];
      // A mode always has all its fields. The one with the mode's name opens it.
      const isImplied = values === stated.mode && name !== section && isSame(value, initial);
      if (value !== undefined && value !== null && !isImplied) text.set(name, format.write(value));
    }
  }
  if (stated.mode?.type === 'figure') {
    write('figureMode', { isOn: true });
    write('play', stated.mode);
  } else if (stated.mode) write(stated.mode.type, stated.mode);
  write('common', { ...stated });
  write('figure', { ...stated });
  write('puzzle', { ...stated });
  write('history', { ...stated.history });
  return text;
}
