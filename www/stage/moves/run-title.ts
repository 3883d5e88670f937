// Says what is done in a run, by the names of its moves: “crash S3, write on each side, heal the network”.

import { beginsWithSteps, hasSteps, identityOf } from '../../base/engine/scenario.ts';
import { plainText, rendered, type Vocabulary } from '../../base/translations/phrase.ts';
import type { Command, Scenario } from '../../generated/engine.ts';
import { inWords } from '../../run/explain/format.ts';
import { preparesWrite } from '../../run/scenario/direct-write.ts';
import { nameOfUnseenMove } from './move-name.ts';
import { movesOf, type RunMove, startMovesOf } from './run-moves.ts';

/** A title leaves out its earliest moves until it has at most this many characters. The language allows 80, with “Your run: ”. */
const LONGEST = 70;
const ROUTINE: readonly Command['type'][] = ['timeout', 'operation', 'clients', 'load', 'stopLoad'];

/** What is done in `scenario`. Of its start, only what differs from `original` is told. With `onlyNew`, the same goes for its commands. */
export function titleOfMoves(
  scenario: Scenario,
  original: Scenario,
  onlyNew = false,
  labels?: Vocabulary['labels'],
): string {
  const moves = [...startMovesOf(scenario), ...movesOf(scenario).moves];
  // Most runs first elect a leader and write. That is worth telling only if nothing else happens, and if the original does not do it.
  const known = new Set(original.script.map(({ atUs, command }) => identityOf([atUs, command])));
  const isNew = ({ atUs, commands }: RunMove): boolean =>
    commands.some((command) => !known.has(identityOf([atUs, command])));
  const firsts = [
    onlyNew ? -1 : moves.findIndex((move) => !isRoutine(move)),
    moves.findIndex((move) => move.typed || isNew(move)),
  ];
  const told = moves.slice(firsts.find((index) => index >= 0) ?? 0);
  // Steps have other defaults than times, and nobody has chosen those.
  const isInSteps = beginsWithSteps(scenario) && !hasSteps(original);
  const all = isInSteps ? [] : startOf(scenario, original);
  for (const move of told) all.push(textOf(move, scenario.servers, labels));
  const parts = all.filter((part, i) => part !== '' && part !== all[i - 1]);
  while (parts.length > 1 && parts.join(', ').length > LONGEST) parts.shift();
  const letters = [...(parts.join(', ') || serverCount(scenario.servers))];
  return letters.length > LONGEST ? `${letters.slice(0, LONGEST - 1).join('')}…` : letters.join('');
}

/** In a scenario's text, `;` ends the title and `#` begins a comment. */
function textOf(move: RunMove, servers: number, labels?: Vocabulary['labels']): string {
  const text = plainText(rendered([nameOfUnseenMove(move, servers)], { labels }, true));
  return text.replaceAll(';', ',').replaceAll('#', '');
}

function isRoutine({ atUs, commands, typed }: RunMove): boolean {
  const lines = commands.map((command) => ({ atUs, latestUs: atUs, command }));
  const own = lines.filter((line) => !preparesWrite(line, lines));
  return !typed && own.every(({ command }) => ROUTINE.includes(command.type));
}

const serverCount = (count: number): string => `${inWords(count)} ${count === 1 ? 'server' : 'servers'}`;

function startOf({ protocol, servers, seed, settings }: Scenario, original: Scenario): string[] {
  const parts: string[] = [];
  if (protocol !== original.protocol) parts.push(protocol === 'raft' ? 'Raft' : 'two-phase commit');
  if (servers !== original.servers) parts.push(serverCount(servers));
  if (seed !== original.seed) parts.push('another seed');
  const before = new Set(original.settings.map(identityOf));
  const changed = settings.filter((setting) => !before.has(identityOf(setting)));
  const commands = changed.map((setting): Command => ({ type: 'set', setting }));
  return [...parts, textOf({ atUs: 0, commands }, servers)];
}
