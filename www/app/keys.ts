// The keys of a figure, and those that belong to the focused element. Only the other screens load shortcuts.ts.

import { belongsToInputMethod } from '../base/browser/input-method.ts';
import { shortcutKey } from '../base/browser/shortcut-key.ts';
import { hasDialog } from '../stage/state/slots.ts';
import type { AppAction, AppState } from './state.ts';

/** The keys for Next and Back. A presenter's remote sends either pair. */
export const STOP_KEYS: Readonly<Record<string, 1 | -1>> = {
  ArrowRight: 1,
  PageDown: 1,
  ArrowLeft: -1,
  PageUp: -1,
};

export function figureKey(key: string, state: AppState): AppAction | null {
  const { figure } = state;
  const hasStops = figure?.plan.hasStopButtons;
  if (key === ' ' && (!hasStops || figure.hasPlayed)) return { type: 'playToggled' };
  const by = key === ' ' ? 1 : STOP_KEYS[key];
  return by && hasStops && !hasDialog(state) ? { type: 'figureStepped', by } : null;
}

/** The keys that a field for a time needs. All others are shortcuts there. */
const NUMBER_KEYS = /^([\d.,mus]|Enter|Tab|Backspace|Delete|Home|End|Arrow(Left|Right))$/;

/** Whether a key press is meant for the focused element (text in a field, arrows on a slider, Space on a button) and not for the page. */
export function belongsToFocus(event: KeyboardEvent, target = event.composedPath()[0]): boolean {
  const key = shortcutKey(event);
  const undoes = (key === 'z' || key === 'Z') && (event.ctrlKey || event.metaKey);
  if (
    (!undoes && (event.ctrlKey || event.metaKey)) ||
    event.altKey ||
    event.defaultPrevented ||
    belongsToInputMethod(event)
  )
    return true;
  // The previous action may have removed the focused element.
  if (!(target instanceof Element && target.isConnected)) return false;
  if (/^Page/.test(event.key) && target.closest('.stage-footer, .title-row')) return false;
  // A clicker works wherever the mouse has left the focus.
  if (/^(Page|F5)/.test(event.key) && target.closest('.present-grid')) return false;
  if (target.closest('[contenteditable]')) return true;
  if (target.closest('select, textarea')) return event.key !== 'Escape';
  const input = target.closest('input');
  if (input?.dataset.keys === 'number') return NUMBER_KEYS.test(key);
  if (input && !['range', 'checkbox', 'radio'].includes(input.type))
    return event.key !== 'Escape' && event.key !== '?';
  if (input && / |Arrow|Home|End|Page/.test(event.key)) return true;
  if (event.key === 'Escape' || event.key === '?') return false;
  const role = target.closest('[role]')?.getAttribute('role') ?? '';
  // A lesson keeps the focus on its large button. Space plays there too.
  if (event.key === ' ' && target.closest('[data-keys=enter]')) return false;
  if (event.key === ' ' || event.key === 'Enter')
    return target.closest('button, a, summary, [role=button], [role=tab]') !== null;
  // The timeline claims the keys that it uses, with `preventDefault`.
  if (target.matches('.run-timeline')) return false;
  return (role === 'slider' || role === 'tab') && /Arrow|Home|End|Page/.test(event.key);
}
