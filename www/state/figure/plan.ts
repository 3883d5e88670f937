// Works out what stays the same while a figure plays: its clip, its pictures, and the room that they need.

import { appearanceOf } from '../../diagrams/appearance/build.ts';
import { isLabel } from '../../diagrams/appearance/labels.ts';
import { type Appearance, withNames } from '../../diagrams/appearance.ts';
import { clamp } from '../../diagrams/geometry.ts';
import { isPictureName, type PictureName, timeOf } from '../../diagrams/show.ts';
import type { SessionView } from '../../engine/engine.ts';
import { hasCommand } from '../../engine/scenario.ts';
import { finish, type Sliced } from '../../engine/sliced.ts';
import { duration, serverName } from '../../explain/format.ts';
import { type Command, type Frame, ONE_BY_ONE, type Scenario } from '../../generated/engine.ts';
import { FIELDS } from '../../scene/fields.ts';
import { isFigure, type Scene } from '../../scene/scene.ts';
import { FieldError } from './field-error.ts';
import { type FigurePicture, statedPictures } from './outline.ts';
import { type FigureRoom, layersAfter, type Painters, type Painting } from './painters.ts';

export interface NamedPainting extends Painting {
  readonly name: FigurePicture;
}

export interface FigurePlan {
  readonly fromUs: number;
  /** `null` if the figure runs on. */
  readonly toUs: number | null;
  /** Where it opens if the scene names no moment. */
  readonly atUs: number;
  /** Whether a picture has chosen that moment. */
  readonly hasOwnMoment: boolean;
  readonly pictures: readonly FigurePicture[];
  /** In the order of `pictures`, without the tables and those that have failed. */
  readonly paintings: readonly NamedPainting[];
  readonly tables: readonly PictureName[];
  readonly appearance: Appearance;
  readonly room: FigureRoom;
  /** The author's sentences within the clip. */
  readonly sentences: readonly string[];
  /** Messages about the fields that do not fit the run. The plan does without those. */
  readonly errors: readonly string[];
}

/** For callers without a page to keep responsive. */
export const planFigure = (session: SessionView, scene: Scene, painters: Painters): FigurePlan =>
  finish(planInSlices(session, scene, painters));

/** Leaves the playhead where it is. If the scene names no pictures, the figure has `defaults`, or else those that suit the run. */
export function* planInSlices(
  session: SessionView,
  scene: Scene,
  painters: Painters,
  defaults?: readonly FigurePicture[],
): Sliced<FigurePlan> {
  const [scenario, frame] = [session.scenario(), session.frame(0, 3, true)];
  const errors = unknownKeys(scene, scenario);
  const endUs = frame.scenarioEndUs;
  let clip = scene.clip && { ...scene.clip, toUs: Math.min(scene.clip.toUs, endUs ?? Infinity) };
  if (clip && clip.toUs <= clip.fromUs) {
    errors.push(new FieldError(FIELDS.figure.clip, `This scenario ends at ${duration(clip.toUs)}.`));
    clip = null;
  }
  const range = clip ?? { fromUs: 0, toUs: scenario.endUs };
  const hasClients = usesClients(scene, scenario);
  const appearance = appearanceFor(scene, scenario, hasClients);
  const stated = statedPictures(scene);
  const pictures = stated.length > 0 ? stated : (defaults ?? defaultPictures(frame, hasClients));
  const hasCluster = pictures.includes('cluster');

  const paintings: NamedPainting[] = [];
  for (const name of pictures) {
    const paint = painters.get(name)?.paint;
    if (!paint || paint === 'table') continue;
    try {
      const layers = isPictureName(name) ? layersAfter(name, scene.pictures ?? []) : [];
      const started = paint(session, scene, { range, appearance, layers, hasCluster });
      const painting = 'draw' in started ? started : yield* started;
      paintings.push({ ...painting, name });
      clip ??= painting.span ?? null;
    } catch (thrown) {
      if (!(thrown instanceof FieldError)) throw thrown;
      errors.push(thrown);
    }
  }
  const ofClip = paintings.find(({ name }) => timeOf(name) === 'clip');
  const { fromUs, toUs } = clip ?? { fromUs: 0, toUs: scene.loop || ofClip ? range.toUs : endUs };
  // A picture of the whole clip is empty at its start.
  const ownUs = ofClip ? (ofClip.atUs ?? toUs) : paintings.find(({ atUs }) => atUs !== undefined)?.atUs;
  const said = scene.narration === 'none' ? [] : inForce(scenario, ['say'], fromUs, toUs);
  return {
    fromUs,
    toUs,
    atUs: scene.playing ? fromUs : (ownUs ?? fromUs),
    hasOwnMoment: ownUs !== undefined,
    pictures,
    paintings,
    tables: pictures.filter(isPictureName).filter((name) => painters.get(name)?.paint === 'table'),
    appearance,
    room: {
      frame: withMostServers(frame, scene),
      partitions: inForce(scenario, ['partition', 'heal'], fromUs, toUs).flatMap((one) =>
        one.type === 'partition' ? [one.groups.map((group) => [...group])] : [],
      ),
    },
    sentences: said.flatMap((one) =>
      one.type === 'say' && one.text !== '' ? withNames({ appearance }, one.text) : [],
    ),
    errors: errors.map(({ message }) => message),
  };
}

export const withinClip = ({ fromUs, toUs }: FigurePlan, atUs: number): number =>
  clamp(atUs, fromUs, toUs ?? Infinity);

function defaultPictures({ servers }: Frame, hasClients: boolean): FigurePicture[] {
  const hasValues = servers.some(({ log }) => log.some(({ kind }) => kind === 'command'));
  return hasClients || hasValues ? ['cluster', 'logs'] : ['cluster'];
}

const usesClients = ({ buttons }: Scene, scenario: Scenario): boolean =>
  hasCommand(scenario, (command) => 'client' in command) ||
  (buttons ?? []).some(({ action }) => /\b(C\d|CLIENT)\b/.test(action));

function appearanceFor(scene: Scene, { regions }: Scenario, hasClients: boolean): Appearance {
  const hide = scene.hide ?? [];
  return appearanceOf({
    names: scene.names ?? {},
    regions,
    lang: scene.lang ?? '',
    labels: scene.labels ?? {},
    hide: hasClients || !isFigure(scene) ? hide : [...hide, 'clients'],
    show: layersAfter('cluster', scene.pictures ?? []),
  });
}

function unknownKeys({ labels, names }: Scene, { regions }: Scenario): FieldError[] {
  const errors: FieldError[] = [];
  // A name for a server that does not exist is harmless, and a slider may add that server.
  const isKnown = (key: string) => /^[SC]\d+$/.test(key) || regions.some(({ name }) => name === key);
  const name = Object.keys(names ?? {}).find((key) => !isKnown(key));
  if (name !== undefined)
    errors.push(
      new FieldError(
        FIELDS.figure.names,
        `“${name}” is not a server, a client or a region of this scenario.`,
      ),
    );
  const label = Object.keys(labels ?? {}).find((key) => !isLabel(key));
  if (label !== undefined) errors.push(new FieldError(FIELDS.figure.labels, `There is no label “${label}”.`));
  return errors;
}

/** The pictures need room for the largest cluster that a slider can choose. */
function withMostServers(frame: Frame, { slider }: Scene): Frame {
  const servers = [...frame.servers];
  const [first] = servers;
  const most = slider?.setting === 'servers' ? Math.min(Number(slider.to), ONE_BY_ONE) : 0;
  while (first && servers.length < most) servers.push({ ...first, id: serverName(servers.length + 1) });
  return { ...frame, servers };
}

/** The commands of these types that are in force at some moment of a clip. Each replaces the one before. */
function inForce(
  { script }: Scenario,
  types: readonly Command['type'][],
  fromUs: number,
  toUs: number | null,
): Command[] {
  let commands: Command[] = [];
  for (const { atUs, command } of script) {
    if (!types.includes(command.type) || atUs > (toUs ?? Infinity)) continue;
    if (atUs <= fromUs) commands = [];
    commands.push(command);
  }
  return commands;
}
