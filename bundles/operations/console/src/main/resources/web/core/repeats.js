/** @type {Element | null} */
let first = null;

/**
 * Drops the second click of a double click if the first has put something else under the pointer, such as the button
 * that confirms a deletion.
 * @param {MouseEvent} event
 */
export function dropStrayClick(event) {
  const target = event.target instanceof Element ? event.target.closest("a, button, dialog") : null;
  if (event.detail <= 1) first = target;
  if (target === first) return;
  event.preventDefault();
  event.stopPropagation();
}

/**
 * Drops the repetitions of a held Enter key. After an action, the focus is on another button, which they would operate.
 * @param {KeyboardEvent} event
 */
export function dropRepeatedEnter(event) {
  if (event.repeat && event.key === "Enter" && !(event.target instanceof HTMLTextAreaElement)) event.preventDefault();
}
