import { asApiError, get, monitor, post, postLast } from "./api.js";
import { Resource } from "./resource.js";

/** @import {Query} from "./route.js" */
/** @import {Cause, QueueElement, SearchAction, SearchStatus} from "./types.js" */

export const MATCHES_PER_PAGE = 20;
/** The interval of progress reports. The node answers earlier when the work ends. */
const WAIT_MILLIS = 500;

/** One search on the node, from its start to the result of a change to its matches. */
export class Search {
  /** @type {SearchStatus | undefined} */
  status;
  /**
   * Why the search did not start, or why its status is outdated.
   * @type {import("./api.js").ApiError | undefined}
   */
  error;
  /**
   * The change that was confirmed.
   * @type {{action: SearchAction, target?: string} | undefined}
   */
  change;
  /**
   * A page of `found` matches, without those that have left the queue.
   * @type {Resource<{elements: QueueElement[], found: number}>}
   */
  matches;
  /** @type {Resource<{causes: Cause[]}>} */
  causes;
  offset = 0;
  closed = false;
  /** Whether the results of the current page are complete. */
  reported = false;

  #following = false;
  #redraw;
  #applied;

  /**
   * @param {Query} query the parameters of `search/start`
   * @param {() => void} redraw
   * @param {() => void} applied called when a change has ended or can no longer be followed, even after `close`
   */
  constructor(query, redraw, applied) {
    this.#redraw = redraw;
    this.#applied = applied;
    this.matches = new Resource(redraw);
    this.causes = new Resource(redraw);
    void this.#update(post("search/start", query)).then(() => (this.closed ? this.close() : this.follow()));
  }

  get running() {
    return this.status?.phase === "SEARCHING" || this.status?.phase === "APPLYING";
  }

  /** Whether it has ended without a complete result. */
  get stopped() {
    return this.status?.phase === "CANCELLED" || this.status?.phase === "FAILED";
  }

  /** Reads the progress until the work ends or a request fails. */
  async follow() {
    if (!this.status || this.#following) return;
    this.#following = true;
    do {
      if (!(await this.#update(monitor("search", { search: this.status.id, wait: WAIT_MILLIS })))) break;
      if (!this.change && !this.closed) await this.#readResults(this.status);
    } while (this.running && (this.change || !this.closed));
    this.#following = false;
    if (this.change) this.#applied();
  }

  /** @param {number} offset */
  turnTo(offset) {
    this.offset = offset;
    const found = Math.min(MATCHES_PER_PAGE, (this.status?.matches ?? 0) - offset);
    const query = { search: this.status?.id, offset, limit: found };
    return this.matches.load(async () => ({ ...(await get("search/matches", query)), found }));
  }

  /** Asks the node to stop. `follow` reads the final counts, which an earlier answer must not overwrite. */
  async cancel() {
    await post("search/cancel", { search: this.status?.id });
    void this.follow();
  }

  /**
   * Starts to change the matches.
   * @param {SearchAction} action
   * @param {number} confirm the number that the user has seen
   * @param {string} [target]
   */
  async apply(action, confirm, target) {
    try {
      this.status = await post("search/apply", { search: this.status?.id, action, target, confirm });
    } catch (error) {
      // If only the answer was lost, the status shows that the change has begun.
      if (!asApiError(error).uncertain) throw error;
      await this.#update(monitor("search", { search: this.status?.id }));
      if (this.status?.phase === "SEARCHED") throw error;
    }
    this.change = { action, target };
    void this.follow();
  }

  /** Cancels the search, but not a change, which the user has confirmed. */
  close() {
    this.closed = true;
    if (this.status?.phase === "SEARCHING") postLast("search/cancel", { search: this.status.id });
  }

  /** @param {SearchStatus} status */
  async #readResults({ id, matches }) {
    // A repeated search starts on the page of the previous one, which may no longer exist.
    while (!this.running && this.offset > 0 && this.offset >= matches) this.offset -= MATCHES_PER_PAGE;
    const expected = Math.min(MATCHES_PER_PAGE, matches - this.offset);
    await Promise.all([
      (this.matches.data?.found ?? 0) < expected && this.turnTo(this.offset),
      !this.running && matches > 0 && this.causes.load(() => get("search/causes", { search: id })),
    ]);
    this.reported ||= !this.running || matches >= this.offset + MATCHES_PER_PAGE;
    this.#redraw();
  }

  /** @param {Promise<SearchStatus>} request */
  async #update(request) {
    try {
      this.status = await request;
      this.error = undefined;
    } catch (error) {
      this.error = asApiError(error);
    }
    this.#redraw();
    return !this.error;
  }
}
