// Copies a text. An export needs this within the click, so it cannot wait for clipboard.ts.

/**
 * Copies a text. Returns whether the browser allows it. Call this within the click, because Safari allows it only there. The text may still
 * be in the making.
 */
export async function copyText(text: string | Promise<Blob>): Promise<boolean> {
  try {
    if (typeof text === 'string') await navigator.clipboard.writeText(text);
    else await navigator.clipboard.write([new ClipboardItem({ 'text/plain': text })]);
    return true;
  } catch {
    return false;
  }
}
