// @vitest-environment happy-dom
// A figure draws nothing that nobody has asked for, and its labels grow with the page's text.

import { beforeAll, expect, test } from 'vitest';
import { pictureScale } from '../../../../features/figures/state/surroundings.ts';
import { startEngine } from '../../../engine.ts';
import { figure } from '../../../painted-figure.ts';

beforeAll(startEngine);

const steps = (lines: string) => figure(`raft 1\n#| figure: true\n${lines.replaceAll('; ', '\n')}`);
const atEnd = ({ draw, session }: ReturnType<typeof figure>) => draw(session.scenario().endUs / 1000);

test('there are logs only if somebody has an entry', () => {
  expect(steps('servers A B C D; timeout A to B; timeout C to D').plan.pictures).toEqual(['cluster']);
  expect(steps('servers A B C; leader A').plan.pictures).toEqual(['cluster', 'logs']);
});

test('steps show a client only if they are about one', () => {
  const clients = (lines: string) =>
    atEnd(steps(`servers A B C; leader A; ${lines}`)).texts('.client').length;
  expect(['put x=1', 'put x=1; get x', 'put x=1; note C1 "waits"'].map(clients)).toEqual([0, 1, 1]);
});

test('the legend names only what some stop draws, in its colour', () => {
  expect(atEnd(steps('servers A B C; leader A; put x=1')).texts('.log-legend text')).toEqual([]);
  const { root } = atEnd(steps('servers A B C; leader A; put x=1 to nobody'));
  expect(root.querySelector('.log-legend .open.term-0')).not.toBeNull();
});

test('the legend does not show the colour of a term that is still to come', () => {
  const { root } = steps('servers A B C; leader A; put x=1; crash A; leader B; put x=2 to nobody').draw(200);
  expect(root.querySelector('.log-legend .open.term-0')).not.toBeNull();
});

test('a request is drawn above its answer, whichever way it goes', () => {
  for (const candidate of ['B', 'C']) {
    const { root } = atEnd(steps(`servers A B C; leader A; crash A; elect ${candidate}`));
    const yOf = (text: string) =>
      Number(
        [...root.querySelectorAll('.round-label')].find((one) => one.textContent === text)?.getAttribute('y'),
      );
    expect(yOf('vote?')).toBeLessThan(yOf('yes'));
  }
});

test('labels of 11 px have 13 px beside text of 19 px', () => {
  expect(11 * pictureScale(680, { textSize: 19, hasCard: false }).zoom).toBeGreaterThanOrEqual(13);
  expect(pictureScale(680, { textSize: 16, hasCard: false }).zoom).toBe(1);
});
