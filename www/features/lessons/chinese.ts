// Loads the Chinese of a lesson and of the lessons' screen. The tables are in translations/zh/lessons/, with one file for each lesson.

import { labelsOfVisitor, whenLanguageLoads } from '../../stage/state/language.ts';

const TABLES = import.meta.glob<Record<string, string>>('./zh/*.ts', {
  import: 'LABELS',
});

const tableOf = (name: string) => TABLES[`./zh/${name}.ts`];

export const hasChinese = (lesson: string): boolean => tableOf(lesson) !== undefined;

/** Adds the lesson's texts to the visitor's labels, where `t` finds them. Returns false if it could not. */
export async function translateLesson(name: string): Promise<boolean> {
  await whenLanguageLoads();
  const labels = labelsOfVisitor();
  if (!labels || !hasChinese(name)) return false;
  const tables = await Promise.all(['screen', name].map((one) => tableOf(one)?.())).catch(() => null);
  for (const table of tables ?? [])
    for (const [label, chinese] of Object.entries(table ?? {})) labels.set(label, chinese);
  return tables !== null;
}
