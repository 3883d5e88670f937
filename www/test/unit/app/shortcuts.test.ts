// @vitest-environment happy-dom

import { history, historyKeymap, undo } from '@codemirror/commands';
import { EditorView, keymap } from '@codemirror/view';
import { expect, test } from 'vitest';
import { belongsToFocus } from '../../../app/keys.ts';
import { KEYS, shortcut } from '../../../app/shortcuts.ts';
import { type AppAction, type AppState, INITIAL_APP_STATE } from '../../../app/state.ts';
import { redoKey } from '../../../app/text-editor/redo-key.ts';
import { shortcutKey } from '../../../base/browser/shortcut-key.ts';
import { fault } from '../../../run/scenario/commands.ts';
import { SHORTCUTS } from '../../../stage/panels/help.ts';
import { isPossible, mainActions, serverActions } from '../../../stage/panels/selection-actions.ts';
import { linesOf, startEngine } from '../../engine.ts';
import { aClient, aFrame, aServer } from '../../frames.ts';
import { withScene } from '../../unrendered-page.ts';

startEngine();

const idleFrame = aFrame([1, 2, 3, 4, 5].map((n) => aServer(n)));

test('the help lists every shortcut exactly once', () => {
  const keys = SHORTCUTS.flatMap(([, , ...keys]) => keys);
  const items = [serverActions(aServer(1), idleFrame), mainActions(idleFrame)].flatMap((all) =>
    Object.values(all),
  );
  const ofItems = items.flatMap((item) => ('key' in item ? item.key.toLowerCase() : []));
  expect(keys.sort()).toEqual([...new Set([...Object.keys(KEYS), ...ofItems])].sort());
});

test('Space plays, the arrow keys step, and ? opens the help', () => {
  expect(shortcut(' ', INITIAL_APP_STATE, idleFrame)).toEqual({ type: 'playToggled' });
  expect(shortcut('ArrowRight', INITIAL_APP_STATE, idleFrame)).toEqual({ type: 'steppedForward' });
  expect(shortcut('ArrowLeft', INITIAL_APP_STATE, idleFrame)).toEqual({ type: 'steppedBack' });
  expect(shortcut('?', INITIAL_APP_STATE, idleFrame)).toEqual({ type: 'overlayToggled', overlay: 'help' });
  expect(shortcut('y', { ...withScene({ view: 'logs' }), isEmbedded: true }, idleFrame)).toBeNull();
});

test('a digit selects the server with this number, if there is one', () => {
  expect(shortcut('3', INITIAL_APP_STATE, idleFrame)).toEqual({ type: 'serverSelected', id: 'S3' });
  expect(shortcut('9', INITIAL_APP_STATE, idleFrame)).toBeNull();
});

test('C crashes the selected server, or restarts it if it is down', () => {
  expect(shortcut('c', INITIAL_APP_STATE, idleFrame)).toEqual(mainActions(idleFrame).crash.does);
  const selected: AppState = withScene({ selection: { type: 'server', id: 'S2' } });
  expect(shortcut('c', selected, idleFrame)).toEqual({
    type: 'commandGiven',
    commands: [fault('crash', ['S2'])],
  });
  const down = { ...idleFrame, servers: idleFrame.servers.map((server) => ({ ...server, up: false })) };
  expect(shortcut('c', selected, down)).toEqual({
    type: 'commandGiven',
    commands: [fault('restart', ['S2'])],
  });
});

test('I splits off the selected server, A writes, and R reads from the selected server', () => {
  expect(shortcut('i', INITIAL_APP_STATE, idleFrame)).toEqual(mainActions(idleFrame).split.does);
  const frame = { ...idleFrame, clients: [aClient(1)] };
  const selected: AppState = withScene({ selection: { type: 'server', id: 'S2' } });
  const line = (key: string, state = selected) =>
    linesOf((shortcut(key, state, frame) as AppAction & { type: 'commandGiven' }).commands);
  expect(line('i')).toBe('partition S1 S3 S4 S5 C1 | S2');
  expect(line('a')).toBe('C1 put x=1 via S2');
  expect(line('r')).toBe('C1 get x stale via S2');
  expect(line('r', INITIAL_APP_STATE)).toBe('C1 get x');
});

test('without a selection, the keys press the five controls of the stage', () => {
  const onStage: AppState = withScene({ view: 'stage' });
  const controls = Object.values(mainActions(idleFrame)).filter(isPossible);
  expect([...'acitm'].map((key) => shortcut(key, onStage, idleFrame))).toEqual(
    controls.map(({ does }) => does),
  );
  expect(
    shortcut('c', { ...withScene({ view: 'stage', controls: 'time' }), isEmbedded: true }, idleFrame),
  ).toBeNull();
});

test('Escape closes the topmost part first', () => {
  expect(shortcut('Escape', { ...withScene({ overlay: 'help' }), partitionChoice: [] }, idleFrame)).toEqual({
    type: 'overlayClosed',
  });
  expect(shortcut('Escape', { ...INITIAL_APP_STATE, partitionChoice: [] }, idleFrame)).toEqual({
    type: 'partitionCancelled',
  });
  expect(shortcut('Escape', INITIAL_APP_STATE, idleFrame)).toEqual({ type: 'selectionCleared' });
});

test('a focused control gets its keys first', () => {
  const isTaken = (html: string, key: string, init: KeyboardEventInit = {}) => {
    document.body.innerHTML = html;
    let answer: boolean | undefined;
    const target = document.body.firstElementChild as HTMLElement;
    target.addEventListener('keydown', (event) => {
      answer = belongsToFocus(event);
    });
    target.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, composed: true, ...init }));
    return answer;
  };
  expect(isTaken('<div></div>', ' ')).toBe(false);
  expect(isTaken('<div></div>', 'c', { ctrlKey: true })).toBe(true);
  expect(isTaken('<textarea></textarea>', 'c')).toBe(true);
  expect(
    isTaken('<textarea readonly></textarea>', 'Escape'),
    'Escape closes the dialog around the field',
  ).toBe(false);
  expect(isTaken('<textarea></textarea>', '?')).toBe(true);
  expect(isTaken('<input />', '1')).toBe(true);
  const distance = '<input data-keys="number" />';
  expect(['8', '.', 'm', 's', 'Enter', 'Backspace'].map((key) => isTaken(distance, key))).not.toContain(
    false,
  );
  expect(['h', 'z', ' ', 'c', 'Escape'].map((key) => isTaken(distance, key))).not.toContain(true);
  expect(isTaken('<input type="range" />', 'ArrowRight')).toBe(true);
  expect(isTaken('<input type="range" />', 'k')).toBe(false);
  expect(isTaken('<input type="checkbox" />', ' ')).toBe(true);
  expect(isTaken('<input type="checkbox" />', 'e')).toBe(false);
  expect(isTaken('<input type="radio" />', 'ArrowRight')).toBe(true);
  expect(isTaken('<input type="radio" />', '2')).toBe(false);
  expect(isTaken('<button></button>', ' ')).toBe(true);
  expect(isTaken('<button></button>', 'ArrowRight')).toBe(false);
  expect(isTaken('<div role="slider"></div>', 'ArrowRight')).toBe(true);
  expect(isTaken('<div role="slider"></div>', '?')).toBe(false);
});

test.each<[string, KeyboardEventInit, string]>([
  ['Caps Lock', { key: 'Z', code: 'KeyZ' }, 'z'],
  ['Caps Lock and Shift', { key: 'z', code: 'KeyZ', shiftKey: true }, 'Z'],
  ['Command and Shift', { key: 'z', code: 'KeyZ', metaKey: true, shiftKey: true }, 'Z'],
  ['Russian', { key: 'я', code: 'KeyZ' }, 'z'],
  ['Russian and Shift', { key: 'Я', code: 'KeyZ', shiftKey: true }, 'Z'],
  ['a Russian letter on a bracket', { key: 'х', code: 'BracketLeft' }, '['],
  ['Russian punctuation', { key: '?', code: 'Digit7', shiftKey: true }, '?'],
  ['a Hindi vowel sign', { key: 'ो', code: 'KeyA' }, 'a'],
  ['a Persian digit', { key: '۳', code: 'Digit3' }, '3'],
  ['QWERTZ', { key: 'z', code: 'KeyY' }, 'z'],
  ['a German umlaut', { key: 'ü', code: 'BracketLeft' }, 'ü'],
  ['AZERTY', { key: 'w', code: 'KeyZ' }, 'w'],
  ['an AZERTY digit', { key: '3', code: 'Digit3', shiftKey: true }, '3'],
  ['Dvorak', { key: 'z', code: 'Slash' }, 'z'],
  ['Dvorak punctuation', { key: ';', code: 'KeyZ' }, ';'],
  ['a named key', { key: 'End', code: 'Numpad1' }, 'End'],
])('the key of a shortcut with %s', (_, init, key) => {
  const press = (ctrlKey: boolean) => new KeyboardEvent('keydown', { ...init, ctrlKey });
  expect(shortcutKey(press(false))).toBe(key);
  expect(belongsToFocus(press(true)), 'with Ctrl, only Z is the page’s').toBe(key.toLowerCase() !== 'z');
});

test('a text editor redoes with Caps Lock', () => {
  const view = new EditorView({ extensions: [history(), redoKey, keymap.of(historyKeymap)] });
  view.dispatch({ changes: { from: 0, insert: 'crash S1' } });
  undo(view);
  view.contentDOM.dispatchEvent(new KeyboardEvent('keydown', { key: 'z', ctrlKey: true, shiftKey: true }));
  expect(view.state.doc.toString()).toBe('crash S1');
  view.destroy();
});
