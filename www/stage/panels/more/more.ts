// *More…*: a search for every move, fault and setting. Without a query it lists the groups of controls.

import { html, nothing, type TemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { isMoveByMove } from '../../../base/engine/scenario.ts';
import { t, translatable } from '../../../base/translations/t.ts';
import { GROUPS, type Group } from '../../../run/scenario/control-groups.ts';
import type { Entered } from '../../../run/scenario/entered.ts';
import { movesFor } from '../../moves/typed/from-commands.ts';
import { isFullStage } from '../../scene/screen.ts';
import styles from '../../style/more.css?inline';
import { moreSheet } from '../../style/sheets.ts';
import { type PageProps, renderIfChanged } from '../card.ts';
import { linesOf } from '../command-lines.ts';
import { faults } from '../controls/faults.ts';
import { groupControls, groupsWithWarnings } from '../controls/groups.ts';
import { type Content, type ControlsProps, field, hasGroup, withKnownTargets } from '../controls/panel.ts';
import { lines } from '../icons.ts';
import { withServerNames } from '../renamed.ts';
import { CHANGE_NAME } from '../undo-button.ts';
import { find } from './find.ts';
import type { Findable } from './findable.ts';
import { otherMoves } from './moves.ts';
import { withIds } from './named-servers.ts';
import { result } from './result.ts';

moreSheet.replaceSync(styles);

const BACK = lines('m10 3.5-4.5 4.5 4.5 4.5');
const FORWARD = lines('m6 3.5 4.5 4.5-4.5 4.5');

/** What each group has, in the order of the list: first what goes wrong, then what can be set. */
const CONTENTS: Readonly<Record<Group, string>> = {
  faults: translatable('Crash, pause, power loss'),
  network: translatable('Splits, latency, lost messages'),
  disk: translatable('Slow, full, lying or wiped'),
  clocks: translatable('Drift and jumps'),
  clients: translatable('Writes, reads, a steady load'),
  members: translatable('Add and remove servers'),
  timing: translatable('Timeouts, heartbeat, PreVote'),
  log: translatable('Snapshots, batches, repair'),
  reads: translatable('Read modes and leases'),
  rules: translatable('Turn off a rule of Raft'),
  start: translatable('Size, seed, protocol, presets'),
};

// As a button, “Start” is a verb.
const groupName = (group: Group): string => t(group === 'start' ? 'Start|group' : GROUPS[group]);

/** What stands below the search field. */
export const moreContent = (props: PageProps): unknown =>
  renderIfChanged('controls', props.viewModel, () => contentOf(props));

function contentOf(props: PageProps): TemplateResult {
  const { viewModel, state } = props;
  const panel = withKnownTargets({ ...props, remarkOn: (commands) => timerRemark(commands, props) });
  const typed = field(panel, 'find', '');
  const query = withIds(typed.trim(), viewModel.ui.names);
  const found =
    query === ''
      ? null
      : find(query, isFullStage(state) && !state.isEmbedded ? 'stage' : 'controls', viewModel.frame.protocol);
  const group = state.scene.group !== null && hasGroup(panel, state.scene.group) ? state.scene.group : null;
  let body: TemplateResult;
  if (found?.length)
    body = html`<h2 class="visually-hidden">${t('Results')}</h2>${results(found, query, panel)}${backButton(null, panel)}`;
  else if (found)
    body = html`<p class="soft">${t('Nothing matches. Try other words, or look in a group.')}</p>${groupList(panel)}`;
  else if (group) body = group === 'faults' ? faults(panel) : groupControls(group, panel);
  else body = html`${otherMoves(panel)}${groupList(panel)}`;
  return html`<span class="visually-hidden" role="status">${found && t('# found#', found.length, found[0] ? t(', first: #', t(found[0].title)) : '')}</span>
    ${group && !found ? html`<div class="more-head"><h2>${groupName(group)}</h2>${backButton(group, panel)}</div>` : nothing}
    ${keyed(query || group, html`<div class="more-body described">${withServerNames(body, viewModel.ui)}</div>`)}
    <div role="status">${lastMove(props)}</div>`;
}

/** *More…* covers the list of moves, and the picture does not show every command at once. */
function lastMove({ viewModel, state }: PageProps): Content {
  const { undoable, lastCommands } = viewModel;
  if (undoable?.kind !== 'command') return nothing;
  const name = CHANGE_NAME.request()?.changeName(undoable, state.history, viewModel);
  return name
    ? html`<p class="more-last" title=${linesOf(lastCommands)}><span class="soft">${t('Last move:')}</span> ${name}</p>`
    : nothing;
}

/** While time waits, a command that is no move lets it run again. */
function timerRemark(commands: Entered, { viewModel }: PageProps): Content {
  if (!isMoveByMove(viewModel.scenario) || typeof commands === 'string' || commands.length === 0)
    return nothing;
  return movesFor(commands, viewModel.frame)
    ? nothing
    : html` <span class="needs">${t('Needs running timers.')}</span>`;
}

export function focusFirstControl(searchField: Element): void {
  focusSoon(
    searchField,
    '.found:first-child :is(.told, .composed) :is(button, input, select):enabled',
    '.more-body :enabled',
  );
}

/** Focuses the first of these that the panel has after its next rendering. */
function focusSoon(control: EventTarget | null, ...selectors: string[]): void {
  const panel = (control as Element).closest('.more-panel');
  requestAnimationFrame(() =>
    selectors
      .map((selector) => panel?.querySelector<HTMLElement>(selector))
      .find(Boolean)
      ?.focus(),
  );
}

const results = (found: readonly Findable[], query: string, panel: ControlsProps): TemplateResult =>
  html`<ol class="found-list described">${found.map((item) => result(item, query, panel))}</ol>`;

function groupList(panel: ControlsProps): TemplateResult {
  const warned = groupsWithWarnings(panel);
  const row = (group: Group) => {
    const open = (event: Event) => {
      panel.dispatch({ type: 'groupChosen', group });
      focusSoon(event.currentTarget, '.more-back');
    };
    const contents = warned.includes(group)
      ? html`<span class="needs">${t('The settings have a warning')}</span>`
      : html`<span class="soft">${t(CONTENTS[group])}</span>`;
    return html`<button type="button" data-group=${group} @click=${open}><b>${groupName(group)}</b> ${contents}${FORWARD}</button>`;
  };
  const groups = (Object.keys(CONTENTS) as Group[]).filter((group) => hasGroup(panel, group));
  return html`<div class="more-groups" role="group" aria-label=${t('Groups')}>${groups.map(row)}</div>`;
}

function backButton(from: Group | null, { dispatch }: ControlsProps): TemplateResult {
  const back = (event: Event) => {
    dispatch({ type: 'groupChosen', group: null });
    focusSoon(event.currentTarget, `[data-group=${from}]`, '[data-group]');
  };
  return html`<button type="button" class="more-back" @click=${back}>${BACK}${t('All groups')}</button>`;
}
