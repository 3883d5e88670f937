// Cuts stories at their panels, and plays the moves that are offered there.

import { readdirSync, readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { openSession, parseScenario } from '../../../../base/engine/engine.ts';
import { hasSteps, startUsOf } from '../../../../base/engine/scenario.ts';
import { captionText } from '../../../../diagrams/appearance.ts';
import { allPainters } from '../../../../embed/headless/figure.ts';
import { WORDING } from '../../../../features/figures/pictures/load.ts';
import { fieldWarnings } from '../../../../features/figures/state/field-warnings.ts';
import { planFigure } from '../../../../features/figures/state/plan.ts';
import { readAttempts, readVariations, writeAttempts } from '../../../../features/what-if/attempts.ts';
import {
  type CutStory,
  continuing,
  cutStory,
  runsOf,
  variationText,
  withMoves,
} from '../../../../features/what-if/cut-story.ts';
import type { Scenario } from '../../../../generated/engine.ts';
import { resultCaption } from '../../../../run/explain/caption.ts';
import { answerStory, STORY_GROUPS } from '../../../../run/scenario/answer-stories.ts';
import { withoutHiddenLosses } from '../../../../stage/moves/offers/hidden-losses.ts';
import { offersFor, suggested } from '../../../../stage/moves/offers/offers.ts';
import { MoveWording } from '../../../../stage/moves/offers/wording.ts';
import { lineOf, type Move } from '../../../../stage/moves/typed/kinds.ts';
import { figureSceneOf } from '../../../../stage/scene/figure-link.ts';
import { INITIAL_SCENE, withDefaults } from '../../../../stage/scene/scene.ts';
import { saidStops } from '../../../../stage/state/stops/of-steps.ts';
import { startEngine } from '../../../engine.ts';
import { inTurn, sample } from '../../../sample.ts';
import { addedFaults } from '../../../truth/added-faults.ts';

beforeAll(async () => {
  startEngine();
  await WORDING.load();
});

const EXAMPLES = ['examples/steps', 'examples/figures'].flatMap((folder) =>
  readdirSync(folder)
    .filter((name) => name.endsWith('.raft'))
    .map((slug) => ({ slug, text: readFileSync(`${folder}/${slug}`, 'utf8') })),
);
const ANSWERS = STORY_GROUPS.flatMap(({ stories }) => stories);
const STORIES = [...ANSWERS, ...EXAMPLES];

/** The panels of a text as its story page has them. */
function storyOf(text: string) {
  const session = openSession(text);
  const scene = withDefaults({ ...figureSceneOf(text), story: true, statedControls: undefined, loop: false });
  const plan = planFigure(session, scene, allPainters(null));
  const stills = plan.form.kind === 'stills' ? plan.form.stills : [];
  const panels = stills.map(({ caseIndex, frame, caption }) => ({
    caseIndex,
    point: { caseIndex: caseIndex ?? 0, atUs: frame.atUs },
    // A bare `say` adds to a result what its step asks for, so only the headlines are compared.
    headline: caption.phrases
      ? resultCaption({ clauses: caption.phrases.clauses.slice(0, 1), asides: [] }).text
      : caption.text,
    caption: captionText({}, caption),
    state: frame.servers.map(({ up, role, term, commitIndex, log }) => [up, role, term, commitIndex, log]),
  }));
  plan.free();
  session.free();
  return { plan, panels };
}

const cutAt = (text: string, panel: number): CutStory =>
  cutStory(text, storyOf(text).panels.at(panel)?.point ?? { caseIndex: 0, atUs: 0 });

function momentAfter(cut: CutStory, moves: readonly Move[] = []) {
  const session = openSession(withMoves(cut, moves));
  const scenario = session.scenario();
  session.seek(scenario.endUs);
  const frame = session.frame(0, 9);
  session.free();
  const offers = offersFor({ frame, scenario, readModes: cut.readModes });
  return { frame, offers: withoutHiddenLosses(offers, continuing(cut, moves), frame) };
}

const offersAfter = (cut: CutStory, moves?: readonly Move[]) => momentAfter(cut, moves).offers;

function faultsOf(cut: CutStory, move: Move, frame = momentAfter(cut).frame): string[] {
  const session = openSession(withMoves(cut, [move]));
  session.seek(session.scenario().endUs);
  const faults = addedFaults(session, frame, move);
  session.free();
  return faults;
}

const stopsOf = (scenario: Scenario) =>
  saidStops(scenario, { fromUs: startUsOf(scenario), toUs: scenario.endUs });

test.each(sample(STORIES, 50))(
  'every move at every panel of $slug adds one panel with a caption',
  ({ text }) => {
    if (!hasSteps(parseScenario(text))) return;
    const { panels } = storyOf(text);
    for (const [i, { point, caseIndex }] of inTurn([...panels.entries()], 1)) {
      const cut = cutStory(text, point);
      const above = panels
        .slice(0, i + 1)
        .filter((one) => one.caseIndex === null || one.caseIndex === caseIndex);
      const kept = storyOf(variationText(cut, [])).panels;
      expect
        .soft(kept.map(({ caption }) => caption))
        .toEqual(above.map(({ headline }) => expect.stringContaining(headline)));
      expect.soft(kept.map(({ state }) => state)).toEqual(above.map(({ state }) => state));

      const before = parseScenario(cut.text);
      // Equal commands give equal runs. The last one is `end`.
      const past = (one: Scenario) =>
        JSON.stringify([one.script.slice(0, before.script.length - 1), stopsOf(one).slice(0, cut.stops)]);
      const pastBefore = past(before);
      const offers = offersAfter(cut);
      expect.soft(new Set(offers.map(({ move }) => cut.wording.move(move))).size).toBe(offers.length);
      for (const { move } of offers) {
        const after = parseScenario(withMoves(cut, [move]));
        const added = stopsOf(after)
          .slice(cut.stops)
          .map((stop) => stop.text);
        const where = `panel ${i + 1}: ${lineOf(move)}`;
        expect.soft(added, where).toEqual([expect.stringMatching(/\w.*\.$/)]);
        expect.soft(added.join(), where).not.toMatch(/->|[Ww]rite “(?!Ann|Bob)[a-z]|run stops|no effect/);
        expect.soft(past(after), where).toBe(pastBefore);
        const attempts = [{ ...point, moves: [move] }];
        expect(readAttempts(writeAttempts(attempts))).toEqual(attempts);
      }
    }
  },
  300_000,
);

const HEAD = 'raft 1\nservers A B C\nleader A\nstart\n';
const answer = (slug: string): string => answerStory(slug)?.text ?? '';
const sentences = (cut: CutStory, moves?: Move[]) =>
  offersAfter(cut, moves).map(({ move }) => cut.wording.move(move));

test.each(sample(ANSWERS, 30))(
  'no suggested move at any panel of $slug adds a fault that its label hides',
  ({ text }) => {
    const found: string[] = [];
    for (const [caseIndex, { scenario, stops }] of runsOf(
      text,
      withDefaults(figureSceneOf(text)),
    ).entries()) {
      if (!hasSteps(scenario)) continue;
      for (const [i, { atUs }] of stops.entries()) {
        const cut = cutStory(text, { caseIndex, atUs });
        const { frame, offers } = momentAfter(cut);
        for (const { move } of suggested(offers))
          for (const fault of faultsOf(cut, move, frame))
            found.push(`case ${caseIndex + 1}, panel ${i + 1}, ${lineOf(move)}: ${fault}`);
      }
    }
    expect(found).toEqual([]);
  },
  300_000,
);

const suggestions = (cut: CutStory, moves?: Move[]) =>
  suggested(offersAfter(cut, moves)).map(({ move }) => cut.wording.move(move));

test('with PreVote, only a move that names its lost heartbeats deposes a healthy leader', () => {
  const cut = cutAt('raft 1\nservers A B C\nset pre-vote on\nleader A\nput x=1\nsay "The start."', 0);
  const rolesAfter = (move: Move) =>
    momentAfter(cut, [move]).frame.servers.map(({ role, term }) => `${role} ${term}`);
  expect(suggestions(cut)).toContain('B misses the heartbeats and times out');
  expect(suggestions(cut).join()).not.toContain('runs for leader');
  expect(rolesAfter(['timeout', 'S3']).slice(0, 2)).toEqual(['leader 1', 'follower 1']);
  expect(faultsOf(cut, ['timeout', 'S3'])).toEqual([]);

  expect(sentences(cut)).toContain('C runs for leader while all of A’s heartbeats are lost');
  expect(rolesAfter(['forceElection', 'S3', 'S1'])[2]).toBe('leader 2');
  expect(faultsOf(cut, ['elect', 'S3'])).toContain('S2 misses heartbeats, and votes for S3');
  expect(sentences(cut)).not.toContain('C runs for leader');
  expect(suggestions(cut, [['crash', 'S1']])).toContain('B runs for leader');
});

test('a move that would lose a message in flight is offered, but not suggested', () => {
  const cut = cutAt(`${HEAD}put x=1 until AppendEntries\nsay "One."`, 0);
  expect(faultsOf(cut, ['sendEntry', 'x=1', 'S2', 'S1'])).toEqual(['a message from S1 to S3 is lost']);
  expect(sentences(cut)).toContain('x=1 reaches B');
  expect(suggestions(cut).join()).not.toMatch(/reaches|times out/);
  expect(suggestions(cut)).toContain('The messages in flight arrive');
});

test('a cut keeps the clients of its later lines, and names those without a name', () => {
  const cut = cutAt(`${HEAD}#| names: C2=Ann\ncrash C\nsay "One."\nC2 put x=1\nsay "Two."`, 0);
  expect(sentences(cut)).toEqual(expect.arrayContaining(['Bob writes x=1', 'Ann reads x']));
  const text = variationText(cut, [['crash', 'S1']]);
  expect(fieldWarnings(text, parseScenario(text))).toEqual([]);
});

test('a client does not get the name of a server', () => {
  expect(sentences(cutAt('raft 1\nservers Ann Bob\nleader Ann', 0))).toContain('Cy writes x=1');
});

test('a delay outlasts “heal”, and is offered until it has ended', () => {
  const cut = cutAt(`${HEAD}hold all AppendEntries A->C\ndrop all B->A\nisolate C\nsay "One."`, 0);
  const ends = (moves: Move[]) => sentences(cut, moves).filter((text) => text.endsWith('again'));
  expect(ends([['heal']])).toEqual(['A’s messages reach C again', 'B’s messages reach A again']);
  expect(ends([['release', 'S1', 'S3']])).toEqual(['B’s messages reach A again']);
});

test('a rule that is off in a case stays named', () => {
  const cut = cutAt(`${answer('own-term-commit')}\n#| hide: rules`, -2);
  expect(storyOf(variationText(cut, [['crash', 'S1']])).plan.rulesOff).toContain('own-term-commit');
});

test('a move without effect is not offered, and at most six are suggested', () => {
  const cut = cutAt(answer('partition'), 2);
  expect(sentences(cut)).toContain('B is cut off');
  expect(sentences(cut)).not.toContain('A is cut off');
  expect(sentences(cut, [['heal']])).not.toContain('The network heals');
  expect(suggested(offersAfter(cut))).toHaveLength(6);
});

test('a story without captions keeps its stops, even the one at which its run stops', () => {
  const cut = cutAt(`${HEAD}put x=1 to B\ncrash A\nelect C`, -1);
  const text = variationText(cut, [
    ['restart', 'S1'],
    ['run', '1500ms'],
  ]);
  expect(storyOf(text).panels).toHaveLength(4);
  expect(text).toMatch(/crash A\nsay\ntry elect C\nsay\n.*restart A\nwait 1500ms\nsay\n$/s);
});

test('a title always names the last move, within the limits of the language', () => {
  const title = (name: string, moves: Move[], lang: string | null = null) =>
    new MoveWording({ ...INITIAL_SCENE, lang }, new Map([['S2', name]])).title(moves);
  const moves: Move[] = [['crash', 'S2'], ['run', '1s'], ['heal']];
  expect(title('B', moves)).toBe('What if B crashes, and the network heals?');
  expect(title('B', moves, 'zh')).toBe('如果 B 宕机，然后网络恢复，会怎样？');
  expect(title('node #2;', Array(3).fill(['cut', 'S1', 'S2']))).toBe(
    'What if … and then the link between S1 and node 2 fails?',
  );
  expect(title('B', [...moves, ['restart', 'S2'], ['wipe', 'S2'], ['pause', 'S2']])).toBe(
    'What if B crashes, …, and B pauses?',
  );
  expect(title('B', [['write', 'C1', `${'k'.repeat(32)}=${'1'.repeat(32)}`]])).toHaveLength(80);
});

test.each(['crash S1', 'at 0', 'at 0 1 crash', 'at 0 1 toString', 'at 0 1 crash S1;end'])(
  '“%s” is a damaged link',
  (text) => {
    const { attempts, damage } = readVariations(text);
    expect(damage).toBe(text.replace('at 0 1 ', '').split(' ')[0]);
    expect(attempts.flatMap(({ moves }) => moves)).toEqual([]);
  },
);
