package io.ngrid.jms.provider;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.qpid.jms.meta.JmsConsumerInfo;
import org.apache.qpid.jms.meta.JmsResourceId;
import org.apache.qpid.jms.provider.ProviderConstants.ACK_TYPE;
import org.jspecify.annotations.Nullable;

/**
 * Gives a consumer a prefetch of 0 while its queue has {@code in.flight.max}. Qpid JMS then grants credit only when the application is ready
 * for a message, which the server cannot know otherwise. The state outlasts a failover. Thread-safe.
 *
 * <p>On a stopped connection, the receives of such a consumer would return null instead of waiting. A stop therefore restores all prefetches.
 */
final class OnDemand {
    private record Switched(JmsConsumerInfo consumer, int prefetch) {}

    /** Changes only while this object is locked. */
    private final Map<JmsResourceId, Switched> switched = new ConcurrentHashMap<>();

    private final Lifetime lifetime;
    private final Consumer<JmsConsumerInfo> grantCredit;

    /** The number of stops in progress. */
    private int stops;

    OnDemand(Lifetime lifetime, Consumer<JmsConsumerInfo> grantCredit) {
        this.lifetime = lifetime;
        this.grantCredit = grantCredit;
    }

    /** Call this before each report of a message, because the server then sends the next one. May block. */
    void follow(Prefetched message, ACK_TYPE report) {
        // After a message that its application does not get, a receive continues as it has begun, so its prefetch must
        // not change.
        boolean isTaken = (report == ACK_TYPE.DELIVERED || report == ACK_TYPE.ACCEPTED) && message.skip == null;
        if (!isTaken || message.isWithdrawn()) {
            return;
        }
        JmsConsumerInfo consumer = message.getConsumerInfo();
        // The server knows when such a listener is busy, because its only report is the acknowledgement.
        boolean reportsWhenFinished = consumer.isListener() && message.buffer.isAutomatic();
        if (message.isOnDemand() && !reportsWhenFinished) {
            // A pool of server sessions does not reveal whether it is busy, so its consumer cannot wait for a demand.
            if (!message.isForServerSession()) {
                enter(consumer, message.buffer);
            }
        } else if (switched.containsKey(consumer.getId())) {
            restore(consumer.getId()); // the report grants the credit
        }
    }

    /** Returns the consumer with this ID if it receives on demand. */
    @Nullable
    JmsConsumerInfo find(JmsResourceId id) {
        Switched found = switched.get(id);
        return found == null ? null : found.consumer();
    }

    /**
     * Blocks while the connection is stopped. Call it at the end of a pull: a receive that has begun without a prefetch waits only in its pulls,
     * and makes none while a stop has restored the prefetch.
     */
    void resumeAfterStop(JmsConsumerInfo consumer, Limit limit, Supplier<Buffers> current) {
        if (QpidSessionAccess.isStopped(consumer)) {
            Limit untilStarted =
                    Limit.after(interrupted -> !QpidSessionAccess.isStopped(consumer), Duration.ZERO, "it has started");
            var _ = lifetime.await(limit.or(untilStarted), result -> {});
        }
        if (consumer.getPrefetchSize() > 0) {
            current.get()
                    .of(consumer.getParentId(), Set.of(consumer.getId()))
                    .forEach(buffer -> enter(consumer, buffer));
        }
    }

    /** Blocks until the consumer has no credit left. The server answers that drain without waiting for the cluster. */
    private void enter(JmsConsumerInfo consumer, ConsumerBuffer buffer) {
        if (consumer.getPrefetchSize() == 0 || buffer.isClosing() || !mayEnter(consumer)) {
            return;
        }
        buffer.stop();
        if (!trySwitch(consumer)) {
            grantCredit.accept(consumer);
        }
    }

    private synchronized boolean mayEnter(JmsConsumerInfo consumer) {
        return stops == 0 && !consumer.isClosed() && !QpidSessionAccess.isStopped(consumer);
    }

    private synchronized boolean trySwitch(JmsConsumerInfo consumer) {
        if (!mayEnter(consumer)) {
            return false;
        }
        switched.putIfAbsent(consumer.getId(), new Switched(consumer, ConsumerBuffer.replacePrefetch(consumer, 0)));
        return true;
    }

    /** Gives a consumer its own prefetch again, and forgets it. */
    synchronized void restore(JmsResourceId id) {
        Switched former = switched.remove(id);
        if (former != null) {
            ConsumerBuffer.replacePrefetch(former.consumer(), former.prefetch());
        }
    }

    /** Call this before the connection stops, and {@link #endStop} afterwards. */
    void beginStop() {
        List<Switched> all;
        synchronized (this) {
            stops++;
            all = List.copyOf(switched.values());
            all.forEach(each -> restore(each.consumer().getId()));
        }
        all.forEach(each -> grantCredit.accept(each.consumer()));
    }

    synchronized void endStop() {
        stops--;
    }
}
