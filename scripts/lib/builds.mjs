// @ts-check
// The two builds of the website. They compute the same runs.

/**
 * @typedef {object} Build
 * @property {string} profile Cargo's profile for the WebAssembly modules
 * @property {string} mode Vite's mode for the page
 * @property {string} folder where the website is written
 */

/**
 * What users get: small and fast. Only this build writes to `dist/`.
 * @type {Build}
 */
export const PUBLISHED = { profile: 'page', mode: 'production', folder: 'dist' };

/**
 * What `npm start` and `npm test` use: it compiles quickly.
 * @type {Build}
 */
export const DRAFT = { profile: 'draft', mode: 'draft', folder: 'target/site' };

/** The folder of the website that tests open. */
export const SITE = process.env.SITE ?? DRAFT.folder;
