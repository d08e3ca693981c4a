// Figures as text. The console is in English, so numbers are too; times are in the browser's zone.

export const NONE = "–";

const WHOLE = new Intl.NumberFormat("en", { maximumFractionDigits: 0 });
const SHORT = new Intl.NumberFormat("en", { maximumSignificantDigits: 3 });
const COMPACT = new Intl.NumberFormat("en", { notation: "compact", maximumSignificantDigits: 3 });

/** @param {number} value */
export const count = (value) => WHOLE.format(value);

/** @param {number} value */
export const compact = (value) => COMPACT.format(value);

/** @param {number} value */
export const rate = (value) => (value >= 10 || value === 0 ? count(value) : value.toFixed(1));

/**
 * @param {number} value
 * @param {string} noun in the singular
 */
export const plural = (value, noun) => `${count(value)} ${noun}${value === 1 ? "" : "s"}`;

/** @param {number} value microseconds */
export function micros(value) {
  if (value < 1_000) return `${count(value)} µs`;
  if (value < 999_500) return `${SHORT.format(value / 1_000)} ms`;
  return value < 60e6 ? `${SHORT.format(value / 1e6)} s` : duration(value / 1_000);
}

/** @param {number} millis negative if unknown */
export function duration(millis) {
  if (millis < 0) return NONE;
  if (millis < 1_000) return `${count(millis)} ms`;
  const seconds = Math.floor(millis / 1_000);
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(minutes / 60);
  if (minutes === 0) return `${seconds} s`;
  if (hours === 0) return minutes < 10 && seconds % 60 ? `${minutes} min ${seconds % 60} s` : `${minutes} min`;
  if (hours < 48) return minutes % 60 ? `${hours} h ${minutes % 60} min` : `${hours} h`;
  return plural(Math.floor(hours / 24), "day");
}

/** @param {number} value negative if unknown */
export function bytes(value) {
  if (value < 0) return NONE;
  const units = ["B", "KiB", "MiB", "GiB", "TiB", "PiB"];
  const power = Math.min(units.length - 1, Math.floor(Math.log2(Math.max(1, value)) / 10));
  const scaled = value / 1024 ** power;
  return `${scaled >= 100 ? count(scaled) : SHORT.format(scaled)} ${units[power]}`;
}

/** @param {number[]} parts */
const padded = (...parts) => parts.map((part) => String(part).padStart(2, "0"));

/** @param {number} millis since the epoch */
export function time(millis) {
  const at = new Date(millis);
  return padded(at.getHours(), at.getMinutes(), at.getSeconds()).join(":");
}

/** @param {number} millis since the epoch */
export function date(millis) {
  const at = new Date(millis);
  return padded(at.getFullYear(), at.getMonth() + 1, at.getDate()).join("-");
}

/**
 * A date and time with its offset from UTC. It is in UTC if the browser lacks the zone.
 * @param {number} millis since the epoch
 * @param {string} timeZone
 * @returns {string}
 */
export function zonedTime(millis, timeZone) {
  try {
    // Swedish dates have the form of ISO 8601.
    return new Date(millis)
      .toLocaleString("sv", { timeZone: timeZone.replace(/^(UTC?|GMT)(?=[+-])/, ""), timeZoneName: "longOffset" })
      .replace("GMT", "UTC");
  } catch {
    return new Date(millis).toISOString();
  }
}

/** @param {string} text */
export const capitalized = (text) => text.charAt(0).toUpperCase() + text.slice(1);

/** @param {string} constant such as `IN_FLIGHT` */
export const label = (constant) => capitalized(constant.toLowerCase().replaceAll("_", " "));

/**
 * A key or name at the beginning, such as `delivery.rate` or `node-1`, keeps its spelling.
 * @param {string} text a message of the server
 */
export const sentence = (text) =>
  (/^\w+[._/-]\w/.test(text) ? text : capitalized(text)) + (/[.?!]$/.test(text) ? "" : ".");

/**
 * A warning about the elements that consumers already hold, with a leading space; empty if there are none.
 * @param {number} [held]
 */
export const heldRemark = (held) =>
  held ? ` Consumers already hold ${plural(held, "element")}, which they may still handle.` : "";
