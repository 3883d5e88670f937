// Plays the moves of a replay that follow the fork, one at a time. A move that had a time becomes typed moves.

import { clusterState } from '../../base/engine/cluster-state.ts';
import type { Session } from '../../base/engine/engine.ts';
import { type WrittenMove, withForkMoves, writtenMoves } from '../../base/engine/fork.ts';
import { timedSettings } from '../../base/engine/scenario.ts';
import { leaderWait, type Settings } from '../../base/engine/settings.ts';
import type { Frame, Scenario } from '../../generated/engine.ts';
import { preparesWrite } from '../../run/scenario/direct-write.ts';
import { adaptMove, type Correspondence } from './adapt.ts';
import { type AdaptedMoves, adaptTyped } from './adapt-typed.ts';
import { obstacleTo, type StopReason, stopOf } from './obstacles.ts';
import { linesOf } from './plan.ts';
import { positionBefore } from './position.ts';
import { type Renumbering, renumbered, writesIn } from './renumbering.ts';
import { movesOf, type RunMove } from './run-moves.ts';
import type { ServerMapping } from './server-mapping.ts';
import { statedMove } from './stated-move.ts';
import { letItRun, withTypedMoves } from './typed/append.ts';
import { movesFor } from './typed/from-commands.ts';
import { clientOf, type Move } from './typed/kinds.ts';

/** The moment after the last move of a scenario with a fork. */
export const lastMomentUs = (scenario: Scenario): number =>
  movesOf(scenario).moves.at(-1)?.typed?.endUs ?? scenario.fork?.atUs ?? 0;

export class ForkReplay {
  /** The new run so far. Each move replaces and frees it, and the caller frees the last one. */
  session: Session;
  correspondence: Correspondence;
  #scenario: Scenario;
  readonly #earlier: Session;
  readonly #earlierScenario: Scenario;
  readonly #earlierSettings: Settings;
  readonly #renumbering: Renumbering;
  /** The time of the first timed fault or repair that no *Let it run* has followed yet. */
  #unsettledUs: number | null = null;

  constructor(session: Session, earlier: Session, correspondence: Correspondence, renumbering: Renumbering) {
    this.session = session;
    this.correspondence = correspondence;
    this.#scenario = session.scenario();
    this.#earlier = earlier;
    this.#earlierScenario = earlier.scenario();
    this.#earlierSettings = timedSettings(this.#earlierScenario).map(({ setting }) => setting);
    this.#renumbering = renumbering;
  }

  /** The earlier run must be simulated until the move, and the playhead of the new one must be after its last move. */
  play(move: RunMove): { atUs: number; servers: ServerMapping } | StopReason {
    const now = clusterState(this.session);
    const [text, atUs] = [this.session.text(), this.session.atUs() + 1];
    const stated = move.typed && statedMove(move.typed);
    if (move.typed && !stated) {
      // Steps that were written by hand keep their servers.
      const written: WrittenMove = { words: [], steps: move.typed.steps.map((step) => step.text) };
      const all = [...writtenMoves(this.#scenario), written];
      const play = () => this.#continueWith(withForkMoves(text, this.#scenario, all));
      return obstacleTo([], now.servers.length, play) ?? { atUs, servers: this.correspondence.servers };
    }
    const adapted = stated ? this.#adaptTyped(stated, move, now) : this.#adaptTimed(move, now);
    if (typeof adapted === 'string') return adapted;
    const play = () => this.#continueWith(withTypedMoves(text, adapted.moves, this.session));
    const obstacle = obstacleTo(adapted.moves, now.servers.length, play);
    if (obstacle) return obstacle;
    this.correspondence = adapted.next;
    return { atUs, servers: adapted.servers };
  }

  /** Changes nothing if a step stops the run. */
  #continueWith(text: string): Scenario {
    const session = this.session.reopen(text);
    const scenario = session.scenario();
    if (stopOf(scenario)) {
      session.free();
      return scenario;
    }
    this.session.free();
    [this.session, this.#scenario] = [session, scenario];
    session.seek(lastMomentUs(scenario));
    return scenario;
  }

  #adaptTyped([kind, ...stated]: Move, { atUs, commands }: RunMove, now: Frame): AdaptedMoves | StopReason {
    const position = positionBefore(this.#earlier, atUs);
    const values = stated.map((value) => this.#renumbering.get(value) ?? value);
    const [first = '', to = '', via = ''] = values;
    let move: Move = [kind, ...values];
    // Other rules can have much longer election timeouts.
    if (String(move) === String(letItRun(this.#earlierSettings, position.servers.length)))
      move = letItRun(now.settings, now.servers.length);
    // The label must not name a write that was left out.
    if (kind === 'sendEntry' && !writesIn(this.#scenario.script).has(first)) move = ['sendLog', via, to];
    const sharedServers = Math.min(this.#scenario.servers, this.#earlierScenario.servers);
    return adaptTyped(move, commands, position, now, this.correspondence, sharedServers);
  }

  #adaptTimed(move: RunMove, now: Frame): AdaptedMoves | StopReason {
    const lines = linesOf(move);
    const own = lines.filter((line) => !preparesWrite(line, lines)).map(({ command }) => command);
    const position = positionBefore(this.#earlier, move.atUs);
    const adapted = adaptMove(renumbered(own, this.#renumbering), position, now, this.correspondence);
    if (typeof adapted === 'string') return adapted;
    const moves = movesFor(adapted.commands, now);
    if (!moves) return 'needsTime';

    // *Let it run* stands for a pause after a fault in which an election timer could fire.
    if (!moves.every(clientOf)) this.#unsettledUs ??= move.atUs;
    const next = movesOf(this.#earlierScenario).moves.find(({ atUs }) => atUs > move.atUs);
    const nextUs = next?.atUs ?? this.#earlierScenario.fork?.atUs ?? Infinity;
    if (this.#unsettledUs !== null && nextUs - this.#unsettledUs >= leaderWait(this.#earlierSettings).minUs) {
      moves.push(letItRun(now.settings, now.servers.length));
      this.#unsettledUs = null;
    }
    return { ...adapted, moves };
  }
}
