package io.ngrid.itests.processes;

import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.StaleDeliveryException;
import io.ngrid.spi.view.NodeStatus;
import java.time.Duration;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * A consumer that acknowledges each element after simulated work. Its ledger records each step: {@code got} with the
 * element's {@link Receipt}, {@code acking} before the acknowledgement is sent, and then {@code acked} or
 * {@code stale}. It records {@code unknown} instead of {@code stale} if an earlier attempt had an unknown outcome.
 */
final class AckingConsumer implements Runnable {
    private static final Duration WAIT = Duration.ofMillis(200);

    private final DistributedQueue<String> queue;
    private final Workload.LedgerWriter ledger;
    private final int batchSize;
    private final int workMillis;
    private final Duration lease;
    private final IntPredicate stopped;

    /**
     * A delivered element.
     *
     * @param requestedMillis time of the receive call in {@link Workload#millis}, a lower bound for the start of the lease
     * @param attempt the delivery count
     * @param element the element
     */
    record Receipt(long requestedMillis, int attempt, String element) {
        static Receipt of(String text) {
            String[] parts = text.split(" ", 3);
            return new Receipt(Long.parseLong(parts[0]), Integer.parseInt(parts[1]), parts[2]);
        }

        @Override
        public String toString() {
            return requestedMillis + " " + attempt + " " + element;
        }
    }

    /**
     * Creates the consumer.
     *
     * @param batchSize maximum number of elements per receive call
     * @param workMillis simulated work per batch
     * @param stopped waits for the given milliseconds and returns whether to stop
     */
    AckingConsumer(
            DistributedQueue<String> queue,
            Workload.LedgerWriter ledger,
            int batchSize,
            int workMillis,
            int leaseMillis,
            IntPredicate stopped) {
        this.queue = queue;
        this.ledger = ledger;
        this.batchSize = batchSize;
        this.workMillis = workMillis;
        this.lease = Duration.ofMillis(leaseMillis);
        this.stopped = stopped;
    }

    @Override
    public void run() {
        boolean stopping = stopped.test(0);
        while (!stopping) {
            List<Delivery<String>> received = receive();
            stopping = stopped.test(received.isEmpty() ? 0 : workMillis); // simulated work
            received.forEach(this::acknowledge);
        }
    }

    private List<Delivery<String>> receive() {
        long asked = Workload.millis();
        try {
            List<Delivery<String>> received = queue.receive(batchSize, WAIT, lease);
            received.forEach(delivery ->
                    ledger.write("got", new Receipt(asked, delivery.attempt(), delivery.element()).toString()));
            return received;
        } catch (NotExecutedException | OutcomeUnknownException e) { // any leased elements are redelivered
            PlainNode.print(e.toString());
            return List.of();
        } catch (InterruptedException e) {
            throw new IllegalStateException("unexpected interrupt", e);
        }
    }

    private void acknowledge(Delivery<String> delivery) {
        String element = delivery.element();
        ledger.write("acking", element);
        boolean outcomeUnknown = false;
        while (true) {
            try {
                delivery.ack();
                ledger.write("acked", element);
                return;
            } catch (StaleDeliveryException e) {
                ledger.write(outcomeUnknown ? "unknown" : "stale", element);
                return;
            } catch (NotExecutedException e) {
                PlainNode.print(e.toString());
            } catch (OutcomeUnknownException e) {
                PlainNode.print(e.toString());
                outcomeUnknown = true;
            }
        }
    }

    /** Returns the numbers of offered, acknowledged and remaining elements of a queue. */
    static String counts(NGridNode node, String name) {
        return NodeAccess.of(node).status().queues().stream()
                .filter(queue -> queue.name().equals(name))
                .map(AckingConsumer::counts)
                .findAny()
                .orElse("0 0 0");
    }

    private static String counts(NodeStatus.QueueView queue) {
        NodeStatus.DeliveryView deliveries = queue.deliveries();
        long left = queue.size() + deliveries.inFlight() + deliveries.delayed() + deliveries.dead();
        return queue.offered() + " " + deliveries.acked() + " " + left;
    }
}
