// The kinds of figure that an author chooses from, and how each changes the text.

import { isRefusal } from '../../../base/engine/engine.ts';
import {
  isClickable,
  isPictureName,
  PICTURE_NAMES,
  type PictureName,
  timeOf,
} from '../../../diagrams/show.ts';
import { withFigure } from '../../../features/figures/export/figure-files.ts';
import { PICTURES } from '../../../features/figures/pictures/table.ts';
import { isTimeless } from '../../../features/figures/state/outline.ts';
import { type Scene, withDefaults } from '../../../stage/scene/scene.ts';
import type { RunSurvey } from '../../../stage/state/run-survey.ts';
import { justAfter, type OwnSentence, withSentence } from '../sentences.ts';
import { changedText, type DraftChanges, type FigureDraft, usesField, usualPictures } from './draft.ts';

export type Kind = PictureName | 'storyboard';

const NO_INPUTS = {
  buttons: null,
  slider: null,
  serverClick: null,
  rerun: false,
  isPlayable: false,
} as const;
/** So many stills fit in one row. */
const FIRST_STILLS = 4;

export function kindsOf({ isRaft }: RunSurvey): Kind[] {
  const pictures = PICTURE_NAMES.filter((name) => {
    const { isCommon = false, needsRaft = false } = PICTURES[name].button ?? {};
    return isCommon && (isRaft || !needsRaft);
  });
  return [...pictures, 'storyboard'];
}

export const kindLabel = (kind: Kind): string =>
  kind === 'storyboard' ? 'Storyboard' : (PICTURES[kind].button?.label ?? kind);

export const kindOf = ({ fields }: FigureDraft): Kind | undefined =>
  fields.storyboard ? 'storyboard' : fields.pictures?.find(isPictureName);

/** The changes for other pictures. The fields of the pictures that are gone go with them. */
export function withPictures(draft: FigureDraft, survey: RunSurvey, changes: Partial<Scene>): DraftChanges {
  const pictures = changes.pictures ?? [];
  const before = withDefaults(draft.fields);
  // The latest operation is usually the one that the author has just tried. A story is shown whole.
  const follow =
    draft.story || usesField(before.pictures ?? [], 'follow')
      ? before.follow
      : (survey.operations.at(-1)?.follow ?? null);
  const fields = {
    ...draft.fields,
    chart: null,
    follow: usesField(pictures, 'follow') ? follow : null,
    modes: usesField(pictures, 'modes') ? before.modes : null,
    ...(!pictures.some(isClickable) && { serverClick: null }),
    ...changes,
  };
  const startsMoving = isTimeless(before) && !isTimeless(withDefaults(fields));
  if (!startsMoving) return { fields };
  return draft.story ? { fields, playback: 'steps' } : { fields, playback: 'loop', autoplays: true };
}

/** A picture of a whole clip says most when it is fully drawn, and a picture of a moment when it moves. */
function playbackOf(kind: PictureName, draft: FigureDraft): DraftChanges {
  if (draft.story || draft.playback === 'steps') return {};
  const before = kindOf(draft) ?? 'storyboard';
  const wasStillByChoice = draft.playback === 'still' && !isTimeless(withDefaults(draft.fields));
  const isMoment = timeOf(kind) === 'moment';
  if (wasStillByChoice) return isMoment ? {} : { momentUs: draft.clip.toUs };
  if (timeOf(before) === timeOf(kind)) return {};
  return isMoment ? { playback: 'loop', autoplays: true } : { playback: 'once', autoplays: false };
}

/** The figure's text after its author has chosen a kind. */
export async function asKind(draft: FigureDraft, survey: RunSurvey, kind: Kind): Promise<string> {
  if (kind !== 'storyboard') {
    const pictures = kind === 'cluster' ? usualPictures(survey, draft.story !== null) : [kind];
    const changes = withPictures(draft, survey, { pictures, storyboard: false });
    return changedText(draft, { ...changes, ...playbackOf(kind, draft) });
  }
  const fields = {
    ...NO_INPUTS,
    cases: null,
    storyboard: true,
    narration: null,
    pictures: usualPictures(survey).slice(-1),
  };
  const changes = withPictures(draft, survey, fields);
  const { fromUs, toUs } = draft.clip;
  if (
    draft.story ||
    draft.sentences.some(({ atUs, command }) => command.text !== '' && atUs >= fromUs && atUs <= toUs)
  )
    return changedText(draft, changes);
  try {
    return changedText(draft, { ...changes, sentences: await automaticSentences(draft) });
  } catch (thrown) {
    if (!isRefusal(thrown)) throw thrown;
    return changedText(draft, changes); // the preview asks for sentences
  }
}

/** The author's sentences, and a few of the automatic ones from the clip. */
function automaticSentences({ text, clip, sentences }: FigureDraft): Promise<readonly OwnSentence[]> {
  return withFigure(text, { narration: 'auto', clip }, async (figure) => {
    await figure.simulateTo(clip.toUs);
    const all = figure.momentAt(clip.toUs).narration?.steps ?? [];
    const steps = all.filter(({ atUs, text }) => text !== '' && atUs >= clip.fromUs && atUs <= clip.toUs);
    const count = Math.min(FIRST_STILLS, steps.length);
    let result = sentences;
    for (let n = 1; n <= count; n++) {
      const step = steps[Math.ceil((n * steps.length) / count) - 1];
      if (step) result = withSentence(result, Math.min(justAfter(step.atUs), clip.toUs), { text: step.text });
    }
    return result;
  });
}
