// The panel that the stage shows in place of the logs. Its code and its styles load on demand.

import type { TemplateResult } from 'lit-html';
import { showsControls } from '../../state/state.ts';
import type { PageProps } from '../card.ts';
import { loading, part } from '../on-demand.ts';
import type { Sentence } from './sentence.ts';

/** The open panel, as `stagePicture` takes it. */
export function stagePanel(props: PageProps): { content: TemplateResult; isWide: boolean } | null {
  const { state } = props;
  if (state.stagePanel === null || !showsControls(state)) return null;
  const isWide = state.stagePanel === 'reads';
  const content = isWide ? part('fiveReads')?.fiveReadsPanel(props) : part('timeouts')?.timeoutsPanel(props);
  return { content: content ?? loading, isWide };
}

/** What the five answers show. It takes the place of the story while the stage stands still at their moment. */
export function panelSentence({ state }: PageProps): Sentence | null {
  const reads = state.stagePanel === 'reads' && showsControls(state) ? state.stagePanels.fiveReads : null;
  return reads?.played === null && !state.playing ? { text: reads.text, aside: reads.hint ?? null } : null;
}
