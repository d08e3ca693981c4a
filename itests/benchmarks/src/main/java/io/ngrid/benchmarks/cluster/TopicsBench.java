package io.ngrid.benchmarks.cluster;

import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.OfferOptions;
import io.ngrid.benchmarks.Rounds;
import io.ngrid.benchmarks.Table;
import io.ngrid.benchmarks.Workspace;
import io.ngrid.testkit.Ports;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Compares a topic, and a queue with mixed priorities, with a plain queue, in rotating rounds on one three-node cluster. */
public final class TopicsBench {
    private static final String PLAIN = "plain";
    private static final String TOPIC = "topic";
    private static final String PRIORITIES = "priorities";
    private static final int SUBSCRIPTIONS = 10;
    private static final int WARM_UP_ROUNDS = 6;

    private final int elements;
    private final int rounds;

    public TopicsBench(int elements, int rounds) {
        this.elements = elements;
        this.rounds = rounds;
    }

    private record Seconds(double fill, double drain) {}

    public Table run(Path out) throws Exception {
        Path directory = Workspace.empty(out.resolve("topics"));
        Rounds<String> fills = new Rounds<>();
        Rounds<String> drains = new Rounds<>();
        Rounds<String> totals = new Rounds<>();
        List<String> kinds = new ArrayList<>(List.of(PLAIN, TOPIC, PRIORITIES));
        try (NGridCluster cluster = new NGridCluster(directory, Ports.free(3))) {
            for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
                System.err.println(
                        "topics: round " + (round + WARM_UP_ROUNDS + 1) + " of " + (rounds + WARM_UP_ROUNDS));
                Collections.rotate(kinds, 1);
                for (String kind : kinds) {
                    Seconds seconds = kind.equals(TOPIC)
                            ? topic(cluster, kind + round)
                            : queue(cluster, kind + round, kind.equals(PRIORITIES));
                    if (round >= 0) {
                        fills.add(kind, elements / seconds.fill());
                        drains.add(kind, elements / seconds.drain());
                        totals.add(kind, elements / (seconds.fill() + seconds.drain()));
                    }
                }
            }
            cluster.verify();
        } finally {
            Workspace.delete(directory);
        }
        Table table = new Table(
                "Elements of 1 KiB per second; medians of " + rounds + " rounds",
                "",
                "plain queue",
                "ten subscriptions",
                "ratio",
                "ten priorities",
                "ratio");
        row(table, "offer or publish, 1,000 in flight", fills);
        row(table, "receive and acknowledge", drains);
        row(table, "both", totals);
        return table;
    }

    private Seconds topic(NGridCluster cluster, String name) throws Exception {
        DistributedTopic<byte[]> topic = cluster.topic(name);
        List<DistributedQueue<byte[]>> subscriptions = IntStream.range(0, SUBSCRIPTIONS)
                .mapToObj(i -> topic.subscribe("s" + i, HeaderFilter.ALL))
                .toList();
        double fill = Backlog.fill(elements / SUBSCRIPTIONS, i -> topic.publishAsync(new byte[Backlog.ELEMENT_BYTES]));
        double drain = Backlog.drain(subscriptions, elements);
        cluster.deleteTopic(name);
        return new Seconds(fill, drain);
    }

    private Seconds queue(NGridCluster cluster, String name, boolean mixed) throws Exception {
        DistributedQueue<byte[]> queue = cluster.queue(name);
        Random random = new Random(1);
        double fill = Backlog.fill(elements, i -> {
            byte[] element = new byte[Backlog.ELEMENT_BYTES];
            return mixed
                    ? queue.offerAsync(
                            element, OfferOptions.NONE.withPriority(random.nextInt(OfferOptions.MAX_PRIORITY + 1)))
                    : queue.offerAsync(element);
        });
        double drain = Backlog.drain(List.of(queue), elements);
        cluster.deleteQueue(name);
        return new Seconds(fill, drain);
    }

    private static void row(Table table, String name, Rounds<String> rates) {
        table.row(
                name,
                Table.number(rates.median(PLAIN)),
                Table.number(rates.median(TOPIC)),
                Table.number(rates.ratio(TOPIC, PLAIN)),
                Table.number(rates.median(PRIORITIES)),
                Table.number(rates.ratio(PRIORITIES, PLAIN)));
    }
}
