// How a tab tells the service worker which release it runs. The browser drops a lock when its tab closes or crashes.

/** `script` is the URL of the release's main script. Its name has a hash of all that it imports. */
export const releaseLock = (script: string): string => `raft-playground uses ${script}`;
