// Links that carry a program and a run, and files with a program.

import { type Engine, programOf } from '../../base/engine/engine.ts';
import { LONGEST_TEXT } from '../../run/scenario/link-compression.ts';
import { LinkMaker, openLink } from '../../run/scenario/links.ts';

/** The part of a link after the `#`, for a scenario with a program; `null` if it would be too long. */
export const linkTo = (engine: Engine, run: string): Promise<string | null> =>
  new LinkMaker(engine).make({ text: run }, {}, false);

/** The scenario with a program in the page's address; `null` if there is none. Throws an error if the link is damaged. */
export async function linkedRun(engine: Engine, hash: string): Promise<string | null> {
  const link = hash.length > 1 ? await openLink(engine, hash.slice(1)) : null;
  return link !== null && programOf(link.text) !== null ? link.text : null;
}

/** The program in a file: a program, or a scenario with one. Throws an error for the reader. */
export async function readProgram(engine: Engine, file: File): Promise<string> {
  if (file.size > 2 * LONGEST_TEXT)
    throw new Error(`“${file.name}” is too large for a program: it is ${Math.ceil(file.size / 1024)} KiB.`);
  const text = engine.decodeFile(await file.arrayBuffer(), file.name);
  const lines = text.replace(/\r\n?/g, '\n');
  return programOf(lines) ?? lines;
}
