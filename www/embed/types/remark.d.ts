// A remark plugin that draws `raft` code blocks while a site is built.

export interface RemarkRaftOptions {
  /** The URL of the playground that pictures and figures link to. Default: the project's website, or else no link. */
  home?: string | undefined;
  /** The width of your column in pixels, from 320 to 2000. Phones get a narrower picture. Default: 680. */
  width?: number | undefined;
  /** The colours of blocks without a `#| theme:` line. With `page`, pictures follow your page's `color-scheme`. Default: light pictures, and figures that follow your page. */
  theme?: 'page' | 'light' | 'dark' | undefined;
  /** Publishes each puzzle's `solve`, `impossible` and `point` in its link, so that readers can look up the solution. Default: false. */
  solutions?: boolean | undefined;
}

/** What the plugin uses of an mdast node. */
export interface MarkdownNode {
  type: string;
  lang?: string | null | undefined;
  value?: string | undefined;
  children?: MarkdownNode[] | undefined;
  position?: { start: { line: number } } | undefined;
  data?: object | undefined;
}

/** What the plugin uses of a vfile. */
export interface MarkdownFile {
  readonly path?: string | undefined;
  readonly value?: unknown;
  /** mdsvex sets these two instead of `path` and `value`. */
  readonly filename?: string | undefined;
  readonly contents?: unknown;
}

/**
 * Turns each `raft` block into a picture, which `raft-playground/markdown` makes interactive in the browser.
 * The transformer rejects, naming the file and line, if a block is invalid or an `expect` fails.
 * Drawing is asynchronous, so unified's `processSync` and `runSync` work only for a file without a block.
 */
export default function remarkRaft(
  options?: Readonly<RemarkRaftOptions> | null,
): (tree: MarkdownNode, file: MarkdownFile) => Promise<undefined>;
