// Serves the built page to the browser tests.

import { SITE } from '../../../scripts/tasks/builds.mjs';
import { serve } from '../../../scripts/tasks/server.mjs';
import { kept } from './caching.mjs';
import { strict } from './policy.mjs';

await serve(SITE, '0', (path) => ({ ...strict(path), ...kept(path) }));
