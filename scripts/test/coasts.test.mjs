import { test } from 'vitest';
import { coastsModule } from '../site/coasts.ts';
import { checkGenerated } from '../tasks/generated.mjs';

test('the map has the current coasts and cities', () => {
  checkGenerated('www/generated/coasts.ts', coastsModule());
});
