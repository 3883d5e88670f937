// The sign that each claim has in the picture. This reads only the drawing, so it knows no more than a reader who looks at it.

import { type Claim, type Statement, subjectsOf } from '../../run/explain/claims.ts';

const all = (within: Element | undefined, selector: string) => [
  ...(within?.querySelectorAll(selector) ?? []),
];
const has = (element: Element | undefined, name: string) => element?.classList.contains(name) === true;
const words = (element: Element | undefined) =>
  all(element, 'text')
    .map(({ textContent }) => textContent?.trim())
    .join(' | ');
const label = (element: Element) => element.getAttribute('aria-label') ?? '';

const named = (page: Element, selector: string, name: string) =>
  all(page, selector).find((one) => one.querySelector('.name')?.textContent === name);
export const figure = (page: Element, name: string) =>
  named(page, '.cluster .server, .cluster .client', name);
export const log = (page: Element, name: string) => named(page, '.log-row', name);
export const entryAt = (page: Element, name: string, index: number) =>
  all(log(page, name), '.entry').find((one) => Number(/entry (\d+)/i.exec(label(one))?.[1]) === index);

/** Whether the picture shows a claim for one of its names. */
function shows(page: Element, claim: Claim, name: string): boolean {
  const one = figure(page, name);
  switch (claim.type) {
    case 'mentions':
      return one !== undefined;
    case 'process':
      return claim.is === 'up'
        ? one !== undefined && !has(one, 'crashed')
        : has(one, claim.is === 'down' ? 'crashed' : 'paused');
    case 'role':
      return has(one, claim.is) || (claim.is === 'leader' && all(log(page, name), '.crown').length === 1);
    case 'term':
      return all(one, '.in-term, .term-number').some(
        ({ textContent }) => textContent?.replace(/\D/g, '') === `${claim.term}`,
      );
    case 'votedFor':
      return words(one).includes(`voted for ${claim.candidate}`);
    case 'votes':
      return all(one, '.vote.given').length === claim.count;
    case 'entry': {
      const entry = entryAt(page, name, claim.index);
      const [snapshot] = all(log(page, name), '.snapshot title');
      const compacted = Number(/up to (\d+)/.exec(snapshot?.textContent ?? '')?.[1]);
      if (claim.is === 'present' && claim.index <= compacted) return true;
      return (
        entry !== undefined &&
        (claim.is === 'present' || has(entry, 'committed') === (claim.is === 'committed'))
      );
    }
    case 'unsynced':
      return all(one, '.disk.cached').length === 1;
    case 'lacks':
      return log(page, name) !== undefined && entryAt(page, name, claim.index) === undefined;
    case 'removed':
      return claim.entries.every(({ index }) =>
        all(log(page, name), '.removed').some((gone) => label(gone).includes(`entry ${index}:`)),
      );
    case 'sameLogs': {
      const entries = (id = '') => all(log(page, id), '.entry').map(words).join();
      return entries(name) !== '' && entries(name) === entries(claim.names[0]);
    }
    case 'nextIndex':
      return all(log(page, name), '.next-index').length === 1;
    case 'value':
      return has(one, 'crashed') || all(one, '.value, .stored').length === 1;
    case 'lease':
      return !has(one, 'leader') || all(one, '.lease').length === 1;
    case 'client':
      return has(one, claim.is) || (claim.is === 'ok' && has(one, 'stale'));
    case 'sends':
      return all(page, '.message').some((message) => label(message).includes(`${name} to `));
    case 'apart':
      return (
        one !== undefined &&
        all(page, '.island').length > 1 &&
        all(page, '.island').some((side) => label(side).split(/[ :]/).includes(name))
      );
  }
}

/** A claim says S1, where the picture may have the author's name. */
export function namedClaims({ claims = [] }: Statement, names?: ReadonlyMap<string, string> | null): Claim[] {
  const shown = (id: string) => names?.get(id) ?? id;
  return claims.map((claim) => ({
    ...claim,
    names: claim.names.map(shown),
    ...(claim.type === 'votedFor' && { candidate: shown(claim.candidate) }),
  }));
}

/** The claims that have no sign in the picture. */
export const claimsWithoutSign = (page: Element, claims: readonly Claim[]): string[] =>
  claims.flatMap((claim) =>
    claim.type === 'apart' && claim.names.length === 0
      ? all(page, '.island, .cut-mark').map(() => 'the network is not whole')
      : claim.names
          .filter((name) => !shows(page, claim, name))
          .map((name) => `${name}: ${JSON.stringify(claim)}`),
  );

/** All that a sentence says and its picture does not show. */
export function mismatches(page: Element, { text, aside, claims = [] }: Statement): string[] {
  const sentence = `${text} ${aside ?? ''}`;
  const found = (pattern: RegExp) => Array.from(sentence.matchAll(pattern), ([whole, part]) => part ?? whole);
  const isLit = (element: Element | undefined) =>
    element !== undefined && element.closest('.unmarked') === null;
  const lit = all(page, '.entry, .removed, .client, .server, .message').filter(isLit).map(words).join(' | ');
  const terms = all(page, '.in-term, .term-number').map(({ textContent }) => textContent?.replace(/\D/g, ''));
  return [
    ...claimsWithoutSign(page, claims),
    ...[...subjectsOf(claims), ...found(/\b[SC]\d+/g)]
      .filter((name) => !isLit(figure(page, name)))
      .map((name) => `${name} is not in the spotlight`),
    ...claims.flatMap((claim) =>
      claim.type === 'entry'
        ? claim.names
            .filter((name) => !isLit(entryAt(page, name, claim.index)))
            .map((name) => `entry ${claim.index} of ${name} is not in the spotlight`)
        : [],
    ),
    // The claims could leave out what the words say.
    ...found(/(?<!will write )\b\w+=\w+/g)
      .filter((pair) => !lit.includes(pair))
      .map((pair) => `${pair} is not in the spotlight`),
    ...found(/(?:in|wins|leads|of) term (\d+)/g)
      .filter((term) => !terms.includes(term))
      .map((term) => `nobody is in term ${term}`),
  ];
}
