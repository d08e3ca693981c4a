package io.ngrid.itests.processes;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.api.TopicSettings;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The commands of a {@link PlainNode} for {@link TopicsIT}. An event is a number. */
final class TopicCommands {
    static final int SUBSCRIPTIONS = 10;
    static final int PUBLISHERS = 4;

    /** Workers move the events of the first subscriptions to the queues {@code done-N}. The others keep theirs. */
    static final int CONSUMED = 5;

    private static final long BACKOFF_NANOS = 10_000_000;
    private static final List<TemporaryQueue<String>> OWNED = new CopyOnWriteArrayList<>();

    private TopicCommands() {}

    static void run(NGridNode node, String[] command) {
        DistributedTopic<String> events =
                node.topic(TopicSettings.of("events", "string").withDedupWindow(Duration.ofDays(1)), Codecs.string());
        switch (command[0]) {
            case "topic-subscribe" -> subscribe(node, events);
            case "topic-publish" -> publish(events, Integer.parseInt(command[1]), Integer.parseInt(command[2]));
            case "topic-content" ->
                PlainNode.print("topic-content "
                        + retried(() -> String.join(" ", node.queue(command[1], Codecs.string()))));
            case "topic-exists" -> PlainNode.print("topic-exists " + retried(() -> exists(node, command[1])));
            default -> {
                String states = OWNED.stream()
                        .map(owned -> owned.isOpen() + ":" + owned.missed())
                        .collect(Collectors.joining(" "));
                OWNED.forEach(TemporaryQueue::close);
                PlainNode.print("topic-close " + states);
            }
        }
    }

    private static void subscribe(NGridNode node, DistributedTopic<String> events) {
        for (int i = 0; i < SUBSCRIPTIONS; i++) {
            String name = "s" + i;
            DistributedQueue<String> subscription = retried(() -> events.subscribe(name, HeaderFilter.ALL));
            if (i < CONSUMED) {
                DistributedQueue<String> done = node.queue("done-" + i, Codecs.string());
                subscription.consume(
                        ConsumerSettings.DEFAULT.withLease(Duration.ofSeconds(2)),
                        (DeliveryListener<String>) delivery -> delivery.ackWith(done.offering(delivery.element())));
            }
        }
        OWNED.add(retried(() -> events.subscribeTemporarily(HeaderFilter.ALL, TemporaryQueue.DEFAULT_CAPACITY_BYTES)));
        OWNED.add(retried(() -> node.temporaryQueue(Codecs.string())));
        PlainNode.print("topic-subscribe "
                + OWNED.stream().map(owned -> owned.queue().name()).collect(Collectors.joining(" ")));
    }

    /** Every node publishes every event, and repeats it after any failure. */
    private static void publish(DistributedTopic<String> events, int from, int to) {
        for (int publisher = 0; publisher < PUBLISHERS; publisher++) {
            int first = from + publisher;
            Thread thread = new Thread(() -> {
                for (int number = first; number < to; number += PUBLISHERS) {
                    String event = Integer.toString(number);
                    var _ = retried(() -> events.publish(event, OfferOptions.NONE.withDeduplicationKey(event)));
                    if (number == from) {
                        PlainNode.print("topic-began " + from + ".");
                    }
                }
                PlainNode.print("topic-published " + to + ".");
            });
            thread.setDaemon(true);
            thread.start();
        }
    }

    private static boolean exists(NGridNode node, String queue) {
        try {
            var _ = node.queue(queue, Codecs.string()).size();
            return true;
        } catch (ConfigurationException deleted) {
            return false;
        }
    }

    private static <T> T retried(Supplier<T> call) {
        while (true) {
            try {
                return call.get();
            } catch (NotExecutedException | OutcomeUnknownException e) {
                LockSupport.parkNanos(BACKOFF_NANOS);
            }
        }
    }
}
