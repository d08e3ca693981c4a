// Everything that selects what a page shows is in the fragment of its address, so that links can be shared.

/** @typedef {Record<string, string | number | undefined>} Query */

function current() {
  const [path, ...query] = location.hash.replace(/^#\/?/, "").split("?");
  return { path, query: new URLSearchParams(query.join("?")) };
}

/** The section and, if there is one, the name of the queue, topic or map. */
export function page() {
  const [section, name = ""] = current().path.split("/");
  try {
    return { section, name: decodeURIComponent(name) };
  } catch {
    return { section, name };
  }
}

/** @param {string} name */
export const parameter = (name) => current().query.get(name) ?? undefined;

/**
 * A parameter that is a whole number, or undefined if it is anything else.
 * @param {string} name
 */
export function numberParameter(name) {
  const text = parameter(name) ?? "";
  return /^\d{1,15}$/.test(text) ? Number(text) : undefined;
}

/**
 * @param {string} section
 * @param {string} [name]
 * @param {Query} [query]
 */
export function link(section, name = "", query = {}) {
  const entries = Object.entries(query).filter(([, value]) => value !== undefined);
  const search = new URLSearchParams(entries.map(([key, value]) => [key, String(value)])).toString();
  return `#/${section}${name && `/${encodeURIComponent(name)}`}${search && `?${search}`}`;
}

/**
 * A link to this page with other parameters; undefined removes one.
 * @param {Query} changes
 */
export function linkHere(changes) {
  const { section, name } = page();
  return link(section, name, { ...Object.fromEntries(current().query), ...changes });
}

/** @param {string} target */
export function go(target) {
  location.hash = target;
}

/**
 * Changes parameters without adding to the browser's history.
 * @param {Query} changes
 */
export function replace(changes) {
  history.replaceState(null, "", linkHere(changes));
  dispatchEvent(new HashChangeEvent("hashchange"));
}
