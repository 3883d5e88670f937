// A figure with a goal: the task card, the latest position, and the allowed moves. Its height stays while the reader plays.

import { html, nothing, svg, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { shortcutKey } from '../../../base/browser/shortcut-key.ts';
import { serverNames } from '../../../base/engine/scenario.ts';
import { t, withLabels } from '../../../base/translations/t.ts';
import { labelOf } from '../../../diagrams/appearance.ts';
import { clamp } from '../../../diagrams/geometry.ts';
import { memo } from '../../../diagrams/memo.ts';
import { classes } from '../../../diagrams/selectable.ts';
import { MoveWording } from '../../../stage/moves/offers/wording.ts';
import { placeholder } from '../../../stage/panels/placeholder.ts';
import { websiteOf } from '../../../stage/panels/website.ts';
import { puzzleFigureSheet } from '../../../stage/style/sheets.ts';
import { type DrawnPosition, drawPosition } from '../../figures/layout/position.ts';
import { besidesPosition, POSITION_ZOOM } from '../../figures/layout/puzzle-height.ts';
import { legendOf } from '../../figures/layout/story.ts';
import { svgOf } from '../../figures/layout/story-pictures.ts';
import { contentWidth, ON_CARD } from '../../figures/state/surroundings.ts';
import { problemNotice } from '../../figures/view/figure.ts';
import { serverButton } from '../../figures/view/server-buttons.ts';
import { linkTo, visit } from '../../what-if/view/links.ts';
import { CATALOG } from '../catalog-code.ts';
import { puzzleLabels } from './language.ts';
import style from './puzzle-figure.css?inline';
import '../../what-if/view/styles.ts';
import { Directive, directive, type ElementPart } from 'lit-html/directive.js';
import { answerUrl } from '../../../run/scenario/answer-url.ts';
import { menuActions } from '../../../stage/panels/stage/move-menus.ts';
import { scenarioOf } from '../../../stage/state/history/scenarios.ts';
import { isSolved, type Standing, stagePuzzle, standingOf } from '../standing.ts';
import type { PuzzleProps, StateWithPuzzle } from '../state.ts';
import { actionsOf, cardOf } from './card.ts';
import { nextOfSolution, type PuzzleMovesProps, puzzleMoves } from './figure-moves.ts';
import { puzzleOnStage } from './stage-link.ts';
import { taskCard } from './task-card.ts';

puzzleFigureSheet.replaceSync(style);

/** In a wider figure the picture is centred, and in a narrower one it is scaled down. */
const WIDTHS = { least: 264, most: 700 };

const positions = memo<DrawnPosition>();

export function livePuzzle(props: PuzzleProps, width: number): TemplateResult {
  const { viewModel, state } = props;
  if (state.scene.puzzleName && !CATALOG.request()) return placeholder(CATALOG);
  const standing = standingOf(state, viewModel);
  if (!standing) return html`<div class="figure">${problems(props)}</div>`;
  return puzzleFigure(props, standing, contentWidth(width, state.surroundings ?? ON_CARD));
}

function problems(props: PuzzleProps): TemplateResult {
  const { error } = stagePuzzle(props.state);
  return html`${problemNotice(props)}${error && html`<p class="figure-problem" role="alert">${error}</p>`}`;
}

function puzzleFigure(props: PuzzleProps, standing: Standing, room: number): TemplateResult {
  const { viewModel, state, dispatch } = props;
  const { scene, surroundings = ON_CARD } = state;
  const { puzzle } = standing;
  const width = clamp(Math.floor(room / POSITION_ZOOM), WIDTHS.least, WIDTHS.most);
  const draw = (run: string) =>
    positions(puzzle, [run, width, scene.pictures, scene.names, scene.lang, scene.labels], () =>
      drawPosition(run, { ...scene, goal: puzzle.fields.goal }, viewModel, width),
    );
  const [start, position] = [draw(puzzle.position), draw(standing.text)];
  const height = Math.ceil(POSITION_ZOOM * (start.picture?.height ?? 0));
  const names = new Map([...serverNames(scenarioOf(puzzle.position)), ...Object.entries(scene.names ?? {})]);
  const wording = new MoveWording(scene, names);
  const actions = menuActions(state.moveMenu, {
    move: (move) => dispatch({ type: 'movesMade', moves: [move] }),
    openMenu: (menu) => dispatch({ type: 'menuOpened', menu }),
  });
  function keyPressed(event: KeyboardEvent): void {
    const isUndo = (event.ctrlKey || event.metaKey) && shortcutKey(event) === 'z';
    if (isUndo) dispatch({ type: event.shiftKey ? 'redoRequested' : 'undoRequested' });
    else if (event.key === 'Escape' && state.moveMenu.type === 'choice') actions.closeMenu();
    else return;
    event.preventDefault();
    event.stopPropagation();
  }
  const stageLink = websiteOf(state) ? stageButton(props, standing) : nothing;
  const moves = { ...props, standing, wording, actions, rulesOff: position.rulesOff, stageLink };
  const question = state.moveMenu.type === 'choice' ? state.moveMenu.choice : null;
  const sizes = `height:${height + (start.legend?.height ?? 0) + besidesPosition(puzzle.fields, room, surroundings)}px;--picture-height:${height}px`;
  return html`<div class=${classes('figure puzzle-figure', state.puzzle?.isChoosingRule && 'asks-rule', surroundings.hasCard && 'on-card')} lang=${scene.lang || nothing}
    .style=${sizes} @keydown=${keyPressed} @click=${(event: MouseEvent) => followLink(event, state)} ${focusesNext(standing.text, question ?? state.puzzle?.isSolutionShown)}>
    ${problems(props)}${withLabels(puzzleLabels(scene.lang), () => figureCard(moves))}
    ${positionView(position, moves)}${puzzleMoves(moves)}
  </div>`;
}

/** The card has no way to other puzzles, and no free play. */
function figureCard(props: PuzzleMovesProps): TemplateResult {
  const { state, dispatch, standing, wording } = props;
  const { builtIn, claim } = standing;
  const card = cardOf(standing, state, wording);
  const { showHint, toggleRules, chooseRule, showSolution } = actionsOf(standing, props);
  const website = websiteOf(state);
  const solved = card.solved && {
    ...card.solved,
    answerUrl: builtIn && website ? website + answerUrl(builtIn.answer) : undefined,
  };
  const openTwin = () => dispatch({ type: 'puzzleCommanded', command: { type: 'openTwin' } });
  return taskCard(
    {
      ...card,
      place: t(state.puzzle?.isTwin ? 'Now without that rule' : 'Puzzle'),
      solved,
    },
    {
      showHint,
      toggleRules,
      chooseRule,
      showSolution: nextOfSolution(standing, state) ? undefined : showSolution,
      openTwin: claim === 'right' ? openTwin : undefined,
    },
  );
}

/** A link of the card must not replace the post, or open inside an iframe. */
function followLink(event: MouseEvent, state: StateWithPuzzle): void {
  const link = (event.target as Element).closest('a');
  if (!link) return;
  event.preventDefault();
  visit(state, link.href);
}

/** Moves the focus on when the button that had it is gone, or belongs to another question. The tools below the moves keep it. */
class FocusesNext extends Directive {
  #shown: readonly unknown[] | undefined;

  render(_run: string, _question: unknown): void {}

  override update({ element }: ElementPart, shown: [string, unknown]): void {
    const isNew = this.#shown?.some((value, i) => value !== shown[i]);
    this.#shown = shown;
    const focused = element.querySelector(':focus');
    if (!isNew || !focused) return;
    requestAnimationFrame(() => {
      if (focused.isConnected && focused.closest('.moves-tools')) return;
      const next =
        element.querySelector<HTMLElement>('.moves h3') ?? element.querySelector<HTMLElement>('.task-card');
      next?.focus({ preventScroll: true });
      next?.scrollIntoView({ block: 'nearest' });
    });
  }
}

const focusesNext = directive(FocusesNext);

function positionView(
  { picture, legend, result }: DrawnPosition,
  { state: { moveMenu }, standing, wording, actions }: PuzzleMovesProps,
): TemplateResult {
  const { choice: pick, chosen = [] } = moveMenu.type === 'choice' ? moveMenu : {};
  const buttons = picture?.parts.map(({ box, servers = [] }) =>
    servers.map((server) => {
      const { id } = server;
      if (!pick?.candidates.includes(id)) return nothing;
      const label = wording.label(chosen.includes(id) ? 'Deselect #' : 'Select #', id);
      return svg`<g class=${classes(chosen.includes(id) && 'is-chosen')}>${serverButton(
        box,
        server,
        label,
        () => actions.pressServer(id),
      )}</g>`;
    }),
  );
  const last = standing.next.moves.at(-1);
  let sentence = isSolved(standing)
    ? ''
    : wording.label('Choose a move, and then its servers in the picture.');
  if (last) sentence = result || wording.move(last);
  return html`<div class="puzzle-position">
      <div role="img" aria-label=${picture?.description}><div inert>${guard([picture], () => picture && svgOf(picture))}</div></div>
      <div class="figure-servers">${picture && svgOf({ ...picture, content: buttons })}</div>
    </div>
    ${legend && legendOf({ ...legend, svg: svgOf(legend) })}
    <p class=${classes('puzzle-result', !last && 'soft')} role="status">${sentence}</p>`;
}

function stageButton({ viewModel, state }: PuzzleProps, { puzzle, text }: Standing): TemplateResult {
  async function press(): Promise<void> {
    const url = await linkTo(state, puzzleOnStage(puzzle, state.scene, text));
    if (url) visit(state, url);
  }
  return html`<button type="button" class="variation-link to-stage" @click=${press}>${labelOf(viewModel.ui, 'Open in Raft Playground')}</button>`;
}
