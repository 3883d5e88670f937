// Opens and closes the card of a row, a server or an entry. A card is about one moment of one text, so it closes when either changes.

import { html, nothing } from 'lit-html';
import type { StepRow } from '../../app/text-editor/folded-rows.ts';
import { Lazy } from '../../base/engine/lazy.ts';
import type { Selection } from '../../diagrams/types.ts';
import { placeholder } from '../../stage/panels/placeholder.ts';
import type { Action } from '../../stage/state/actions.ts';
import { INSPECTOR } from '../../stage/state/view-model.ts';
import type { Composer } from './composer.ts';
import type { LiveText } from './live-text.ts';
import { updateRows } from './unfolded-steps.ts';

const CARD = new Lazy(async () => (await Promise.all([import('./card.ts'), INSPECTOR.load()]))[0]);

interface OpenCard {
  /** `null` for a client or a region, and for a server of a figure with several panels. Their cards have only commands. */
  readonly selection: Selection | null;
  /** Whose commands it has. */
  readonly name: string | null;
  /** Gets the focus back. */
  readonly opener: Element | null;
  /** The row that has opened it. That keeps the focus, so that the arrow keys go on to the next one. */
  readonly row: StepRow | null;
  /** On a narrow page, it lies over the half of the window in which its subject is not. */
  readonly isHigh: boolean;
}

const isLow = ({ top, bottom }: DOMRect): boolean => top + bottom > window.innerHeight;
const serverOf = (selection: Selection | null) => (selection?.type === 'server' ? selection.id : null);

export class CardKeeper {
  readonly #live: LiveText;
  readonly #composer: Composer;
  readonly #root: HTMLElement;
  /** Renders at once, so that the focus can follow. */
  readonly #render: () => void;
  readonly #notify: (text: string) => void;
  #open: OpenCard | null = null;
  /** Counts the requests for a card, because a later one overtakes one that still waits for its picture. */
  #requests = 0;

  constructor(
    live: LiveText,
    composer: Composer,
    root: HTMLElement,
    render: () => void,
    notify: (text: string) => void,
  ) {
    this.#notify = notify;
    this.#live = live;
    this.#composer = composer;
    this.#root = root;
    this.#render = render;
    live.watcher = { left: () => this.#drop(), read: () => void updateRows(live) };
    live.pane.stepListener = {
      toggled: () => {
        if (this.#open?.row) this.close();
        void updateRows(live);
      },
      rowChosen: (line, row, button) => void this.#rowChosen(line, row, button),
    };
  }

  async nameClicked(id: string, box: DOMRect, position?: number): Promise<void> {
    if (this.#composer.answerWith(id)) return;
    await this.#live.showOneCase(position);
    const { preview } = this.#live;
    const isServer = preview.frame?.servers.some((server) => server.id === id);
    await this.#clicked(isServer && preview.hasOnePanel ? { type: 'server', id } : null, id, box);
  }

  async entryClicked(entry: Selection, box: DOMRect): Promise<void> {
    if (this.#live.preview.hasOnePanel) await this.#clicked(entry, null, box);
  }

  async #clicked(selection: Selection | null, name: string | null, box: DOMRect): Promise<void> {
    const { preview, pane } = this.#live;
    const opener = preview.shadowRoot?.activeElement ?? null;
    await preview.pause();
    if (!(await this.#live.settled())) return;
    pane.markRow(null);
    const card = { selection, name, opener, row: null, isHigh: isLow(box) };
    if (await this.#show(card, ++this.#requests)) this.#focus();
  }

  async #rowChosen(line: number, row: StepRow, button: HTMLElement): Promise<void> {
    const { pane, current } = this.#live;
    if (!current) return;
    const request = ++this.#requests;
    const { selection, atUs } = row;
    pane.markRow(row, line);
    void CARD.request();
    await this.#live.lookInside(atUs);
    const isHigh = selection?.type === 'entry'; // a phone has the logs below the cluster
    const card = { selection, name: serverOf(selection), opener: button, row, isHigh };
    if (await this.#show(card, request)) button.scrollIntoView({ block: 'nearest' });
  }

  /** Returns false if the card is no longer wanted. */
  async #show(card: OpenCard, request: number): Promise<boolean> {
    await CARD.load().catch(() => {}); // the placeholder says so
    if (request !== this.#requests) return false;
    this.#open = card;
    this.#live.preview.select(card.selection);
    this.#render();
    return true;
  }

  #focus(): void {
    const card = this.#root.querySelector<HTMLElement>('.editor-card');
    (card?.querySelector<HTMLElement>('[role=menuitem]') ?? card)?.focus({ preventScroll: true });
  }

  #drop(): void {
    this.#requests += 1;
    if (!this.#open) return;
    const { preview, pane, reading } = this.#live;
    this.#open = null;
    preview.select(reading?.scene.selection ?? null);
    // The text may be in the middle of an update.
    queueMicrotask(() => pane.markRow(null));
  }

  readonly close = (): void => {
    if (!this.#open) return;
    const { opener } = this.#open;
    const hasFocus = this.#root.querySelector('.editor-card:focus-within');
    this.#drop();
    this.#live.showAllPanels();
    this.#render();
    if (hasFocus && opener instanceof HTMLElement) opener.focus({ preventScroll: true });
  };

  readonly #dispatch = (action: Action): void => {
    const open = this.#open;
    if (!open) return;
    if (action.type === 'selectionCleared') this.close();
    else if (action.type === 'entrySelected') {
      const selection = { type: 'entry', server: action.server, index: action.index } as const;
      void this.#show({ ...open, selection, name: null }, ++this.#requests);
    } else if (action.type === 'scrubbed') {
      const request = ++this.#requests;
      void this.#live.lookInside(action.atUs).then(() => this.#show(open, request));
    }
  };

  view(): unknown {
    const { preview, current } = this.#live;
    const props = preview.propsWith(this.#dispatch);
    const open = this.#open;
    if (!open || !props || !current || !(open.selection || open.name)) return nothing;
    const classes = `editor-card inspect-card ${open.isHigh ? 'high' : ''} ${open.row ? 'of-row' : ''}`;
    if (!CARD.value)
      return html`<section class=${classes} aria-label="Inspector">${placeholder(CARD)}</section>`;
    const commands = (open.name ? this.#composer.commandsFor(open.name) : []).map(([label, give]) => {
      const run = () => {
        this.close();
        void give();
      };
      return [label, run] as const;
    });
    const skipRule = (rule: string, atUs: number) =>
      CARD.value?.skipRule(this.#live, rule, atUs, (text) => {
        this.close(); // on a phone it would cover the notice
        this.#notify(text);
      });
    return CARD.value.editorCard(props, { ...open, classes, commands, skipRule });
  }
}
