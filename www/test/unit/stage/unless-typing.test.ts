// @vitest-environment happy-dom

import { html, render } from 'lit-html';
import { expect, test } from 'vitest';
import { unlessTyping } from '../../../stage/panels/unless-typing.ts';

test('a render keeps what is being typed, and shows the value again once the text is applied', () => {
  const host = document.createElement('div');
  const draw = (value: string) => render(html`<input .value=${unlessTyping(value)} />`, host);
  draw('850');
  const field = host.firstElementChild as HTMLInputElement;
  expect(field.value).toBe('850');
  field.value = '15';
  field.dispatchEvent(new Event('input'));
  draw('850');
  expect(field.value).toBe('15');
  field.dispatchEvent(new Event('change'));
  draw('850'); // the value was refused
  expect(field.value).toBe('850');
});
