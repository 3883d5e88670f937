// What pages and the service worker say to each other.

/** How much of the website is kept for offline use. Each extent includes those before it. */
export const EXTENTS = ['visited', 'stage', 'website'] as const;
export type Extent = (typeof EXTENTS)[number];

export type OfflineRequest =
  /** Keeps at least this extent from now on, and stores the `visited` URLs and the next batch of missing files. */
  | { readonly type: 'STORE'; readonly extent: Extent; readonly visited: readonly string[] }
  /** Keeps only the stage. */
  | { readonly type: 'REMOVE' };

/** `throttled`: the server has asked for a pause. `full`: the browser grants no more storage. */
export type DownloadState = 'complete' | 'unfinished' | 'throttled' | 'failed' | 'full';

/** The reply to each request. */
export interface OfflineStatus {
  readonly extent: Extent;
  readonly state: DownloadState;
  /** When a throttled download may continue, in Unix milliseconds. */
  readonly retryAt: number;
  readonly storedFiles: number;
  readonly website: WebsiteSize;
}

export interface WebsiteSize {
  readonly files: number;
  readonly bytes: number;
  readonly gzip: number;
}
