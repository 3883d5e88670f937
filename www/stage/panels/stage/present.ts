// *Present*: the stage for a lecture hall. It has the picture, the sentence and the title of the current move. Whatever knows the future
// is left out, such as the timeline, or waits for a request, as the moves and the analysis do.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { ON_STAGE } from '../../../diagrams/logs/stage-logs.ts';
import type { Size } from '../../../diagrams/types.ts';
import { withAside } from '../../../run/explain/caption.ts';
import { isAbout } from '../../../run/explain/topics.ts';
import type { Dispatch } from '../../state/actions.ts';
import { offersAnalysis, offersFlow } from '../../state/flow.ts';
import { outcomeAfter } from '../../state/narration.ts';
import { isStacked } from '../../state/page-shape.ts';
import { chooseSentence } from '../../state/sentence.ts';
import { hasCard, type Talk } from '../../state/state.ts';
import { announcedMoves, backToPrepared, toNextPart } from '../../state/talk/route.ts';
import type { ViewModel } from '../../state/view-model.ts';
import styles from '../../style/present.css?inline';
import { presentSheet } from '../../style/sheets.ts';
import { analysisView } from '../analysis/load.ts';
import type { PageProps } from '../card.ts';
import { fillScreen } from '../full-screen.ts';
import { openCard, PARTS, withPart } from '../on-demand.ts';
import { openSite } from '../open-site.ts';
import { taskViews } from '../slots.ts';
import { footer } from './footer.ts';
import type { OpenPanel } from './panel.ts';
import { stagePage } from './parts.ts';
import { clusterArea, logsArea, reduced, stageUi } from './picture.ts';
import { presentHead } from './present-head.ts';
import { changeTalk, clickerRoute, showsLines, showsMoves } from './present-keys.ts';
import { endingOf } from './sentence.ts';

export { presentKey } from './present-keys.ts';

/** Call this after each rendering of the page's playground, with `null` outside a talk. */
export function presentOnScreen({ shadowRoot }: HTMLElement, talk: Talk | null, dispatch: Dispatch): void {
  const wantsFullScreen = talk?.screen === 'full';
  // Without a keyboard lock, the browser leaves full screen and does not tell the page of the Escape.
  function screenChanged(): void {
    if (!document.fullscreenElement) dispatch(changeTalk({ screen: 'escaped' }));
  }
  document.onfullscreenchange = wantsFullScreen ? screenChanged : null;
  if (!fillScreen(talk !== null, wantsFullScreen)) return;
  // The button that was pressed has gone. From the root, Space plays and Tab reaches the first control.
  const button = talk ? null : shadowRoot?.querySelector<HTMLElement>('.opens-tools');
  (button ?? shadowRoot?.querySelector<HTMLElement>('.root'))?.focus({ preventScroll: true });
}

presentSheet.replaceSync(styles);

/** The smallest text of a diagram. */
const DIAGRAM_TEXT = 10.5;

/** The size of the smallest text: a fortieth of the height, unless the window is narrower than 4:3. */
const leastText = ({ width, height }: Size): number =>
  Math.max(12, Math.ceil(Math.min(height, 0.75 * width) / 40));

export function presentPage(
  props: PageProps,
  pictureAndSentence: (props: PageProps) => TemplateResult,
): TemplateResult {
  const { viewModel, state } = props;
  const { page } = state;
  const stops = viewModel.narration?.route;
  const announced = stops ? announcedMoves(state, stops) : [];
  const puzzle = taskViews(state)?.talk(state) ?? null;
  const text = announced.length > 0 ? t('What will happen?') : puzzle?.sentence;
  const shown = text ? { ...props, viewModel: saying(text, viewModel) } : props;
  return stagePage(props, {
    // The rings of the timers tell who will time out first.
    look: `story present ${showsTimers(shown) ? '' : 'hides-timers'}`,
    bar: blankScreen(props),
    grid: { look: `present-grid ${isStacked(page) ? 'upright' : ''}`, style: `--least:${leastText(page)}px` },
    first: html`${presentHead(props, announced, puzzle, endingOfTalk(props))}${footer(withTalkRoute(props))}`,
    picture: pictureAndSentence(shown),
  });
}

const showsTimers = ({ state, viewModel }: PageProps): boolean =>
  showsLines(state) || isAbout('timers', { text: withAside(chooseSentence(viewModel)) });

/** The buttons *Back* and *Next step* do what the clicker does. */
function withTalkRoute(props: PageProps): PageProps {
  const { viewModel, state } = props;
  const { narration } = viewModel;
  if (!narration?.route) return props;
  const route = clickerRoute(state, narration.route);
  return { ...props, viewModel: { ...viewModel, narration: { ...narration, route } } };
}

/** A question or a task in place of the last result and its arrows. Heartbeats would only distract from it. */
function saying(text: string, viewModel: ViewModel): ViewModel {
  const { frame, narration } = viewModel;
  if (!narration) return viewModel;
  const { route: _, ...told } = narration;
  const step = { ...outcomeAfter(frame, frame.atUs, frame.atUs), text };
  const messages = frame.messages.filter(({ isHeartbeat, heldUs }) => !isHeartbeat || heldUs !== null);
  return {
    ...viewModel,
    frame: { ...frame, messages, lost: [] },
    narration: { ...told, steps: [step], at: 0, isOwn: true },
  };
}

/** After a press beyond the last stop, what the next one does. */
export function endingOfTalk(props: PageProps): string {
  const { state } = props;
  const ending = endingOf(props);
  if (ending === '') return '';
  if (backToPrepared(state)) return t('Next: back to the prepared moves.');
  if (toNextPart(state)) return t('Next: another ending.');
  return taskViews(state)?.talk(state)?.ending ?? ending;
}

function blankScreen({ state, dispatch }: PageProps): TemplateResult | typeof nothing {
  if (!state.talk.isBlank) return nothing;
  return html`<button type="button" class="blank-screen" aria-label=${t('Show the talk again')}
    @click=${() => dispatch(changeTalk({ isBlank: false }))}></button>`;
}

/** What the lecturer has opened covers the logs, and moves nothing. */
export function presentPicture(props: PageProps, panel: OpenPanel | null): TemplateResult {
  const { viewModel, state } = props;
  const zoom = leastText(state.page) / DIAGRAM_TEXT;
  const { cluster, logs } = viewModel.ui.size;
  const ui = stageUi(props, { cluster: reduced(cluster, zoom), logs: reduced(logs, zoom) }, panel);
  const cover = coverOf(props, panel);
  const parts = html`${logsArea(props, ui, null, { ...ON_STAGE, fills: true })}
    ${cover === nothing ? nothing : html`<div class="present-cover">${cover}</div>`}`;
  return html`<div class="stage-cells">${clusterArea(props, ui)}${parts}</div>`;
}

function coverOf(props: PageProps, panel: OpenPanel | null): unknown {
  const { viewModel, state } = props;
  if (panel) return panel.content;
  if (hasCard(state)) return openCard(props);
  if (state.site !== null) return openSite(props, 'below');
  if (!offersFlow(viewModel, state)) return nothing;
  if (showsLines(state) && offersAnalysis(viewModel, state))
    return html`<div class="stage-analysis">${analysisView(props, 'table')}</div>`;
  if (!showsMoves(state)) return nothing;
  return html`<div class="stage-flow">${withPart(PARTS.flow, ({ flowColumn }) => flowColumn(props))}</div>`;
}
