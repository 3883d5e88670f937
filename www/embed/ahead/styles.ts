// The styles that every prerendered picture needs.

import arrangement from '../../base/style/arrangement.css?inline';
import controls from '../../base/style/controls.css?inline';
import tokens from '../../base/style/tokens.css?inline';
import cluster from '../../diagrams/style/cluster.css?inline';
import logs from '../../diagrams/style/logs.css?inline';
import picture from '../../diagrams/style/picture.css?inline';
import terms from '../../diagrams/style/terms.css?inline';
import stage from '../../stage/style/stage.css?inline';
import stagePicture from '../../stage/style/stage-picture.css?inline';

export const STAGE_STYLES = [
  arrangement,
  tokens,
  terms,
  controls,
  cluster,
  logs,
  picture,
  stage,
  stagePicture,
].join('');
