// Serves the built page to the browser tests.

import { SITE } from '../../../scripts/lib/builds.mjs';
import { serve } from '../../../scripts/lib/server.mjs';
import { strict } from './policy.mjs';

/** The name of an asset changes with its content. A tab that keeps the files also keeps their compiled code. */
const kept = (path) => (path.startsWith('/assets/') ? { 'Cache-Control': 'max-age=3600' } : {});

await serve(SITE, '0', (path) => ({ ...strict(path), ...kept(path) }));
