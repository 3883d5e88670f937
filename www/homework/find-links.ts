// Finds the links of homework in any text: a mail, a chat, or the HTML, CSV and JSON that learning platforms export.

/** A link ends with its length. Only such a whole link can continue on another line. */
const LINK =
  /\b(?:assignment|key|hand-in)=\d+\/is=(?:\w+\/deflate=[\w=\r\n-]+\/length=\d+|[\w=/-]*)|(?<=\?homework#)[\w=/-]*/g;

const NAMED_SIGNS: Readonly<Record<string, string>> = { equals: '=', sol: '/', num: '#', quest: '?' };

/** A link has only ASCII, so other characters can stay escaped. */
const sign = (code: number): string => (code < 128 ? String.fromCharCode(code) : ' ');

function unescaped(text: string): string {
  return (
    text
      // Editors add places to break a long word, Markdown and JSON add backslashes, and UTF-16 has a zero after each letter.
      .replace(/<wbr ?\/?>|&shy;|[\0\u00ad\u200b]|\\(?=[/#=-])/g, '')
      .replace(/&(?:amp;)*#(x[\da-f]+|\d+);/gi, (_, code) => sign(Number(`0${code}`)))
      .replace(/&(?:amp;)*(equals|sol|num|quest);/g, (_, name) => NAMED_SIGNS[name] ?? '')
      // Mail filters put a link into the query of their own.
      .replace(/%(?:25)*([\da-f]{2})/gi, (_, code) => sign(Number.parseInt(code, 16)))
  );
}

/** The fragment of each link, also of one that was cut short. */
export function findFragments(text: string): string[] {
  const found = new Set(Array.from(unescaped(text).matchAll(LINK), ([link]) => link.replace(/\s/g, '')));
  // HTML has a link twice: as the target, and as a text that may be shortened. In sorted order, the whole link follows its start.
  const sorted = [...found].sort();
  for (const [i, link] of sorted.entries()) if (sorted[i + 1]?.startsWith(link)) found.delete(link);
  return [...found];
}
