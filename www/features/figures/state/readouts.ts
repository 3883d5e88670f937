// The numbers of a figure's `readouts`, at the playhead.

import type { SessionView } from '../../../base/engine/engine.ts';
import { type Sliced, simulate } from '../../../base/engine/sliced.ts';
import { labelOf, type Styled } from '../../../diagrams/appearance.ts';
import { type Readout, readoutsDiagram } from '../../../diagrams/readouts.ts';
import type { Frame } from '../../../generated/engine.ts';
import { duration } from '../../../run/explain/format.ts';
import { currentConfiguration, majorities } from '../../../run/explain/quorum.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import type { Painting } from './painters.ts';
import { WriteCosts } from './write-costs.ts';

type Names = NonNullable<Scene['readouts']>;

const UNKNOWN = '–';

export function* paintReadouts(session: SessionView, names: Names, untilUs: number): Sliced<Painting> {
  const costs = new WriteCosts(session);
  if (names.some((name) => name !== 'quorum')) {
    // Otherwise a jump of the playhead would have to read all events at once.
    yield* simulate(session, untilUs);
    yield* costs.read(session.eventCount());
  }
  return {
    column: 'side',
    isUpright: true,
    describesItself: true,
    draw: (ui, width, frame) =>
      readoutsDiagram(
        names.flatMap((name) => (name === 'quorum' ? quorum(ui, frame) : ofWrite(ui, name, costs, frame))),
        width,
      ),
  };
}

/** During joint consensus, both sets of voters need their majority. */
function quorum(ui: Styled, frame: Frame): Readout[] {
  const sets = majorities(currentConfiguration(frame), []);
  const needed = sets.map((set) => set.needed).join('+');
  const spare = Math.min(...sets.map(({ voters, needed }) => voters.length - needed));
  return [
    { value: needed || UNKNOWN, label: labelOf(ui, needed === '1' ? 'makes a majority' : 'make a majority') },
    { value: needed ? String(spare) : UNKNOWN, label: labelOf(ui, 'may fail') },
  ];
}

function ofWrite(
  ui: Styled,
  name: Exclude<Names[number], 'quorum'>,
  costs: WriteCosts,
  { seq }: Frame,
): Readout {
  if (name === 'messages')
    return { value: String(costs.messagesBefore(seq)), label: labelOf(ui, 'messages in all') };
  const { messages, latencyUs = null } = costs.before(seq) ?? {};
  if (name === 'write-latency')
    return {
      value: latencyUs === null ? UNKNOWN : duration(latencyUs),
      label: labelOf(ui, 'write latency'),
      isWide: true,
    };
  return {
    value: String(messages ?? UNKNOWN),
    label: labelOf(ui, messages === 1 ? 'message per write' : 'messages per write'),
  };
}
