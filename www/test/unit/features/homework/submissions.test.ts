// From a class's files, mails and pasted text to its table: each submission gets a row, and each row says where it came from.

import { csvParse, dsvFormat, tsvParseRows } from 'd3-dsv';
import { strToU8, zipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import {
  type ClassRow,
  classRows,
  type Decisions,
  ruleQuestions,
} from '../../../../features/homework/class-rows.ts';
import { resultsCsv, resultsWithTabs } from '../../../../features/homework/csv.ts';
import { submissionsInFiles } from '../../../../features/homework/exported-files.ts';
import { findFragments } from '../../../../features/homework/find-links.ts';
import { idOf } from '../../../../features/homework/links.ts';
import { type MarkedLink, Marker } from '../../../../features/homework/marking.ts';
import {
  pastedSubmissions,
  type Submission,
  withSubmissions,
} from '../../../../features/homework/submissions.ts';
import { hashOf } from '../../../../run/scenario/hash.ts';
import { compress } from '../../../../run/scenario/link-compression.ts';
import { ENGINE } from '../../../engine.ts';
import { canvasText, canvasUrl, moodleText, moodleWorksheet } from '../../../homework.ts';
import { handIn, KEY, naming, url } from '../../../marked-class.ts';
import released from '../../../released-homework.json' with { type: 'json' };

type Content = string | Uint8Array;

const bytesOf = (content: Content) => (typeof content === 'string' ? strToU8(content) : content).slice();
const file = (name: string, content: Content): File => new File([bytesOf(content)], name);
const zip = (files: Record<string, Content>): Uint8Array =>
  zipSync(Object.fromEntries(Object.entries(files).map(([name, content]) => [name, bytesOf(content)])));
const wrap = (text: string, columns: number, lineBreak = '\r\n'): string =>
  text.replace(new RegExp(`.{${columns}}(?=.)`, 'g'), `$&${lineBreak}`);
const quotedPrintable = (text: string): string =>
  text.replaceAll('=', '=3D').replace(/(=3D|.){25}/g, '$&=\r\n');
const proofpoint = (link: string): string => {
  const escaped = link.replace(/[-:?#=]/g, (sign) => `-${sign.charCodeAt(0).toString(16).toUpperCase()}`);
  return `https://urldefense.proofpoint.com/v2/url?u=${escaped.replaceAll('/', '_')}&d=DwMFaQ&c=x-1_2&e=`;
};

/** A hand-in as release 0.15.0 wrote it. */
async function oldHandIn(name: string, nonce: string, rule = 'up-to-date-vote'): Promise<string> {
  const text = JSON.stringify({ name, assignment: '21d8a438', nonce, answers: naming(rule) });
  return `hand-in=1/is=${hashOf(text).toString(16).padStart(8, '0')}/${await compress(text)}`;
}

const marker = new Marker(ENGINE, KEY);

async function rowsOf(submissions: readonly Submission[], decisions: Decisions = {}): Promise<ClassRow[]> {
  const marked = new Map<string, MarkedLink>();
  for (const { fragment } of submissions)
    if (fragment !== null) marked.set(fragment, await marker.mark(fragment));
  return classRows(KEY, submissions, marked, decisions);
}

const csvOf = (rows: readonly ClassRow[]) => [...csvParse(resultsCsv(KEY, rows).slice(1))];

/** Each row's name, total, source and note in the CSV, after these additions. A text is pasted. */
async function table(...additions: (string | File | File[])[]): Promise<string[]> {
  let submissions: Submission[] = [];
  for (const one of additions) {
    const added = typeof one === 'string' ? pastedSubmissions(one) : submissionsInFiles([one].flat());
    submissions = withSubmissions(submissions, await added);
  }
  return csvOf(await rowsOf(submissions)).map(({ Name, Total, Source, Note }) =>
    [Name, Total, Source, Note].join(' | ').replace(/ \| $/, ''),
  );
}

const [ada, bob] = [await handIn('Ada'), await handIn('Bob')];
const NO_LINK = 'There is no hand-in link in this submission.';
const UNREAD = 'This file cannot be read. Open it, and paste its link here.';
const ASSIGNMENT = 'This is the link of an assignment, and has no answers.';
const PUZZLE = 'This is the address of a puzzle, not the link from “Hand in”.';
const STAGE = 'https://example.org/raft/?assignment=21d8a438.3#raft+1/servers+A+B+C/view=stage';

describe('links are found', async () => {
  const links = [released.handIn, await handIn('王小明')];

  test.each<[string, (link: string) => string]>([
    ['Canvas, URL', (link) => canvasUrl('Ada', link)],
    ['Canvas, text', (link) => canvasText('Ada', link)],
    ['Moodle, online text', moodleText],
    ['Moodle, worksheet', (link) => moodleWorksheet([link])],
    ['HTML escapes', (link) => `<p>${link.replaceAll('/', '&#x2F;').replaceAll('=', '&#061;')}&nbsp;</p>`],
    ['HTML escaped twice', (link) => `&lt;p&gt;${link.replaceAll('=', '&amp;equals;')}&lt;/p&gt;`],
    ['places for a break', (link) => link.replace(/.{30}/g, '$&<wbr>')],
    ['JSON', (link) => JSON.stringify({ body: `<a href="${link}">x</a>` }).replaceAll('/', '\\/')],
    ['a mail filter', (link) => `https://filter.example/?url=${encodeURIComponent(link)}&data=1`],
    ['Proofpoint v2', proofpoint],
    ['Proofpoint v3', (link) => `https://urldefense.com/v3/__${link.replace('#', '*')}__;Iw!!a1-b$`],
    ['a part of a mail’s source', quotedPrintable],
    ['a quotation in HTML', (link) => `<p>&gt; ${wrap(link, 70, '<br>\n&gt; ')}</p>`],
    ['a numbered list', (link) => `${link}\n2. Next`],
    ['a table', (link) => `<td>${link}</td><td>3</td>`],
    ['UTF-16', (link) => link.replace(/./g, '$&\0')],
  ])('in %s', (_, shape) => {
    expect(findFragments(links.map((link) => shape(url(link))).join('\n'))).toEqual(links);
  });

  test.each(['\r\n', '\n> ', ' \n> > ', '\n\n   '])('wherever %j breaks the line', (lineBreak) => {
    for (const fragment of links)
      for (const link of [url(fragment), proofpoint(url(fragment)), encodeURIComponent(url(fragment))])
        for (let columns = 20; columns < link.length; columns++)
          expect(findFragments(`${wrap(link, columns, lineBreak)}\nThanks`), `${columns}`).toEqual([
            fragment,
          ]);
  });

  test('also if they were cut short', () => {
    expect(findFragments(`${url(ada.slice(0, 90))}\n${url(bob)}`)).toEqual([ada.slice(0, 90), bob]);
  });

  test('without the megabyte of letters that follows a cut', async () => {
    const [found, ...others] = await pastedSubmissions(url(ada.slice(0, 90)) + 'a'.repeat(1e6));
    expect([found?.fragment?.length, others]).toEqual([10_000, []]);
  });

  test('if Moodle has replaced a part by an emoticon', async () => {
    const link =
      'hand-in=1/is=f1c623f1/deflate=hcqxCsMgFEbhVwn=rNBGh-DWvkLGkuESL6Wg1xI1oQTfvTh17HbgfCeEIsPh5gkKlPPrKZGlwGG8-omsmaAgSdauzMXaziQfvGW4x4mYdu4FDryW-2eYx2E2WBS2GhhOaghN=dz=gfrWJWlPhfWeCqMt7Qs/length=168';
    const picture =
      '<img class="icon emoticon" alt="überrascht" src="https://example.org/theme/image.php/boost/core/1/s/surprise" />';
    const [page, plain] = [url(link).replace('8-o', picture), url(link).replace('8-o', 'surprise')];
    expect(await table(file('a.html', `<p>${page}</p>`))).toEqual(['Ada | 2 | a.html']);
    expect(await table(plain)).toEqual(['Ada | 2 | Pasted text']);
    const translated = plain.replace('surprise', 'sorpresa');
    expect(await pastedSubmissions(translated, page)).toMatchObject([{ fragment: link }]);
    expect(await table(translated)).toEqual([expect.stringContaining('This link is damaged')]);
  });
});

describe('each file gets a row', () => {
  test('in an archive, apart from folders and what the operating system adds', async () => {
    const address = url(released.assignment).replace('?homework', '?homework=hand-in');
    const archive = zip({
      './Ada_1/onlinetext.html': moodleText(url(ada)),
      './Ada_1/': '',
      '__MACOSX/._x': 'x',
      '.DS_Store': 'x',
      'bob_2.html': address,
      'cy_3.html': address,
      'di_4.html': canvasUrl('Di', STAGE),
      'ed_5.txt': '',
      'fay_6.txt': url((await handIn('Fay')).slice(0, -40)),
      'gil_7.txt': url(await handIn('Gil', { assignment: idOf({ ...KEY, puzzles: KEY.puzzles.slice(1) }) })),
    });
    expect(await table(file('all.zip', archive))).toEqual([
      'Ada | 2 | all.zip › ./Ada_1/onlinetext.html',
      `bob_2.html |  | all.zip › bob_2.html | ${ASSIGNMENT}`,
      `cy_3.html |  | all.zip › cy_3.html | ${ASSIGNMENT}`,
      `di_4.html |  | all.zip › di_4.html | ${PUZZLE}`,
      `ed_5.txt |  | all.zip › ed_5.txt | ${NO_LINK}`,
      expect.stringMatching(/^Fay \| {2}\| all.zip › fay_6.txt \| This link was cut short/),
      'Gil |  | all.zip › gil_7.txt | This hand-in is for another assignment.',
    ]);
  });

  test('also a document or another archive within one', async () => {
    const runs = wrap(url(ada), 60, '</w:t></w:r><w:r><w:t>');
    const docx = zip({
      '[Content_Types].xml': '<Types/>',
      'word/document.xml': `<w:r><w:t>${runs}</w:t></w:r>`,
    });
    const archive = zip({ 'ada.docx': docx, 'bob.zip': zip({ 'link.txt': url(bob) }) });
    expect(await table(file('all.zip', archive))).toEqual([
      'Ada | 2 | all.zip › ada.docx',
      'Bob | 2 | all.zip › bob.zip › link.txt',
    ]);
    expect(await table(file('ada.docx', docx))).toEqual(['Ada | 2 | ada.docx']);
  });

  test('also if it cannot be read, and the others are still marked', async () => {
    const huge = Object.defineProperty(file('film.mp4', ''), 'size', { value: 101e6 });
    const unread = {
      'cut.zip': 'PK\x03\x04 and no more',
      'photo.png': '\x89PNG\r\n\x1a\n\0\0\0',
      'scan.pdf': '%PDF-1.7\nstream',
      'work.7z': "7z\xbc\xaf'\x1c\0\x04",
    };
    const files = Object.entries(unread).map(([name, content]) => file(name, content));
    expect(await table([...files, huge, file('a.txt', url(ada))])).toEqual(
      [
        'Ada | 2 | a.txt',
        'film.mp4 |  | film.mp4 | This file was not read, because it exceeds the limit of 100 MB at a time.',
        ...Object.keys(unread).map((name) => `${name} |  | ${name} | ${UNREAD}`),
      ].sort((a, b) => a.localeCompare(b)),
    );
  });

  test('and a link in a format that is not read says that more may be missing', async () => {
    const xlsx = zip({
      '[Content_Types].xml': '',
      'xl/workbook.xml': '',
      'xl/sharedStrings.xml': `<t>${url(bob)}</t>`,
    });
    expect(await table([file('a.pdf', `%PDF-1.7 /URI (${url(ada)})`), file('b.xlsx', xlsx)])).toEqual([
      expect.stringMatching(/^Ada \| 2 \| a.pdf \| .* may hold more submissions/),
      expect.stringMatching(/^Bob \| 2 \| b.xlsx \| .* may hold more submissions/),
    ]);
  });

  test('even if another has the same name', async () => {
    const [first, second] = [file('link.txt', 'I forgot.'), file('link.txt', 'Sorry.')];
    expect(await table([first, first])).toHaveLength(2);
    expect(await table(first, second, first)).toHaveLength(2);
  });
});

describe('a mail', () => {
  const mail = (from: string, body: string, encoding = '7bit') =>
    `From: ${from}\r\nContent-Transfer-Encoding: ${encoding}\r\n\r\n${body}\r\n`;

  test('is decoded, and names its sender', async () => {
    const files = [
      file('a.eml', mail('=?UTF-8?B?546L?= <a@example.org>', quotedPrintable(url(ada)), 'quoted-printable')),
      file(
        'b.txt',
        mail('b@example.org', wrap(btoa(`${url(bob)}\n> ${url(released.assignment)}`), 76), 'base64'),
      ),
      file('c.eml', mail('c@example.org', 'I forgot.')),
    ];
    expect(csvOf(await rowsOf(await submissionsInFiles(files)))).toMatchObject([
      { Name: 'Ada', Total: '2', 'Submitted by': '王, a@example.org', Source: 'a.eml' },
      { Name: 'Bob', Total: '2', 'Submitted by': 'b@example.org', Source: 'b.txt' },
      { Name: 'c@example.org', Total: '', Note: NO_LINK },
    ]);
  });

  test('can have the link in an attachment, and be one of a mailbox', async () => {
    const attached = [
      'From: b@example.org\nContent-Type: multipart/mixed; boundary=x\n\n--x\n\nSee the attachment.\n--x',
      `Content-Disposition: attachment; filename=link.txt\nContent-Transfer-Encoding: base64\n\n${btoa(url(bob))}\n--x--\n`,
    ].join('\n');
    const mails = [mail('a@example.org', url(ada)), attached, mail('c@example.org', 'No.')];
    expect(
      await table(file('Inbox', mails.map((one) => `From - Mon Oct 5 2026\n${one}\n`).join(''))),
    ).toEqual([
      'Ada | 2 | Inbox › 1.eml',
      'Bob | 2 | Inbox › 2.eml › link.txt',
      `c@example.org |  | Inbox › 3.eml | ${NO_LINK}`,
    ]);
  });
});

describe('each line of a worksheet gets a row', () => {
  const lines = [
    ['Full name', 'Online text'],
    ['Lee, Ada', url(ada)],
    ['Bob', STAGE],
    ['Cy', 'see attachment'],
    ['Cy', ''],
  ];
  const expected = (source: string) => [
    `Ada | 2 | ${source}, row 2`,
    `Bob |  | ${source}, row 3 | ${PUZZLE}`,
    `Cy |  | ${source}, row 4 | ${NO_LINK}`,
    `Cy |  | ${source}, row 5 | ${NO_LINK}`,
  ];

  test.each([',', ';', '\t'])('with the separator %j, in a file or pasted', async (separator) => {
    const text = dsvFormat(separator).formatRows(lines);
    expect(await table(file('ws.csv', `\ufeff${text}`))).toEqual(expected('ws.csv'));
    expect(await table(file('ws.txt', Buffer.from(`\ufeff${text}`, 'utf16le')))).toEqual(expected('ws.txt'));
    expect(await table(text)).toEqual(expected('Pasted text'));
  });

  test('also the first, if there are no headings', async () => {
    expect(await table(file('ws.csv', `Cy,see attachment\nAda,${url(ada)}`))).toEqual([
      'Ada | 2 | ws.csv, row 2',
      `Cy |  | ws.csv, row 1 | ${NO_LINK}`,
    ]);
  });

  test('in Moodle’s, with the name that Moodle has', async () => {
    const submissions = await submissionsInFiles([file('Grades.csv', moodleWorksheet([url(ada), '']))]);
    expect(submissions).toMatchObject([
      { line: 2, sender: 'Doe, J.', fragment: ada },
      { line: 3, sender: 'Doe, J.', problem: 'noLink' },
    ]);
  });

  test('in a copied web page that shortens its links', async () => {
    const plain = `Ada Lee\t${url(ada).slice(0, 137)}...\nCy\t-`;
    expect(await pastedSubmissions(plain, moodleText(url(ada)))).toMatchObject([
      { sender: 'Ada Lee', fragment: ada },
      { sender: 'Cy', problem: 'noLink' },
    ]);
  });

  test('once, when a later export has more links in another order', async () => {
    const first = file('ws.csv', `Name,Link\nAda,${url(ada)}\nBob,`);
    const second = file('ws (1).csv', `Name,Link\nBob,${url(bob)}\nAda,${url(ada)}`);
    expect(await table(first, second)).toEqual([
      'Ada | 2 | ws (1).csv, row 3',
      'Bob | 2 | ws (1).csv, row 2',
    ]);
  });
});

describe('several hand-ins', () => {
  test('of one student are ordered by their time, and equal ones count once', async () => {
    const at = (hour: number) => new Date(2026, 9, 5, hour, 30).getTime();
    const links = [
      await handIn('Ada Lee', { nonce: 'a', at: at(9) }),
      await handIn('ada  lee', { nonce: 'a', at: at(10), answers: naming(null) }),
      await handIn('Ada Lee', { nonce: 'a', at: at(11) }),
    ];
    for (const order of [links, links.toReversed()])
      expect(csvOf(await rowsOf(await pastedSubmissions(order.join(' '))))).toMatchObject([
        { Total: '2', 'Last change': '2026-10-05 11:30', Note: 'The latest of 2 hand-ins with this name.' },
        { Total: '1', 'Last change': '2026-10-05 10:30', Note: 'A later hand-in has this name.' },
      ]);
  });

  test('of release 0.15.0 count once if only their nonce differs, and claim no order', async () => {
    const links = [
      await oldHandIn('Ada', 'a'),
      await oldHandIn('Ada', 'b'),
      await oldHandIn('Ada', 'c', 'x'),
    ];
    const unordered = 'This name occurs more than once, and the links do not say which is later.';
    expect(await table(...links)).toEqual([
      `Ada | 2 | Pasted text | 2 links with this name and these answers count once. ${unordered}`,
      `Ada | 1 | Pasted text | ${unordered}`,
    ]);
  });

  test('of two students with one name and the same answers both count', async () => {
    expect(await table(ada, await handIn('Ada', { nonce: 'other' }))).toHaveLength(2);
  });

  test('with the same link are flagged in each file, but not if one is added again', async () => {
    const copied = file('all.zip', zip({ 'ada_1.html': url(ada), 'bob_2.html': url(ada) }));
    expect(await table(ada, copied, copied, ada)).toEqual([
      'Ada | 2 | all.zip › ada_1.html | The same hand-in is also in all.zip › bob_2.html.',
      'Ada | 2 | all.zip › bob_2.html | The same hand-in is also in all.zip › ada_1.html.',
    ]);
  });

  test('of the same saved work under two names are flagged', async () => {
    expect(await table(ada, await handIn('Bob', { nonce: 'Ada' }))).toEqual([
      expect.stringMatching(/^Ada .* under another name: Bob\.$/),
      expect.stringMatching(/^Bob .* under another name: Ada\.$/),
    ]);
  });
});

describe('a spreadsheet', () => {
  test('gets no number for a rule until the lecturer has decided it, for the whole class', async () => {
    const links = [
      await oldHandIn('Ada', 'a', 'election-majority'),
      await handIn('Bob', { answers: naming('election-majority') }),
      await handIn('Cy', { answers: naming('log-check') }),
    ];
    const submissions = await pastedSubmissions(links.join(' '));
    const marks = async (decisions: Decisions) =>
      csvOf(await rowsOf(submissions, decisions)).map((row) => `${row.丢失写入}, ${row.Total}`);
    expect(await marks({})).toEqual(Array(3).fill('Undecided, 1 to 2'));
    expect(await marks({ '2 election-majority': true, '1 log-check': true })).toEqual([
      '1, 2',
      '1, 2',
      'Undecided, 1 to 2',
    ]);
    expect(await marks({ '2 election-majority': false, '2 log-check': true })).toEqual([
      '0, 1',
      '0, 1',
      '1, 2',
    ]);
    expect(ruleQuestions(await rowsOf(submissions, { '2 log-check': false }))).toEqual([
      { place: 2, rule: 'election-majority', count: 2 },
      { place: 2, rule: 'log-check', count: 1 },
    ]);
  });

  test('gets no point for the key’s rule if a hand-in solves that puzzle', async () => {
    const key = { ...KEY, puzzles: KEY.puzzles.map((one) => ({ ...one, impossible: 'one-vote' })) };
    const claim = await handIn('Bob', { answers: [{ moves: [], rule: 'one-vote' }] });
    const marked = new Map<string, MarkedLink>();
    for (const link of [ada, claim]) marked.set(link, await new Marker(ENGINE, key).mark(link));
    const rows = async (text: string) => csvOf(classRows(key, await pastedSubmissions(text), marked, {}));
    expect(await rows(claim)).toMatchObject([{ Total: '1', Note: '' }]);
    expect(await rows(`${ada} ${claim}`)).toMatchObject([
      { "'=Two leaders": '1', Note: 'This solves “=Two leaders”, which the key calls impossible.' },
      { Total: '0', Note: 'The key calls “=Two leaders” impossible too, but another hand-in solves it.' },
    ]);
  });

  test.each(['=A1', '+1', '-1', '@a', '\t=1', '＝1', 'Doe;=1+1', 'a; "=1', 'a\n=1', 'a\t=1', 'a,=1'])(
    'sees no formula in %j, whatever its separator',
    async (name) => {
      const rows = await rowsOf(await submissionsInFiles([file(name, url(await handIn(name)))]));
      const csv = resultsCsv(KEY, rows).slice(1);
      const cells = [',', ';'].map((one) => dsvFormat(one).parseRows(csv));
      cells.push(tsvParseRows(resultsWithTabs(KEY, rows)));
      expect(cells.flat(2).filter((cell) => /^[\s"]*[=+\-@＝]/.test(cell))).toEqual([]);
      expect(csvOf(rows)[0]?.Name?.replace("'", '')).toBe(name.replace(/\s/g, ' '));
    },
  );

  test('gets the same cells with tabs as in the CSV', async () => {
    const rows = await rowsOf(await pastedSubmissions(await handIn('Doe; "J", Jr.')));
    const csv = resultsCsv(KEY, rows).slice(1);
    expect(csv).toContain('\n"Doe; ""J"", Jr.",1,0,1,2,');
    expect(tsvParseRows(resultsWithTabs(KEY, rows))).toEqual(dsvFormat(',').parseRows(csv));
  });
});
