// The figure that an author is editing, and the scenario and scene that follow from it.

import { isPictureName, type Picture, type PictureTraits, traitsOf } from '../../../diagrams/show.ts';
import type { Ui } from '../../../diagrams/types.ts';
import { editScenario, openSession, parseScenario } from '../../../engine/engine.ts';
import type { Command } from '../../../generated/engine.ts';
import {
  INITIAL_SCENE,
  isFigure,
  modeOf,
  NO_FIGURE,
  type Scene,
  type StatedScene,
  withDefaults,
} from '../../../scene/scene.ts';
import { isTimeless } from '../../../state/figure/outline.ts';
import { stagePanelOf } from '../../../state/state.ts';
import { sharedText } from '../../../state/your-run.ts';
import type { PageProps } from '../../card.ts';
import { storyUsOf } from '../run.ts';
import type { RunSurvey } from './survey.ts';

export interface OwnSentence {
  readonly atUs: number;
  readonly latestUs: number;
  readonly command: Extract<Command, { type: 'say' }>;
}

export interface FigureDraft {
  /** The scenario as it was shared. */
  readonly source: string;
  /** In the order of time. They replace the `say` lines of the source. */
  readonly sentences: readonly OwnSentence[];
  /** The fields that the author chooses directly. */
  readonly fields: Partial<Scene>;
  /** A still figure shows the end of the clip, and an endless one has only its start. */
  readonly clip: Ui['window'];
  readonly playback: 'still' | 'once' | 'loop' | 'endless';
  readonly autoplays: boolean;
  readonly theme: '' | 'light' | 'dark';
}

export type EditDraft = (changes: Partial<FigureDraft>) => void;

/** The scenario that the editor starts from. If the stage shows the messages of a read that was only tried, it gets that read. */
export function sourceOf({ viewModel, state }: PageProps): string {
  if (isFigure(state.scene)) return viewModel.text;
  const text = sharedText(viewModel, state);
  const reads = state.stagePanels.fiveReads;
  const tried = reads?.rows.find(({ way }) => way === state.scene.messagesOf && way !== reads.played);
  if (!reads || !tried) return text;
  const session = openSession(text);
  try {
    session.seek(reads.atUs);
    session.branchWith(tried.commands);
    return session.text();
  } finally {
    session.free();
  }
}

/** The figure that the page shows, or else a loop of what the sender has done. */
export function firstDraft(props: PageProps, source: string, survey: RunSurvey): FigureDraft {
  const { scene, figure, prefersStill } = props.state;
  const linkedUs = scene.atUs;
  const says = parseScenario(source).script.filter((one): one is OwnSentence => one.command.type === 'say');
  const first = says.findIndex(({ command }) => command.text !== '');
  const common = { source, sentences: first < 0 ? [] : says.slice(first), theme: '' } as const;
  const mode = modeOf('play', scene.mode.type === 'play' ? { read: scene.mode.read } : {});
  if (!figure || !isFigure(scene)) {
    const { fields, toUs } = firstPictures(props, survey);
    const clip = clipOf(storyUsOf(props), toUs ?? survey.settledUs);
    return { ...common, fields: { ...fields, mode }, clip, playback: 'loop', autoplays: true };
  }

  const { plan, hasPlayed } = figure;
  const keys = (Object.keys(NO_FIGURE) as (keyof Scene)[]).filter(
    (key) => key !== 'clip' && key !== 'loop' && scene[key] !== INITIAL_SCENE[key],
  );
  const fields: Partial<Scene> = {
    narration: 'auto',
    ...(scene.chart === null && { pictures: plan.pictures.filter(isPictureName) }),
    ...Object.fromEntries(keys.map((key) => [key, scene[key]])),
    speed: scene.speed,
    mode,
  };
  const openedUs = Math.max(linkedUs, plan.atUs);
  let playback: FigureDraft['playback'] = 'once';
  if (scene.loop) playback = 'loop';
  else if (isTimeless(scene)) playback = 'still';
  else if (plan.toUs === null) playback = 'endless';
  else if (openedUs >= plan.toUs) playback = 'still';
  const clip =
    playback === 'still'
      ? clipOf(plan.fromUs, isTimeless(scene) ? scene.atUs : openedUs)
      : clipOf(scene.clip || scene.follow ? plan.fromUs : linkedUs, plan.toUs ?? survey.endUs);
  return { ...common, fields, clip, playback, autoplays: hasPlayed || prefersStill || playback === 'still' };
}

/** The pictures that the sender was looking at. A comparison is about one moment, which is `toUs`. */
function firstPictures(
  { state, viewModel }: PageProps,
  { operations, hasValues }: RunSurvey,
): { fields: Partial<Scene>; toUs?: number } {
  const { messagesOf, atUs } = state.scene;
  const reads = stagePanelOf(state) === 'reads' ? state.stagePanels.fiveReads : null;
  // The shared run may lack captions, which shifts the numbers of its events but not their times.
  const invokedUs = typeof messagesOf === 'number' ? viewModel.trace.event(messagesOf)?.atUs : undefined;
  const open =
    reads?.played || typeof messagesOf === 'string'
      ? operations.at(-1)
      : operations.find((one) => one.invokedUs === invokedUs);
  if (open) return { fields: { narration: 'none', pictures: ['sequence'], follow: open.follow } };
  if (reads) return { fields: { narration: 'none', pictures: ['compare'] }, toUs: atUs };
  return { fields: { narration: 'auto', pictures: hasValues ? ['cluster', 'logs'] : ['cluster'] } };
}

/** The handles of the clip move in steps of a millisecond. */
export const STEP_US = 1000;

/** A clip of at least one step. Its start gives way. */
export function clipOf(fromUs: number, toUs: number): Ui['window'] {
  return { fromUs: Math.max(0, Math.min(fromUs, toUs - STEP_US)), toUs: Math.max(toUs, STEP_US) };
}

export const isStill = ({ playback, fields }: FigureDraft): boolean =>
  playback === 'still' || isTimeless(withDefaults(fields));

/** Whether this field configures one of the pictures. */
export const usesField = (show: readonly Picture[], field: PictureTraits['field']): boolean =>
  show.some((word) => isPictureName(word) && traitsOf(word).field === field);

export function draftScene(draft: FigureDraft): StatedScene {
  const { clip, playback, autoplays: playing } = draft;
  // The mode has only the question of a comparison.
  const { mode: _, ...rest } = draft.fields;
  const fields = usesField(rest.pictures ?? [], 'modes') ? draft.fields : rest;
  // An operation that the figure follows brings its own clip.
  const hasClip = !fields.follow && typeof fields.chart !== 'string';
  if (isStill(draft))
    return { ...fields, ...(hasClip && { clip, atUs: clip.toUs }), controls: 'none', playing: false };
  if (playback === 'endless')
    return { ...fields, ...(hasClip && clip.fromUs > 0 && { atUs: clip.fromUs }), playing };
  return { ...fields, ...(hasClip && { clip }), ...(playback === 'loop' && { loop: true }), playing };
}

export function draftText({ source, sentences, playback }: FigureDraft): string {
  const kept = parseScenario(source).script.filter(({ command: { type } }) => type !== 'say');
  const ends = kept.filter(({ command }) => command.type === 'end');
  // The sort is stable, so a sentence follows the commands of its moment, but not the end.
  const script = [
    ...kept.filter((one) => !ends.includes(one)),
    ...sentences,
    ...(playback === 'endless' ? [] : ends),
  ];
  return editScenario(source, { script: script.sort((a, b) => a.atUs - b.atUs) });
}

/** The sentence that the figure shows at a time. */
export const sentenceAt = ({ sentences }: FigureDraft, atUs: number): OwnSentence | undefined =>
  sentences.findLast((one) => one.atUs <= atUs);

/** Changes the sentence that begins at this time, or adds one. An empty text removes it. */
export function withSentence(
  { sentences }: FigureDraft,
  atUs: number,
  changes: Partial<OwnSentence['command']>,
): OwnSentence[] {
  const others = sentences.filter((one) => one.atUs !== atUs);
  const before = sentences.findLast((one) => one.atUs === atUs)?.command;
  const { about, ...rest } = { type: 'say', text: '', ...before, ...changes } as const;
  const command = { ...rest, ...(about && { about }) };
  if (command.text === '') return others;
  return [...others, { atUs, latestUs: atUs, command }].sort((a, b) => a.atUs - b.atUs);
}

/** The author's choices, applied to a run that has changed since. They are dropped if it has other servers. */
export function carriedOver(kept: FigureDraft, fresh: FigureDraft): FigureDraft {
  const { source, clip } = fresh;
  if (parseScenario(source).servers !== parseScenario(kept.source).servers) return fresh;
  const sentences =
    kept.fields.narration === 'own'
      ? kept.sentences.filter(({ atUs }) => atUs <= clip.toUs)
      : fresh.sentences;
  return { ...kept, source, clip, sentences };
}
