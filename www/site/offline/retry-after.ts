// Reads how long a busy server wants to be left alone (RFC 9110, section 10.2.3).

const DEFAULT_MS = 60_000;
/** Without a minimum, `Retry-After: 0` would cause a flood of requests. */
const SHORTEST_MS = 1_000;
const LONGEST_MS = 24 * 60 * 60 * 1_000;

/** In milliseconds, or `null` if the response asks for no pause. */
export function pauseAfter({ status, headers }: Response): number | null {
  const value = headers.get('Retry-After') ?? '';
  const isBusy = status === 429 || (status === 503 && value !== '');
  if (!isBusy) return null;
  // A date is relative to the server's clock, which may differ from the reader's.
  const now = Date.parse(headers.get('Date') ?? '') || Date.now();
  let pause = Number.NaN;
  if (/^\d+$/.test(value)) pause = Number(value) * 1_000;
  else if (value.endsWith('GMT')) pause = Date.parse(value) - now;
  return Number.isNaN(pause) ? DEFAULT_MS : Math.min(Math.max(pause, SHORTEST_MS), LONGEST_MS);
}
