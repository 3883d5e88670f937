// The default embed of a run: a figure that opens at the sender's moment. The reader can replay the run, or take it over.

import { finishInSlices } from '../../base/browser/time-slices.ts';
import { editScenario, parseScenario } from '../../base/engine/engine.ts';
import { startUsOf } from '../../base/engine/scenario.ts';
import type { Picture } from '../../diagrams/show.ts';
import { figureTextOf } from '../../stage/scene/figure-link.ts';
import { type Scene, type StatedScene, writeScene } from '../../stage/scene/scene.ts';
import type { SceneLink } from '../../stage/scene/url.ts';
import { surveyInSlices } from '../../stage/state/run-survey.ts';

export interface RecapRequest {
  readonly text: string;
  /** The moment at which the embed opens, and the look that the sender has chosen. */
  readonly opening: StatedScene;
  /** The time just before the sender's first command. */
  readonly storyUs: number;
  /** The pictures besides the cluster and the logs. */
  readonly parts: readonly Picture[];
  readonly isPlayable: boolean;
  readonly names: Scene['names'];
}

/** The stage runs on past the scenario's end, but a figure cannot. */
export function withoutEnd(text: string): string {
  return editScenario(text, {
    script: parseScenario(text).script.filter(({ command }) => command.type !== 'end'),
  });
}

/** `stage` is the sender's scene. */
export async function recapLink(request: RecapRequest, stage: Scene): Promise<SceneLink> {
  const { opening, storyUs, parts, isPlayable } = request;
  const scenario = parseScenario(request.text);
  const { atUs = startUsOf(scenario), history: { seq = null, isPastEnd } = {} } = opening;
  const text = isPastEnd ? withoutEnd(request.text) : request.text;
  const { settledUs } = await finishInSlices(surveyInSlices(text, atUs));
  const fromUs = Math.min(atUs, Math.max(storyUs, startUsOf(scenario)));
  const toUs = Math.max(atUs, settledUs);
  const usual: Picture[] = scenario.regions.length > 1 ? ['cluster', 'map', 'logs'] : ['cluster', 'logs'];
  const scene: StatedScene = {
    ...opening,
    mode: { type: 'figure', read: {} },
    controls: 'play',
    isRecap: true,
    isBrief: true,
    ...(isPlayable ? { isPlayable } : { hide: ['legend'] }),
    // The outcomes of the moves tell the run, and a phone has no room to tell it twice.
    ...(parts.includes('moves') && { narration: 'none' }),
    pictures: (stage.pictures ?? usual).concat(parts),
    clip: fromUs < toUs ? { fromUs, toUs } : null,
    names: request.names,
    atUs,
    history: { seq },
  };
  return { run: { text }, scene };
}

/** The same figure as the text of a code block. An empty `theme` follows the page. */
export function blockTextOf({ run, scene }: SceneLink, theme: string): string {
  const fields = writeScene(scene);
  if (!scene.playing) fields.delete('playing');
  if (theme) fields.set('theme', theme);
  return figureTextOf(run?.text ?? '', fields);
}
