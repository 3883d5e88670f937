// What *Ask the logs* calls the servers of a text.

const LONGEST_NAME = 16;
/** The `(leader)` of `Ann (leader)`, and the end of `leader for term 8` or `Ann.log`. */
const REMARK = /(?<=.) ?\(.*\)|( for)? term \d+|(?<=.)[. ]log$/gi;
/** `S0`, also in `begin S0 log`, or `Server 0`, or `0`. */
const NUMBERED = /\bS(\d+)\b|^(?:server|log)?[ #]*(\d+)$/i;

/** A name that fits into a URL and beside a log. */
function tidy(written: string): string {
  const name = written.replace(REMARK, '');
  const number = NUMBERED.exec(name);
  const words = number ? `S${number[1] ?? number[2]}` : name.replace(/[^\p{L}\p{M}\d_-]+/gu, ' ').trim();
  return [...words]
    .slice(0, LONGEST_NAME)
    .join('')
    .replace(/[ _-]+$/, '');
}

/** Empty for S1, S2 and so on. A row without a name of its own gets a number. */
export function namesOf(written: readonly string[]): string[] {
  const tidied = written.map(tidy);
  const names = withNumbers(
    tidied.map((name) => (tidied.indexOf(name) === tidied.lastIndexOf(name) ? name : '')),
  );
  return names.every((name, at) => name === `S${at + 1}`) ? [] : names;
}

/** Replaces each empty name: with the number after that of the row above, or else with that of its own row, or the next one that is free. */
export function withNumbers(names: readonly string[]): string[] {
  const all = [...names];
  for (const [at, name] of names.entries()) {
    if (name !== '') continue;
    let number = Number(/^S(\d+)$/.exec(all[at - 1] ?? '')?.[1] ?? at) + 1;
    while (all.includes(`S${number}`)) number++;
    all[at] = `S${number}`;
  }
  return all;
}
