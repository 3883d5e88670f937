// The same scenario with other settings from the start.

/**
 * Replaces or adds settings in the header. `text` is a scenario in canonical form. `settings` are on one line: `set pre-vote on; on one-vote`.
 * What the author expected was expected without them, so this removes it.
 */
export function withSettings(text: string, settings: string): string {
  const lines = settings.split('; ');
  const names = lines.map((line) => line.replace(/^(set \S+|on \S+).*/, '$1').replace(/^on /, 'off '));
  const isReplaced = (line: string) =>
    names.some((name) => `${line.replace(/^@\S+ +(?=off )/, '')} `.startsWith(`${name} `));
  const others = text.split('\n').filter((line) => !isReplaced(line) && !line.startsWith('expect '));
  const script = others.findIndex((line) => line.startsWith('@') || line === '');
  others.splice(script < 0 ? others.length : script, 0, ...lines.filter((line) => line.startsWith('set ')));
  return others.join('\n');
}
