// Shares the run of the playground's own stage, as a story of panels or as the stage itself. The sender sees the same dialog for both.

import { nothing } from 'lit-html';
import { isRefusal } from '../../base/engine/engine.ts';
import { isMoveByMove } from '../../base/engine/scenario.ts';
import { t, translatable } from '../../base/translations/t.ts';
import { memo } from '../../diagrams/memo.ts';
import { MAX_EVENTS } from '../../diagrams/trace-queries/excerpt.ts';
import { websiteOf } from '../../stage/panels/website.ts';
import type { SceneLink } from '../../stage/scene/url.ts';
import { languageOf } from '../../stage/state/language.ts';
import { RULE_POINTER } from '../../stage/state/moment-rule.ts';
import { namesForFigure } from '../../stage/state/regions.ts';
import { stagePanelOf } from '../../stage/state/state.ts';
import { sharedTitle } from '../../stage/state/your-run.ts';
import { type StoryObstacle, storyOfRun } from '../what-if/run-to-story.ts';
import { caseVersion } from './figure.ts';
import type { Chosen, Shareable } from './form.ts';
import { radioGroup, withTranslations } from './inputs.ts';
import { type RunOptions, shareableRun } from './run.ts';
import { answerOptionsOf, hasAnswer, isChineseFigure, stageRule, stageSentence } from './run-answer.ts';
import type { ShareProps } from './state.ts';
import { type StoryOptions, shareableStory } from './story.ts';

interface CaseOptions extends RunOptions, StoryOptions {
  readonly isStage: boolean;
}

const FORMS = [
  [false, translatable('A story of panels')],
  [true, translatable('The stage')],
] as const;

const OBSTACLES: Readonly<Record<StoryObstacle, string>> = {
  noMoves: translatable('a story needs at least one move'),
  fixedStart: translatable('the moves that are folded into Start cannot be retold as panels'),
  tooLong: translatable('this run is too long for a story of panels'),
  otherEnding: translatable('a story of these moves would end differently'),
};

interface SharedStory extends Shareable<StoryOptions> {
  /** The time of each panel in the run. */
  readonly stopsUs: readonly number[];
}

/** The page draws the dialog again after each action. */
const knownStories = memo<SharedStory | StoryObstacle>();

export function shareableCase(props: ShareProps, shown: SceneLink): Shareable<CaseOptions> {
  const stage: Shareable<CaseOptions> = shareableRun(props, shown);
  const knownStory = () => knownStories(shown, [], () => storyOf(props));
  /** The embed opens at the panel that the sender has chosen for the link. */
  function stageFor(chosen: Chosen<CaseOptions>): Shareable<CaseOptions> {
    const form = stage.variant?.(chosen) ?? stage;
    const story = chosen.tab === 'embed' && chosen.deciding ? knownStory() : null;
    if (story === null || typeof story === 'string') return form;
    const pointedUs = story.stopsUs[(chosen.deciding ?? 0) - 1];
    return {
      ...form,
      inputs: (chosen, choose) => form.inputs?.({ ...chosen, pointedUs }, choose),
      snippet: (chosen, withFingerprint) => form.snippet({ ...chosen, pointedUs }, withFingerprint),
    };
  }
  function variant(chosen: Chosen<CaseOptions>): Shareable<CaseOptions> {
    const { isStage = suitsStage(chosen, props, shown) } = chosen;
    const story = isStage ? null : knownStory();
    const obstacle = typeof story === 'string' ? story : null;
    const form = story === null || typeof story === 'string' ? stageFor(chosen) : story;
    return {
      ...form,
      embeds: form === story ? ['tag', 'frame', 'block', 'picture'] : form.embeds,
      ...(obstacle && {
        about: (chosen) =>
          t('# This shares the stage, because #.', stage.about(chosen), t(OBSTACLES[obstacle])),
      }),
      options: (chosen, choose) => [
        obstacle
          ? nothing
          : radioGroup(t('What to share'), isStage, withTranslations(FORMS), (isStage) =>
              choose({ isStage }),
            ),
        form.options?.(chosen, choose),
      ],
      links: stage.links,
    };
  }
  return { ...stage, variant };
}

/**
 * A story makes the better page for a question. But it has no other variations, no open card or panel, and none of the stage's options.
 * And as an embed, it is longer than a screen and has no buttons to play with.
 */
function suitsStage(chosen: Chosen<CaseOptions>, props: ShareProps, shown: SceneLink): boolean {
  if (chosen.tab === 'embed') return true;
  const { state, viewModel } = props;
  const { start, view, speed, plays, presents, explores } = chosen;
  if ([start, view, speed, plays, presents, explores].some((option) => option !== undefined)) return true;
  const options = answerOptionsOf(chosen, props);
  const isAnswer = hasAnswer(options) || isChineseFigure({ ...options, tab: chosen.tab });
  const { scenario } = viewModel;
  // A position without moves is shared to be played on.
  if (isMoveByMove(scenario))
    return !isAnswer && (Boolean(shown.run?.others?.length) || !scenario.fork?.moves.length);
  const panel = stagePanelOf(state);
  return !isAnswer || state.scene.selection !== null || panel === 'reads' || panel === 'timeouts';
}

/** The story of a run with timers ends at the playhead. */
function storyOf(props: ShareProps): SharedStory | StoryObstacle {
  const { viewModel, state } = props;
  const { frame, forkable, scenario } = viewModel;
  const isTimed = !isMoveByMove(scenario);
  if (isTimed && frame.seq > MAX_EVENTS) return 'tooLong';
  let text = viewModel.text;
  try {
    if (isTimed) text = forkable.forkedText();
  } catch (thrown) {
    if (isRefusal(thrown)) return 'tooLong';
    throw thrown;
  }
  const names = namesForFigure(state, viewModel);
  const title = sharedTitle(viewModel, state);
  const language = languageOf(state);
  const isInTimedPart = frame.atUs < (scenario.fork?.atUs ?? Infinity);
  function storyIn(lang: string | null) {
    const shown = { atUs: frame.atUs, title, ...(isInTimedPart && lang === language && timedMoment(props)) };
    return storyOfRun(forkable.reopen(text), { lang, names }, shown);
  }
  const story = storyIn(language);
  if ('obstacle' in story) return story.obstacle;
  function inChinese(): string | null {
    const translated = storyIn('zh');
    return 'text' in translated ? translated.text : null;
  }
  const chinese = language ? undefined : { label: 'In Chinese (中文)', text: inChinese };
  const { question, comment } = answerOptionsOf({}, props);
  const usual = { question, comment, deciding: story.panel };
  const version = caseVersion({ label: t('This run'), text: story.text }, state, chinese, usual);
  return { ...shareableStory([version], websiteOf(state)), stopsUs: story.stopsUs };
}

const timedMoment = (props: ShareProps) => ({
  sentence: stageSentence(props),
  ruleEvent: RULE_POINTER.write(stageRule(props)?.pointer ?? null),
});
