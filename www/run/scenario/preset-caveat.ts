// A preset sets values, and does not run its system's code. This file knows the commands after which the real system acts otherwise.

import { timedSettings } from '../../base/engine/scenario.ts';
import type { Label } from '../../base/translations/labels.ts';
import type { Phrase } from '../../base/translations/phrase.ts';
import type { Command, Scenario } from '../../generated/engine.ts';
import { phraseOf } from '../explain/phrases.ts';
import { systemLike } from './system-presets.ts';

/** K3s embeds etcd. */
const RUNNING_ETCD = ['etcd', 'K3s'];

/** A clause on commands that are given at `atUs`, or `null` if no difference is known. */
export function presetCaveat(scenario: Scenario, atUs: number, commands: readonly Command[]): Phrase | null {
  if (!commands.some((command) => command.type === 'fault' && command.fault === 'wipe')) return null;
  const settings = timedSettings(scenario).flatMap((one) => (one.atUs <= atUs ? one.setting : []));
  if (!RUNNING_ETCD.includes(systemLike(settings) ?? '')) return null;
  return phraseOf<Label>(
    'a preset only sets values: a real etcd member that has lost its disk cannot rejoin until it is removed and added again',
  );
}
