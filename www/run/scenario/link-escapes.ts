// The escapes in the values of a link's notes. `raft picture` needs them too, and must not import the engine.

/**
 * As in the rest of a link, only characters remain that chats and mails leave alone, and the last one is a letter or digit. markdown-it
 * ends a link at two dots, unless a letter or digit follows, as in `1s..2s`.
 */
export const escaped = (value: string): string =>
  value
    .replace(
      /[^\w.= -]|\.(?=x[\da-f]{2,4}x|\.(?![\da-z]))|[_.= -]$/g,
      (sign) => `.x${sign.charCodeAt(0).toString(16).padStart(2, '0')}x`,
    )
    .replaceAll(' ', '+');

export const unescaped = (value: string): string =>
  value
    .replaceAll('+', ' ')
    .replace(/\.x([\da-f]{2,4})x/g, (_, code) => String.fromCharCode(Number.parseInt(code, 16)));
