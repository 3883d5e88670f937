// The dialog that shares the running scenario as a link, Markdown, a frame, a tag or a file. It has a preview of what others will see.

import { html, nothing, type TemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { time } from '../explain/format.ts';
import type { Scenario } from '../generated/engine.ts';
import { LINK_PENDING } from '../scenario/links.ts';
import { readersStartUs } from '../scenario/readers-start.ts';
import type { Dispatch } from '../state/actions.ts';
import { VIEW_NAMES, VIEWS } from '../state/layout.ts';
import { linkedUs, panelNotes } from '../state/panel-notes.ts';
import { DEFAULT_SPEED, SPEEDS, type State, speedLabel } from '../state/state.ts';
import type { ViewModel } from '../state/view-model.ts';
import { sharedText, titleOf } from '../state/your-run.ts';
import { copyField } from './clipboard.ts';
import { fileName, readFile } from './scenario-file.ts';
import {
  type Choice,
  FORMATS,
  isEmbeddedStage,
  isEmbedding,
  linkWithOptions,
  ownSpeed,
  type ShareFormat,
  STAGE,
  shareText,
  showsPanel,
} from './share-texts.ts';

const FORMAT_NAMES: Readonly<Record<ShareFormat, string>> = {
  Link: 'Link',
  Markdown: 'Markdown',
  Frame: 'Embed: frame',
  Tag: 'Embed: tag',
};
const FORMAT_HELP: Readonly<Record<ShareFormat, string>> = {
  Link: 'For chats, mails and bookmarks. The link contains the whole scenario. It is not sent to any server.',
  Markdown: 'For a README, an issue or a wiki.',
  Frame: 'For a blog or a course: a live playground inside your page.',
  Tag: 'For your own page, without a frame. If that page is on another host, this one must send the header Access-Control-Allow-Origin (CORS). GitHub Pages does. A frame needs no header.',
};

/** Whether the shared run opens at the playhead. Otherwise it opens where the reader's story begins. A comparison of reads is about this moment. */
const startsHere = ({ fields, stagePanel }: State): boolean =>
  (fields['share here'] ?? (stagePanel === 'reads' ? 'yes' : '')) !== '';

/** A link shows what its author sees. In place of the workbench, another page gets the stage, which fits into an article. */
function choiceOf(state: State, scenario: Scenario): Choice {
  const { fields, soloView, speed, hasOwnSpeed, written } = state;
  const format = FORMATS.find((one) => one === fields['share way']) ?? 'Link';
  const storyUs = readersStartUs(scenario, written.opened) ?? 0;
  const isChecked = (name: string, byDefault: boolean) =>
    fields[name] === undefined ? byDefault : fields[name] !== '';
  return {
    format,
    view: fields['share view'] ?? (soloView !== null ? nameOf(soloView) : isEmbedding(format) ? STAGE : ''),
    theme: fields['share theme'] ?? '',
    speed: fields['share speed'] ?? (hasOwnSpeed ? String(SPEEDS[speed]) : ''),
    atUs: startsHere(state) ? linkedUs(state) : storyUs,
    play: isChecked('share play', !startsHere(state) && !isEmbedding(format)),
    explores: isChecked('share controls', state.stagePanel !== null),
    panel: Object.entries(panelNotes(state))
      .map(([name, value]) => `/${name}=${value}`)
      .join(''),
  };
}

const nameOf = (view: (typeof VIEWS)[number]): string => VIEW_NAMES[view].toLowerCase();

/** The views, the simplest one first. */
const VIEW_OPTIONS: readonly (readonly [value: string, label: string])[] = [
  [STAGE, 'Stage: one picture, one sentence'],
  ['', 'Workbench: all views'],
  ...VIEWS.filter((view) => view !== 'stage').map((view) => [nameOf(view), VIEW_NAMES[view]] as const),
];

/** The stage adapts its speed to the story. All other views play at a fixed one. */
function speedOptions({ view }: Choice): (readonly [value: string, label: string])[] {
  const isOwn = (at: number) => view === STAGE || at !== DEFAULT_SPEED;
  const fixed = SPEEDS.map((speed, at) => [isOwn(at) ? String(speed) : '', speedLabel(at)] as const);
  return view === STAGE ? [['', 'Adapted to the story'], ...fixed] : fixed;
}

export function share(viewModel: ViewModel, state: State, dispatch: Dispatch): TemplateResult {
  const choice = choiceOf(state, viewModel.scenario);
  const { fields } = state;
  const title = titleOf(viewModel, state) || 'Raft Playground';
  const text = sharedText(viewModel, state);
  const fragment = fields.link === LINK_PENDING ? undefined : fields.link;
  const edit = (name: string, value: string) =>
    dispatch({ type: 'fieldEdited', name: `share ${name}`, value });
  const tooLong = fragment === '' && choice.format !== 'Tag';
  const page = location.href.replace(/[?#].*$/s, '');
  const content = tooLong || fragment === undefined ? '' : shareText(choice, { page, fragment, text, title });
  const open = async (event: Event) => {
    const [file] = (event.target as HTMLInputElement).files ?? [];
    if (file) dispatch(await readFile(file));
  };
  return html`${formatButtons(choice.format, edit)}
    ${
      tooLong
        ? html`<p role="status">This scenario is too long for a link. Save it as a file, or use the tag.</p>`
        : copyRow(content, fields, edit)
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
      ${checkbox(`Start at this moment, ${time(linkedUs(state))}`, startsHere(state), (on) => edit('here', on))}
      ${checkbox('Play automatically', choice.play, (on) => edit('play', on))}
      ${isEmbeddedStage(choice) ? checkbox('With the five controls', choice.explores, (on) => edit('controls', on)) : nothing}
    </div>
    ${startsHere(state) ? nothing : html`<p class="soft">It begins ${choice.atUs > 0 ? `just before your first command, at ${time(choice.atUs)}` : 'at the start of the run'}.</p>`}
    ${fragment ? preview(choice, fragment) : nothing}
    <h3>As a file</h3>
    <div class="row wrap"><a class="button" download=${fileName(title)} title=${fileName(title)} href="data:text/plain;charset=utf-8,${encodeURIComponent(text)}">Save as a file</a>
      <label class="button share-file">Open a file<input type="file" class="visually-hidden" accept=".raft,.txt,text/plain" @change=${open} /></label>
      <span class="soft">You can also drop or paste a file or its text anywhere on the page.</span></div>`;
}

/** Changes a field of the dialog. */
type Edit = (name: string, value: string) => void;

export const formatButtons = (chosen: ShareFormat, edit: Edit, help = FORMAT_HELP[chosen]): TemplateResult =>
  html`<div class="row wrap share-ways segments" role="group" aria-label="Share as">${FORMATS.map(
    (format) =>
      html`<button type="button" aria-pressed=${format === chosen} @click=${() => edit('way', format)}>${FORMAT_NAMES[format]}</button>`,
  )}</div>
    <p class="soft">${help}</p>`;

/** The text to share, and the button that copies it. */
export const copyRow = (content: string, fields: State['fields'], edit: Edit): TemplateResult =>
  html`<textarea class="field mono share-text" aria-label="Text to copy" readonly rows="4" .value=${content} @focus=${(event: Event) => (event.target as HTMLTextAreaElement).select()}></textarea>
    <div class="row wrap"><button type="button" class="button primary" ?disabled=${content === ''} @click=${(event: Event) => void copy(event, edit)}>Copy</button>
      <span class="soft" role="status">${copyStatus(content, fields)}</span></div>`;

/** Whether the text is ready, copied, or selected for the reader to copy. */
const copyStatus = (content: string, fields: State['fields']): string => {
  if (content === '') return 'Creating the link…';
  return (fields['share copied'] === content && fields['share outcome']) || `${content.length} characters`;
};

/** A live preview of the shared playground. */
const preview = (choice: Choice, fragment: string): TemplateResult => {
  const link = linkWithOptions(choice, fragment);
  const { theme, play } = choice;
  const controls = showsPanel(choice) ? 'explore' : isEmbeddedStage(choice) ? 'play' : 'none';
  return html`<h3>Preview</h3>${keyed(
    `${link} ${theme} ${play} ${controls}`,
    html`<raft-playground class="share-preview" view=${controls === 'none' ? nothing : STAGE} controls=${controls} inert link=${link} theme=${theme || nothing} ?playing=${play}></raft-playground>`,
  )}`;
};

export const selectOption = (
  label: string,
  chosen: string,
  options: readonly (readonly [value: string, label: string])[],
  choose: (value: string) => void,
): TemplateResult =>
  html`<label class="share-choice">${label} <select class="field" @change=${(event: Event) => choose((event.target as HTMLSelectElement).value)}>${options.map(
    ([value, text]) => html`<option value=${value} .selected=${value === chosen}>${text}</option>`,
  )}</select></label>`;

export const checkbox = (label: string, on: boolean, choose: (value: string) => void): TemplateResult =>
  html`<label class="share-check"><input type="checkbox" .checked=${on} @change=${(event: Event) => choose((event.target as HTMLInputElement).checked ? 'yes' : '')} /> ${label}</label>`;

async function copy(event: Event, edit: Edit): Promise<void> {
  const field = (event.currentTarget as Element).closest('.sheet-body')?.querySelector('textarea');
  if (!field) return;
  const { value } = field;
  edit('outcome', await copyField(field));
  edit('copied', value);
}
