// Figures with random notes, in English and Chinese.

import { type Pick, picker } from './sample.ts';

const WORDS = {
  en: 'the leader waits for a majority commitIndex is behind no data yet WARNING <b>&amp; InstallSnapshot'.split(
    ' ',
  ),
  zh: '领导者 等待 多数派 确认， 尚未提交 快照 即将超时 日志 Leader 没有数据'.split(' '),
};

function randomText(pick: Pick, lang: keyof typeof WORDS): string {
  const length = pick([4, 10, 16, 24, 36, 60]);
  const words = Array.from({ length }, () => pick(WORDS[lang]));
  return words
    .join(lang === 'en' ? ' ' : '')
    .slice(0, length)
    .trim();
}

function randomTarget(pick: Pick, servers: readonly string[]): string {
  const server = pick(servers);
  const other = pick(servers.filter((id) => id !== server));
  const first = pick([1, 2, 3]);
  const entries = pick([`${first}`, `${first}..${first + 1}`]);
  return pick([
    server,
    other,
    'C1',
    `${server}->${other}`,
    `C1->${server}`,
    `${server}:${entries}`,
    `${other}:${entries}`,
    `entry ${entries}`,
    '',
  ]);
}

/** The notes appear during a write, and again during an election after a fault. */
export const NOTED_MS = [315, 425];

export function randomNotes(seed: number, show: string): string {
  const pick = picker(seed);
  const lang = seed % 2 === 0 ? 'en' : 'zh';
  const servers = Array.from({ length: pick([3, 4, 5, 5, 7]) }, (_, i) => `S${i + 1}`);
  const notes = NOTED_MS.flatMap((ms) => [
    `@${ms}ms say "At ${ms} ms."`,
    ...Array.from(
      { length: pick([3, 6, 6]) },
      () => `@${ms}ms note ${randomTarget(pick, servers)} "${randomText(pick, lang)}"`,
    ),
  ]);
  return `raft 1
#| show: ${show}
#| lang: ${lang}
#| narration: none
#| clip: 290ms..440ms
servers ${servers.length}
set latency 10ms
region north S1 S2 C1
region south ${servers.slice(2).join(' ')}
@0ms timeout S1
@100ms C1 put x=1 via S1
@200ms C1 put y=2
@300ms C1 put z=3
@400ms ${pick(['crash S1', `partition S1 C1 | ${servers.slice(1).join(' ')}`, 'cut S1->S2'])}
@410ms timeout S2
${notes.join('\n')}
@440ms end`;
}
