// The card of the selection. For a server, message or entry, that is Figure 2 with this moment's values. All layouts and the editor share it.

import { html, nothing, type TemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { ref } from 'lit-html/directives/ref.js';
import { t } from '../../../base/translations/t.ts';
import { withNames } from '../../../diagrams/appearance.ts';
import type { Size } from '../../../diagrams/types.ts';
import type { Statement } from '../../../run/explain/claims.ts';
import { capitalized } from '../../../run/explain/format.ts';
import { inLanguage } from '../../../run/explain/in-language.ts';
import { screenOf } from '../../scene/screen.ts';
import { selectedRound } from '../../state/column.ts';
import { holdsStill, isLow, isStacked } from '../../state/page-shape.ts';
import { isSolving } from '../../state/slots.ts';
import type { PageProps } from '../card.ts';
import { notAvailable } from '../facts.ts';
import { FLOW } from '../flow/load.ts';
import { icons } from '../icons.ts';
import { itemButtons } from '../item-buttons.ts';
import { popup } from '../popup.ts';
import { renamed } from '../renamed.ts';
import { moveByMoveViews } from '../stage/load-move-bar.ts';
import { clientCard } from './client.ts';
import { entryCard } from './entry.ts';
import { eventCard } from './event.ts';
import { linkCard } from './link.ts';
import { messageCard } from './message.ts';
import { moreList, moreMenu } from './more.ts';
import type { CardContent } from './parts.ts';
import { serverCard } from './server.ts';

import { wholeRows } from './whole-rows.ts';

export { labelOf as ruleLabel } from '../../../run/scenario/rules.ts';
export { withoutRuleNote } from './without-rule.ts';

/** From this width on, a low page has the cluster, the logs and the card side by side. */
const THREE_LOW_COLUMNS = 720;
/** A page of less than this height gives the card the room of the main controls. */
const ROOM_FOR_CONTROLS = 600;

/** Where the card is among the pictures of a stage. stage/style/cards.css makes room for it. */
function placeOn(page: Size): string {
  if (holdsStill(page)) return 'at-right';
  if (isStacked(page)) return 'at-bottom cramped';
  const place = isLow(page) && page.width >= THREE_LOW_COLUMNS ? 'in-row' : 'at-side';
  return page.height < ROOM_FOR_CONTROLS ? `${place} cramped` : place;
}

export function selectionCard(props: PageProps): TemplateResult {
  const { state, dispatch } = props;
  const { ui } = props.viewModel;
  const { actions, more = [], footer, ...content } = contentWithFlow(props);
  const { hasMainControls } = screenOf(state);
  const { selection } = state.scene;
  const moves =
    hasMainControls &&
    selection?.type === 'server' &&
    moveByMoveViews(props)?.serverMoves(selection.id, props);
  const controls = () => html`${renamed(footer, ui)}
    ${actions.length > 0 ? html`<div class="inspect-actions">${renamed(itemButtons(actions, dispatch), ui)}${moves ? moreList(moves) : renamed(moreMenu(more, dispatch), ui)}</div>` : nothing}`;
  return html`<section class="inspect-card ${placeOn(state.page)}" id="inspector" aria-label=${t('Inspector')} aria-describedby="inspected" tabindex="-1"
      ${popup({ isEmbedded: state.isEmbedded })}>
    ${titleAndBody(content, props)}
    ${isSolving(state) ? html`<div class="allowed-moves">${moves || nothing}</div>` : controls()}
  </section>`;
}

/** A card without its actions. The editor has its own. */
export function titleAndBody(
  { body, ...content }: { readonly title: string; readonly body: TemplateResult | null },
  { viewModel: { ui }, state, dispatch }: PageProps,
): TemplateResult {
  const title = withNames(ui, content.title);
  // Another selection starts at the top, with its sections folded.
  const scrolling = keyed(
    JSON.stringify(state.scene.selection),
    html`<div class="inspect-body scroll" tabindex="0" role="group" aria-label=${title} ${ref(revealFailedCheck)} ${wholeRows()}>${renamed(body, ui)}</div>`,
  );
  return html`<div class="titled">
      <h2 class="inspect-title" id="inspected" aria-live=${state.scene.playing ? 'off' : 'polite'}>${title}</h2>
      <button type="button" class="tool small" aria-label=${t('Close the inspector')} title=${t('Close (Esc)')} @click=${() => dispatch({ type: 'selectionCleared' })}>${icons.close}</button>
    </div>
    ${body && scrolling}`;
}

/** A small card scrolls to the check that decides. `scrollIntoView` would also scroll the page around an embed. */
function revealFailedCheck(body?: Element): void {
  queueMicrotask(() => {
    if (body?.querySelector('.entry-fate')) return; // the fate at the top matters more
    const failed = body?.querySelector<HTMLElement>(':scope > ol > .stops');
    if (body && failed) body.scrollTop = failed.offsetTop + failed.offsetHeight - body.clientHeight;
  });
}

function concluded(conclusion: Statement): TemplateResult {
  const { text, aside } = inLanguage(conclusion);
  return html`<p class="conclusion"><b>${text}</b> ${aside}</p>`;
}

function contentWithFlow(props: PageProps): CardContent {
  const { scene } = props.state;
  const content = contentOf(props);
  const flow = selectedRound(scene) === undefined ? null : FLOW.request();
  if (flow && scene.selection?.type === 'message')
    return flow.withChanges(content, scene.selection.id, props);
  return flow?.roundCard(props) ?? content;
}

export function contentOf(props: PageProps): CardContent {
  const { inspection } = props.viewModel;
  switch (inspection?.type) {
    case 'server':
      return serverCard(inspection.server, props);
    case 'message':
      return messageCard(inspection, concluded(inspection.conclusion), props);
    case 'entry':
      return entryCard(inspection, concluded(inspection.conclusion), props);
    case undefined:
      return (
        contentWithoutInspection(props) ?? {
          title: capitalized(t(props.state.scene.selection?.type ?? '')),
          body: notAvailable(),
          actions: [],
        }
      );
  }
}

/** The cards of links, clients and events need only the frame and the trace. `null` if the selection does not exist at this moment. */
function contentWithoutInspection(props: PageProps): CardContent | null {
  const { frame, trace } = props.viewModel;
  const { selection } = props.state.scene;
  switch (selection?.type) {
    case 'link':
      return linkCard(selection.from, selection.to, props);
    case 'client': {
      const client = frame.clients.find(({ id }) => id === selection.id);
      return client ? clientCard(client, props) : null;
    }
    case 'event': {
      const event = trace.event(selection.seq);
      return event && eventCard(event, props);
    }
    default:
      return null;
  }
}
