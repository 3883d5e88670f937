// The tabs of the drawer: their names, their tools and their content.

import { html, nothing, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { t, translatable } from '../../../base/translations/t.ts';
import { legend } from '../../../diagrams/space-time/markers.ts';
import type { DrawerTab } from '../../scene/scene.ts';
import { screenOf, stepsByEvent } from '../../scene/screen.ts';
import { hasEventColumn } from '../../state/column.ts';
import { isSmall } from '../../state/page-shape.ts';
import { isSolving } from '../../state/slots.ts';
import { showWholeRunAction } from '../../state/time-window.ts';
import { askButton } from '../ask-buttons.ts';
import { laneCount } from '../bottom-bar.ts';
import { type PageProps, renderIfChanged, toolButton } from '../card.ts';
import { icons, lines } from '../icons.ts';
import { viewSlots } from '../slots.ts';
import { pauseSetting } from '../violations.ts';
import { checks } from './checks.ts';
import { logDetails, spaceTime, timers } from './diagrams.ts';
import { events, levelList, levels } from './events.ts';
import { scenarioEditor, scenarioStatus } from './scenario-text.ts';
import { seenPart } from './seen.ts';

const STEP_BACK = lines('M4 3.5v9M12 3.5 7.5 8l4.5 4.5');
const STEP_FORWARD = lines('M12 3.5v9M4 3.5 8.5 8 4 12.5');

interface Tab {
  readonly label: string;
  /** The tab's own controls, shown in the drawer's header. */
  readonly tools?: (props: PageProps) => unknown;
  readonly content: (props: PageProps) => unknown;
}

export const TABS: Readonly<Record<DrawerTab, Tab>> = {
  timers: { label: translatable('Timers'), content: timers },
  'space-time': { label: translatable('Space-time'), tools: spaceTimeTools, content: spaceTime },
  events: { label: translatable('Events'), tools: eventTools, content: eventList },
  logs: {
    label: translatable('Log details'),
    tools: (props) => (isSolving(props.state) ? nothing : askButton(props)),
    content: logDetails,
  },
  reads: {
    label: translatable('Read statistics'),
    content: (props) => html`<div class="reads-card fill">${viewSlots.trials?.latencies(props)}</div>`,
  },
  checks: {
    label: translatable('Checks'),
    tools: ({ state, dispatch }) => pauseSetting(state, dispatch),
    content: checks,
  },
  script: {
    label: translatable('Script'),
    tools: ({ state, dispatch }) => scenarioStatus(state, dispatch),
    content: ({ viewModel, state, dispatch }) => scenarioEditor(viewModel, state, dispatch),
  },
};

export function offeredTabs({ viewModel, state }: PageProps): DrawerTab[] {
  return (Object.keys(TABS) as DrawerTab[]).filter((tab) => {
    if (tab === 'timers') return laneCount(viewModel.frame) > 0 && screenOf(state).isFreePlay;
    if (tab === 'reads' || tab === 'checks' || tab === 'script') return !isSolving(state);
    return tab !== 'events' || !hasEventColumn(viewModel.scenario, state);
  });
}

function spaceTimeTools({ viewModel, state, dispatch }: PageProps): TemplateResult {
  const { frame, ui, reachedUs } = viewModel;
  const size = { ...ui.size, 'space-time': state.size.drawer };
  return renderIfChanged(
    'events',
    viewModel,
    () => html`${legend(seenPart(viewModel), frame, { ...ui, size })}
      <span class="notable-events">${toolButton('Previous notable event', 'P', icons.earlier, { type: 'storyBack' }, dispatch)}
      ${toolButton('Next notable event', 'N', icons.later, { type: 'storyForward' }, dispatch)}</span>
      ${toolButton('Show the whole run', '0', icons.whole, showWholeRunAction(reachedUs), dispatch)}`,
  );
}

function eventTools({ state, dispatch }: PageProps): TemplateResult {
  const steps = () => [
    toolButton(t('Previous event'), ',', STEP_BACK, { type: 'steppedBack' }, dispatch),
    toolButton(t('Next event'), '.', STEP_FORWARD, { type: 'steppedForward' }, dispatch),
  ];
  // At a fixed pace, the bottom bar has these buttons.
  return html`${isSmall(state.page) ? levelList(state, dispatch) : levels(state, dispatch)}${stepsByEvent(state) ? nothing : guard([], steps)}`;
}

function eventList({ viewModel, state, dispatch }: PageProps): TemplateResult {
  return renderIfChanged('events', viewModel, () => events(viewModel, state, dispatch));
}

/** What the stage's column has in place of the moves. */
export const eventColumn = (props: PageProps): TemplateResult =>
  html`<section class="event-column" aria-label=${t('Events')}>
    <div class="card-head"><h2>${t('Events')}</h2>${levels(props.state, props.dispatch)}</div>${eventList(props)}
  </section>`;
