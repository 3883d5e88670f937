// Starts the file that `raft judge --html` writes.

import { html, nothing } from 'lit-html';
import type { Recordings } from '../../generated/recording.ts';
import { recordingSheet } from './styles.ts';
import { Viewer } from './viewer.ts';

/** Shows the runs that an element carries (`raft-cli/src/judge/html.rs`). */
export async function showReport(element: HTMLElement): Promise<void> {
  const { runs = '', home = '' } = element.dataset;
  const packed = new Blob([Uint8Array.from(atob(runs), (character) => character.charCodeAt(0))]);
  const files: Recordings[] = await new Response(
    packed.stream().pipeThrough(new DecompressionStream('deflate')),
  ).json();
  const viewer = new Viewer(files, {
    buttons: () => html`<a class="brand wide-only" href=${home || nothing}>Raft Playground</a>`,
    answer: null,
    carryOn: async (_, continuation) => ({
      continuation,
      answer: null,
      link: home === '' ? null : `${home}#${encodeURIComponent(continuation.text)}`,
    }),
  });
  document.title = `${files[0]?.file} · Raft Playground`;
  const shadow = element.attachShadow({ mode: 'open' });
  shadow.adoptedStyleSheets = [recordingSheet()];
  shadow.append(viewer.element);
}
