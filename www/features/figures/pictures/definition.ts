// What defines a picture.

import type { TemplateResult } from 'lit-html';
import type { LayerDefinition, PictureTraits } from '../../../diagrams/show.ts';
import type { Dispatch } from '../../../diagrams/types.ts';
import type { Followed } from '../../../stage/panels/stage/sequence-area.ts';
import type { ViewModel } from '../../../stage/state/view-model.ts';
import type { Paintable, PictureChoice } from '../state/painters.ts';

export interface PictureDefinition extends Paintable {
  /** What it shows, in Markdown for the manual. */
  readonly about: string;
  readonly traits: PictureTraits;
  /** By their words in `show`. */
  readonly layers: Readonly<Record<string, LayerDefinition>>;
  /** Its button in the editor of figures; `null` for none. */
  readonly button: PictureButton | null;
  /**
   * Draws it in a lesson or on the stage, where it fills a given area (areas.ts), takes input, and follows a run that has no end.
   * `paint` instead reads a whole clip in advance, and chooses the height. Both call the same diagram.
   */
  onStage(request: StageRequest): TemplateResult;
}

export interface PictureButton {
  readonly label: string;
  /** Whether it is offered without *More*. */
  readonly isCommon?: boolean;
  readonly needsRaft?: boolean;
  /** Whether the picture fills a figure, so that choosing it removes the others. The author can then add them again. */
  readonly replacesOthers?: boolean;
}

export interface StageRequest extends PictureChoice {
  readonly viewModel: ViewModel;
  readonly dispatch: Dispatch;
  readonly isPlaying: boolean;
  /** Whether the logs have only the marks of the opening and of puzzles, unless a layer adds more. */
  readonly isLesson?: boolean;
  /** The operation or the time range that the scene or the lesson names. */
  readonly follow: Followed;
  /** The parts of the page that a picture can consist of. They have menus and buttons, which the command line must not import. */
  readonly panels: {
    cluster(viewModel: ViewModel): TemplateResult;
    reads(): TemplateResult;
  };
}
