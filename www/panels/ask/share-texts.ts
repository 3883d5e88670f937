// The texts with which a question about logs is shared: a link, Markdown, a frame or a tag.

import { isCut } from '../../explain/logs/table.ts';
import { logsInAddress } from '../../scenario/logs/write.ts';
import type { Answered, LogsAddress } from '../../state/ask/asking.ts';
import { joinDown, logsQuery } from '../../state/ask/query.ts';
import { QUESTION_HEIGHT } from '../../state/layout.ts';
import { attributes, quoted, type ShareFormat } from '../share-texts.ts';

const TITLE = 'Ask the logs';

/** The address for others. It needs the run only if the terms alone would get other answers, or other indexes. */
export function sharedAddress(
  { source, asked, gap, address }: Answered,
  ask: LogsAddress['ask'],
): LogsAddress {
  const terms = joinDown(logsInAddress(asked), asked.down);
  if (source === 'puzzle') return { logs: ask === null ? terms : address.logs, ask: null };
  const isPlain = gap === null && asked.learners.length === 0 && !isCut(asked);
  return { logs: source === 'run' && isPlain ? terms : address.logs, ask };
}

/** `page` is the address of the playground. `run` is the part of a link after its `#`, or empty. */
export function questionText(
  format: ShareFormat,
  address: LogsAddress,
  { page, run }: { page: string; run: string },
): string {
  const target = `${logsQuery(address)}${run && `#${run}`}`;
  const link = `${page}?${target}`;
  switch (format) {
    case 'Link':
      return link;
    case 'Markdown':
      return `[${TITLE}](${link})`;
    case 'Frame':
      return `<iframe${attributes({ src: `${page}?embed&${target}`, title: TITLE, loading: 'lazy', width: '100%', height: String(QUESTION_HEIGHT) })}></iframe>`;
    case 'Tag': {
      const options = attributes({
        logs: address.logs || true,
        ask: address.ask === '' || (address.ask ?? false),
        link: run,
      });
      // Readers see the link if the script does not load.
      return `<script type="module" src="${quoted(page)}embed/raft-playground.js"></script>\n<raft-playground${options}>\n<a href="${quoted(link)}">${TITLE}</a>\n</raft-playground>`;
    }
  }
}
