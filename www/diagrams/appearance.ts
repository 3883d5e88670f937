// Reads what the author of a figure has chosen for its pictures. The folder appearance/ builds that value, and loads only with a figure.

import { nothing } from 'lit-html';
import type { Label } from '../base/translations/labels.ts';
import {
  filledIn,
  type Phrase,
  plainText,
  rendered,
  type TextRun,
  type Vocabulary,
  withIdsReplaced,
} from '../base/translations/phrase.ts';
import type { Frame, ServerFrame, WordedOperation } from '../generated/engine.ts';
import { type Caption, withAside } from '../run/explain/caption.ts';
import { isRead, operationLabel, writtenValue } from '../run/explain/operation.ts';
import type { ClusterLayout } from './cluster/layout.ts';
import type { ServerLayout } from './cluster/server-room.ts';
import type { Zone } from './cluster/zones.ts';
import type { Box, Size } from './geometry.ts';
import type { Link, Round } from './past.ts';
import { isNamed, type Spotlight } from './spotlight.ts';

export type Hideable =
  'timers' | 'term-numbers' | 'roles' | 'clients' | 'heartbeats' | 'legend' | 'arrows' | 'changes' | 'rules';

export interface Appearance {
  /** The author's names for servers, clients and regions, by their names in the scenario. */
  readonly names: ReadonlyMap<string, string>;
  /** The labels that differ from the English ones. */
  readonly labels: ReadonlyMap<string, string>;
  /** The same for the results of steps. */
  readonly resultLabels: ReadonlyMap<string, string>;
  /** What is said before the first step, in a language that has no automatic narration. */
  readonly opening: string | undefined;
  /** The words of `hide`. Ask `isHidden`. */
  readonly hidden: readonly string[];
  readonly layers: readonly ClusterLayer[];
  /** The frame without the servers and clients that `hide` names, and without their messages. */
  shownPart(frame: Frame): Frame;
  layOutCluster(frame: Frame, size: Size, ui: ClusterUi): ClusterLayout;
  /** The lines below a server, wrapped or shortened to the room that it has. */
  fitLabels(labels: readonly string[], startsWithRole: boolean, subject: LabelledServer): readonly string[];
  hasLabelsBeside(subject: LabelledServer): boolean;
}

export interface LabelledServer extends Omit<LayerView, 'whole'> {
  readonly server: ServerFrame;
}

/** Something that is drawn behind the servers and messages. */
export interface ClusterLayer {
  /** If a layer has this, the servers stand in rows. */
  readonly room?: LayerRoom;
  /** Whether it replaces the usual links and the marks of cuts. */
  readonly drawsLinks?: boolean;
  /** Replaces the usual division into zones. */
  readonly zones?: (frame: Frame) => Zone[];
  /** Lays out the whole cluster in its own way. A figure has its own sizes of servers, the largest first. */
  layOut?(
    frame: Frame,
    size: Size,
    ui: ClusterUi,
    looksFor?: (zones: readonly Zone[]) => ServerLayout[],
  ): ClusterLayout;
  /** The least distance from the highest server of a ring to the lowest. */
  ringHeight?(servers: number): number;
  /** Whether it draws messages as arrows. Over a row of servers, they need higher arches than messages do. */
  readonly drawsArrows?: boolean;
  /** All that it may draw on in this layout, if that changes with time. Notes keep off it. */
  reserved?(view: LayerView): readonly Box[];
  /** The height that it needs below the servers and clients. */
  footer?(ui: ClusterUi, width: number): number;
  /** Sorts the servers of each zone. */
  rank?(id: string, ui: Styled): number;
  /** `texts` are the boxes of the servers, the clients and the earlier layers. */
  place(view: LayerView, texts: readonly Box[], outlines?: readonly Box[]): PlacedLayer;
}

export interface LayerRoom {
  /** Around each server. */
  readonly above?: number;
  readonly below?: number;
  readonly beside?: number;
  /** The least width of a server. */
  readonly width?: number;
  /** At the left of the picture, and at both its top and bottom. */
  readonly left?: number;
  readonly edge?: number;
}

export interface LayerView {
  readonly whole: Frame;
  /** The frame as it is drawn: in a large cluster, one server stands for many. */
  readonly frame: Frame;
  readonly layout: ClusterLayout;
  readonly ui: ClusterUi;
}

export interface PlacedLayer {
  /** What lines and messages must not cover. */
  readonly boxes: readonly Box[];
  /** Its lines, as thin boxes. The texts of later layers keep off them. */
  readonly outlines?: readonly Box[];
  /** Its arrows, as small boxes. At rest, messages keep off them. */
  readonly shafts?: readonly Box[];
  /** How many labels that a reader needs have found no room. */
  readonly flaws?: number;
  /** `texts` are these boxes of the whole picture. */
  draw(texts: readonly Box[]): unknown;
  /** The words at its arrows. */
  readonly labels?: readonly { readonly box: Box; readonly round: Round }[];
  /** What can be clicked. It lies above the links. */
  readonly buttons?: unknown;
}

export interface NotedLinks {
  /** The links that have one of the author's notes at this moment. */
  linksAt(frame: Frame): readonly Link[];
}

export interface ClusterUi extends Styled {
  readonly isOnStage: boolean;
  readonly isEnlarged?: boolean;
  readonly isStill?: boolean;
  readonly isSteady?: boolean;
  readonly annotations?: NotedLinks | undefined;
}

/** The part of `Ui` that these functions read. */
export interface Styled {
  readonly appearance?: Appearance | undefined;
  /** The scenario's names for its servers. */
  readonly names?: Appearance['names'] | undefined;
  /** The stage's labels in another language. An appearance would also give it the layout of a figure. */
  readonly translations?: Appearance['labels'] | undefined;
  readonly spotlight?: Spotlight;
}

export const nameOf = ({ appearance, names }: Styled, id: string): string =>
  (appearance?.names ?? names)?.get(id) ?? id;

export const vocabularyOf = ({ appearance, names, translations }: Styled): Vocabulary => ({
  labels: translations ?? appearance?.resultLabels,
  names: appearance?.names ?? names,
});

/** Puts the author's names into a text. A caption with phrases needs {@link captionText}. */
export const withNames = ({ appearance, names }: Styled, text: string): string =>
  withIdsReplaced(text, appearance?.names ?? names);

/** The text and the aside of a caption as its readers see them. */
export function captionRuns(ui: Styled, { text, aside, phrases }: Caption): [TextRun[], TextRun[]] {
  // Only the captions of the built-in scenarios have a translation.
  const plain = (words?: string | null): TextRun[] =>
    words ? [{ text: withNames(ui, ui.translations?.get(`${words}|caption`) ?? words) }] : [];
  if (!phrases) return [plain(text), plain(aside)];
  const { clauses, asides, isFragment, isNarrated } = phrases;
  // Figures do not download the narrator's translations.
  const vocabulary = isNarrated ? { ...vocabularyOf(ui), labels: ui.translations } : vocabularyOf(ui);
  const render = (all: readonly Phrase[]) => rendered(all, vocabulary, isFragment);
  return [render(clauses), isNarrated && !(aside && asides.length > 0) ? plain(aside) : render(asides)];
}

/** A whole caption as its readers see it. */
export function captionText(ui: Styled, caption: Caption): string {
  const [text = '', aside = null] = captionRuns(ui, caption).map(plainText);
  return withAside({ text, aside });
}

/** Translates a text if it is one of the labels. For texts from the engine or from explain/. */
export const translated = ({ appearance, translations }: Styled, text: string): string =>
  (translations ?? appearance?.labels)?.get(text) ?? text;

/** A label in the figure's language, with a value in place of each `#`. */
export const labelOf = (ui: Styled, label: Label, ...values: (string | number)[]): string =>
  filledIn(translated(ui, label), ...values);

/** `x=1`, `del x` or `get x`, in the figure's language, or the author's words. */
export function operationText(ui: Styled, op: WordedOperation): string {
  if (op.words) return op.words;
  if (writtenValue(op) !== null) return operationLabel(op);
  return labelOf(ui, isRead(op) ? 'get #' : 'del #', op.key);
}

const INTRODUCED = ['timers', 'heartbeats', 'clients'] as const;

/**
 * Whether the author hides something, or the story has not introduced it yet. `what` is a part, or the id of a server or client.
 * `servers` and `clients` hide each of them.
 */
export function isHidden(
  { appearance, spotlight }: Styled,
  what: Hideable | 'servers' | (string & {}),
): boolean {
  const group = what[0] === 'S' ? 'servers' : what[0] === 'C' ? 'clients' : what;
  if (appearance?.hidden.some((word) => word === what || word === group)) return true;
  if (what === 'term-numbers') return !isNamed('terms', spotlight);
  const thing = INTRODUCED.find((one) => one === group);
  return thing !== undefined && !isNamed(thing, spotlight);
}

/** The value of `data-name`, by which the editor of figures finds a name in a picture. */
export const editableName = ({ appearance }: Styled, id: string | undefined): string | typeof nothing =>
  (appearance && id) || nothing;
