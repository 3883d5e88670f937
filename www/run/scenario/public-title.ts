// The titles that the page gives to runs. The command line's script needs them too, so this file must not import the engine.

/** Marks a title that the page has made. Links and files store it, so it is part of their format and never changes. */
export const YOUR_RUN = 'Your run: ';

/** What a title says to somebody who has not made the run: “Your run: crash S1” becomes “Crash S1”. */
export const publicTitle = (title: string): string =>
  title.startsWith(YOUR_RUN)
    ? title.slice(YOUR_RUN.length).replace(/^./, (first) => first.toUpperCase())
    : title;
