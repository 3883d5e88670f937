// The open panel of the stage in a link: `panel=reads/ask=C1.S1.x`.

import type { LinkNotes } from '../scenario/links.ts';
import type { Action } from './actions.ts';
import type { State } from './state.ts';

export function panelNotes({ soloView, stagePanel, stagePanels: { fiveReads } }: State): LinkNotes {
  if (soloView !== 'stage' || stagePanel === null) return {};
  if (fiveReads === null) return { panel: stagePanel };
  const { client, server, key } = fiveReads.question;
  return { panel: stagePanel, ask: `${client}.${server}.${key}` };
}

/** The moment at which a link shows what its author sees. While a row of Compare reads is played, that is just before its commands. */
export function linkedUs({ soloView, atUs, stagePanels: { fiveReads } }: State): number {
  return soloView === 'stage' && fiveReads?.played ? Math.max(0, fiveReads.atUs - 1) : atUs;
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
