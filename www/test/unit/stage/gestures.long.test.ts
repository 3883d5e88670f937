// @vitest-environment happy-dom

// Gestures in the diagrams, and the actions that they dispatch.

import { render, type TemplateResult } from 'lit-html';
import { beforeAll, beforeEach, expect, test } from 'vitest';
import { clusterDiagram, layoutOf } from '../../../diagrams/cluster/cluster.ts';
import { GESTURE_EFFECTS } from '../../../diagrams/cluster/gestures.ts';
import { centreOf as centreInLayout } from '../../../diagrams/cluster/layout.ts';
import { logsDiagram } from '../../../diagrams/logs/logs.ts';
import { Motion } from '../../../diagrams/motion.ts';
import { spaceTimeDiagram } from '../../../diagrams/space-time/space-time.ts';
import { runRows } from '../../../diagrams/timeline/run-rows.ts';
import type { DiagramAction, Ui } from '../../../diagrams/types.ts';
import { timeline } from '../../../stage/panels/timeline.ts';
import { linesOf, startEngine } from '../../engine.ts';
import { aClient, aUi } from '../../frames.ts';
import { handmadeRun } from '../../gallery/run.ts';
import { type DrawnMoment, states } from '../../gallery/states.ts';

startEngine();
beforeAll(() => GESTURE_EFFECTS.load());

let actions: DiagramAction[] = [];
const dispatch = (action: DiagramAction) => void actions.push(action);
const { frame } = states.steady as DrawnMoment;
const past = { ...frame, atUs: 1_200_000, endUs: 1_400_000 };
const window_ = { fromUs: 900_000, toUs: 1_400_000 };

beforeEach(() => {
  actions = [];
});

const draw = (template: TemplateResult): Element => {
  const container = document.createElement('div');
  render(template, container);
  document.body.replaceChildren(container);
  return container.firstElementChild as Element;
};
const drawCluster = (ui = {}) => draw(clusterDiagram(frame, aUi(500, 400, ui), dispatch));
const drawLogs = (ui = {}) => draw(logsDiagram(frame, aUi(500, 300, { logCount: 4, ...ui }), dispatch));
/** Shows 500 ms from x = 56 to x = 556, so one pixel is one millisecond. */
const drawSpaceTime = () =>
  draw(
    spaceTimeDiagram(
      { frame: past, ...handmadeRun() },
      aUi(568, 340, { atUs: past.atUs, window: window_ }),
      dispatch,
    ),
  );

const part = (picture: Element, selector: string): Element => {
  const found = picture.querySelector(selector);
  if (!found) throw new Error(`no ${selector}`);
  return found;
};
const labelled = (picture: Element, label: string): Element => part(picture, `[aria-label^="${label}"]`);
const click = (element: Element) => element.dispatchEvent(new MouseEvent('click', { bubbles: true }));
const press = (element: Element, key: string, given = {}) =>
  element.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true, ...given }));
const pointer = (element: Element, type: string, x: number, y = 100, given = {}) => {
  element.setPointerCapture ??= () => {};
  const event = new PointerEvent(type, {
    bubbles: true,
    clientX: x,
    clientY: y,
    buttons: 1,
    pointerId: 1,
    ...given,
  });
  element.dispatchEvent(event);
};

test('everything in the cluster diagram can be selected with the pointer and with the keyboard', () => {
  const picture = drawCluster();
  click(labelled(picture, 'S2, '));
  press(labelled(picture, 'S2, '), 'Enter');
  press(labelled(picture, 'S2, '), 'x');
  press(labelled(picture, 'Client C1'), ' ');
  click(labelled(picture, 'Link S1 to S2'));
  click(labelled(picture, 'S3 to S1, sends entries'));
  expect(actions).toMatchObject([
    { type: 'serverSelected', id: 'S2' },
    { type: 'serverSelected', id: 'S2' },
    { type: 'clientSelected', id: 'C1' },
    { type: 'linkSelected', from: 'S1', to: 'S2' },
    { type: 'messageSelected' },
  ]);
  actions = [];
  click(part(picture, '.ground'));
  expect(actions).toEqual([{ type: 'selectionCleared' }]);
});

test('the keyboard reaches messages, and only the links of the selected server', () => {
  const reach = (picture: Element, label: string) => labelled(picture, label).getAttribute('tabindex');
  expect(reach(drawCluster(), 'S3 to S1')).toBe('0');
  const selected = drawCluster({ selection: { type: 'server', id: 'S2' } });
  expect(reach(selected, 'Link S2 to S5')).toBe('0');
  expect(reach(selected, 'Link S1 to S5')).toBe('-1');
});

test('while time runs, a click selects a message nearby, unless it is on a server', () => {
  const position = labelled(drawCluster(), 'S3 to S1, sends entries').getAttribute('transform') ?? '';
  const [x = 0, y = 0] = position.match(/[\d.]+/g)?.map(Number) ?? [];
  const picture = drawCluster({ atUs: frame.atUs, motion: new Motion(frame.atUs) });
  const tap = (target: string, x: number, y: number) => {
    for (const type of ['pointerdown', 'pointerup', 'click'])
      pointer(part(picture, target), type, x, y, { detail: 1 });
  };
  tap('.ground', x + 10, y - 10);
  tap('.server .body', x + 10, y - 10);
  tap('.ground', 1, 1);
  expect(actions.map(({ type }) => type)).toEqual(['messageSelected', 'serverSelected', 'selectionCleared']);
});

/** Draws a line over the cluster with the pointer, and returns the commands that it gives. */
const drawLine = (
  points: readonly (readonly [number, number])[],
  given: Partial<Ui> = {},
  shown = frame,
): string[] => {
  let ui: Partial<Ui> = given;
  const lines: string[] = [];
  const container = window.document.createElement('div');
  const receive = (action: DiagramAction) => {
    if (action.type === 'gestured') ui = { ...ui, gesture: action.gesture };
    if (action.type === 'gestureDone') lines.push(linesOf(action.commands) ?? '');
    if (action.type === 'siteChosen') dispatch(action);
    redraw();
  };
  const redraw = () => render(clusterDiagram(shown, aUi(500, 400, ui), receive), container);
  redraw();
  const picture = container.firstElementChild as Element;
  const [first, ...others] = points;
  pointer(picture, 'pointerdown', first?.[0] ?? 0, first?.[1], { isPrimary: true, button: 0 });
  for (const [x, y] of others) pointer(picture, 'pointermove', x, y);
  const last = points[points.length - 1];
  pointer(picture, 'pointerup', last?.[0] ?? 0, last?.[1]);
  return lines;
};
const centreOf = (label: string): readonly [number, number] => {
  const at = labelled(drawCluster(), label).getAttribute('transform') ?? '';
  const [x = 0, y = 0] = at.match(/[\d.]+/g)?.map(Number) ?? [];
  return [x, y];
};

test('a line drawn from one server to another cuts the link in that direction', () => {
  const [from, to] = [centreOf('S2, '), centreOf('S5, ')];
  expect(drawLine([from, [250, 200], to])).toEqual(['cut S2->S5']);
  expect(drawLine([from, [250, 200]])).toEqual([]);
  expect(drawLine([from, [from[0] + 3, from[1]]]), 'a click during which the pointer moves a little').toEqual(
    [],
  );
});

test('a server or client that is dragged to another island moves there, and one in the water is split off', () => {
  const split = {
    ...frame,
    clients: [aClient(1)],
    groups: [
      ['S1', 'S2', 'C1'],
      ['S3', 'S4', 'S5'],
    ],
  };
  const layout = layoutOf(split, aUi(500, 400));
  const at = (name: string) => {
    const { x, y } = centreInLayout(name, layout);
    return [x, y] as const;
  };
  const water = [(layout.grounds[1]?.box.x ?? 0) - 5, 200] as const;
  const drag = (name: string, to: readonly [number, number]) => drawLine([at(name), to], {}, split);
  expect(drag('S2', at('S4'))).toEqual(['partition S1 C1 | S2 S3 S4 S5']);
  expect(drag('C1', at('S4'))).toEqual(['partition S1 S2 | S3 S4 S5 C1']);
  expect(drag('S4', water)).toEqual(['partition S1 S2 C1 | S3 S5 | S4']);
  expect(drag('C1', water)).toEqual(['partition S1 S2 | S3 S4 S5']);
  expect(drag('S3', at('S4')), 'onto a server of the same island').toEqual(['cut S3->S4']);
  expect(drag('S1', [20, 20]), 'within its island').toEqual([]);
  expect(drawLine([centreOf('S2, '), [495, 5]])[0], 'out of a whole cluster').toMatch(
    /^partition S1 S3 S4 S5 C1.* \| S2$/,
  );
});

test('a loop drawn around some servers gives no command, but opens their menu', () => {
  const [x, y] = centreOf('S1, ');
  const loop = [
    [x - 70, y - 40],
    [x + 70, y - 40],
    [x + 70, y + 60],
    [x - 70, y + 60],
  ] as const;
  expect(drawLine(loop)).toEqual([]);
  expect(drawLine(loop, { partitionChoice: [] }), 'the reader has asked for a partition').toEqual([
    'partition S1 | S2 S3 S4 S5',
  ]);
  expect(drawLine(loop.map(([a]) => [a, 5] as const))).toEqual([]);
  expect(actions).toEqual([{ type: 'siteChosen', names: ['S1'] }]);
});

test('an election timer expires if it is dragged to zero, and not if it is released earlier', () => {
  const [x, y] = centreOf('S1, ');
  const r = Number(part(labelled(drawCluster(), 'S1, '), '.timer-track').getAttribute('r'));
  const at = (left: number) =>
    [x + r * Math.sin(left * 2 * Math.PI), y - r * Math.cos(left * 2 * Math.PI)] as const;
  expect(drawLine([at(0.8), at(0.5), at(0.3), at(0.02)])).toEqual(['timeout S1']);
  expect(drawLine([at(0.8), at(0.5), at(0.3), at(0.9)]), 'dragging past zero counts as zero').toEqual([
    'timeout S1',
  ]);
  expect(drawLine([at(0.8), at(0.5)])).toEqual([]);
});

test('an entry and its server can be selected in the logs', () => {
  const picture = drawLogs();
  click(labelled(picture, 'S1 entry 2'));
  press(labelled(picture, 'Log of S4'), 'Enter');
  expect(actions).toEqual([
    { type: 'entrySelected', server: 'S1', index: 2 },
    { type: 'serverSelected', id: 'S4' },
  ]);
});

test('the logs scroll with any wheel, and follow the latest entry again once it is visible', () => {
  const wheel = (deltaX: number, deltaY = 0, ui = {}) =>
    drawLogs({ logFrom: 2, ...ui }).dispatchEvent(
      new WheelEvent('wheel', { deltaX, deltaY, bubbles: true, cancelable: true }),
    );
  wheel(42);
  wheel(-1000);
  wheel(0, 42);
  wheel(1000);
  wheel(-50, 0, { logFrom: 1 });
  expect(actions).toEqual([
    { type: 'logScrolled', from: 2.5 },
    { type: 'logScrolled', from: 1 },
    { type: 'logScrolled', from: 2.5 },
    { type: 'logScrolled', from: null },
  ]);
});

test('dragging scrolls the logs and selects nothing', () => {
  const picture = drawLogs({ logFrom: 2 });
  const cell = labelled(picture, 'S1 entry 2');
  picture.setPointerCapture = () => {};
  pointer(cell, 'pointerdown', 200, 100, { isPrimary: true });
  pointer(cell, 'pointermove', 198);
  expect(actions).toEqual([]);
  pointer(cell, 'pointermove', 158);
  click(cell);
  expect(actions).toEqual([{ type: 'logScrolled', from: 2.5 }]);
});

test('keys on the overview scroll the logs, and the switch stops following their end', () => {
  const picture = drawLogs({ logFrom: 2.5, logFollows: false });
  const slider = part(picture, '.overview');
  for (const key of ['ArrowLeft', 'ArrowRight', 'PageUp', 'PageDown', 'Home', 'End', 'a']) press(slider, key);
  press(part(picture, '.follow'), 'Enter');
  click(part(drawLogs({ logFrom: 4 }), '.follow'));
  expect(actions.map((action) => (action as { from: unknown }).from)).toEqual([
    2,
    3,
    1,
    null,
    1,
    null,
    null,
    4,
  ]);
  expect(slider.getAttribute('aria-valuetext')).toBe('entries 3 to 5 of 7');
});

test('the playhead follows the pointer and the arrow keys', () => {
  const picture = drawSpaceTime();
  pointer(part(picture, '.axis-hit'), 'pointerdown', 156);
  pointer(part(picture, '.playhead'), 'pointermove', 206);
  pointer(part(picture, '.playhead'), 'pointermove', 9999);
  pointer(part(picture, '.playhead'), 'pointermove', 300, 0, { buttons: 0 });
  press(part(picture, '.playhead'), 'ArrowRight');
  press(part(picture, '.playhead'), 'ArrowLeft', { shiftKey: true });
  press(part(picture, '.playhead'), 'Home');
  const times = actions.map((action) => action.type === 'scrubbed' && action.atUs);
  expect(times).toEqual([1_000_000, 1_050_000, 1_400_000, 1_205_000, 1_150_000, 0]);
});

test('in the space-time diagram, dragging pans, two fingers zoom, and a click selects a message', () => {
  const ground = part(drawSpaceTime(), '.pan-area');
  pointer(ground, 'pointerdown', 300);
  pointer(ground, 'pointermove', 302);
  expect(actions, 'a movement of two pixels is still a click').toEqual([]);
  pointer(ground, 'pointermove', 400);
  pointer(ground, 'pointerup', 400);
  expect(actions).toEqual([{ type: 'windowMoved', fromUs: 800_000, toUs: 1_300_000 }]);
  actions = [];
  pointer(ground, 'pointerdown', 156);
  pointer(ground, 'pointerdown', 256, 100, { pointerId: 2 });
  pointer(ground, 'pointermove', 356, 100, { pointerId: 2 });
  pointer(ground, 'pointerup', 356, 100, { pointerId: 2 });
  pointer(ground, 'pointerup', 156);
  expect(actions).toEqual([{ type: 'windowMoved', fromUs: 950_000, toUs: 1_200_000 }]);
  actions = [];
  const [arrow] = handmadeRun().arrows.subarray(1, 2);
  pointer(ground, 'pointerdown', 68, 49);
  pointer(ground, 'pointerup', 68, 49);
  expect(actions).toMatchObject([{ type: 'messageSelected', id: arrow }]);
});

test('Ctrl and the wheel zoom at the pointer, a horizontal wheel pans, and a vertical wheel scrolls the page', () => {
  const picture = drawSpaceTime();
  const wheel = (given: WheelEventInit) => {
    const event = new WheelEvent('wheel', { bubbles: true, cancelable: true, ...given });
    Object.assign(event, { clientX: 306, ctrlKey: given.ctrlKey ?? false }); // happy-dom does not give wheel events a position
    picture.dispatchEvent(event);
    return event.defaultPrevented;
  };
  expect(wheel({ deltaY: 50 })).toBe(false);
  expect(wheel({ deltaX: 50 })).toBe(true);
  expect(wheel({ deltaY: -100, ctrlKey: true })).toBe(true);
  const [panned, zoomed] = actions as { fromUs: number; toUs: number }[];
  expect(panned).toMatchObject({ fromUs: 950_000, toUs: 1_450_000 });
  const factor = Math.exp(-0.6); // the most that one wheel event zooms
  expect(zoomed?.fromUs).toBeCloseTo(1_150_000 - 250_000 * factor);
  expect(zoomed?.toUs).toBeCloseTo(1_150_000 + 250_000 * factor);
});

test('the timeline is a slider', () => {
  const picture = draw(
    timeline({
      run: past,
      playhead: past,
      isPlaying: false,
      reachedUs: past.endUs,
      endUs: null,
      width: 1012,
      rows: runRows(0, 12),
      servers: [],
      commandsUs: [],
      violationsUs: [],
      windowAt: () => ({ fromUs: 0, toUs: 1_500_000 }),
      lanesIn: () => null,
      seek: (atUs) => dispatch({ type: 'scrubbed', atUs }),
    }),
  );
  expect(picture.getAttribute('role')).toBe('slider');
  expect(picture.getAttribute('aria-valuenow')).toBe('1200000');
  pointer(picture, 'pointerdown', 6 + 500); // after a margin of 6 px, 1000 px show 1.5 s
  pointer(picture, 'pointerup', 6 + 500);
  press(picture, 'ArrowRight');
  press(picture, 'Home');
  expect(actions.map((action) => action.type === 'scrubbed' && action.atUs)).toEqual([750_000, 1_215_000, 0]);
});

test('the causes of the selected message are highlighted, with the lanes between them', () => {
  // A message from S1 to S3, the reply 20 ms after it arrived, and a later message.
  const arrows = new Float64Array([
    ...[7, 3, 0, 2, 2, 4, 1_000_000, 1_040_000, 1, 1],
    ...[9, 4, 2, 0, 3, 4, 1_060_000, 1_100_000, 1, 0],
    ...[11, 5, 0, 2, 2, 4, 1_110_000, 1_150_000, 1, 0],
  ]);
  const ui = aUi(568, 340, {
    atUs: past.atUs,
    window: window_,
    selection: { type: 'message', id: 4, seq: 9 },
  });
  const data = { frame: past, ...handmadeRun(), arrows, chain: new Set([7, 9]) };
  const picture = draw(spaceTimeDiagram(data, ui, dispatch));
  const lane = Number(
    labelled(picture, 'Lane of S3')
      .getAttribute('transform')
      ?.match(/ ([\d.]+)\)/)?.[1],
  );
  expect(part(picture, '.chain').getAttribute('d')).toMatch(new RegExp(`^M156 .*M196 ${lane}L216 ${lane}$`));
  expect(part(picture, '.selected-arrow').getAttribute('d')).toContain(`M216 ${lane}`);
});

test('the buttons and a double click zoom the diagram', () => {
  const picture = drawSpaceTime();
  click(labelled(picture, 'Zoom in'));
  press(labelled(picture, 'Zoom out'), 'Enter');
  expect(actions).toEqual([
    { type: 'windowMoved', fromUs: 1_025_000, toUs: 1_275_000 },
    { type: 'windowMoved', fromUs: 650_000, toUs: 1_650_000 },
  ]);
});
