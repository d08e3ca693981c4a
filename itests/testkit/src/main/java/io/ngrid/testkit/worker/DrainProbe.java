package io.ngrid.testkit.worker;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.QueueConsumer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A worker that logs its actions to a journal. The element {@code slow} keeps it busy until the workers of all its
 * queues are draining, which it detects when their prefetched elements become available again. It therefore finishes
 * only if the workers drain concurrently while the node is still open.
 */
public final class DrainProbe implements DeliveryListener<String> {
    private static final long POLL_MILLIS = 20;

    private final Map<String, DistributedQueue<String>> queues = new ConcurrentHashMap<>();
    private String name = "";
    private Path journal = Path.of("");
    private @Nullable QueueConsumer consumer;

    /** Instantiated by Declarative Services. */
    public DrainProbe() {}

    /** Called by Declarative Services. */
    public void addQueue(DistributedQueue<String> queue) {
        queues.put(queue.name(), queue);
    }

    /** Called by Declarative Services. Starts its own consumer unless it is registered as a worker. */
    public void activate(Map<String, Object> properties) {
        name = String.valueOf(properties.get("component.name"));
        journal = Path.of(String.valueOf(properties.get("journal")));
        if (!properties.containsKey("ngrid.queue")) {
            consumer = QueueConsumer.start(queue(), ConsumerSettings.DEFAULT.withPrefetch(1), this);
        }
    }

    /** Called by Declarative Services. */
    public void deactivate() {
        if (consumer != null) {
            consumer.close();
        }
    }

    private DistributedQueue<String> queue() {
        return Objects.requireNonNull(queues.get(name));
    }

    @Override
    public void onDelivery(Delivery<String> delivery) throws IOException, InterruptedException {
        if (delivery.element().equals("slow")) {
            queue().add("prefetched");
            await(queue()::isEmpty);
            write("busy");
            await(() -> queues.values().stream().noneMatch(DistributedQueue::isEmpty));
        }
        write(delivery.element() + " attempt=" + delivery.attempt());
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(POLL_MILLIS);
        }
    }

    private void write(String event) throws IOException {
        Files.writeString(journal, name + " " + event + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
