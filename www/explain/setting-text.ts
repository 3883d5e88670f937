// Respells the words of a `set` command for readers who do not know the scenario language.

/** Names that have a hyphen in ordinary English too. */
const HYPHENATED = ['pre-vote', 'no-op'];

/** `election-timeout 150ms..152ms` becomes “election timeout 150–152 ms”. */
export function settingText(words: string): string {
  return words
    .replace(/^\S+/, (name) => (HYPHENATED.includes(name) ? name : name.replaceAll('-', ' ')))
    .replace(/(\d)(us|ms|s)\.\.(?=[\d.]+\2\b)/g, '$1..') // both ends of a range share their unit
    .replaceAll('..', '–')
    .replace(/(\d)us\b/g, '$1 µs')
    .replace(/(\d)(ms\b|s\b|%)/g, '$1 $2')
    .replaceAll('->', ' → ');
}
