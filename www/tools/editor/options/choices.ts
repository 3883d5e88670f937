// The rows of buttons with which an author chooses a figure's pictures, sentences and controls.

import { html, nothing, type TemplateResult } from 'lit-html';
import { withServerCount, withSwitch } from '../../../app/text-editor/line-edits.ts';
import { parseScenario } from '../../../base/engine/engine.ts';
import { settingValue } from '../../../base/engine/settings.ts';
import type { Hideable } from '../../../diagrams/appearance.ts';
import {
  hasWindow,
  isClickable,
  isPictureName,
  layersAfter,
  PICTURE_NAMES,
  type Picture,
  type PictureName,
  timeOf,
  traitsOf,
} from '../../../diagrams/show.ts';
import type { PictureButton } from '../../../features/figures/pictures/definition.ts';
import { PICTURES } from '../../../features/figures/pictures/table.ts';
import { isTimeless, statedPictures } from '../../../features/figures/state/outline.ts';
import { toggle } from '../../../features/share/inputs.ts';
import { THEMES } from '../../../features/share/run.ts';
import { WAYS_TO_READ } from '../../../run/explain/ways-to-read.ts';
import { CASES, type FigureButton, FOLLOW } from '../../../stage/scene/figure-formats.ts';
import { figureSceneOf } from '../../../stage/scene/figure-link.ts';
import { type Scene, withDefaults } from '../../../stage/scene/scene.ts';
import { SPEEDS, speedLabel } from '../../../stage/scene/speed.ts';
import type { RunSurvey } from '../../../stage/state/run-survey.ts';
import { type EditDraft, type FigureDraft, usesField } from './draft.ts';
import { withPictures } from './kinds.ts';

export interface ChoiceProps {
  readonly draft: FigureDraft;
  readonly survey: RunSurvey;
  readonly edit: EditDraft;
  /** Replaces the whole text. */
  readonly write: (text: string) => void;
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

const COMPARISONS: readonly [lines: string, label: string][] = [
  ['Without PreVote: set pre-vote off\nWith PreVote: set pre-vote on', 'Without and with PreVote'],
  [
    'Without CheckQuorum: set check-quorum off\nWith CheckQuorum: set check-quorum on',
    'Without and with CheckQuorum',
  ],
  ['etcd: preset etcd\nConsul: preset consul\nTiKV: preset tikv', 'etcd, Consul and TiKV'],
];

const FEATURES = [
  ['no-op', 'No-op entries'],
  ['pre-vote', 'PreVote'],
  ['check-quorum', 'CheckQuorum'],
] as const;

const READOUTS = [
  ['quorum', 'Quorum'],
  ['messages', 'Messages'],
  ['messages-per-write', 'Messages per write'],
  ['write-latency', 'Write latency'],
] as const;

/** A caption or an alt text must leave room for the scenario in a link. */
const LONGEST_WORDS = 400;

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

export function choices(props: ChoiceProps): TemplateResult {
  const { draft, edit, showsMore } = props;
  const scene = withDefaults(draft.fields);
  const narration = exclusive<Scene['narration']>(
    [
      [null, 'Automatic'],
      ['own', 'Mine'],
      ['none', 'None'],
    ],
    scene.narration === 'auto' ? null : scene.narration,
    (narration) => setFields(props, { narration }),
  );
  const playbacks = [
    ['still', 'Still'],
    ['steps', 'Back and Next'],
    ['once', 'Once'],
    ['loop', 'Loop'],
    ['endless', 'Endless'],
  ] as const;
  const needsEnd = scene.pictures?.some((word) => timeOf(word) === 'clip');
  const canRunOn = draft.playback === 'endless' || !(needsEnd || draft.story);
  const playback = exclusive(canRunOn ? playbacks : playbacks.slice(0, -1), draft.playback, (playback) =>
    edit({ playback }),
  );
  return html`${props.survey.isRaft ? clusterRows(props) : nothing}${pictureRows(props, scene)}
    ${scene.storyboard ? nothing : choiceRow('Narration', narration)}
    ${isTimeless(scene) ? nothing : choiceRow('Playback', playback)}
    ${isTimeless(scene) ? nothing : readerRow(props, scene)}
    ${showsMore && props.survey.isRaft && !isTimeless(scene) ? comparisonRows(props, scene) : nothing}
    ${showsMore ? [rareRows(props, scene), altTextRow(props, scene)] : nothing}
    ${
      showsMore
        ? choiceRow(
            'Colours',
            exclusive(THEMES, draft.theme, (theme) => edit({ theme })),
          )
        : nothing
    }`;
}

/** The header lines that most stories need. */
function clusterRows({ draft: { text }, write }: ChoiceProps): TemplateResult {
  const { servers, settings } = parseScenario(text);
  const sizes = [3, 4, 5, 7].map((count) => [count, String(count)] as const);
  const features = FEATURES.map(([name, label]) => {
    const isOn = settingValue(settings, name) === 'on';
    return toggle(label, isOn, () => write(withSwitch(text, name, !isOn)));
  });
  const resize = (count: number) => write(withServerCount(text, count));
  return html`${choiceRow('Servers', exclusive(sizes, servers, resize))}${choiceRow('Features', features)}`;
}

/** The words of `show` after a click on a picture, or on one of its layers. The others keep their order and their layers. */
export function withWordToggled(show: readonly Picture[], name: PictureName, layer?: Picture): Picture[] {
  let names = show.filter(isPictureName);
  if (layer === undefined && !(names.length === 1 && names[0] === name)) names = toggled(names, name);
  return names.flatMap((one) => {
    const layers = layersAfter(one, show);
    return [one, ...(one === name && layer ? toggled(layers, layer) : layers)];
  });
}

/** A row for each picture that is shown, with its own options. */
function pictureRows(props: ChoiceProps, scene: Scene): TemplateResult {
  const { draft, survey, edit, showsMore, toggleMore } = props;
  const [show, hide] = [scene.pictures ?? [], scene.hide ?? []];
  const names = show.filter(isPictureName);
  const choose = (name: PictureName, layer?: Picture) =>
    edit(withPictures(draft, survey, { pictures: withWordToggled(show, name, layer) }));
  const isOffered = ({ isCommon, needsRaft }: Omit<PictureButton, 'label'>) =>
    (isCommon || showsMore) && (survey.isRaft || !needsRaft);
  const part = (word: Hideable, label: string) =>
    toggle(label, !hide.includes(word), () => setFields(props, { hide: unlessEmpty(toggled(hide, word)) }));
  const hasStepArrows =
    draft.story !== null && statedPictures(withDefaults(figureSceneOf(draft.text))).length === 0;
  const rowOf = (name: PictureName) => {
    const shown: readonly string[] = layersAfter(name, show);
    const buttons = Object.entries(PICTURES[name].layers)
      .filter(([word, layer]) => isOffered(layer) || shown.includes(word))
      .filter(([word]) => !(word === 'arrows' && hasStepArrows))
      .map(([word, { label }]) => toggle(label, shown.includes(word), () => choose(name, word as Picture)));
    if (name === 'cluster' && hasStepArrows) buttons.push(part('arrows', 'Arrows'));
    if (name === 'cluster')
      buttons.push(part('timers', 'Timers'), part('term-numbers', 'Term numbers'), part('roles', 'Roles'));
    if (traitsOf(name).field === 'follow') buttons.unshift(operationChoice(props, scene));
    return buttons.length > 0 ? choiceRow(PICTURES[name].button?.label ?? name, buttons) : nothing;
  };
  // The cluster and the logs go with any picture. The others fill a figure by themselves.
  const others = PICTURE_NAMES.filter((name) => name !== names[0]).map((name) => {
    const { button } = PICTURES[name];
    const isCommon = button?.isCommon === true && !button.replacesOthers;
    if (!button || !(names.includes(name) || isOffered({ ...button, isCommon }))) return nothing;
    return toggle(button.label, names.includes(name), () => choose(name));
  });
  const more = html`<button type="button" class="share-button" aria-expanded=${showsMore} @click=${toggleMore}>${showsMore ? 'Less' : 'More…'}</button>`;
  const parts = [part('clients', 'Clients'), part('heartbeats', 'Heartbeats'), part('legend', 'Legend')];
  if (draft.story !== null) parts.push(part('changes', 'Changes'));
  return html`${names.map(rowOf)}
    ${usesField(show, 'modes') ? modesRow(props, scene) : nothing}
    ${choiceRow('Also show', [others, showsMore ? parts : nothing, more])}`;
}

function operationChoice(props: ChoiceProps, { follow }: Scene): TemplateResult {
  const operations = props.survey.operations.map(
    ({ follow, label }) => [FOLLOW.write(follow), label] as const,
  );
  return dropDown(
    'Operation',
    [['', 'All in the clip'], ...operations],
    follow ? FOLLOW.write(follow) : '',
    (text) => setFields(props, { follow: FOLLOW.read(text) ?? null }),
  );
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
    scene.serverClick || scene.pictures?.some(isClickable)
      ? toggle('Click a server', scene.serverClick !== null, () =>
          setFields(props, { serverClick: scene.serverClick ? null : 'crash' }),
        )
      : nothing,
    dropDown(
      'Slider',
      [['', scene.slider ? 'No slider' : 'Move a slider…'], ...sliders],
      scene.slider?.setting ?? '',
      (name) => {
        const slider = SLIDERS.find(({ setting }) => setting === name);
        // A picture of the whole clip shows at once what the slider changes.
        const rerun = slider !== undefined && (scene.rerun || (scene.pictures ?? []).some(hasWindow));
        setFields(props, {
          slider: slider ? { setting: slider.setting, from: slider.from, to: slider.to } : null,
          rerun,
        });
      },
    ),
    scene.slider
      ? toggle('From the start', scene.rerun, () => setFields(props, { rerun: !scene.rerun }))
      : nothing,
  ]);
}

function rareRows(props: ChoiceProps, scene: Scene): TemplateResult {
  const { speed, lang } = scene;
  const { draft, edit } = props;
  const speeds = SPEEDS.map((_, at) => [String(at), speedLabel(at)] as const);
  return html`${
    isTimeless(scene)
      ? nothing
      : choiceRow('Pace', [
          dropDown('Speed', [['', 'Automatic speed'], ...speeds], String(speed ?? ''), (at) =>
            setFields(props, { speed: at === '' ? null : Number(at) }),
          ),
          toggle('Autoplay', draft.autoplays, () => edit({ autoplays: !draft.autoplays })),
        ])
  }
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

function casesChoice(props: ChoiceProps, { cases }: Scene): TemplateResult {
  const written = cases ? CASES.write(cases) : '';
  const options: [string, string][] = [['', 'One run'], ...COMPARISONS];
  if (!options.some(([lines]) => lines === written)) options.push([written, 'Your cases']);
  return dropDown('Cases', options, written, (lines) =>
    setFields(props, { cases: (lines && CASES.read(lines)) || null }),
  );
}

/** The rows that add runs and numbers to a figure of Raft. */
function comparisonRows(props: ChoiceProps, scene: Scene): TemplateResult {
  const readouts = scene.readouts ?? [];
  const readout = ([name, label]: (typeof READOUTS)[number]) =>
    name === 'quorum' || props.survey.hasClients
      ? toggle(label, readouts.includes(name), () =>
          setFields(props, { readouts: unlessEmpty(toggled(readouts, name)) }),
        )
      : nothing;
  // The field does not go with `case` lines.
  const compare = parseScenario(props.draft.text).cases
    ? nothing
    : choiceRow('Compare', casesChoice(props, scene));
  return html`${compare}${choiceRow('Numbers', READOUTS.map(readout))}`;
}

function altTextRow(props: ChoiceProps, { alt }: Scene): TemplateResult {
  const changed = ({ target }: Event) =>
    setFields(props, { alt: (target as HTMLInputElement).value.trim() || null });
  return html`<label class="share-row"><span class="soft">Alt text</span>
    <input type="text" class="field" dir="auto" maxlength=${LONGEST_WORDS} placeholder="By default, the title and the captions" .value=${alt ?? ''} @change=${changed} /></label>`;
}
