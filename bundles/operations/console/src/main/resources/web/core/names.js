/** @typedef {{name: string, displayName: string}} Named */

/**
 * What applications call the queues and topics whose stored names differ from that. Requests and links need the stored names.
 * @type {Map<string, string>}
 */
const names = new Map();

/**
 * Remembers the names in the answer of a monitoring route.
 * @param {{queue?: Named, topic?: Named, queues?: Named[], displayNames?: Record<string, string>}} answer
 */
export function learnNames({ queue, topic, queues = [], displayNames = {} }) {
  for (const [name, shown] of Object.entries(displayNames)) names.set(name, shown);
  for (const item of [queue, topic, ...queues]) {
    if (item?.displayName && item.displayName !== item.name) names.set(item.name, item.displayName);
    else if (item) names.delete(item.name);
  }
}

/** @param {string} name the stored name of a queue or topic */
export const displayName = (name) => names.get(name) ?? name;

/** @param {string} text may contain stored names */
export const withDisplayNames = (text) => text.replace(/[\w.-]*[\w-]/g, displayName);

/**
 * Whether NGrid keeps its own state in a map. The server refuses changes to it.
 * @param {string} map
 */
export const isInternalMap = (map) => ["ngrid.schedules", "ngrid.amqp.claims", "ngrid.outbox"].includes(map);
