// The page's state and the effects of its actions, without rendering. For unit tests.

import { Effects } from '../app/effects.ts';
import { type AppState, INITIAL_APP_STATE } from '../app/state.ts';
import { AppStore } from '../app/store.ts';
import type { Engine, Session } from '../base/engine/engine.ts';
import { LinkMaker } from '../run/scenario/links.ts';
import type { Scene } from '../stage/scene/scene.ts';
import { joinUrl, splitUrl, urlOf } from '../stage/scene/url.ts';
import { noticeOf } from '../stage/state/problems.ts';
import { ENGINE } from './engine.ts';

export const withScene = (scene: Partial<Scene>, state = INITIAL_APP_STATE): AppState => ({
  ...state,
  scene: { ...state.scene, ...scene },
});

export function unrenderedPage(engine: Engine = ENGINE) {
  const store = new AppStore();
  const effects = new Effects(engine, store);
  const refusals: string[] = [];
  store.subscribe((change) => {
    if (change.type === 'problemFound') refusals.push(noticeOf(change.problem));
  });
  const session = () => effects.run.session as Session;
  return {
    store,
    dispatch: store.dispatch,
    effects,
    state: () => store.state,
    scene: () => store.state.scene,
    notice: () => store.state.problem && noticeOf(store.state.problem),
    session,
    frame: () => session().frame(1, 64),
    text: () => session().text(),
    /** All notices so far. */
    refusals,
    /** Opens a URL or a fragment, as the playground's own page does. */
    open: (link: string) =>
      effects.opener.open({ url: splitUrl(link), attributes: new Map([['playing', '']]) }),
    /** The query and fragment that the address bar would have. */
    async url() {
      const link = effects.link();
      const url = link && (await urlOf(link(), new LinkMaker(engine), false));
      if (!url) throw new Error('The page has no link.');
      return joinUrl('', url);
    },
  };
}
