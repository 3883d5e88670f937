// Draws the sides of a partition as islands. Each says how many voters it has, and whether they are a majority. Sites that are far
// from each other are islands too, but messages cross the water between them.

import { svg, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import type { Frame } from '../../generated/engine.ts';
import { isMajority, majorities } from '../../run/explain/quorum.ts';
import { labelOf, nameOf, type Styled } from '../appearance.ts';
import { type Box, clamp, type Point, round } from '../geometry.ts';
import { lineWithGaps } from '../keep-clear.ts';
import { alikeOf } from '../large-clusters.ts';
import { classes } from '../selectable.ts';
import { fitted, lineBox, textWidth } from '../text-size.ts';
import type { Name, Ui } from '../types.ts';
import { type ClusterLayout, centreOf, type Ground } from './layout.ts';
import { sideOf } from './partition-sides.ts';
import { sitesOf } from './sites.ts';
import { isLand, membersOf } from './zones.ts';

/** What an island says about itself. Each list begins with the longest way to say it. */
export interface Census {
  readonly counts: readonly string[];
  readonly verdicts: readonly string[];
  /** Whether its servers are too few to commit anything. */
  readonly isMinority: boolean;
  /** Whether the heading has only the verdict, because the reader can count the servers on the island. */
  readonly hidesCount?: boolean;
}

/** The frame with the members that one side of a partition knows. During a change of members, each side acts on what it knows. */
export function asKnownTo(name: Name, frame: Frame): Frame {
  const configuration = frame.sides[sideOf(name, frame)]?.configuration;
  return configuration ? { ...frame, configuration } : frame;
}

/** Counts the running voters of a group. Servers that are in no group reach it, so they count too: `3 of 5, with S3`. */
export function censusOf(group: readonly Name[], frame: Frame, ui: CensusUi = {}): Census {
  const isBetween = (id: Name) => frame.groups?.every((one) => !one.includes(id)) ?? false;
  const reached = frame.servers.filter(({ id }) => group.includes(id) || isBetween(id));
  if (reached.length === 0)
    return { counts: [labelOf(ui, 'no servers'), '0'], verdicts: [''], isMinority: true };
  const running = reached.filter(({ up }) => up);
  const ids = running.map(({ id }) => id);
  const isRaft = frame.protocol === 'raft';
  const sets = isRaft
    ? majorities(asKnownTo(group[0] ?? '', frame).configuration, ids)
    : [{ voters: frame.servers.map(({ id }) => id), counted: ids, needed: frame.servers.length }];
  const shared = ids.filter((id) => isBetween(id) && sets.some(({ counted }) => counted.includes(id)));
  const sharedNames = shared
    .map((id) => nameOf(ui, id))
    .reduce((all, name) => (all ? labelOf(ui, '# and #', all, name) : name), '');
  const withShared = labelOf(
    ui,
    'with #',
    shared.length > 2 ? labelOf(ui, '# in between', shared.length) : sharedNames,
  );
  const isAnyDown = reached.some(({ id, up }) => !up && sets.some(({ voters }) => voters.includes(id)));
  const up = (text: string) => (isAnyDown ? labelOf(ui, '# up', text) : text);
  const joint = (counts: string[]) =>
    counts.map((count, i) => labelOf(ui, i === 0 ? '# new' : '# old', count)).join(', ');
  const words = sets.map(({ counted, voters }) => labelOf(ui, '# of #', counted.length, voters.length));
  const fractions = sets.map(({ counted, voters }) => `${counted.length}/${voters.length}`);
  const [count = ''] = words;
  const ofVoters = sets.some(({ voters }) => voters.length < frame.servers.length)
    ? labelOf(ui, '# voters', count)
    : count;
  const [long, short] = sets.length > 1 ? [up(joint(words)), joint(fractions)] : [up(ofVoters), up(count)];
  const isEnough = isMajority(sets);
  const [yes, no] = isRaft ? (['a majority', 'no majority'] as const) : (['everybody', 'needs all'] as const);
  return {
    counts: [...(shared.length > 0 ? [`${long}, ${withShared}`] : []), long, short, fractions.join(', ')],
    verdicts: isEnough ? [labelOf(ui, yes), '✓'] : [labelOf(ui, no), '✗'],
    isMinority: !isEnough,
    ...(ui.isTerse && long === count && shared.length === 0 && frame.groups !== null && { hidesCount: true }),
  };
}

/** The census of each ground that is land. `whole` has every server, also those that are drawn as one. */
export function censuses(
  { grounds }: ClusterLayout,
  whole: Frame,
  ui: CensusUi,
): ReadonlyMap<Ground, Census> {
  const sites = whole.groups ? null : sitesOf(whole, ` ${labelOf(ui, 'to')} `);
  const groups = whole.groups ?? sites?.groups ?? [];
  return new Map(
    grounds.filter(isLand).map((ground) => {
      if (ground.title && ground.kind === 'site')
        return [ground, { counts: [''], verdicts: [''], isMinority: false }];
      const [name = ''] = membersOf(ground);
      const census = censusOf(groups.find((group) => group.includes(name)) ?? [], whole, ui);
      if (!sites) return [ground, census];
      return [
        ground,
        {
          ...census,
          verdicts: [labelOf(ui, '# away', sites.latency), labelOf(ui, 'far away'), ''],
          isMinority: false,
        },
      ];
    }),
  );
}

type CensusUi = Styled & Pick<Ui, 'isTerse'>;

/** The height of a line in a heading. */
const LINE = 13;

/** The lines of a heading, as detailed as its size allows. */
function headingLines(
  { counts, verdicts, hidesCount }: Census,
  { width, height }: Ground['heading'],
): string[] {
  const fitting = (texts: readonly string[]) => fitted(texts, width + 4, 11, true); // the island has a margin
  if (hidesCount) return [fitting(verdicts)];
  if (height >= 2 * LINE) return [fitting(counts), fitting(verdicts)];
  if (counts[0] === '') return [];
  const joined = verdicts.flatMap((verdict) =>
    counts.map((count) => `${count}${verdict.length > 1 ? ' · ' : ' '}${verdict}`.trim()),
  );
  return [fitting([...joined, verdicts.at(-1) ?? ''])];
}

const lineAt = ({ x, y, width }: Box, line: number): Point => ({
  x: round(x + width / 2),
  y: round(y + 11 + line * LINE),
});

export const headingBoxes = (all: ReadonlyMap<Ground, Census>): Box[] =>
  [...all].flatMap(([{ heading }, census]) =>
    headingLines(census, heading).map((line, i) => lineBox(lineAt(heading, i), textWidth(line, 11, true))),
  );

/** `S1 S2 C1`, or `S1 C1 and 7 more servers` if some are drawn as one. */
function spokenMembers(ground: Ground, { servers }: Frame, ui: Styled): string {
  const piles = servers.filter((s) => ground.servers.includes(s.id) && alikeOf(s).length > 1);
  const names = membersOf(ground)
    .filter((name) => !piles.some(({ id }) => id === name))
    .map((name) => nameOf(ui, name))
    .join(' ');
  const more = piles.flatMap(alikeOf).length;
  if (more === 0) return names;
  return names === '' ? t('# servers', more) : t('# and # more servers', names, more);
}

/** The islands. `target` is the one on which a dragged server or client would land. */
export const islands = (
  all: ReadonlyMap<Ground, Census>,
  target: Ground | undefined,
  drawn: Frame,
  ui: Styled,
): TemplateResult[] =>
  [...all].map(([ground, census]) => {
    const { box, heading, kind, title } = ground;
    const said = [title, census.counts[0], census.verdicts[0]].filter(Boolean).join(', ');
    return svg`<g class=${classes('island', title ? 'region' : kind === 'site' && 'distant', census.isMinority && 'minority', ground === target && 'target')}
        role="img" aria-label=${t(kind === 'site' ? 'Site of #: #' : 'Side of #: #', spokenMembers(ground, drawn, ui), said)}>
      <rect class="land" x=${round(box.x)} y=${round(box.y)} width=${round(box.width)} height=${round(box.height)} rx=${round(Math.min(14, box.width / 6))} />
      ${headingLines(census, heading).map((line, i) => svg`<text x=${lineAt(heading, i).x} y=${lineAt(heading, i).y}>${line}</text>`)}
    </g>`;
  });

/** A line from each client between the islands to each of them. A server there has its links instead. */
export function bridges(
  layout: ClusterLayout,
  texts: readonly Box[],
  absent: readonly Name[],
): TemplateResult | undefined {
  const between = layout.grounds.find(({ kind }) => kind === 'between');
  const lines = between?.clients.flatMap((name) => {
    if (absent.includes(name)) return [];
    const { x, y } = centreOf(name, layout);
    return layout.grounds.filter(isLand).map(({ box }) => {
      const shore = { x: clamp(x, box.x, box.x + box.width), y: clamp(y, box.y, box.y + box.height) };
      return `${lineWithGaps([{ x, y }, shore], texts)}M${round(shore.x)} ${round(shore.y)}m-4 0a4 4 0 1 0 8 0a4 4 0 1 0 -8 0`;
    });
  });
  return lines && svg`<path class="bridge" d=${lines.join('')} />`;
}
