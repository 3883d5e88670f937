// The interface of a figure's pictures besides the cluster and the logs.

import type { TemplateResult } from 'lit-html';
import type { Ui } from '../../diagrams/types.ts';
import type { SessionView } from '../../engine/engine.ts';
import type { Sliced } from '../../engine/sliced.ts';
import type { Frame } from '../../generated/engine.ts';
import type { Scene } from '../../scene/scene.ts';
import type { FigurePicture } from './outline.ts';

export interface Painting {
  /** The part of the run that the picture is about. It is the clip, unless the author has chosen one. */
  readonly span?: Ui['window'];
  /** The moment that the picture is about. The figure opens there, unless it plays. */
  readonly atUs?: number;
  /** For a picture that takes long to compute: does a part of that. Returns false if nothing was left. Can throw a `FieldError`. */
  work?(budgetMs: number): boolean;
  /** The height must not depend on the moment. */
  draw(ui: Ui, width: number, frame: Frame): { readonly height: number; readonly svg: TemplateResult };
}

/** Reads from the run what a picture needs for a range of time. Throws a `FieldError` if the scene does not fit the run. */
export type Painter = (
  session: SessionView,
  scene: Scene,
  range: Ui['window'],
) => Painting | Sliced<Painting>;
export type Painters = Partial<Record<FigurePicture, Painter>>;
