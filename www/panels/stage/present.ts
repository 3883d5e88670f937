// *Present*: the board for a lecture hall. It has the picture, the sentence and the title of the current move. Whatever knows the future
// is left out, such as the timeline, or waits for a request, as the moves and the analysis do.

import { html, nothing, type TemplateResult } from 'lit-html';
import { ON_STAGE } from '../../diagrams/logs/stage-logs.ts';
import { sentencesText, titleText } from '../../diagrams/moves/heading.ts';
import type { ListedMove } from '../../diagrams/moves/types.ts';
import type { Size } from '../../diagrams/types.ts';
import { MoveList } from '../../moves/list/move-list.ts';
import { rulesPhrase } from '../../moves/list/outcome-words.ts';
import { rulesOf } from '../../moves/rule-sets.ts';
import { movesOf } from '../../moves/run-moves.ts';
import { togglePresent } from '../../state/actions.ts';
import { offersFlow } from '../../state/flow.ts';
import { isStacked } from '../../state/page-shape.ts';
import { hasCard, moveNotesOf, type State } from '../../state/state.ts';
import styles from '../../style/present.css?inline';
import { presentSheet } from '../../style/sheets.ts';
import { liveFlow } from '../../trace-queries/flow/live.ts';
import type { Journal } from '../../trace-queries/journal/journal.ts';
import { analysisView } from '../analysis/load.ts';
import type { PageProps } from '../card.ts';
import { insteadPrompt } from '../flow/instead.ts';
import { fillScreen } from '../full-screen.ts';
import { icons } from '../icons.ts';
import { openCard, PARTS, withPart } from '../on-demand.ts';
import { openSite } from '../open-site.ts';
import { footer } from './footer.ts';
import { planGrid } from './grid.ts';
import type { OpenPanel } from './panel.ts';
import { stagePage } from './parts.ts';
import { aroundCluster, logsArea, reduced, stageUi } from './picture.ts';
import { insteadButton, variationButtons } from './present-variations.ts';
import { rulesButton } from './tools.ts';
import { stageWords } from './words.ts';

/** Call this after each rendering of the page's playground. */
export function presentOnScreen({ shadowRoot }: HTMLElement, isOn: boolean): void {
  if (!fillScreen(isOn)) return;
  // The button that was pressed has gone. From the root, Space plays and Tab reaches the first control.
  const button = isOn ? null : shadowRoot?.querySelector<HTMLElement>('.presents');
  (button ?? shadowRoot?.querySelector<HTMLElement>('.root'))?.focus({ preventScroll: true });
}

presentSheet.replaceSync(styles);

/** The smallest text of a diagram. */
const DIAGRAM_TEXT = 10.5;

/** The size of the smallest text: a fortieth of the height, unless the window is narrower than 4:3. */
const leastText = ({ width, height }: Size): number =>
  Math.max(11.5, Math.ceil(Math.min(height, 0.75 * width) / 40));

export function presentPage(
  props: PageProps,
  picture: TemplateResult,
  sentence: TemplateResult,
): TemplateResult {
  const { page } = props.state;
  return stagePage(props, {
    // The rings of the timers tell who will time out first.
    look: `story present ${showsLines(props.state) ? '' : 'hides-timers'}`,
    bar: nothing,
    grid: { look: `present-grid ${isStacked(page) ? 'upright' : ''}`, style: `--least:${leastText(page)}px` },
    main: html`${head(props)}${footer(props)}${picture}${sentence}`,
  });
}

function head(props: PageProps): TemplateResult {
  const { viewModel, state, dispatch } = props;
  const { ui } = viewModel;
  const words = stageWords(state);
  const move = currentMove(props);
  // What followed under other rules waits until the move has had an effect.
  const compared = move && viewModel.frame.atUs > move.atUs ? move.earlier : [];
  const earlier = sentencesText(
    ui,
    compared.map(({ clause }) => clause),
  );
  const { earlier: before } = moveNotesOf(state);
  const rules = before ? titleText(ui, rulesPhrase(rulesOf(viewModel.scenario), before.rules)) : '';
  const prompt = insteadPrompt(props);
  return html`<div class="present-head">
    <div class="present-move">
      <h1>${move && move.number > 0 ? html`<span class="number">${move.number}</span> ` : nothing}${move ? titleText(ui, move.heading) : viewModel.frame.title}${rules ? html` <span class="rules">${rules}</span>` : nothing}</h1>
      <p>${prompt ? html`<b role="status">${prompt}</b>` : nothing}${earlier && !prompt ? html`<span class="earlier">${words('Compare:')} ${earlier}</span>` : nothing}${move && !prompt ? variationButtons(move, props) : nothing}</p>
    </div>
    <div class="present-tools">
      ${move ? insteadButton(move, props) : nothing}${rulesButton(props)}${move ? requests(props) : nothing}
      <button type="button" class="tool" aria-label=${words('Stop presenting')} title="${words('Stop presenting')} (Esc)"
        @click=${() => dispatch(togglePresent(state))}>${icons.close}</button>
    </div>
  </div>`;
}

const lists = new WeakMap<Journal, MoveList>();

/** The move at the playhead. `null` if the run has no list of moves. */
function currentMove({ viewModel, state, dispatch }: PageProps): ListedMove | null {
  if (!offersFlow(viewModel, state)) return null;
  const { scenario, frame, reachedUs } = viewModel;
  const { reader, isBehind } = viewModel.query((session) =>
    liveFlow(session, viewModel, movesOf(scenario).moves),
  );
  if (isBehind) requestAnimationFrame(() => dispatch({ type: 'flowRead' }));
  let list = lists.get(reader.journal);
  const notes = moveNotesOf(state);
  if (list?.scenario !== scenario || list.notes !== notes)
    list = new MoveList(reader.journal, scenario, notes);
  lists.set(reader.journal, list);
  return list.seenUntil(isBehind ? reader.atUs - 1 : reachedUs)[list.numberAt(frame.atUs)] ?? null;
}

const showsMoves = ({ scene }: State): boolean => scene.hasFlow === true;
const showsLines = ({ scene }: State): boolean => scene.analysis === 'all';

function requests({ state, dispatch }: PageProps): TemplateResult {
  const words = stageWords(state);
  const button = (label: string, isOn: boolean, changes: Partial<State['scene']>) =>
    html`<button type="button" class="button" aria-pressed=${isOn}
      @click=${() => dispatch({ type: 'sceneChanged', changes: { selection: null, hasFlow: null, analysis: 'auto', openLine: null, ...(!isOn && changes) } })}>${label}</button>`;
  return html`${button(words('Moves'), showsMoves(state), { hasFlow: true })}${button(words('Analysis'), showsLines(state), { analysis: 'all' })}`;
}

/** What the lecturer has opened covers one half of the picture, and moves nothing. */
export function presentPicture(props: PageProps, panel: OpenPanel | null): TemplateResult {
  const { viewModel, state } = props;
  const zoom = leastText(state.page) / DIAGRAM_TEXT;
  const { cluster, logs } = viewModel.ui.size;
  const ui = stageUi(props, { cluster: reduced(cluster, zoom), logs: reduced(logs, zoom) }, panel);
  const cover = coverOf(props, panel);
  // The card of a message or an entry points at the logs.
  const { selection } = state.scene;
  const side = selection?.type === 'message' || selection?.type === 'entry' ? 'cluster' : 'logs';
  const parts = html`${logsArea(props, ui, null, { ...ON_STAGE, fills: true })}
    ${cover === nothing ? nothing : html`<div class="present-cover over-${side}">${cover}</div>`}`;
  return aroundCluster(props, ui, { look: 'stage-cells', parts, isGrid: true });
}

function coverOf(props: PageProps, panel: OpenPanel | null): unknown {
  const { viewModel, state } = props;
  if (panel) return panel.content;
  if (hasCard(state)) return openCard(props);
  if (state.site !== null) return openSite(props, 'below');
  if (!offersFlow(viewModel, state)) return nothing;
  if (showsLines(state))
    return html`<div class="stage-analysis">${analysisView(props, { ...planGrid(props), analysis: 'table' })}</div>`;
  if (!showsMoves(state)) return nothing;
  return html`<div class="stage-flow">${withPart(PARTS.flow, ({ flowColumn }) => flowColumn(props))}</div>`;
}
