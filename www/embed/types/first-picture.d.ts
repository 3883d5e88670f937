// Draws the first picture of a stage while a page is built, for readers whose browser has not loaded the element yet.

/** What the element shows. Give `scenario`, `at`, `theme` and `caption` the values of its attributes. */
export interface FirstPictureOptions {
  /** The name of a built-in scenario, such as `leader-crash`. */
  scenario?: string;
  /** The text of your own scenario. */
  text?: string;
  at?: string;
  theme?: 'light' | 'dark';
  caption?: string;
  /** The address of a file with {@link styles}. Without it, the HTML contains them. */
  stylesheet?: string;
}

/** Returns HTML for the inside of `<raft-playground view="stage">`. Rejects if the scenario or the time is wrong. */
export function firstPicture(options?: FirstPictureOptions): Promise<string>;

/** The style sheet of all first pictures. */
export const styles: string;
