// The interface between a figure and its pictures, which are in pictures/.

import type { TemplateResult } from 'lit-html';
import type { SessionView } from '../../../base/engine/engine.ts';
import type { Sliced } from '../../../base/engine/sliced.ts';
import type { AnnotatedRun } from '../../../diagrams/annotations/annotator.ts';
import type { Appearance } from '../../../diagrams/appearance.ts';
import type { StopChanges } from '../../../diagrams/changes/compare.ts';
import type { LegendItem } from '../../../diagrams/logs/legend.ts';
import type { FigurePicture, Picture } from '../../../diagrams/show.ts';
import type { Ui } from '../../../diagrams/types.ts';
import type { Frame } from '../../../generated/engine.ts';
import type { Narrator } from '../../../run/explain/steps.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import type * as Wording from '../../../stage/state/wording.ts';
import type { Divergence } from './divergence.ts';
import type { VerdictRow, verdictAt, WritesVerdict } from './verdict.ts';

/** The pictures have room for this cluster, whole and in each of these partitions. */
export interface FigureRoom {
  readonly frame: Frame;
  readonly partitions: readonly Frame['groups'][];
  /** The author's notes, for each case that has any. */
  readonly annotations: readonly AnnotatedRun[];
  /** The picture's share of a fixed height. Without one, it takes what it needs. */
  readonly height?: number;
}

/** A server's circle, in pixels from the top left corner of its drawing. */
export interface DrawnServer {
  readonly id: string;
  readonly x: number;
  readonly y: number;
  readonly radius: number;
}

import type { Still } from './storyboard.ts';

export interface SizedDrawing {
  readonly height: number;
  readonly svg: TemplateResult;
  /** `server-click` lays its buttons over these. */
  readonly servers?: readonly DrawnServer[];
  /** What it shows besides the roles and terms of the servers, in words. Screen readers and files get it. */
  readonly description?: string;
  /** What it draws, if that has more than the panel's frame and view. */
  readonly shown?: { readonly frame: Frame; readonly ui: Ui };
  /** What it marks. A description begins with that. */
  readonly changes?: StopChanges | undefined;
  /** The author's notes with their targets. Screen readers get them even if `alt` replaces the description. */
  readonly annotations?: readonly string[];
  /** What the one legend of several panels must explain for it. */
  readonly legend?: () => readonly LegendItem[];
  /** How many entries or labels it leaves out for lack of room. */
  readonly flaws?: () => number;
}

export interface Painting {
  /** In a wide figure, a `side` picture shares the row of a `main` picture before it. Others have a row of their own. */
  readonly column?: 'main' | 'side';
  /** The least width at which it is readable as one panel of a storyboard, or beside another case. */
  readonly leastWidth?: number;
  /** Whether cases can stand side by side. Other pictures have an axis or columns, which must line up. */
  readonly isUpright?: boolean;
  /** Whether it draws the `caseLabel` of its request. Otherwise the figure puts a heading above it. */
  readonly labelsItsCase?: boolean;
  /** Whether its SVG has a label for screen readers, and no buttons. Otherwise the figure makes it inert, and describes the servers. */
  readonly describesItself?: boolean;
  /** For an exported file without a sentence, if the roles of the servers would not describe it. */
  readonly description?: string;
  /** The part of the run that the picture is about. It is the clip, unless the author has chosen one. */
  readonly span?: Ui['window'];
  /** The moment that the picture is about. The figure opens there, unless it plays. */
  readonly atUs?: number;
  /** For a picture that takes long to compute: does a part of that. Returns false if nothing was left. Can throw a `FieldError`. */
  work?(budgetMs: number): boolean;
  /** The height must not depend on the moment. */
  draw(ui: Ui, width: number, frame: Frame, room: FigureRoom): SizedDrawing;
}

export interface NamedPainting extends Painting {
  readonly name: FigurePicture | 'readouts';
}

/** What `show` says about one picture. */
export interface PictureChoice {
  readonly layers: readonly Picture[];
  /** Whether the cluster is shown too. */
  readonly hasCluster: boolean;
}

export interface PaintRequest extends PictureChoice {
  readonly range: Ui['window'];
  readonly appearance: Appearance;
  /** With `cases`, the painter is called once for each of them. This is the label of the case that the session runs. */
  readonly caseLabel?: string;
  /** The labels of all cases, so that they can leave the same margin. */
  readonly caseLabels?: readonly string[];
  /** What all cases share, such as an axis, is drawn only for the first. */
  readonly isFirstCase?: boolean;
  /** In a storyboard, all frames that it will draw. So it can take just the room that they need. */
  readonly stills?: readonly Frame[];
  /** The same for all cases, which share a legend. */
  readonly allStills?: readonly Frame[];
  /** The last one that all cases share, if another painting draws that. */
  readonly stillBefore?: Frame | undefined;
  /** The cases, if they have steps. */
  readonly divergence?: Divergence | null;
  /** What to mark in a frame, if that is at a stop of a figure with steps. */
  readonly changesAt?: (frame: Frame) => StopChanges | undefined;
}

/** The time axis of the author's panels. A reader's panels have no such axis, so their moves must not stretch it. */
export function authorsRange({ whatIfAfter, clip }: Scene, { range, stills }: PaintRequest): Ui['window'] {
  const last = whatIfAfter === null || clip ? undefined : stills?.[whatIfAfter - 1];
  return last && last.atUs > range.fromUs ? { ...range, toUs: last.atUs } : range;
}

/** Reads from the run what a picture needs for a range of time. Throws a `FieldError` if the scene does not fit the run. */
export type Painter = (
  session: SessionView,
  scene: Scene,
  request: PaintRequest,
) => Painting | Sliced<Painting>;

export interface Paintable {
  /** A `table` is HTML. A live figure shows it as the stage does, and a file cannot have it. */
  readonly paint: Painter | 'table';
  /** The CSS that it needs besides that of the stage. */
  readonly styles: string;
}

export interface AnswerRequest {
  readonly session: SessionView;
  readonly scene: Scene;
  readonly hasCases: boolean;
  /** Gets a message if the run has no analysis. */
  readonly errors: Set<string>;
  readonly plan: {
    readonly toUs: number | null;
    readonly appearance: Appearance;
    readonly verdict?: WritesVerdict | null;
  };
  /** Empty unless the figure has panels. */
  readonly stills: readonly (Still & { readonly addedAppearance?: Appearance })[];
}

/** What a shared figure says below its question. */
export interface FigureAnswer {
  /** For an alt text. */
  readonly text: string;
  /** The panel whose caption the answer repeats, and what it says instead. */
  readonly quoted?: { readonly mark: string; readonly text: string } | undefined;
  /** The HTML below a story's title. `isVaried`: the reader has given the story another end. `home` is the URL of the website, or empty. */
  header(isVaried: boolean, home: string): unknown;
  /** The HTML of all four lines, below a story's last panel. */
  box(buttonsOf?: (row: VerdictRow) => unknown): unknown;
  draw(width: number): SizedDrawing;
  /** The lines that are not part of the answer, for the end of a story's image. */
  drawOthers(width: number): SizedDrawing;
}

/** The pictures that have loaded. */
export interface Painters extends ReadonlyMap<FigurePicture, Paintable> {
  /** Loaded for a scene with other labels than the English ones. */
  readonly wording?: typeof Wording | undefined;
  /** Loaded for a story to which a reader has added panels. */
  readonly verdictAt?: typeof verdictAt | undefined;
  /** Loaded for a scene with `asked` or `answers`. */
  readonly answerOf?: ((request: AnswerRequest) => Sliced<FigureAnswer>) | undefined;
  /** Loaded for a scene with `readouts`. */
  readonly paintReadouts?:
    | ((session: SessionView, names: NonNullable<Scene['readouts']>, untilUs: number) => Sliced<Painting>)
    | undefined;
  /** Loaded unless the figure is scripted (scripted.ts). */
  readonly narrator?: typeof Narrator | undefined;
}
