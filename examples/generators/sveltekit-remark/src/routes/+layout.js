import 'raft-playground/markdown';

export const prerender = true;
export const trailingSlash = 'always';
