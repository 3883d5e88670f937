import { expect, test } from 'vitest';
import { clearPart, reachingClient } from '../../../diagrams/appearance/arrow-paths.ts';

const TO_CLIENT = { start: { x: 100, y: 0 }, control: { x: 130, y: 100 }, end: { x: 160, y: 200 } };
const TEXTS = [{ x: 152, y: 150, width: 50, height: 45 }];
const ABOVE_TEXTS = [{ x: 177, y: 110 }];

test('an arrow bends around the text of another server, so that it reaches its client', () => {
  expect(clearPart(TO_CLIENT, TEXTS).at(-1)?.y).toBeLessThan(160);
  expect(clearPart(reachingClient(TO_CLIENT, 'end', TEXTS, ABOVE_TEXTS), TEXTS).at(-1)?.y).toBeGreaterThan(
    180,
  );
});

test('an arrow stays straight if only its own server or a wide client is in its way', () => {
  expect(reachingClient(TO_CLIENT, 'end', TEXTS, [])).toBe(TO_CLIENT);
  const client = { x: 100, y: 160, width: 120, height: 60 };
  expect(reachingClient(TO_CLIENT, 'end', [client], ABOVE_TEXTS)).toBe(TO_CLIENT);
});
