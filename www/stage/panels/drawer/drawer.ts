// The drawer below the stage: its head, with the tabs and the open tab's tools, and the content of that tab.

import { html, nothing, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { keyed } from 'lit-html/directives/keyed.js';
import { t } from '../../../base/translations/t.ts';
import type { DrawerTab } from '../../scene/scene.ts';
import { isSmall } from '../../state/page-shape.ts';
import { isDrawerFull } from '../../state/state.ts';
import styles from '../../style/drawer.css?inline';
import { drawerSheet } from '../../style/sheets.ts';
import type { PageProps } from '../card.ts';
import { icons, lines } from '../icons.ts';
import { tabs } from '../tabs.ts';
import { checksMark } from './checks.ts';
import { heightHandle, heightOf, toggleFull } from './height.ts';
import { offeredTabs, TABS } from './tabs.ts';

export { singleView } from './single-view.ts';
export { eventColumn } from './tabs.ts';

drawerSheet.replaceSync(styles);

const ENLARGE = lines('M9.5 2.5h4v4M13.5 2.5 9 7M6.5 13.5h-4v-4M2.5 13.5 7 9');
const SHRINK = lines('M13 7H9V3M9 7l4.5-4.5M3 9h4v4M7 9l-4.5 4.5');

export function drawer(props: PageProps): TemplateResult {
  const { state } = props;
  const offered = offeredTabs(props);
  const open = offered.find((tab) => tab === state.scene.drawer);
  const isList = isSmall(state.page);
  const { tools, content } = open ? TABS[open] : NOT_OFFERED;
  return html`<section class="drawer ${isDrawerFull(state) ? 'full' : ''} ${isList ? 'small' : ''}" aria-label=${t('Drawer')} .style=${`--height:${heightOf(props)}px`}>
    <h2 class="visually-hidden">${t('Drawer')}</h2>
    ${isList ? nothing : heightHandle(props)}
    <div class="drawer-head">
      ${isList ? tabList(offered, props) : tabRow(offered, props)}
      <div class="drawer-tools" lang="en">${tools?.(props)}</div>
      ${guard([isDrawerFull(state)], () => sizeButtons(props))}
    </div>
    ${keyed(open, html`<div class="drawer-body in-${open}" id="drawer" lang="en" role=${isList || !open ? nothing : 'tabpanel'} aria-labelledby=${isList || !open ? nothing : `drawer-${open}`}>${content(props)}</div>`)}
  </section>`;
}

/** A link can ask for a tab that its run does not have, and the run can change below an open tab. */
const NOT_OFFERED: (typeof TABS)[DrawerTab] = {
  label: '',
  content: ({ state }) =>
    html`<p class="soft pad">${state.scene.drawer === 'events' ? 'The events of this run are in the column on the right.' : 'The timers are drawn only in free play, for up to seven Raft servers.'}</p>`,
};

function tabRow(offered: readonly DrawerTab[], { viewModel, state, dispatch }: PageProps): unknown {
  const mark = checksMark(viewModel.frame);
  const { drawer: open } = state.scene;
  const items = offered.map((id) => ({
    id,
    label:
      id === 'checks'
        ? html`${t(TABS[id].label)}<span class="checks-mark ${mark.tone}" role="img" lang="en" aria-label=${mark.text} title=${mark.text}>${mark.icon}</span>`
        : t(TABS[id].label),
  }));
  return guard([offered.join(), open, mark.text], () =>
    tabs<typeof open>(t('Drawer'), items, open, 'drawer', (drawer) =>
      dispatch({ type: 'drawerChosen', drawer }),
    ),
  );
}

function tabList(offered: readonly DrawerTab[], { viewModel, state, dispatch }: PageProps): TemplateResult {
  const choose = ({ target }: Event) =>
    dispatch({ type: 'drawerChosen', drawer: (target as HTMLSelectElement).value as DrawerTab });
  const { sign } = checksMark(viewModel.frame);
  return html`<select class="speed-list drawer-list" aria-label=${t('Drawer')} @change=${choose}>${offered.map(
    (id) =>
      html`<option value=${id} .selected=${id === state.scene.drawer}>${t(TABS[id].label)}${id === 'checks' ? ` ${sign}` : ''}</option>`,
  )}</select>`;
}

function sizeButtons({ state, dispatch }: PageProps): TemplateResult {
  const close = ({ currentTarget }: Event) => {
    // The button is about to go, and would take the focus with it.
    (currentTarget as Element).closest('.page')?.querySelector<HTMLElement>('.opens-drawer')?.focus();
    dispatch({ type: 'drawerChosen', drawer: 'none' });
  };
  return html`<button type="button" class="tool small fills" aria-label=${t('Fill the stage')} title=${t('Fill the stage')} aria-pressed=${isDrawerFull(state)}
      @click=${() => dispatch(toggleFull(state))}>${isDrawerFull(state) ? SHRINK : ENLARGE}</button>
    <button type="button" class="tool small closes" aria-label=${t('Close the drawer')} title=${t('Close the drawer (V)')} @click=${close}>${icons.close}</button>`;
}
