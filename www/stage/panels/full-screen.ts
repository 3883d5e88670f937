// Gives the whole screen to a talk, on the stage or in the editor, and keeps it awake. Where the browser refuses, the talk still has the
// whole window.

/** Chromium has this in place of the option `keyboardLock`. */
type WithKeyboard = Navigator & { keyboard?: { lock(keys: string[]): Promise<void> } };

/** Whether the browser has been asked. A lecturer who then leaves full screen is not sent back. */
let hasAsked = false;
let wakeLock: Promise<WakeLockSentinel> | undefined;

/** A browser releases the wake lock when the tab is hidden, and Safari grants the first one only during a click or a key press. */
const WAKE_LOCK_EVENTS = ['visibilitychange', 'keydown', 'pointerup'];

/**
 * Returns whether the talk has just begun or ended. A browser grants full screen only after a click or a key, so a talk that a link opens
 * must call this again after each rendering.
 */
export function fillScreen(isOn: boolean, wantsFullScreen = isOn): boolean {
  const page = document.documentElement;
  const hasChanged = isOn !== page.classList.contains('presenting');
  if (hasChanged) {
    page.classList.toggle('presenting', isOn);
    // Capturing comes before the request for full screen, which uses up the gesture.
    for (const type of WAKE_LOCK_EVENTS) {
      if (isOn) document.addEventListener(type, updateWakeLock, true);
      else document.removeEventListener(type, updateWakeLock, true);
    }
    updateWakeLock();
  }
  if (!wantsFullScreen) {
    if (hasAsked && document.fullscreenElement) document.exitFullscreen().catch(() => {});
    hasAsked = false;
  } else if (!hasAsked && navigator.userActivation?.isActive !== false) {
    hasAsked = true;
    enterFullScreen(page).catch(() => {});
  }
  return hasChanged;
}

/** Asks the browser to hand Escape to the page, where it closes a card before it leaves full screen. */
async function enterFullScreen(page: HTMLElement): Promise<void> {
  try {
    await page.requestFullscreen({ keyboardLock: 'browser' });
  } catch (thrown) {
    // A browser that knows the option refuses the whole request if it cannot lock the keyboard.
    if ((thrown as Error).name !== 'NotSupportedError') throw thrown;
    await page.requestFullscreen();
  }
  await (navigator as WithKeyboard).keyboard?.lock(['Escape']);
}

function updateWakeLock(): void {
  if (document.hidden || !document.documentElement.classList.contains('presenting')) {
    wakeLock?.then((lock) => lock.release()).catch(() => {});
    wakeLock = undefined;
  } else if (!wakeLock) {
    const request = navigator.wakeLock?.request('screen');
    wakeLock = request;
    request?.catch(() => {
      if (wakeLock === request) wakeLock = undefined;
    });
  }
}
