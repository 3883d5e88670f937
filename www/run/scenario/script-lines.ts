// What the stage's actions need to know about earlier commands.

import type { Load, Scenario } from '../../generated/engine.ts';

interface RunningLoad {
  readonly client: string;
  readonly load: Load;
  /** When it began. */
  readonly atUs: number;
}

export function runningLoads({ script }: Scenario, nowUs: number): RunningLoad[] {
  const loads = new Map<string, RunningLoad>();
  for (const { atUs, command } of script) {
    if (atUs > nowUs) break;
    if (command.type === 'load') loads.set(command.client, { ...command, atUs });
    if (command.type === 'stopLoad') loads.delete(command.client);
  }
  return [...loads.values()];
}

/** Whether the commands of this time are a preset's. Every preset sets the election timeout. */
export const cameWithPreset = (timeUs: number, { script }: Scenario): boolean =>
  script.some(
    ({ atUs, command }) =>
      atUs === timeUs && command.type === 'set' && command.setting.name === 'election-timeout',
  );
