// Entry point of `www/generated/pictures.js`, the script that `raft` contains. `raft picture` runs it without a browser, and
// `raft judge --html` writes it into a page.

export { checkAnswer, checkPuzzle } from './embed/headless/check-puzzle.ts';
export { draw } from './embed/headless/main.ts';
export { checkFigure, readFigure } from './embed/headless/read-figure.ts';
export { showReport } from './tools/judge/report.ts';
