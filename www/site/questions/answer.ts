// The buttons of an answer's page, which scripts/site/answer-page.mjs writes.

import { offerWhatIf } from '../../features/what-if/view/answer-page.ts';
import { type EncodedRun, LINK_FORMAT } from '../../run/scenario/link-format.ts';
import { loadElement } from './load-element.ts';

const find = <Found extends HTMLElement>(selector: string) => document.querySelector(selector) as Found;
const playButton = find('[data-story=play]');
const status = find('.story-status');
const source = find('#story');
const stills = find('#stills');
const editLink = find<HTMLAnchorElement>('a.story-button');
const story: EncodedRun = {
  lines: editLink.hash.slice(`#${LINK_FORMAT}`.length),
  release: source.dataset.release ?? '',
  fingerprint: source.dataset.fingerprint,
};

let live: Promise<HTMLElement> | null = null;

/** Replaces the prerendered panels by the element, which draws the same ones. Resolves to `null` if it cannot be loaded. */
async function goLive(): Promise<HTMLElement | null> {
  status.textContent = 'Loading…';
  live ??= openStory();
  try {
    const element = await live;
    status.textContent = '';
    return element;
  } catch {
    live = null;
    status.textContent = 'The player could not be loaded. Check your connection, and try again.';
    return null;
  }
}

async function openStory(): Promise<HTMLElement> {
  await loadElement();
  const element = document.createElement('raft-playground');
  element.className = 'loading';
  element.setAttribute('home', '../');
  element.appendChild(document.createElement('pre')).textContent = source.textContent;
  stills.before(element);
  await element.pause(); // resolves when the story is open, or has failed
  const has = (selector: string) => element.shadowRoot?.querySelector(selector);
  do await new Promise(requestAnimationFrame);
  while (has('.story-body[aria-busy]'));
  if (!has('.story-body')) {
    element.remove();
    throw new Error('The story could not be drawn.');
  }
  element.className = '';
  stills.hidden = true;
  return element;
}

async function togglePlayer(): Promise<void> {
  // Read before the download, so that a second press does not close the player again.
  const opens = document.querySelector('raft-playground[controls]') === null;
  const element = await goLive();
  if (!element) return;
  playButton.textContent = opens ? 'Show all steps' : 'Play';
  if (!opens) return element.removeAttribute('controls');
  element.setAttribute('controls', 'steps');
  playButton.parentElement?.scrollIntoView();
}

async function share(): Promise<void> {
  // Only the element knows what its player or a reader's variation shows.
  const shown = stills.hidden ? (await live)?.shadowRoot : null;
  if (shown?.querySelector('.figure, .variation'))
    return shown.querySelector<HTMLElement>('[data-story=share]')?.click();
  const code = await import('./share.ts').catch(() => null);
  status.textContent = code ? '' : 'Share could not be loaded. Check your connection, and reload the page.';
  code?.shareAnswer(source, story);
}

playButton.addEventListener('click', togglePlayer);
find('[data-story=share]').addEventListener('click', share);
offerWhatIf(stills, story, editLink, goLive);
