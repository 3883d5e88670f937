// @vitest-environment happy-dom

// Random walks between the editor and the stage. The way back leads to the author's draft, or to a copy that offers it.

import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { readFigureText } from '../../../stage/scene/figure-text.ts';
import { ViewModelBuilder } from '../../../stage/state/view-model.ts';
import { draftNames } from '../../../tools/editor/draft-names.ts';
import { asDraft, type EditorEntry, OpenDraft, reopened, savedDrafts } from '../../../tools/editor/drafts.ts';
import { EXAMPLES, exampleText } from '../../../tools/editor/examples.ts';
import { firstEntry } from '../../../tools/editor/first-text.ts';
import { depart, departureOf } from '../../../tools/editor/play-from-here.ts';
import { errorsOf, momentAfter, readingOf } from '../../../tools/editor/reading.ts';
import { RunForms } from '../../../tools/editor/run-forms.ts';
import { loadPage } from '../../drawn-page.ts';
import { ENGINE } from '../../engine.ts';
import { type Pick, picker } from '../../sample.ts';
import { playOn, Tab } from '../../site-tab.ts';

beforeAll(loadPage);
beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true }));
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  for (const storage of [localStorage, sessionStorage]) storage.clear();
});

const TEXTS = [
  'title My story\nservers A B C\nleader A\nput x=1 to B # mine\ncrash A\n#| show: logs\n',
  'servers A B C\nleader A\nput x=1 to B\ncrash A\nelect C\n# never reached\nreplicate\n#| hide: clients',
  '#| names: A, B, C\nservers 3\nleader S1; put x=1\nstart\nsay "Go."\nexpect leader S1\ncrash S2\nend\n#| show: logs',
  'servers 3\n@0ms timeout S1 # first\n@300ms..400ms crash S3\n@500ms say "Two."\n@2s end\nexpect no-violation\n#| show: logs\n',
  ...EXAMPLES.map(([name]) => exampleText(name) ?? ''),
];

/** Stores a new draft, as the editor does when it opens one. */
function opened(entry: EditorEntry): EditorEntry {
  const draft = new OpenDraft(entry);
  draft.save(entry.text);
  return draft.entry;
}

async function editThisRun({ page }: Tab): Promise<EditorEntry> {
  if (page === null) throw new Error('The playground is not shown.');
  const viewModel = new ViewModelBuilder(page.session()).build(page.state(), null);
  const entry = firstEntry({ viewModel, state: page.state(), dispatch: page.dispatch });
  return opened(await new RunForms(() => {}).settled(entry));
}

/** Returns how many of the visitor's commands are left. */
async function useStage(tab: Tab, pick: Pick, path: string[]): Promise<number> {
  let commands = 0;
  for (let n = pick([0, 1, 2, 3, 4, 5]); n > 0; n -= 1) {
    const action = pick(['command', 'command', 'undo', 'watch', 'reload', 'article and Back']);
    path.push(action);
    if (action === 'command') {
      path.push(playOn(tab, pick));
      commands += 1;
    } else if (action === 'undo' && commands > 0) {
      tab.page?.dispatch({ type: 'undoRequested' });
      commands -= 1;
    } else if (action === 'watch') {
      tab.page?.dispatch({ type: 'scrubbed', atUs: tab.page.scene().atUs + pick([7000, 150_000, 900_000]) });
    } else if (action === 'reload') {
      await tab.reload();
    } else if (action === 'article and Back') {
      await tab.go('/start/');
      await tab.back();
    }
    await tab.settle();
  }
  return commands;
}

const fieldNames = ({ text }: EditorEntry): string[] => [...readFigureText(text).fields.keys()];

test.each(Array.from({ length: 6 * Number(process.env.SWEEP ?? 1) }, (_, seed) => seed))(
  'no line is more than one click away after Play from here: seed %i',
  async (seed) => {
    const [tab, pick] = [new Tab(), picker(seed)];
    let entry = opened(asDraft({ text: TEXTS[seed % TEXTS.length] ?? '' }));
    for (let round = 0; round < 5; round += 1) {
      const { text, key } = entry;
      const [reading, drafts] = [readingOf(text), savedDrafts()];
      const line = 1 + pick([...text.split('\n').keys()]);
      const path = [text, `line ${line}`];
      await tab.go(`/#${depart(ENGINE, departureOf(reading, line, momentAfter(reading, line) ?? 0), entry)}`);
      const commands = await useStage(tab, pick, path);
      const shown = await editThisRun(tab);
      const trail = [...path, shown.text].join(' › ');
      if (commands === 0) {
        expect([shown, savedDrafts()], trail).toEqual([entry, drafts]);
        continue;
      }
      if (shown.text === text && shown.key === key) continue; // the command has replaced an equal line
      const original = shown.original && reopened(shown.original);
      expect([original?.text, original?.key], trail).toEqual([text, key]);
      expect(savedDrafts(), trail).toEqual(expect.arrayContaining(drafts));
      expect(errorsOf(shown.text), trail).toBeNull();
      expect(fieldNames(shown), trail).toEqual(expect.arrayContaining(fieldNames(entry)));
      const [name, nameOfCopy] = draftNames([text, shown.text]);
      if (shown.key !== key) expect(nameOfCopy, trail).not.toEqual(name);
      entry = pick([entry, shown]);
    }
  },
  240_000,
);

test('a run that was only watched leads back to its draft, also if one of its lines has no effect', async () => {
  const text = 'title Your run: crash S1\nservers 3\n@0ms timeout S1\n@300ms crash S1\n@400ms crash S1\n';
  const [tab, entry] = [new Tab(), opened(asDraft({ text }))];
  await tab.go(`/#${depart(ENGINE, departureOf(readingOf(text), 3, 0), entry)}`);
  expect(await editThisRun(tab)).toEqual(entry);
});
