// The panel in which the user places servers and clients in regions of their own.

import { html, nothing, type TemplateResult } from 'lit-html';
import { AsyncDirective, directive } from 'lit-html/async-directive.js';
import { live } from 'lit-html/directives/live.js';
import { currentLabels, t, withLabels } from '../../base/translations/t.ts';
import { CITIES } from '../../diagrams/regions/cities.ts';
import { regionTitle } from '../../diagrams/regions/titles.ts';
import { durationRange } from '../../run/explain/format.ts';
import type { PageProps } from '../../stage/panels/card.ts';
import { icons } from '../../stage/panels/icons.ts';
import { panelFrame } from '../../stage/panels/stage/panel-frame.ts';
import {
  cityOf,
  type Draft,
  type DraftRegion,
  draftOf,
  layoutOf,
  linkedPairs,
  mistakesIn,
  pairKey,
  roundTripField,
} from './draft.ts';
import { MAX_REGIONS, MAX_SERVERS } from './layout-text.ts';
import { layoutIn, longerTimeouts } from './new-cluster.ts';
import { startLayout } from './start.ts';

const SOURCE = 'https://learn.microsoft.com/azure/networking/azure-network-latency';

export const regionsPanel = (props: PageProps): TemplateResult =>
  panelFrame(
    props,
    { panel: 'regions', label: t('Regions'), look: 'regions-form' },
    html`<h2>${t('Regions')}</h2>${regionsForm(props)}`,
  );

/** Keeps the draft for as long as the panel is open. The run changes only with *Start*. */
class RegionsForm extends AsyncDirective {
  #props: PageProps | undefined;
  #draft: Draft = { regions: [], typed: {} };
  #nextId = 0;
  #showsMistakes = false;
  readonly #labels = currentLabels();

  render(props: PageProps): TemplateResult {
    const { frame, ui } = props.viewModel;
    if (!this.#props) {
      this.#draft = draftOf(layoutIn(frame), (name) => regionTitle(ui, name));
      this.#nextId = this.#draft.regions.length;
    }
    this.#props = props;
    const draft = this.#draft;
    const all = mistakesIn(draft);
    const mistakes = this.#showsMistakes ? all : new Map<string, string>();
    const [timeout] = all.size === 0 ? longerTimeouts(layoutOf(draft).layout, frame.settings) : [];
    const raised =
      typeof timeout?.value === 'object' && durationRange([timeout.value.minUs, timeout.value.maxUs]);
    return html`<form novalidate @submit=${this.#start}>
      <div class="fields">
        <div class="cities" role="group" aria-label=${t('Cities')}>${CITIES.map((city) => this.#cityButton(city))}
          <button type="button" class="chip" ?disabled=${draft.regions.length >= MAX_REGIONS} @click=${this.#addUnnamed}>${t('Another place…')}</button></div>
        ${draft.regions.length > 0 ? html`<div class="places"><span></span><span>${t('Servers')}</span><span>${t('Client')}</span><span></span>${draft.regions.map((region) => this.#row(region, mistakes))}</div>` : html`<p class="soft">${t('Choose two to five regions.')}</p>`}
        ${draft.regions.length > 1 ? this.#roundTrips(mistakes) : nothing}
      </div>
      ${mistakes.has('all') ? html`<p class="mistake" role="alert">${mistakes.get('all')}</p>` : nothing}
      ${raised ? html`<p class="soft">${t('For these distances, the election timeout becomes #.', raised)}</p>` : nothing}
      <div class="buttons"><button type="submit" class="button primary">${t('Start this cluster')}</button>
        ${draft.regions.length > 0 ? html`<button type="button" class="button" @click=${() => this.#change({ regions: [], typed: {} })}>${t('Clear')}</button>` : nothing}</div>
    </form>`;
  }

  #cityButton(city: (typeof CITIES)[number]): TemplateResult {
    const { regions } = this.#draft;
    const chosen = regions.find((region) => cityOf(region) === city);
    const title = t(city.title);
    const toggle = () => (chosen ? this.#remove(chosen) : this.#add(title));
    return html`<button type="button" class="chip toggle" aria-pressed=${chosen !== undefined} ?disabled=${!chosen && regions.length >= MAX_REGIONS} @click=${toggle}>${title}</button>`;
  }

  #row(region: DraftRegion, mistakes: ReadonlyMap<string, string>): TemplateResult {
    const { id, title, servers, hasClient } = region;
    const edit = (change: (field: HTMLInputElement) => Partial<DraftRegion>) => (event: Event) =>
      this.#change({
        regions: this.#draft.regions.map((one) =>
          one.id === id ? { ...one, ...change(event.target as HTMLInputElement) } : one,
        ),
      });
    const counts = Array.from(
      { length: MAX_SERVERS + 1 },
      (_, count) => html`<option .selected=${live(count === servers)}>${count}</option>`,
    );
    const mistake = mistakes.get(String(id));
    return html`<input class="field name" aria-label=${t('Name of the region')} autocomplete="off" .value=${live(title)}
        aria-invalid=${mistake !== undefined} aria-describedby="region-mistake-${id}" @input=${edit(({ value }) => ({ title: value }))} />
      <select class="field" aria-label=${t('Servers in #', title)} @change=${edit(({ value }) => ({ servers: Number(value) }))}>${counts}</select>
      <input type="checkbox" aria-label=${t('A client in #', title)} .checked=${live(hasClient)} @change=${edit(({ checked }) => ({ hasClient: checked }))} />
      <button type="button" class="tool small" aria-label=${t('Remove #', title)} @click=${() => this.#remove(region)}>${icons.close}</button>
      ${mistakeLine(String(id), mistake)}`;
  }

  #roundTrips(mistakes: ReadonlyMap<string, string>): TemplateResult {
    const draft = this.#draft;
    const field = ([one, other]: [DraftRegion, DraftRegion]) => {
      const key = pairKey(one, other);
      const edit = ({ target }: Event) =>
        this.#change({ typed: { ...draft.typed, [key]: (target as HTMLInputElement).value } });
      return html`<label><span>${one.title} – ${other.title}</span><input class="field" inputmode="decimal" autocomplete="off" .value=${live(roundTripField(draft, one, other))}
        aria-invalid=${mistakes.has(key)} aria-describedby="region-mistake-${key}" @input=${edit} /></label>${mistakeLine(key, mistakes.get(key))}`;
    };
    return html`<fieldset class="round-trips"><legend>${t('Round trips in ms')}</legend>${linkedPairs(draft).map(field)}
      <a class="link" href=${SOURCE} target="_blank" rel="noopener">${t('Between cities: Microsoft Azure’s medians, July 2026')}</a></fieldset>`;
  }

  #add(title: string): void {
    this.#change({
      regions: [...this.#draft.regions, { id: this.#nextId++, title, servers: 1, hasClient: true }],
    });
  }

  readonly #addUnnamed = ({ target }: Event): void => {
    const form = (target as HTMLButtonElement).form;
    this.#add('');
    [...(form?.querySelectorAll<HTMLElement>('.name') ?? [])].at(-1)?.focus();
  };

  #remove(region: DraftRegion): void {
    this.#change({ regions: this.#draft.regions.filter((one) => one !== region) });
  }

  readonly #start = (event: Event): void => {
    event.preventDefault();
    withLabels(this.#labels, () => {
      if (mistakesIn(this.#draft).size === 0 && this.#props) {
        const { layout, titles } = layoutOf(this.#draft);
        startLayout(this.#props, layout, titles);
        return;
      }
      this.#showsMistakes = true;
      this.#change({});
      (event.target as HTMLElement).querySelector<HTMLElement>('[aria-invalid=true]')?.focus();
    });
  };

  #change(change: Partial<Draft>): void {
    this.#draft = { ...this.#draft, ...change };
    const props = this.#props;
    if (props && this.isConnected) withLabels(this.#labels, () => this.setValue(this.render(props)));
  }
}

const mistakeLine = (key: string, mistake: string | undefined): unknown =>
  mistake ? html`<p class="mistake" id="region-mistake-${key}" role="alert">${mistake}</p>` : nothing;

const regionsForm = directive(RegionsForm);
