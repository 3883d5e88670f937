// @ts-check
// The manual's table of contents. A page's URL follows from its file's name, so a new title or group breaks no link.

export const CONTRIBUTORS = 'For contributors';

/**
 * The groups of the sidebar, with the source and the title of each page.
 *
 * @type {Record<string, Record<string, string>>}
 */
export const CONTENTS = {
  'Learn and teach': {
    'docs/README.md': 'Start here',
    'docs/PLAYGROUND.md': 'Use the playground',
    'docs/PUZZLES.md': 'Write a puzzle',
    'docs/GLOSSARY.md': 'Glossary',
    'docs/TROUBLESHOOTING.md': 'Troubleshooting',
  },
  'Make figures': {
    'docs/EMBEDDING.md': 'Make and embed figures',
    'docs/STEPS.md': 'Steps',
    'docs/CHEATSHEET.md': 'Scenario cheat sheet',
    'docs/PICTURES.md': 'Export images and data',
    'docs/ELEMENT.md': 'The element and hosting',
  },
  'Build and test a Raft': {
    'docs/OWN.md': 'Write your own Raft',
    'docs/TRACES.md': 'Check your Raft’s traces',
    'docs/LIBRARIES.md': 'Test a Raft library',
    'README.md': 'Overview and installation',
    'docs/CLI.md': 'Use the command line',
  },
  Reference: {
    'docs/STAGE.md': 'Stage reference',
    'docs/SCENARIO.md': 'Scenario language',
    'docs/reference/settings.md': 'Settings',
    'docs/reference/fields.md': 'Fields, pictures and layers',
    'docs/reference/results.md': 'Labels of results',
    'docs/SCENE.md': 'Attributes and URL options',
    'docs/reference/links.md': 'Link format',
    'docs/reference/flags.md': 'Commands and flags',
    'docs/reference/json.md': 'JSON output',
    'docs/reference/programs.md': 'The protocol of programs',
    'docs/reference/adapters.md': 'The protocol of adapters',
    'docs/reference/presets.md': 'System presets',
    'docs/reference/rules.md': 'Protocol rules',
    'docs/reference/keys.md': 'Keyboard shortcuts',
    'docs/VERIFICATION.md': 'How it is verified',
    'docs/BENCHMARKS.md': 'Benchmarks',
    'CHANGELOG.md': 'Changelog',
  },
  [CONTRIBUTORS]: {
    'CONTRIBUTING.md': 'Contributing',
    'docs/ARCHITECTURE.md': 'Architecture',
    'docs/decisions': 'Design decisions',
    'www/base/browser/STORAGE.md': 'Stored data',
    'topics/README.md': 'Topics',
    'questions/README.md': 'Write an answer',
    'lessons/README.md': 'Write a lesson',
    'bench/README.md': 'Compare with other Rafts',
    'docs/RELEASING.md': 'Publish a release',
  },
};
