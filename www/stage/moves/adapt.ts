// Rewrites one move of the earlier run for the cluster as it is in the replay.

import type { Command, Frame } from '../../generated/engine.ts';
import { serverName } from '../../run/explain/format.ts';
import { HEAL, partition } from '../../run/scenario/commands.ts';
import { inOrder } from '../../run/scenario/partition.ts';
import { grow, regionOf } from '../../run/scenario/regions.ts';
import { isServerId, namesIn, type Rename, renamed } from './names.ts';
import type { StopReason } from './obstacles.ts';
import type { MovePosition } from './position.ts';
import { type AppliedFaults, followFault, isRepair } from './repairs.ts';
import { clientFor, isForLeader, leaderFor, type RequestCommand } from './requests.ts';
import { mapByRole, renameBy, type ServerMapping, withPart } from './server-mapping.ts';
import { areTogether, type Groups, haveSameSides, splitOff, withSameChange } from './sides.ts';

/** How a replay corresponds to the earlier run so far. */
export interface Correspondence {
  /** The mapping of the last move that was aimed at servers. It says who is on which side of a split. */
  readonly servers: ServerMapping;
  readonly faults: AppliedFaults;
  /** The messages that were held before the runs parted. Only their numbers mean the same in both. */
  readonly heldMessages: ReadonlySet<number>;
}

export interface AdaptedMove {
  readonly commands: readonly Command[];
  readonly servers: ServerMapping;
  readonly next: Correspondence;
}

/** The correspondence of two runs that have these commands in common. */
export function afterSharedPast(commands: readonly Command[]): Correspondence {
  const faults = new Map<string, string>();
  const heldMessages = new Set<number>();
  for (const command of commands) {
    followFault(command, faults, (name) => name);
    if (command.type === 'handle' && command.handling === 'hold') heldMessages.add(command.message);
  }
  return { servers: new Map(), faults, heldMessages };
}

export function adaptMove(
  commands: readonly Command[],
  earlier: MovePosition,
  now: Frame,
  known: Correspondence,
): AdaptedMove | StopReason {
  if (commands.some((one) => one.type === 'handle' && !known.heldMessages.has(one.message)))
    return 'messageNumber';

  // New servers get the next free ids, which are lower if an earlier *Add a server* was left out.
  const added = Math.max(
    0,
    ...commands.map((one) => (one.type === 'servers' ? one.count - earlier.servers.length : 0)),
  );
  let previous = known.servers;
  for (let n = 1; n <= added; n++)
    previous = withPart(previous, serverName(earlier.servers.length + n), serverName(now.servers.length + n));

  const targets = commands.flatMap((one) => targetsOf(one, commands, earlier, known.faults));
  const byRole = mapByRole(previous, targets, earlier, now);
  if (typeof byRole === 'string') return byRole;
  // A swap that no command needs is not kept: during an election it could mix up the sides of a split.
  const servers = targets.length > 0 ? byRole : previous;
  const rewriter = new MoveRewriter(
    commands,
    earlier,
    now,
    { ...known, servers },
    now.servers.length + added,
  );
  const rewritten = rewriter.rewrite();
  if (rewritten === null) return 'noServer';
  return { commands: rewritten, servers: byRole, next: { ...known, servers, faults: rewriter.faults } };
}

/** The servers whose roles a command depends on. */
function targetsOf(
  command: Command,
  move: readonly Command[],
  earlier: MovePosition,
  faults: AppliedFaults,
): string[] {
  if (isRepair(command, faults)) return [];
  if (command.type === 'cut' && isRepeatedCut(command, move, earlier)) return [];
  if (command.type === 'operation' && isForLeader(command, earlier)) return [];
  if (command.type === 'partition')
    return splitOff(earlier.groups ?? [earlier.servers.map(({ id }) => id)], command.groups);
  return namesIn(command).filter(isServerId);
}

const numberOf = (name: string): number => Number(name.slice(1));

/** Rewrites the commands of a move in order, and tracks how they change the sides and the clients. */
class MoveRewriter {
  readonly faults: Map<string, string>;
  readonly #move: readonly Command[];
  readonly #rename: Rename;
  readonly #serverCount: number;
  readonly #result: Command[] = [];
  #earlier: MovePosition;
  #now: Frame;

  constructor(
    move: readonly Command[],
    earlier: MovePosition,
    now: Frame,
    known: Correspondence,
    serverCount: number,
  ) {
    this.faults = new Map(known.faults);
    this.#move = move;
    this.#rename = renameBy(known.servers);
    this.#serverCount = serverCount;
    this.#earlier = earlier;
    this.#now = now;
  }

  /** `null` if the move needs a server that does not exist. */
  rewrite(): Command[] | null {
    for (const [i, command] of this.#move.entries()) {
      if (command.type === 'servers') this.#add({ ...command, count: this.#serverCount });
      else if (command.type === 'partition') this.#partition(command.groups);
      else if (command.type === 'operation') this.#request(command, hastens(this.#move[i - 1], command));
      else if (command.type === 'cut' && isRepeatedCut(command, this.#move, this.#earlier))
        this.#keepCut(command);
      else if (!hastens(command, this.#move[i + 1])) this.#addRenamed(command);
    }
    return this.#result.flatMap(namesIn).every(this.#exists) ? this.#result : null;
  }

  readonly #exists = (name: string): boolean => !isServerId(name) || numberOf(name) <= this.#serverCount;

  #add(command: Command): void {
    // The move that added a client may have been left out.
    const count = Math.max(
      0,
      ...namesIn(command)
        .filter((name) => name.startsWith('C'))
        .map(numberOf),
    );
    if (count > this.#now.clients.length) this.#add(grow('clients', count, this.#now));

    const now = this.#now;
    if (command.type === 'clients') {
      const clients = [...now.clients];
      while (clients.length < command.count)
        clients.push({ id: `C${clients.length + 1}`, current: null, waiting: 0, last: null });
      this.#now = { ...now, clients };
      this.#result.push({ ...command, count: clients.length });
      return;
    }
    if (command.type === 'partition')
      this.#now = { ...now, groups: command.groups.map((group) => [...group]) };
    if (command.type === 'heal') {
      this.#now = { ...now, groups: null };
      this.#earlier = { ...this.#earlier, groups: null };
    }
    this.#result.push(command);
  }

  #addRenamed(command: Command): void {
    const result = renamed(command, followFault(command, this.faults, this.#rename));
    // One *Restart* can repair two crashes that have hit the same server in the replay.
    this.#add(
      result.type === 'fault' ? { ...result, servers: inOrder([...new Set(result.servers)]) } : result,
    );
  }

  #keepCut(cut: CutCommand): void {
    const rename = followFault({ ...cut, type: 'mend' }, new Map(this.faults), this.#rename);
    const link = this.#now.cuts.find(({ from, to }) => from === rename(cut.from) && to === rename(cut.to));
    if (link) this.#add({ type: 'cut', ...link });
  }

  #partition(after: Groups): void {
    const sides = this.#sidesAfter(after)
      .map((group) => inOrder(group.filter(this.#exists)))
      .filter((group) => group.length > 0);
    const onlyPlaces = this.#move.some(({ type }) => type === 'operation' || type === 'servers');
    if (sides.length > 1) this.#add(partition(...sides));
    else if (!onlyPlaces) {
      this.#add(HEAL);
      for (const link of this.#now.cuts) this.#add({ type: 'cut', ...link });
    }
    this.#earlier = { ...this.#earlier, groups: after };
  }

  #sidesAfter(after: Groups): Groups {
    const [before, now] = [this.#earlier.groups, this.#now];
    const mapped = (groups: Groups): string[][] => groups.map((group) => group.map(this.#rename));
    if (before !== null && !haveSameSides(mapped(before), now.groups)) {
      const whole = [[...now.servers, ...now.clients].map(({ id }) => id)];
      return withSameChange(now.groups ?? whole, before, after, this.#rename);
    }
    // A server that the earlier run did not have would be in no group, and connect the sides.
    const sides = mapped(after);
    const known = new Set([...sides.flat(), ...this.#earlier.servers.map(({ id }) => this.#rename(id))]);
    const [largest] = sides.toSorted((a, b) => b.length - a.length);
    for (const { id } of now.servers) if (!known.has(id)) largest?.push(id);
    return sides;
  }

  #request(request: RequestCommand, isInstant: boolean): void {
    const earlier = this.#earlier;
    if (!request.via) {
      this.#add(request);
      return;
    }
    const part = this.#rename(request.via);
    const via = isForLeader(request, earlier) ? leaderFor(request.via, part, earlier, this.#now) : part;
    // A client that was cut off from its server stays where it is.
    const { client, setup } = areTogether(request.client, request.via, earlier.groups)
      ? clientFor(request.client, via, this.#now)
      : { client: request.client, setup: [] };
    for (const command of setup) this.#add(command);
    // `deliver` would cross a cut link, or the distance to another region.
    const isNear = regionOf(client, this.#now) === regionOf(via, this.#now);
    if (isInstant && isNear && !this.#now.cuts.some(({ from, to }) => from === client && to === via))
      this.#add({ type: 'plan', handling: 'deliver', kind: 'Request', from: client, to: via });
    this.#add({ ...request, client, via });
  }
}

/** Whether `plan` only makes `request` arrive at once, as for a write on a paused stage. */
function hastens(plan: Command | undefined, request: Command | undefined): boolean {
  if (plan?.type !== 'plan' || request?.type !== 'operation') return false;
  return (
    plan.handling === 'deliver' &&
    plan.kind === 'Request' &&
    plan.from === request.client &&
    plan.to === request.via
  );
}

type CutCommand = Extract<Command, { type: 'cut' }>;

/** Joining the last two sides takes `heal`, after which the move cuts the single links again. */
const isRepeatedCut = (cut: CutCommand, move: readonly Command[], { cuts }: MovePosition): boolean =>
  move[0]?.type === 'heal' && cuts.some(({ from, to }) => from === cut.from && to === cut.to);
