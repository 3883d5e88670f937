// The dialog that shares the running scenario as a link, Markdown, a frame, a tag or a file. It has a preview of what others will see.

import { html, nothing, type TemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { time } from '../explain/format.ts';
import { LINK_PENDING } from '../scenario/links.ts';
import type { Dispatch } from '../state/actions.ts';
import { ARTICLE_HEIGHT, VIEW_NAMES, VIEWS } from '../state/layout.ts';
import { DEFAULT_SPEED, SPEEDS, type State, speedLabel } from '../state/state.ts';
import type { ViewModel } from '../state/view-model.ts';
import { fileName, readFile } from './scenario-file.ts';

/** The forms in which a scenario can be shared. */
const FORMATS = ['Link', 'Markdown', 'Frame', 'Tag'] as const;
type ShareFormat = (typeof FORMATS)[number];
const FORMAT_HELP: Readonly<Record<ShareFormat, string>> = {
  Link: 'For chats, mails and bookmarks. The link contains the whole scenario. It is not sent to any server.',
  Markdown: 'For a README, an issue or a wiki.',
  Frame: 'For a blog or a course: a live playground inside your page.',
  Tag: 'For your own page, without a frame. The scenario is the content of the tag.',
};

/** The options in the dialog. */
interface Choice {
  readonly format: ShareFormat;
  readonly view: string;
  readonly theme: string;
  /** A number; empty for the view's own speed. */
  readonly speed: string;
  readonly atCurrentTime: boolean;
  readonly play: boolean;
}

const isEmbedding = (format: string | undefined): boolean => format === 'Frame' || format === 'Tag';
const isArticle = ({ format, view }: Choice): boolean => isEmbedding(format) && view === STAGE;

/** A link shows what its author sees. In place of the workbench, another page gets the stage, which fits into an article. */
const choiceOf = ({ fields, soloView, speed, hasOwnSpeed, atUs }: State): Choice => ({
  format: FORMATS.find((format) => format === fields['share way']) ?? 'Link',
  view:
    fields['share view'] ??
    (soloView !== null ? nameOf(soloView) : isEmbedding(fields['share way']) ? STAGE : ''),
  theme: fields['share theme'] ?? '',
  speed: fields['share speed'] ?? (hasOwnSpeed ? String(SPEEDS[speed]) : ''),
  atCurrentTime: (fields['share here'] ?? (atUs > 0 ? 'yes' : '')) !== '',
  play: (fields['share play'] ?? '') !== '',
});

const nameOf = (view: (typeof VIEWS)[number]): string => VIEW_NAMES[view].toLowerCase();
const STAGE = nameOf('stage');
const quoted = (text: string): string =>
  text.replace(/&/g, '&amp;').replace(/</g, '&lt;').replace(/"/g, '&quot;');

/** The views, the simplest one first. */
const VIEW_OPTIONS: readonly (readonly [value: string, label: string])[] = [
  [STAGE, 'Stage: one picture, one sentence'],
  ['', 'Workbench: all views'],
  ...VIEWS.filter((view) => view !== 'stage').map((view) => [nameOf(view), VIEW_NAMES[view]] as const),
];

/** The speed to name in the shared text. Empty if the view would choose the same one. */
const ownSpeed = ({ view, speed }: Choice): string =>
  view !== STAGE && SPEEDS[DEFAULT_SPEED] === Number(speed) ? '' : speed;

/** The stage adapts its speed to the story. All other views play at a fixed one. */
function speedOptions({ view }: Choice): (readonly [value: string, label: string])[] {
  const isOwn = (at: number) => view === STAGE || at !== DEFAULT_SPEED;
  const fixed = SPEEDS.map((speed, at) => [isOwn(at) ? String(speed) : '', speedLabel(at)] as const);
  return view === STAGE ? [['', 'Adapted to the story'], ...fixed] : fixed;
}

/** The part of the link after the `#`, with the chosen options. */
function linkWithOptions(choice: Choice, fragment: string, atUs: number): string {
  const { view, play } = choice;
  const speed = ownSpeed(choice);
  const at = momentOf(choice, atUs);
  const options = [
    view && !isArticle(choice) && `/view=${view}`,
    speed && `/speed=${speed}`,
    at && `/at=${at}`,
    at && play && '/play=1',
  ];
  return fragment + options.filter(Boolean).join('');
}

/** The moment that the preview shows; empty for the start. */
const momentOf = ({ atCurrentTime }: Choice, atUs: number): string =>
  atCurrentTime && atUs > 0 ? `${atUs / 1000}ms` : '';

/** The text for the reader to copy. */
export function shareText(
  choice: Choice,
  fragment: string,
  text: string,
  title: string,
  atUs: number,
  page: string,
): string {
  const { format, view, theme, play } = choice;
  const attributes = (pairs: readonly (readonly [string, string | boolean])[]) =>
    pairs
      .filter(([, value]) => value !== '' && value !== false)
      .map(([name, value]) => (value === true ? ` ${name}` : ` ${name}="${quoted(String(value))}"`))
      .join('');
  if (format === 'Tag')
    return `<script type="module" src="${quoted(page)}embed/raft-playground.js"></script>\n<raft-playground${attributes(
      [
        ['at', momentOf(choice, atUs)],
        ['view', view],
        ['theme', theme],
        ['speed', ownSpeed(choice)],
        ['playing', play],
      ],
    )}>\n${quoted(text.trim())}\n</raft-playground>`;
  const target = linkWithOptions(choice, fragment, atUs);
  const query = `?embed${view && `&view=${view}`}${theme && `&theme=${theme}`}${play ? '&playing' : ''}`;
  switch (format) {
    case 'Link':
      return `${page}#${target}`;
    case 'Markdown':
      return `[${title.replace(/[\\[\]*_~`<!]/g, '\\$&')}](${page}#${target})`;
    case 'Frame':
      return `<iframe${attributes([
        ['src', `${page}${query}#${target}`],
        ['title', title],
        ['loading', 'lazy'],
        ['width', '100%'],
        ['height', String(isArticle(choice) ? ARTICLE_HEIGHT : 480)],
        ['frameborder', isArticle(choice) && '0'],
      ])}></iframe>`;
  }
}

export function share({ frame, text }: ViewModel, state: State, dispatch: Dispatch): TemplateResult {
  const choice = choiceOf(state);
  const { fields, atUs } = state;
  const title = frame.title || 'Raft Playground';
  const fragment = fields.link === LINK_PENDING ? undefined : fields.link;
  const edit = (name: string, value: string) =>
    dispatch({ type: 'fieldEdited', name: `share ${name}`, value });
  const tooLong = fragment === '' && choice.format !== 'Tag';
  const page = location.href.replace(/[?#].*$/s, '');
  const content =
    tooLong || fragment === undefined ? '' : shareText(choice, fragment, text, title, atUs, page);
  const open = async (event: Event) => {
    const [file] = (event.target as HTMLInputElement).files ?? [];
    if (file) dispatch(await readFile(file));
  };
  return html`<div class="row wrap share-ways segments" role="group" aria-label="Share as">${FORMATS.map(
    (format) =>
      html`<button type="button" aria-pressed=${format === choice.format} @click=${() => edit('way', format)}>${format}</button>`,
  )}</div>
    <p class="soft">${FORMAT_HELP[choice.format]}</p>
    ${
      tooLong
        ? html`<p role="status">This scenario is too long for a link. Save it as a file, or use the tag.</p>`
        : html`<textarea class="field mono share-text" aria-label="Text to copy" readonly rows="4" .value=${content} @focus=${(event: Event) => (event.target as HTMLTextAreaElement).select()}></textarea>
          <div class="row wrap"><button type="button" class="button primary" ?disabled=${content === ''} @click=${(event: Event) => void copy(event, content, edit)}>Copy</button>
            <span class="soft" role="status">${copyStatus(content, fields)}</span></div>`
    }
    <div class="share-choices">
      ${selectOption('View', choice.view, VIEW_OPTIONS, (value) => edit('view', value))}
      ${
        isEmbedding(choice.format)
          ? selectOption(
              'Colours',
              choice.theme,
              [
                ['', 'As the reader’s system'],
                ['light', 'Light'],
                ['dark', 'Dark'],
              ],
              (value) => edit('theme', value),
            )
          : nothing
      }
      ${selectOption('Speed', ownSpeed(choice), speedOptions(choice), (value) => edit('speed', value))}
      ${checkbox(`Start at the current time, ${time(atUs)}`, choice.atCurrentTime && atUs > 0, (on) => edit('here', on))}
      ${checkbox('Play automatically', choice.play, (on) => edit('play', on))}
    </div>
    ${fragment ? preview(choice, fragment, atUs) : nothing}
    <h3>As a file</h3>
    <div class="row wrap"><a class="button" download=${fileName(title)} title=${fileName(title)} href="data:text/plain;charset=utf-8,${encodeURIComponent(text)}">Save as a file</a>
      <label class="button share-file">Open a file<input type="file" class="visually-hidden" accept=".raft,.txt,text/plain" @change=${open} /></label>
      <span class="soft">You can also drop or paste a file or its text anywhere on the page.</span></div>`;
}

/** Whether the text is ready, copied, or selected for the reader to copy. */
const copyStatus = (content: string, fields: State['fields']): string => {
  if (content === '') return 'Creating the link…';
  if (fields['share copied'] === content) return 'Copied';
  if (fields['share selected'] === content)
    return 'The browser does not allow the page to copy. The text is selected: press Ctrl+C, or ⌘C on a Mac.';
  return `${content.length} characters`;
};

/** A live preview of the shared playground. */
const preview = (choice: Choice, fragment: string, atUs: number): TemplateResult => {
  const link = linkWithOptions(choice, fragment, atUs);
  const { theme, play } = choice;
  return html`<h3>Preview</h3>${keyed(
    `${link} ${theme} ${play} ${isArticle(choice)}`,
    html`<raft-playground class="share-preview" view=${isArticle(choice) ? STAGE : nothing} controls=${isArticle(choice) ? 'play' : 'none'} inert link=${link} theme=${theme || nothing} ?playing=${play}></raft-playground>`,
  )}`;
};

const selectOption = (
  label: string,
  chosen: string,
  options: readonly (readonly [value: string, label: string])[],
  choose: (value: string) => void,
): TemplateResult =>
  html`<label class="share-choice">${label} <select class="field" @change=${(event: Event) => choose((event.target as HTMLSelectElement).value)}>${options.map(
    ([value, text]) => html`<option value=${value} .selected=${value === chosen}>${text}</option>`,
  )}</select></label>`;

const checkbox = (label: string, on: boolean, choose: (value: string) => void): TemplateResult =>
  html`<label class="share-check"><input type="checkbox" .checked=${on} @change=${(event: Event) => choose((event.target as HTMLInputElement).checked ? 'yes' : '')} /> ${label}</label>`;

/** Copies the text. If the browser does not allow this, the text is selected, so that the reader can copy it. */
async function copy(
  event: Event,
  content: string,
  edit: (name: string, value: string) => void,
): Promise<void> {
  const field = (event.currentTarget as Element).closest('.sheet-body')?.querySelector('textarea');
  try {
    await navigator.clipboard.writeText(content);
    edit('copied', content);
  } catch {
    field?.focus();
    field?.select();
    edit(document.execCommand('copy') ? 'copied' : 'selected', content);
  }
}
