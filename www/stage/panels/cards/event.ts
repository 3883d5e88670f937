// The card of an event: what happened, why, and which events led to it.

import { html, nothing } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import type { TraceEvent } from '../../../generated/engine.ts';
import { describeEvent } from '../../../run/explain/events.ts';
import { time } from '../../../run/explain/format.ts';
import type { PageProps } from '../card.ts';
import { eventCauses } from '../event-causes.ts';
import type { CardContent } from './parts.ts';

export function eventCard(event: TraceEvent, { viewModel, dispatch }: PageProps): CardContent {
  const { what, why } = describeEvent(event, viewModel.trace);
  const body = html`<p class="conclusion" lang="en"><b>${what}</b> ${why ?? nothing}</p>${eventCauses(event, viewModel, dispatch)}`;
  return { title: t('Event at #', time(event.atUs)), body, actions: [] };
}
