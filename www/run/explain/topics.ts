// Whether a caption is about logs, clients or heartbeats, so that its figure draws them. The stage asks for the other topics.
//
// A result says that by its typed values. An author's words have no other form than their text, so this file alone guesses from them,
// and from the narrator's.
// Published figures rely on these words, and docs/EMBEDDING.md lists them.

import type { PhraseValue } from '../../base/translations/phrase.ts';
import { type Caption, isResult, valuesIn } from './caption.ts';

export type CaptionTopic =
  'logs' | 'indexes' | 'clients' | 'heartbeats' | 'timers' | 'leases' | 'disks' | 'nextIndex';

const TOPICS: Record<CaptionTopic, { types: PhraseValue['type'][]; words: RegExp }> = {
  logs: { types: ['log', 'entries', 'indexes'], words: /\b(no-?op|logs?|entry|entries)\b|日志|条目|空操作/i },
  indexes: { types: ['indexes'], words: /\b(entry|entries|index) \d|Index\b|条目 ?\d/i },
  clients: { types: ['client'], words: /\bC\d+\b|client|客户端/i },
  heartbeats: { types: ['heartbeats'], words: /heartbeat|心跳/i },
  timers: { types: [], words: /timer|time[sd]? ?out|random time|came in time|超时|计时器/i },
  leases: { types: [], words: /\blease|租约/i },
  disks: { types: [], words: /\bdisk|\bf?sync|磁盘|落盘/i },
  nextIndex: { types: [], words: /nextIndex/ },
};

export function isAbout(topic: CaptionTopic, caption: Caption): boolean {
  const { types, words } = TOPICS[topic];
  return isResult(caption)
    ? valuesIn(caption).some(({ type }) => types.includes(type))
    : words.test(caption.text);
}
