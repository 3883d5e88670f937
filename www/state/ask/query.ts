// A question about logs in the page's address.

import type { LogsAddress } from './asking.ts';

/** `logs=112/11/13&ask=win`. The view writes logs only with characters that need no escape. */
export const logsQuery = ({ logs, ask }: LogsAddress): string =>
  `logs${logs && `=${logs}`}${ask === null ? '' : `&ask=${ask || 'all'}`}`;
