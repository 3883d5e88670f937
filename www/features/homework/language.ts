// Loads the labels of homework in the visitor's language.

import { labelsOfVisitor, whenLanguageLoads } from '../../stage/state/language.ts';

/** If the labels cannot be loaded, homework stays English. */
export async function loadLabels(): Promise<void> {
  await whenLanguageLoads();
  if (labelsOfVisitor()) await import('./chinese.ts').catch(console.warn);
}
