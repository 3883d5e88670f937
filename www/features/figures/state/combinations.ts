// Messages about fields of a figure that are valid alone, but make no sense together or in this scenario.

import type { SessionView } from '../../../base/engine/engine.ts';
import { type FigurePicture, isClickable, timeOf } from '../../../diagrams/show.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import { changesStart, hasInputs, isStoryboard, isTimeless } from './outline.ts';
import { maxStills } from './storyboard.ts';

interface Planned {
  readonly pictures: readonly FigurePicture[];
  readonly tables: readonly FigurePicture[];
  readonly stillCount: number;
  readonly isInSteps: boolean;
  readonly hasClients: boolean;
}

export function senselessFields(scene: Scene, session: SessionView, planned: Planned): string[] {
  const { pictures, tables, hasClients } = planned;
  const { rerun, cases, slider, buttons, serverClick, readouts, hide } = scene;
  const { protocol, servers, clients, cases: written } = session.scenario();
  const wantsStills = scene.story ? isStoryboard(scene) : scene.storyboard;
  const messages = wantsStills ? storyboardMessages(scene, planned) : [];
  const say = (message: string) => messages.push(message);
  if (rerun && !slider && !buttons?.some(changesStart))
    say('“rerun” needs a slider, or a button with set, on, off, preset or reseed.');
  if (scene.isPlayable && (buttons || cases || written || rerun || tables.length > 0 || isTimeless(scene)))
    say('“playable” needs one run that plays, without “buttons”, “rerun” or cases.');
  if (cases?.length === 1) say('“cases” needs at least two cases, one on each line.');
  if ((cases || written) && tables.length > 0) say(`“cases” cannot show the table “${tables[0]}”.`);
  if (pictures.includes('chart') && (rerun || cases || readouts))
    say(
      `A chart runs its own experiment, so it cannot have “${rerun ? 'rerun' : cases ? 'cases' : 'readouts'}”.`,
    );
  if (serverClick && (!pictures.some(isClickable) || hide?.includes('servers')))
    say('“server-click” needs the servers of the picture “cluster” or “roles”.');
  if (readouts?.length && protocol === 'twoPhaseCommit') say('“readouts” needs a scenario of Raft.');
  const ofWrite = readouts?.find((name) => name !== 'quorum');
  if (ofWrite && !hasClients) say(`The readout “${ofWrite}” needs a client that writes.`);
  // A slider or a case may add servers.
  const mostServers = cases || written || slider?.setting === 'servers' ? Infinity : servers;
  const missing = hide?.find((id) => Number(id.slice(1)) > (id.startsWith('S') ? mostServers : clients));
  if (missing) say(`“hide” names ${missing}, which this scenario does not have.`);
  return messages;
}

function storyboardMessages(
  scene: Scene,
  { pictures, tables, stillCount: length, isInSteps }: Planned,
): string[] {
  if (!isStoryboard(scene)) {
    const other = hasInputs(scene) ? 'buttons, a slider or “server-click”' : '“rerun”';
    return [`A storyboard shows stills of one run, so it cannot have ${other}.`];
  }
  if (scene.cases && !isInSteps) return ['A storyboard cannot have “cases”, unless its scenario has steps.'];
  const unfit = tables[0] ?? pictures.find((name) => name === 'chart' || timeOf(name) === 'none');
  if (unfit) return [`A storyboard cannot show “${unfit}”.`];

  const most = maxStills(isInSteps);
  if (length >= 1 && length <= most) return [];
  if (length > most && isInSteps)
    return [
      `A storyboard has at most ${most} stills, but these steps give ${length}. Choose some with “say” or “start”.`,
    ];
  return [
    `A storyboard needs 1 to ${most} “say” lines, one for each still, but this ${scene.clip ? 'clip' : 'scenario'} has ${length}.`,
  ];
}
