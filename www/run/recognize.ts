// Tells a trace from a scenario without loading the reader of traces.

/** So much of a file is looked at. A test may print a lot before its first step. */
const BEGINNING = 4 << 20;

/** Whether something that was dropped or pasted is meant as a trace: it is compressed, or has a field for a term and is no scenario. */
export async function isTrace(given: File | string): Promise<boolean> {
  const text = await new Blob([given])
    .slice(0, BEGINNING)
    .text()
    .catch(() => '');
  const letters = text.replaceAll('\0', ''); // UTF-16
  return (
    text.startsWith('\x1f\ufffd') ||
    (/term\\?["'] ?:/i.test(letters) && !/^\W{0,9}raft +1\s*$/im.test(letters))
  );
}
