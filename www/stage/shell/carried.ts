// Carries the scenario on the screen to another page, in the same tab. If that fails, the other page begins with an example.

import { Stored } from '../../base/browser/storage.ts';

export const carriedScenario = new Stored('raft-playground.carried', 'tab');
