// Another version of a scenario, as a case, a button or the slider of a figure describes it.

import { editScenario, parseCommands, parseScenario } from '../../../base/engine/engine.ts';
import { outlineOf } from '../../../base/engine/outline.ts';
import { Refusal } from '../../../base/engine/refusal.ts';
import { hasSteps } from '../../../base/engine/scenario.ts';
import { isSameValue, type Settings, settingValue, targetOf } from '../../../base/engine/settings.ts';
import type { Scenario, Setting, TimedCommand } from '../../../generated/engine.ts';
import { isFalseCaption } from '../../../run/explain/say-lines.ts';
import type { SystemPreset } from '../../../run/scenario/system-presets.ts';

/** What differs from the start of the run. */
export interface Variation {
  readonly servers?: number;
  readonly seed?: string;
  readonly protocol?: string;
  readonly settings?: Settings;
  /** Commands in addition to the scenario's. */
  readonly script?: readonly TimedCommand[];
  /** The same for a scenario with steps. They follow its last one. */
  readonly steps?: readonly string[];
  readonly isPreset?: boolean;
  /** Whether single servers and links keep their own values. Otherwise a setting for all replaces them, as in a scenario. */
  readonly keepsExceptions?: boolean;
}

type Start = Pick<Scenario, 'servers' | 'seed' | 'settings' | 'script'>;

/** Throws an error that lists the presets. */
export function presetNamed(name: string, presets: readonly SystemPreset[]): SystemPreset {
  const wanted = name.toLowerCase();
  const preset = presets.find((one) => one.id === wanted || one.name.toLowerCase() === wanted);
  if (!preset) throw new Refusal(`the presets are ${presets.map(({ id }) => id).join(', ')}.`);
  return preset;
}

/** Reads what follows the label of a case or a button. A command happens at time 0, unless it names another. Throws for the author. */
export function readVariation(action: string, text: string, presets: readonly SystemPreset[]): Variation {
  let header: Variation = {};
  const settings: Setting[] = [];
  const script: TimedCommand[] = [];
  const steps: string[] = [];
  const isInSteps = hasSteps(parseScenario(text));
  for (const { from, limit, kind, keyword, words } of outlineOf(action).statements) {
    const line = action.slice(from, limit).trim();
    const rest = action.slice(words[1]?.from ?? limit, limit).trim();
    const first = kind === 'command' ? '' : keyword || line.split(/\s/, 1)[0];
    if (first === 'preset') {
      settings.push(...presetNamed(rest, presets).settings);
      header = { ...header, isPreset: true };
    } else if (first === 'seed') header = { ...header, seed: rest };
    else if (first === 'protocol') {
      header = { ...header, protocol: rest };
      text = variedText(text, [header]);
    } else if (first === 'servers') {
      header = { ...header, servers: parseScenario(`raft 1\n${line}`).servers };
      text = variedText(text, [header]); // the next commands can name the new servers
    } else if (isInSteps && (steps.length > 0 || !['set', 'on', 'off'].includes(first ?? ''))) {
      steps.push(line); // as in a text, a setting after the first step is a step too
    } else if (kind === 'command') {
      const withoutScript = editScenario(text, { script: [], expects: [] });
      script.push(...parseScenario(`${withoutScript}\n${line}`).script);
    } else {
      for (const command of parseCommands(text, line)) {
        if (command.type === 'set') settings.push(command.setting);
        else script.push({ atUs: 0, latestUs: 0, command });
      }
    }
  }
  return { ...header, settings, script, ...(steps.length > 0 && { steps }) };
}

/** Whether `later` makes `earlier` ineffective. */
export function replaces(later: Setting, earlier: Setting, keepsExceptions = false): boolean {
  if (!later.scope && !keepsExceptions) return later.name === earlier.name;
  return targetOf(later) === targetOf(earlier);
}

/** A later variation overrides an earlier one. */
function applied(scenario: Start, variations: readonly Variation[]): Start {
  let { servers, seed, settings, script } = scenario;
  for (const variation of variations) {
    servers = variation.servers ?? servers;
    seed = variation.seed ?? seed;
    script = [...script, ...(variation.script ?? [])];
    for (const setting of variation.settings ?? []) {
      const others = settings.filter((old) => !replaces(setting, old, variation.keepsExceptions));
      // In a scenario the later line wins, so the exceptions must follow a setting for all.
      settings = setting.scope ? [...others, setting] : [setting, ...others];
    }
  }
  return { servers, seed, settings, script };
}

/** Whether a scenario already is as these variations would make it. */
export function isInForce(variations: readonly Variation[], scenario: Scenario): boolean {
  const { servers, seed, settings, script } = applied(scenario, variations);
  if (servers !== scenario.servers || seed !== scenario.seed) return false;
  if (script.length !== scenario.script.length || variations.some(({ steps }) => steps)) return false;
  return [...settings, ...scenario.settings].every(({ name, scope }) =>
    isSameValue(settingValue(settings, name, scope), settingValue(scenario.settings, name, scope)),
  );
}

/** The scenario without the expectations that were meant for the original. Throws the engine's refusal if a change is impossible. */
export function variedText(text: string, variations: readonly Variation[]): string {
  const servers = variations.findLast((one) => one.servers !== undefined)?.servers;
  // Another size adapts the lines that no longer fit, so it comes first.
  let resized = servers === undefined ? text : editScenario(text, { servers });
  const protocol = variations.findLast((one) => one.protocol !== undefined)?.protocol;
  if (protocol !== undefined) resized += `\nprotocol ${protocol}`; // the later line wins
  const scenario = parseScenario(resized);
  const { seed, settings, script } = applied(scenario, variations);
  const steps = variations.flatMap((one) => one.steps ?? []);
  return editScenario(resized, {
    seed,
    settings: settings.filter(({ name, value }) => name !== 'rule' || value === 'off'),
    ...(variations.some((one) => one.script?.length) && {
      script: [...script].sort((a, b) => a.atUs - b.atUs),
    }),
    ...((steps.length > 0 || scenario.steps.some(isFalseCaption)) && {
      steps: [...linesToContinue(scenario.steps), ...steps],
    }),
    expects: [],
  });
}

/** A failed expectation stays, because it marks its caption. */
export const linesToContinue = (steps: Scenario['steps']): string[] =>
  steps
    .filter(({ kind, result }) => (kind === 'expect' ? result?.failed : kind !== 'end'))
    .map(({ text }) => text);

/** The step with `try` before it, unless it has one or cannot be refused. */
function tried(line: string): string {
  const [step] = outlineOf(line).statements;
  return step && (step.body > 0 || ['expect', 'say', 'wait'].includes(step.keyword)) ? line : `try ${line}`;
}

/** Appends a reader's steps. None of them stops the run, and the author's run goes on from where it has stopped. Throws a refusal. */
export function withReadersSteps(text: string, lines: readonly string[]): string {
  const played = parseScenario(text).steps.filter(({ result }) => result !== null);
  const steps = linesToContinue(
    played.map((step) => (step.result?.stopsRun ? { ...step, text: tried(step.text) } : step)),
  );
  // The author's last sentence was about another end.
  if (played.some(({ kind }) => kind === 'caption' || kind === 'note')) steps.push('say ""');
  return editScenario(text, { steps: [...steps, ...lines.filter((line) => line !== '').map(tried)] });
}
