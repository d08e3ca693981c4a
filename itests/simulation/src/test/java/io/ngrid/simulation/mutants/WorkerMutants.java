package io.ngrid.simulation.mutants;

import io.ngrid.simulation.WorkerRun;
import io.ngrid.testkit.Mutant;
import java.util.List;

/** The mutants of the worker's core. The number of each begins with the rule whose check must detect it. */
final class WorkerMutants {
    /**
     * A mutant and its seed.
     *
     * @param seed the {@link WorkerRun} to try first
     */
    record Case(Mutant mutant, long seed) {
        String rule() {
            return "[" + mutant.number().substring(0, 2) + "]";
        }

        @Override
        public String toString() {
            return mutant.number() + " " + mutant.name();
        }
    }

    private static final String CORE = "runtime/src/main/java/io/ngrid/runtime/worker/core/";

    static final List<Case> ALL = List.of(
            of(
                    "W1a",
                    2,
                    "an interrupted listener counts as done",
                    "Settlements",
                    "case INTERRUPTED -> enqueue(agent, new Settlement(Settlement.Kind.UNCOUNTED_RETURN, one, Duration.ZERO));",
                    "case INTERRUPTED -> enqueue(agent, Settlement.ack(one));"),
            of(
                    "W1b",
                    4,
                    "a settlement with an unknown outcome is not repeated",
                    "Settlements",
                    "} else if (outcome.isTransient()) {",
                    "} else if (outcome == Outcome.NOT_EXECUTED) {"),
            of(
                    "W1c",
                    2,
                    "a stale delivery costs its group their acknowledgements",
                    "Settlements",
                    "outcome != Outcome.DONE && settlement",
                    "outcome.isTransient() && settlement"),
            of(
                    "W1d",
                    2,
                    "a step that has found a full queue is followed by a plain acknowledgement",
                    "Settlements",
                    "elements.getFirst(), verdict);",
                    "elements.getFirst(), verdict == Verdict.UNFINISHED ? Verdict.DONE : verdict);"),
            of(
                    "W2a",
                    2,
                    "an element starts although its lease has ended",
                    "WorkerCore",
                    "case PAUSED, LEASE_ENDED -> {",
                    "case LEASE_ENDED -> {} case PAUSED -> {"),
            of(
                    "W2b",
                    2,
                    "a pause keeps the elements that handlers have received",
                    "Receives",
                    "leases.moveAll(Stage.WAITING, Stage.DROPPED);",
                    ""),
            of(
                    "W2c",
                    9,
                    "a running element is released with its key",
                    "Leases",
                    "if (element.stage == Stage.WAITING) {",
                    "if (element.stage == Stage.WAITING || element.stage == Stage.RUNNING) {"),
            of(
                    "W3a",
                    2,
                    "a lease is not renewed during its settlement",
                    "Leases",
                    "case WAITING, SETTLING, DEFERRED -> true;",
                    "case WAITING -> true; case SETTLING, DEFERRED -> false;"),
            of(
                    "W3b",
                    2,
                    "the lease of a hung listener is renewed",
                    "Leases",
                    "now - element.startNanos <= handlingMaxNanos",
                    "true"),
            of(
                    "W3c",
                    2,
                    "the acknowledger is not woken for a deferred acknowledgement",
                    "Settlements",
                    "if (settlement.isDeferred) {",
                    "if (false) {"),
            of(
                    "W4a",
                    2,
                    "a receive does not wait for unconfirmed releases",
                    "Receives",
                    "if (!leases.hasUnconfirmedReleases()) {",
                    "if (true) {"),
            of(
                    "W4b",
                    5,
                    "the prefetch passes an element that could not start",
                    "WorkerCore",
                    "leases.drop(rest);\n        receives.dropPrefetched();",
                    "leases.drop(rest);"),
            of("W5a", 5, "a worker keeps all elements from a strict queue", "Batches", "room = Math.min(room, 1);", ""),
            of(
                    "W6a",
                    2,
                    "the buffer does not count against the prefetch",
                    "Prefetch",
                    "limit(now) - buffered.size()",
                    "limit(now) - buffered.size() / 2"),
            of(
                    "W6b",
                    18,
                    "the unanswered acknowledgements are unlimited",
                    "Settlements",
                    "leases.count(Stage.DEFERRED) + count > maxDeferred",
                    "count > maxDeferred"),
            of(
                    "W6c",
                    3,
                    "a worker prefetches from a queue with limits",
                    "Prefetch",
                    "return limited.forbidsPrefetch() ? 0 :",
                    "return"),
            of(
                    "W7a",
                    2,
                    "the elements of a failed batch form a batch again",
                    "Batches",
                    "isDeliveredAlone() || suspects.contains(element.id)",
                    "isDeliveredAlone()"),
            of(
                    "W7b",
                    2,
                    "a worker keeps its prefetch after a failed batch",
                    "WorkerCore",
                    "handler.running = null;\n        receives.dropPrefetched();",
                    "handler.running = null;"),
            of(
                    "W7c",
                    2,
                    "a worker prefetches the elements of a failed batch",
                    "Prefetch",
                    "isolation != null ? isolation : auto",
                    "auto"),
            of(
                    "W8a",
                    2,
                    "a failed receive ends the wait of a batch",
                    "Batches",
                    "(remaining == 0 && (!batch.mayLackReadyElements || backoff > 0))",
                    "backoff > 0 || (remaining == 0 && !batch.mayLackReadyElements)"),
            of(
                    "W8b",
                    2,
                    "a batch does not wait for other deliveries to end",
                    "Batches",
                    "now - batch.lastArrivalNanos >= MAX_STALL_NANOS",
                    "true"),
            of(
                    "W9a",
                    34,
                    "a hold keeps the waiting elements of its key",
                    "Receives",
                    "leases.dropKey(hold.key());",
                    ""),
            of(
                    "W9b",
                    79,
                    "a hold ignores the receives in flight",
                    "Receives",
                    " || isHeld(element, pendingHolds, now) || isHeld(element, request.holds, now)",
                    ""));

    private WorkerMutants() {}

    private static Case of(String number, long seed, String name, String type, String original, String replacement) {
        return new Case(Mutant.of(number, name, CORE + type + ".java", original, replacement), seed);
    }
}
