// Tells the trace of another Raft from a scenario, without loading the reader of traces.

/** So much of a file is looked at. A test may print a lot before its first step. */
const BEGINNING = 4 << 20;

/** Whether a text has a JSON field for a term, and neither the first line of a scenario nor a program. */
export const looksLikeTrace = (text: string): boolean =>
  /term\\?["'] ?:/i.test(text) && !/^\W{0,9}(raft +1|program) *($|[#;])/im.test(text);

/** Whether something that was dropped or pasted is meant as a trace. Only traces can be compressed with gzip. */
export async function isTrace(given: File | string): Promise<boolean> {
  const text = await new Blob([given])
    .slice(0, BEGINNING)
    .text()
    .catch(() => '');
  return text.startsWith('\x1f\ufffd') || looksLikeTrace(text.replaceAll('\0', '')); // UTF-16 has a zero beside each letter
}
