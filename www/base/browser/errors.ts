/** What went wrong, as a sentence. The engine throws plain objects with a message. */
export const messageOf = (thrown: unknown): string =>
  String((thrown as { message?: unknown } | null)?.message ?? thrown);
