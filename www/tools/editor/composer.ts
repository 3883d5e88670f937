// Writes lines by clicking: the buttons below the picture, the commands of a server, and the questions that they ask.

import { html, nothing, type TemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { lineBeforeCommand, lineBeforeStep, withSayReplaced } from '../../app/text-editor/line-edits.ts';
import { outlineOf } from '../../base/engine/outline.ts';
import { captionText } from '../../diagrams/appearance.ts';
import { toggle } from '../../features/share/inputs.ts';
import { time } from '../../run/explain/format.ts';
import { sayLineAt } from '../../run/explain/say-lines.ts';
import { withPressed } from '../../run/scenario/chooser.ts';
import { withFields } from '../../stage/scene/edit-figure-text.ts';
import { LONGEST_NAME, NAMES } from '../../stage/scene/figure-formats.ts';
import { TIME } from '../../stage/scene/formats.ts';
import { withAllStops, wouldLoseStops } from './all-stops.ts';
import { withLine, withTryIfFailing } from './failing-step.ts';
import type { LiveText } from './live-text.ts';
import { type Offer, type Reply, type Shortcut, StepOffers, type StepPrompt } from './prompts.ts';
import { errorsOf, isPlayed, lineAtMoment, momentAfter, type Reading } from './reading.ts';

interface OpenPrompt {
  readonly prompt: StepPrompt;
  chosen: readonly string[];
  typed: string;
  hasOption?: boolean;
}

/** Its message says why an answer cannot be used. */
class WrongAnswer extends Error {}

export class Composer {
  readonly #live: LiveText;
  readonly #root: HTMLElement;
  /** Renders at once, so that the focus can follow. */
  readonly #render: () => void;
  #open: OpenPrompt | null = null;
  #error = '';
  /** Gets the focus back after a question. */
  #opener: Element | null = null;
  /** A step is written only after it has been tried. */
  #writing: Promise<void> = Promise.resolve();
  readonly #showText: () => void;

  constructor(live: LiveText, root: HTMLElement, render: () => void, showText: () => void) {
    this.#showText = showText;
    this.#live = live;
    this.#root = root;
    this.#render = render;
  }

  /** For each server that the open question offers: whether it is chosen. */
  get picked(): ReadonlyMap<string, boolean> {
    const open = this.#open;
    return new Map(open?.prompt.candidates.map((id) => [id, open.chosen.includes(id)]));
  }

  get #offers(): StepOffers | null {
    const { reading, preview } = this.#live;
    return reading && preview.frame && new StepOffers(reading, preview.frame);
  }

  /** Drops the question, which was about another text. */
  reset(): void {
    this.#open = null;
    this.#error = '';
  }

  readonly cancel = (): void => {
    if (this.#open) this.#continue(() => null);
  };

  /** Answers the open question with a name that was clicked. Returns false if there is no question. */
  answerWith(id: string): boolean {
    const open = this.#open;
    if (open) this.#choose(open, id);
    return open !== null;
  }

  /** The commands on the card of a server, a client or a region. */
  commandsFor(id: string): [label: string, give: () => Promise<void>][] {
    const { reading, preview } = this.#live;
    if (!reading) return [];
    const server = preview.frame?.servers.find((one) => one.id === id);
    const offers = (server && this.#offers?.menu(server)) ?? [];
    const give = async (reply: Reply) => {
      if (await this.#begin()) this.#continue(() => reply);
    };
    const renaming: Offer = ['Rename…', this.#renaming(reading, id)];
    return [...offers, renaming].map(([label, reply]) => [label, () => give(reply)]);
  }

  /** Edits the author's sentence that is shown. An automatic one is the start of a new one. */
  async sentenceClicked(shown: string): Promise<void> {
    const reading = await this.#begin();
    const { pane, preview } = this.#live;
    const offers = this.#offers;
    if (!reading || !offers) return;
    const said = reading.scenario.script.findLast(
      ({ atUs, command }) => command.type === 'say' && atUs <= preview.atUs,
    );
    const own = reading.lines.find(({ timed, step, atUs }) => (step ? atUs === said?.atUs : timed === said));
    const caption = captionText(
      preview.figure?.plan ?? {},
      sayLineAt(reading.scenario, preview.atUs) ?? { text: '' },
    );
    // A line break or a missing space may set a headline apart.
    const isShown = caption !== '' && shown.replace(/\s/g, '').includes(caption.replace(/\s/g, ''));
    if (said?.command.type !== 'say' || !own || !isShown) return this.#continue(() => offers.sentence(shown));
    const { text, about, condition } = said.command;
    const prompt = offers.sentence(text || caption);
    const answer: StepPrompt['answer'] = (ids, typed) => {
      const statement = `${prompt.answer(ids, typed)}${condition ? ` while ${condition}` : ''}`;
      if (typed === '') pane.removeLine(own.line);
      else pane.changeLine(own.line, (line) => withSayReplaced(line, statement));
      return null;
    };
    this.#continue(() => ({ ...prompt, chosen: about?.split(' ') ?? [], verb: 'Save', answer }));
  }

  async #begin(): Promise<Reading | null> {
    const { preview } = this.#live;
    this.#opener = preview.shadowRoot?.activeElement ?? this.#root.querySelector(':focus');
    await Promise.allSettled([this.#writing]);
    await preview.pause();
    await this.#live.showOneCase();
    return this.#live.settled();
  }

  async #press(label: string): Promise<void> {
    if (await this.#begin()) this.#continue(() => new Map(this.#offers?.buttons()).get(label) ?? null);
  }

  #choose(open: OpenPrompt, id: string): void {
    const { prompt, typed } = open;
    if (!prompt.candidates.includes(id)) return;
    if (prompt.most === 1) this.#continue(() => prompt.answer([id], typed));
    else open.chosen = withPressed(prompt, open.chosen, id);
    this.#render();
    // After a click with the mouse, typing goes on in the field.
    if (matchMedia('(hover: hover)').matches && !this.#root.querySelector('button:focus-visible'))
      this.#root.querySelector<HTMLElement>('.composer .long')?.focus();
  }

  /** Writes the line, or asks the next question. */
  #continue(reply: () => Reply): void {
    try {
      const next = reply();
      if (typeof next === 'string') this.#insert(next);
      this.reset();
      if (next && typeof next !== 'string')
        this.#open = { prompt: next, chosen: next.chosen ?? [], typed: next.field?.value ?? '' };
    } catch (thrown) {
      if (!(thrown instanceof WrongAnswer)) throw thrown;
      this.#error = thrown.message;
    }
    this.#render();
    this.#root.querySelector('.composer form')?.scrollIntoView({ block: 'nearest' });
    // A short field has a good default, so a phone need not open its keyboard.
    const first = this.#root.querySelector('.composer form :is(.long, button)') ?? this.#opener;
    if (first instanceof HTMLElement) first.focus({ preventScroll: true });
    if (first instanceof HTMLInputElement) first.select();
  }

  /** The line that a new one follows, and its time if the text has times. */
  #place(reading: Reading): { after: number; atUs: number | null } {
    const { pane, preview } = this.#live;
    if (!reading.isTimed) {
      // Nothing runs after a step that fails, and in a `#|` line the cursor has no moment of its own.
      const failed = reading.lines.find(({ step }) => step?.result?.stopsRun)?.line ?? Infinity;
      const line = momentAfter(reading, pane.line) === null ? lineAtMoment(reading, preview.atUs) : pane.line;
      return { after: lineBeforeStep(pane.text, Math.min(line, failed - 1)), atUs: null };
    }
    const isAtLine = momentAfter(reading, pane.line) === preview.atUs;
    const rounded = Math.min(Math.ceil(preview.atUs / 1000) * 1000, preview.figure?.plan.toUs ?? Infinity);
    const atUs = isAtLine ? preview.atUs : rounded;
    return { after: lineBeforeCommand(pane.text, pane.line, atUs), atUs };
  }

  #insert(command: string): void {
    const { pane, current } = this.#live;
    if (!current) return;
    const { after, atUs } = this.#place(current);
    const line = atUs === null ? command : `@${TIME.write(atUs)} ${command}`;
    const errors = errorsOf(withLine(pane.text, after, line));
    const [error] = errors?.results.values() ?? [];
    if (error) throw new WrongAnswer(`This cannot be added: ${error.text}`);
    if (atUs !== null) pane.insertLine(after, line);
    else if (outlineOf(line).statements[0]?.keyword === 'say' && wouldLoseStops(current)) {
      const text = withAllStops(withLine(pane.text, after, line));
      pane.replace(text, text.split('\n').indexOf(line, after) + 1);
    } else this.#writing = this.#insertStep(after, line);
  }

  async #insertStep(after: number, step: string): Promise<void> {
    const { pane } = this.#live;
    const { text } = pane;
    const line = await withTryIfFailing(text, after, step);
    if (pane.text === text && this.#root.isConnected) pane.insertLine(after, line);
  }

  #nameOf(id: string): string {
    const { reading } = this.#live;
    return reading?.scene.names?.[id] ?? reading?.names.get(id) ?? id;
  }

  #renaming({ text, scene, names: written }: Reading, id: string): StepPrompt {
    const answer: StepPrompt['answer'] = (_, name) => {
      const { length } = [...name];
      if (length > LONGEST_NAME)
        throw new WrongAnswer(`A name can have at most ${LONGEST_NAME} characters. This one has ${length}.`);
      const names = { ...scene.names, [id]: name };
      if (name === '' || name === (written.get(id) ?? id)) delete names[id];
      const value = Object.keys(names).length > 0 ? NAMES.write(names) : null;
      this.#live.pane.replace(withFields(text, new Map([['names', value]])));
      return null;
    };
    const field = { label: 'Name', value: this.#nameOf(id), isLong: true };
    return {
      question: `What does the picture call ${written.get(id) ?? id}?`,
      field,
      candidates: [],
      verb: 'Save',
      answer,
    };
  }

  view(): TemplateResult {
    const { error, reading, showsPuzzle } = this.#live;
    // Below a puzzle, these buttons would pass for its moves.
    if (showsPuzzle && !error && !this.#open && reading?.lines.some(({ step }) => step && isPlayed(step)))
      return html`<p class="composer of-puzzle soft">To change the position, put the cursor on one of its steps.</p>`;
    const button = ([label, reply]: Offer) =>
      reply &&
      html`<button type="button" class="share-button" ?disabled=${error !== null} @click=${() => this.#press(label)}>${label}</button>`;
    return html`<section class="composer" aria-label="Add a line">
      ${this.#heading()}
      <div class="share-buttons" ?hidden=${this.#open !== null}>${this.#offers?.buttons().map(button)}</div>
      ${this.#open && keyed(this.#open, this.#form(this.#open))}
    </section>`;
  }

  #heading(): TemplateResult {
    const { reading, error, pane } = this.#live;
    if (error) {
      const show = () => {
        this.#showText();
        pane.mark(error.line);
        pane.focus();
      };
      return html`<p id="mistake" class="wrong" role="alert"><span><button type="button" class="link" @click=${show}>Line ${error.line}</button>
        has an error.<span class="visually-hidden"> ${error.text}.</span> ${reading && 'The picture shows the last valid text.'}</span></p>`;
    }
    if (this.#error) return html`<p class="wrong" role="alert">${this.#error}</p>`;
    if (this.#open || !reading) return html`<p class="asking">${this.#open?.prompt.question}</p>`;
    const { after, atUs } = this.#place(reading);
    const where =
      atUs !== null
        ? `a command at ${time(atUs)}`
        : after > 0
          ? `a step after line ${after}`
          : 'a first step';
    const canRemove = reading.lines.some(({ line }) => line === pane.line);
    return html`<p class="soft"><span>Add ${where}<span class="roomy">, or click a server</span></span>
      ${canRemove ? html`<button type="button" class="link" @click=${() => pane.removeLine(pane.line)}>Remove line ${pane.line}</button>` : nothing}</p>`;
  }

  #form(open: OpenPrompt): TemplateResult {
    const { question, field, candidates, shortcuts, option, verb = 'Add', answer } = open.prompt;
    const answers: readonly Shortcut[] =
      open.chosen.length === 0 && shortcuts
        ? shortcuts
        : [[verb, (typed, hasOption) => answer(open.chosen, typed, hasOption)]];
    const submit = (event: SubmitEvent) => {
      event.preventDefault();
      const reply = answers[Number(event.submitter?.getAttribute('value') ?? 0)]?.[1];
      if (reply) this.#continue(() => reply(open.typed, open.hasOption));
    };
    const answerButton = ([label, , hint]: Shortcut, i: number) =>
      html`<button class="share-button ${i === 0 ? 'primary' : ''}" value=${i}>${label}${hint && html` <small>${hint}</small>`}</button>`;
    const switchOption = () => {
      open.hasOption = !open.hasOption;
      this.#render();
    };
    const type = ({ target }: Event) => {
      open.typed = (target as HTMLInputElement).value.replace(/[\p{Cc}\p{Zl}\p{Zp}]/gu, ' ').trim();
    };
    return html`<form class="share-buttons" aria-label=${question} @submit=${submit}>
      ${field && html`<input type="text" class="field ${field.isLong ? 'long' : 'mono'}" dir="auto" autocomplete="off" autocapitalize="off" enterkeyhint="done" aria-label=${field.label} value=${field.value} @input=${type} />`}
      ${candidates.map((id) => toggle(this.#nameOf(id), open.chosen.includes(id), () => this.#choose(open, id)))}
      ${option && toggle(option, open.hasOption ?? false, switchOption)}
      <span class="share-buttons answers">${answers.map(answerButton)}
        <button type="button" class="share-button" @click=${this.cancel}>Cancel</button></span>
    </form>`;
  }
}
