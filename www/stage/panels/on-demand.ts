// The parts of the playground that the first picture does not need. Each loads when it is first drawn, unless app/screen-code.ts was earlier.

import { nothing, type TemplateResult } from 'lit-html';
import { Lazy } from '../../base/engine/lazy.ts';
import type { Picture } from '../../diagrams/show.ts';
import { hasDialog } from '../state/slots.ts';
import { hasCard } from '../state/state.ts';
import { INSPECTOR } from '../state/view-model.ts';
import { ANALYSIS } from './analysis/load.ts';
import type { PageProps } from './card.ts';
import { FLOW } from './flow/load.ts';
import { placeholder } from './placeholder.ts';
import { viewSlots } from './slots.ts';
import { MOVE_BAR } from './stage/load-move-bar.ts';

/** A part that needs the styles of later-sheets.ts. */
export function styled<Part>(fetch: () => Promise<Part>): Lazy<Part> {
  return new Lazy(async () => {
    const [part] = await Promise.all([fetch(), import('../style/later-sheets.ts')]);
    return part;
  });
}

export const PARTS = {
  /** The groups of controls beyond faults, with the tables that describe the whole scenario language. */
  settings: styled(() => import('./controls/groups.ts')),
  /** The title of a run that the reader has changed. */
  yourRun: new Lazy(() => import('../state/your-run.ts')),
  /** The panels of the stage. */
  messages: styled(() => import('./stage/messages.ts')),
  timeouts: styled(() => import('./stage/timeouts.ts')),
  /** The stage's toolbar after the opening. */
  tools: new Lazy(() => import('./stage/tools.ts')),
  /** The timeline in the bottom bar. */
  timeline: new Lazy(() => import('./stage/timeline.ts')),
  /** The arrows and marks of a stage that is paused at a stop. */
  stopPicture: new Lazy(() => import('./stage/stop-picture.ts')),
  moveBar: MOVE_BAR,
  flow: FLOW,
  analysis: ANALYSIS,
  /** The menu of a group of servers. */
  site: styled(() => import('./stage/site.ts')),
  /** The card of the selection. */
  cards: styled(async () => (await Promise.all([import('./cards/cards.ts'), INSPECTOR.load()]))[0]),
};

/** Draws a part. Until it has loaded, this says so, or why it could not be loaded. */
export function withPart<Part, Drawn>(part: Lazy<Part>, draw: (part: Part) => Drawn): Drawn | TemplateResult {
  const loaded = part.request();
  return loaded === null ? placeholder(part) : draw(loaded);
}

export const openCard = (props: PageProps): TemplateResult | typeof nothing =>
  hasCard(props.state) ? withPart(PARTS.cards, ({ selectionCard }) => selectionCard(props)) : nothing;

/** What follows without a rule. That holds only until the run is changed again. */
export function openWithoutRule(props: PageProps): TemplateResult | undefined {
  const { withoutRule } = props.state;
  return withoutRule?.text === props.viewModel.text
    ? PARTS.cards.value?.withoutRuleNote(withoutRule, props)
    : undefined;
}

/** The open dialog. */
export const openDialog = (props: PageProps): TemplateResult | typeof nothing =>
  hasDialog(props.state) ? withPart(viewSlots.dialogs, ({ overlay }) => overlay(props)) : nothing;

/** The pictures that a scene's `show` chooses. They load on demand, because the usual stage needs only the cluster and its logs. */
export const drawChosen = (props: PageProps, pictures: readonly Picture[]): TemplateResult =>
  withPart(viewSlots.pictures, ({ chosenPictures }) => chosenPictures(props, pictures));
