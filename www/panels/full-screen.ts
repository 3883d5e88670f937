// Gives the whole screen to a talk, on the stage or in the editor. Where the browser refuses, it still has the whole window.

/** Chromium can hand Escape to the page, where it closes a card before it ends the talk. */
type WithKeyboard = Navigator & { keyboard?: { lock(keys: string[]): Promise<void> } };

/** Whether the browser has been asked during this talk. A lecturer who then leaves full screen is not sent back. */
let hasAsked = false;

/**
 * Returns whether the talk has just begun or ended. A browser grants full screen only after a click or a key, so a talk that a link opens
 * must call this again after each rendering.
 */
export function fillScreen(isOn: boolean): boolean {
  const page = document.documentElement;
  const hasChanged = isOn !== page.classList.contains('presenting');
  if (hasChanged) {
    page.classList.toggle('presenting', isOn);
    if (!isOn && hasAsked && document.fullscreenElement) document.exitFullscreen().catch(() => {});
    hasAsked = false;
  }
  if (isOn && !hasAsked && navigator.userActivation?.isActive !== false) {
    hasAsked = true;
    page
      .requestFullscreen?.()
      .then(() => (navigator as WithKeyboard).keyboard?.lock(['Escape']))
      .catch(() => {});
  }
  return hasChanged;
}
