// The elements <raft-challenge> and <raft-challenge-run>: the reader tries to do the harm in as few commands as the search.
// `?break=RULE&challenge=5` opens the challenge to do it with five commands.

import type { TemplateResult } from 'lit-html';
import { ENGINE, engine, parseScenario } from '../../engine/engine.ts';
import { timedSettings } from '../../engine/scenario.ts';
import { RULES } from '../../generated/rules.ts';
import { COUNT, oneOf } from '../../scene/formats.ts';
import { messageOf } from '../../shell/errors.ts';
import { createPage, Page } from '../../shell/page.ts';
import { readParameters } from '../../shell/parameters.ts';
import { keepAcrossReload } from '../../shell/reload.ts';
import type { Shared } from '../../shell/share-dialog.ts';
import type { ViewModel } from '../../state/view-model.ts';
import { sheetOf, sheets } from '../../style/sheets.ts';
import sidePageSheet from '../../style/side-page.css?inline';
import { RaftPlayground } from '../play/element.ts';
import breakSheet from './break.css?inline';
import challengeSheet from './challenge.css?inline';
import { type Attempt, type ChallengeActions, type ChallengeView, challengePage } from './challenge-view.ts';
import { editorLinkTo } from './run-links.ts';
import { type FoundRun, startSearch } from './search.ts';
import { commandsOf, commandsUsed, solutionOf, startOf } from './solution.ts';

export function createChallenge(): HTMLElement {
  customElements.define('raft-challenge-run', ChallengeRun);
  return createPage('raft-challenge', ChallengePage);
}

/** The playground within the challenge. Its event `progress` tells the page around it what the reader does. */
class ChallengeRun extends RaftPlayground {
  protected override readonly guest = true;

  protected override shown(viewModel: ViewModel): void {
    this.dispatchEvent(new CustomEvent('progress', { detail: viewModel }));
  }
}

class ChallengePage extends Page {
  #rule = '';
  #solution: FoundRun | null = null;
  #failure: string | null = null;
  #hints = 0;
  #attempt: Attempt = { commands: 0, isDone: false, hasLeft: false };
  /** Changes when the reader starts again. */
  #round = 0;
  /** The number of commands that the link asks for; 0 if it names none. */
  #target = 0;
  /** The reader's run: now, and before the reload. */
  #run: ChallengeView['resumed'] = null;
  #resumed: ChallengeView['resumed'] = null;

  constructor() {
    super([...sheets, ...[sidePageSheet, breakSheet, challengeSheet].map(sheetOf)]);
  }

  protected begin(signal: AbortSignal): void {
    const parameters = readParameters({
      break: oneOf(RULES.map(([name]) => name)).read,
      challenge: COUNT.read,
    });
    this.#rule = parameters.break ?? RULES[0][0];
    this.#target = parameters.challenge ?? 0;
    const reloaded = keepAcrossReload(
      import.meta.url,
      () => ({ hints: this.#hints, run: this.#run }),
      signal,
    );
    this.#hints = reloaded?.hints ?? 0;
    this.#run = this.#resumed = reloaded?.run ?? null;
    engine().then(
      () => this.#search(),
      (thrown) => this.#fail(thrown),
    );
  }

  #search(): void {
    startSearch(
      { type: 'without', rule: this.#rule },
      {
        reported: (report) => {
          if (!report.done) return;
          this.#solution = solutionOf(report);
          if (this.#solution === null)
            this.#failure =
              'There is no challenge for this rule. “Show the solution” explains what happens without it.';
          this.requestRender();
        },
        failed: (thrown) => this.#fail(thrown),
      },
    );
  }

  #fail(thrown: unknown): void {
    console.error(thrown);
    this.#failure = messageOf(thrown);
    this.requestRender();
  }

  /** The number of commands to reach. */
  get #beat(): number {
    return this.#target || this.#solution?.commands || 0;
  }

  protected override async shared(): Promise<Shared> {
    const { commands, isDone } = this.#attempt;
    const beat = isDone ? commands : this.#beat;
    return {
      link: new URL(`?break=${this.#rule}&challenge=${beat}`, location.href).href,
      about: `It challenges somebody to break Raft ${isDone ? 'with as few commands as you did' : 'without this rule'}.`,
    };
  }

  /** Called whenever the playground shows something new. */
  #follow({ text, scenario, frame }: ViewModel): void {
    if (text !== this.#run?.text) this.requestRender();
    this.#run = { text, atUs: frame.atUs };
    const solution = this.#solution;
    if (solution === null) return;
    const hasLeft = !timedSettings(scenario).some(
      ({ setting }) => setting.scope === this.#rule && setting.value === 'off',
    );
    const isDone = !hasLeft && frame.violations.some(({ property }) => property === solution.property);
    const attempt = { commands: commandsUsed(scenario, parseScenario(solution.text)), isDone, hasLeft };
    if (JSON.stringify(attempt) === JSON.stringify(this.#attempt)) return;
    this.#attempt = attempt;
    this.requestRender();
  }

  get #editLink(): string | null {
    const run = this.#attempt.commands > 0 ? this.#run : null;
    return run && ENGINE.value ? editorLinkTo(ENGINE.value, run.text) : null;
  }

  protected view(): TemplateResult {
    const solution = this.#solution;
    const view: ChallengeView = {
      rule: this.#rule,
      failure: this.#failure,
      solution,
      beat: this.#beat,
      start: solution === null ? null : startOf(solution.text),
      round: this.#round,
      resumed: this.#round === 0 ? this.#resumed : null,
      hints: solution === null ? [] : commandsOf(solution.text).slice(0, this.#hints),
      attempt: this.#attempt,
      editLink: this.#editLink,
    };
    const actions: ChallengeActions = {
      follow: ({ detail }) => this.#follow(detail),
      hint: () => {
        this.#hints += 1;
        this.requestRender();
      },
      again: () => {
        this.#round += 1;
        this.requestRender();
      },
      share: this.share,
    };
    return challengePage(view, actions);
  }
}
