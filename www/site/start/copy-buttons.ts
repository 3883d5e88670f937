// The Copy buttons of the manual's code blocks. The script adds them, because they would do nothing without it.

/** Long enough to read what the button reports. */
const REPORT_MS = 2_000;

export function addCopyButtons(): void {
  for (const listing of document.querySelectorAll('.listing')) {
    const code = listing.querySelector('code') as HTMLElement;
    const button = document.createElement('button');
    button.textContent = 'Copy';
    button.ariaLive = 'polite';
    let timer: number | undefined;
    button.addEventListener('click', async () => {
      button.textContent = await copy(code);
      clearTimeout(timer);
      timer = window.setTimeout(() => button.replaceChildren('Copy'), REPORT_MS);
    });
    listing.querySelector('.code-actions')?.prepend(button);
  }
}

/** Returns what to tell the reader. Of a terminal session, it copies only the commands. */
async function copy(code: HTMLElement): Promise<string> {
  const commands = [...code.querySelectorAll('.code-command')];
  const parts = commands.length > 0 ? commands : [code];
  try {
    await navigator.clipboard.writeText(parts.map((part) => part.textContent.trimEnd()).join('\n'));
    return 'Copied';
  } catch {
    // The browser refuses, or the page is not served over HTTPS.
    getSelection()?.selectAllChildren(commands[0] ?? code);
    return 'Press Ctrl+C or ⌘C';
  }
}
