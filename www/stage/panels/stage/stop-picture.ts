// What the stage draws while it is paused at a stop: messages as labelled arrows, and after a typed move the marks of what has changed.
// Both are those of figures. It also adds what the sentence is about, such as votes or leases.
// Here an arrow is also a button, which opens the card of its message.

import { nothing, svg, type TemplateResult } from 'lit-html';
import type { SessionView } from '../../../base/engine/engine.ts';
import { t } from '../../../base/translations/t.ts';
import type { Arrow } from '../../../diagrams/appearance/arrow-labels.ts';
import { arrowsOf, STEP_ARROWS } from '../../../diagrams/appearance/arrows.ts';
import { type ClusterLayer, nameOf } from '../../../diagrams/appearance.ts';
import type { StopChanges } from '../../../diagrams/changes/compare.ts';
import { clusterMarks, logMarks } from '../../../diagrams/changes/marks.ts';
import { type Box, round } from '../../../diagrams/geometry.ts';
import { STORAGE, storageItem } from '../../../diagrams/logs/details.ts';
import type { LogLayer } from '../../../diagrams/logs/rows.ts';
import type { Round, RoundLink } from '../../../diagrams/past.ts';
import { classes, dispatching } from '../../../diagrams/selectable.ts';
import type { Spotlight } from '../../../diagrams/spotlight.ts';
import layerStyles from '../../../diagrams/style/cluster-layers.css?inline';
import markStyles from '../../../diagrams/style/figure-lettering.css?inline';
import { roundsOf } from '../../../diagrams/trace-queries/rounds.ts';
import {
  stepArrowsIn,
  withoutDrawn,
  withoutStopped,
  wordsOf,
} from '../../../diagrams/trace-queries/step-arrows.ts';
import { campaignsOf, messagesOfStop, refusesAppend } from '../../../diagrams/trace-queries/stop-messages.ts';
import type { Ui } from '../../../diagrams/types.ts';
import { type Frame, ONE_BY_ONE } from '../../../generated/engine.ts';
import { withAside } from '../../../run/explain/caption.ts';
import type { NarrationStep } from '../../../run/explain/steps.ts';
import { isAbout } from '../../../run/explain/topics.ts';
import { changesIn } from '../../state/stops/changes.ts';
import type { ViewModel } from '../../state/view-model.ts';
import { stopSheet } from '../../style/sheets.ts';
import styles from '../../style/stop.css?inline';
import type { PageProps } from '../card.ts';

stopSheet.replaceSync(layerStyles + markStyles + styles);

/** A server's own labels are this close to it. An arrow that began beyond another server's label would seem to come from that server. */
const ARROW_REACH = 55;

interface StopContent {
  readonly rounds: readonly Round[];
  readonly changes?: StopChanges | undefined;
  readonly subjects?: Spotlight;
  readonly logLayers?: readonly LogLayer[];
  shownPart(frame: Frame): Frame;
}

/** Underlines the entries that are on disk. */
const DISKS: LogLayer = {
  draw: STORAGE.draw,
  legend: (frame, ui) => [
    ...(STORAGE.legend?.(frame, ui) ?? []),
    storageItem(
      'claimed',
      ['not on disk, but relied on'],
      frame.servers.some((s) => (s.claimedIndex ?? 0) > s.syncedIndex),
    ),
  ],
};

/** A paused stage renders again with each move of the pointer over the list. */
const cache = new WeakMap<SessionView, { readonly key: string; readonly content: StopContent }>();

export function withStopPicture(props: PageProps): ViewModel {
  const { viewModel } = props;
  const { frame, ui, text } = viewModel;
  // In a larger cluster, one circle stands for many servers.
  if (frame.servers.length > ONE_BY_ONE) return viewModel;
  const {
    rounds,
    changes,
    subjects,
    logLayers = [],
    shownPart,
  } = viewModel.query((session) => {
    const key = `${frame.seq} ${frame.atUs} ${text}`;
    const known = cache.get(session);
    const content = known?.key === key ? known.content : contentOf(session, props);
    cache.set(session, { key, content });
    return content;
  });
  const { selection } = ui;
  const isArrow = rounds.some(({ links }) => links.some(({ message }) => isSelected(message?.id, selection)));
  // Any other message is shown by itself.
  if (selection?.type === 'message' && !isArrow) return viewModel;
  const entries = changes?.marked.filter(({ index }) => index) ?? [];
  const stop = { layer: layerOf(changes, props), shownPart };
  return {
    ...viewModel,
    logMarks: (grid, rows) => logMarks(entries, grid, rows),
    logLayers,
    ui: { ...ui, stop, spotlight: { ...ui.spotlight, ...subjects, rounds, signs: changes?.signs } },
  };
}

const isSelected = (id: number | undefined, selection: Ui['selection']): boolean =>
  selection?.type === 'message' && selection.id === id;

function contentOf(session: SessionView, { viewModel, state }: PageProps): StopContent {
  const { frame, ui, narration, scenario } = viewModel;
  const step = narration?.steps[narration.at];
  const styled = { names: ui.names, translations: ui.translations };
  if (step?.kind === 'result') {
    const startUs = scenario.fork?.atUs ?? 0;
    const arrows = stepArrowsIn(session, styled, { startUs, stopsAtAll: true })(frame, []) ?? [];
    const scene = { ...state.scene, stops: 'all' } as const;
    const changes = changesIn(session, { scene, pictures: ['cluster', 'logs'], divergence: null })(frame);
    return {
      rounds: withoutStopped(arrows, frame, []),
      changes,
      subjects: { hasLeases: isAbout('leases', { text: withAside(step) }) },
      shownPart: (whole) => withoutDrawn(whole, arrows),
    };
  }
  const messages = step && scenario.protocol === 'raft' ? messagesOfStop(step, frame, session) : [];
  // An author may speak of any message in flight, and the sentences of two-phase commit do not say which they mean.
  const keepsFlights =
    messages.length === 0 &&
    (step?.kind === 'caption' || step?.kind === 'opening' || scenario.protocol !== 'raft');
  return {
    rounds: roundsOf(messages, styled, wordsOf, null),
    ...(step && scenario.protocol === 'raft' && subjectsOf(step, frame, session)),
    shownPart: (whole) => (keepsFlights ? whole : withOnlyHeld(whole)),
  };
}

/** What the stage usually leaves out, and a timed stop draws because its sentence is about it. */
function subjectsOf(
  step: NarrationStep,
  frame: Frame,
  session: SessionView,
): Pick<StopContent, 'subjects' | 'logLayers'> {
  if (refusesAppend(step, session)) {
    const retries = step.claims.some(({ type }) => type === 'role');
    return retries ? { subjects: { nextIndexOf: step.actors?.slice(0, 1) ?? [] } } : {};
  }
  if (step.kind !== 'caption') return {};
  const { names = [], links = [] } = frame.saidAbout ?? {};
  const named = [...names, ...links.flatMap(({ from, to }) => [from, to])];
  const followers = frame.servers.filter(({ id, role }) => role !== 'leader' && named.includes(id));
  const winners = campaignsOf(step, session).filter(({ hasWon }) => hasWon);
  return {
    subjects: {
      links: [], // their arrows stand for them
      votesOf: winners.map(({ name }) => name),
      ...(isAbout('nextIndex', step) && { nextIndexOf: followers.map(({ id }) => id) }),
      ...(isAbout('leases', step) && { hasLeases: true }),
    },
    logLayers: isAbout('disks', step) ? [DISKS] : [],
  };
}

const withOnlyHeld = (frame: Frame): Frame => ({
  ...frame,
  lost: [],
  messages: frame.messages.filter(({ heldUs }) => heldUs !== null),
});

function layerOf(changes: StopChanges | undefined, props: PageProps): ClusterLayer {
  return {
    place(view, texts, outlines) {
      const ui = view.ui as Ui; // the stage's own, with the size at which it draws
      const marks = changes && clusterMarks(changes.marked, view.whole, ui);
      const spotlight = { ...ui.spotlight, plates: marks?.servers ?? [], arrowReach: ARROW_REACH };
      const placed = STEP_ARROWS.place({ ...view, ui: { ...ui, spotlight } }, texts, outlines);
      const arrows = arrowsOf(spotlight.rounds ?? [], { ...view, ui: { ...ui, spotlight } }, texts, true);
      return {
        ...placed,
        draw: (boxes) => [marks?.backdrop, placed.draw(boxes)],
        buttons: [
          arrows.map((arrow) => arrowButton(arrow, props)),
          placed.labels?.map((label) =>
            labelButton(
              label.box,
              arrows.filter((one) => one.round === label.round),
              props,
            ),
          ),
        ],
      };
    },
  };
}

const messageOf = ({ from, to, round: { links } }: Arrow): RoundLink['message'] =>
  links.find((link) => link.from === from && link.to === to)?.message;

/** The words stand for the nearest of their arrows. The keyboard has the arrows themselves. */
function labelButton(
  box: Box,
  arrows: readonly Arrow[],
  { dispatch }: PageProps,
): TemplateResult | typeof nothing {
  const distance = ({ points }: Arrow): number =>
    Math.min(...points.map(({ x, y }) => Math.hypot(x - box.x - box.width / 2, y - box.y - box.height / 2)));
  const [nearest] = arrows.toSorted((a, b) => distance(a) - distance(b));
  const message = nearest && messageOf(nearest);
  if (!message) return nothing;
  return svg`<rect class="arrow-words" x=${round(box.x)} y=${round(box.y)} width=${round(box.width)} height=${round(box.height)}
    @click=${dispatching(dispatch, { type: 'messageSelected', ...message })} />`;
}

function arrowButton(
  arrow: Arrow,
  { viewModel: { ui }, dispatch }: PageProps,
): TemplateResult | typeof nothing {
  const { from, to, points } = arrow;
  const message = messageOf(arrow);
  if (!message || points.length === 0) return nothing;
  const select = dispatching(dispatch, { type: 'messageSelected', ...message });
  const name = t('# to #: #', nameOf(ui, from), nameOf(ui, to), arrow.round.text);
  return svg`<polyline class=${classes('arrow-button', isSelected(message.id, ui.selection) && 'selected')} role="button" tabindex="0" aria-label=${name}
    points=${points.map(({ x, y }) => `${round(x)},${round(y)}`).join(' ')} @click=${select} @keydown=${select}><title>${name}</title></polyline>`;
}
