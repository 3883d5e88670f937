// The figure editor in the dialog *Share*: the preview and its clip on one side, the choices and the result on the other.

import { html, nothing, type TemplateResult } from 'lit-html';
import { AsyncDirective, directive } from 'lit-html/async-directive.js';
import { withFigure } from '../../../export/figure-files.ts';
import type { Scenario } from '../../../generated/engine.ts';
import { elementHeight, reservedStyle, USUAL_WIDTHS } from '../../../state/figure/height.ts';
import { sharedTitle } from '../../../state/your-run.ts';
import type { PageProps } from '../../card.ts';
import { copyBox } from '../copy-box.ts';
import { type ShareTab, TAB_FORMATS } from '../form.ts';
import { snippetOf, TOO_LONG } from '../run.ts';
import type { Snippet } from '../snippets.ts';
import { choices } from './choices.ts';
import { type ClipEnd, clipTrack } from './clip.ts';
import {
  carriedOver,
  clipOf,
  draftScene,
  draftText,
  type FigureDraft,
  firstDraft,
  isStill,
  sentenceAt,
  sourceOf,
  withSentence,
} from './draft.ts';
import { FigurePreview } from './preview.ts';
import { FigureSaver } from './saver.ts';
import { type RunSurvey, surveyRun } from './survey.ts';
import { WordsEditor } from './words.ts';

interface FigureEditorProps {
  readonly props: PageProps;
  readonly tab: ShareTab;
  chooseFigure(isFigure: boolean): void;
}

/** The edits outlast the dialog, so that an author can close it and add to the run. The key is the scenario as it was opened. */
const drafts = new WeakMap<Scenario, FigureDraft>();

const PROMPT = 'Click here to write a sentence.';

class FigureEditor extends AsyncDirective {
  #given!: FigureEditorProps;
  #draft!: FigureDraft;
  #survey!: RunSurvey;
  /** The clip while one of its handles is being dragged. */
  #dragged: FigureDraft['clip'] | null = null;
  #showsMore = false;
  readonly #preview = new FigurePreview();
  readonly #saver = new FigureSaver(this.#preview, () => this.#redraw());
  readonly #words = new WordsEditor({
    preview: this.#preview,
    draft: () => this.#draft,
    edit: (changes) => this.#edit(changes, this.#preview.atUs),
    goTo: (atUs) => void this.#preview.seek(atUs),
    redraw: () => this.#redraw(),
  });

  render(given: FigureEditorProps): TemplateResult {
    const { tab, chooseFigure } = given;
    const title = sharedTitle(given.props.viewModel, given.props.state);
    const before: FigureEditorProps | undefined = this.#given;
    this.#given = given;
    if (!before) this.#start(given.props);
    if (tab !== before?.tab) this.#show(this.#draft, before ? this.#pausedUs : null);
    const [draft, survey, isForFile] = [this.#draft, this.#survey, tab === 'picture'];
    const toggleMore = () => {
      this.#showsMore = !this.#showsMore;
      this.#redraw();
    };
    const edit = (changes: Partial<FigureDraft>) => {
      const keepsTime = !changes.playback && (changes.fields ?? draft.fields).follow === draft.fields.follow;
      this.#edit(changes, keepsTime ? this.#pausedUs : null);
    };
    const leave = ({ target }: Event) => {
      (target as Element).closest('dialog')?.focus(); // this button is about to go
      chooseFigure(false);
    };
    const snippet = (withFingerprint: boolean) => figureSnippet(draft, title, withFingerprint);
    const { playgroundUrl } = given.props.state;
    const hasClip = !draft.fields.follow && typeof draft.fields.chart !== 'string';
    return html`<div class="figure-editor" @keydown=${keepKeys}>
      <div>${this.#words.preview()}
        ${hasClip ? clipTrack({ draft: { ...draft, clip: this.#dragged ?? draft.clip }, survey, trim: this.#trim, goTo: this.#goTo }) : nothing}
        ${this.#words.list(survey.servers)}</div>
      <div>${choices({ draft, survey, edit, isForFile, showsMore: this.#showsMore, toggleMore })}
        ${
          isForFile
            ? this.#saver.render(draft, title)
            : html`${copyBox({ key: draft, formats: TAB_FORMATS[tab], ifTooLong: TOO_LONG, playgroundUrl, snippet })}
              <p><button type="button" class="link" @click=${leave}>Share the whole playground instead</button></p>`
        }</div>
    </div>`;
  }

  protected override disconnected(): void {
    this.#saver.cancel();
  }

  #start(props: PageProps): void {
    const { state } = props;
    const source = sourceOf(props);
    const kept = drafts.get(state.written.opened);
    this.#survey = surveyRun(source, Math.max(state.scene.atUs, (kept ?? state.scene).clip?.toUs ?? 0));
    const fresh = firstDraft(props, source, this.#survey);
    if (!kept || kept.source === source) this.#draft = kept ?? fresh;
    else this.#draft = carriedOver(kept, fresh);
  }

  get #pausedUs(): number | null {
    return this.#preview.element.paused ? this.#preview.atUs : null;
  }

  #edit(changes: Partial<FigureDraft>, pausedUs: number | null): void {
    this.#draft = { ...this.#draft, ...changes };
    drafts.set(this.#given.props.state.written.opened, this.#draft);
    this.#show(this.#draft, pausedUs);
    this.#given.chooseFigure(true); // which renders this editor again
  }

  #show(draft: FigureDraft, pausedUs: number | null): void {
    const isForFile = this.#given.tab === 'picture';
    const lacksSentence = draft.fields.narration === 'own' && !sentenceAt(draft, draft.clip.toUs);
    const text = draftText(
      lacksSentence ? { ...draft, sentences: withSentence(draft, 0, { text: PROMPT }) } : draft,
    );
    const scene = { ...draftScene(draft), ...(isForFile && { buttons: null, slider: null }) };
    const theme = isForFile ? draft.theme || 'light' : draft.theme;
    // The element keeps the playhead within the operation that it follows.
    const stillUs = draft.fields.follow ? this.#survey.endUs : draft.clip.toUs;
    void this.#preview.show(text, scene, theme, isStill(draft) && !this.#dragged ? stillUs : pausedUs);
  }

  readonly #trim = (clip: FigureDraft['clip'], moved: ClipEnd, isDone: boolean): void => {
    this.#dragged = isDone ? null : clip;
    if (clip.toUs > this.#survey.endUs) this.#survey = surveyRun(this.#draft.source, clip.toUs);
    if (isDone) this.#edit({ clip }, clip[moved]);
    else {
      // With the whole run as its clip, the preview follows the handle without opening the run again.
      this.#show({ ...this.#draft, clip: clipOf(0, this.#survey.endUs) }, clip[moved]);
      this.#redraw();
    }
  };

  /** Shows a moment, and extends the clip to it if necessary. */
  readonly #goTo = (atUs: number): void => {
    const { fromUs, toUs } = this.#draft.clip;
    this.#edit(
      { clip: clipOf(Math.min(fromUs, atUs), isStill(this.#draft) ? atUs : Math.max(toUs, atUs)) },
      atUs,
    );
  };

  #redraw(): void {
    if (this.isConnected) this.setValue(this.render(this.#given));
  }
}

export const figureEditor = directive(FigureEditor);

/** The playground's shortcuts would change the run behind the dialog. */
function keepKeys(event: KeyboardEvent): void {
  if (event.key !== 'Escape' && event.key !== 'Tab') event.stopPropagation();
}

async function figureSnippet(draft: FigureDraft, title: string, withFingerprint: boolean): Promise<Snippet> {
  const [text, stated] = [draftText(draft), draftScene(draft)];
  const snippet = await snippetOf({ run: { text }, scene: stated }, title, withFingerprint);
  const room = await withFigure(text, stated, (figure) => {
    const { plan, scene } = figure;
    const moment = figure.momentAt(scene.atUs);
    return {
      height: elementHeight(plan, moment, scene, USUAL_WIDTHS.wide),
      style: reservedStyle(plan, moment, scene),
    };
  }).catch(() => null); // the preview says what is wrong
  return { ...snippet, theme: draft.theme, ...(room && { room }) };
}
