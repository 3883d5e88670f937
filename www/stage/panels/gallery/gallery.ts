// The gallery: eight pictures, and the scenarios of each topic. Where the website's bar is missing, it has the search.

import { html, nothing, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { belongsToInputMethod } from '../../../base/browser/input-method.ts';
import { Lazy } from '../../../base/engine/lazy.ts';
import type { Match } from '../../../base/search/collection.ts';
import { t, tParts } from '../../../base/translations/t.ts';
import { type DescribedScenario, GROUPS } from '../../../run/scenario/catalog-descriptions.ts';
import { OWN_CASE_URL } from '../../../run/scenario/own-case-url.mjs';
import { screenOf } from '../../scene/screen.ts';
import { labelsOf } from '../../state/language.ts';
import { slots } from '../../state/slots.ts';
import type { PageProps } from '../card.ts';
import { type SearchResults, viewSlots } from '../slots.ts';
import { topicLink } from '../topic-link.ts';
import { websiteOf } from '../website.ts';
import { FEATURED, type Featured } from './featured.ts';
import { recentRunList } from './recent.ts';

const pictures = new Lazy(async () => (await import('./pictures.ts')).drawPictures());

const QUERY = 'find scenario';
/** What the gallery offers if it finds nothing. */
const EXAMPLES = ['leader crashes', 'split brain', 'nextIndex', 'stale read', 'snapshot', 'Figure 8'];

export function gallery(props: PageProps): TemplateResult {
  const { fields, preset, home, recentRuns, layout } = props.state;
  const query = fields[QUERY] ?? '';
  const { search } = viewSlots;
  // The pictures load first, because the reader sees them before typing.
  const hasPictures = pictures.request() !== null;
  if (home === '' && (hasPictures || query !== '')) search.request();
  // The run may play on behind the gallery.
  return html`${guard([query, preset, recentRuns, layout, search.value, search.failures, pictures.value, props.state.scene.playing], () => content(query, props))}`;
}

function content(query: string, props: PageProps): TemplateResult {
  if (props.state.home !== '')
    return html`<div class="gallery" @keydown=${moveFocus}>${overview(props)}</div>`;
  const { search } = viewSlots;
  const isSearching = query.trim() !== '';
  const found = isSearching ? search.value?.find(query) : undefined;
  const openFirst = async (event: Event) => {
    event.preventDefault();
    await search.load().catch(() => {}); // the status says so
    const [first] = search.value?.find(query).results ?? [];
    if (first) open(first, props);
  };
  return html`<div class="gallery" @keydown=${moveFocus}>
    <form role="search" @submit=${openFirst}>
      <input class="field" type="search" aria-label="Find a scenario, lesson or rule" placeholder="Ask: what if the leader crashes?" autocapitalize="off"
        .value=${query} @input=${({ target }: { target: HTMLInputElement }) => ask(target.value, props)} />
      <span class="soft" role="status">${isSearching ? statusOf(found) : ''}</span>
    </form>
    ${found === undefined ? overview(props) : found.results.length > 0 ? resultList(found.results, props) : nothingFound(props)}
  </div>`;
}

const ask = (value: string, { dispatch }: PageProps): void =>
  dispatch({ type: 'fieldEdited', name: QUERY, value });

function statusOf(found: SearchResults | undefined): TemplateResult | string {
  if (found === undefined)
    return viewSlots.search.failures > 0
      ? 'The search could not be loaded. Are you offline?'
      : 'Loading the search…';
  const { results, unknown } = found;
  const [first] = results;
  if (first === undefined) return 'No results';
  const without = unknown.length > 0 ? `, none with “${unknown[0]}”` : '';
  return html`${results.length} ${results.length === 1 ? 'result' : 'results'}${without}<span class="visually-hidden">. Enter opens the first: ${first.entry.title}</span>`;
}

function open({ entry: { name = '' }, passage: { position } }: Match, props: PageProps): void {
  if (position === undefined) {
    play(name, props);
    return;
  }
  for (const action of slots.exits.openLesson(name)) props.dispatch(action);
}

function play(name: string, { state, dispatch }: PageProps): void {
  dispatch({ type: 'presetChosen', name });
  // The stage begins to tell it.
  if (screenOf(state).pace !== 'fixed' && !state.prefersStill)
    dispatch({ type: 'sceneChanged', changes: { playing: true } });
}

function overview(props: PageProps): TemplateResult {
  const picture = ({ name, question }: Featured, at: number) =>
    html`<li><button type="button" @click=${() => play(name, props)}>
      <span class="still" inert aria-hidden="true">${pictures.value?.[at] ?? nothing}</span><b>${t(question)}</b></button></li>`;
  // A scenario's description has no translation.
  const line = ({ name, title, about }: DescribedScenario) =>
    html`<li><button type="button" aria-label=${t(title)} title=${labelsOf(props.state) ? nothing : about} aria-current=${name === props.state.preset}
      @click=${() => play(name, props)}>${t(title)}</button></li>`;
  // A picture that has the scenario's title needs no line besides.
  const needsLine = ({ name, title }: DescribedScenario): boolean =>
    !FEATURED.some((one) => one.name === name && one.question.startsWith(title));
  const section = (topic: (typeof GROUPS)[number]) => {
    const lines = topic.items.filter(needsLine).map(line);
    if (lines.length === 0) return nothing;
    return html`<section><h3>${topicLink(props.state, topic)}</h3><ul>${lines}</ul></section>`;
  };
  return html`${recentRunList(props)}${ownCaseLink(props)}<ul class="featured" aria-label=${t('Begin with one of these')}>${FEATURED.map(picture)}</ul>
    <div class="topics">${GROUPS.map(section)}</div>`;
}

function ownCaseLink({ state }: PageProps): unknown {
  const website = websiteOf(state);
  if (website === '') return nothing;
  const link = html`<a href=${website + OWN_CASE_URL} target=${state.isEmbedded ? '_blank' : nothing}>${t('your own case')}</a>`;
  return html`<p class="own-case">${tParts('Choose a scenario, or set up #.', link)}</p>`;
}

const resultList = (results: readonly Match[], props: PageProps): TemplateResult =>
  html`<ol class="results" aria-label=${t('Results')}>${results.map(
    (result, at) =>
      html`<li><button type="button" aria-describedby="result-${at}" @click=${() => open(result, props)}><b>${result.entry.title}</b> <span class="kind">${result.entry.label ?? 'Scenario'}</span></button>
        <p class="soft" id="result-${at}">${result.passage.text}</p></li>`,
  )}</ol>`;

function nothingFound(props: PageProps): TemplateResult {
  const example = (query: string) => {
    const choose = ({ target }: { target: Element }) => {
      target.closest('.gallery')?.querySelector('input')?.focus(); // the results replace this button
      ask(query, props);
    };
    return html`<button type="button" class="button" @click=${choose}>${query}</button>`;
  };
  return html`<p>No scenario, lesson or rule matches these words. Ask about something that can happen to a cluster, or search for a term from the Raft paper:</p>
    <div class="row wrap">${EXAMPLES.map(example)}</div>
    ${overview(props)}`;
}

/** The keys ↓ and ↑ lead from the field through all that the gallery offers. */
function moveFocus(event: KeyboardEvent): void {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (step === undefined || belongsToInputMethod(event)) return;
  const offered = 'input, summary, button:not(details:not([open]) *)';
  const stops = [...(event.currentTarget as Element).querySelectorAll<HTMLElement>(offered)];
  stops[stops.indexOf(event.target as HTMLElement) + step]?.focus();
  event.preventDefault();
  event.stopPropagation();
}
