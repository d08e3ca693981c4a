import { ApiError } from "../core/api.js";

/** @import {Field} from "./dialogs.js" */

export const DEFAULT_PRIORITY = 4;
export const DUPLICATE = "Nothing was added: the deduplication key has been used before.";

/**
 * The form of an offer or publication.
 * @type {Field[]}
 */
export const OFFER_FIELDS = [
  { name: "text", label: "Content", multiline: true, required: true },
  { name: "headers", label: "Headers", multiline: true, hint: "One NAME=VALUE per line." },
  { name: "priority", label: "Priority", hint: `0 to 9; the highest goes first. By default ${DEFAULT_PRIORITY}.` },
  { name: "ttl", label: "Time to live", hint: "Such as 1h." },
  { name: "delay", label: "Delay", hint: "Such as 30s." },
  { name: "ordering.key", label: "Ordering key" },
  { name: "dedup.key", label: "Deduplication key" },
];

/**
 * The further fields of an offer. A publication cannot have a job ID.
 * @type {Field[]}
 */
export const JOB_FIELDS = [
  { name: "job.id", label: "Job ID" },
  {
    name: "job.mode",
    label: "If that job is waiting",
    options: ["", "replace"],
    optionLabel: (mode) => (mode ? "Replace it" : "Keep it, and add nothing"),
  },
];

/**
 * Converts that form to the parameters of its route.
 * @param {Record<string, string>} values
 */
export function offerParameters({ headers, ...others }) {
  const parameters = new Map(Object.entries(others).filter(([, value]) => value));
  for (const line of headers.split(/\r?\n/).filter((each) => each.trim())) {
    const [name, ...value] = line.split("=");
    const key = `header.${name.trim()}`;
    if (value.length === 0 || parameters.has(key)) {
      throw new ApiError("invalid", `the header ${line} is not allowed: give each name once, as NAME=VALUE`, false);
    }
    parameters.set(key, value.join("=").trim());
  }
  return Object.fromEntries(parameters);
}
