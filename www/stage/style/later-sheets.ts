// The styles of the drawer, the panels and the dialogs. Importing this file fills their sheets.

import './bar-sheet.ts';
import sequence from '../../diagrams/style/sequence.css?inline';
import spaceTime from '../../diagrams/style/space-time.css?inline';
import branches from './branches.css?inline';
import cards from './cards.css?inline';
import events from './events.css?inline';
import gallery from './gallery.css?inline';
import guided from './guided.css?inline';
import help from './help.css?inline';
import inspector from './inspector.css?inline';
import overlays from './overlays.css?inline';
import panels from './panels.css?inline';
import scenario from './scenario.css?inline';
import settings from './settings.css?inline';
import { laterSheets } from './sheets.ts';
import stageDetails from './stage-details.css?inline';
import stagePanels from './stage-panels.css?inline';
import toolbar from './toolbar.css?inline';
import violations from './violations.css?inline';

const texts: Record<keyof typeof laterSheets, string> = {
  branches,
  cards: cards + stageDetails,
  events,
  gallery,
  guided,
  help,
  inspector,
  overlays,
  panels,
  scenario,
  settings,
  spaceTime,
  stagePanels: sequence + stagePanels,
  toolbar,
  violations,
};
for (const [name, sheet] of Object.entries(laterSheets)) sheet.replaceSync(texts[name as keyof typeof texts]);
