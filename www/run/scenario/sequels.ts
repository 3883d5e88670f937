// The built-in scenarios that go on in another one.

export const SEQUELS: Readonly<Record<string, readonly [name: string, label: string]>> = {
  'figure-8-overwritten': ['figure-8-committed', 'Now part (e)'],
  'figure-8': ['figure-8-e', 'Now part (e)'],
};
