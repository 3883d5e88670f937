// A run that the reader has changed is “Your run” on the page. Its links, embeds and files get a title that says what happens in it.
// The session keeps its own text, so that *Undo* brings the original back.

import { editScenario, parseScenario } from '../../base/engine/engine.ts';
import { hasSteps, identityOf, isWithoutEffect } from '../../base/engine/scenario.ts';
import { t } from '../../base/translations/t.ts';
import type { Command, Frame, Scenario } from '../../generated/engine.ts';
import { HEADLINES } from '../../run/explain/harm.ts';
import { OPENING } from '../../run/scenario/catalog.ts';
import { TEXTS } from '../../run/scenario/catalog-files.ts';
import { SCENARIOS } from '../../run/scenario/catalog-titles.ts';
import { titleSourceOf } from '../../run/scenario/links.ts';
import { publicTitle, YOUR_RUN } from '../../run/scenario/public-title.ts';
import { titleOfMoves } from '../moves/run-title.ts';
import { variationTexts } from './history/scenarios.ts';
import { slots } from './slots.ts';
import type { State } from './state.ts';
import type { ViewModel } from './view-model.ts';

/** A scenario, its canonical text, and the moment that the reader sees. */
type Run = Pick<ViewModel, 'scenario' | 'text' | 'frame'>;

/** How a scenario differs from the one that it began as. */
interface Change {
  readonly moves: string;
  /** The built-in scenario or that of a lesson, if it began as one. */
  readonly borrowed: Scenario | null;
}

/** The page asks in each frame. The key is the scenario as it was opened, because a page can have several playgrounds. */
const latest = new WeakMap<Scenario, { readonly text: string; readonly change: Change | null }>();

/** A lesson recognises its run by the title, so the run keeps it on the page and in links. */
const isInLesson = ({ scene }: State): boolean => scene.mode.type === 'lesson';

/** The title of *Your own case*, in each language, is an invitation and not an author's. */
const isOwnCase = ({ title }: Scenario): boolean => title === 'Your own case' || title === '自定义场景';

/** The title to show. Empty if the scenario has none, and is unchanged. A summary of the reader's changes would grow with each click. */
export const titleOf = (run: Run, state: State): string =>
  isInLesson(state) || latestChange(run, state) === null
    ? publicTitle(unchangedTitle(run.scenario))
    : t('Your run');

/** The name of a shared link, embed or file. */
export function sharedTitle(run: Run, state: State): string {
  const ofLesson = isInLesson(state) ? slots.guide?.title(state) : undefined;
  return ofLesson ?? (publicTitle(standaloneTitle(run, state)) || 'Raft Playground');
}

/** The title of the run outside a lesson. */
function standaloneTitle(run: Run, state: State): string {
  const change = latestChange(run, state);
  return change === null
    ? unchangedTitle(run.scenario)
    : YOUR_RUN + (harmIn(run.frame, state) ?? change.moves);
}

/** Whoever opens a link to somebody's case with moves reads what happens in it. */
function unchangedTitle(scenario: Scenario): string {
  const isPlayed = isOwnCase(scenario) && Boolean(scenario.fork?.moves.length);
  return isPlayed ? YOUR_RUN + titleOfMoves(scenario, scenario) : scenario.title;
}

/** The same run, event for event, with a title that says what happens in it. */
export function titledText(run: Run, state: State): string {
  return isInLesson(state) || latestChange(run, state) === null
    ? run.text
    : editScenario(run.text, { title: standaloneTitle(run, state) });
}

/** The text to share if it plays from an earlier moment. */
export function sharedText(run: Run, state: State): string {
  const { text, scenario } = run;
  const change = latestChange(run, state);
  if (change === null) return text;
  // Captions count for the fingerprint, so a link that is only passed on keeps them.
  const author = text === state.written.canonicalAtOpening ? null : change.borrowed;
  return editScenario(text, {
    title: standaloneTitle(run, state),
    ...(author && !hasSteps(scenario) && { script: withoutCaptionsOf(author, scenario.script) }),
  });
}

function latestChange({ scenario, text }: Run, state: State): Change | null {
  const { opened } = state.written;
  if (latest.get(opened)?.text !== text) latest.set(opened, { text, change: changeOf(scenario, state) });
  return latest.get(opened)?.change ?? null;
}

/** `null` if the scenario is unchanged, or if somebody has given it a title. */
function changeOf(scenario: Scenario, { written: { opened, titleSource } }: State): Change | null {
  const source = scenario.title === opened.title ? titleSource : titleSourceOf(scenario);
  // A run that was restored from its link has a title that the page has made.
  const name = SCENARIOS.find(({ title }) => title === (source === 'page' ? opened : scenario).title)?.name;
  const namesake = source === 'lesson' ? opened : builtIn(name);
  // Steps that retell a timed scenario under its title are not a change of it.
  const borrowed = namesake && hasSteps(opened) && !hasSteps(namesake) ? null : namesake;
  const original =
    borrowed ?? (source === 'page' || scenario.title === '' || isOwnCase(scenario) ? opened : null);
  if (original === null || runOf(scenario) === runOf(original) || isVariationOf(name, scenario)) return null;
  return { moves: titleOfMoves(scenario, original, name === OPENING), borrowed };
}

function builtIn(name: string | undefined): Scenario | null {
  const text = TEXTS[`../../../scenarios/${name}.raft`];
  return text === undefined ? null : parseScenario(text);
}

/** Whether a scenario is one of the variations that a built-in scenario opens with. */
function isVariationOf(name: string | undefined, scenario: Scenario): boolean {
  const text = TEXTS[`../../../scenarios/${name}.raft`];
  const texts = text === undefined ? [] : variationTexts(text, parseScenario(text));
  return texts.length > 1 && texts.some((one) => runOf(parseScenario(one)) === runOf(scenario));
}

/** Equal for scenarios in which the same happens. */
const runOf = ({
  title: _,
  expectedViolation: __,
  endUs: ___,
  steps: ____,
  script,
  ...start
}: Scenario): string => identityOf([start, script.filter(({ command }) => !isWithoutEffect(command))]);

/** A link begins at the reader's first command, which ends the author's captions. Only one with a condition may still show. */
function withoutCaptionsOf(author: Scenario, script: Scenario['script']): Scenario['script'] {
  const authors = new Set(author.script.map(({ command }) => identityOf(command)));
  const isAuthors = (command: Command) =>
    command.type === 'say' && !command.condition && authors.has(identityOf(command));
  const rest = script.filter(({ command }) => command.type !== 'note' && !isAuthors(command));
  const hasCaption = rest.some(({ command }) => command.type === 'say' && command.text !== '');
  return hasCaption ? rest : rest.filter(({ command }) => command.type !== 'say');
}

/** What has gone wrong. That says more than what was done. */
function harmIn({ clients, violations }: Frame, state: State): string | null {
  if (clients.some(({ last }) => last?.stale) || slots.trials?.foundStale(state)) return 'a stale read';
  const last = violations.at(-1); // earlier ones are mostly its causes
  return last ? HEADLINES[last.property].replace(/^./, (letter) => letter.toLowerCase()) : null;
}
