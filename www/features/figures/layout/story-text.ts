// What a story says besides its captions: its footnotes, and its alt text.

import { isOn, type Settings, settingValue } from '../../../base/engine/settings.ts';
import type { Label } from '../../../base/translations/labels.ts';
import type { SettingValues } from '../../../generated/settings.ts';
import type { AnswerSlug } from '../../../run/explain/answer-slugs.ts';
import { isRead } from '../../../run/explain/operation.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import type { FigurePlan } from '../state/plan.ts';
import type { PlacedPicture } from './panel-layout.ts';
import type { FigurePanel } from './panels.ts';
import { verdictHeadlines } from './verdict.ts';

/** The term takes the place of the sentence's `#`, and links to the answer. */
export type Footnote = readonly [sentence: Label, term?: Label, answer?: AnswerSlug];

const SETTING_NOTES: readonly (readonly [name: keyof SettingValues, value: string, ...Footnote])[] = [
  ['no-op', 'off', 'In this story, a new leader appends no #.', 'no-op', 'no-op'],
  ['pre-vote', 'on', '# is on.', 'PreVote', 'pre-vote'],
  ['check-quorum', 'on', '# is on.', 'CheckQuorum', 'check-quorum'],
  ['stickiness', 'on', '# is on.', 'Leader stickiness', 'leader-stickiness'],
  ['reads', 'read-index', 'Reads use #.', 'ReadIndex', 'how-reads-work'],
  ['reads', 'lease', 'Reads use #.', 'the leader’s lease', 'how-reads-work'],
  ['reads', 'leader-local', 'Reads use #.', 'the mode “Leader alone”', 'stale-read'],
  ['reads', 'stale', 'Reads use #.', 'the mode “Any server”', 'stale-read'],
];

/** Without the note on one of these, a story would seem to show what Raft normally does. */
const UNUSUAL = ['no-op off', 'reads leader-local', 'reads stale'];

/** Each of these settings has no effect while its rule is off. */
const RULE_OF_SETTING: Partial<Record<keyof SettingValues, string>> = {
  'pre-vote': 'pre-vote',
  'check-quorum': 'check-quorum',
  stickiness: 'leader-stickiness',
};

function isInEffect(settings: Settings, name: keyof SettingValues, value: string): boolean {
  const rule = RULE_OF_SETTING[name];
  return settingValue(settings, name) === value && (rule === undefined || isOn(settings, rule));
}

/** The longest alt text that sentences are added to, as in `raft markdown`. */
const LONGEST_ALT = 400;

export const UNTITLED = 'A run of Raft';

/** The heading of a story in a post; empty for none. */
export const headingOf = ({ asked, hide }: Scene, { title }: { readonly title: string }): string =>
  asked || (hide?.includes('heading') ? '' : title);

export const panelsOfCase = (panels: readonly FigurePanel[], index: number | null): FigurePanel[] =>
  panels.filter(({ caseIndex }) => caseIndex === index);

/** A setting that differs between the panels is the story's subject, so its captions and case labels name it. */
export function footnotesOf(plan: FigurePlan, scene: Scene, pictures: readonly PlacedPicture[]): Footnote[] {
  const panels = [...new Set(pictures.map(({ panel }) => panel))];
  if (scene.hide?.includes('footnotes')) return neededNotes(panels);
  const notes: Footnote[] = [];
  const marks = pictures.flatMap(({ changes }) => (changes?.marked.length ? changes : []));
  if (marks.some(({ otherCase }) => otherCase))
    notes.push(['Yellow marks what has changed, or where the cases first differ.']);
  else if (marks.length > 0) notes.push(['Yellow marks what has changed.']);
  for (const [name, value, ...note] of SETTING_NOTES)
    if (panels.every(({ frame }) => isInEffect(frame.settings, name, value))) notes.push(note);
  const entries = panels.flatMap(({ frame }) => frame.servers).flatMap(({ log }) => log);
  if (plan.pictures.includes('cluster') && entries.some(({ operation }) => operation && isRead(operation)))
    notes.push(['A “get” entry is a read: here, reads #.', 'go through the log', 'how-reads-work']);
  if (scene.pictures?.includes('timers'))
    notes.push(['The height of a wedge is the time left on an #.', 'election timer', 'heartbeats']);
  return notes;
}

/** The footnotes without which these panels would mislead. */
export function neededNotes(panels: readonly FigurePanel[]): Footnote[] {
  const notes: Footnote[] = [];
  for (const [name, value, ...note] of SETTING_NOTES)
    if (
      UNUSUAL.includes(`${name} ${value}`) &&
      panels.every(({ frame }) => isInEffect(frame.settings, name, value))
    )
      notes.push(note);
  return notes;
}

/** The title, as many sentences as fit, and all endings. */
export function altText(
  title: string,
  sentences: readonly string[],
  endings: readonly string[] = [],
): string {
  let alt = /[.!?。！？]$/.test(title) ? title : `${title}.`;
  for (const sentence of sentences) {
    if (alt.length + sentence.length + endings.join(' ').length > LONGEST_ALT) break;
    alt += ` ${sentence}`;
  }
  return [alt, ...endings].join(' ');
}

export function storyAlt(
  title: string,
  { headings, verdict, answer }: FigurePlan,
  panels: readonly FigurePanel[],
): string {
  const captionsOf = (index: number | null) =>
    panelsOfCase(panels, index)
      .filter(({ caption }) => !answer?.quoted || caption?.mark !== answer.quoted.mark)
      .map(({ caption }) => caption?.text ?? '');
  const shared = captionsOf(null);
  if (headings.length === 0)
    return altText(title, shared.slice(0, -1), [
      ...shared.slice(-1),
      ...(answer?.text ? [answer.text] : verdictHeadlines(verdict)),
    ]);
  const endings = headings.map(({ label }, i) => `${label}: ${captionsOf(i).at(-1) ?? ''}`);
  return altText(title, shared, endings);
}

/** The panel that the field `deciding` names. The numbers of cases repeat, so it counts through all of them. */
export function decidingPanel(panels: readonly FigurePanel[], { deciding }: Scene): FigurePanel | undefined {
  if (deciding === null) return undefined;
  const inOrder = [...new Set(panels)].sort((a, b) => (a.caseIndex ?? -1) - (b.caseIndex ?? -1));
  return inOrder[deciding - 1];
}
