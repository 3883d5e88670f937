// The menu next to what the reader has selected on the stage: what can be done there, each with its key.

import { html, nothing, type TemplateResult } from 'lit-html';
import { shownOp } from '../../diagrams/cluster/client.ts';
import { layoutOf } from '../../diagrams/cluster/cluster.ts';
import { type ClusterLayout, centredIn, centreOf } from '../../diagrams/cluster/layout.ts';
import { pathOf } from '../../diagrams/cluster/message-paths.ts';
import { progressOf } from '../../diagrams/cluster/message-places.ts';
import { type Box, type Point, pointOnPath } from '../../diagrams/geometry.ts';
import { isSelected } from '../../diagrams/selectable.ts';
import type { Name, Selection, Size, Ui } from '../../diagrams/types.ts';
import { whatBecomesOf } from '../../explain/entry-fate.ts';
import { operationLabel } from '../../explain/operation.ts';
import { isDeposed } from '../../explain/quorum.ts';
import { downReason } from '../../explain/server-down.ts';
import { whyNotCommitted } from '../../explain/why-not.ts';
import type { Frame, ServerFrame } from '../../generated/engine.ts';
import type { ViewModel } from '../../state/view-model.ts';
import type { PageProps } from '../card.ts';
import { icons } from '../icons.ts';
import {
  actionOf,
  clientItems,
  type Item,
  isPossible,
  linkItems,
  messageItems,
  moveItems,
  operationItems,
  serverActions,
} from '../selection-actions.ts';
import { anchored } from './anchored.ts';

interface Menu {
  readonly title: string;
  /** An explanation, if the selection raises a question. */
  readonly text?: string | null;
  /** What becomes of an entry. It stands before the explanation. */
  readonly fate?: string | null;
  readonly items: readonly Item[];
}

/** The menu of the selection. `ui` is what the diagram is drawn with, before it is enlarged. The menu of a server ends with `forServers`. */
export function stageMenu(
  props: PageProps,
  ui: Ui,
  forServers: TemplateResult | typeof nothing,
): TemplateResult | typeof nothing {
  const { viewModel, state, dispatch } = props;
  const { frame } = viewModel;
  const { selection } = state.scene;
  const menu = selection && menuOf(selection, viewModel);
  if (!menu) return nothing;
  const last = selection.type === 'server' ? forServers : nothing;
  const anchor = anchorOf(selection, frame, ui, viewModel.ui.size.cluster);
  return html`<div class="stage-menu" role="group" aria-label=${menu.title} tabindex="-1" ${anchored({ anchor, isEmbedded: state.isEmbedded })}>
    <div class="titled"><h2>${menu.title}</h2>
      <button type="button" class="tool small" aria-label="Close the menu" title="Close (Esc)" @click=${() => dispatch({ type: 'selectionCleared' })}>${icons.close}</button></div>
    ${[menu.fate, menu.text].map((text) => (text ? html`<p>${text}</p>` : nothing))}
    ${[...sequenceItems(props), ...menu.items].map(
      (item) =>
        html`<button type="button" class="menu-item ${item.kind ?? ''}" @click=${() => dispatch(actionOf(item))}><span>${item.label}</span>${item.key ? html`<kbd>${item.key}</kbd>` : nothing}</button>`,
    )}
    ${last}
  </div>`;
}

/** Shows the messages of the selected client's operation. A lesson has no place for that panel. */
function sequenceItems({ viewModel, state: { scene } }: PageProps): Item[] {
  const client = viewModel.frame.clients.find(({ id }) => isSelected(scene.selection, id));
  const op = client && shownOp(client);
  if (!op || scene.mode.type !== 'play') return [];
  const changes = { selection: null, messagesOf: op.seq };
  return [
    {
      label: `Show the messages of ${operationLabel(op.operation)}`,
      does: { type: 'sceneChanged', changes },
    },
  ];
}

/** The box around the selection, in the pixels of the diagram's area. */
function anchorOf(selection: Selection, frame: Frame, ui: Ui, area: Size): Box {
  const layout = layoutOf(frame, ui);
  const at = placeOf(selection, frame, layout);
  const { zoom, ...corner } = centredIn(area, layout.size);
  const [x, y] = [corner.left + at.x * zoom, corner.top + at.y * zoom];
  const gap = (layout.r + 14) * zoom;
  const side = gap + (selection.type === 'client' ? layout.r * zoom : 0);
  return { x: x - side, y: y - gap, width: 2 * side, height: 2 * gap };
}

function menuOf(selection: Selection, { frame, entry }: ViewModel): Menu | null {
  switch (selection.type) {
    case 'server': {
      const server = frame.servers.find(({ id }) => id === selection.id);
      return server ? serverMenu(server, frame) : null;
    }
    case 'client':
      return { title: `Client ${selection.id}`, items: clientItems(selection.id, frame) };
    case 'link': {
      const { from, to } = selection;
      return { title: `Link ${from} – ${to}`, items: linkItems(from, to, frame) };
    }
    case 'message': {
      const message = frame.messages.find(({ id }) => id === selection.id);
      if (!message) return null;
      const { from, to, text } = message;
      return { title: `Message ${from} → ${to}`, text: text || null, items: messageItems(message) };
    }
    case 'entry':
      return entryMenu(selection, frame, entry);
    case 'event':
      return null;
  }
}

function roleOf(server: ServerFrame, frame: Frame): string {
  const { role, term } = server;
  if (frame.protocol !== 'raft') return role;
  return `${isDeposed(server, frame) ? 'stale leader' : role} ${role === 'leader' ? 'of' : 'in'} term ${term}`;
}

function serverMenu(server: ServerFrame, frame: Frame): Menu {
  const { id, up } = server;
  const { crash, restart, timeout, splitOff, heal, moveAway, askWhy } = serverActions(server, frame);
  return {
    title: `${id}, ${up ? roleOf(server, frame) : downReason(server)}`,
    items: [
      ...[crash, restart, timeout, splitOff, ...moveItems(id, frame), heal, moveAway].filter(isPossible),
      ...(up ? operationItems(frame, id) : []),
      ...[askWhy].filter(isPossible),
    ],
  };
}

function entryMenu(
  { server, index }: { server: Name; index: number },
  frame: Frame,
  entry: ViewModel['entry'],
): Menu | null {
  const owner = frame.servers.find(({ id }) => id === server);
  const cell = owner?.log.find((one) => one.index === index);
  if (!owner || !cell) return null;
  return {
    title: `${cell.text} on ${server}`,
    fate: whatBecomesOf(cell, entry?.fate ?? null, frame),
    text:
      index <= owner.commitIndex
        ? `${server} knows that this entry is committed.`
        : whyNotCommitted(entry?.uncommitted ?? null, entry?.frame ?? frame, owner, cell),
    items: [],
  };
}

/** Where the selection is in the diagram. */
function placeOf(selection: Selection, frame: Frame, layout: ClusterLayout): Point {
  const placeOfName = (name: Name): Point => centreOf(name, layout);
  const middle = { x: layout.size.width / 2, y: layout.size.height / 2 };
  switch (selection.type) {
    case 'server':
    case 'client':
      return placeOfName(selection.id);
    case 'entry':
      return placeOfName(selection.server);
    case 'link': {
      const [a, b] = [placeOfName(selection.from), placeOfName(selection.to)];
      return { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
    }
    case 'message': {
      const message = frame.messages.find(({ id }) => id === selection.id);
      const path = message && pathOf(layout, message);
      return path ? pointOnPath(path, progressOf(message, frame.atUs)) : middle;
    }
    case 'event':
      return middle;
  }
}
