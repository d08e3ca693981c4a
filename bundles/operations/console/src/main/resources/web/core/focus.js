// Keeps the keyboard's place when the focused element disappears. The browser would start again at the top of the page.

const CONTROLS = ":is(a[href], button, input, select, textarea):not([tabindex='-1'])";

/** @type {WeakSet<Element>} */
const operated = new WeakSet();

addEventListener("click", () => document.activeElement && operated.add(document.activeElement), { capture: true });

/**
 * Notes that a button's action was cancelled, so that its disappearance is no longer the user's doing.
 * @param {Element | null} control
 */
export const forgetAction = (control) => void (control && operated.delete(control));

/**
 * Notes the position of the focus.
 * @returns {() => void} restores the focus if it has been lost since
 */
export function keepFocus() {
  const focused = document.activeElement;
  if (!(focused instanceof HTMLElement) || !isShown(focused)) return () => {};
  /** @type {{container: HTMLElement, position: number}[]} */
  const places = [];
  for (let container = focused.parentElement; container?.closest("main, dialog"); container = container.parentElement) {
    places.push({ container, position: controls(container).findLastIndex((each) => !follows(each, focused)) });
  }
  return () => {
    if (isShown(document.activeElement)) return;
    const place = places.find(({ container }) => isShown(container));
    const target = isShown(focused) ? focused : place ? substitute(focused, place) : document.querySelector("main");
    target?.focus({ preventScroll: true });
  };
}

/**
 * After the user's own action, that is the control which has taken the position, such as Resume or the next row. After any
 * other change it is the container, so that a key that was meant for one button never operates another.
 * @param {HTMLElement} lost
 * @param {{container: HTMLElement, position: number}} place
 */
function substitute(lost, { container, position }) {
  const candidates = operated.has(lost) ? controls(container) : [];
  return candidates[position] ?? candidates.at(-1) ?? Object.assign(container, { tabIndex: -1 });
}

/** @param {Element} container */
const controls = (container) => /** @type {HTMLElement[]} */ ([...container.querySelectorAll(CONTROLS)]);

/** @type {(node: Node, other: Node) => boolean} */
const follows = (node, other) => (other.compareDocumentPosition(node) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;

/** @param {Element | null} element */
const isShown = (element) =>
  element !== document.body && element?.isConnected && !element.closest("dialog:not([open])");
