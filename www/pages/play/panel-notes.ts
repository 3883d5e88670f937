// The open panel of the stage in a link: `panel=reads/ask=C1.S1.x`.

import type { LinkNotes } from '../../scenario/links.ts';
import type { Action } from '../../state/actions.ts';
import type { State } from '../../state/state.ts';

export function panelNotes({ soloView, stagePanel, stagePanels: { fiveReads } }: State): LinkNotes {
  if (soloView !== 'stage' || stagePanel === null) return {};
  if (fiveReads === null) return { panel: stagePanel };
  const { client, server, key } = fiveReads.question;
  const notes = { panel: stagePanel, ask: `${client}.${server}.${key}` };
  // While a row is played, the panel shows the moment just before its commands.
  return fiveReads.played === null ? notes : { ...notes, at: `${Math.max(0, fiveReads.atUs - 1) / 1000}ms` };
}

/** The actions that show the panel of a link, or none if it names none. */
export function panelActions(
  { stagePanel }: State,
  notes: Record<'panel' | 'ask', string | undefined>,
): Action[] {
  const linked = notes.panel === 'reads' || notes.panel === 'timeouts' ? notes.panel : null;
  const panel = linked === stagePanel ? null : (linked ?? stagePanel);
  const actions: Action[] = panel === null ? [] : [{ type: 'stagePanelToggled', panel }];
  if (linked !== 'reads' || notes.ask === undefined) return actions;
  const [client = '', server = '', ...key] = notes.ask.split('.');
  return [...actions, { type: 'readWished', wish: { client, server, key: key.join('.') } }];
}
