// The panel Timeouts: sliders for the times that must fit together, prepared choices, and what came of them.

import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { exceptions, isSameValue, settingValue } from '../../../base/engine/settings.ts';
import { t } from '../../../base/translations/t.ts';
import type { Command, Value } from '../../../generated/engine.ts';
import { duration, durationRange } from '../../../run/explain/format.ts';
import { SETTINGS, type SettingWord } from '../../../run/scenario/language.ts';
import { presetEffectText } from '../../../run/scenario/preset-effects.ts';
import { nearestStep, sliderSteps } from '../../../run/scenario/slider-steps.ts';
import { runLike, systemLike, systemPresets } from '../../../run/scenario/system-presets.ts';
import { choiceCommands, isChosen, TIMEOUT_CHOICES } from '../../../run/scenario/timeout-choices.ts';
import { isAvailable } from '../../../run/scenario/vocabulary.ts';
import { hasPlacement } from '../../state/regions.ts';
import type { PageProps } from '../card.ts';
import { presetNotes } from '../preset-notes.ts';
import { viewSlots } from '../slots.ts';
import { menuChoices, toolsMenu } from '../tools-menu.ts';
import { choiceButton } from './choice.ts';
import { panelFrame } from './panel-frame.ts';

const SLIDERS = ['election-timeout', 'heartbeat', 'vote-timeout', 'ask-again', 'latency'].flatMap((name) =>
  SETTINGS.filter((one) => one.name === name),
);

/** All sliders have the steps of the election timeout, so that the reader sees which time is longer. */
const STEPS = SLIDERS.slice(0, 1).flatMap(sliderSteps);

export function timeoutsPanel(props: PageProps): TemplateResult {
  const { viewModel, state } = props;
  const { protocol, atUs, regions } = viewModel.frame;
  const outcome = `${presetEffectText(viewModel.scenario, atUs) ?? ''} ${state.stagePanels.report}`.trim();
  const content = html`<h2>${t('Timeouts')}</h2>
    ${SLIDERS.filter((one) => isAvailable(one, protocol) && !(regions && one.name === 'latency')).map((one) => slider(one, props))}
    ${protocol === 'raft' ? choices(props) : nothing}
    ${hasPlacement(state, viewModel) ? viewSlots.placement.request()?.failoverLine(props) : nothing}
    <p class="outcome" role="status" aria-live=${state.scene.playing ? 'off' : 'polite'}>${outcome || t('Changes apply from now on.')}</p>`;
  return panelFrame(props, { panel: 'timeouts', label: t('Timeouts'), look: 'timeouts' }, content);
}

function choices({ viewModel, dispatch }: PageProps): TemplateResult {
  const { frame } = viewModel;
  const give = (commands: readonly Command[]) => dispatch({ type: 'commandGiven', commands, plays: true });
  const current = systemLike(frame.settings) ?? '';
  const preset = systemPresets().find(({ name }) => name === current);
  const systems = systemPresets().map(({ name }) => ({
    label: t(name),
    isCurrent: name === current,
    press: () => give(runLike(name, viewModel)),
  }));
  return html`<div class="choices" role="group" aria-label=${t('Choices')}>
    ${TIMEOUT_CHOICES.map((choice) =>
      choiceButton(
        t(choice.name),
        isChosen(choice, frame),
        () => give(choiceCommands(choice, viewModel)),
        t(
          choice.crashes ? 'An election timeout of #, and the leader crashes' : 'An election timeout of #',
          durationRange(endsOf(choice.timeout)),
        ),
      ),
    )}
    ${toolsMenu(
      {
        id: 'systems',
        label: t(current || 'Like etcd, Consul…'),
        look: current ? 'choice chosen' : 'choice',
      },
      menuChoices(t('Use the settings of a real system, and a client that keeps writing'), systems),
    )}
  </div>
  ${preset ? presetNotes(preset) : nothing}`;
}

type Ends = readonly [min: number, max: number];

const endsOf = (value: Value): Ends =>
  typeof value === 'object' ? [value.minUs, value.maxUs] : [Number(value), Number(value)];

/** A time, or a range with a thumb for each end. The value follows the thumb, and becomes a command when the reader lets go. */
function slider(
  { name, label, kind, description }: SettingWord,
  { viewModel, state, dispatch }: PageProps,
): TemplateResult {
  const { settings } = viewModel.frame;
  const current = settingValue(settings, name);
  const { draft } = state.stagePanels;
  const ends = endsOf(draft?.name === name ? draft.value : current);
  const [min, max] = ends;
  /** The value with one end at a step. An end pushes the other one along. */
  const moved = (end: number, { target }: Event): Value => {
    const us = STEPS[Number((target as HTMLInputElement).value)] ?? min;
    if (typeof current !== 'object') return us;
    return end === 0
      ? { ...current, minUs: us, maxUs: Math.max(us, max) }
      : { ...current, minUs: Math.min(us, min), maxUs: us };
  };
  const edit = (value: Value) => dispatch({ type: 'timeDragged', draft: { name, value } });
  const forget = () => dispatch({ type: 'timeDragged', draft: null });
  const apply = (value: Value) => {
    forget();
    dispatch({ type: 'commandGiven', commands: [{ type: 'set', setting: { name, value } }], plays: true });
  };
  // A thumb that is dragged back to its place causes no `change`.
  const thumb = (us: number, end: number) =>
    html`<input type="range" min="0" max=${STEPS.length - 1} .value=${live(String(nearestStep(STEPS, us)))}
      aria-label=${kind === 'range' ? t(end === 0 ? '#, at least' : '#, at most', t(label)) : t(label)} aria-valuetext=${duration(us)}
      @input=${(event: Event) => edit(moved(end, event))}
      @change=${(event: Event) => whenKeyIsUp(event, moved(end, event), apply)}
      @mouseup=${forget} @touchend=${forget} @keydown=${holdKey} @keyup=${releaseKey} @blur=${releaseKey} />`;
  const [from, to] = ends.map((us) => nearestStep(STEPS, us) / (STEPS.length - 1));
  const differs = exceptions(settings, name).some(({ value }) => !isSameValue(value, current));
  return html`<div class="time-slider ${kind}" role="group" aria-label=${t(label)} title=${t(description)} .style=${`--from:${from};--to:${to}`}>
    <span>${t(label)}${differs ? html` <span class="soft">${t('(some links differ)')}</span>` : nothing}</span><b>${durationRange(ends)}</b>
    <span class="track">${(kind === 'range' ? ends : [min]).map(thumb)}</span>
  </div>`;
}

/** The sliders on which a key is down, and what they do when it comes up. A key that is held is one change, like a drag. */
const held = new WeakMap<EventTarget, (() => void) | null>();

function holdKey({ target }: Event): void {
  if (target && !held.has(target)) held.set(target, null);
}

function whenKeyIsUp({ target }: Event, value: Value, apply: (value: Value) => void): void {
  if (target && held.has(target)) held.set(target, () => apply(value));
  else apply(value);
}

function releaseKey({ target }: Event): void {
  if (!target) return;
  const apply = held.get(target);
  held.delete(target);
  apply?.();
}
