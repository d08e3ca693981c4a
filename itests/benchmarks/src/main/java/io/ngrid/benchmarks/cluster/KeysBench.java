package io.ngrid.benchmarks.cluster;

import io.ngrid.api.DistributedQueue;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OfferResult;
import io.ngrid.benchmarks.LoadGenerator;
import io.ngrid.benchmarks.Rounds;
import io.ngrid.benchmarks.Table;
import io.ngrid.benchmarks.Workspace;
import io.ngrid.testkit.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Compares offers and receives that use keys with plain ones, in alternating rounds on one three-node cluster. */
public final class KeysBench {
    private static final int ORDERING_KEYS = 1_000;
    private static final int WARM_UP_ROUNDS = 6;
    private static final int THREADS = 16;
    private static final Duration BLOCKING_ROUND = Duration.ofMillis(500);

    private final int elements;
    private final int rounds;

    public KeysBench(int elements, int rounds) {
        this.elements = elements;
        this.rounds = rounds;
    }

    public Table run(Path out) throws Exception {
        Path directory = Workspace.empty(out.resolve("keys"));
        Rounds<String> blockingOffers = new Rounds<>();
        Rounds<String> offers = new Rounds<>();
        Rounds<String> receives = new Rounds<>();
        try (NGridCluster cluster = new NGridCluster(directory, Ports.free(3))) {
            for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
                System.err.println("keys: round " + (round + WARM_UP_ROUNDS + 1) + " of " + (rounds + WARM_UP_ROUNDS));
                for (String kind : round % 2 == 0 ? List.of("plain", "keys") : List.of("keys", "plain")) {
                    DistributedQueue<byte[]> queue = cluster.queue(kind + round);
                    double offered = offer(queue, kind.equals("keys"), round);
                    double received = elements / Backlog.drain(List.of(queue), elements);
                    double blocking = offerBlocking(queue, kind.equals("keys"));
                    cluster.deleteQueue(
                            queue.name()); // or its remembered keys would slow the checkpoints of the next plain round
                    if (round >= 0) {
                        offers.add(kind, offered);
                        blockingOffers.add(kind, blocking);
                        receives.add(kind, received);
                    }
                }
            }
            cluster.verify();
        } finally {
            Workspace.delete(directory);
        }
        Table table = new Table(
                "Elements of 1 KiB per second; medians of " + rounds + " rounds", "", "plain", "with keys", "ratio");
        row(table, "offer, 16 threads", blockingOffers);
        row(table, "offer, 1,000 in flight", offers);
        row(table, "receive and acknowledge", receives);
        return table;
    }

    private static void row(Table table, String name, Rounds<String> rates) {
        table.row(
                name,
                Table.number(rates.median("plain")),
                Table.number(rates.median("keys")),
                Table.number(rates.ratio("keys", "plain")));
    }

    private static OfferOptions keys(String unique, long number) {
        return OfferOptions.NONE.withDeduplicationKey(unique).withOrderingKey("account-" + number % ORDERING_KEYS);
    }

    private static double offerBlocking(DistributedQueue<byte[]> queue, boolean keyed) throws Exception {
        LoadGenerator.Outcome outcome = new LoadGenerator(THREADS, BLOCKING_ROUND).run((thread, number) -> {
            byte[] element = new byte[Backlog.ELEMENT_BYTES];
            boolean added = keyed
                    ? queue.offer(element, keys(thread + ":" + number, number * THREADS + thread))
                                    .status()
                            == OfferResult.Status.ADDED
                    : queue.offer(element);
            if (!added) {
                throw new IllegalStateException("offer " + number + " of thread " + thread + " was not added");
            }
        });
        return outcome.calls() * 1e9 / outcome.nanos();
    }

    private double offer(DistributedQueue<byte[]> queue, boolean keyed, int round) throws InterruptedException {
        return elements
                / Backlog.fill(elements, i -> {
                    byte[] element = new byte[Backlog.ELEMENT_BYTES];
                    return keyed ? queue.offerAsync(element, keys(round + "-" + i, i)) : queue.offerAsync(element);
                });
    }
}
