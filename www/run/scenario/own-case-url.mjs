// @ts-check
// The URL of *Your own case*: the stage with a new cluster, and *Move by move* on.

/** Relative to the playground's own page. The article's Markdown has a copy. */
export const OWN_CASE_URL = '#raft+1/title+Your+own+case/leader+S1/start/move-by-move/view=stage';
