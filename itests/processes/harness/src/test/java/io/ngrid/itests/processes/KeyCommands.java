package io.ngrid.itests.processes;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OfferResult;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueSettings;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** The commands of a {@link PlainNode} for {@link KeysIT}. An order is {@code account:number}. */
final class KeyCommands {
    static final int ACCOUNTS = 100;
    static final int PRODUCERS = 8;

    private static final long BACKOFF_NANOS = 10_000_000;

    private KeyCommands() {}

    static void run(NGridNode node, String[] command) {
        if (command[0].equals("keyed-work") && command.length > 1) {
            GatedWorker.run(node, command);
            return;
        }
        DistributedQueue<String> orders = node.queue(
                QueueSettings.of("keyed", "string")
                        .with(DeliverySettings.UNSET
                                .withDedupWindow(Duration.ofDays(1))
                                .withMaxDeliveries(0)),
                Codecs.string());
        DistributedQueue<String> done = node.queue("done", Codecs.string());
        switch (command[0]) {
            case "keyed-offer" ->
                IntStream.range(0, PRODUCERS).forEach(producer -> {
                    Thread thread = new Thread(() ->
                            produce(orders, producer, Integer.parseInt(command[1]), Integer.parseInt(command[2])));
                    thread.setDaemon(true);
                    thread.start();
                });
            case "keyed-work" ->
                QueueConsumer.start(
                        orders,
                        ConsumerSettings.DEFAULT
                                .withConcurrency(4)
                                .withPrefetch(8)
                                .withLease(Duration.ofSeconds(2)),
                        (DeliveryListener<String>) delivery -> work(delivery, done));
            case "keyed-done" -> PlainNode.print("keyed-done " + size(done));
            default ->
                PlainNode.print("keyed-result "
                        + orders.admin()
                                .list(ElementState.DELAYED, 0, 1)
                                .elements()
                                .size() + " " + orders.size() + " " + String.join(" ", done));
        }
    }

    /** Every node offers every order, and repeats it after any failure. */
    private static void produce(DistributedQueue<String> orders, int producer, int from, int to) {
        for (int number = from; number < to; number++) {
            for (int account = producer; account < ACCOUNTS; account += PRODUCERS) {
                String order = account + ":" + number;
                while (!offered(
                        orders,
                        order,
                        OfferOptions.NONE.withDeduplicationKey(order).withOrderingKey("account-" + account))) {
                    LockSupport.parkNanos(BACKOFF_NANOS);
                }
            }
        }
        PlainNode.print("keyed-offered " + to);
    }

    private static boolean offered(DistributedQueue<String> orders, String order, OfferOptions options) {
        try {
            return orders.offer(order, options).status() != OfferResult.Status.FULL;
        } catch (NotExecutedException | OutcomeUnknownException e) {
            return false;
        }
    }

    /** Some first attempts fail, so that a later order would overtake one if its key did not block it. */
    private static void work(Delivery<String> delivery, DistributedQueue<String> done) {
        if (delivery.attempt() == 1 && delivery.sequence() % 7 == 0) {
            delivery.nack(Duration.ofMillis(50));
        } else {
            delivery.ackWith(done.offering(delivery.element()));
        }
    }
    /** Returns -1 while there is no leader; the test asks again. */
    private static int size(DistributedQueue<String> queue) {
        try {
            return queue.size();
        } catch (NotExecutedException e) {
            return -1;
        }
    }
}
