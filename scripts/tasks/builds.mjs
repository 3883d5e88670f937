// @ts-check
// The two builds of the website. They share their WebAssembly modules.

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
 * What `npm start` and `npm test` use. Its page can be bundled before the tools' modules exist, and its engine is not compressed.
 * @type {Build}
 */
export const DRAFT = { profile: 'page', mode: 'draft', folder: 'target/site' };

/**
 * What `npm run dev` uses. Its modules are larger, but compile again sooner after an edit.
 * @type {Build}
 */
export const WATCHED = { ...DRAFT, profile: 'watch' };

/** The folder of the website that tests open. */
export const SITE = process.env.SITE ?? DRAFT.folder;
