// @vitest-environment happy-dom

// Between two events the stage only moves things. The result must equal a full render of the same moment.

import { render } from 'lit-html';
import { beforeAll, expect, test } from 'vitest';
import { pageDrawer } from '../../../app/page.ts';
import { ViewModelBuilder } from '../../../stage/state/view-model.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../drawn-page.ts';
import { sample } from '../../sample.ts';

beforeAll(loadPage);

/** A link to a run on the stage in which S1 is elected at the start. */
const linkTo = (script: string, header = '', atMs = 100) =>
  `#raft 1/${header}0ms timeout S1/${script}/view=stage/speed=0.02/at=${atMs}ms`.replaceAll(' ', '+');

/** Plays as the element does, beside a page that renders in full. Returns the number of frames that only moved things. */
function play(app: DrawnPage, frames: number, frameUs: number): number {
  const [quick, full] = [new ViewModelBuilder(app.session()), new ViewModelBuilder(app.session())];
  const [screen, expected] = [document.createElement('div'), document.createElement('div')];
  const draw = (builder: ViewModelBuilder, root: HTMLElement) =>
    render(
      pageDrawer()({
        viewModel: builder.build(app.state(), null),
        state: app.state(),
        dispatch: app.dispatch,
      }),
      root,
    );
  const markup = ({ innerHTML }: HTMLElement) => innerHTML.replace(/<!--.*?-->/g, '').split('<');
  let moved = 0;
  if (!app.scene().playing) app.dispatch({ type: 'playToggled' });
  for (let frame = 0; frame < frames && app.scene().playing; frame += 1) {
    app.dispatch({ type: 'ticked', atUs: app.scene().atUs + frameUs, restUs: null });
    if (quick.move(app.state())) moved += 1;
    else draw(quick, screen);
    full.invalidateAll();
    draw(full, expected);
    expect(markup(screen), `at ${app.scene().atUs} µs`).toEqual(markup(expected));
  }
  expect(screen.querySelector('svg.picture')).not.toBeNull();
  return moved;
}

const RUNS: [name: string, link: string][] = [
  ['a write', linkTo('100ms C1 put x=1 via S1/1s end')],
  ['an election', linkTo('100ms crash S1/110ms timeout S2')],
  ['lost messages', linkTo('100ms cut S1->S2/100ms crash S3/100ms C1 put x=1 via S1')],
  ['a paused server', linkTo('100ms pause S3/100ms C1 put x=1 via S3')],
  ['a lease that is not shown', linkTo('1s end', 'set stickiness on/')],
  ['the opening', '?scenario=two-may-crash&view=stage&at=202ms'],
  ['a slider that gets longer', linkTo('100ms crash S3', '', 470)],
  ['a figure', `${linkTo('100ms C1 put x=1 via S1/1s end')}/narration=none/show=cluster+sequence`],
  ['an article', `${linkTo('1s end')}/controls=play`],
];

test.each(sample(RUNS, 4))('%s: most frames only move things, and equal a full render', async (_, link) => {
  expect(play(await drawnPage(link), 60, 1_300)).toBeGreaterThan(30);
});

test.each([
  ['a lease', `${linkTo('1s end', 'set stickiness on/')}/show=cluster+leases`],
  ['a drifting clock', linkTo('0ms set drift S2 200000ppm')],
  ['a blocking disk', linkTo('100ms stall S1 1s/100ms C1 put x=1 via S1', 'set storage blocking/')],
  ['a selected server', `${linkTo('1s end')}/select=S2`],
])('%s stays up to date', async (_, link) => {
  const app = await drawnPage(link);
  await app.settle(); // chosen pictures load on use
  play(app, 20, 2_500);
  expect(app.refusals).toEqual([]);
  expect(app.scene()).toMatchObject({ view: 'stage', atUs: 150_000 });
});

test('a lesson skips renders too', async () => {
  const app = await drawnPage('?lesson=05-repair');
  for (let n = 0; n < 5 && !app.scene().playing; n += 1) await app.press('ArrowRight');
  expect(play(app, 30, 700)).toBeGreaterThan(15);
});

test('the messages that wait for a paused server are counted, and drawn as one', async () => {
  const app = await drawnPage(linkTo('100ms pause S3', '', 2_110));
  const drawn = [...app.root.querySelectorAll('.message[aria-label^="S1 to S3"]')];
  // Two seconds have 40 heartbeats.
  expect(drawn.map((one) => one.querySelector('.content')?.textContent)).toEqual(['40 waiting']);
});
