// The elements <raft-challenge> and <raft-challenge-run>: the reader tries to do the harm in as few commands as the search.
// `?break=RULE&challenge=5` opens the challenge to do it with five commands.

import { render } from 'lit-html';
import { RULES } from '../../generated/rules.ts';
import { Clipboard } from '../../panels/clipboard.ts';
import type { ViewModel } from '../../state/view-model.ts';
import { sheetOf, sheets } from '../../style/sheets.ts';
import sidePageSheet from '../../style/side-page.css?inline';
import { RaftPlayground } from '../play/element.ts';
import breakSheet from './break.css?inline';
import challengeSheet from './challenge.css?inline';
import { type Attempt, type ChallengeActions, type ChallengeView, challengePage } from './challenge-view.ts';
import { type FoundRun, startSearch } from './search.ts';
import { commandsOf, solutionOf, startOf } from './solution.ts';

export function defineChallenge(): void {
  customElements.define('raft-challenge', RaftChallenge);
  customElements.define('raft-challenge-run', ChallengeRun);
}

/** The playground within the challenge. Its event `progress` tells the page around it what the reader does. */
class ChallengeRun extends RaftPlayground {
  protected override readonly guest = true;

  protected override shown(viewModel: ViewModel): void {
    this.dispatchEvent(new CustomEvent('progress', { detail: viewModel }));
  }
}

class RaftChallenge extends HTMLElement {
  readonly #root = document.createElement('div');
  readonly #clipboard = new Clipboard(() => this.#render());
  #rule = '';
  #solution: FoundRun | null = null;
  #failure: string | null = null;
  #hints = 0;
  #attempt: Attempt = { commands: 0, isDone: false, hasLeft: false };
  /** Changes when the reader starts again. */
  #round = 0;

  constructor() {
    super();
    const shadow = this.attachShadow({ mode: 'open' });
    shadow.adoptedStyleSheets = [...sheets, ...[sidePageSheet, breakSheet, challengeSheet].map(sheetOf)];
    this.#root.className = 'root';
    shadow.append(this.#root);
  }

  connectedCallback(): void {
    const wanted = this.getAttribute('rule') ?? '';
    this.#rule = (RULES.find(([name]) => name === wanted) ?? RULES[0])[0];
    startSearch(
      { type: 'without', rule: this.#rule },
      {
        reported: (report) => {
          if (!report.done) return;
          this.#solution = solutionOf(report);
          if (this.#solution === null)
            this.#failure =
              'There is no challenge for this rule. “Show the solution” tells what happens without it.';
          this.#render();
        },
        failed: (thrown) => {
          console.error(thrown);
          this.#failure = String(thrown);
          this.#render();
        },
      },
    );
    this.#render();
  }

  /** Called whenever the playground shows something new. */
  #follow({ text, frame }: ViewModel): void {
    const solution = this.#solution;
    if (solution === null) return;
    const start = new Set(startOf(solution.text).split('\n'));
    const own = text
      .split('\n')
      .filter((line) => !start.has(line) && !/^(@\S+ +(end|say)\b|expect |title )/.test(line));
    const hasLeft = !text.includes(`off ${this.#rule}`);
    const isDone = !hasLeft && frame.violations.some(({ property }) => property === solution.property);
    const attempt = { commands: own.length, isDone, hasLeft };
    if (JSON.stringify(attempt) === JSON.stringify(this.#attempt)) return;
    this.#attempt = attempt;
    this.#render();
  }

  #render(): void {
    const solution = this.#solution;
    const beat = Number(this.getAttribute('beat')) || solution?.commands || 0;
    const view: ChallengeView = {
      home: this.getAttribute('home') ?? './',
      rule: this.#rule,
      failure: this.#failure,
      solution,
      beat,
      start: solution === null ? null : startOf(solution.text),
      round: this.#round,
      hints: solution === null ? [] : commandsOf(solution.text).slice(0, this.#hints),
      attempt: this.#attempt,
      copied: this.#clipboard.copied,
    };
    const actions: ChallengeActions = {
      follow: ({ detail }) => this.#follow(detail),
      hint: () => {
        this.#hints += 1;
        this.#render();
      },
      again: () => {
        this.#round += 1;
        this.#render();
      },
      copy: () => {
        const { commands, isDone } = this.#attempt;
        const link = new URL(`?break=${this.#rule}&challenge=${isDone ? commands : beat}`, location.href);
        void this.#clipboard.copy(link.href);
      },
    };
    render(challengePage(view, actions), this.#root);
  }
}
