// Loads the drawer when it first opens.

import { html, nothing, type TemplateResult } from 'lit-html';
import { drawerOf, singleViewOf } from '../../scene/screen.ts';
import type { PageProps } from '../card.ts';
import { styled, withPart } from '../on-demand.ts';
import { placeholder } from '../placeholder.ts';

export const DRAWER = styled(() => import('./drawer.ts'));

export function openDrawer(props: PageProps): TemplateResult | typeof nothing {
  if (drawerOf(props.state) === 'none') return nothing;
  return DRAWER.request()?.drawer(props) ?? html`<div class="drawer">${placeholder(DRAWER)}</div>`;
}

/** `null` unless the scene asks for a single view. */
export function openSingleView(props: PageProps): TemplateResult | null {
  const view = singleViewOf(props.state);
  return view && withPart(DRAWER, ({ singleView }) => singleView(props, view));
}
