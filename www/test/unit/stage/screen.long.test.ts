// @vitest-environment happy-dom

// The screen of each released kind of URL and element, before the engine has loaded and after the run has opened.

import { beforeAll, expect, test } from 'vitest';
import { openingOf } from '../../../app/opening.ts';
import { frameAttributes } from '../../../stage/scene/frame-attributes.ts';
import { expectedScene } from '../../../stage/scene/request.ts';
import { isDefaultFigure, isInArticle, screenOf } from '../../../stage/scene/screen.ts';
import { splitUrl } from '../../../stage/scene/url.ts';
import { element } from '../../drawn-figure.ts';
import { loadPage } from '../../drawn-page.ts';
import { unrenderedPage } from '../../unrendered-page.ts';

beforeAll(loadPage);

const RUN = '#raft+1/servers+3';

/** The layout, each controller after a `+`, and what the screen has. */
function summary(hosted: Parameters<typeof screenOf>[0]): string {
  const screen = screenOf(hosted);
  const traits = {
    page: screen.isWholePage,
    article: isInArticle(hosted),
    default: isDefaultFigure(hosted),
    toolbar: screen.bars === 'all',
    playback: screen.bars !== 'none',
    five: screen.hasMainControls,
    live: screen.pace === 'live',
  };
  const names = Object.entries(traits).flatMap(([name, isOn]) => (isOn ? name : []));
  return [[screen.layout, ...screen.controllers].join('+'), ...names].join(' ');
}

async function expectScreen(tag: Element, isEmbedded: boolean, expected: string) {
  const opening = openingOf(tag);
  const early = { scene: expectedScene(opening, isEmbedded), isEmbedded };
  expect(summary(early)).toBe(expected);
  const page = unrenderedPage();
  page.store.apply({ type: 'hostChanged', host: { isEmbedded } });
  await page.effects.opener.open(opening);
  expect(screenOf(page.state())).toEqual(screenOf(early));
}

test.each([
  ['', 'stage page toolbar playback five live'],
  ['?lesson', 'stage page toolbar playback five live'],
  ['?view=stage&controls=none', 'stage page toolbar playback five live'],
  ['?scenario=leader-crash', 'stage page toolbar playback five'],
  ['?edit&view=stage', 'stage page toolbar playback five'],
  ['?view=logs', 'stage page toolbar playback five'],
  ['?lesson=02-elections', 'lesson+lesson page toolbar playback'],
  ['?lesson=02-elections&view=workbench', 'lesson+lesson page toolbar playback'],
  ['?logs=112/11/13', 'question+logs page toolbar playback'],
  [RUN, 'stage page toolbar playback five'],
  [`${RUN}/view=stage/panel=reads`, 'stage+reads page toolbar playback five live'],
  [`${RUN}/show=cluster`, 'stage page toolbar playback five live'],
  [`${RUN}/show=cluster+links`, 'figure+figure page article playback'],
  [`${RUN}/names=A.x2cx+B`, 'figure+figure page article playback'],
  [`${RUN}/figure=1/controls=none`, 'figure+figure page article playback'],
  [`${RUN}/names=A/view=workbench`, 'stage+figure page toolbar playback five'],
])('the page at “%s” is: %s', async (url, expected) => {
  history.replaceState(null, '', `/${url}`);
  await expectScreen(element('<raft-playground linked playing></raft-playground>'), false, expected);
});

test.each([
  ['', 'stage toolbar playback five'],
  ['lang="zh"', 'stage toolbar playback five'],
  ['controls="time"', 'stage playback'],
  ['view="cluster" controls="none"', 'stage'],
  ['view="cluster" controls="play"', 'stage playback'],
  ['view="cluster" controls="explore"', 'stage playback'],
  ['view="logs" names="A"', 'stage+figure toolbar playback'],
  ['view="stage"', 'figure+figure article default playback'],
  ['view="stage" controls="play"', 'figure+figure article default playback'],
  ['view="stage" controls="all"', 'stage toolbar playback five'],
  ['view="stage" controls="time"', 'stage playback'],
  ['view="stage" controls="none"', 'stage'],
  ['view="stage" controls="explore"', 'stage playback five'],
  ['names="A" controls="explore" panel="timeouts"', 'stage+timeouts+figure playback five'],
  ['figure', 'figure+figure article playback'],
  ['show="cluster"', 'figure+figure article playback'],
  ['show="nonsense"', 'figure+figure article playback'],
  ['show="cluster" controls="all"', 'stage toolbar playback five'],
  ['loop controls="none"', 'figure+figure article'],
  ['lesson="02-elections"', 'lesson+lesson toolbar playback'],
  ['lesson="02-elections" controls="play"', 'lesson+lesson playback'],
  ['logs="figure-8"', 'question+logs toolbar playback'],
  ['logs="figure-8" controls="none"', 'question+logs'],
  [`link="${RUN}/view=stage"`, 'stage toolbar playback five'],
  [`link="${RUN}/figure=1/controls=none"`, 'figure+figure article'],
  [`link="${RUN}/figure=1/controls=none" controls="time"`, 'figure+figure article playback'],
])('the element with “%s” is: %s', async (attributes, expected) => {
  await expectScreen(element(`<raft-playground ${attributes}></raft-playground>`), true, expected);
});

test.each([
  ['#| names: A', 'figure+figure article playback'],
  ['#| controls: none', 'figure+figure article'],
  ['#| controls: explore', 'stage playback five'],
  ['#| figure: false', 'stage toolbar playback five'],
])('the text with “%s” is: %s', async (line, expected) => {
  await expectScreen(element(`<raft-playground>raft 1\n${line}</raft-playground>`), true, expected);
});

test.each([
  ['?embed', 'stage toolbar playback five'],
  ['?embed&loop=0', 'stage toolbar playback five'],
  ['?embed&view=stage&scenario=leader-crash', 'figure+figure article default playback'],
  ['?embed&view=stage#raft+1/by=0.3.0/servers+3/view=stage', 'figure+figure article default playback'],
  [`?embed&narration=own${RUN}`, 'figure+figure article playback'],
  [`?embed&theme=light${RUN}/figure=1`, 'figure+figure article playback'],
  [`?embed${RUN}/click=crash`, 'figure+figure article playback'],
  [`?embed${RUN}/lang=zh`, 'stage toolbar playback five'],
  ['?embed&logs=figure-7&ask=win', 'question+logs toolbar playback'],
])('the iframe at “%s” is: %s', async (url, expected) => {
  const { query, fragment } = splitUrl(url);
  const tag = element('<raft-playground></raft-playground>');
  for (const [name, value] of frameAttributes(new URLSearchParams(query), fragment))
    tag.setAttribute(name, value);
  await expectScreen(tag, true, expected);
});
