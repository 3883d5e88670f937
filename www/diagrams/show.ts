// The words of `show`, with which a lesson or a scene chooses pictures and layers. They are generated from features/figures/pictures/table.ts,
// so that reading a link loads no picture.

import { PICTURE_WORDS } from '../generated/picture-words.ts';

export type PictureName = keyof typeof PICTURE_WORDS;
/** A word of `show`: a picture or a layer. */
export type Picture = PictureName | (typeof PICTURE_WORDS)[PictureName]['layers'][number];

/** What the page knows about a picture before it has loaded. */
export interface PictureTraits {
  /**
   * What it shows of the run.
   * - `moment`: the state at the playhead.
   * - `window`: the scene's window of time, which follows the playhead.
   * - `clip`: all of the clip. So a figure needs an end, and opens there.
   * - `none`: nothing that changes during playback.
   */
  readonly time: 'moment' | 'window' | 'clip' | 'none';
  /** The field of the scene that configures it. Without `show`, that field also selects it. */
  readonly field?: 'follow' | 'modes';
  /** Whether it leaves no room for the cluster in a lesson. */
  readonly fillsStage?: boolean;
  /** Whether its labels are too small to shrink. In a lesson on a small page, it then gives way to the cluster. */
  readonly hasFinePrint?: boolean;
  /** Whether it says where its servers are, for `server-click`. */
  readonly isClickable?: boolean;
}

/** What the editor of figures and the manual say about a layer. Each picture adds what it needs to draw its layers. */
export interface LayerDefinition {
  readonly label: string;
  /** Markdown. */
  readonly about: string;
  /** Whether the editor offers it without *More*. */
  readonly isCommon?: boolean;
}

export const PICTURE_NAMES = Object.keys(PICTURE_WORDS) as PictureName[];

export const isPictureName = (word: string): word is PictureName => Object.hasOwn(PICTURE_WORDS, word);

export const traitsOf = (name: PictureName): PictureTraits => PICTURE_WORDS[name];

export const layersOf = (name: PictureName): readonly Picture[] => PICTURE_WORDS[name].layers;

/** `null` if the word is not a picture. */
export const timeOf = (word: string): PictureTraits['time'] | null =>
  isPictureName(word) ? traitsOf(word).time : null;

export const isClickable = (word: string): boolean =>
  isPictureName(word) && traitsOf(word).isClickable === true;

export const hasWindow = (word: Picture): boolean => timeOf(word) === 'window';

/** Published links open these on the ordinary stage. All others, and so all new pictures, make a figure. */
const COMBINATIONS =
  /^(cluster( leases)?( values)?|(cluster( leases)? )?((logs|terms)( indexes)?|logs values|space-time|sequence|reads)|costs)$/;

/** Returns `undefined` if these words need a figure instead of the stage. */
export const readPictures = (text: string): readonly Picture[] | undefined =>
  COMBINATIONS.test(text) ? (text.split(' ') as Picture[]) : undefined;

/** The words of a list, with English or Chinese punctuation between them. */
export const wordsOf = (list: string): string[] => list.match(/[^\s,，、;；]+/g) ?? [];

/** A figure grows with its content, so it can combine any pictures. Each may appear once. A repeated layer counts once. */
export function readFigurePictures(text: string): readonly Picture[] | undefined {
  const words: string[] = [];
  let layers: readonly string[] = [];
  let pictureAt = 0;
  for (const word of wordsOf(text)) {
    if (isPictureName(word) && !words.includes(word)) {
      layers = layersOf(word);
      pictureAt = words.length;
    } else if (!layers.includes(word)) return undefined;
    if (!words.includes(word, pictureAt)) words.push(word);
  }
  return words.length > 0 ? (words as Picture[]) : undefined;
}

/** The layers that follow a picture. */
export function layersAfter(name: PictureName, words: readonly Picture[]): Picture[] {
  return words.filter(
    (word, i) => !isPictureName(word) && words.slice(0, i).findLast(isPictureName) === name,
  );
}

export type FigurePicture = PictureName | 'chart';
