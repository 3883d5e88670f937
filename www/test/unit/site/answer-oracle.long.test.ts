// Every sentence of the brief answer, at seeded positions, against an oracle that reads only traces.
//
// The test takes 25 positions, or 1,000 with `SWEEP`. Even seeds have times, and odd ones have steps.

import { beforeAll, expect, test } from 'vitest';
import { briefLinesAt } from '../../../features/figures/state/brief-answer.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { picker } from '../../sample.ts';
import { type CheckedSentence, checkLine, FORMS_ON_REIGNS } from '../../truth/answer-clauses.ts';
import { Evidence } from '../../truth/answer-evidence.ts';

beforeAll(startEngine);

const POSITIONS = process.env.SWEEP ? 1_000 : 25;

// biome-ignore format: a list of settings
const SETTINGS = [
  'pre-vote on', 'check-quorum on', 'snapshot-every 2', 'storage blocking', 'membership when-applied', 'client-retry never', 'no-op off',
];

// `$` is a voter, `&` another one, `?` the spare server, and `#` a new number. A `/` separates lines that follow each other closely.
// biome-ignore format: a list of lines
const COMMANDS = [
  'crash leader', 'crash $', 'power-off leader', 'restart $', 'restart $ &', 'pause leader', 'pause $', 'resume $ &', 'isolate leader',
  'isolate $', 'cut $->&', 'cut $->leader', 'cut leader->$/cut leader->&/timeout $', 'heal', 'heal', 'transfer $', 'timeout $', 'snapshot $',
  'stall leader 1s/C1 put x=#', 'stall $ & 10ms', 'stall $ 2s', 'C1 put x=#', 'C1 put x=#', 'C2 put y=# via $', 'C2 get x stale via $',
  'C2 get x', 'isolate leader/C1 put x=# acknowledged-by leader',
];
const CHANGES = ['add ?', 'add ?/crash leader', 'learner ?', 'remove $', 'remove leader', 'voters $ & ?'];
// biome-ignore format: a list of lines
const WITH_TIMES = [
  'C1 put x=# via leader/crash leader', 'C1 put x=# via leader/isolate leader', 'transfer $/crash $', 'C1 retry', 'heal/restart $ &',
];
// biome-ignore format: a list of lines
const WITH_STEPS = [
  'put x=# to $', 'put x=# to nobody', 'put x=# until stored/crash leader/elect $', 'put x=# to &/crash leader/elect $/retry to nobody',
  'put x=# until received', 'put x=# until stored/crash leader/wait 1s', 'retry', 'retry to $', 'elect $', 'leader $', 'elect $/crash $',
  'timeout $ until RequestVoteReply', 'transfer $ until RequestVoteReply/crash $', 'replicate', 'replicate to $', 'voters $ & ? to $ &',
  'heal/restart $ &', 'cut $->leader/elect $ by &', 'wait 1s', 'wait 1s', 'wait 1s', 'wait 200ms',
];

/** A scenario that ends at the position. */
function seededText(seed: number): string {
  const pick = picker(seed);
  const hasSteps = seed % 2 === 1;
  const [voters, spare] = [pick([3, 3, 3, 4, 5, 5]), pick([0, 1])];
  const lines = [`raft 1;seed ${seed};servers ${voters + spare};voters ${voters};clients 2`];
  for (const setting of SETTINGS) if (pick([true, false, false])) lines.push(`set ${setting}`);
  lines.push(hasSteps ? 'leader S1' : '@0ms timeout S1');
  const ids = Array.from({ length: voters }, (_, i) => `S${i + 1}`);
  const own = hasSteps ? WITH_STEPS : WITH_TIMES;
  let ms = 100;
  for (let number = pick([1, 2, 3, 4, 6, 9]); number > 0; number--) {
    const choices = pick([COMMANDS, COMMANDS, own, hasSteps ? own : COMMANDS, spare ? CHANGES : own]);
    const one = pick(ids);
    const phrase = pick(choices.filter((choice) => spare || !choice.includes('?')))
      .replaceAll('$', one)
      .replaceAll('&', pick(ids.filter((id) => id !== one)))
      .replace('?', `S${voters + 1}`)
      .replace('#', String(number));
    for (const line of phrase.split('/')) {
      if (hasSteps) lines.push(line.startsWith('wait') ? line : `try ${line}`);
      else lines.push(`@${ms}ms ${line}`);
      ms += pick([3, 11, 15, 25]);
    }
    ms += pick([0, 0, 40, 220, 400, 900]);
  }
  if (!hasSteps) lines.push(`@${ms}ms end`);
  return lines.join(';');
}

/** Checks the answer just before the end of a scenario. `reword` can plant a mistake. */
function checkAnswer(text: string, reword = (line: string) => line): CheckedSentence[] {
  const session = ENGINE.open(text);
  const atUs = session.scenario().endUs - 1;
  session.seek(atUs);
  const evidence = new Evidence(session);
  const lines = briefLinesAt(session, { atUs });
  session.free();
  return lines.flatMap(({ text, note }) => checkLine(reword(`${text} ${note}`), evidence));
}

test(
  'no sentence is refuted',
  () => {
    const refuted: string[] = [];
    const forms = new Map<string | null, number>();
    for (let seed = 0; seed < POSITIONS; seed++) {
      const text = seededText(seed);
      for (const { sentence, form, holds } of checkAnswer(text)) {
        forms.set(form, (forms.get(form) ?? 0) + 1);
        if (!holds) refuted.push(`${form ? 'False' : 'Unknown'}: ${sentence} ${text}`);
      }
    }
    expect(refuted).toEqual([]);
    expect(forms.size).toBeGreaterThan(25);
    if (process.env.SWEEP) expect(FORMS_ON_REIGNS.filter((form) => !forms.has(form))).toEqual([]);
  },
  POSITIONS * 5_000,
);

test.each([
  ['crash S1;wait 1s', 'crashed', 'was removed'],
  ['crash S1;wait 1s', /for \d+/, 'for 999'],
  ['crash S1;wait 1s', 'no server', '1 server'],
  ['elect S2;crash S2;leader S1', 'The leader, S2, crashed.', 'S1 has been the leader all the time.'],
  ['transfer S1->S2 until RequestVoteReply;crash S2;leader S3', /S2 had .*? down\./, 'S1 handed over to S2.'],
  ['elect S2;replicate', 'S2 had', 'S3 had'],
  ['pause S1;wait 1s', 'was paused', 'lost touch with a majority'],
  ['crash S1;timeout S2 until RequestVoteReply', 'Only S2', 'Only S3'],
  [
    'put x=1 until stored;crash S1;elect S2;retry to nobody',
    /, although.*?entries\./,
    ': it is on only 1 of 3 voters.',
  ],
  ['put x=1 to nobody', 'It can still be committed or lost.', 'x=1 is safe.'],
  ['put x=1', 'S1 committed', 'S2 committed'],
  ['put x=1', 'got the', 'has no'],
  [
    'isolate S1;put x=1 acknowledged-by leader;leader S2;heal;replicate',
    'was acknowledged, then lost',
    'is lost, unless C1 sends it again',
  ],
  ['put x=1 to S2', 'S3 would', 'S1 would'],
])('after %s, the oracle refutes %s as “%s”', (steps, right, wrong) => {
  const text = `raft 1;servers 3;leader S1;${steps}`;
  expect(checkAnswer(text).filter(({ holds }) => !holds)).toEqual([]);
  const refuted = checkAnswer(text, (line) => line.replace(right, wrong)).filter(({ holds }) => !holds);
  expect(refuted.map(({ form }) => form)).toEqual([expect.any(String)]);
});
