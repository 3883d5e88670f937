import { expect, test } from 'vitest';
import { clearPart, reachingClient } from '../../diagrams/appearance/arrow-paths.ts';

const TO_CLIENT = { start: { x: 100, y: 0 }, control: { x: 130, y: 100 }, end: { x: 160, y: 200 } };

test('an arrow bends around the text of another server, so that it reaches its client', () => {
  const texts = [{ x: 152, y: 150, width: 50, height: 45 }];
  expect(clearPart(TO_CLIENT, texts).at(-1)?.y).toBeLessThan(160);
  expect(clearPart(reachingClient(TO_CLIENT, 'end', texts), texts).at(-1)?.y).toBeGreaterThan(180);
});

test('an arrow that reaches its client stays straight, also if the client is wide', () => {
  expect(reachingClient(TO_CLIENT, 'end', [{ x: 100, y: 160, width: 120, height: 60 }])).toBe(TO_CLIENT);
  expect(reachingClient(TO_CLIENT, 'end', [{ x: 80, y: 0, width: 50, height: 30 }])).toBe(TO_CLIENT);
});
