// The visitor's language, and where it applies. It is not part of a scene. stage/shell/language.ts chooses it.

import { Lazy } from '../../base/engine/lazy.ts';
import { isChinese } from '../../base/translations/language.ts';
import type { Vocabulary } from '../../base/translations/phrase.ts';
import { setLabels } from '../../base/translations/t.ts';
import { screenOf } from '../scene/screen.ts';
import { slots } from './slots.ts';
import type { State } from './state.ts';
import { WORDING } from './wording-code.ts';

export const CHINESE = new Lazy(async () => {
  const [{ LABELS }] = await Promise.all([import('./chinese.ts'), WORDING.load()]);
  return LABELS;
});

/** A lesson adds its own texts. */
let visitorLabels: Map<string, string> | undefined;
let loading: Promise<unknown> | undefined;

/** Resolves when the labels are there. If they cannot be loaded, the page stays English. */
export async function setLanguage(lang: string): Promise<void> {
  const labels = isChinese(lang) ? CHINESE.load().catch(() => undefined) : undefined;
  loading = labels;
  visitorLabels = await labels;
  setLabels(visitorLabels);
  if (loading === labels) loading = undefined;
}

export const labelsOfVisitor = (): Map<string, string> | undefined => visitorLabels;

/** `undefined` if there is nothing to wait for. */
export const whenLanguageLoads = (): Promise<unknown> | undefined => loading;

/** A figure has its author's language, and the page's stage has the visitor's. `null` is English, as in an embedded stage. */
export function languageOf(state: State): string | null {
  const { layout } = screenOf(state);
  if (layout === 'figure') return state.scene.lang;
  // Only the page loads the labels, so the one embed that can have them is the preview of *Share*.
  const followsVisitor = !state.isEmbedded || isChinese(state.scene.lang ?? '');
  const hasLabels = layout === 'lesson' ? !slots.guide?.isUntranslated(state) : layout === 'stage';
  return visitorLabels && hasLabels && followsVisitor ? 'zh' : null;
}

/** The labels for `t`. Embeds keep their English controls. */
export const labelsOf = (state: State): Vocabulary['labels'] =>
  isChinese(languageOf(state) ?? '') ? visitorLabels : undefined;
