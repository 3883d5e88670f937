// The row above the editor's picture: the story's title and paragraph, and how its link shows it.

import { html, nothing, type TemplateResult } from 'lit-html';
import { messageOf } from '../../base/browser/errors.ts';
import { parseScenario } from '../../base/engine/engine.ts';
import { hasSteps } from '../../base/engine/scenario.ts';
import { timeOf } from '../../diagrams/show.ts';
import { PICTURES } from '../../features/figures/pictures/table.ts';
import { showsWholeStory, statedPictures } from '../../features/figures/state/outline.ts';
import { checkbox } from '../../features/share/inputs.ts';
import type { Scenario } from '../../generated/engine.ts';
import { withFields } from '../../stage/scene/edit-figure-text.ts';
import { figureSceneOf } from '../../stage/scene/figure-link.ts';
import { hasPuzzle, type StatedScene, withDefaults } from '../../stage/scene/scene.ts';
import type { LiveText } from './live-text.ts';
import { withScript } from './sentences.ts';

/** A figure for which its author has chosen controls, playback, a moment or a storyboard keeps them. */
function suitsStory(scenario: Scenario, stated: StatedScene): boolean {
  const scene = withDefaults({ ...stated, story: true });
  if (hasPuzzle(stated)) return false;
  if (stated.controls || stated.playing || stated.storyboard || stated.atUs !== undefined) return false;
  const hasStills = statedPictures(scene).every(
    (name) => name !== 'chart' && timeOf(name) !== 'none' && PICTURES[name].paint !== 'table',
  );
  return hasSteps(scenario) && hasStills && showsWholeStory(scene) && scene.view === 'stage';
}

const withStory = (text: string, isOn: boolean): string =>
  withFields(text, new Map([['story', String(isOn)]]));

/** The text of *Copy link*. */
export function linkedText(text: string): string {
  const stated = figureSceneOf(text);
  const isStory = stated.story === undefined && suitsStory(parseScenario(text), stated);
  return isStory ? withStory(text, true) : text;
}

export function storyFields(live: LiveText): TemplateResult | typeof nothing {
  const { pane, reading, error } = live;
  if (!reading) return nothing;
  const { scenario, scene } = reading;
  const writing =
    (edited: (text: string, value: string) => string) =>
    ({ target }: Event) => {
      const field = target as HTMLInputElement;
      try {
        pane.replace(edited(pane.text, field.value.trim()));
        field.setCustomValidity('');
      } catch (thrown) {
        field.setCustomValidity(messageOf(thrown));
        field.reportValidity();
      }
    };
  const hasChoice = scene.story !== undefined || suitsStory(scenario, scene);
  return html`<fieldset class="story-fields" aria-label="Heading" ?disabled=${error !== null}>
    <input type="text" class="field" dir="auto" aria-label="Title" placeholder="Title" maxlength="80" .value=${scenario.title} @change=${writing(withTitle)} />
    <input type="text" class="field" dir="auto" aria-label="Paragraph" placeholder="A paragraph for readers" .value=${scene.caption ?? ''} @change=${writing(withParagraph)} />
    ${hasChoice ? checkbox('One stop at a time', scene.story === false, (isOn) => pane.replace(withStory(pane.text, !isOn))) : nothing}
  </fieldset>`;
}

function withTitle(text: string, title: string): string {
  if (/[;#]|\/\//.test(title))
    throw new Error('A title cannot contain “;”, “#” or “//”, because they end its line.');
  return withScript(text, { title });
}

const withParagraph = (text: string, paragraph: string): string =>
  withFields(text, new Map([['caption', paragraph || null]]));
