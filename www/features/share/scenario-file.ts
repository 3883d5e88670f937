// Reads scenarios from files and from the clipboard. If a file is not a scenario, the page says why, and the current run continues.

import { engine } from '../../base/engine/engine.ts';
import { LONGEST_TEXT } from '../../run/scenario/link-compression.ts';
import { readFigureText } from '../../stage/scene/figure-text.ts';
import type { Action, Dispatch } from '../../stage/state/actions.ts';
import { problem } from '../../stage/state/actions.ts';
import type { AskAction } from '../ask/state/state.ts';
import { textIn } from '../figures/export/svg-text.ts';
import type { FigureAction } from '../figures/state/state.ts';

const refusal = (reason: string): Action => problem({ type: 'fileUnreadable', reason });

/** Opens a scenario or a link that the reader has dropped or pasted. Ignores any other text. */
export async function openPasted(given: File | string, dispatch: Dispatch<FigureAction>): Promise<void> {
  const action = typeof given === 'string' ? readText(given) : await readFile(given);
  if (action) dispatch(action);
}

/** Gives dropped or pasted logs to *Ask the logs*. */
export async function askPasted(given: File | string, dispatch: Dispatch<AskAction>): Promise<void> {
  const found = typeof given === 'string' ? { text: given } : await textOf(given);
  if ('text' in found) dispatch({ type: 'askCommanded', command: { type: 'textEdited', text: found.text } });
  else dispatch(refusal(found.reason));
}

type Content = { readonly text: string } | { readonly reason: string };

async function textOf(file: File): Promise<Content> {
  const reason = `“${file.name}” is too large: it is ${Math.ceil(file.size / 1024)} KiB, and the limit is 64 KiB.`;
  // In UTF-16, a text has twice as many bytes.
  if (file.size > 2 * LONGEST_TEXT) return { reason };
  try {
    const text = (await engine()).decodeFile(await file.arrayBuffer(), file.name);
    return text.length > LONGEST_TEXT ? { reason } : { text };
  } catch (error) {
    return { reason: (error as Error).message };
  }
}

/** Far more than any exported picture has. */
const LARGEST_SVG = 10_000_000;

/** The text of a scenario file, or the one that an exported SVG carries. */
export async function scenarioIn(file: File): Promise<Content> {
  if (file.type === 'image/svg+xml' || /\.svg$/i.test(file.name)) return scenarioInSvg(file);
  if (file.type.startsWith('image/'))
    return { reason: `“${file.name}” contains no scenario. Of the exported pictures, only an SVG does.` };
  return textOf(file);
}

async function scenarioInSvg(file: File): Promise<Content> {
  if (file.size > LARGEST_SVG) return { reason: `“${file.name}” is too large to be an exported figure.` };
  const text = textIn(await file.text().catch(() => ''));
  if (text === null)
    return {
      reason: `“${file.name}” contains no scenario. It comes from another program or an earlier release, or an optimiser has removed its metadata.`,
    };
  if (text.length > LONGEST_TEXT)
    return { reason: `The scenario in “${file.name}” is too large: it can be at most 64 KiB.` };
  return { text };
}

/** The action that opens a file, or that explains why it is refused. */
export async function readFile(file: File): Promise<Action | FigureAction> {
  const found = await scenarioIn(file);
  return 'text' in found ? opening(found.text) : refusal(found.reason);
}

/** The action for a dropped or pasted text. `null` if it is not a scenario, because the text was probably not meant for the playground. */
function readText(text: string): Action | FigureAction | null {
  const line = text.trim().replace(/^[\s>]+|\r?\n/gm, ''); // a mail may have broken a link over lines, and quoted it
  const link = (/^\S*#(raft\S+)$/.exec(line) ?? /^<?(raft(?:\+|%2)\S+)$/.exec(line))?.[1];
  if (link !== undefined) {
    location.hash = link; // the page opens the link when the hash changes
    return null;
  }
  if (!/^(\s*(#|```).*\n)*[\s>*`-]*raft\s+\d/i.test(text)) return null;
  if (text.length > LONGEST_TEXT)
    return refusal('The pasted text is too long: a scenario can be at most 64 KiB.');
  return opening(text);
}

function opening(text: string): Action | FigureAction {
  if (!readFigureText(text).isFigure) return { type: 'scenarioApplied', text };
  // A code block is often copied with its fences.
  return { type: 'figurePasted', text: text.replace(/^[ \t]*```.*\r?\n?/gm, '') };
}
