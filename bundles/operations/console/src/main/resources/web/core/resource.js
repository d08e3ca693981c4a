import { asApiError } from "./api.js";

/**
 * The last result of a request. It survives failures, except that the subject no longer exists.
 * @template T
 */
export class Resource {
  /** @type {T | undefined} */
  data;
  /** @type {import("./api.js").ApiError | undefined} */
  error;
  pending = false;
  timeMillis = 0;

  #requests = 0;
  /** @type {string | undefined} */
  #subject;
  #redraw;

  /** @param {() => void} redraw */
  constructor(redraw) {
    this.#redraw = redraw;
  }

  /**
   * Sends a request. The answers to earlier ones are then ignored.
   * @param {() => Promise<T>} request
   */
  async load(request) {
    const number = ++this.#requests;
    this.pending = true;
    const outcome = await request().then(
      (data) => ({ data, error: undefined, timeMillis: Date.now() }),
      (error) => (asApiError(error).code === "not-found" ? { data: undefined, error } : { error }),
    );
    if (number !== this.#requests) return;
    Object.assign(this, outcome, { pending: false });
    this.#redraw();
  }

  /**
   * Loads if the subject has changed, in which case the last result is dropped, or if `again` is set.
   * @param {string | undefined} subject undefined for none
   * @param {boolean} again
   * @param {() => Promise<T>} request
   */
  follow(subject, again, request) {
    if (subject === this.#subject && !again) return;
    if (subject !== this.#subject) {
      this.#requests++;
      Object.assign(this, { data: undefined, error: undefined, pending: false });
    }
    this.#subject = subject;
    if (subject !== undefined) void this.load(request);
  }
}
