// `npm start` shows a draft of the page before all WebAssembly modules are built. The published page does not contain this file.

import { showNotice } from './notice.ts';

/** What scripts/tasks/server.mjs answers to HEAD while a file is being built. It answers GET when the file is ready. */
const BUILDING = 202;

/** Fetches a module, and tells the reader if that takes until it is built. */
export async function fetchWhenBuilt(address: string): Promise<Response> {
  const asked = await fetch(address, { method: 'HEAD' }).catch(() => null); // offline
  if (asked?.status !== BUILDING) return fetch(address);
  const notice = showNotice(
    'Searches, experiments, programs and traces are still being built. This page will continue automatically when they are ready.',
  );
  return fetch(address).finally(() => notice.remove());
}
