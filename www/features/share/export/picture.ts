// Draws a detailed view for a file, and describes it, for Export and `raft picture --view`. figure.ts does that for the pictures of `show`.

import { svg, type TemplateResult } from 'lit-html';
import type { SessionView } from '../../../base/engine/engine.ts';
import { isHidden, nameOf, type Styled, translated } from '../../../diagrams/appearance.ts';
import { clusterDiagram } from '../../../diagrams/cluster/cluster.ts';
import { drawnCount } from '../../../diagrams/large-clusters.ts';
import { minLogsHeight } from '../../../diagrams/logs/layout.ts';
import { logsDiagram } from '../../../diagrams/logs/logs.ts';
import { minSpaceTimeHeight } from '../../../diagrams/space-time/layout.ts';
import { spaceTimeDiagram } from '../../../diagrams/space-time/space-time.ts';
import { commandTimes, drawRun, layOutRun } from '../../../diagrams/timeline/run.ts';
import { runRows } from '../../../diagrams/timeline/run-rows.ts';
import type { SpaceTimeData, Ui } from '../../../diagrams/types.ts';
import type { Frame, ReadTable, Scenario } from '../../../generated/engine.ts';
import { disabledRules, disabledRulesText } from '../../../run/explain/disabled-rules.ts';
import { time } from '../../../run/explain/format.ts';
import type { PictureTexts } from '../../figures/export/renderer.ts';
import type { ExportedView } from '../../figures/export/request.ts';
import { readComparisonPicture } from '../../reads/latency-diagram.ts';

/** Sizes for diagrams that the page does not show at present. */
export const DEFAULT_SIZES = {
  cluster: { width: 520, height: 440 },
  logs: { width: 620, height: 330 },
  'space-time': { width: 920, height: 420 },
  timeline: { width: 920, height: 28 },
} as const;

/** What pictures show. */
export interface PictureData {
  readonly frame: Frame;
  readonly ui: Ui;
  readonly spaceTime: SpaceTimeData;
  readonly session: SessionView;
  readonly reads: ReadTable | null;
}

interface ViewDefinition {
  readonly title: string;
  /** The part of the run that it shows, unless that is the playhead. */
  range?(shown: Shown): string;
  /** `null` if there is nothing to draw. */
  draw(data: PictureData): TemplateResult | null;
}

const ignoreInput = () => {};

/** These are not the pictures of features/figures/pictures/table.ts: there, `logs`, `reads` and `terms` name other diagrams. */
export const EXPORTED_VIEWS: Readonly<Record<ExportedView, ViewDefinition>> = {
  cluster: { title: 'Cluster', draw: ({ frame, ui }) => clusterDiagram(frame, ui, ignoreInput) },
  'space-time': {
    title: 'Space-time diagram',
    range: ({ window }) => `${time(window.fromUs)} to ${time(window.toUs)}`,
    draw: ({ spaceTime, ui }) => spaceTimeDiagram(spaceTime, ui, ignoreInput),
  },
  logs: { title: 'Logs', draw: ({ frame, ui }) => logsDiagram(frame, ui, ignoreInput) },
  reads: {
    title: 'Read modes',
    range: ({ reads }) => comparedRange(reads),
    draw: ({ reads }) => reads && readComparisonPicture(reads),
  },
  terms: { title: 'Terms of the whole run', draw: drawTerms },
};

/** The timeline, with the whole known run in its window. */
function drawTerms({ frame, ui, session }: PictureData): TemplateResult {
  const { width, height } = ui.size.timeline;
  const endUs = Math.max(frame.endUs, 1000);
  const servers = frame.servers.map(({ id }) => id);
  const rows = runRows(0, 12);
  const drawn = drawRun(
    layOutRun(rows, servers, { window: { fromUs: 0, toUs: endUs }, endUs }, width, false),
    {
      data: frame.protocol === 'raft' ? session.timelineLanes(0, endUs, false) : null,
      atUs: ui.atUs,
      reachedUs: endUs,
      commandsUs: commandTimes(session.scenario()),
      violationsUs: frame.violations.map(({ atUs }) => atUs),
    },
    { appearance: ui.appearance },
  );
  return svg`<svg class="picture time-lanes run-timeline" width=${width} height=${Math.max(height, rows.height)}>${drawn}</svg>`;
}

/** The size on the page, but at least the size that the content needs. */
export function sizesOf(size: Ui['size'], frame: Frame): Ui['size'] {
  const sizeOf = (name: keyof Ui['size'], minHeight = 0) => {
    const { width, height } =
      size[name].width > 0 && size[name].height > 0 ? size[name] : DEFAULT_SIZES[name];
    return { width, height: Math.max(height, minHeight) };
  };
  return {
    cluster: sizeOf('cluster'),
    logs: sizeOf('logs', minLogsHeight(drawnCount(frame))),
    'space-time': sizeOf('space-time', minSpaceTimeHeight(drawnCount(frame), frame.clients.length)),
    timeline: sizeOf('timeline'),
  };
}

interface Shown extends Styled {
  readonly window: Ui['window'];
  readonly reads: { readonly table: ReadTable | null; readonly running: boolean };
  readonly fingerprint: string;
  readonly scenario: Scenario;
}

/** The title and the description of a picture. */
export function describePicture(
  source: ExportedView,
  { title, atUs, seed, servers }: Frame,
  shown: Shown,
): PictureTexts {
  const view = EXPORTED_VIEWS[source];
  const when = view.range?.(shown) ?? time(atUs);
  const roles = servers
    .map(({ id, up, role, term }) => `${nameOf(shown, id)}: ${up ? role : 'down'}, term ${term}`)
    .join('; ');
  const rules = isHidden(shown, 'rules') ? [] : disabledRules(shown.scenario);
  return {
    rulesOff: disabledRulesText(rules, (text) => translated(shown, text)),
    title: `${view.title}${title === '' ? '' : `: ${title}`}`,
    description: `${when}. ${roles}. Seed ${seed}, fingerprint ${shown.fingerprint} at ${time(atUs)}. Made with Raft Playground.`,
  };
}

/** The part of the run that a comparison covers so far. */
const comparedRange = ({ table, running }: Shown['reads']): string =>
  running && table !== null ? `the run so far, to ${time(table.atUs)}` : 'the whole run';
