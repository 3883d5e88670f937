// The snippet of a figure: its link, its alt text, and the room that it needs.

import { parseScenario } from '../../base/engine/engine.ts';
import { withNames } from '../../diagrams/appearance.ts';
import { isPictureName } from '../../diagrams/show.ts';
import { figureLinkOf } from '../../stage/scene/figure-link.ts';
import type { StatedScene } from '../../stage/scene/scene.ts';
import type { ToldMoment } from '../../stage/state/sentence.ts';
import { figureSentence, type PlannedFigure } from '../figures/export/figure.ts';
import { withFigure } from '../figures/export/figure-files.ts';
import { USUAL_WIDTHS } from '../figures/layout/height.ts';
import { panelsOf } from '../figures/layout/panels.ts';
import { elementHeight, reservedStyle } from '../figures/layout/reserved-height.ts';
import { storyHeight } from '../figures/layout/story-height.ts';
import { altText, storyAlt, UNTITLED } from '../figures/layout/story-text.ts';
import { PICTURES } from '../figures/pictures/table.ts';
import { snippetOf } from './link-snippet.ts';
import type { Snippet } from './snippets.ts';

export const titleOf = (text: string): string => parseScenario(text).title || UNTITLED;

export function linkSnippet(
  text: string,
  withFingerprint: boolean,
  changes?: StatedScene['history'],
): Promise<Snippet> {
  const link = figureLinkOf(text, changes);
  return snippetOf(link, link.scene.asked || titleOf(text), withFingerprint);
}

type Room = NonNullable<Snippet['room']>;

function roomOf({ plan, scene }: PlannedFigure, moment: ToldMoment): Room {
  return {
    height: scene.story
      ? storyHeight(plan, moment, scene)
      : elementHeight(plan, moment, scene, USUAL_WIDTHS.wide),
    style: reservedStyle(plan, moment, scene),
  };
}

export const measuredRoom = ({ text = '', scene }: Snippet): Promise<Room> =>
  withFigure(text, scene, (figure) => roomOf(figure, figure.momentAt(figure.scene.atUs)));

export async function embedSnippet(
  text: string,
  withFingerprint: boolean,
  changes?: StatedScene['history'],
): Promise<Snippet> {
  const snippet = await linkSnippet(text, withFingerprint, changes);
  const { title } = snippet;
  const { theme, alt } = snippet.scene;
  const drawn = await withFigure(text, snippet.scene, async (figure) => {
    const { plan, scene } = figure;
    const moment = figure.momentAt(scene.atUs);
    const room = roomOf(figure, moment);
    if (plan.story && plan.form.kind === 'stills')
      return { room, alt: storyAlt(title, plan, panelsOf(plan, moment).panels) };
    const shown = plan.pictures.filter(isPictureName).map((name) => PICTURES[name].about);
    const facts = plan.paintings.flatMap(({ description }) => description ?? []);
    let { sentences } = plan;
    if (sentences.length === 0 && plan.toUs !== null) {
      await figure.simulateTo(plan.toUs);
      sentences = [figureSentence(figure, figure.momentAt(plan.toUs)).replace('\n', ' ')];
    }
    const parts = [...sentences, ...facts].filter(Boolean);
    return {
      room,
      alt: altText(withNames(plan, title), parts.length > 0 ? parts : [`It shows ${shown.join('; and ')}.`]),
    };
  }).catch(() => null); // the preview says what is wrong
  return {
    ...snippet,
    ...drawn,
    ...(alt && { alt }),
    ...(theme && theme !== 'page' && { theme }),
    figureText: text,
  };
}
