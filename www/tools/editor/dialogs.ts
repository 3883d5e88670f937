// The contents of the editor's dialogs: *Examples*, *Picture* and *Export*.

import { html, nothing, type TemplateResult } from 'lit-html';
import { CopyBox } from '../../features/share/copy-box.ts';
import { checkbox } from '../../features/share/inputs.ts';
import { TOO_LONG } from '../../features/share/run.ts';
import type { ShareFormat } from '../../features/share/snippets.ts';
import { time } from '../../run/explain/format.ts';
import type { AnswerStory } from '../../run/scenario/answer-stories.ts';
import { icons } from '../../stage/panels/icons.ts';
import { draftNames } from './draft-names.ts';
import {
  deleteDraft,
  type EditorEntry,
  type SavedDraft,
  savedDrafts,
  storeDraft,
  unsavedDrafts,
} from './drafts.ts';
import { ANSWER_STORIES, EXAMPLES, emptyCluster, exampleText, FIGURES } from './examples.ts';
import { falseCaptionNotice } from './false-captions.ts';
import type { LiveText } from './live-text.ts';
import { exclusive } from './options/choices.ts';
import { asKind, type Kind, kindLabel, kindOf, kindsOf } from './options/kinds.ts';
import { optionValues } from './options/panel.ts';
import { figureFileStem, figureSnippet, hasOwnSolution, linkToPlayhead } from './publish.ts';
import { momentAfter, type Reading } from './reading.ts';
import { FigureSaver } from './saver.ts';
import { overviewOf, Thumbnails } from './thumbnails.ts';

export interface DialogHost {
  readonly live: LiveText;
  /** Aborts when the dialog closes. */
  readonly signal: AbortSignal;
  readonly redraw: () => void;
  readonly close: () => void;
}

export interface EditorDialog {
  readonly title: 'Examples' | 'Picture' | 'Export';
  view(): TemplateResult;
}

const tile = (label: string, image: unknown, choose: () => void, isChosen?: boolean): TemplateResult =>
  html`<button type="button" class="tile" aria-pressed=${isChosen ?? nothing} @click=${choose}><span>${image}</span>${label}</button>`;

const EVICTION_NOTE =
  'A browser can delete drafts: Safari does after seven days without a visit. To keep one, choose Export, then Save the text.';

export function examplesDialog(
  { signal, redraw }: DialogHost,
  open: (entry: EditorEntry, example?: string) => void,
  openFile: (file: File) => void,
): EditorDialog {
  const thumbnails = new Thumbnails(redraw, signal);
  ANSWER_STORIES.load().then(redraw, redraw);
  const drafts = savedDrafts();
  const unsaved = unsavedDrafts();
  const names = draftNames([...drafts, ...unsaved].map(({ text }) => text));
  function draftButton(entry: EditorEntry, at: number, status: string, isDeleted = false): TemplateResult {
    const { summary, difference } = names[at] ?? {};
    return html`<button type="button" class="draft" ?disabled=${isDeleted} @click=${() => open(entry)}><span>${summary}${difference && html` <small class="soft">${difference}</small>`}</span><span class="soft">${status}</span></button>`;
  }
  const unsavedRow = (entry: EditorEntry, at: number) =>
    html`<li>${draftButton(entry, drafts.length + at, 'only in this tab')}</li>`;
  const deleted = new Map<string, SavedDraft>();
  function example([name, label]: (typeof EXAMPLES)[number]): TemplateResult {
    const text = exampleText(name) ?? '';
    return tile(
      label,
      thumbnails.image(name, () => overviewOf(text)),
      () => open({ text }, name),
    );
  }
  const figure = ({ name, title, text }: (typeof FIGURES)[number]) =>
    html`<li><button type="button" @click=${() => open({ text }, name)}>${title}</button></li>`;
  const empty = (servers: number) =>
    html`<button type="button" class="share-button" @click=${() => open({ text: emptyCluster(servers) })}>${servers} servers</button>`;
  function row(draft: SavedDraft, at: number): TemplateResult {
    const { text, key, savedAt } = draft;
    const isDeleted = deleted.has(key);
    const toggle = () => {
      const removed = deleted.get(key);
      if (!removed) deleted.set(key, deleteDraft(draft));
      else if (storeDraft(removed) === null) deleted.delete(key);
      redraw();
    };
    const date = new Date(savedAt).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' });
    const label = `${isDeleted ? 'Restore' : 'Delete'} the draft of ${date}`;
    return html`<li>${draftButton({ text, key }, at, date, isDeleted)}
      <button type="button" class="tool small" aria-label=${label} title=${label} @click=${toggle}>${isDeleted ? icons.undo : icons.close}</button></li>`;
  }
  function fileChosen({ target }: Event): void {
    const [file] = (target as HTMLInputElement).files ?? [];
    if (file) openFile(file);
  }
  const view =
    () => html`<div class="share-buttons"><span class="soft">Start empty:</span>${[3, 5].map(empty)}
      <label class="share-button share-file">Open an SVG or a text<input type="file" class="visually-hidden" accept=".svg,.raft,.txt" @change=${fileChosen} /></label></div>
    ${names.length > 0 ? html`<h3>Your drafts</h3><ul class="drafts">${unsaved.map(unsavedRow)}${drafts.map(row)}</ul><p class="soft drafts-note">${EVICTION_NOTE}</p>` : nothing}
    <div class="tiles">${EXAMPLES.map(example)}</div>
    <section class="answer-stories"><h3>Figures <a class="link" href="figures/">See them all</a></h3><ul>${FIGURES.map(figure)}</ul></section>
    ${answerList(({ slug, text }) => open({ text }, `questions/${slug}`))}`;
  return { title: 'Examples', view };
}

function answerList(open: (story: AnswerStory) => void): unknown {
  const { value, failures } = ANSWER_STORIES;
  if (value === null)
    return html`<p class="soft">${failures > 0 ? 'The other examples could not be loaded. Are you offline?' : 'Loading more examples…'}</p>`;
  const item = (story: AnswerStory) =>
    html`<li><button type="button" @click=${() => open(story)}>${story.question}</button></li>`;
  return value.STORY_GROUPS.map(
    ({ title, stories }) =>
      html`<section class="answer-stories"><h3>${title}</h3><ul>${stories.map(item)}</ul></section>`,
  );
}

export function pictureDialog({ live, signal, redraw, close }: DialogHost, reading: Reading): EditorDialog {
  const thumbnails = new Thumbnails(redraw, signal);
  const { draft, survey } = optionValues(reading);
  function option(kind: Kind): TemplateResult {
    const image = thumbnails.image(kind, async () => overviewOf(await asKind(draft, survey, kind)));
    const choose = async () => {
      const text = await asKind(draft, survey, kind);
      if (signal.aborted) return;
      live.pane.replace(text);
      close();
    };
    return tile(kindLabel(kind), image, choose, kind === kindOf(draft));
  }
  return { title: 'Picture', view: () => html`<div class="tiles">${kindsOf(survey).map(option)}</div>` };
}

const EXPORT_TABS = [
  ['picture', 'Picture or GIF'],
  ['live', 'Live picture'],
  ['embed', 'Embed'],
  ['link', 'Link'],
] as const;
export type ExportTab = (typeof EXPORT_TABS)[number][0];

export function exportDialog(
  { live, signal, redraw, close }: DialogHost,
  reading: Reading,
  first: ExportTab,
  reopen: (tab: ExportTab) => void,
): EditorDialog {
  const { text } = reading;
  const { draft } = optionValues(reading);
  const { atUs } = live.preview;
  const stem = figureFileStem(text);
  const stopCount = live.preview.figure?.plan.stops.length ?? 0;
  const firstUs = reading.scene.atUs ?? live.preview.figure?.plan.atUs ?? 0;
  const saver = new FigureSaver({ draft, atUs, firstUs, stem, stopCount }, redraw, signal);
  const { line } = live.pane;
  let moment = momentAfter(reading, line) === atUs ? `after line ${line}` : `at ${time(atUs)}`;
  if (atUs < draft.clip.fromUs && (draft.story || reading.scene.clip)) moment = 'at which the figure starts';
  if (atUs > (reading.scene.clip?.toUs ?? Infinity)) moment = 'at which the clip ends';
  let tab = first;
  const choose = (chosen: ExportTab) => {
    tab = chosen;
    redraw();
  };
  const notice = falseCaptionNotice(text, (repaired) => {
    close();
    live.pane.replace(repaired);
    reopen(tab);
  });
  const here = linkToPlayhead(live);
  let seen: { seenUs: number } | undefined;
  const openHere = (isOn: boolean) => {
    seen = isOn && here ? { seenUs: here.seenUs } : undefined;
    redraw();
  };
  let hasSolution = false;
  const leaveOutSolution = (isOn: boolean) => {
    hasSolution = !isOn;
    redraw();
  };
  const embedFormats: ShareFormat[] = reading.scene.chart === undefined ? ['block', 'tag', 'frame'] : ['svg'];
  const copyBox = new CopyBox(redraw);
  const copying = (isEmbedded: boolean) => [
    copyBox.render({
      key: isEmbedded || `${seen?.seenUs} ${hasSolution}`,
      formats: isEmbedded ? embedFormats : ['link', 'markdown'],
      ifTooLong: TOO_LONG,
      playgroundUrl: null,
      snippet: (withFingerprint) =>
        figureSnippet(text, isEmbedded, withFingerprint, isEmbedded ? undefined : seen, hasSolution),
    }),
    hasOwnSolution(reading.scene) && !isEmbedded
      ? checkbox('Without the solution', !hasSolution, leaveOutSolution)
      : nothing,
    here && !isEmbedded ? checkbox(`Open at ${here.label}`, seen !== undefined, openHere) : nothing,
  ];
  const view =
    () => html`<div class="share-buttons" role="group" aria-label="Export as">${exclusive(EXPORT_TABS, tab, choose)}
      <a class="link" download="${stem}.raft" href="data:text/plain;charset=utf-8,${encodeURIComponent(text.toWellFormed())}">Save the text</a></div>
    ${notice === nothing ? nothing : html`<p class="share-warning">${notice}</p>`}
    ${tab === 'picture' || tab === 'live' ? saver.render(moment, tab === 'live') : copying(tab === 'embed')}`;
  return { title: 'Export', view };
}
