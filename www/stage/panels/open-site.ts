// The place of the menu of a group of servers, which loads on demand.

import { nothing, type TemplateResult } from 'lit-html';
import type { PageProps, SitePlace } from './card.ts';
import { PARTS, withPart } from './on-demand.ts';

/** The menu of the group of servers that the reader has circled or chosen. */
export const openSite = (props: PageProps, place: SitePlace): TemplateResult | typeof nothing =>
  props.state.site === null ? nothing : withPart(PARTS.site, ({ siteMenu }) => siteMenu(props, place));
