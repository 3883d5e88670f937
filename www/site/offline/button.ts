// The button in the manual that stores the whole website. scripts/site/docs-pages.mjs writes its HTML.

import { ask, connect, storeAll } from './client.ts';
import type { OfflineStatus } from './messages.ts';

const WORKER = '../sw.js';

const find = <Found extends HTMLElement>(selector: string) =>
  document.querySelector(`.offline-copy ${selector}`) as Found;
const message = find('[role=status]');
const progress = find<HTMLProgressElement>('progress');
const percentage = find('.offline-percentage');
const storeButton = find('[name=store]');
const removeButton = find('[name=remove]');

const megabytes = (bytes: number): string => `${Math.round(bytes / 1e6)} MB`;

interface ButtonView {
  readonly text: string;
  /** The labels of the buttons that are shown. */
  readonly store?: string;
  readonly remove?: string;
  /** How much is stored, from 0 to 1. */
  readonly share?: number;
}

function viewOf({ extent, state, retryAt, storedFiles, website }: OfflineStatus): ButtonView {
  const space = megabytes(website.bytes);
  if (extent !== 'website' && state !== 'full') {
    const store = `Download the website (${megabytes(website.gzip)})`;
    return { text: `The offline copy needs ${space} of storage.`, store };
  }
  if (storedFiles === website.files)
    return { text: 'The whole website is available offline.', remove: `Remove the download (${space})` };
  const running = { remove: 'Cancel', share: storedFiles / website.files };
  const stopped = { ...running, store: 'Try again' };
  switch (state) {
    case 'unfinished':
      return { ...running, text: `Downloading ${megabytes(website.gzip)}…` };
    case 'throttled': {
      const time = new Date(retryAt).toLocaleTimeString('en');
      return { ...running, text: `The server is busy. The download will continue at ${time}.` };
    }
    case 'failed':
      return { ...stopped, text: 'The download was interrupted. Check your connection.' };
    case 'full':
      return { ...stopped, text: `Your browser is out of storage. The offline copy needs ${space}.` };
    case 'complete':
      return {
        ...stopped,
        text: `The server is missing ${website.files - storedFiles} of the website’s files.`,
      };
  }
}

function show({ text, store, remove, share }: ButtonView): void {
  const focused = [storeButton, removeButton].find((button) => button === document.activeElement);
  // A screen reader would repeat the same text after each batch.
  if (message.textContent !== text) message.textContent = text;
  label(storeButton, store);
  label(removeButton, remove);
  progress.hidden = percentage.hidden = share === undefined;
  progress.value = share ?? 0;
  percentage.textContent = `${Math.floor(progress.value * 100)}%`;
  if (focused?.hidden) (store ? storeButton : removeButton).focus({ preventScroll: true });
}

function label(button: HTMLElement, text = ''): void {
  button.hidden = text === '';
  if (button.textContent !== text) button.textContent = text;
}

const report = (status: OfflineStatus): void => show(viewOf(status));

async function withWorker(work: (registration: ServiceWorkerRegistration) => Promise<void>): Promise<void> {
  try {
    await work(await connect(WORKER));
  } catch {
    const text = 'Offline storage is not available. It needs HTTPS, and some private windows block it.';
    show({ text, store: 'Try again' });
  }
}

const refresh = (): Promise<void> => withWorker((registration) => storeAll(registration, 'visited', report));

storeButton.addEventListener('click', () => {
  show({ text: 'Starting the download…', remove: 'Cancel', share: progress.value });
  void withWorker((registration) => {
    // The newest release gets the files, so it must be the one that answers offline.
    registration.waiting?.postMessage({ type: 'SKIP_WAITING' });
    return storeAll(registration, 'website', report);
  });
});
removeButton.addEventListener('click', ({ detail: clicks }) => {
  if (clicks > 1) return; // the rest of a double click on the button that was here before
  void withWorker((registration) => ask(registration, { type: 'REMOVE' }).then(report));
});
addEventListener('online', refresh);
show({ text: 'Checking what is stored…' });
void refresh();
