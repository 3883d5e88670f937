// Entry point of `www/generated/pictures.js`, the script that `raft` contains. `raft picture` runs it without a browser, and
// `raft judge --html` writes it into a page.

export { checkAnswer, checkPuzzle } from './export/headless/check-puzzle.ts';
export { draw } from './export/headless/main.ts';
export { checkFigure, readFigure } from './export/headless/read-figure.ts';
export { showReport } from './pages/judge/report.ts';
