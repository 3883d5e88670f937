// Reads the programs that earlier releases kept in localStorage. The key is only read.

import { Stored } from '../../base/browser/storage.ts';
import { contentId, isVersion, type NewRecord } from './program-records.ts';

const stored = new Stored('raft-playground.own-raft');

/** The versions, oldest first, and then the program in the editor. */
export function legacyPrograms(): NewRecord[] {
  const work = (stored.readJson() ?? {}) as Record<string, unknown>;
  const worked = Number(work.worked) || 0;
  const versions = Array.isArray(work.versions) ? work.versions.filter(isVersion) : [];
  const all = versions.filter(({ text }) => text !== work.text).reverse();
  if (typeof work.text === 'string') {
    const judged = versions.find(({ text }) => text === work.text);
    all.push(judged ?? { text: work.text, at: Number(work.at) || Date.now(), passed: 0 });
  }
  // Release 0.2.0 also stores its untouched starter, which must not displace the reader's program.
  const isEdited = worked > 0 || Number(work.at) > 0 || versions.length > 0;
  return all.map((version) => {
    const isDraft = isEdited && version.text === work.text;
    return { ...version, id: contentId(version.text), isDraft, worked };
  });
}
