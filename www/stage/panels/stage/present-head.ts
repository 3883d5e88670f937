// The head of *Present*: the title of the current or the announced move, a line about its variations, and the lecturer's tools.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { sentencesText, titleText } from '../../../diagrams/moves/heading.ts';
import type { ListedMove } from '../../../diagrams/moves/types.ts';
import { liveFlow } from '../../../diagrams/trace-queries/flow/live.ts';
import type { Journal } from '../../../diagrams/trace-queries/journal/journal.ts';
import { MoveList } from '../../moves/list/move-list.ts';
import { rulesPhrase } from '../../moves/list/outcome-words.ts';
import { joined, phrase } from '../../moves/list/phrases.ts';
import { numberAt } from '../../moves/moments.ts';
import { nameOfMove, nameOfUnseenMove } from '../../moves/move-name.ts';
import { rulesOf } from '../../moves/rule-sets.ts';
import { movesOf, type RunMove } from '../../moves/run-moves.ts';
import { statedMove } from '../../moves/stated-move.ts';
import { togglePresent } from '../../state/actions.ts';
import { offersAnalysis, offersFlow } from '../../state/flow.ts';
import { moveNotesOf, type State } from '../../state/state.ts';
import { entryUs } from '../../state/talk/route.ts';
import type { PageProps } from '../card.ts';
import { insteadPrompt } from '../flow/instead.ts';
import { icons } from '../icons.ts';
import type { TaskTalk } from '../slots.ts';
import { NO_REQUEST, showsLines, showsMoves } from './present-keys.ts';
import { insteadButton, variationButtons, withoutCaption } from './present-variations.ts';
import { liveRegion } from './sentence.ts';
import { rulesButton } from './tools.ts';

/** A longer title is set in smaller type, and shares its second line with the variations. */
const LONG_TITLE = 32;
const MOST_ANNOUNCED = 3;

/** `ending` is what the sentence adds after the last stop. */
export function presentHead(
  props: PageProps,
  announced: readonly RunMove[],
  puzzle: TaskTalk | null,
  ending: string,
): TemplateResult {
  const { viewModel, state } = props;
  const { ui } = viewModel;
  const current = currentMove(props);
  const next = nextMove(props, announced);
  const move = next ?? current;
  const title = puzzle?.title ?? (move ? titleText(ui, move.heading) : viewModel.frame.title);
  const { earlier } = moveNotesOf(state);
  const rules = earlier ? titleText(ui, rulesPhrase(rulesOf(viewModel.scenario), earlier.rules)) : '';
  const notice = noticeOf(props, next !== null);
  const told = [puzzle?.title, puzzle?.sentence, ending].filter(Boolean).join(' ');
  const spoken = notice || (next ? `${t('Next:')} ${title}` : told);
  const note = puzzle?.note ? html`<span class="goal">${puzzle.note}</span>` : comparison(props, move);
  return html`<div class="present-head">
    ${tools(props, current && move)}
    <div class="present-move ${title.length + rules.length > LONG_TITLE ? 'long' : ''}">
      <h1>${next ? html`<span class="next">${t('Next:')}</span> ` : numberOf(puzzle?.title ? null : move)}${title}${rules ? html` <span class="rules">${rules}</span>` : nothing}</h1>
      <p>${notice ? html`<b>${notice}</b>` : [note, variationButtons(next ? null : (move?.number ?? 0), props)]}</p>
    </div>
    ${liveRegion(spoken)}
  </div>`;
}

const numberOf = (move: ListedMove | null): TemplateResult | typeof nothing =>
  move && move.number > 0 ? html`<span class="number">${move.number}</span> ` : nothing;

function noticeOf(props: PageProps, isAnnouncing: boolean): string {
  const { state } = props;
  if (state.talk.screen === 'escaped') return t('Press Esc again to end the talk, or F5 for full screen.');
  const isAtEntry = !isAnnouncing && entryUs(state) === state.scene.atUs;
  return insteadPrompt(props) || (isAtEntry ? t('Back here, for another ending.') : '');
}

/** What followed under other rules waits until the move has had an effect. */
function comparison({ viewModel }: PageProps, move: ListedMove | null): TemplateResult | typeof nothing {
  if (!move || move.earlier.length === 0 || viewModel.frame.atUs <= move.atUs) return nothing;
  const clauses = move.earlier.map(({ clause }) => clause);
  return html`<span class="earlier">${t('Compare:')} ${sentencesText(viewModel.ui, clauses)}</span>`;
}

/** The announced moves as one. Only the first names roles, because the others would give an election away. */
function nextMove({ viewModel }: PageProps, announced: readonly RunMove[]): ListedMove | null {
  const [first, ...others] = announced.map(withoutCaption).flatMap(stepByStep);
  if (!first) return null;
  const { scenario } = viewModel;
  const names = [
    viewModel.query((session) => nameOfMove(first, session)),
    ...others.map((move) => nameOfUnseenMove(move, scenario.servers)),
  ];
  const rest = names.splice(MOST_ANNOUNCED).length;
  if (rest > 0) names.push(phrase('# more', rest));
  const { atUs } = first;
  return { number: numberAt(atUs, scenario), atUs, heading: joined('#; #', names), outcome: [], earlier: [] };
}

/** An author's move can have more steps than the title has room for. */
function stepByStep(move: RunMove): RunMove[] {
  const { typed } = move;
  if (!typed || statedMove(typed)) return [move];
  return typed.steps.map((step) => ({ ...move, typed: { ...typed, steps: [step] } }));
}

const lists = new WeakMap<Journal, MoveList>();

/** The move at the playhead. `null` if the run has no list of moves. */
function currentMove({ viewModel, state, dispatch }: PageProps): ListedMove | null {
  if (!offersFlow(viewModel, state)) return null;
  const { scenario, frame, reachedUs } = viewModel;
  const { reader, isBehind } = viewModel.query((session) =>
    liveFlow(session, viewModel, movesOf(scenario).moves),
  );
  if (isBehind) requestAnimationFrame(() => dispatch({ type: 'sliceDone' }));
  let list = lists.get(reader.journal);
  const notes = moveNotesOf(state);
  if (list?.scenario !== scenario || list.notes !== notes)
    list = new MoveList(reader.journal, scenario, notes);
  lists.set(reader.journal, list);
  return list.seenUntil(isBehind ? reader.atUs - 1 : reachedUs)[list.numberAt(frame.atUs)] ?? null;
}

/** *Rules* comes first, because its label changes and would move the buttons before it. */
function tools(props: PageProps, move: ListedMove | null): TemplateResult {
  const { state, dispatch } = props;
  return html`<div class="present-tools">
    ${rulesButton(props)}${move ? [insteadButton(move, props), requests(props)] : nothing}
    <button type="button" class="tool" aria-label=${t('Stop presenting')} title=${t('Stop presenting')}
      @click=${() => dispatch(togglePresent(state))}>${icons.close}</button>
  </div>`;
}

function requests({ viewModel, state, dispatch }: PageProps): TemplateResult {
  const button = (label: string, isOn: boolean, changes: Partial<State['scene']>) =>
    html`<button type="button" class="button" aria-pressed=${isOn}
      @click=${() => dispatch({ type: 'sceneChanged', changes: { selection: null, ...NO_REQUEST, ...(!isOn && changes) } })}>${label}</button>`;
  return html`${button(t('Moves'), showsMoves(state), { hasFlow: true })}${offersAnalysis(viewModel, state) ? button(t('Analysis'), showsLines(state), { analysis: 'all' }) : nothing}`;
}
