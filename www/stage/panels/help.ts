// The help dialog. It explains keys, gestures, shapes and colours.

import { html, svg, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import { glyph } from '../../diagrams/cluster/message.ts';
import { legendOf } from '../../diagrams/cluster/message-shapes.ts';
import type { Dispatch } from '../state/actions.ts';
import type { ViewModel } from '../state/view-model.ts';

/** Each row has the label of a key, its effect, and the `KeyboardEvent.key` values that have this effect. */
export const SHORTCUTS: readonly (readonly [label: string, effect: string, ...keys: string[]])[] = [
  ['Space', 'Play or pause', ' ', 'k'],
  ['→', 'The next stop, also with Page Down. At a fixed speed: the next event', 'ArrowRight'],
  ['←', 'The previous stop, also with Page Up. At a fixed speed: the previous event', 'ArrowLeft'],
  ['.', 'The next event. In Present: blank the screen', '.'],
  [',', 'The previous event', ','],
  ['↓', 'On the stage: the next move', 'ArrowDown'],
  ['↑', 'On the stage: the previous move', 'ArrowUp'],
  ['Shift P', 'On the stage: Present. There, F5 returns to full screen', 'P'],
  ['N', 'Go to the next notable event', 'n'],
  ['P', 'Go to the previous notable event', 'p'],
  ['Home', 'Go to the start', 'Home'],
  ['End', 'Go to the end', 'End'],
  ['+', 'Faster', '+', '='],
  ['−', 'Slower', '-', '_'],
  [']', 'Zoom into the space-time diagram', ']'],
  ['[', 'Zoom out of the space-time diagram', '['],
  ['0', 'Show the whole run in the space-time diagram', '0'],
  ['C', 'Crash or restart the selected server. With none selected, on the stage: crash the leader', 'c'],
  ['U', 'On the stage: restart the servers that are down', 'u'],
  ['T', 'Make the selected server time out. With none selected, on the stage: Timeouts', 't'],
  ['I', 'Split off the selected server or client. With none selected, on the stage: Split', 'i'],
  ['H', 'Heal the network', 'h'],
  ['M', 'On the stage: Compare reads', 'm'],
  ['J', 'On the stage: turn Move by move on or off', 'j'],
  ['Y', 'On the stage: go to the analysis', 'y'],
  ['Q', 'Ask the logs: who can win, what is safe, how did this arise?', 'q'],
  ['D', 'Set the distance from the selected server to the others', 'd'],
  ['A', 'Write with a client', 'a'],
  ['R', 'Read with a client. At a selected server, the value may be stale', 'r'],
  ['O', 'Open the card of the next message', 'o'],
  ['Shift O', 'Open the card of the previous message', 'O'],
  ['S', 'Share the scenario', 's'],
  ['Z', 'Undo the last command or change', 'z'],
  ['Shift Z', 'Redo it', 'Z'],
  ['Backspace', 'Return to the prepared moves, or switch to the last variation', 'Backspace'],
  ['E', 'Open or close Script, the scenario’s text. Esc leaves the editor', 'e'],
  ['L', 'List the lessons', 'l'],
  ['G', 'Continue the lesson', 'g'],
  ['Shift G', 'Go back in the lesson', 'G'],
  ['F', 'Turn pausing at violations on or off', 'f'],
  [
    'W',
    'Show the next piece of evidence for a violation. Or: why does the selected server not know that its last entry is committed?',
    'w',
  ],
  ['Shift W', 'Show the previous evidence', 'W'],
  ['V', 'Open or close the drawer', 'v'],
  ['B', 'Variations: name, compare, delete. In Present: blank the screen', 'b'],
  ['X', 'Save pictures and data', 'x'],
  [
    'Esc',
    'Clear the selection, or close the panel. In Present, it then leaves full screen, and then ends the talk',
    'Escape',
  ],
  ['?', 'Show this help', '?'],
];

/** The gestures, each with its effect. */
export const GESTURES: readonly (readonly [where: string, effect: string])[] = [
  [
    'Drag a server or client',
    'to another island to move it there. Drop a server outside the islands to split it off.',
  ],
  ['Drag a server onto one it can reach', 'to cut the link in that direction, or to restore it.'],
  ['Draw a loop around servers', 'to split them off, or to move them far away.'],
  ['Drag the ring around a server until it is empty', 'to make the server time out.'],
  ['Drag the space-time diagram', 'to move it. Zoom with Ctrl and the wheel, two fingers or a double click.'],
  ['Drag the drawer’s upper edge, or a line between panes,', 'to move it. The arrow keys move it too.'],
];

export function help({ frame }: ViewModel, dispatch: Dispatch): TemplateResult {
  const save = () => dispatch({ type: 'overlayToggled', overlay: 'export' });
  return html`<p class="row wrap"><button type="button" class="button small" @click=${save}>${t('Save pictures and data')}</button></p>
    <dl class="help-keys">${SHORTCUTS.map(([label, effect]) => html`<dt><kbd>${label}</kbd></dt><dd>${t(effect)}</dd>`)}
      <dt><kbd>1</kbd>–<kbd>9</kbd></dt><dd>${t('Select a server, or choose an answer in a lesson')}</dd></dl>
    <ul class="help-shapes">${legendOf(frame.protocol).map(({ shape, text }) => html`<li>${svg`<svg class="picture cluster" width="24" height="24" viewBox="-12 -12 24 24" aria-hidden="true"><g class="message term-0">${glyph(shape)}</g></svg>`}${t(text)}</li>`)}</ul>
    <ul class="help-hands">${GESTURES.map(([where, effect]) => html`<li><b>${t(where)}</b> ${t(effect)}</li>`)}</ul>
    <p>${t('Each colour stands for a term. The ring around a server is its election timer: when the ring is empty, the server times out. If you go back and make another move, the later moves are kept as a variation.')}</p>
    <p class="soft">${t('Based on “In Search of an Understandable Consensus Algorithm” by Ongaro and Ousterhout. References such as §5.2 are sections of this paper, and “thesis” is Ongaro’s dissertation.')}</p>`;
}
