// Draws the cluster and its logs ahead of time, in every shape that a stage may choose. A style sheet shows the one that fits.

import { html } from 'lit-html';
import type { Area } from '../../panels/stage/article.ts';
import type { Shape, Shapes } from '../../panels/stage/shapes.ts';
import arrangement from '../../style/arrangement.css?inline';
import cluster from '../../style/cluster.css?inline';
import controls from '../../style/controls.css?inline';
import logs from '../../style/logs.css?inline';
import picture from '../../style/picture.css?inline';
import stage from '../../style/stage.css?inline';
import stagePicture from '../../style/stage-picture.css?inline';
import terms from '../../style/terms.css?inline';
import tokens from '../../style/tokens.css?inline';

export const inAllShapes =
  (shapes: Shapes): Area =>
  (name, draw) =>
    html`<div class="drawing">${shapes[name].map(({ size }) => draw(size))}</div>`;

/** The sheets of the stage, and rules that choose among these shapes as `sizeFor` does. */
export function stylesFor(shapes: Shapes): string {
  const sheets = [arrangement, tokens, terms, controls, cluster, logs, picture, stage, stagePicture];
  const choices = Object.entries(shapes).flatMap(([name, ofOne]) => choiceAmong(name, ofOne));
  return [...sheets, '.drawing{container-type:size}', ...choices].join('');
}

function choiceAmong(name: string, shapes: readonly Shape[]): string[] {
  const show = (i: number) =>
    `.drawing>.${name}:nth-child(n){display:none}.drawing>.${name}:nth-child(${i + 1}){display:block}`;
  const choices = shapes.map(
    ({ from }, i) => `@container (min-width:${from.width}px) and (min-height:${from.height}px){${show(i)}}`,
  );
  return [show(shapes.length - 1), ...choices.reverse()];
}
