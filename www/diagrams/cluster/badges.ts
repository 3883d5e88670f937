// Draws small signs around a server's circle, each at its own corner: the state of its disk, a wrong clock, a paused
// process or lost power.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import type { Frame, ServerFrame } from '../../generated/engine.ts';
import {
  clockError,
  DISK_FAULT_TEXTS,
  type DiskFault,
  diskFault,
  driftOf,
} from '../../run/explain/server-health.ts';
import { nameOf } from '../appearance.ts';
import { classes } from '../selectable.ts';
import type { Ui } from '../types.ts';
import { cornerTransform, type DiskMark, diskIcon } from './disk.ts';
import type { ServerLayout } from './server-room.ts';

export function badges(server: ServerFrame, frame: Frame, layout: ServerLayout, ui: Ui): TemplateResult {
  const [name, fault] = [nameOf(ui, server.id), diskMarkOf(server, frame)];
  const hasDisk = fault || !(ui.appearance && ui.isOnStage); // a figure has the layer `disks` for healthy ones
  return svg`${hasDisk ? diskIcon(server, name, layout, fault) : nothing}${clockBadge(server, name, frame, layout)}${powerBadge(server, name, layout)}`;
}

const DOTS = 'm-3.6 2.8h0.01m3.6 0h0.01m3.6 0h0.01';

const DISK_SIGNS: Record<DiskFault, string> = {
  lies: 'm0 -1.5v4m0 2.6v0.4',
  full: 'm-4 5.5h8m-8 -2.7h8m-8 -2.7h8',
  blocks: 'm-2.2 -2.4h4.4l-4.4 6h4.4z',
  stalls: DOTS,
  slow: DOTS,
  torn: 'm-1 -5.5l3 3.8l-4.5 2l3.6 4.8',
};

const diskMarkOf = (s: ServerFrame, frame: Frame): DiskMark | null => {
  const name = diskFault(s, frame);
  return name && { name, sign: DISK_SIGNS[name], description: DISK_FAULT_TEXTS[name][1] };
};

/** A clock face. Its hand leans right if the clock is fast, left if it is slow. */
const clockBadge = (
  s: ServerFrame,
  name: string,
  frame: Frame,
  layout: ServerLayout,
): TemplateResult | typeof nothing => {
  const errors = clockError(s, frame);
  if (errors === null) return nothing;
  const isFast = (driftOf(s, frame) || s.clockAheadUs) > 0;
  return svg`<g class="wrong-clock" transform=${cornerTransform(-1, -1, layout)}>
    <circle class="face" r="7" /><path class="sign" d="M${isFast ? '3.6 -2.4' : '-3.6 -2.4'}L0 0V-4.6" />
    <title>${t('#: its clock is wrong: #', name, errors.join(', '))}</title></g>`;
};

/** Two bars for a paused process, a power switch for a machine without power. */
const powerBadge = (s: ServerFrame, name: string, layout: ServerLayout): TemplateResult | typeof nothing => {
  if (!s.paused && !s.unpowered) return nothing;
  const [d, description] = s.paused
    ? ['M-2.6 -3.5V3.5M2.6 -3.5V3.5', t('its process is paused')]
    : ['M-3 -2.6a4.3 4.3 0 1 0 6 0M0 -5V-0.5', t('its machine has no power')];
  return svg`<g class=${classes('power', s.paused && 'paused')} transform=${cornerTransform(1, -1, layout)}>
    <circle class="face" r="8" /><path class="sign" d=${d} /><title>${name}: ${description}</title></g>`;
};
