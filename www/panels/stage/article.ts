// The stage within an article: the picture, one sentence and one button. The picture takes no clicks and no keys.

import { html, nothing, type TemplateResult } from 'lit-html';
import { clusterDiagram } from '../../diagrams/cluster/cluster.ts';
import type { Size } from '../../diagrams/types.ts';
import { summary } from '../../explain/summary.ts';
import type { ViewModel } from '../../state/view-model.ts';
import { diagramArea, type PageProps } from '../card.ts';
import { icons, lines } from '../icons.ts';
import { sentenceOf, stageText } from './sentence.ts';
import { ARTICLE_SHAPES, sizeFor } from './shapes.ts';

/** A longer sentence needs more than two lines. */
const LONG = 80;
/** A line of a scenario that makes a client do something. */
const CLIENT_COMMAND = /^@\S+ +(load )?C\d /m;

const AGAIN = lines('M3.2 9.5a5 5 0 1 0 .6-4.2M3 2.2v3.6h3.6');

export function article(props: PageProps): TemplateResult {
  const { viewModel } = props;
  const { ui } = viewModel;
  return articleWith(
    diagramArea('cluster', ui, () => articleCluster(viewModel, sizeFor(ARTICLE_SHAPES, ui.size.cluster))),
    props,
  );
}

/** The article around a picture. */
export function articleWith(picture: TemplateResult, props: PageProps): TemplateResult {
  const { viewModel, state } = props;
  const { atUs, scenarioEndUs, servers } = viewModel.frame;
  const said = state.refusal === null ? sentenceOf(viewModel) : { text: state.refusal, isBad: true };
  return html`<div class="page stage article">
    <div class="stage-picture" role="img" aria-label="A cluster of ${servers.length}. ${summary(viewModel.frame)}"><div inert>${picture}</div></div>
    <progress aria-hidden="true" value=${scenarioEndUs ? atUs / scenarioEndUs : 0}></progress>
    <div class="article-caption">${button(props)}${stageText(said, nothing, LONG)}</div>
  </div>`;
}

/** The cluster. Clients and the ends of the logs appear only in a run in which a client does something. */
export function articleCluster({ frame, ui, text }: ViewModel, cluster: Size): TemplateResult {
  const hasClients = CLIENT_COMMAND.test(text);
  return clusterDiagram(
    hasClients ? frame : { ...frame, clients: [] },
    { ...ui, size: { ...ui.size, cluster }, isEnlarged: true, hidesLogEnds: !hasClients },
    () => {},
  );
}

function button({ viewModel: { frame }, state, dispatch }: PageProps): TemplateResult {
  const [label, icon] = state.playing
    ? ['Pause', icons.pause]
    : frame.ended && frame.live
      ? ['Play again', AGAIN]
      : ['Play', icons.play];
  const press = () => {
    dispatch({ type: 'refusalDismissed' });
    dispatch({ type: 'playToggled' });
  };
  return html`<button type="button" class="button primary" aria-label=${label} title=${label} ?disabled=${state.phase === 'loading'} @click=${press}>${icon}</button>`;
}
