// Finds the links of homework in any text: a mail, a chat, or the HTML, CSV and JSON that learning platforms export.

/** A pattern for `text` with a line break between any two characters. */
const wrapped = (text: string): string => [...text].map((one) => one.replace('?', '\\?')).join('\\n?');

const KIND = ['assignment=', 'key=', 'hand-in='].map(wrapped).join('|');
const START = `\\b(?:${KIND})[\\d\\n]+${wrapped('/is=')}`;
/** A link ends with its length. Only such a whole link can continue on another line. */
const WHOLE = `${START}[\\w\\n]+${wrapped('/deflate=')}(?<data>[\\w=\\n-]+)${wrapped('/length=')}\\n?(?<length>\\d+)(?:\\n(?<more>\\d+))?`;
const WHOLE_LINK = new RegExp(WHOLE, 'g');
const ANY_LINK = new RegExp(`${WHOLE}|${START}[\\w=/-]*|(?<=\\?homework#)[\\w=/-]*`, 'g');

/** No link is this long. The key's page stores what it finds, so one damaged file must not fill the storage. */
const MAX_FRAGMENT_LENGTH = 10_000;

/** The address bar while a student works on a puzzle. */
const PUZZLE_ADDRESS = /[?&]assignment=[\da-f]{8}\.\d+/g;

/** Proofpoint's URL Defense v2 has the link in its parameter `u`, with `-` for `%` and `_` for `/`. */
const PROOFPOINT = new RegExp(`${wrapped('/v2/url?u=')}([\\w.\\n-]+(?=&)|[\\w.-]+)`, 'g');

const NAMED_SIGNS: Readonly<Record<string, string>> = {
  equals: '=',
  sol: '/',
  num: '#',
  quest: '?',
  gt: '>',
};

/** Moodle's emoticons that can occur in a link of version 1, by the name of their picture. */
export const EMOTICONS: Readonly<Record<string, string>> = { surprise: '8-o', dead: 'xx-P' };

/** A link has only ASCII, so other characters can stay escaped. */
const sign = (code: number): string => (code < 128 ? String.fromCharCode(code) : ' ');

/** Leaves one `\n` of each line break, without the indentation and the quote marks after it. */
const withPlainBreaks = (text: string): string => text.replace(/ ?[\r\n][\s>]*/g, '\n');

function unescaped(written: string): string {
  // Editors add places to break a long word, Markdown and JSON add backslashes, and UTF-16 has a zero after each letter.
  let text = written.replace(/<wbr ?\/?>|&shy;|[\0\u00ad\u200b]|\\(?=[/#=-])/g, '');
  // A copied part of a mail's source has no header that names its encoding. A checksum has no capitals, so the test is certain.
  const joined = text.replace(/=\r?\n/g, '');
  if (/=3D\d+\/is=3D/.test(joined)) text = joined.replaceAll('=3D', '=');
  text = text
    .replace(/&(?:amp;)*#(x[\da-f]+|\d+);/gi, (_, code) => sign(Number(`0${code}`)))
    .replace(/&(?:amp;)*(equals|sol|num|quest|gt);/g, (_, name) => NAMED_SIGNS[name] ?? '');
  return (
    withPlainBreaks(text)
      .replace(PROOFPOINT, (_, url: string) => ` ${url.replaceAll('-', '%').replaceAll('_', '/')}`)
      // Mail filters put a link into the query of their own.
      .replace(/%\n?(?:2\n?5\n?)*([\da-f])\n?([\da-f])/gi, (_, a, b) => sign(Number.parseInt(a + b, 16)))
      .replace(/<img [^<>]*\bs\/(surprise|dead)\b[^<>]*>/g, (_, name) => EMOTICONS[name] ?? '')
  );
}

function fragmentOf({ 0: link, groups }: RegExpExecArray): string {
  const { data = '', length = '', more = '' } = groups ?? {};
  // Digits on the next line may begin something else, such as a numbered list. They belong to the length if it is too small without them:
  // no text is less than half as long as its compressed form.
  const hasLength = Number(length) >= data.length / 2;
  const fragment = link.slice(0, link.length - (hasLength ? more.length : 0)).replaceAll('\n', '');
  return fragment.slice(0, MAX_FRAGMENT_LENGTH);
}

/** The fragment of each link, also of one that was cut short. */
export function findFragments(written: string): string[] {
  const text = unescaped(written);
  // HTML breaks lines with tags, and a word processor can split a link into several elements.
  const withoutTags = withPlainBreaks(text.replace(/<[^<>]*>/g, '\n'));
  const found = new Set([...text.matchAll(ANY_LINK), ...withoutTags.matchAll(WHOLE_LINK)].map(fragmentOf));
  // HTML has a link twice: as the target, and as a text that may be shortened. In sorted order, the whole link follows its start.
  const sorted = [...found].sort();
  for (const [i, link] of sorted.entries()) if (sorted[i + 1]?.startsWith(link)) found.delete(link);
  return [...found];
}

/** The start of each address of an assignment's puzzle, which students mistake for their hand-in. */
export const findPuzzleAddresses = (written: string): string[] => [
  ...new Set(unescaped(written).match(PUZZLE_ADDRESS)),
];
