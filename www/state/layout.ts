// The layouts of the page and the views in them. All lengths are CSS pixels.

import type { Size } from '../diagrams/types.ts';

/** `wide`: all views side by side. `medium`: two columns, with some views as tabs. `narrow`: one view at a time. */
export type Layout = 'wide' | 'medium' | 'narrow';

/** Which controls the page shows around the views: all, the footer of the stage with its five controls, only those for time, the one button of a stage in an article, or none. */
export const CHROMES = ['all', 'explore', 'time', 'play', 'none'] as const;
export type Chrome = (typeof CHROMES)[number];

/** Reads the attribute `controls`. An unknown value means `all`. */
export const parseChrome = (name: string | null): Chrome =>
  CHROMES.find((chrome) => chrome === name?.trim().toLowerCase()) ?? 'all';

/** The views. Each of them can be shown alone. `stage` tells the story of the run, one step at a time. */
export const VIEWS = [
  'cluster',
  'logs',
  'space-time',
  'events',
  'reads',
  'controls',
  'scenario',
  'stage',
] as const;
export type View = (typeof VIEWS)[number];
/** The views that can be next to each other. */
export type WorkbenchView = Exclude<View, 'stage'>;

export const VIEW_NAMES: Record<View, string> = {
  cluster: 'Cluster',
  logs: 'Logs',
  'space-time': 'Space-time',
  events: 'Events',
  reads: 'Reads',
  controls: 'Controls',
  scenario: 'Scenario',
  stage: 'Stage',
};

/** The view that the attribute `view` names: `cluster`, `logs`, `space-time`, `events`, `reads`, `controls`, `scenario` or `stage`; `null` for all of them. */
export const parseView = (name: string | null): View | null =>
  VIEWS.find((view) => VIEW_NAMES[view].toLowerCase() === name?.trim().toLowerCase()) ?? null;

/** The height of a stage in an article, with the link below it. embed/in-article.css has it too. */
export const ARTICLE_HEIGHT = 428;

/** The height of *Ask the logs* in a frame. */
export const QUESTION_HEIGHT = 640;

/** The layout for an element of this size. */
export function layoutFor({ width, height }: Size): Layout {
  if (width < 640 || height < 460) return 'narrow';
  return width >= 1100 && height >= 640 ? 'wide' : 'medium';
}

/** The dividers between two panes, named after the pane that they resize. */
export type Divider = 'cluster' | 'side' | 'editor' | 'space-time' | 'lower' | 'text' | 'reads';
