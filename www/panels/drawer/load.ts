// Loads the drawer when it first opens.

import { html, nothing, type TemplateResult } from 'lit-html';
import { drawerOf } from '../../scene/screen.ts';
import type { PageProps } from '../card.ts';
import { styled } from '../on-demand.ts';
import { placeholder } from '../placeholder.ts';

export const DRAWER = styled(() => import('./drawer.ts'));

export function openDrawer(props: PageProps): TemplateResult | typeof nothing {
  if (drawerOf(props.state) === 'none') return nothing;
  return DRAWER.request()?.drawer(props) ?? html`<div class="drawer">${placeholder(DRAWER)}</div>`;
}
