// @vitest-environment happy-dom
// A run that plays for a long time keeps a flat number of nodes in the DOM.

import { html, render } from 'lit-html';
import { beforeAll, expect, test } from 'vitest';
import { repeat } from '../../../diagrams/repeat.ts';
import { drawnPage, loadPage } from '../../drawn-page.ts';
import { picker } from '../../sample.ts';

beforeAll(loadPage);

const nodeCount = (node: Node): number =>
  Array.from(node.childNodes).reduce((sum, child) => sum + nodeCount(child), 1);

test('a keyed list has the nodes of a new one, whatever it held before', () => {
  const list = (keys: number[]) => html`<ul>${repeat(keys, Number, (key) => html`<li>${key}</li>`)}</ul>`;
  const pick = picker(1);
  const used = document.createElement('div');
  for (let round = 0; round < 50; round++) {
    const keys = [...new Set(Array.from({ length: pick([0, 3, 8]) }, () => pick([1, 2, 3, 4, 5, 6, 7, 8])))];
    const fresh = document.createElement('div');
    render(list(keys), used);
    render(list(keys), fresh);
    expect([used.textContent, nodeCount(used)]).toEqual([keys.join(''), nodeCount(fresh)]);
  }
});

test.each(['drawer=space-time', 'drawer=events/show=cluster+logs+roles+timeline'])(
  'under load, the page with %s has as many nodes each time that it returns to a moment',
  async (fields) => {
    const page = await drawnPage(
      `#raft+1/0ms+timeout+S1/200ms+load+C1+put+every+10ms/view=stage/${fields}/at=600ms`,
    );
    const counts: number[] = [];
    for (const atUs of [400_000, 600_000, 400_000, 600_000]) {
      page.dispatch({ type: 'scrubbed', atUs });
      await page.settle();
      counts.push(nodeCount(page.root));
    }
    expect(counts[3]).toBe(counts[1]);
  },
);
