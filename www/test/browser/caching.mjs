// What a browser may cache during the tests.

/**
 * The name of an asset changes with its content. A tab that keeps the files also keeps their compiled code.
 *
 * @param {string} path
 * @returns {Record<string, string>}
 */
export const kept = (path) => (/^(\/embed)?\/assets\//.test(path) ? { 'Cache-Control': 'max-age=3600' } : {});
