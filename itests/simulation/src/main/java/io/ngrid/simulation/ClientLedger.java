package io.ngrid.simulation;

import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.PermissionDeniedException;
import io.ngrid.node.command.QueueAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A client that offers numbered elements to a queue of its own, and compares their outcomes with what the queue holds in the end. */
final class ClientLedger {
    /** Longer than every fault, so that a write is still pending when its session has ended. */
    private static final long TIMEOUT_NANOS = 60 * SimulatedCluster.SECOND;

    private static final int MAX_PENDING = 6;

    final SimulatedClient client;
    private final SimulatedCluster cluster;
    private final String queue;
    private final List<CompletableFuture<?>> offers = new ArrayList<>();
    private int pending;
    private boolean stopped;

    private long longestStallNanos;

    private long progressNanos;

    ClientLedger(SimulatedCluster cluster, SimulatedClient client, String queue) {
        this.cluster = cluster;
        this.client = client;
        this.queue = queue;
        offer();
    }

    private void offer() {
        if (stopped) {
            return;
        }
        if (pending < MAX_PENDING && !client.isFrozen()) {
            progressNanos = pending++ == 0 ? cluster.time().now() : progressNanos;
            CompletableFuture<?> offer = client.calls.write(
                    new QueueAction.Offer(queue, List.of(Values.encode(offers.size(), 0))), TIMEOUT_NANOS);
            offers.add(offer);
            var _ = offer.whenComplete((_, _) -> {
                pending--;
                longestStallNanos = Math.max(longestStallNanos, cluster.time().now() - progressNanos);
                progressNanos = cluster.time().now();
            });
        }
        cluster.time().after(0, offers.size() % 3 == 0 ? 200_000_000 : 2_000_000, this::offer);
    }

    /** Returns the longest time since the last call for which calls were pending, and none completed. A stall that has not ended counts too. */
    long takeLongestStallNanos() {
        long longest =
                Math.max(longestStallNanos, pending == 0 ? 0 : cluster.time().now() - progressNanos);
        longestStallNanos = 0;
        return longest;
    }

    void stop() {
        stopped = true;
    }

    boolean isIdle() {
        return pending == 0;
    }

    Optional<Throwable> firstFailure() {
        return offers.stream()
                .filter(CompletableFuture::isCompletedExceptionally)
                .map(CompletableFuture::exceptionNow)
                .findFirst();
    }

    /** Each offer has taken effect at most once, in order, and as its outcome says. */
    void check(SimulatedNode reader) {
        List<Long> stored = new ArrayList<>();
        for (List<byte[]> page = poll(reader); !page.isEmpty(); page = poll(reader)) {
            page.forEach(body -> stored.add(Values.decode(body)));
        }
        InvariantMonitor monitor = cluster.monitor();
        monitor.require(
                stored.equals(stored.stream().distinct().sorted().toList()),
                "[K2]",
                () -> "the offers of " + client + " are repeated or reordered: " + stored);
        for (int i = 0; i < offers.size(); i++) {
            long number = i;
            Throwable failure =
                    offers.get(i).isCompletedExceptionally() ? offers.get(i).exceptionNow() : null;
            monitor.require(
                    failure instanceof OutcomeUnknownException || stored.contains(number) == (failure == null),
                    failure instanceof PermissionDeniedException ? "[K5]" : "[S4]",
                    () -> "offer " + number + " of " + client
                            + (failure == null ? " has succeeded, but is lost" : " is stored, despite " + failure));
        }
    }

    private List<byte[]> poll(SimulatedNode reader) {
        return cluster.await(reader.client().write(new QueueAction.Poll(queue, 500), TIMEOUT_NANOS))
                .bodies();
    }
}
