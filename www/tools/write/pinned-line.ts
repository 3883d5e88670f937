// While the line with the mistake is out of sight, a copy of it stays at the edge of the editor. The text must not scroll while the reader types.

import { type EditorView, type PluginValue, ViewPlugin } from '@codemirror/view';
import { centered, wrongLineOf } from './marks.ts';

interface Pin {
  readonly edge: 'top' | 'bottom';
  readonly text: string;
}

class PinnedLine implements PluginValue {
  readonly #view: EditorView;
  readonly #button = document.createElement('button');

  constructor(view: EditorView) {
    this.#view = view;
    Object.assign(this.#button, { type: 'button', hidden: true, title: 'Go to this line' });
    this.#button.onclick = () => {
      const line = wrongLineOf(view.state);
      if (line === null) return;
      view.dispatch({ selection: { anchor: line.to }, effects: centered(line) });
      view.focus();
    };
    view.dom.append(this.#button);
  }

  update(): void {
    this.#view.requestMeasure({ key: this, read: () => this.#pin(), write: (pin) => this.#show(pin) });
  }

  #pin(): Pin | null {
    const { state, scrollDOM, documentTop, defaultLineHeight } = this.#view;
    const line = wrongLineOf(state);
    if (line === null) return null;
    const middle = documentTop + this.#view.lineBlockAt(line.from).top + defaultLineHeight / 2;
    const { top, bottom } = scrollDOM.getBoundingClientRect();
    if (middle >= top && middle <= bottom) return null;
    const [edge, arrow] = middle < top ? (['top', '↑'] as const) : (['bottom', '↓'] as const);
    return { edge, text: `${arrow} Line ${line.number}: ${line.text.trim()}` };
  }

  #show(pin: Pin | null): void {
    this.#button.hidden = pin === null;
    if (pin !== null)
      Object.assign(this.#button, { className: `own-pin ${pin.edge}`, textContent: pin.text });
  }

  destroy(): void {
    this.#button.remove();
  }
}

export const pinnedLine = ViewPlugin.fromClass(PinnedLine, {
  eventObservers: {
    scroll() {
      this.update();
    },
  },
});
