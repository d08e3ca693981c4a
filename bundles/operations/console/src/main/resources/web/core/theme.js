// Follows the system's colour scheme unless the user has chosen the other one.

const KEY = "ngrid.theme";
const DARK = "(prefers-color-scheme: dark)";
const root = document.documentElement;

/** Fires `change` when the colours may have changed. */
export const theme = new EventTarget();

// Not the list with the listener: Chromium drops a pending change event when `matches` is read.
const systemIsDark = () => matchMedia(DARK).matches;

export const isDark = () => (root.dataset.theme ? root.dataset.theme === "dark" : systemIsDark());

export function toggleTheme() {
  const dark = !isDark();
  const choice = dark === systemIsDark() ? "" : dark ? "dark" : "light";
  root.dataset.theme = choice;
  withStorage((storage) => storage.setItem(KEY, choice));
  theme.dispatchEvent(new Event("change"));
}

/** @param {(storage: Storage) => void} use */
function withStorage(use) {
  try {
    use(localStorage);
  } catch {
    // The browser denies storage, so the choice lasts until the page is closed.
  }
}

withStorage((storage) => (root.dataset.theme = storage.getItem(KEY) ?? ""));
matchMedia(DARK).addEventListener("change", () => theme.dispatchEvent(new Event("change")));
