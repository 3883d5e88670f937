// The stage's tools: the size, *Rules*, *Move by move*, *Share* and *Options*. They load after the opening, with *Explain*.

import { html, nothing, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { Lazy } from '../../../base/engine/lazy.ts';
import { isMoveByMove } from '../../../base/engine/scenario.ts';
import { t, translatable } from '../../../base/translations/t.ts';
import type { StageLabel } from '../../../base/translations/zh/stage.ts';
import { disabledRules } from '../../../run/explain/disabled-rules.ts';
import { addServer } from '../../../run/scenario/add-server.ts';
import { OPENING } from '../../../run/scenario/catalog.ts';
import { topicOf } from '../../../run/scenario/topics.ts';
import { departureFromPaper } from '../../moves/paper.ts';
import { RULE_OPTIONS, type RuleOption, rulesOf, withRule } from '../../moves/rule-sets.ts';
import { canReplay, movesOf } from '../../moves/run-moves.ts';
import { type Action, problem, SHOW_LESSONS, togglePresent } from '../../state/actions.ts';
import { isFlowOpen } from '../../state/flow.ts';
import { fitsStartOver } from '../../state/page-shape.ts';
import { isSolving, slots } from '../../state/slots.ts';
import { startOverHint } from '../../state/start-over.ts';
import { canChangeMembers, canSwitch, playsAnswer, type State } from '../../state/state.ts';
import type { ViewModel } from '../../state/view-model.ts';
import type { PageProps } from '../card.ts';
import { EDIT_RUN } from '../edit-run.ts';
import { shareButton } from '../share-button.ts';
import { viewSlots } from '../slots.ts';
import { menuChoices, menuItem, toolsMenu } from '../tools-menu.ts';
import { topicLink } from '../topic-link.ts';
import { explainButton } from './explain-button.ts';
import { moveByMoveViews } from './load-move-bar.ts';

export { stageKey } from './key.ts';
export { leadOn } from './lead-on.ts';

type Content = TemplateResult | typeof nothing;

/** On a narrower page the size, *Rules* and *Move by move* go under *Options*, so that the title stays readable. */
const SETUP_IN_ROW_FROM = 700;
/** On a narrower page *Rules* counts the options that are on, and only its menu names them. */
const RULE_NAMES_FROM = 1100;

/** What follows the title in the row above a stage. `openers` are the buttons that a task adds. */
export function rowTools(props: PageProps, openers: Content = nothing): TemplateResult {
  const isInRow = props.state.page.width >= SETUP_IN_ROW_FROM;
  return html`${isInRow ? [sizeMenu(props), rulesButton(props)] : nothing}
    <span class="spring"></span>${replayProgress(props)}${openers}
    ${isInRow ? moveSwitch(props) : nothing}${shareButton(props)}${optionsMenu(props, isInRow)}${explainButton(props)}`;
}

const TITLES = new Lazy(() => import('../../../run/scenario/catalog-titles.ts'));

/** A link to the topic of a built-in scenario. The opening comes before all topics. */
export function runTopic({ state }: PageProps): unknown {
  if (state.home === '' || state.preset === null || state.preset === OPENING) return nothing;
  const topic = topicOf(TITLES.request()?.SCENARIO_GROUPS ?? [], state.preset);
  return topic ? topicLink(state, topic, translatable('Topic')) : nothing;
}

/** An answer about logs and a puzzle have their own cluster and rules. */
const isRunFixed = (state: State): boolean => playsAnswer(state) || isSolving(state);

const hasSwitch = ({ viewModel, state }: PageProps): boolean =>
  canSwitch(state, viewModel.scenario) && !isSolving(state);

function moveSwitch(props: PageProps): Content {
  const { viewModel, dispatch } = props;
  if (!hasSwitch(props)) return nothing;
  return html`<button type="button" class="button move-switch" role="switch" aria-checked=${isMoveByMove(viewModel.scenario)} aria-keyshortcuts="J"
    title="${t('Time waits for your next move')} (J)" @click=${() => dispatch({ type: 'moveByMoveToggled' })}>${t('Move by move')}</button>`;
}

/** *More…* also offers larger clusters. */
export const SIZES = [1, 2, 3, 4, 5, 6, 7, 8, 9];

export const sizeOf = ({ frame }: ViewModel): number =>
  frame.servers.filter(({ removed }) => !removed).length;

const sizeLabel = (size: number): string => t(size === 1 ? '# server' : '# servers', size);

/** Another size starts a new cluster, in which the rule of a challenge would be on again. */
const isSizeFixed = (state: State): boolean => isRunFixed(state) || state.drawTask !== undefined;

function sizeMenu(props: PageProps): Content {
  if (isSizeFixed(props.state)) return nothing;
  const { regions } = props.viewModel.frame;
  const size = sizeLabel(sizeOf(props.viewModel));
  const label = regions && regions.length > 1 ? t('# in # regions', size, regions.length) : size;
  return toolsMenu({ id: 'size', label }, html`${sizeItems(props)}`);
}

function sizeItems(props: PageProps): Content {
  const { viewModel, state, dispatch } = props;
  if (isSizeFixed(state)) return nothing;
  const replays = isMoveByMove(viewModel.scenario) && !viewModel.frame.regions;
  const count = sizeOf(viewModel);
  const add = menuItem({
    id: 'add-server',
    label: t('Add a server'),
    detail: t('Now, in this run'),
    press: () =>
      dispatch({
        type: 'commandGiven',
        commands: addServer(viewModel.frame, viewModel.procedures()),
        plays: true,
      }),
  });
  const choice = (servers: number) => ({
    label: String(servers),
    name: sizeLabel(servers),
    isCurrent: servers === count && !viewModel.frame.regions,
    press: () =>
      dispatch(
        replays
          ? { type: 'runEdited', edit: { type: 'size', servers } }
          : { type: 'clusterStarted', servers },
      ),
  });
  const heading = t(
    replays ? 'Replay the same moves with this many servers' : 'Start over with this many servers',
  );
  return html`${canChangeMembers(state, viewModel.scenario) ? add : nothing}
    ${guard([heading, count, !viewModel.frame.regions], () => menuChoices(heading, SIZES.map(choice)))}${regionItems(props)}`;
}

/** The built-in scenarios whose regions the menu offers. */
const LAYOUTS = [
  ['three-zones', translatable('Three zones')],
  ['two-data-centres', translatable('Two data centres')],
  ['tie-breaker', translatable('Two and a tie-breaker')],
  ['one-continent', translatable('Across a continent')],
  ['around-the-world', translatable('Around the world')],
] as const;

function regionItems(props: PageProps): unknown {
  const { viewModel, dispatch } = props;
  if (!canReplay(viewModel.scenario)) return nothing;
  const start = (scenario: string) =>
    viewSlots.regions
      .load()
      .then((views) => views.startReadyMade(props, scenario))
      .catch(() => dispatch(problem({ type: 'partNotLoaded' })));
  const choices = LAYOUTS.map(([scenario, label]) => ({
    label: t(label),
    isCurrent: false,
    press: () => start(scenario),
  }));
  choices.push({
    label: t('Your own…'),
    isCurrent: false,
    press: async () => dispatch({ type: 'stagePanelToggled', panel: 'regions' }),
  });
  return html`<div class="layout-choices">${menuChoices(t('Or place the servers in regions'), choices)}</div>`;
}

export const RULE_TEXTS: Readonly<Record<RuleOption, { label: StageLabel; detail: StageLabel }>> = {
  'pre-vote': {
    label: 'PreVote',
    detail: 'A server asks whether it could win before it starts an election.',
  },
  'check-quorum': {
    label: 'CheckQuorum',
    detail: 'A leader steps down when it stops hearing from a majority.',
  },
  leases: {
    label: 'Leases',
    detail: 'A leader answers reads alone, while its followers promise not to vote.',
  },
};

const hasRules = ({ viewModel, state }: PageProps): boolean =>
  canReplay(viewModel.scenario) && !isRunFixed(state);

export function rulesButton(props: PageProps): unknown {
  const { viewModel, state } = props;
  if (!hasRules(props)) return nothing;
  const system = moveByMoveViews(props)?.systemOf(props);
  return guard([viewModel.scenario, state.page.width, system], () =>
    toolsMenu({ id: 'rules', label: rulesLabel(props, system) }, ruleItems(props, system)),
  );
}

/** The system that the run imitates, or else the options that are on. */
function ruleNames({ viewModel: { scenario } }: PageProps, system: string | null | undefined): string[] {
  const names = system ? [system] : rulesOf(scenario).map((rule) => t(RULE_TEXTS[rule].label));
  if (disabledRules(scenario).length > 0) names.push(t('modified'));
  return names;
}

function rulesLabel(props: PageProps, system: string | null | undefined): string {
  const count = rulesOf(props.viewModel.scenario).length;
  if (props.state.page.width < RULE_NAMES_FROM) return t(count > 0 ? 'Rules (#)' : 'Rules', count);
  const names = ruleNames(props, system);
  return names.length > 0 ? t('Rules: #', names.join(', ')) : t('Rules');
}

function ruleItems(props: PageProps, system: string | null | undefined): TemplateResult {
  const { viewModel, dispatch } = props;
  const { scenario } = viewModel;
  const rules = rulesOf(scenario);
  const item = (rule: RuleOption) => {
    const isOn = rules.includes(rule);
    const press = () =>
      dispatch({ type: 'runEdited', edit: { type: 'rules', rules: withRule(rules, rule, !isOn) } });
    const { label, detail } = RULE_TEXTS[rule];
    return menuItem({ id: rule, label: t(label), detail: t(detail), isOn, press });
  };
  const isAsInPaper = ruleNames(props, system).length === 0 && !departureFromPaper(scenario);
  const effect =
    movesOf(scenario).moves.length > 0 ? 'A change replays the same moves.' : 'A change replays this run.';
  return html`<p>${isAsInPaper ? `${t('The rules are as in the paper.')} ` : nothing}${t(effect)}</p>${RULE_OPTIONS.map(item)}${moveByMoveViews(props)?.systemList(props)}`;
}

/** What a narrow page has under *Options*, because its title row has no room. */
function setupItems(props: PageProps): TemplateResult {
  const { viewModel, dispatch } = props;
  const moveByMove = menuItem({
    id: 'move-by-move',
    label: t('Move by move'),
    detail: t('Time waits for your next move'),
    isOn: isMoveByMove(viewModel.scenario),
    press: () => dispatch({ type: 'moveByMoveToggled' }),
  });
  const size = sizeItems(props);
  const system = moveByMoveViews(props)?.systemOf(props);
  const rules = () =>
    html`<div role="group" aria-label=${t('Rules')}>${ruleItems(props, system)}</div><hr />`;
  return html`${hasSwitch(props) ? moveByMove : nothing}${size}${size === nothing ? nothing : html`<hr />`}
    ${hasRules(props) ? guard([viewModel.scenario, system], rules) : nothing}`;
}

function optionsMenu(props: PageProps, isSetupInRow: boolean): TemplateResult {
  const { state, dispatch } = props;
  // The label of an item determines its action.
  const item = (
    id: string,
    label: StageLabel,
    action: Action,
    more: { key?: string; detail?: StageLabel } = {},
  ) =>
    guard([label], () =>
      menuItem({
        id,
        ...more,
        label: t(label),
        detail: more.detail ? t(more.detail) : '',
        press: () => dispatch(action),
      }),
    );
  const edit = item(
    'edit',
    EDIT_RUN,
    { type: 'editorRequested' },
    { detail: 'Open it in the editor, as steps' },
  );
  const ask = item('ask', 'Ask the logs', slots.exits.askLogs, {
    key: 'Q',
    detail: 'Who can win, and what is safe?',
  });
  const startOver = item(
    'start-over',
    'Start over',
    { type: 'runEdited', edit: { type: 'startOver' } },
    { detail: startOverHint(state) },
  );
  const hasStartOver = !isRunFixed(state) && !fitsStartOver(state.page);
  // A dialog can have *Options* too, so this one needs a longer accessible name.
  return toolsMenu(
    { id: 'tools', label: t('Options'), name: t('Stage options') },
    html`${hasStartOver ? startOver : nothing}${isSetupInRow ? nothing : setupItems(props)}${isRunFixed(state) || state.isEmbedded ? nothing : edit}${isSolving(state) ? nothing : ask}
      ${state.isEmbedded ? nothing : item('present', 'Present', togglePresent(state), { key: 'Shift+P', detail: 'Fill the screen, for a talk' })}
      ${state.home === '' ? item('lessons', 'Lessons', SHOW_LESSONS, { key: 'L' }) : nothing}
      <hr />
      ${item('help', 'Keys and colours', { type: 'overlayToggled', overlay: 'help' }, { key: '?' })}`,
  );
}

/** The list of moves shows the progress of a long replay. The toolbar does so while that list is hidden. */
function replayProgress({ viewModel, state, dispatch }: PageProps): Content {
  if (state.replayProgress === null || isFlowOpen(viewModel, state)) return nothing;
  return html`<div class="replay-notice" role="status"><label>${t('Replaying')} <progress value=${state.replayProgress}></progress></label>
    <button type="button" class="button" @click=${() => dispatch({ type: 'replayCancelled' })}>${t('Cancel')}</button></div>`;
}
