// The picture `reads`: the drawer's comparison of the read modes.

import { html } from 'lit-html';
import type { PictureDefinition } from '../definition.ts';

export default {
  about: 'the whole run in each read mode',
  traits: { time: 'moment' },
  layers: {},
  button: null,
  styles: '',
  paint: 'table',
  onStage: ({ panels }) => html`<div class="reads-card fill">${panels.reads()}</div>`,
} satisfies PictureDefinition;
