// Shares the puzzle of the playground's own stage. Unless the sender adds their answer, nothing in the dialog or the link reveals it.

import { html, nothing } from 'lit-html';
import { fileStemOf } from '../../base/browser/download.ts';
import { parseScenario } from '../../base/engine/engine.ts';
import { Lazy } from '../../base/engine/lazy.ts';
import { t } from '../../base/translations/t.ts';
import { figureTextOf } from '../../stage/scene/figure-link.ts';
import { type Scene, type StatedScene, writeScene } from '../../stage/scene/scene.ts';
import type { SceneLink } from '../../stage/scene/url.ts';
import { languageOf } from '../../stage/state/language.ts';
import { IMAGE_WIDTHS } from '../figures/export/story.ts';
import { linkWithoutSolution } from '../figures/export/unsolved-link.ts';
import type { Chosen, Shareable, ShareTab } from '../share/form.ts';
import { imageNotLoaded } from '../share/image-box.ts';
import { checkbox } from '../share/inputs.ts';
import { snippetOf } from '../share/link-snippet.ts';
import { type Standing, vouchedCode } from './standing.ts';
import type { PuzzleProps } from './state.ts';
import { textsOf } from './texts.ts';
import { standingOn } from './view/stage.ts';
import { puzzleOnStage } from './view/stage-link.ts';

interface Options {
  /** The sender's moves, or their claim that it cannot be done. */
  readonly hasAnswer: boolean;
  readonly hasSolution: boolean;
  readonly presents: boolean;
}

const FIGURE = new Lazy(() => import('../share/figure-snippet.ts'));
const FILES = new Lazy(() => import('../figures/export/figure-files.ts'));

const ABOUT: Readonly<Record<ShareTab, string>> = {
  link: 'A link to this puzzle, for somebody else to solve. Nothing is uploaded.',
  image: 'An image of the task and the position, for a slide or a worksheet.',
  embed: 'Put this puzzle into a blog or a course, where readers can solve it.',
};

/** `null` if the stage has no puzzle. */
export function shareablePuzzle(props: PuzzleProps): Shareable<Options> | null {
  const standing = standingOn(props);
  if (!standing) return null;
  const { state } = props;
  const { puzzle, builtIn, next } = standing;
  const title = state.puzzle?.title ?? '';
  const canAnswer = next.moves.length > 0 || state.scene.claim !== null;
  const code = vouchedCode(standing);
  const knowsSolution = puzzle.fields.solve !== null || puzzle.impossible !== null;

  function optionsOf(chosen: Chosen<Options>): Options {
    const { tab, hasAnswer = state.puzzle?.sharesAnswer ?? false, presents = false } = chosen;
    // Anybody can read a solution in a URL. But a built-in puzzle's link has only its name, and a talk or a post shows the solution.
    const { hasSolution = builtIn !== undefined || tab !== 'link' || presents } = chosen;
    return { hasAnswer: hasAnswer && tab === 'link', hasSolution, presents: presents && tab === 'link' };
  }

  return {
    embeds: ['tag', 'frame', 'block'],
    playgroundUrl: state.playgroundUrl,
    ifTooLong: t('This puzzle is too long for a link. Embed it as HTML or Markdown instead.'),
    about: (chosen) =>
      optionsOf(chosen).hasAnswer
        ? t('A link to your answer, which is checked again when it is opened. Nothing is uploaded.')
        : t(ABOUT[chosen.tab]),
    async snippet(chosen, withFingerprint) {
      const link = linkOf(standing, optionsOf(chosen), props);
      if (chosen.tab !== 'embed') return snippetOf(link, title, withFingerprint);
      const { mode: _, view: __, ...fields } = link.scene;
      // The text of a built-in puzzle needs its task, so that the figure can reserve its height.
      const { task, goal } = puzzle.fields;
      const stated = writeScene({ task, goal, ...fields, names: namesOf(props) });
      const text = figureTextOf(link.run?.text ?? puzzle.position, stated);
      return (await FIGURE.load()).embedSnippet(text, withFingerprint);
    },
    image(chosen) {
      const text = optionsOf(chosen).hasAnswer ? props.viewModel.text : puzzle.position;
      return { key: text, stem: fileStemOf(title), draw: (signal) => imageOf(text, standing, props, signal) };
    },
    inputs(chosen, choose) {
      if (chosen.tab === 'image') return nothing;
      const { hasAnswer, hasSolution } = optionsOf(chosen);
      const withAnswer = checkbox(t('With my answer'), hasAnswer, (hasAnswer) => choose({ hasAnswer }));
      const leaveOut = checkbox(t('Without the solution'), !hasSolution, (isOn) =>
        choose({ hasSolution: !isOn }),
      );
      return html`<div class="share-choices">${canAnswer && chosen.tab === 'link' ? withAnswer : nothing}${knowsSolution ? leaveOut : nothing}</div>`;
    },
    footer:
      code &&
      html`<p class="soft task-code" title=${t('Two links with the same ID have the same position, goal and allowed moves.')}>${t('Puzzle ID #', code)}</p>`,
    options: (chosen, choose) =>
      chosen.tab === 'link'
        ? checkbox(t('Open in Present'), optionsOf(chosen).presents, (presents) => choose({ presents }))
        : nothing,
  };
}

function namesOf({ state: { scene } }: PuzzleProps): Scene['names'] {
  return scene.mode.type === 'play' ? scene.mode.clientNames : null;
}

/** A link has only the current variation, because another one can be the solution that the sender has looked up. */
function linkOf({ puzzle, builtIn }: Standing, options: Options, props: PuzzleProps): SceneLink {
  const { hasAnswer, hasSolution, presents } = options;
  const { scene } = props.state;
  // A built-in puzzle's name leads to its solution, so a link without the solution has the puzzle's texts instead.
  const { task = null, clue = null } = textsOf(puzzle, builtIn);
  const fields = hasSolution ? puzzle.fields : { ...puzzle.fields, task, clue };
  const link = puzzleOnStage(
    { ...puzzle, fields },
    {
      puzzleName: (hasSolution && builtIn?.name) || null,
      names: namesOf(props),
      lang: languageOf(props.state),
      isHelped: hasAnswer && scene.isHelped,
    },
    hasAnswer ? props.viewModel.text : puzzle.position,
  );
  const stated = {
    ...link.scene,
    ...(hasAnswer && { claim: scene.claim }),
    ...(presents && { isPresenting: true }),
  };
  const whole = { ...link, scene: stated };
  return hasSolution ? whole : linkWithoutSolution(whole);
}

async function imageOf(
  text: string,
  { puzzle, builtIn }: Standing,
  props: PuzzleProps,
  signal: AbortSignal,
): Promise<string> {
  const { figureFile } = await FILES.load().catch(imageNotLoaded);
  const atUs = parseScenario(text).endUs;
  const scene: StatedScene = {
    mode: { type: 'figure', read: {} },
    pictures: ['cluster', 'logs'],
    narration: 'none',
    names: namesOf(props),
    asked: textsOf(puzzle, builtIn).task ?? null,
    lang: languageOf(props.state),
    atUs,
  };
  const request = {
    format: 'svg',
    width: IMAGE_WIDTHS.wide,
    theme: 'light',
    atUs,
    signal,
    report() {},
  } as const;
  return (await figureFile(text, scene, request)).text();
}
