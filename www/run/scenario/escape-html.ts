/** A text as the content of an HTML element, for source that people edit: quotes and arrows stay readable. */
export const escapeContent = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');

/** A text as the content of an HTML or XML element, or of an attribute in double quotes. */
export const escapeHtml = (text: string): string =>
  escapeContent(text).replaceAll('>', '&gt;').replaceAll('"', '&quot;');
