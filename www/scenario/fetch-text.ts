// Downloads a scenario from an address.

import { engine } from '../engine/engine.ts';

/** The maximum length of a text, in characters. Scenarios are much shorter. */
const LONGEST = 500_000;

/** The text at an address. Rejects with an error message for the reader. */
export async function fetchText(address: string): Promise<string> {
  const response = await fetch(address).catch(() => null);
  if (!response?.ok) {
    throw new Error(
      `The scenario at ${address} could not be loaded${response ? `: status ${response.status}` : ''}.`,
    );
  }
  const text = (await engine()).decodeFile(new Uint8Array(await response.arrayBuffer()));
  if (text === undefined) throw new Error(`The file at ${address} is not a text file.`);
  if (text.length > LONGEST) throw new Error(`The text at ${address} is too long for a scenario.`);
  return text;
}
