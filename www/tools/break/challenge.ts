// The element <raft-challenge>: the stage with a rule off, on which the reader tries to do the harm in as few commands as the search.
// `?break=RULE&challenge=5` opens the challenge to do it with five commands. The URL also keeps the reader's run and their hints.

import { RaftPlayground } from '../../app/element.ts';
import type { Opening } from '../../app/link-opener.ts';
import { engine } from '../../base/engine/engine.ts';
import { OpenDetails } from '../../features/puzzles/controller/details.ts';
import { createPage } from '../../features/share/side-page.ts';
import { RULES } from '../../generated/rules.ts';
import { immediateLink } from '../../run/scenario/links.ts';
import { PRESENT } from '../../stage/panels/stage/present-code.ts';
import { TASK_PAGE } from '../../stage/panels/stage/task-code.ts';
import { COUNT, oneOf, TIME } from '../../stage/scene/formats.ts';
import { isPresenting } from '../../stage/scene/screen.ts';
import { offerShare } from '../../stage/shell/bar.ts';
import { PageHistory } from '../../stage/shell/history.ts';
import { readParameters, writeParameters } from '../../stage/shell/parameters.ts';
import type { State } from '../../stage/state/state.ts';
import type { ViewModel } from '../../stage/state/view-model.ts';
import { type Challenge, challengeOf, drawChallenge, progressIn } from './challenge-card.ts';
import { type FoundRun, startSearch } from './search.ts';
import { solutionOf, startOf } from './solution.ts';

export const createChallenge = (): HTMLElement => createPage('raft-challenge', ChallengeStage);

const searchWithout = (rule: string): Promise<FoundRun | null> =>
  new Promise((resolve, failed) => {
    startSearch(
      { type: 'without', rule },
      { reported: (report) => report.done && resolve(solutionOf(report)), failed },
    );
  });

class ChallengeStage extends RaftPlayground {
  readonly #history = new PageHistory('break');
  readonly #details = new OpenDetails();
  #challenge: Challenge | null = null;
  #preparing: Promise<void> | null = null;
  /** The reader's run; empty before their first command. */
  #fragment = location.hash.slice(1);
  /** What the URL was last written for. */
  #written = '';
  /** How many of its hints the reader has asked for. */
  #hints = 0;

  override connectedCallback(): void {
    this.setAttribute('home', 'start/');
    super.connectedCallback();
    offerShare(() => this.act({ type: 'shareRequested' }));
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    PRESENT.value?.presentOnScreen(this, null, this.act);
  }

  protected override async ready(): Promise<void> {
    this.#preparing ??= this.#prepare();
    await this.#preparing;
    if (this.#challenge) await super.ready();
  }

  async #prepare(): Promise<void> {
    const parameters = readParameters({
      break: oneOf(RULES.map(([name]) => name)).read,
      challenge: COUNT.read,
      hints: COUNT.read,
    });
    const rule = parameters.break ?? RULES[0][0];
    const [loaded, solution] = await Promise.all([engine(), searchWithout(rule), TASK_PAGE.load()]).catch(
      () => [],
    );
    // That page says why the search has failed, or shows the harm for which there is no challenge.
    if (!loaded || !solution) return location.replace(`?break=${rule}&plain`);
    const challenge = challengeOf(loaded, rule, solution, parameters.challenge || undefined);
    this.#challenge = challenge;
    this.#hints = parameters.hints ?? 0;
    const showHint = () => {
      this.#hints += 1;
      this.setHost({}); // renders the card again
    };
    this.setHost({
      drawTask: (run, sentence) =>
        drawChallenge(challenge, run, { hints: this.#hints, sentence, showHint, dispatch: this.act }),
    });
  }

  protected override opening(): Opening {
    const { solution, startUs } = this.#challenge ?? {};
    const attributes = new Map([['view', 'stage']]);
    if (this.#fragment === '' && startUs) attributes.set('at', TIME.write(startUs));
    return {
      url: { query: '', fragment: this.#fragment },
      source: { text: startOf(solution?.text ?? '') },
      attributes,
    };
  }

  protected override shown(viewModel: ViewModel, state: State): void {
    const details = this.#details.follow(state);
    if (details) this.act({ type: 'sceneChanged', changes: details });
    PRESENT.value?.presentOnScreen(this, isPresenting(state) ? state.talk : null, this.act);
    void this.#writeUrl(viewModel);
  }

  async #writeUrl({ text, scenario, frame }: ViewModel): Promise<void> {
    if (!this.#challenge) return;
    const { rule, beat } = this.#challenge;
    const { commands, isDone } = progressIn(scenario, frame, this.#challenge);
    const written = `${text} ${isDone} ${this.#hints}`;
    if (written === this.#written) return;
    this.#written = written;
    const notes = { view: 'stage', at: TIME.write(frame.atUs), flow: '0' };
    this.#fragment = commands > 0 ? immediateLink(await engine(), text, notes) : '';
    const parameters = writeParameters({ challenge: beat, hints: this.#hints || null });
    this.#history.replace(`?break=${rule}${parameters}${this.#fragment && `#${this.#fragment}`}`);
  }
}
