// Describes the panels of a figure for screen readers and files: first what has changed, and then what the pictures show.

import { isHidden, labelOf, nameOf, type Styled, translated } from '../../../diagrams/appearance.ts';
import { committedIn, entryAt, type StopChanges, serverIn } from '../../../diagrams/changes/compare.ts';
import { clientLines, shownOp } from '../../../diagrams/cluster/client.ts';
import { asKnownTo } from '../../../diagrams/cluster/islands.ts';
import { summarizeBySide } from '../../../diagrams/large-clusters.ts';
import { entryText } from '../../../diagrams/logs/entries.ts';
import { textOf } from '../../../diagrams/logs/removed.ts';
import type { Ui } from '../../../diagrams/types.ts';
import type { ClientFrame, Frame, ServerFrame } from '../../../generated/engine.ts';
import { isInitialEntry } from '../../../run/explain/operation.ts';
import { isDeposed, membership } from '../../../run/explain/quorum.ts';
import { downReason } from '../../../run/explain/server-down.ts';
import { twoPhaseState } from '../../../run/explain/two-phase-names.ts';
import type { PlacedPicture } from './panel-layout.ts';

/** Each panel with its heading and caption. */
export function inWords(pictures: readonly PlacedPicture[]): string {
  const panels = [...new Set(pictures.map(({ panel }) => panel))];
  // Stills side by side are still read one case after the other.
  panels.sort((a, b) => (a.caseIndex ?? -1) - (b.caseIndex ?? -1));
  const parts = panels.flatMap((panel) => {
    const { mark, text = '' } = panel.caption ?? {};
    return [
      panels.length > 1 ? (panel.heading?.label ?? '') : '',
      mark ? `(${mark}) ${text}`.trim() : text,
      panelInWords(pictures.filter((picture) => picture.panel === panel)),
    ];
  });
  return sentences(parts);
}

/** The pictures of one panel. */
export function panelInWords(pictures: readonly PlacedPicture[]): string {
  const details = pictures.flatMap(({ description = [], annotations = [] }) =>
    [description, annotations].flat(),
  );
  const isComplete = details.length > 0 && pictures.every(({ describesItself }) => describesItself);
  if (!pictures[0] || isComplete) return sentences(details);
  const { panel } = pictures[0];
  const cluster = pictures.find(({ name }) => name === 'cluster')?.shown;
  const logs = pictures.find(({ name }) => name === 'logs' || name === 'terms')?.shown;
  const { ui } = cluster ?? panel;
  const frame = { ...(cluster ?? panel).frame, servers: (logs ?? panel).frame.servers };
  const changes = pictures.findLast((one) => one.changes)?.changes;
  const servers = frame.servers.filter(({ id }) => !isHidden(ui, id));
  return sentences([
    changes ? changesText(changes, frame, ui) : '',
    servers.map((server) => serverText(server, frame, ui)).join('; '),
    cluster ? clusterFacts(frame, ui).join('; ') : '',
    ...(logs ? logTexts(logs.frame, logs.ui) : []),
    ...details,
  ]);
}

/** An author's own description, and the notes that it cannot know of at every moment. */
export const withAnnotations = (text: string, pictures: readonly PlacedPicture[]): string =>
  [text, pictures.flatMap(({ annotations = [] }) => annotations).join('; ')].join(' ').trim();

const sentences = (parts: readonly string[]): string =>
  parts
    .filter((part) => part !== '')
    .map((part, i, { length }) => (i === length - 1 || /[.!?。！？]$/.test(part) ? part : `${part}.`))
    .join(' ');

const listOf = (ids: readonly string[], ui: Styled): string => ids.map((id) => nameOf(ui, id)).join(', ');

/** Names the servers together of which the same is said. */
function merged(facts: readonly (readonly [id: string, text: string])[], ui: Styled): [string, string][] {
  const subjects = new Map<string, string[]>();
  for (const [id, text] of facts) subjects.set(text, [...(subjects.get(text) ?? []), id]);
  return [...subjects].map(([text, ids]) => [listOf(ids, ui), text]);
}

function changesText({ marked, deleted, otherCase }: StopChanges, frame: Frame, ui: Ui): string {
  const facts: string[] = [];
  const entries: [string, string][] = [];
  for (const { id, index, detail } of marked) {
    const [server, client] = [serverIn(frame, id), frame.clients.find((one) => one.id === id)];
    if (client) facts.push(clientText(client, ui));
    else if (detail) entries.push([id, detail.text]);
    else if (server && index) entries.push([id, placeText(server, index, ui)]);
    else if (server) facts.push(serverText(server, frame, ui));
  }
  for (const entry of deleted)
    entries.push([
      entry.server,
      labelOf(ui, 'deleted entry # (#)', entry.index, textOf(entry, ui) || labelOf(ui, 'term #', entry.term)),
    ]);
  for (const [names, text] of merged(entries, ui)) facts.push(`${names}: ${text}`);
  if (facts.length === 0) return '';
  return labelOf(ui, otherCase ? 'Unlike the other case: #' : 'Changed: #', facts.join('; '));
}

function serverText(server: ServerFrame, frame: Frame, ui: Styled): string {
  const { id, up, paused, role, term, twoPhase } = server;
  const name = nameOf(ui, id);
  if (!up) return `${name}: ${translated(ui, downReason(server))}`;
  if (twoPhase)
    return `${name}: ${twoPhaseState(twoPhase, frame, (...label) => labelOf(ui, ...label)).join(', ')}`;
  const title = isDeposed(server, frame) ? 'stale leader' : role === 'preCandidate' ? 'pre-candidate' : role;
  const facts = [labelOf(ui, title), labelOf(ui, 'term #', term)];
  const place = membership(server, asKnownTo(id, frame));
  if (place) facts.push(labelOf(ui, place));
  if (paused) facts.push(labelOf(ui, 'paused'));
  const sign = ui.spotlight?.signs?.get(id);
  if (sign) facts.push(labelOf(ui, sign));
  return `${name}: ${facts.join(', ')}`;
}

const ONE_LONG_LINE = { x: 0, y: 0, width: Infinity, height: 0 };

const clientText = (client: ClientFrame, ui: Styled): string =>
  `${nameOf(ui, client.id)}: ${clientLines(client, ONE_LONG_LINE, ui)}`;

function clusterFacts({ servers, clients, groups, cuts, configuration }: Frame, ui: Styled): string[] {
  const facts: string[] = [];
  const isShown = (id: string) => !isHidden(ui, id);
  const { voters, outgoing } = configuration;
  const set = (title: 'voters' | 'old voters' | 'new voters', ids: readonly string[]) =>
    `${labelOf(ui, title)}: ${listOf(ids, ui)}`;
  if (outgoing.length > 0) facts.push(set('old voters', outgoing), set('new voters', voters));
  else if (voters.length < servers.length) facts.push(set('voters', voters));
  if (groups)
    facts.push(labelOf(ui, 'partition: #', groups.map((ids) => listOf(ids.filter(isShown), ui)).join(' | ')));
  for (const { from, to } of cuts)
    if (isShown(from) && isShown(to))
      facts.push(labelOf(ui, 'link # → # cut', nameOf(ui, from), nameOf(ui, to)));
  for (const client of clients) if (isShown(client.id) && shownOp(client)) facts.push(clientText(client, ui));
  return facts;
}

function logTexts(frame: Frame, ui: Ui): string[] {
  const logs = summarizeBySide(frame, ui).servers.map((server) => {
    const { id, snapshot, log, lastIndex } = server;
    const indexes = log.map(({ index }) => index);
    if (snapshot) indexes.unshift(snapshot.lastIndex);
    const places = indexes.map((index) => placeText(server, index, ui));
    return [id, places.join(', ') || labelOf(ui, '# entries', lastIndex)] as const;
  });
  return merged(logs, ui).map(([names, text]) => labelOf(ui, 'Log of #: #', names, text));
}

/** What a log has at an index. */
function placeText(server: ServerFrame, index: number, ui: Styled): string {
  if (index === server.snapshot?.lastIndex) return `${labelOf(ui, 'snapshot')} ≤ ${index}`;
  if (index > server.lastIndex) return labelOf(ui, 'entry # is missing', index);
  const [cell, name] = [entryAt(server, index), labelOf(ui, 'entry #', index)];
  if (!cell) return name;
  const facts = isInitialEntry(cell) ? [] : [entryText(cell, ui)];
  if (!server.twoPhase) facts.push(labelOf(ui, 'term #', cell.term));
  if (!server.twoPhase && index <= committedIn(server)) facts.push(labelOf(ui, 'committed'));
  return labelOf(ui, '# (#)', name, facts.join(', '));
}
