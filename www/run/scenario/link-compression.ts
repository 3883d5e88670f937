// Compresses a scenario's text for long links: deflate, then 64 characters that are safe in any link. The command line
// reads these links too.

/** The maximum length of a scenario, in bytes. A text that decompresses to more is refused. */
export const LONGEST_TEXT = 64 * 1024;

/** The maximum length of compressed text, in characters. Links are at most 8,000 characters long. */
const LONGEST_COMPRESSED = 8192;

/** The text as part of a link: compressed, with its length in bytes. The length shows whether a link was cut off. */
export async function compress(text: string): Promise<string> {
  const bytes = await transform(new Blob([text]).stream(), new CompressionStream('deflate-raw'), Infinity);
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  const safe = base64.replace(/=/g, '').replace(/\+/g, '-').replace(/\//g, '=');
  return `deflate=${safe}/length=${new TextEncoder().encode(text).length}`;
}

/** The text from a link; `null` if it is damaged, or longer than a scenario can be. */
export async function decompress(compressed: string, length: number): Promise<string | null> {
  if (!(length <= LONGEST_TEXT)) return null;
  try {
    const bytes = await inflate(compressed, length);
    return bytes.length === length ? new TextDecoder('utf-8', { fatal: true }).decode(bytes) : null;
  } catch {
    return null;
  }
}

/** As much of the text as a link that was cut off still has. */
export async function decompressStart(compressed: string): Promise<string> {
  const parts: Chunks = [];
  // Four characters make three bytes, and the missing end is an error.
  await inflate(compressed.slice(0, compressed.length - (compressed.length % 4)), LONGEST_TEXT, parts).catch(
    () => {},
  );
  return new Blob(parts).text();
}

type Chunks = Uint8Array<ArrayBuffer>[];

async function inflate(compressed: string, limit: number, parts?: Chunks): Promise<Uint8Array> {
  if (compressed.length > LONGEST_COMPRESSED) throw new RangeError('The compressed text is too long.');
  const binary = atob(compressed.replace(/=/g, '/').replace(/-/g, '+'));
  const stream = new Blob([Uint8Array.from(binary, (character) => character.charCodeAt(0))]).stream();
  return transform(stream, new DecompressionStream('deflate-raw'), limit, parts);
}

/** Sends a stream through a compression or decompression. Rejects if the result has more than `limit` bytes. */
async function transform(
  stream: ReadableStream<Uint8Array<ArrayBuffer>>,
  transformation: CompressionStream | DecompressionStream,
  limit: number,
  parts: Chunks = [],
): Promise<Uint8Array> {
  const reader = stream.pipeThrough(transformation).getReader();
  let length = 0;
  for (;;) {
    const { done, value } = await reader.read();
    if (done) break;
    parts.push(value);
    length += value.length;
    if (length <= limit) continue;
    await reader.cancel();
    throw new RangeError('The decompressed text is too long.');
  }
  return new Uint8Array(await new Blob(parts).arrayBuffer());
}
