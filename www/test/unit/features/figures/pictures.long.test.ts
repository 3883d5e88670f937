// @vitest-environment happy-dom

// The legend of the logs, and a diagram as SVG text.

import { readFileSync } from 'node:fs';
import { render } from 'lit-html';
import { beforeAll, expect, test } from 'vitest';
import { logsDiagram } from '../../../../diagrams/logs/logs.ts';
import { svgLines } from '../../../../features/figures/export/svg.ts';
import { initSync, Session } from '../../../../pkg/raft_wasm.js';
import { INITIAL_STATE } from '../../../../stage/state/state.ts';
import { ViewModelBuilder } from '../../../../stage/state/view-model.ts';

beforeAll(() => {
  initSync({ module: readFileSync('www/pkg/raft_wasm_bg.wasm') });
});

const nothing = () => {};

test('the items in the legend of the logs keep their positions during a run', () => {
  const positions = new Map<string, Set<string | null>>();
  const session = Session.open(readFileSync('scenarios/power-failure.raft', 'utf8'));
  const size = { ...INITIAL_STATE.size, logs: { width: 958, height: 330 } };
  for (let ms = 0; ms < 1000; ms += 10) {
    session.playTo(ms * 1000, 1e6);
    const container = document.createElement('div');
    const { frame, ui } = new ViewModelBuilder(session).build({ ...INITIAL_STATE, size }, null);
    render(logsDiagram(frame, ui, nothing), container);
    for (const item of container.querySelectorAll('.log-legend > g')) {
      const label = item.textContent?.trim() ?? '';
      positions.set(label, (positions.get(label) ?? new Set()).add(item.getAttribute('transform')));
    }
  }
  expect([...positions.keys()]).toEqual(
    expect.arrayContaining(['committed', 'not on disk yet', 'nextIndex', 'probes']),
  );
  for (const [label, found] of positions) expect([...found], label).toHaveLength(1);
});

test('an exported picture contains its styles, and no elements for interaction', () => {
  const container = document.createElement('div');
  container.innerHTML =
    '<svg class="picture  cluster" width="9" role="group"><!--?--><path d=""/><rect class="hit" /><g tabindex="0" style="fill:red"> <text> a &lt; b </text> </g><path d="M0 0" class="dark"/></svg>';
  const styles = {
    classOf: ({ localName }: Element) => (localName === 'path' ? null : localName === 'g' ? '' : 'a'),
  };
  expect(svgLines(container.firstElementChild as Element, styles)).toEqual([
    '<svg class="a" width="9">',
    ' <g>',
    '  <text class="a">a &lt; b</text>',
    ' </g>',
    '</svg>',
  ]);
});
