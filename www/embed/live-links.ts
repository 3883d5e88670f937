// What markdown.js, the element and the remark plugin know about pictures that come alive (live-pictures.ts).

/**
 * The link around such a picture. `raft markdown --live`, the editor and the remark plugin write the mark.
 * If the plugin has no playground to link to, it writes the fragment into the `data-raft-link` of a `span`.
 */
export const LIVE_LINK = ':is(a[href*="/live=1"],[data-raft-link])';

/** markdown.js sends this to the document when the element has loaded, and whenever such links may have changed. */
export const PICTURES_CHANGED = 'raft-pictures-changed';

/** Sent to a figure that the reader has asked for. It may still be waiting behind its picture. */
export const FIGURE_WANTED = 'raft-figure-wanted';

/** A picture that is scaled down further has no room for the figure's sentence and controls. */
export const LEAST_SCALE = 0.9;

/** Other URLs are resolved against the playground's, which would drop a last folder without a slash. */
export const withFolderSlash = (home: string): string => (/(\/|\.html?)$/i.test(home) ? home : `${home}/`);
