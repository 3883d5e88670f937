// Reads the files that a learning platform or a mail program exports. Canvas and Moodle put each submission into a file of its own, in one
// ZIP archive. Load this on demand.

import { strToU8, unzipSync } from 'fflate';
import PostalMime from 'postal-mime';
import {
  hasHandIn,
  type Origin,
  type Submission,
  submissionsInLines,
  submissionsInText,
  withoutLink,
} from './submissions.ts';
import { worksheetLines } from './worksheet.ts';

/** Of a file, and of all that it unpacks to. The note of `tooLarge` repeats this number. */
const MAX_BYTES = 100e6;
/** Of archives and mails within each other. */
const MAX_DEPTH = 6;

/** What is left of `MAX_BYTES` for one chosen file. */
interface Budget {
  bytes: number;
}

/** Folders have entries of their own, and macOS and Windows add hidden files. */
const NO_SUBMISSION = /\/$|(^|\/)(__MACOSX\/|\._|\.DS_Store$|Thumbs\.db$)/;
/** The parts by which Office Open XML and OpenDocument files are known. */
const DOCUMENT_PARTS = ['[Content_Types].xml', 'mimetype'];
/** The headers of a mail, up to one that only its source has. */
const MAIL_SOURCE =
  /^(?:[\w-]+:.*\r?\n(?:[ \t].*\r?\n)*)*?(?:MIME-Version|Content-Type|Content-Transfer-Encoding):/i;

/** At least one submission for each file, and for each file in an archive. No file keeps the others from being read. */
export async function submissionsInFiles(files: readonly File[]): Promise<Submission[]> {
  const found: Submission[] = [];
  const names = new Set<string>();
  for (const file of files) {
    const origin: Origin = { path: [unusedName(file.name, names)], line: null, sender: null };
    // A dropped folder is a file that cannot be read.
    const bytes = file.size > MAX_BYTES ? null : await file.arrayBuffer().catch(() => null);
    if (bytes) found.push(...(await inFile(new Uint8Array(bytes), origin, { bytes: MAX_BYTES })));
    else found.push(withoutLink(origin, file.size > MAX_BYTES ? 'tooLarge' : 'unread', file.size));
  }
  return found;
}

/** Two students can give their files the same name. */
function unusedName(name: string, used: Set<string>): string {
  let unused = name;
  for (let n = 2; used.has(unused); n++) unused = name.replace(/(\.\w+)?$/, ` [${n}]$1`);
  used.add(unused);
  return unused;
}

const within = (origin: Origin, name: string): Origin => ({ ...origin, path: [...origin.path, name] });

async function inFile(bytes: Uint8Array, origin: Origin, budget: Budget): Promise<Submission[]> {
  const unread = [withoutLink(origin, 'unread', bytes.length)];
  if (origin.path.length > MAX_DEPTH) return unread;
  // The libraries throw if an archive or a mail is damaged or encrypted.
  const found = await byFormat(bytes, origin, budget).catch(() => unread);
  return found.length > 0 ? found : [withoutLink(origin, 'noLink', bytes.length)];
}

async function byFormat(bytes: Uint8Array, origin: Origin, budget: Budget): Promise<Submission[]> {
  if (bytes[0] === 0x50 && bytes[1] === 0x4b && bytes[2] === 3) return inArchive(bytes, origin, budget);
  const name = origin.path.at(-1) ?? '';
  const text = new TextDecoder(bytes[0] === 0xff && bytes[1] === 0xfe ? 'utf-16le' : 'utf-8').decode(bytes);
  const start = text.slice(0, 10_000);
  // biome-ignore lint/suspicious/noControlCharactersInRegex: these characters show that a file is no text
  if (/^(%PDF|\{\\rtf)|[\0-\x08]/.test(start)) return inUnknownFormat(text, origin);
  if (/^From .*\r?\n[\w-]+:/.test(start)) return inMailbox(text, origin, budget);
  if (/\.eml$/i.test(name) || MAIL_SOURCE.test(start)) return inMail(bytes, origin, budget);
  const lines = worksheetLines(text, /\.[ct]sv$/i.test(name));
  return lines ? submissionsInLines(lines, origin) : submissionsInText(text, origin);
}

/** A PDF or an Outlook message often has a link as plain text. Whatever else the file holds remains unknown. */
async function inUnknownFormat(text: string, origin: Origin): Promise<Submission[]> {
  const whole = (await submissionsInText(text, origin)).filter(
    (one) => hasHandIn(one) && one.fragment?.includes('/length='),
  );
  if (whole.length === 0) return [withoutLink(origin, 'unread', text.length)];
  return whole.map((one) => ({ ...one, problem: 'unread' }));
}

async function inArchive(archive: Uint8Array, origin: Origin, budget: Budget): Promise<Submission[]> {
  const found: Submission[] = [];
  const entries = unzipSync(archive, {
    filter({ name, originalSize }) {
      if (NO_SUBMISSION.test(name)) return false;
      const fits = originalSize <= budget.bytes;
      if (fits) budget.bytes -= originalSize;
      else found.push(withoutLink(within(origin, entryName(name)), 'tooLarge', originalSize));
      return fits;
    },
  });
  if (DOCUMENT_PARTS.some((name) => name in entries))
    return [...found, ...(await inDocument(entries, origin))];
  for (const [name, bytes] of Object.entries(entries))
    found.push(...(await inFile(bytes, within(origin, entryName(name)), budget)));
  return found;
}

/** macOS writes names in UTF-8 without saying so, and fflate then takes each byte for a character. */
function entryName(name: string): string {
  const decoded = new TextDecoder().decode(strToU8(name, true));
  return /[^\0-\xff]/.test(name) || decoded.includes('\ufffd') ? name : decoded;
}

/** An office document is an archive too, but its parts are one submission. */
function inDocument(parts: Record<string, Uint8Array>, origin: Origin): Promise<Submission[]> {
  let text = '';
  for (const [name, bytes] of Object.entries(parts))
    if (/\.(xml|rels)$/.test(name)) text += `${new TextDecoder().decode(bytes)} `;
  // The rows of a spreadsheet are not read, so students without a link are missing.
  const isSpreadsheet = 'xl/workbook.xml' in parts || text.includes('<office:spreadsheet');
  return isSpreadsheet ? inUnknownFormat(text, origin) : submissionsInText(text, origin);
}

/** In an mbox file, each mail follows a line that begins with `From `. */
async function inMailbox(text: string, origin: Origin, budget: Budget): Promise<Submission[]> {
  const found: Submission[] = [];
  const mails = text.split(/^From .*\r?\n(?=[\w-]+:)/m).slice(1);
  for (const [i, mail] of mails.entries())
    found.push(...(await inFile(strToU8(mail), within(origin, `${i + 1}.eml`), budget)));
  return found;
}

async function inMail(source: Uint8Array, around: Origin, budget: Budget): Promise<Submission[]> {
  const mail = await PostalMime.parse(source, { forceRfc822Attachments: true });
  const sender = [mail.from?.name, mail.from?.address].filter(Boolean).join(', ');
  const origin = { ...around, sender: sender || around.sender };
  const attached: Submission[] = [];
  const names = new Set<string>();
  for (const { filename, mimeType, content, related } of mail.attachments) {
    // Logos and cryptographic signatures are part of the message.
    if (related || mimeType.endsWith('-signature')) continue;
    const name = unusedName(filename ?? (mimeType === 'message/rfc822' ? 'forwarded.eml' : mimeType), names);
    const bytes = typeof content === 'string' ? strToU8(content) : new Uint8Array(content);
    attached.push(...(await inFile(bytes, within(origin, name), budget)));
  }
  const written = await submissionsInText(`${mail.text ?? ''} ${mail.html ?? ''}`, origin);
  // The text may only say that the link is attached.
  const isCoverNote = !written.some(hasHandIn) && attached.some(hasHandIn);
  return isCoverNote ? attached : [...written, ...attached];
}
