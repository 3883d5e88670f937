// The playground in happy-dom: it draws, and its controls can be used. Time stands still except when a test moves it.

import { readFileSync } from 'node:fs';
import { render } from 'lit-html';
import { vi } from 'vitest';
import { LAYOUTS, pageDrawer } from '../app/page.ts';
import { LATER_PARTS } from '../app/screen-code.ts';
import { shortcut } from '../app/shortcuts.ts';
import { modules } from '../base/engine/compiled.ts';
import { LOADERS } from '../features/figures/pictures/load.ts';
import { DRAWER } from '../stage/panels/drawer/load.ts';
import { MORE } from '../stage/panels/more/load.ts';
import { PRESENT } from '../stage/panels/stage/present-code.ts';
import { CHANGE_NAME } from '../stage/panels/undo-button.ts';
import { layoutFor } from '../stage/state/layout.ts';
import { stagePanelOf } from '../stage/state/state.ts';
import { STOPS } from '../stage/state/stops/load.ts';
import { isCatchingUp, ViewModelBuilder } from '../stage/state/view-model.ts';
import { startEngine } from './engine.ts';
import { unrenderedPage } from './unrendered-page.ts';

export async function loadPage() {
  startEngine();
  localStorage.clear(); // an earlier file may have completed lessons
  // In happy-dom, a cancelled animation is an unhandled rejection.
  vi.spyOn(Animation.prototype, 'cancel').mockImplementation(() => {});
  HTMLElement.prototype.showPopover ??= () => {}; // happy-dom has no popovers
  modules.fetch = async (address) =>
    new Response(readFileSync(`www/pkg/${/\w+\.wasm/.exec(String(address))?.[0]}`));
  const parts = [
    CHANGE_NAME,
    DRAWER,
    STOPS,
    PRESENT,
    MORE,
    ...Object.values(LAYOUTS),
    ...LATER_PARTS,
    ...Object.values(LOADERS),
  ];
  await Promise.all(parts.map((part) => part.load()));
}

export async function drawnPage(link: string, window = { width: 1366, height: 768 }, isEmbedded = false) {
  const app = unrenderedPage();
  if (isEmbedded) app.store.apply({ type: 'hostChanged', host: { isEmbedded } });
  const root = document.createElement('div');
  const area = { width: Math.min(600, window.width), height: 360 };
  const size = {
    cluster: area,
    logs: area,
    'space-time': area,
    flow: area,
    drawer: area,
    timeline: { ...area, height: 30 },
  };
  app.dispatch({ type: 'resized', layout: layoutFor(window), page: window, size });
  let builder: ViewModelBuilder | undefined;

  function view() {
    if (builder?.session !== app.session()) builder = new ViewModelBuilder(app.session());
    for (;;) {
      builder.invalidateAll();
      app.effects.run.followComparison();
      const built = builder.build(app.state(), app.effects.run.compared);
      const { narration, branchComparison, frame } = built;
      if (!narration?.isReading && !(branchComparison && isCatchingUp(branchComparison.frame, frame.atUs)))
        return built;
    }
  }

  const page = pageDrawer();
  const draw = () => render(page({ viewModel: view(), state: app.state(), dispatch: app.dispatch }), root);

  /** Waits for downloads and for work that goes on in slices, and draws. */
  async function settle() {
    for (let before = null; ;) {
      before = app.state();
      await vi.dynamicImportSettled();
      const { scene, asking, phase, failure } = app.state();
      if (phase === 'broken') throw new Error(`The engine stopped: ${failure}`);
      const isWaiting =
        app.effects.link() === null ||
        app.effects.run.pending ||
        app.state().replayProgress !== null ||
        (app.state().fiveReads?.areCasesCurrent === false &&
          !scene.playing &&
          stagePanelOf(app.state()) === 'reads' &&
          !app.state().isScrubbing) ||
        app.state().lessonProgress?.isSearching ||
        (scene.mode.type === 'logs' && !asking?.origin);
      if (before === app.state() && !isWaiting) break;
    }
    draw();
  }

  async function press(key: string) {
    const { frame, violation, narration } = view();
    const action = shortcut(key, app.state(), frame, violation, narration);
    if (action) app.dispatch(action);
    await settle();
  }

  async function click(label: string, within?: string) {
    const named = (one: Element) =>
      (one.getAttribute('aria-label') ?? one.textContent).trim().startsWith(label);
    const control = [
      ...((within && root.querySelector(within)) || root).querySelectorAll('button, [role=button]'),
    ].find(named);
    if (!control) throw new Error(`There is no “${label}” in: ${root.textContent}`);
    control.dispatchEvent(new MouseEvent('click', { bubbles: true }));
    await settle();
  }

  /** The link that Share offers. It chooses the option with this label first, if the dialog has it. */
  async function share(option?: string) {
    app.dispatch({ type: 'shareRequested' });
    await settle();
    if (!root.querySelector('.share-text')) await settle(); // a figure's form loads when it is first drawn
    if (option) await click('Options', '.share');
    const label = [...root.querySelectorAll('.share label')].find((one) => one.textContent.trim() === option);
    const input = label?.querySelector('input');
    if (input) {
      input.checked = true;
      input.dispatchEvent(new Event('change'));
      await settle();
    }
    const text = await vi.waitUntil(() => root.querySelector<HTMLTextAreaElement>('.share-text')?.value, {
      timeout: 30_000,
      interval: 1,
    });
    app.dispatch({ type: 'overlayClosed' });
    await settle();
    return text;
  }

  await app.open(link);
  await settle();
  return { ...app, root, view, draw, settle, press, click, share };
}

export type DrawnPage = Awaited<ReturnType<typeof drawnPage>>;
