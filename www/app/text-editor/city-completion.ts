// Offers the names of the cities that the map knows, and the latencies between them.

import type { CompletionContext, CompletionResult } from '@codemirror/autocomplete';

export async function cityCompletions({ state, pos }: CompletionContext): Promise<CompletionResult | null> {
  const line = state.doc.lineAt(pos);
  const text = state.doc.toString();
  const [, name] = /^region ([a-z-]+)$/.exec(line.text.slice(0, pos - line.from)) ?? [];
  if (name) {
    const { CITIES } = await import('../../diagrams/regions/cities.ts');
    const description = 'With the layer “map”, a region with this name stands at its place on the map.';
    const cities = CITIES.filter((city) => city.name.startsWith(name) && city.name !== name);
    return {
      from: pos - name.length,
      options: cities.map((city) => ({
        label: city.name,
        apply: `${city.name} `,
        detail: 'a city',
        description,
      })),
    };
  }
  if (
    line.text.length < 'set l'.length ||
    !'set latency '.startsWith(line.text) ||
    !/^\s*region /m.test(text)
  )
    return null;
  const { missingLatencies } = await import('./city-lines.ts');
  const lines = missingLatencies(text);
  const option = {
    label: 'set latency between the cities',
    apply: lines.join('\n'),
    boost: 99,
    detail: lines.length === 1 ? '1 line' : `${lines.length} lines`,
    description: 'Half of the median round trips that Microsoft has published for Azure (July 2026).',
  };
  return lines.length > 0 ? { from: line.from, to: line.to, options: [option] } : null;
}
