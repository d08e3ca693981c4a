package io.ngrid.spring;

import io.ngrid.api.Codec;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.Grid;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.SharedTopic;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.runtime.BundleAware;
import io.ngrid.runtime.Outboxes;
import io.ngrid.spi.callback.Threads;
import io.ngrid.spi.callback.Uninterruptibly;
import io.ngrid.spi.settings.ListenerSettings;
import io.ngrid.spi.settings.Topics;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The worker of a listener that names a topic. */
record Subscriber(
        Section section,
        Grid grid,
        SharedTopic<?> topic,
        Codec<?> codec,
        ListenerSettings settings,
        Supplier<QueueListener<Object>> listener) {
    Jobs.Job job() {
        String name = wanted().subscription();
        return name == null
                ? new Jobs.Job(section, () -> {}, steps -> new Temporary(steps).start()::close)
                : new Jobs.Job(
                        section,
                        () -> durable(name),
                        steps -> durable(name).consume(settings.consumer(), listener.get())::close);
    }

    private ListenerSettings.Topic wanted() {
        return Objects.requireNonNull(settings.topic());
    }

    /** A worker without a filter keeps the one that the cluster has, unless the worker had declared it. */
    private DistributedQueue<?> durable(String name) {
        String queue = Topics.queueName(topic.name(), name);
        if (grid instanceof BundleAware aware) {
            HeaderFilter filter = wanted().filter();
            QueueSettings subscribed = QueueSettings.of(queue, codec.name())
                    .with(DeliverySettings.UNSET.withTopic(topic.name()).withFilter(filter));
            aware.ensureSubscription(subscribed);
            var _ = aware.declare(
                    subscribed,
                    filter == null ? List.of() : List.of("filter"),
                    section.toString(),
                    "the configuration of " + section);
            DistributedQueue<?> handle = grid.queue(queue, codec);
            var _ = handle.sizeAsLong(); // a first call waits for the declaration
            return handle;
        }
        if (grid instanceof NGridNode node) {
            node.catchUp();
        } else if (grid instanceof Outboxes.Destinations client) {
            var _ = client.receiversOf(queue); // a client knows only the queues that it has asked for
        }
        Optional<HeaderFilter> stored = grid.queueSettings(queue)
                .map(QueueSettings::deliveries)
                .filter(deliveries -> topic.name().equals(deliveries.topic()))
                .map(deliveries -> Objects.requireNonNullElse(deliveries.filter(), HeaderFilter.ALL));
        HeaderFilter filter = Objects.requireNonNullElse(wanted().filter(), stored.orElse(HeaderFilter.ALL));
        return stored.equals(Optional.of(filter)) ? grid.queue(queue, codec) : topic.subscribe(name, filter);
    }

    /** A temporary subscription, which is replaced when it is lost, as after a long partition. */
    private final class Temporary {
        private final Steps steps;
        private final Semaphore missed = new Semaphore(0);
        private final Thread notifier = Threads.daemon("ngrid-spring-missed-" + topic.name(), this::notifyListener);
        private volatile @Nullable TemporaryQueue<?> subscription;
        private volatile @Nullable QueueConsumer consumer;
        private volatile boolean closed;

        Temporary(Steps steps) {
            this.steps = steps;
        }

        Temporary start() {
            subscribe();
            notifier.setContextClassLoader(listener.get().getClass().getClassLoader());
            notifier.start();
            return this;
        }

        private void subscribe() {
            TemporaryQueue<?> previous = subscription;
            if (previous != null && previous.isOpen()) {
                return;
            }
            unsubscribe();
            TemporaryQueue<?> created = ((DistributedTopic<?>) topic)
                    .subscribeTemporarily(
                            Objects.requireNonNullElse(wanted().filter(), HeaderFilter.ALL), wanted().capacityBytes());
            subscription = created;
            consumer = created.queue().consume(settings.consumer(), listener.get());
            created.onMissed(() -> {
                if (created.isOpen()) {
                    missed.release();
                } else {
                    steps.add(section, this::subscribe);
                }
            });
            // Even the first subscription lacks what was published since the bean was created.
            missed.release();
        }

        private void notifyListener() {
            while (true) {
                missed.acquireUninterruptibly();
                missed.drainPermits();
                if (closed) {
                    return;
                }
                try {
                    listener.get().onMissed();
                } catch (Throwable e) {
                    LoggerFactory.getLogger(Subscriber.class)
                            .warn("{}: onMissed failed; the notification is not repeated", section, Printable.trace(e));
                }
            }
        }

        private void unsubscribe() {
            Optional.ofNullable(consumer).ifPresent(QueueConsumer::close);
            Optional.ofNullable(subscription).ifPresent(TemporaryQueue::close);
        }

        void close() {
            long graceEnd =
                    System.nanoTime() + settings.consumer().shutdownGrace().toNanos();
            closed = true;
            missed.release();
            unsubscribe();
            if (!Uninterruptibly.join(notifier, graceEnd - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                notifier.interrupt();
            }
        }
    }
}
