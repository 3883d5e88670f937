// The rows of buttons with which an author chooses a figure's pictures, sentences and controls.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Hideable } from '../../../diagrams/appearance.ts';
import { isPictureName, layersOf, PICTURE_NAMES, type Picture, timeOf } from '../../../diagrams/show.ts';
import { WAYS_TO_READ } from '../../../explain/ways-to-read.ts';
import type { PictureButton } from '../../../pictures/definition.ts';
import { PICTURES } from '../../../pictures/table.ts';
import { type FigureButton, FOLLOW } from '../../../scene/figure-formats.ts';
import { type Scene, withDefaults } from '../../../scene/scene.ts';
import { SPEEDS, speedLabel } from '../../../scene/speed.ts';
import { isTimeless } from '../../../state/figure/outline.ts';
import { toggle } from '../form.ts';
import { THEMES } from '../run.ts';
import { type EditDraft, type FigureDraft, usesField } from './draft.ts';
import type { RunSurvey } from './survey.ts';

export interface ChoiceProps {
  readonly draft: FigureDraft;
  readonly survey: RunSurvey;
  readonly edit: EditDraft;
  /** A file has no controls. */
  readonly isForFile: boolean;
  readonly showsMore: boolean;
  readonly toggleMore: () => void;
}

const READER_BUTTONS = {
  Crash: [
    { label: 'Crash the leader', action: 'crash LEADER' },
    { label: 'Restart', action: 'restart DOWN' },
  ],
  Write: [{ label: 'Write a value', action: 'CLIENT put PAIR' }],
  Split: [
    { label: 'Cut off the leader', action: 'partition LEADER | OTHERS' },
    { label: 'Heal', action: 'heal' },
  ],
} satisfies Record<string, FigureButton[]>;

const SLIDERS = [
  { label: 'Election timeout', setting: 'election-timeout', from: '20ms', to: '600ms' },
  { label: 'Heartbeat', setting: 'heartbeat', from: '10ms', to: '400ms' },
  { label: 'Latency', setting: 'latency', from: '1ms', to: '200ms' },
  { label: 'Message loss', setting: 'loss', from: '0%', to: '80%' },
  { label: 'Servers', setting: 'servers', from: '3', to: '9' },
];

export const choiceRow = (label: string, content: unknown): TemplateResult =>
  html`<div class="share-row" role="group" aria-label=${label}><span class="soft">${label}</span><div class="share-buttons">${content}</div></div>`;

type Labelled<Value> = readonly (readonly [value: Value, label: string])[];

export const exclusive = <Value>(
  options: Labelled<Value>,
  chosen: Value,
  choose: (value: Value) => void,
): TemplateResult[] => options.map(([value, label]) => toggle(label, value === chosen, () => choose(value)));

/** The first option is the default, whose value is empty. */
function dropDown(label: string, options: Labelled<string>, chosen: string, choose: (value: string) => void) {
  const all = options.some(([value]) => value === chosen) ? options : [...options, [chosen, chosen]];
  return html`<select class="share-button ${chosen && 'chosen'}" aria-label=${label} @change=${(event: Event) => choose((event.target as HTMLSelectElement).value)}>
    ${all.map(([value, text]) => html`<option value=${value} .selected=${value === chosen}>${text}</option>`)}</select>`;
}

export const toggled = <Item>(items: readonly Item[], item: Item): Item[] =>
  items.includes(item) ? items.filter((one) => one !== item) : [...items, item];

const unlessEmpty = <Item>(items: Item[]): Item[] | null => (items.length > 0 ? items : null);

const setFields = ({ draft, edit }: ChoiceProps, changes: Partial<Scene>) =>
  edit({ fields: { ...draft.fields, ...changes } });

/** The words of `show` after a click on one of them. Each layer goes to the first picture that has it. */
function withWordToggled(show: readonly Picture[], word: Picture): readonly Picture[] {
  const replacesOthers = isPictureName(word) && PICTURES[word].button?.replacesOthers;
  const words = new Set(replacesOthers && !show.includes(word) ? [word] : toggled(show, word));
  const result: Picture[] = [];
  for (const name of PICTURE_NAMES)
    if (words.has(name)) result.push(name, ...layersOf(name).filter((layer) => words.delete(layer)));
  return result.length > 0 ? result : show;
}

export function choices(props: ChoiceProps): TemplateResult {
  const { draft, edit, isForFile, showsMore } = props;
  const scene = withDefaults(draft.fields);
  const narration = exclusive<Scene['narration']>(
    [
      ['auto', 'Automatic'],
      ['own', 'Mine'],
      ['none', 'None'],
    ],
    scene.narration,
    (narration) => setFields(props, { narration }),
  );
  const playbacks = [
    ['still', 'Still'],
    ['once', 'Once'],
    ['loop', 'Loop'],
    ['endless', 'Endless'],
  ] as const;
  const needsEnd = isForFile || scene.pictures?.some((word) => timeOf(word) === 'clip');
  const canRunOn = draft.playback === 'endless' || !needsEnd;
  const playback = exclusive(canRunOn ? playbacks : playbacks.slice(0, -1), draft.playback, (playback) =>
    edit({ playback }),
  );
  const themes = isForFile ? THEMES.slice(1) : THEMES;
  const theme = isForFile ? draft.theme || 'light' : draft.theme;
  return html`${pictureRows(props, scene)}
    ${choiceRow('Sentences', narration)}
    ${isTimeless(scene) ? nothing : choiceRow('Playback', playback)}
    ${isTimeless(scene) || isForFile ? nothing : readerRow(props, scene)}
    ${showsMore ? rareRows(props, scene) : nothing}
    ${
      showsMore || isForFile
        ? choiceRow(
            'Colours',
            exclusive(themes, theme, (theme) => edit({ theme })),
          )
        : nothing
    }`;
}

type WordButtons = Map<Picture, PictureButton>;

/** The buttons of all pictures, and of the layers of those that are shown. Layers with the same word share a button. */
function buttonsFor(show: readonly Picture[]): { pictures: WordButtons; layers: WordButtons } {
  const pictures: WordButtons = new Map();
  const layers: WordButtons = new Map();
  for (const name of PICTURE_NAMES) {
    const picture = PICTURES[name];
    if (picture.button) pictures.set(name, picture.button);
    if (!show.includes(name)) continue;
    for (const [word, layer] of Object.entries(picture.layers)) layers.set(word as Picture, layer);
  }
  return { pictures, layers };
}

function pictureRows(props: ChoiceProps, scene: Scene): TemplateResult {
  const { survey, showsMore, toggleMore } = props;
  const [show, hide] = [scene.pictures ?? [], scene.hide ?? []];
  const operations = survey.operations.map(({ follow, label }) => [FOLLOW.write(follow), label] as const);
  const choose = (word: Picture) => {
    const pictures = withWordToggled(show, word);
    // The latest operation is usually the one that the author has just tried.
    const follow = usesField(show, 'follow') ? scene.follow : (survey.operations.at(-1)?.follow ?? null);
    setFields(props, {
      pictures,
      chart: null,
      follow: usesField(pictures, 'follow') ? follow : null,
      modes: usesField(pictures, 'modes') ? scene.modes : null,
    });
  };
  const toggles = (buttons: WordButtons, areCommon: boolean) =>
    Array.from(buttons, ([word, { label, isCommon = false, needsRaft }]) => {
      const isOffered = (isCommon || showsMore) && (survey.isRaft || !needsRaft);
      if (isCommon !== areCommon || !(isOffered || show.includes(word))) return nothing;
      return toggle(label, show.includes(word), () => choose(word));
    });
  const buttons = buttonsFor(show);
  const part = (word: Hideable, label: string, isOffered: boolean) =>
    isOffered
      ? toggle(label, !hide.includes(word), () =>
          setFields(props, { hide: unlessEmpty(toggled(hide, word)) }),
        )
      : nothing;
  const hasCluster = show.includes('cluster');
  const follow = dropDown(
    'Operation',
    [['', 'All in the clip'], ...operations],
    scene.follow ? FOLLOW.write(scene.follow) : '',
    (text) => setFields(props, { follow: FOLLOW.read(text) ?? null }),
  );
  return html`${choiceRow('Picture', [toggles(buttons.pictures, true), toggles(buttons.pictures, false)])}
    ${usesField(show, 'follow') ? choiceRow('Messages', follow) : nothing}
    ${usesField(show, 'modes') ? modesRow(props, scene) : nothing}
    ${choiceRow('With', [
      part('timers', 'Timers', hasCluster),
      toggles(buttons.layers, true),
      part('term-numbers', 'Term numbers', hasCluster || showsMore),
      part('roles', 'Roles', hasCluster || showsMore),
      part('clients', 'Clients', showsMore),
      part('heartbeats', 'Heartbeats', showsMore || usesField(show, 'follow')),
      part('legend', 'Legend', showsMore),
      toggles(buttons.layers, false),
      html`<button type="button" class="share-button" aria-expanded=${showsMore} @click=${toggleMore}>${showsMore ? 'Less' : 'More…'}</button>`,
    ])}`;
}

function modesRow(props: ChoiceProps, { modes }: Scene): TemplateResult {
  const all = Object.keys(WAYS_TO_READ) as NonNullable<Scene['modes']>;
  const chosen = modes ?? all;
  return choiceRow(
    'Read modes',
    all.map((mode) =>
      toggle(WAYS_TO_READ[mode].name, chosen.includes(mode), () =>
        setFields(props, { modes: unlessEmpty(toggled(chosen, mode)) ?? chosen }),
      ),
    ),
  );
}

function readerRow(props: ChoiceProps, scene: Scene): TemplateResult {
  const { isRaft, hasClients } = props.survey;
  const buttons = scene.buttons ?? [];
  const offer = (name: keyof typeof READER_BUTTONS, isPossible: boolean) => {
    const own = READER_BUTTONS[name];
    const others = buttons.filter(
      ({ action }) => !own.some((one) => one.action.toLowerCase() === action.toLowerCase()),
    );
    const isOn = others.length < buttons.length;
    return isPossible
      ? toggle(name, isOn, () =>
          setFields(props, { buttons: unlessEmpty(isOn ? others : [...others, ...own]) }),
        )
      : nothing;
  };
  const sliders: (readonly [string, string])[] = SLIDERS.map(
    ({ setting, label }) => [setting, label] as const,
  );
  const own = scene.slider?.setting;
  if (own && !sliders.some(([setting]) => setting === own)) sliders.push([own, own]);
  return choiceRow('Readers can', [
    offer('Crash', isRaft),
    offer('Write', hasClients),
    offer('Split', isRaft),
    dropDown(
      'Slider',
      [['', scene.slider ? 'No slider' : 'Move a slider…'], ...sliders],
      scene.slider?.setting ?? '',
      (name) => setFields(props, { slider: SLIDERS.find(({ setting }) => setting === name) ?? null }),
    ),
  ]);
}

function rareRows(props: ChoiceProps, { speed, lang }: Scene): TemplateResult {
  const { draft, edit, isForFile } = props;
  const speeds = SPEEDS.map((_, at) => [String(at), speedLabel(at)] as const);
  return html`${choiceRow('Pace', [
    dropDown('Speed', [['', 'Automatic speed'], ...speeds], String(speed ?? ''), (at) =>
      setFields(props, { speed: at === '' ? null : Number(at) }),
    ),
    isForFile ? nothing : toggle('Autoplay', draft.autoplays, () => edit({ autoplays: !draft.autoplays })),
  ])}
    ${choiceRow(
      'Labels',
      exclusive(
        [
          [null, 'English'],
          ['zh', '中文'],
        ],
        lang?.startsWith('zh') ? 'zh' : null,
        (lang) => setFields(props, { lang }),
      ),
    )}`;
}
