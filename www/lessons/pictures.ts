// The pictures that a lesson's `show` line or a scene can choose for the stage.

/** Each picture, with the layers that can follow it. docs/EMBEDDING.md describes them. */
export const PICTURE_LAYERS = {
  cluster: ['leases', 'values', 'links', 'regions', 'voters', 'disks'],
  logs: ['indexes', 'values', 'disks'],
  terms: ['indexes', 'disks'],
  sequence: [],
  'space-time': [],
  compare: [],
  reads: [],
  costs: [],
} as const;

export type PictureName = keyof typeof PICTURE_LAYERS;
/** A word of `show`: a picture or a layer. */
export type Picture = PictureName | (typeof PICTURE_LAYERS)[PictureName][number];

export const isPictureName = (word: string): word is PictureName => Object.hasOwn(PICTURE_LAYERS, word);

/** The layers that follow a picture. */
export function layersAfter(name: PictureName, words: readonly Picture[]): Picture[] {
  return words.filter(
    (word, i) => !isPictureName(word) && words.slice(0, i).findLast(isPictureName) === name,
  );
}

const COMBINATIONS =
  /^(cluster( leases)?( values)?|(cluster( leases)? )?((logs|terms)( indexes)?|logs values|space-time|sequence|reads)|costs)$/;

/** Returns `undefined` if these words need a figure instead of the stage. */
export const readPictures = (text: string): readonly Picture[] | undefined =>
  COMBINATIONS.test(text) ? (text.split(' ') as Picture[]) : undefined;

/** A figure grows with its content, so it can combine any pictures. Each may appear once. */
export function readFigurePictures(text: string): readonly Picture[] | undefined {
  const words = text.trim().split(/[\s,]+/);
  let layers: readonly string[] = [];
  for (const [i, word] of words.entries()) {
    if (isPictureName(word) && words.indexOf(word) === i) layers = PICTURE_LAYERS[word];
    else if (!layers.includes(word)) return undefined;
  }
  return words as Picture[];
}
