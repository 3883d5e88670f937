// Ctrl Shift Z in a text editor. With Caps Lock it arrives as a lowercase letter, for which CodeMirror would ignore Shift and undo.

import { redo } from '@codemirror/commands';
import { type Extension, Prec } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { shortcutKey } from '../../base/browser/shortcut-key.ts';

export const redoKey: Extension = Prec.highest(
  EditorView.domEventHandlers({
    keydown(event, view) {
      if (!(event.ctrlKey || event.metaKey) || event.altKey || shortcutKey(event) !== 'Z') return false;
      redo(view);
      return true;
    },
  }),
);
