// The custom elements manifest of the npm package. Editors read it to complete attributes in HTML. It repeats what the types say.

const ATTRIBUTE = /(?:\/\*\* (?<description>.*) \*\/\n\s*)?(?<name>\w+)\?: (?<type>.*);/g;

/** `types` is the text of `raft-playground.d.ts`. */
export function elementsManifest(types: string): object {
  const block = /interface RaftPlaygroundAttributes \{(?<members>[\s\S]*?)\n\}/.exec(types)?.groups?.members;
  if (block === undefined) throw new Error('The types of the element have no attributes.');
  const attributes = [...block.matchAll(ATTRIBUTE)].map(({ groups: { name, type, description } = {} }) => ({
    name,
    type: { text: type },
    ...(description && { description }),
  }));
  return {
    schemaVersion: '2.1.0',
    modules: [
      {
        kind: 'javascript-module',
        path: 'raft-playground.js',
        declarations: [
          {
            kind: 'class',
            customElement: true,
            name: 'RaftPlayground',
            tagName: 'raft-playground',
            description: 'A simulated Raft cluster.',
            attributes,
            events: ['raft-change', 'raft-event', 'raft-violation'].map((name) => ({
              name,
              type: { text: 'CustomEvent' },
            })),
            cssParts: [{ name: 'caption', description: 'The line below the playground.' }],
          },
        ],
        exports: [
          {
            kind: 'custom-element-definition',
            name: 'raft-playground',
            declaration: { name: 'RaftPlayground', module: 'raft-playground.js' },
          },
        ],
      },
    ],
  };
}
