// The parts of the gallery that load only when the reader opens it. Each function returns false if its part was loaded before, and rejects
// without a network.

import type { TemplateResult } from 'lit-html';

/** `null` until they are drawn. */
export let pictures: readonly TemplateResult[] | null = null;
/** The search, with its library and the texts of all lessons. `null` until it has loaded. */
export let find: typeof import('./find.ts').find | null = null;

export async function loadPictures(): Promise<boolean> {
  if (pictures !== null) return false;
  pictures = await (await import('./pictures.ts')).drawPictures();
  return true;
}

export async function loadFind(): Promise<boolean> {
  if (find !== null) return false;
  ({ find } = await import('./find.ts'));
  return true;
}
