// The first picture and sentence of the opening story, for the HTML of the playground's own page. `reveal.ts` decides who sees them.

import { html } from 'lit-html';
import { clusterDiagram } from '../../diagrams/cluster/cluster.ts';
import { ON_STAGE, stageLogs } from '../../diagrams/logs/stage-logs.ts';
import { FIRST_PICTURE_US } from '../../run/explain/opening.ts';
import { loadedText, OPENING } from '../../run/scenario/catalog.ts';
import { mainControls } from '../../stage/panels/bottom-bar.ts';
import { stageText } from '../../stage/panels/stage/sentence.ts';
import { type Shape, type Shapes, STORY_SHAPES } from '../../stage/panels/stage/shapes.ts';
import { scenarioTitle } from '../../stage/panels/title-row.ts';
import { momentOf } from '../../stage/state/moment.ts';
import { sentenceOf, showing } from '../../stage/state/sentence.ts';
import { INITIAL_STATE } from '../../stage/state/state.ts';
import type { ViewModel } from '../../stage/state/view-model.ts';
import footer from '../../stage/style/footer.css?inline';
import grid from '../../stage/style/stage-grid.css?inline';
import wide from '../../stage/style/stage-wide.css?inline';
import titleRow from '../../stage/style/title-row.css?inline';
import { markupOf } from './markup.ts';
import story from './story.css?inline';
import { STAGE_STYLES } from './styles.ts';

/** The classes that `reveal.ts` may add. */
const LAYOUTS = [
  'wide',
  'medium',
  'narrow',
  'low',
  'grid-two-columns',
  'grid-upright',
  'grid-sideways',
  'tight',
  'pressed',
];

const SHAPE_STYLES = Object.entries(STORY_SHAPES)
  .flatMap(([name, shapes]) => choiceAmong(name, shapes))
  .join('');

export const markup = await draw();

/** The element's styles, for a part of the document. */
export const styles = `[slot=first-picture]{${used(STAGE_STYLES + SHAPE_STYLES + titleRow + footer + grid + wide + story).replace(/:host\((.*?)\)|:host|:root/g, '&$1')}}`;

/** Leaves out the rules that need a class which the picture does not have, because the picture waits for its style sheet. */
function used(css: string): string {
  const names = [...markup.matchAll(/ class="(.*?)"/g)].flatMap(([, list = '']) => list.split(' '));
  const present = new Set([...names, ...LAYOUTS].map((name) => `.${name}`));
  const canMatch = (selector: string) =>
    (selector.match(/\.[\w-]+/g) ?? []).every((name) => present.has(name));
  return css.replace(/([^{};]+)\{[^{}]*\}/g, (rule, selectors: string) =>
    selectors
      .replace(/\(.*?\)/g, '')
      .split(',')
      .some(canMatch)
      ? rule
      : '',
  );
}

/** Rules that choose among the shapes of a diagram as `sizeFor` does. */
function choiceAmong(name: string, shapes: readonly Shape[]): string[] {
  const show = (i: number) =>
    `.drawing>.${name}:nth-child(n){display:none}.drawing>.${name}:nth-child(${i + 1}){display:block}`;
  const choices = shapes.map(
    ({ from }, i) => `@container (min-width:${from.width}px) and (min-height:${from.height}px){${show(i)}}`,
  );
  return [show(shapes.length - 1), ...choices.reverse()];
}

function inAllShapes(name: keyof Shapes, { frame, ui }: ViewModel) {
  const drawn = STORY_SHAPES[name].map(({ size }) => {
    const sized = {
      ...ui,
      size: { ...ui.size, cluster: size, logs: size },
      isEnlarged: true,
      isSteady: true,
    };
    if (name === 'cluster') return clusterDiagram(frame, sized, () => {});
    return stageLogs(frame, sized, ON_STAGE, () => {});
  });
  return html`<div class="stage-${name}" inert><div class="drawing">${drawn}</div></div>`;
}

async function draw(): Promise<string> {
  const viewModel = await momentOf(loadedText(OPENING) ?? '', { atUs: FIRST_PICTURE_US }, OPENING);
  const starting = html`<div class="waiting soft">
    <p class="starting">Starting the cluster…</p>
    <noscript>This page simulates a cluster running the Raft consensus protocol. It requires JavaScript.
      <a class="link" href="start/">About the playground</a></noscript>
  </div>`;
  const { frame } = viewModel;
  const props = { viewModel, state: INITIAL_STATE, dispatch: () => {} };
  const shown = showing(sentenceOf(viewModel), viewModel);
  return markupOf(html`<div slot="first-picture" class="unconfirmed"><div class="page stage whole story">
    <section class="bar title-row" aria-label="Tools">${scenarioTitle(props)}</section>
    <main class="stage-main stage-grid grid-wide roomy detail-none view-logs opening">
      <div class="stage-footer">${mainControls(props)}${starting}<div class="timeline-row"></div></div>
      <div class="stage-cells" role="img" aria-label="A cluster of ${frame.servers.length} servers">${inAllShapes('cluster', shown)}${inAllShapes('logs', shown)}</div>
      ${stageText(sentenceOf(viewModel))}
    </main>
  </div></div>`);
}
