// Turns CSS selectors into regular expressions for the path of an element, such as `/text.name./g.server.leader./svg.cluster.`. They know what
// the sheets of the diagrams use. No other pseudo-class matches, because a file has no pointer and no focus.

const PART =
  /:(is|not)\(([^)]*)\)|\.([\w-]+)|\[class\*="?([^"\]]*)"?\]|(:root)|(::?[\w-]+|\[[^\]]*\])|([\w-]+)|\*|(.)/g;

export function patternOf(selector: string): RegExp {
  if (selector.includes(':has(')) return /(?!)/; // only the page's layout uses it
  const compounds = selector
    .trim()
    .replace(/,\s+/g, ',')
    .replace(/\s*>\s*/g, ' >')
    .split(/\s+/);
  const steps = compounds.map((one) =>
    one.startsWith('>') ? `/${conditions(one.slice(1))}[^/]*` : `/${conditions(one)}[^/]*(?:/[^/]*)*`,
  );
  return new RegExp(`^${steps.reverse().join('')}$`);
}

/** What follows in the path up to the next slash must be an element for which all parts of the selector hold. */
const conditions = (compound: string): string =>
  compound.replace(PART, (_, choice, list, className, substring, root, other, type, unknown) => {
    if (unknown) throw new Error(`Unknown selector: ${compound}`);
    if (choice) return `(?${choice === 'is' ? '=' : '!'}${list.split(',').map(conditions).join('|')})`;
    if (className) return `(?=[^/]*\\.${className}\\.)`;
    if (substring) return `(?=[^/]*${substring})`;
    if (root) return '(?=[^/]*$)';
    return other ? '(?!)' : type ? `(?=${type}\\.)` : '';
  });

/** Of two selectors that match, the one with the higher number wins. */
export function specificityOf(selector: string): number {
  const plain = selector.replace(/:(?:is|not)\(([^)]*)\)/g, (_, list: string) =>
    list.split(/,\s*/).reduce((a, b) => (specificityOf(b) > specificityOf(a) ? b : a)),
  );
  return 1000 * (plain.match(/[.:[]/g)?.length ?? 0) + (plain.match(/(?:^|[\s>])[a-z]/g)?.length ?? 0);
}
