// Carries the scenario on the screen to another page of the playground, in the same tab.

const STORAGE = 'raft-playground.carried';

/** Keeps a scenario for the page that opens next. */
export function carryScenario(text: string): void {
  try {
    sessionStorage.setItem(STORAGE, text);
  } catch {
    // Storage is forbidden or full. Then the other page begins with an example.
  }
}

/** The scenario that the reader comes from. */
export function carriedScenario(): string | null {
  try {
    return sessionStorage.getItem(STORAGE);
  } catch {
    return null;
  }
}
