// Entry point for the pages in `learn/`. It shows the visitor's progress, for which scripts/site/learn-page.mjs has written all texts.

import { eveningProgress } from '../../app/evening/progress.ts';
import { mergeProgressFile, progressFile, storageFailure } from '../../app/evening/progress-file.ts';
import { download } from '../../base/browser/download.ts';
import { syncResults } from '../../features/lessons/storage/results.ts';
import { solvedPuzzles } from '../../features/puzzles/storage/solved.ts';
import { EVENING, type EveningStop } from '../../run/scenario/evening.ts';
import { visitorLanguage } from '../../stage/shell/language.ts';
import { prefetchLesson } from './prefetch.ts';

const all = (selector: string, within: ParentNode = document): HTMLElement[] => [
  ...within.querySelectorAll<HTMLElement>(selector),
];

/** Of the elements that have `data-NAME`, shows those whose value passes the test, and hides the others. */
function show(name: string, isShown: (value: string) => boolean, within?: ParentNode): void {
  for (const element of all(`[data-${name}]`, within)) element.hidden = !isShown(element.dataset[name] ?? '');
}

function fill(selector: string, value: unknown, within?: ParentNode): void {
  for (const element of all(selector, within)) element.textContent = String(value);
}

const keyOf = ({ kind, name }: EveningStop): string => `${kind}/${name}`;

function showEvening(): void {
  const { done, hasBegun, current } = eveningProgress();
  const key = current ? keyOf(current) : 'summary';
  const [next] = all('.up-next');
  const card = document.querySelector<HTMLTemplateElement>(`[data-card="${key}"]`);
  if (next && card && next.dataset.shows !== key) {
    next.replaceChildren(card.content.cloneNode(true));
    next.dataset.shows = key;
  }
  const unfinished = EVENING.filter((stop) => !done.includes(stop));
  const minutes = unfinished.reduce((sum, stop) => sum + stop.minutes, 0);
  fill('[data-minutes-left]', minutes < 10 ? minutes : Math.round(minutes / 5) * 5);
  show('when', (when) => current !== undefined && when === (hasBegun ? 'begun' : 'new'));
  for (const mark of all('[data-stop]')) {
    const isDone = done.some((stop) => keyOf(stop) === mark.dataset.stop);
    mark.classList.toggle('is-done', isDone);
    mark.ariaCurrent = mark.dataset.stop === key ? 'step' : null;
    show('done', () => isDone, mark);
  }
  for (const row of all('[data-chapter]')) {
    const isFinished = row.querySelector('[data-stop]:not(.is-done)') === null;
    show('open', () => !isFinished, row);
    show('finished', () => isFinished, row);
  }
  const failure = storageFailure();
  show('storage', (kind) => kind === failure);
}

function connectProgressFile(section: HTMLElement): void {
  section.hidden = false;
  section.querySelector('[data-save]')?.addEventListener('click', () => {
    download('raft-progress.json', new Blob([progressFile()], { type: 'application/json' }));
  });
  const input = section.querySelector('input');
  input?.addEventListener('change', async () => {
    const [file] = input.files ?? [];
    if (!file) return;
    show('outcome', () => false);
    const outcome = await mergeProgressFile(file);
    input.value = '';
    show('outcome', (one) => one === outcome);
    showEvening();
  });
}

function showTopicResults(): void {
  const [{ completed, scores }, solved] = [syncResults(), solvedPuzzles()];
  show('lesson', (name) => completed.includes(name));
  show('puzzle', (name) => solved.has(name));
  show('score', (name) => name in scores);
  for (const line of all('[data-score]')) {
    const score = scores[line.dataset.score ?? ''];
    fill('[data-unaided]', score?.unaided, line);
    fill('[data-questions]', score?.questions, line);
  }
}

function connectSummary({ href }: HTMLAnchorElement): void {
  fill('.address', href);
  for (const element of all('.address, [data-copy], [data-print]')) element.hidden = false;
  all('[data-print]')[0]?.addEventListener('click', () => print());
  all('[data-copy]')[0]?.addEventListener('click', async () => {
    try {
      await navigator.clipboard.writeText(href);
      show('outcome', (one) => one === 'copied');
    } catch {
      show('outcome', (one) => one === 'uncopied');
    }
  });
}

/** Another tab can make progress, and *Back* can return to this page without loading it. */
function keepShown(update: () => void): void {
  update();
  addEventListener('storage', ({ key }) => key?.endsWith('.probe') || update());
  addEventListener('pageshow', ({ persisted }) => persisted && update());
}

const chinese = document.querySelector<HTMLAnchorElement>('.editions [hreflang^=zh]');
const [fileSection] = all('.progress-file');
const puzzleLink = document.querySelector<HTMLAnchorElement>('[data-puzzle-link]');
if (chinese && visitorLanguage() === 'zh') {
  document.body.hidden = true;
  location.replace(chinese.href);
} else if (fileSection) {
  keepShown(showEvening);
  connectProgressFile(fileSection);
  addEventListener('load', () => void prefetchLesson(new URL(/* @vite-ignore */ '../', import.meta.url)));
} else if (puzzleLink) connectSummary(puzzleLink);
else keepShown(showTopicResults);
