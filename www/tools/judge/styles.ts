// The styles of a recording, in the order of `stage/style/sheets.ts`.

import arrangement from '../../base/style/arrangement.css?inline';
import controls from '../../base/style/controls.css?inline';
import tokens from '../../base/style/tokens.css?inline';
import cluster from '../../diagrams/style/cluster.css?inline';
import logs from '../../diagrams/style/logs.css?inline';
import picture from '../../diagrams/style/picture.css?inline';
import timeline from '../../diagrams/style/run-timeline.css?inline';
import spaceTime from '../../diagrams/style/space-time.css?inline';
import terms from '../../diagrams/style/terms.css?inline';
import timeLanes from '../../diagrams/style/time-lanes.css?inline';
import events from '../../stage/style/events.css?inline';
import inspector from '../../stage/style/inspector.css?inline';
import panels from '../../stage/style/panels.css?inline';
import toolbar from '../../stage/style/toolbar.css?inline';
import violations from '../../stage/style/violations.css?inline';
import recording from './recording.css?inline';

/** These styles, and more. */
export function recordingSheet(more = ''): CSSStyleSheet {
  const sheet = new CSSStyleSheet();
  const page = [arrangement, tokens, terms, controls, toolbar, panels, events];
  const diagrams = [cluster, logs, spaceTime, picture, timeLanes, timeline];
  sheet.replaceSync([...page, ...diagrams, inspector, violations, recording, more].join('\n'));
  return sheet;
}
