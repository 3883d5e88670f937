// The stage within an article: the picture, one sentence and one button. The picture takes no clicks and no keys.

import { html, nothing, type TemplateResult } from 'lit-html';
import { diagramArea } from '../../diagrams/area.ts';
import { moving } from '../../diagrams/motion.ts';
import type { Size, Ui } from '../../diagrams/types.ts';
import { hasCommand } from '../../engine/scenario.ts';
import { summary } from '../../explain/summary.ts';
import { PLAIN } from '../../pictures/plain.ts';
import { noticeOf } from '../../state/problems.ts';
import { sentenceOf, showing } from '../../state/sentence.ts';
import { isTold } from '../../state/story.ts';
import type { ViewModel } from '../../state/view-model.ts';
import type { PageProps } from '../card.ts';
import { playButton } from '../playback.ts';
import { stageText } from './sentence.ts';
import { ARTICLE_SHAPES, type Shapes, sizeFor } from './shapes.ts';

/** A longer sentence needs more than two lines. */
const LONG = 80;

/** Gives the area of a diagram, with the diagram drawn at some size. */
export type Area = (name: keyof Shapes, draw: (size: Size) => TemplateResult) => TemplateResult;

export function article(props: PageProps): TemplateResult {
  const { ui } = props.viewModel;
  return articleWith(
    (name, draw) => diagramArea(name, ui, () => draw(sizeFor(ARTICLE_SHAPES[name], ui.size[name]))),
    props,
  );
}

/** The article with its diagrams in such areas. */
export function articleWith(area: Area, props: PageProps): TemplateResult {
  const { viewModel, state } = props;
  const { scenarioEndUs, servers } = viewModel.frame;
  const said =
    state.problem === null ? sentenceOf(viewModel) : { text: noticeOf(state.problem), isBad: true };
  const picture = stillPicture(
    area,
    viewModel,
    hasCommand(viewModel.scenario, (command) => 'client' in command),
  );
  return html`<div class="page stage article">
    <div class="stage-picture" role="img" aria-label="A cluster of ${servers.length}. ${summary(viewModel.frame)}">${picture}</div>
    <progress aria-hidden="true" value=${moving(viewModel.ui, (atUs) => (scenarioEndUs ? (atUs / scenarioEndUs).toFixed(3) : 0))}></progress>
    <div class="article-caption">${button(props)}${stageText(said, nothing, LONG)}</div>
  </div>`;
}

/** The cluster and its logs, to look at only. A run in which no client does anything needs no clients, and logs only if it begins with some. */
export function stillPicture(area: Area, viewModel: ViewModel, hasClients: boolean): TemplateResult {
  const { frame, ui } = showing(sentenceOf(viewModel), viewModel);
  const at = (size: Size): Ui => ({
    ...ui,
    size: { ...ui.size, cluster: size, logs: size },
    isEnlarged: true,
  });
  const cluster = (size: Size) =>
    PLAIN.cluster(hasClients ? frame : { ...frame, clients: [] }, at(size), () => {});
  const logs = (size: Size) => PLAIN.logs(frame, at(size), () => {});
  const hasLogs = hasClients || frame.servers.some(({ log }) => log.some(({ kind }) => kind === 'command'));
  return html`<div class="stage-cluster" inert>${area('cluster', cluster)}</div>
    ${hasLogs ? html`<div class="stage-logs" inert>${area('logs', logs)}</div>` : nothing}`;
}

function button(props: PageProps): TemplateResult {
  const { viewModel, state, dispatch } = props;
  const { frame, story } = viewModel;
  const rests = !state.scene.playing && state.scene.speed === null && story !== null && isTold(story);
  const press = () => {
    dispatch({ type: 'problemDismissed' });
    dispatch(
      rests
        ? { type: 'stepChosen', atUs: state.startUs < frame.atUs ? state.startUs : 0, playing: true }
        : { type: 'playToggled' },
    );
  };
  return playButton(props, { isAtEnd: rests || (frame.ended && frame.live), isMain: true, press });
}
