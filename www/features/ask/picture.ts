// A question about logs as a picture: the table, and below it the answers or the questions.

import { svg } from 'lit-html';
import { withNames } from '../../diagrams/appearance.ts';
import { label } from '../../diagrams/logs/grid.ts';
import { wrapped } from '../../diagrams/text-size.ts';
import { OffscreenRenderer } from '../figures/export/offscreen.ts';
import type { Theme } from '../figures/export/request.ts';
import { scopeOf } from './explain/answers.ts';
import { aboutOrigin, aboutReign } from './explain/origin.ts';
import { promptWords } from './explain/prompts.ts';
import type { Words } from './explain/table.ts';
import { tableNames } from './log-table/names.ts';
import { tableContent, tableLayout } from './log-table/table.ts';
import { logsAsLines } from './logs/write.ts';
import type { Answered, LogsAddress } from './state/asking.ts';
import { exerciseOf, promptsIn } from './state/start.ts';
import { tableOf } from './state/table.ts';
import { summaryOf } from './state/words.ts';

const MARGIN = 20;
const NARROWEST = 640;
const ANY_SIZE = { width: Infinity, height: Infinity };
const TYPE = { text: 18, aside: 15 };

/** With `ask`, the picture has these questions and no answers. */
export function questionSvg(answered: Answered, theme: Theme, ask: LogsAddress['ask']): string {
  const own = answered.source === 'puzzle' ? answered.exercise?.prompts : undefined;
  const prompts = ask === null ? [] : (own ?? promptsIn(ask));
  const shown: Answered = { ...answered, exercise: exerciseOf(prompts), cursor: null, field: null };
  const table = { ...tableOf(shown), choosing: undefined, isEditable: false };
  const layout = tableLayout(table, ANY_SIZE);
  const width = Math.max(NARROWEST, layout.width);
  const words = ask === null ? answersOf(shown) : prompts.map((prompt) => promptWords(prompt, shown.asked));
  const names = tableNames(shown.asked);
  let y = layout.height;
  const lines = words.flatMap((one) => {
    y += one.text === '' ? 0 : 14;
    return (['text', 'aside'] as const).flatMap((part) =>
      wrapped(withNames(names, one[part]), width, TYPE[part]).map((line) => {
        y += 1.4 * TYPE[part];
        return label(
          line,
          { x: 0, y: y - TYPE[part] / 2 },
          TYPE[part],
          part === 'text' ? 'start' : 'start soft',
        );
      }),
    );
  });
  const picture = svg`<svg class="picture logs log-table" viewBox="0 0 ${width + 2 * MARGIN} ${Math.ceil(y + 2 * MARGIN)}">
    <g transform="translate(${MARGIN} ${MARGIN})">${tableContent(table, layout, () => {})}${lines}</g></svg>`;
  const description = `${logsAsLines({ ...shown.asked, names: [] }).replaceAll('\n', '; ')}. ${words.map(({ text }) => text).join(' ')} Made with Raft Playground.`;
  const renderer = new OffscreenRenderer(theme);
  try {
    return renderer.picture(picture, { title: 'Ask the logs', description: withNames(names, description) });
  } finally {
    renderer.remove();
  }
}

function answersOf(answered: Answered): Words[] {
  const { origin, asked, outlook, gap } = answered;
  const summary = summaryOf(answered);
  if (outlook.broken || gap) return [summary];
  const story = (origin?.type === 'Story' ? origin.reigns : []).map((reign) => {
    const { text, aside } = aboutReign(reign);
    return { text: '', aside: `Term ${reign.term}: ${text} ${aside}` };
  });
  return [{ text: summary.text, aside: scopeOf(asked) }, aboutOrigin(origin, asked), ...story];
}
