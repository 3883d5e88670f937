// Fetches the engine and a lesson's scripts into the browser's cache, so that *Start* need not wait for them.

/** Does nothing if the browser asks to save data. A failure does no harm, because the lesson fetches what it lacks. */
export async function prefetchLesson(home: URL): Promise<void> {
  if ((navigator as { connection?: { saveData?: boolean } }).connection?.saveData) return;
  const get = (path: string) => fetch(new URL(path, home));
  try {
    // Only the playground's page knows the names of its files.
    const [html, chunks] = await Promise.all([
      get('./').then((response) => response.text()),
      get('learn/lesson-chunks.json').then((response): Promise<string[]> => response.json()),
    ]);
    const named = html.match(/(?<=(?:src|href)="\.\/)assets\/[^"]+/g) ?? [];
    await Promise.all([...new Set([...named, ...chunks])].map(async (path) => (await get(path)).blob()));
  } catch {
    // offline
  }
}
