// The picture `roles`: the paper's Figure 4.

import { html } from 'lit-html';
import type { SessionView } from '../../../../base/engine/engine.ts';
import { hasCommand, timedSettings } from '../../../../base/engine/scenario.ts';
import { settingValue } from '../../../../base/engine/settings.ts';
import { layOutRoles, type RolesLayout } from '../../../../diagrams/roles/layout.ts';
import { rolesDiagram } from '../../../../diagrams/roles/roles.ts';
import { type RoleStates, roleStates } from '../../../../diagrams/roles/states.ts';
import styles from '../../../../diagrams/style/roles.css?inline';
import { roleChangesIn } from '../../../../diagrams/trace-queries/role-changes.ts';
import type { Ui } from '../../../../diagrams/types.ts';
import { type Frame, ONE_BY_ONE, type Scenario } from '../../../../generated/engine.ts';
import { serverName } from '../../../../run/explain/format.ts';
import { FINE_PRINT, fittedArea } from '../../../../stage/panels/stage/fitted-area.ts';
import { hasInputs } from '../../state/outline.ts';
import { needsRaftText, requireRaft, requireServers } from '../checks.ts';
import type { PictureDefinition } from '../definition.ts';
import { keptFor } from '../kept.ts';

export default {
  about: "each server in its role, and the arrow that brought it there, as in the paper's Figure 4",
  traits: { time: 'moment', hasFinePrint: true, isClickable: true },
  layers: {},
  button: { label: 'Roles', isCommon: true, needsRaft: true, replacesOthers: true },
  styles,
  paint(session, scene, request) {
    const scenario = session.scenario();
    requireRaft('roles', scenario);
    requireServers('roles', scenario, request);
    const draw = painter(session, hasInputs(scene));
    return { leastWidth: 320, draw: (ui, width, frame, room) => draw(ui, width, frame, room.frame) };
  },
  onStage({ viewModel }) {
    const { ui, frame, scenario } = viewModel;
    if (scenario.protocol !== 'raft') return html`<p role="alert">${needsRaftText('roles')}</p>`;
    const draw = onStagePainter(viewModel, '');
    return fittedArea('Roles', ui, (width) => draw(ui, width, frame, frame), FINE_PRINT);
  },
} satisfies PictureDefinition;

/** A command of the user changes the scenario, which gives a new painter. So no row has to be kept free. */
const onStagePainter = keptFor((session) => painter(session, false));

/** `isSteered`: the user may crash a server at any time. */
function painter(session: SessionView, isSteered: boolean) {
  const scenario = session.scenario();
  const states = statesOf(scenario);
  const moves = roleChangesIn(session);
  const hasOutside =
    isSteered ||
    (scenario.voters ?? scenario.servers) < scenario.servers ||
    hasCommand(scenario, ({ type }) => ['fault', 'change', 'procedure', 'recover'].includes(type));
  let layout: RolesLayout | undefined;
  let appearance: Ui['appearance'];
  return (ui: Ui, width: number, frame: Frame, largest: Frame) => {
    if (layout?.width !== width || appearance !== ui.appearance) {
      appearance = ui.appearance;
      const ids = (appearance?.shownPart(largest) ?? largest).servers.map(({ id }) => id);
      layout = layOutRoles(states, ids.slice(-ONE_BY_ONE), width, { appearance });
    }
    return rolesDiagram(frame, moves(frame), layout, hasOutside, ui);
  };
}

function statesOf(scenario: Scenario): RoleStates {
  const values = timedSettings(scenario)
    .filter(({ atUs, setting }) => atUs > 0 && setting.name === 'pre-vote')
    .map(({ setting }) => setting.value);
  const atStart = timedSettings(scenario).flatMap(({ atUs, setting }) => (atUs === 0 ? setting : []));
  for (let number = 1; number <= scenario.servers; number++)
    values.push(settingValue(atStart, 'pre-vote', serverName(number)));
  const isIgnored = timedSettings(scenario).some(
    ({ setting }) => setting.name === 'rule' && setting.scope === 'pre-vote' && setting.value === 'off',
  );
  const hasTransfer = hasCommand(scenario, ({ type }) => type === 'transfer');
  return roleStates(values.includes('on'), isIgnored || values.includes('off'), hasTransfer);
}
