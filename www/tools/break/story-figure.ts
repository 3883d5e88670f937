// The element <raft-break-story>: the story of a rule's answer. Of its header, it shows only the panel in which Raft breaks.

import { html, nothing, type TemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { RaftPlayground } from '../../app/element.ts';
import { PLAIN_PAGE } from '../../features/figures/state/surroundings.ts';
import type { ViewModel } from '../../stage/state/view-model.ts';
import { sheetOf } from '../../stage/style/sheets.ts';
import { breakingPanel } from './breaking-panel.ts';
import style from './story-figure.css?inline';

customElements.define(
  'raft-break-story',
  class extends RaftPlayground {
    protected override readonly guest = true;

    constructor() {
      super();
      this.shadowRoot?.adoptedStyleSheets.push(sheetOf(style));
    }

    override connectedCallback(): void {
      super.connectedCallback();
      this.setHost({ surroundings: PLAIN_PAGE }); // the page has a card around it already
    }

    /** The player is as high as the screen. */
    override attributeChangedCallback(name: string, before: string | null, value: string | null): void {
      super.attributeChangedCallback(name, before, value);
      if (name === 'controls' && value !== null) this.scrollIntoView();
    }

    protected override draw(viewModel: ViewModel): TemplateResult {
      const { scene, figure } = this.state;
      const form = figure?.plan.form;
      const deciding = form?.kind === 'stills' ? breakingPanel(form.stills) : null;
      return this.drawPage({
        viewModel,
        state: { ...this.state, scene: { ...scene, deciding } },
        dispatch: this.act,
      });
    }

    /** Space scrolls the page, unless the figure has the focus. */
    protected override takesKeyInArticle(event: KeyboardEvent): boolean {
      return event.currentTarget === this && super.takesKeyInArticle(event);
    }
  },
);

/** The element reads its text only once, so each story gets a new one. */
export const storyFigure = (text: string, plays: boolean): unknown =>
  keyed(
    text,
    html`<raft-break-story controls=${plays ? 'steps' : nothing}><pre hidden>${text}</pre></raft-break-story>`,
  );
