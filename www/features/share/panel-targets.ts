// Makes the panels in the preview of a story clickable. The keyboard chooses one under *Options*.

import { html, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';

export interface PanelArea {
  readonly number: number;
  /** As a style, in per cent of the image. */
  readonly place: string;
}

/** Reads the rectangles that features/figures/export/story.ts has put around the panels. */
export function panelAreasIn(svg: string): PanelArea[] {
  const valueIn = (tag: string, name: string) => Number(new RegExp(` ${name}="([^"]*)"`).exec(tag)?.[1]);
  const root = /<svg[^>]*>/.exec(svg)?.[0] ?? '';
  return Array.from(svg.matchAll(/<rect[^>]* data-panel=[^>]*>/g), ([tag]) => {
    const share = (name: string, of: string) => `${(100 * valueIn(tag, name)) / valueIn(root, of)}%`;
    return {
      number: valueIn(tag, 'data-panel'),
      place: `left:${share('x', 'width')};top:${share('y', 'height')};width:${share('width', 'width')};height:${share('height', 'height')}`,
    };
  });
}

export function panelTargets(
  areas: readonly PanelArea[],
  { chosen, choose }: { readonly chosen: number; choose(number: number): void },
): TemplateResult[] {
  return areas.map(({ number, place }) => {
    function lead({ target }: Event): void {
      (target as Element).closest('.share-preview')?.scrollTo({ top: 0 });
      choose(number);
    }
    return html`<span class="share-panel ${number === chosen ? 'chosen' : ''}" data-panel=${number} aria-hidden="true"
      title=${t('Lead with panel #', number)} .style=${place} @click=${lead}></span>`;
  });
}
