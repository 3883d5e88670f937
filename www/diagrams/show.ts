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

/** The words of a list, with English or Chinese punctuation between them. */
export const wordsOf = (list: string): string[] => list.match(/[^\s,，、;；]+/g) ?? [];

/** A figure grows with its content, so it can combine any pictures. Each may appear once. A repeated layer counts once. */
export function readFigurePictures(text: string): readonly Picture[] | undefined {
  const words: string[] = [];
  let layers: readonly string[] = [];
  let pictureAt = 0;
  for (const word of wordsOf(text)) {
    if (isPictureName(word) && !words.includes(word)) {
      layers = PICTURE_LAYERS[word];
      pictureAt = words.length;
    } else if (!layers.includes(word)) return undefined;
    if (!words.includes(word, pictureAt)) words.push(word);
  }
  return words.length > 0 ? (words as Picture[]) : undefined;
}
