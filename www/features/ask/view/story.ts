// How logs can arise: one card for each term that has a leader. A click on a card plays its term.

import { html, type TemplateResult } from 'lit-html';
import { clamp } from '../../../diagrams/geometry.ts';
import { type Size, termClass } from '../../../diagrams/types.ts';
import type { Reign } from '../../../generated/outlook.ts';
import { serverName } from '../../../run/explain/format.ts';
import { aboutReign } from '../explain/origin.ts';
import { widestName } from '../log-table/names.ts';
import { namesWidth, reignLogs } from '../log-table/reign.ts';
import type { AskProps } from './props.ts';

/** What a card needs around its logs, with the gap to the next card. ask.css has the parts. */
const AROUND: Size = { width: 34, height: 116 };
const NARROWEST_CARD = 150;
const SMALLEST_CELL = 19;
const LARGEST_CELL = 48;

export function storyCards(reigns: Reign[], area: Size, { answered, command }: AskProps): TemplateResult {
  const left = namesWidth(widestName(answered.asked));
  const { across, cell } = arrange(reigns, area, left);
  const card = (reign: Reign, at: number) => {
    const { text, aside } = aboutReign(reign);
    const play = () => command({ type: 'shown', what: { type: 'Story', reigns }, reign: at });
    return html`<li><button type="button" class=${termClass(reign.term)} title="Play term ${reign.term}" @click=${play}>
      <span class="heading"><b>Term ${reign.term}</b> ${serverName(reign.leader)} leads</span>${reignLogs(reign, cell, left)}<span>${text} <span class="soft">${aside}</span></span></button></li>`;
  };
  return html`<ol class="ask-story" aria-label="The story, term by term" .style=${`--across:${across};--down:${Math.ceil(reigns.length / across)}`}>${reigns.map(card)}</ol>`;
}

/** How many cards stand side by side, so that their cells are largest. Cards that do not fit scroll. */
function arrange(reigns: readonly Reign[], area: Size, left: number): { across: number; cell: Size } {
  const columns = Math.max(1, ...reigns.flatMap(({ logs }) => logs.map(({ length }) => length)));
  const servers = reigns[0]?.logs.length ?? 1;
  const narrowest = SMALLEST_CELL + 6 * (String(reigns.at(-1)?.term).length - 1);
  const options = reigns.map((_, at) => {
    const across = at + 1;
    const width = (area.width / across - AROUND.width - left) / columns;
    const height = (area.height / Math.ceil(reigns.length / across) - AROUND.height) / servers;
    return { across, width, height, size: Math.min(width, height, LARGEST_CELL) };
  });
  const readable = options.filter(
    ({ across, width }) => across === 1 || (width >= narrowest && area.width / across >= NARROWEST_CARD),
  );
  const best = readable.reduce((a, b) => (b.size >= a.size ? b : a));
  const height = Math.floor(clamp(best.size, SMALLEST_CELL, LARGEST_CELL));
  return {
    across: best.across,
    cell: { width: Math.floor(Math.max(narrowest, Math.min(best.width, 1.25 * height))), height },
  };
}
