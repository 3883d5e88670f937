// Shares a run or a lesson. By default a link shows the sender's screen, and an embed tells the story on the stage.

import { html, nothing, type TemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { ENGINE, engine } from '../../engine/engine.ts';
import { LinkMaker } from '../../scenario/links.ts';
import { readersStartUs } from '../../scenario/readers-start.ts';
import { PANES } from '../../scene/fields.ts';
import { figureLinkOf } from '../../scene/figure-link.ts';
import {
  isFigure,
  isGuided,
  modeOf,
  NO_FIGURE,
  playsByDefault,
  type Scene,
  type StatedScene,
  type View,
  withDefaults,
} from '../../scene/scene.ts';
import { DEFAULT_SPEED, SPEEDS, speedLabel } from '../../scene/speed.ts';
import { joinUrl, type SceneLink, urlOf } from '../../scene/url.ts';
import { VIEW_NAMES } from '../../state/layout.ts';
import { linkedFigure, readersChanges, stagePanelOf } from '../../state/state.ts';
import { sharedText, sharedTitle } from '../../state/your-run.ts';
import type { PageProps } from '../card.ts';
import { EDIT_RUN } from '../edit-run.ts';
import { fileName, readFile } from '../scenario-file.ts';
import { type Chosen, checkbox, type Shareable, selectOption } from './form.ts';
import { isArticle, isEmbedding, type ShareFormat, type Snippet } from './snippets.ts';

interface Options {
  readonly format: ShareFormat;
  /** `story` is just before the sender's first command. */
  readonly start: 'moment' | 'story' | 'start';
  readonly view: View;
  readonly theme: string;
  readonly speed: number | null;
  readonly plays: boolean;
  /** Whether an embedded stage has the five controls, instead of one button. */
  readonly explores: boolean;
}

const VIEW_OPTIONS: readonly (readonly [View, string])[] = [
  ['stage', 'Stage: one picture, one sentence'],
  ['workbench', 'Workbench: all views'],
  ...PANES.map((view) => [view, VIEW_NAMES[view]] as const),
];
export const THEMES = [
  ['', 'Match your page'],
  ['light', 'Light'],
  ['dark', 'Dark'],
] as const;

export const TOO_LONG = 'This scenario is too long for a link. Save it as a file, or embed it as HTML.';

/** It keeps the last fingerprint, so that an option does not run the scenario again. */
let links: LinkMaker | undefined;

export async function snippetOf(link: SceneLink, title: string, withFingerprint: boolean): Promise<Snippet> {
  links ??= new LinkMaker(await engine());
  const { controls, playing, ...others } = link.scene;
  // Only the link of a figure says which controls it has.
  const rest = { ...others, ...(controls && others.mode?.type === 'figure' && { controls }) };
  const isUsual = playing === undefined || playing === playsByDefault(withDefaults(rest));
  const url = await urlOf({ ...link, scene: isUsual ? rest : { ...rest, playing } }, links, withFingerprint);
  return { title, url, scene: link.scene, text: link.run?.text };
}

export function shareableRun(props: PageProps, shown: SceneLink): Shareable<Options> {
  const title = sharedTitle(props.viewModel, props.state);
  const figure = linkedFigure(props.state);
  return {
    about: 'For chats, emails and bookmarks. Nothing is uploaded.',
    ifTooLong: TOO_LONG,
    besideTabs: editorButton(props, shown),
    async snippet(chosen, withFingerprint) {
      if (figure && !isEmbedding(chosen.format))
        return snippetOf(figureLinkOf(figure, readersChanges(props.state)), title, withFingerprint);
      const options = withDefaultOptions(chosen, props);
      return {
        ...(await snippetOf(linkWith(options, shown, props), title, withFingerprint)),
        theme: options.theme,
      };
    },
    options(chosen, choose, snippet) {
      if (figure && !isEmbedding(chosen.format)) return nothing;
      const options = withDefaultOptions(chosen, props);
      return html`${starts(options, choose, props)}${looks(options, choose, props)}${snippet && preview(snippet, options)}${asFile(title, props)}`;
    },
  };
}

/** An embed has no editor, so it links to that of its playground. */
function editorButton({ state, dispatch }: PageProps, { run }: SceneLink): TemplateResult | typeof nothing {
  const { scene, isEmbedded, playgroundUrl } = state;
  if (scene.mode.type === 'logs') return nothing;
  const label = isFigure(scene) ? 'Edit this figure' : EDIT_RUN;
  if (!isEmbedded)
    return html`<button type="button" class="share-button" @click=${() => dispatch({ type: 'editorRequested' })}>${label}</button>`;
  if (!playgroundUrl || run === null) return nothing;
  const href = joinUrl(playgroundUrl, {
    query: 'editor&steps',
    fragment: ENGINE.value?.linkOf(run.text) ?? '',
  });
  return html`<a class="link" target="_blank" rel="noopener" href=${href}>${label}</a>`;
}

/** When the sender's own part of the run begins. A link that is passed on keeps the time that it came with. */
export function storyUsOf({ viewModel, state }: PageProps): number {
  if (isGuided(state.scene.mode)) return 0;
  return state.scene.sinceUs ?? readersStartUs(viewModel.scenario, state.written.opened) ?? 0;
}

/** The whole playground embeds a figure as the run that it shows. */
const sharedScene = ({ state: { scene } }: PageProps): Scene =>
  isFigure(scene) ? { ...scene, mode: modeOf('play') } : scene;

function withDefaultOptions(chosen: Chosen<Options>, props: PageProps): Options {
  const { view, speed, mode } = sharedScene(props);
  const panel = stagePanelOf(props.state);
  const embeds = isEmbedding(chosen.format);
  // A comparison of reads is about this moment.
  const isNarrated = embeds && mode.type === 'play' && panel !== 'reads';
  const { start = !isNarrated ? 'moment' : storyUsOf(props) > 0 ? 'story' : 'start' } = chosen;
  return {
    start,
    view: embeds && view === 'workbench' ? 'stage' : view,
    theme: '',
    speed,
    plays: start !== 'moment' && !embeds && mode.type === 'play',
    explores: panel !== null,
    ...chosen,
  };
}

function linkWith(options: Options, shown: SceneLink, props: PageProps): SceneLink {
  const { format, start, view, speed, plays, explores } = options;
  const { mode, atUs } = sharedScene(props);
  const embeds = isEmbedding(format);
  const storyUs = storyUsOf(props);
  const { view: _, ...moment } = shown.scene;
  if (isFigure(props.state.scene)) {
    for (const key of Object.keys(NO_FIGURE)) delete moment[key as keyof typeof NO_FIGURE];
    moment.mode = mode;
  }
  const look: StatedScene = {
    ...(view !== withDefaults({ mode }).view && { view }),
    ...(embeds && explores && view === 'stage' && { controls: 'explore' }),
    speed,
    playing: plays,
  };
  if (mode.type === 'lesson' && start !== 'moment')
    return { run: null, scene: { ...look, mode: modeOf('lesson', { name: mode.name }) } };
  if (mode.type === 'lesson' || shown.run === null) return { run: shown.run, scene: { ...moment, ...look } };

  // An embed has the whole text, so that an article stays the same when a built-in scenario changes.
  const builtIn = embeds ? null : (shown.run.builtIn ?? null);
  const panel = embeds && isArticle(look) ? null : stagePanelOf(props.state);
  if (start !== 'moment') {
    const scene = { ...look, mode: modeOf('play', { panel }), ...(start === 'story' && { atUs: storyUs }) };
    return { run: { text: sharedText(props.viewModel, props.state), builtIn }, scene };
  }
  const run = { text: shown.run.text, builtIn };
  if (embeds && isArticle(look)) return { run, scene: { ...look, atUs } };
  const offersReplay = !embeds && !plays && atUs > 0;
  return { run, scene: { ...moment, ...look, sinceUs: !offersReplay ? null : storyUs < atUs ? storyUs : 0 } };
}

type Choose = (change: Partial<Options>) => void;

function starts(options: Options, choose: Choose, props: PageProps): TemplateResult {
  const { mode } = props.state.scene;
  const storyUs = storyUsOf(props);
  const radio = (start: Options['start'], label: string) =>
    html`<label class="share-check"><input type="radio" name="start" .checked=${options.start === start} @change=${() => choose({ start })} /> ${label}</label>`;
  return html`<div class="share-choices" role="radiogroup" aria-label="Where it opens">
    ${radio('moment', mode.type === 'lesson' ? 'This step' : 'This moment')}
    ${storyUs > 0 ? radio('story', 'From your first command') : nothing}
    ${radio('start', 'From the start')}
  </div>`;
}

function looks(
  { format, view, theme, speed, plays, explores }: Options,
  choose: Choose,
  { state }: PageProps,
): TemplateResult {
  const embeds = isEmbedding(format);
  const isFreePlay = !isGuided(state.scene.mode);
  const fixed = SPEEDS.map((_, at) => [at, speedLabel(at)] as const);
  const speeds = view === 'stage' ? [[null, 'Adapted to the story'] as const, ...fixed] : fixed;
  return html`<div class="share-choices">
    ${selectOption('View', view, VIEW_OPTIONS, (view) => choose({ view }))}
    ${embeds ? selectOption<string>('Colours', theme, THEMES, (theme) => choose({ theme })) : nothing}
    ${selectOption('Speed', view === 'stage' ? speed : (speed ?? DEFAULT_SPEED), speeds, (speed) => choose({ speed }))}
    ${isFreePlay ? checkbox('Play automatically', plays, (plays) => choose({ plays })) : nothing}
    ${isFreePlay && embeds && view === 'stage' ? checkbox('With the five controls', explores, (explores) => choose({ explores })) : nothing}
  </div>`;
}

/** A live playground that shows what others will see. */
function preview({ url, scene, theme }: Snippet, { format }: Options): TemplateResult | typeof nothing {
  if (url === null) return nothing;
  const link = joinUrl('', url);
  const hasPanel = scene.view === 'stage' && scene.mode?.type === 'play' && scene.mode.panel !== null;
  const controls = hasPanel ? 'explore' : isEmbedding(format) && isArticle(scene) ? 'play' : 'none';
  return html`<h3>Preview</h3>${keyed(
    `${link} ${theme} ${controls}`,
    html`<raft-playground class="share-preview ${hasPanel || scene.mode?.type === 'lesson' ? 'tall' : ''}" controls=${controls} inert link=${link} theme=${theme || nothing} ?playing=${scene.playing}></raft-playground>`,
  )}`;
}

function asFile(title: string, { viewModel, state, dispatch }: PageProps): TemplateResult {
  const open = async (event: Event) => {
    const [file] = (event.target as HTMLInputElement).files ?? [];
    if (file) dispatch(await readFile(file));
  };
  return html`<h3>As a file</h3>
    <div class="row wrap"><a class="button" download=${fileName(title)} title=${fileName(title)} href="data:text/plain;charset=utf-8,${encodeURIComponent(sharedText(viewModel, state))}">Save as a file</a>
      <label class="button share-file">Open a file<input type="file" class="visually-hidden" accept=".raft,.svg,.txt,text/plain" @change=${open} /></label>
      <span class="soft">You can also drop or paste a file or its text anywhere on the page.</span></div>`;
}
