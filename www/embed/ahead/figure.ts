// Prerenders a figure, once for a wide column and once for a narrow one. A style sheet shows the one that fits.

import { html, type TemplateResult } from 'lit-html';
import { finish } from '../../base/engine/sliced.ts';
import lettering from '../../diagrams/style/figure-lettering.css?inline';
import { USUAL_WIDTHS } from '../../features/figures/layout/height.ts';
import { panelsOf } from '../../features/figures/layout/panels.ts';
import { storyHeader } from '../../features/figures/layout/story.ts';
import { svgOf } from '../../features/figures/layout/story-pictures.ts';
import { headingOf } from '../../features/figures/layout/story-text.ts';
import { PICTURE_STYLES } from '../../features/figures/pictures/styles.ts';
import { hasControls, NARROW } from '../../features/figures/state/outline.ts';
import { INITIAL_FIGURE } from '../../features/figures/state/state.ts';
import figure from '../../features/figures/view/figure.css?inline';
import { figureCard } from '../../features/figures/view/figure.ts';
import playable from '../../features/figures/view/playable.css?inline';
import { playableCard } from '../../features/figures/view/playable.ts';
import story from '../../features/figures/view/story.css?inline';
import timeSlider from '../../features/figures/view/time-slider.css?inline';
import { WhatIf } from '../../features/what-if/view/load.ts';
import { hasPuzzle, type StatedScene } from '../../stage/scene/scene.ts';
import { INITIAL_STATE } from '../../stage/state/state.ts';
import { withOpenedFigure } from './opened-figure.ts';
import { prerenderedPanels } from './panels.ts';

/**
 * Without a script, only `color-scheme` can tell the colours of the page. Many dark pages declare none, so the figure gets a
 * background if the page's text is as light or as dark as that.
 */
const PLACE = `:host(.as-figure:not([theme=light],[theme=dark])){color-scheme:inherit}
:host(.as-figure) .filling{position:static;height:100%}:host(.as-figure) .root{flex:1 1 auto}
.root{border-radius:var(--radius);background:var(--card);background:light-dark(rgb(from currentcolor 255 255 255/calc(g - 128)),rgb(from currentcolor 30 32 36/calc(128 - g)))}
@container (width<${NARROW}px){.figure:has(+.figure){display:none}}@container (width>=${NARROW}px){.figure+.figure{display:none}}`;

/**
 * Styling and laying out the pictures that are out of sight would delay the one in sight. Their size does not depend on their content, but
 * their marks reach a little beyond it.
 */
const SKIP_UNSEEN = `@media screen{@supports (overflow-clip-margin:24px){
.figure-pictures div>svg{content-visibility:auto;overflow-clip-margin:24px}}}`;

export const figureStyles = [
  ...PICTURE_STYLES,
  timeSlider,
  figure,
  playable,
  lettering,
  story,
  PLACE,
  SKIP_UNSEEN,
].join('');

/** Throws an error for the author if the scenario or a field is invalid. */
export function prerenderedFigure(
  text: string,
  given: StatedScene,
  textSize: number,
  column?: keyof typeof USUAL_WIDTHS,
): Promise<{ drawn: TemplateResult; hasControls: boolean }> {
  return withOpenedFigure(text, given, ({ session, scene, plan, buttons, slider, moment }) => {
    if (scene.story && plan.form.kind === 'stills') {
      const title = headingOf(scene, moment.frame);
      const { body, deciding } = prerenderedPanels({ plan, scene }, panelsOf(plan, moment).panels, '');
      const header = storyHeader({
        ui: plan,
        isPage: false,
        origin: null,
        title,
        answer: plan.answer?.header(false, ''),
        deciding: deciding(svgOf),
        paragraph: scene.caption,
        play() {},
      });
      return { drawn: html`<div class="story-page">${header}${body(svgOf)}</div>`, hasControls: false };
    }
    const props = {
      viewModel: { ...moment, ui: { ...moment.ui, appearance: plan.appearance } },
      state: { ...INITIAL_STATE, ...INITIAL_FIGURE, scene, surroundings: { textSize, hasCard: false } },
      dispatch: () => {},
      continuations: new WhatIf(),
    };
    const shown = {
      plan,
      buttons: buttons ? finish(buttons.offered(session, plan)) : [],
      slider: slider?.shown(session, null) ?? null,
      isChanged: false,
      hasPlayed: false,
    };
    const card = scene.isPlayable ? playableCard : figureCard;
    const columns = column ? [column] : (['wide', 'narrow'] as const);
    const cards = html`${columns.map((one) => card(props, shown, USUAL_WIDTHS[one]))}`;
    // A puzzle needs a script, so until then it is its task and its position.
    const drawn = hasPuzzle(scene)
      ? html`<h2 class="story-title">${scene.task}</h2><div>${cards}</div>`
      : cards;
    return { drawn, hasControls: hasControls(scene) };
  });
}
