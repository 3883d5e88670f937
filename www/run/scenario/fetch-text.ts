// Downloads a scenario from an address.

import { engine } from '../../base/engine/engine.ts';

/** The maximum length of a text, in characters. Scenarios are much shorter. */
const LONGEST = 500_000;

/** The responses that `fetchText` has not used yet. */
const prefetched = new Map<string, Promise<Response | null>>();

const download = (address: string): Promise<Response | null> => fetch(address).catch(() => null);

/** Starts the download before the engine has loaded. The result assumes UTF-8, and is empty after a failure. */
export async function prefetchText(address: string): Promise<string> {
  const downloading = download(address);
  prefetched.set(address, downloading);
  const response = await downloading;
  const text = response?.ok
    ? await response
        .clone()
        .text()
        .catch(() => '')
    : '';
  return text.length > LONGEST ? '' : text;
}

/** The text at an address. Rejects with an error message for the reader. */
export async function fetchText(address: string): Promise<string> {
  const downloading = prefetched.get(address) ?? download(address);
  prefetched.delete(address);
  const response = await downloading;
  if (!response?.ok) {
    throw new Error(
      `The scenario at ${address} could not be loaded${response ? `: status ${response.status}` : ''}.`,
    );
  }
  const text = (await engine()).decodeFile(await response.arrayBuffer(), address);
  if (text.length > LONGEST) throw new Error(`The text at ${address} is too long for a scenario.`);
  return text;
}
