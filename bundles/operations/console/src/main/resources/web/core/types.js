// The results of the HTTP API, as described in docs/reference/http-api.md, and the contract between the frame and its views.

/** @typedef {"viewer" | "manager" | "admin"} Role */
/** @typedef {{user: string, role: Role, routes: string[]}} Session */
/** @typedef {{samples: number, p50Micros: number, p90Micros: number, p99Micros: number, maxMicros: number}} Latency */
/** @typedef {{format: "TEXT" | "JSON" | "HEX", text: string, sizeBytes: number, truncated: boolean, note: string}} Content */
/** @typedef {{name: string, keyCodec: string, valueCodec: string, size: number, bytes: number, ttlMillis: number, memoryBytes: number}} MapSummary */
/** @typedef {{key: string, version: number, value: Content, ttlMillis: number, holder: string, node: string}} Entry */
/** @typedef {Record<string, string>} Settings */
/** @typedef {{directory: string, latest: string, ageMillis: number, failure: string, overdue: boolean}} Backups */
/** @typedef {{key: string, description: string, defaultValue: string, choices: string[], open: boolean}} SettingField */

/**
 * @typedef {{queue: string, node: string, bundle: string, idleMillis: number, handling: Latency, remote: number,
 *   held: number, longestSequence: number, longestMillis: number}} Consumer
 */

/**
 * @typedef {{name: string, node: string, state: string, reason: string, leader: string | null, epoch: number,
 *   voters: number, votersHeard: number, mayFail: number, writesAllowed: boolean, featureLevel: number,
 *   version: string}} Cluster
 */

/**
 * @typedef {{queues: number, maps: number, ready: number, delayed: number, blocked: number, inFlight: number,
 *   dead: number, offeredPerSecond: number, takenPerSecond: number, consumers: number}} Totals
 */

/**
 * @typedef {{name: string, cron: string, dialect: string, zone: string, target: string, missed: string, paused: boolean,
 *   lastDueMillis: number, lastRunMillis: number, lastDroppedMillis: number, nextMillis: number, overdue: boolean,
 *   dropped: boolean, blocked: boolean, nodes: string[]}} Schedule
 */

/**
 * @typedef {{severity: "CRITICAL" | "WARNING", code: string, subject: "CLUSTER" | "NODE" | "QUEUE" | "MAP"
 *   | "TOPIC" | "SCHEDULE", name: string, summary: string, advice: string, sequence: number}} Finding
 */

/**
 * @typedef {{node: string, local: boolean, address: string, state: string, reason: string, leader: boolean,
 *   role: string, version: string, lagEntries: number, disk: string, reportAgeMillis: number, writes: Latency,
 *   reads: Latency, fsyncs: Latency, acks: Latency, diskFreeBytes: number, diskTotalBytes: number,
 *   certificateExpiryMillis: number, consumers: number, unreachableMillis: number, backups: Backups}} NodeSummary
 */

/**
 * @typedef {{name: string, source: string, codec: string, paused: boolean, ready: number, delayed: number,
 *   inFlight: number, dead: number, capacity: number, offeredPerSecond: number, takenPerSecond: number,
 *   oldestMillis: number, consumers: number, handlingP99Micros: number, topic: string, filter: string,
 *   dropped: number, remainingMillis: number, blocked: number, displayName: string, limitedBy: string,
 *   limit: string}} Queue
 */

/**
 * @typedef {{name: string, codec: string, published: number, publishedPerSecond: number, subscriptions: Queue[],
 *   unrouted: number, fullSubscriptions: string[], displayName: string}} Topic
 */

/**
 * @typedef {{timeMillis: number, backlog: number, inFlight: number, offeredPerSecond: number, takenPerSecond: number,
 *   oldestMillis: number, handlingP99Micros: number, blocked: number}} Sample
 */

/**
 * @typedef {{sequence: number, state: "READY" | "DELAYED" | "IN_FLIGHT" | "DEAD", attempts: number, ageMillis: number,
 *   remainingMillis: number, node: string, reason: string, content: Content, orderingKey: string, jobId: string,
 *   headers: Record<string, string>, priority: number, ttlMillis: number, blockedBy: number, holder: string,
 *   heldMillis: number, messageType: string, propertyTypes: Record<string, string>}} QueueElement
 */

/** @typedef {"READY" | "SCHEDULED" | "BLOCKED" | "IN_FLIGHT" | "DEAD"} ElementGroup */
/** @typedef {"RETRY" | "MOVE" | "DELETE"} SearchAction */
/** @typedef {{cause: string, count: number, example: number}} Cause */

/**
 * @typedef {{id: string, query: {queue: string, groups: (ElementGroup | "DELAYED")[], cause: string},
 *   phase: "SEARCHING" | "SEARCHED" | "APPLYING" | "APPLIED" | "CANCELLED" | "FAILED", scanned: number, total: number,
 *   matches: number, truncated: boolean, changed: number, skipped: number, elapsedMillis: number,
 *   message: string}} SearchStatus
 */

/**
 * @typedef {{name: string, token: string, node: string, owner: string, leaseMillis: number,
 *   remainingMillis: number, broken: boolean}} LockSummary
 */

/**
 * @typedef {{timeMillis: number, node: string, user: string, channel: string, action: string, target: string,
 *   succeeded: boolean, result: string}} ClusterEvent
 */

/**
 * @typedef {{timeMillis: number, cluster: Cluster, findings: Finding[], findingCount: number, nodes: NodeSummary[],
 *   totals: Totals, history: Sample[], queues: Queue[], events: ClusterEvent[]}} Overview
 */

/**
 * @typedef {{protocol: string, endpoint: string, tls: boolean, problem: string, connections: number,
 *   producers: number, consumers: number, browsers: number, blockedProducers: number, unsettled: number,
 *   openTransactions: number, connectionsAccepted: number, connectionsRefused: number, loginsFailed: number,
 *   messagesIn: number, messagesOut: number, messagesRejected: number, commits: number, rollbacks: number,
 *   health: {certificateExpiryMillis: number}}} Gateway
 */

/**
 * @typedef {{id: string, clientId: string, user: string, remoteAddress: string, product: string, ageMillis: number,
 *   producers: number, consumers: number, browsers: number, blockedProducers: number, unsettled: number,
 *   openTransactions: number}} Connection
 */

/**
 * @typedef {{role: string, address: string, queue: string, topic: string, selector: string, credit: number,
 *   unsettled: number, blocked: string, displayName: string}} Link
 */

/** @typedef {{queue: Queue, consumers: Consumer[], history: Sample[], findings: Finding[]}} QueueDetail */

/**
 * What the frame offers to a view.
 * @typedef {object} Context
 * @property {string} name the queue, topic, map or connection in the address
 * @property {(path: string) => boolean} may whether the user's role permits a POST to a route
 * @property {() => void} redraw
 * @property {() => void} changed reports that the user has changed something, or may have
 */

/**
 * @typedef {object} View
 * @property {(overview: Overview, stale: boolean) => import("./dom.js").Child} render
 * @property {() => Promise<unknown>} [poll] reads the figures and settings; called at every refresh
 * @property {(again: boolean) => void} [read] reads what needs a quorum; called when the address changes, and with
 *   `again` after a change or an outage
 * @property {() => void} [dispose]
 */

export {};
