// The two menus of *Your own case*: the number of servers, and the rules.

import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import type { MoveWording } from '../../../stage/moves/offers/wording.ts';
import { PRESETS } from '../../../stage/state/presets.ts';
import { type ClusterSetup, RULE_SETS, SERVER_LETTERS } from '../own-case.ts';

type Changed = { target: HTMLSelectElement };

export function setupMenus(
  setup: ClusterSetup,
  wording: MoveWording,
  change: (part: Partial<ClusterSetup>) => void,
  link: TemplateResult | false,
): TemplateResult {
  const sizes = SERVER_LETTERS.map((_, i) =>
    option(i + 1, setup.servers, wording.label(i === 0 ? '# server' : '# servers', String(i + 1))),
  );
  const rules = (id: string, name: string) => option(id, setup.rules, wording.label('Rules: #', name));
  const systems = (PRESETS.value?.systemPresets() ?? []).filter(({ id }) => !RULE_SETS.has(id));
  return html`<div class="case-setup">
    <select class="story-button" aria-label=${wording.label('Number of servers')}
      @change=${({ target }: Changed) => change({ servers: Number(target.value) })}>${sizes}</select>
    <select class="story-button" aria-label=${wording.label('Rules')} @change=${({ target }: Changed) => change({ rules: target.value })}>
      ${Array.from(RULE_SETS, ([id, label]) => rules(id, wording.label(label)))}
      <optgroup label=${wording.label('Presets of real systems')}>${systems.map(({ id, name }) => rules(id, name))}</optgroup>
    </select>${link || nothing}
  </div>`;
}

function option<Value>(value: Value, current: Value, text: string): TemplateResult {
  return html`<option value=${value} .selected=${live(value === current)}>${text}</option>`;
}
