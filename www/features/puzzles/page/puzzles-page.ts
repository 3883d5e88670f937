// The element <raft-puzzles>: the list of the built-in puzzles, which `?puzzles` opens. An impossible puzzle looks like any other.

import { html, nothing, type TemplateResult } from 'lit-html';
import sidePageSheet from '../../../base/style/side-page.css?inline';
import type { Vocabulary } from '../../../base/translations/phrase.ts';
import { t } from '../../../base/translations/t.ts';
import type { TopicGroup } from '../../../run/scenario/topics.ts';
import { nextTask } from '../../../stage/controller/run.ts';
import { icons } from '../../../stage/panels/icons.ts';
import { topicLink } from '../../../stage/panels/topic-link.ts';
import { readFigureText } from '../../../stage/scene/figure-text.ts';
import { labelsOfVisitor, whenLanguageLoads } from '../../../stage/state/language.ts';
import { sheetOf, sheets } from '../../../stage/style/sheets.ts';
import { createPage, Page } from '../../share/side-page.ts';
import { type BuiltInPuzzle, builtInPuzzle, PUZZLE_GROUPS } from '../catalog.ts';
import { puzzleSlots } from '../series.ts';
import { type PuzzleResult, solvedPuzzles } from '../storage/solved.ts';
import { drawPosition } from './position.ts';
import puzzlesSheet from './puzzles.css?inline';

type Results = ReadonlyMap<string, PuzzleResult>;

const PUZZLES = PUZZLE_GROUPS.flatMap(({ items }) => items);

export const create = (): HTMLElement => createPage('raft-puzzles', PuzzlesPage);

class PuzzlesPage extends Page {
  readonly #pictures = new Map<string, TemplateResult>();

  constructor() {
    super([...sheets, sheetOf(sidePageSheet), sheetOf(puzzlesSheet)]);
  }

  protected begin(signal: AbortSignal): void {
    // Another tab can solve a puzzle, and *Back* can return to this page without loading it.
    for (const type of ['storage', 'pageshow']) window.addEventListener(type, this.requestRender, { signal });
    void whenLanguageLoads()?.then(this.requestRender);
    // Without the engine, the list still has its texts.
    this.#drawPictures(signal).catch(console.warn);
  }

  async #drawPictures(signal: AbortSignal): Promise<void> {
    for (const puzzle of PUZZLES) {
      if (signal.aborted) return;
      this.#pictures.set(puzzle.name, await drawPosition(puzzle));
      this.requestRender();
      await nextTask();
    }
  }

  protected override labels(): Vocabulary['labels'] {
    return labelsOfVisitor();
  }

  protected view(): TemplateResult {
    const results = solvedPuzzles();
    const next = PUZZLES.find(({ name }) => !results.has(name));
    const label = next === PUZZLES[0] ? 'Start with the first one' : 'Continue';
    return html`<div class="side-page puzzles"><main>
      <h1>${t('Puzzles')}</h1>
      <div class="puzzle-lead">
        <p>${t('Get a Raft cluster to do something surprising, in as few moves as you can. Some of these tasks cannot be done. Then your job is to name the rule that prevents it.')}</p>
        <div>
          ${next ? html`<a class="button primary" href="?puzzle=${next.name}">${t(label)}</a>` : nothing}
          ${puzzleSlots.series?.button()}
        </div>
      </div>
      ${PUZZLE_GROUPS.map((topic) => this.#topic(topic, results))}
    </main></div>`;
  }

  #topic(topic: TopicGroup<BuiltInPuzzle>, results: Results): TemplateResult {
    const { items } = topic;
    const solved = items.filter(({ name }) => results.has(name)).length;
    return html`<h2>${topicLink({ home: './' }, topic)} ${solved > 0 ? html`<span>${t('# of # solved', solved, items.length)}</span>` : nothing}</h2>
      <ul class="puzzle-set">${items.map((puzzle) => this.#card(puzzle, results))}</ul>`;
  }

  #card({ name, title, text, twin }: BuiltInPuzzle, results: Results): TemplateResult {
    // Before the puzzle is answered, its twin would reveal that it is impossible.
    const shownTwin = twin !== null && results.has(name) ? builtInPuzzle(twin) : undefined;
    return html`<li>
      <h3><a href="?puzzle=${name}">${t(title)}</a> ${mark(results.get(name))}</h3>
      <p>${t(readFigureText(text).fields.get('task') ?? '')}</p>
      <div class="puzzle-position" inert aria-hidden="true">${this.#pictures.get(name)}</div>
      ${shownTwin ? twinLine(shownTwin, results) : nothing}
    </li>`;
  }
}

const twinLine = ({ name, title }: BuiltInPuzzle, results: Results): TemplateResult =>
  html`<div class="puzzle-twin"><a class="link" href="?puzzle=${name}">${t('Without the rule: #', t(title))}</a> ${mark(results.get(name))}</div>`;

function mark(result: PuzzleResult | undefined): TemplateResult | typeof nothing {
  if (!result) return nothing;
  return html`<span class="puzzle-result">${icons.good}${t(result === 'helped' ? 'Solved with help' : 'Solved')}</span>`;
}
