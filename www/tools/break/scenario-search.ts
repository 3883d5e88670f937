// The card *Your own scenario*: looks for seeds and faults that break a scenario of the reader, or shortens a run that violates a property.

import { messageOf } from '../../base/browser/errors.ts';
import { type Engine, isParseError, isRefusal } from '../../base/engine/engine.ts';
import { immediateLink, openLink } from '../../run/scenario/links.ts';
import { carriedScenario } from '../../stage/shell/carried.ts';
import { type StoryboardPanel, tellCounterexample } from '../storyboard/storyboard.ts';
import { linksTo, type RunLinks } from './run-links.ts';
import { type FoundRun, type SearchReport, startSearch } from './search.ts';
import { commandsOf } from './solution.ts';

/** What the reader sees if no scenario came along. */
const EXAMPLE = `raft 1
title Two writes
servers 3
clients 1
@1000ms C1 put x=1
@1500ms C1 put x=2
@3000ms end
`;

export type Asked = 'around' | 'shrink';

/** What the card shows. */
export interface SearchedScenario {
  readonly text: string;
  /** What the reader has asked for, since the text last changed. */
  readonly asked: Asked | null;
  /** The scenario that was searched, as the part of a link after the `#`. */
  readonly fragment: string | null;
  readonly isSearching: boolean;
  readonly report: SearchReport | null;
  /** Why there is no result. */
  readonly problem: string | null;
  /** The run that was found. */
  readonly found: ToldRun | null;
}

const IDLE = { asked: null, fragment: null, isSearching: false, report: null, problem: null, found: null };

interface ToldRun {
  readonly run: FoundRun;
  readonly panels: readonly StoryboardPanel[];
  readonly links: RunLinks;
  /** The number of commands that the scenario had. */
  readonly before: number;
}

export class ScenarioSearch {
  #view: SearchedScenario = { ...IDLE, text: carriedScenario.read() ?? EXAMPLE };
  readonly #changed: () => void;
  #stop: (() => void) | null = null;

  constructor(changed: () => void) {
    this.#changed = changed;
  }

  get view(): SearchedScenario {
    return this.#view;
  }

  /** The reader has typed another text. */
  type(text: string): void {
    this.stop();
    carriedScenario.write(text);
    this.#update({ ...IDLE, text });
  }

  /** Shows the scenario of a link, and repeats the sender's search. */
  async open(fragment: string, asked: Asked | undefined, engine: Engine): Promise<void> {
    try {
      const link = await openLink(engine, fragment);
      if (link === null) return;
      this.#update({ text: link.text, fragment });
      if (asked) await this.ask(asked, engine);
    } catch (thrown) {
      this.#failed(thrown);
    }
  }

  async ask(asked: Asked, engine: Engine): Promise<void> {
    this.stop();
    this.#update({ ...IDLE, asked, isSearching: true });
    try {
      const scenario = await checked(this.#view.text, engine);
      this.#update({ fragment: immediateLink(engine, scenario) });
      this.#stop = startSearch(
        { type: asked, scenario },
        {
          reported: (report) => this.#reported(report, scenario, engine),
          failed: (thrown) => this.#failed(thrown),
        },
      );
    } catch (thrown) {
      this.#failed(thrown);
    }
  }

  stop(): void {
    this.#stop?.();
    this.#stop = null;
    if (this.#view.isSearching) this.#update({ isSearching: false });
  }

  #reported(report: SearchReport, scenario: string, engine: Engine): void {
    const { best: run, done } = report;
    let { found } = this.#view;
    if (run !== null && run.text !== found?.run.text)
      found = {
        run,
        panels: tellCounterexample(engine, run),
        links: linksTo(engine, run.text),
        before: commandsOf(scenario).length,
      };
    this.#update({ report, found, isSearching: !done });
  }

  #failed(thrown: unknown): void {
    if (!isRefusal(thrown)) console.error(thrown);
    this.#update({ isSearching: false, problem: sentenceFor(thrown) });
  }

  #update(change: Partial<SearchedScenario>): void {
    this.#view = { ...this.#view, ...change };
    this.#changed();
  }
}

function sentenceFor(thrown: unknown): string {
  if (isRefusal(thrown) && isParseError(thrown)) return `Line ${thrown.line}: ${thrown.message}`;
  return messageOf(thrown);
}

/** The scenario in a text or link, in canonical form. Throws what the engine throws if it has errors. */
async function checked(written: string, engine: Engine): Promise<string> {
  const isLink = !written.trim().includes('\n');
  const link = isLink ? await openLink(engine, written.trim()) : null;
  const session = engine.open(link?.text ?? written);
  try {
    return session.text();
  } finally {
    session.free();
  }
}
