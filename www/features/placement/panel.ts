// *Compare reads* for a cluster across regions: what the clients of each region get, and what the loss of each region does.

import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { editScenario } from '../../base/engine/engine.ts';
import { t, tParts } from '../../base/translations/t.ts';
import { nameOf } from '../../diagrams/appearance.ts';
import { isServer } from '../../run/explain/format.ts';
import { COPIED } from '../../stage/panels/clipboard.ts';
import { copyText } from '../../stage/panels/copy-text.ts';
import { panelFrame } from '../../stage/panels/stage/panel-frame.ts';
import { websiteOf } from '../../stage/panels/website.ts';
import type { ReadsProps } from '../reads/state.ts';
import { experimentLink } from './experiment.ts';
import { measured, type Progress, placementWork } from './measured.ts';
import { type Placement, type Question, questionAt } from './placement.ts';
import { type Play, progressView, tableView } from './table-view.ts';
import { latencyTable, lossTable, markdownOf, methodText, warningOn } from './tables.ts';

/** While the stage plays the run of a number, the tables stay those that it came from. */
let played: { readonly text: string; readonly question: Question } | null = null;

export function placementPanel(props: ReadsProps): TemplateResult {
  const { viewModel, state } = props;
  const { frame, text } = viewModel;
  const { mode } = state.scene;
  const wished = mode.type === 'play' ? mode.read.server : undefined;
  const question = played?.text === text ? played.question : questionAt(frame, frame.regions ?? [], wished);
  const content = question
    ? html`${measured(placementWork(question), (progress) => tables(progress, props))}`
    : html`<h2>${t('Compare reads')}</h2><p class="soft">${t('No region has a voter.')}</p>`;
  return panelFrame(props, { panel: 'reads', label: t('Compare reads'), look: 'placement' }, content);
}

function tables(progress: Progress<Placement>, props: ReadsProps): TemplateResult {
  const { result: placement, share } = progress;
  const titleOf = (region: string) => nameOf(props.viewModel.ui, region);
  const both = [latencyTable(placement, titleOf), lossTable(placement, titleOf)] as const;
  const warning = warningOn(placement);
  const play = player(placement, props);
  const website = websiteOf(props.state);
  async function copy({ currentTarget }: Event): Promise<void> {
    const status = (currentTarget as HTMLElement).nextElementSibling;
    const isCopied = await copyText(markdown);
    status?.replaceChildren(isCopied ? copied : refused);
  }
  const markdown = markdownOf(both, [warning, methodText()].filter(Boolean));
  const [copied, refused] = [t(COPIED), t('The browser does not allow the page to copy.')];
  return html`<h2>${tParts('With the leader in #, a client waits', leaderChoice(placement, props))}</h2>
    <div class="placement-tables" aria-busy=${share < 1}>
      ${tableView(both[0], 'latencies', play)}
      <h3>${both[1].heading}</h3>
      ${tableView(both[1], 'losses', play)}
      ${warning ? html`<p class="warn">${warning}</p>` : nothing}
      <p class="soft">${t('Choose a number to play its run.')} ${methodText()}
        ${website ? html`<a class="link" href="${website}docs/benchmarks.html#across-regions">${t('#|english', t('Compared with a real etcd'))}</a>` : nothing}</p>
      <p class="placement-tools"><button type="button" class="link" ?disabled=${share < 1} @click=${copy}>${t('Copy as Markdown')}</button><span role="status" class="soft"></span>
        ${website ? html`<a class="link" href=${experimentLink(placement, website)}>${t('#|english', t('The whole distribution'))}</a>` : nothing}</p>
    </div>${progressView(progress)}`;
}

function leaderChoice(
  { cluster, leaderPlace }: Placement,
  { viewModel: { frame, ui }, dispatch }: ReadsProps,
): TemplateResult {
  function choose({ target }: Event): void {
    const region = frame.regions?.find(({ name }) => name === (target as HTMLSelectElement).value);
    played = null;
    dispatch({
      type: 'readWished',
      wish: { client: 'C1', server: region?.members.find(isServer) ?? 'S1', key: 'x' },
    });
  }
  const able = cluster.places.filter(({ voters }) => voters.length > 0);
  return html`<select aria-label=${t('The leader’s region')} @change=${choose}>${able.map(
    ({ name }) =>
      html`<option value=${name} .selected=${live(name === leaderPlace.name)}>${nameOf(ui, name)}</option>`,
  )}</select>`;
}

/** The run replaces the user's own, and *Undo* returns. */
const player =
  (question: Question, { state, dispatch }: ReadsProps): Play =>
  ({ text, fromUs }) => {
    played = { text: editScenario(text, {}), question };
    dispatch({ type: 'clusterStarted', text });
    dispatch({ type: 'sceneChanged', changes: { mode: state.scene.mode } });
    dispatch({ type: 'scrubbed', atUs: Math.max(0, fromUs - 1) });
    dispatch({ type: 'sceneChanged', changes: { playing: true } });
  };
