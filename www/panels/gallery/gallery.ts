// The gallery of the built-in scenarios: grouped by the question that they answer, with a search.

import { html, type TemplateResult } from 'lit-html';
import { TEXTS } from '../../scenario/catalog-files.ts';
import { type CatalogEntry, SCENARIO_GROUPS } from '../../scenario/catalog-titles.ts';
import type { PageProps } from '../card.ts';

const SEARCH = 'find scenario';

interface Card extends CatalogEntry {
  /** The comment at the top of its file. */
  readonly about: string;
}

const GROUPS = SCENARIO_GROUPS.map(({ question, scenarios }) => ({
  question,
  cards: scenarios.map((entry): Card => {
    const [comment = ''] = /^(?:#.*\n)+/.exec(TEXTS[`../../scenarios/${entry.name}.raft`] ?? '') ?? [];
    return { ...entry, about: comment.replace(/^# ?/gm, '').replace(/\s+/g, ' ').trim() };
  }),
}));

/** Words are compared without case and hyphens, so `prevote` finds *Pre-Vote*. */
const plain = (text: string): string => text.toLowerCase().replaceAll('-', '');

/** The groups with the scenarios that have all words of a search. */
export function scenariosWith(search: string): typeof GROUPS {
  const words = plain(search).split(/\s+/);
  return GROUPS.map(({ question, cards }) => ({
    question,
    cards: cards.filter(({ name, title, about }) => {
      const text = plain(`${question} ${name} ${title} ${about}`);
      return words.every((word) => text.includes(word));
    }),
  })).filter(({ cards }) => cards.length > 0);
}

export function gallery({ state, dispatch }: PageProps): TemplateResult {
  const search = state.fields[SEARCH] ?? '';
  const groups = scenariosWith(search);
  const count = groups.reduce((sum, { cards }) => sum + cards.length, 0);
  const choose = (name: string) => {
    dispatch({ type: 'presetChosen', name });
    // The stage begins to tell it.
    if (state.soloView === 'stage' && !state.playing && !state.prefersStill)
      dispatch({ type: 'playToggled' });
  };
  const typed = ({ target }: { target: HTMLInputElement }) =>
    dispatch({ type: 'fieldEdited', name: SEARCH, value: target.value });
  const chooseFirst = (event: Event) => {
    event.preventDefault();
    const first = groups[0]?.cards[0];
    if (first && search.trim() !== '') choose(first.name);
  };
  const card = ({ name, title, about }: Card) =>
    html`<li><button type="button" aria-label=${title} aria-description=${about} aria-current=${name === state.preset} @click=${() => choose(name)}>
      <b>${title}</b><span class="soft">${about}</span></button></li>`;
  return html`<form class="gallery-search" role="search" @submit=${chooseFirst}>
      <input class="field" type="search" aria-label="Find a scenario" placeholder="Search: lease, snapshot, Figure 8…" .value=${search} @input=${typed} />
      <span class="soft" role="status">${count === 1 ? '1 scenario' : `${count || 'No'} scenarios`}</span></form>
    ${groups.map(({ question, cards }) => html`<section class="gallery"><h3>${question}</h3><ul>${cards.map(card)}</ul></section>`)}`;
}
