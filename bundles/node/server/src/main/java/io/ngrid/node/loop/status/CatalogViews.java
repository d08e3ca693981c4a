package io.ngrid.node.loop.status;

import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.Names;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.collect.OrderedMap;
import io.ngrid.node.command.QueueCounts;
import io.ngrid.node.loop.apply.DiskRoom;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.QueueBudget;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.queue.Backlog;
import io.ngrid.node.state.queue.DeliveryLimits;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.OldestHolder;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.Turns;
import io.ngrid.spi.admin.KeyWaits;
import io.ngrid.spi.gateway.Subscription;
import io.ngrid.spi.settings.Escapes;
import io.ngrid.spi.view.NodeStatus.Blocker;
import io.ngrid.spi.view.NodeStatus.DeliveryView;
import io.ngrid.spi.view.NodeStatus.MapView;
import io.ngrid.spi.view.NodeStatus.QueueView;
import io.ngrid.spi.view.NodeStatus.TemporaryQueueView;
import io.ngrid.spi.view.NodeStatus.TopicView;
import io.ngrid.spi.view.QueueResources.Usage;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The lists of queues, topics and maps in one status. The first thread that reads them builds them from immutable values, so the
 * event loop must not read them [Q35]. Thread-safe.
 */
final class CatalogViews {
    private record Source(
            GridState state,
            QueueRates rates,
            OrderedMap<String, Integer> waiters,
            QueueBudget budget,
            DiskRoom room) {}

    private record Views(
            List<QueueView> queues,
            List<TopicView> topics,
            List<TemporaryQueueView> temporary,
            List<MapView> maps,
            List<Usage> largest,
            Map<String, String> reachedLimits,
            Map<String, KeyWaits> keyWaits) {}

    /** Released when the views are built, so that a reader that keeps a status does not keep an old state. Guarded by this. */
    private @Nullable Source source;

    private volatile @Nullable Views views;

    /** @param waiters the number of blocked calls, by queue */
    CatalogViews(
            GridState state, QueueRates rates, OrderedMap<String, Integer> waiters, QueueBudget budget, DiskRoom room) {
        source = new Source(state, rates, waiters, budget, room);
    }

    List<QueueView> queues() {
        return new LazyList<>(() -> views().queues);
    }

    List<TopicView> topics() {
        return new LazyList<>(() -> views().topics);
    }

    List<TemporaryQueueView> temporaryQueues() {
        return new LazyList<>(() -> views().temporary);
    }

    List<MapView> maps() {
        return new LazyList<>(() -> views().maps);
    }

    List<Usage> largestQueues() {
        return new LazyList<>(() -> views().largest);
    }

    Map<String, String> reachedLimits() {
        return Collections.unmodifiableMap(views().reachedLimits);
    }

    Map<String, KeyWaits> keyWaits() {
        return Collections.unmodifiableMap(views().keyWaits);
    }

    private Views views() {
        Views built = views;
        return built != null ? built : build();
    }

    private synchronized Views build() {
        Source from = source;
        if (from != null) {
            Views built = new Views(
                    new ArrayList<>(),
                    new ArrayList<>(),
                    new ArrayList<>(),
                    new ArrayList<>(),
                    LargestQueues.of(from.state, from.budget, from.room),
                    new HashMap<>(),
                    new HashMap<>());
            from.state.queues().forEach((name, queue) -> {
                String limit = DeliveryLimits.reached(queue, from.state.time());
                if (!limit.isEmpty()) {
                    built.reachedLimits.put(name, limit);
                }
                if (queue.isTopic()) {
                    built.topics.add(topic(from, queue));
                } else if (queue.isTemporary()) {
                    long remainingNanos = Math.max(0, queue.ownerDeadline() - from.state.time());
                    built.temporary.add(new TemporaryQueueView(view(from, queue), remainingNanos / 1_000_000));
                } else {
                    QueueView view = view(from, queue);
                    built.queues.add(view);
                    KeyWaits waits = WaitingKeys.of(queue, view.deliveries(), from.state.time());
                    if (!waits.equals(KeyWaits.NONE)) {
                        built.keyWaits.put(name, waits);
                    }
                }
            });
            from.state.maps().forEach((name, map) -> built.maps.add(view(map)));
            views = built;
            source = null;
        }
        return Objects.requireNonNull(views);
    }

    private static TopicView topic(Source from, ReadOnlyQueue topic) {
        String name = topic.settings().name();
        return new TopicView(
                Names.unqualified(name),
                topic.settings().codec(),
                topic.offered(),
                from.rates.of(name, topic.created()).offered(),
                from.state.subscriptionsOf(name).stream()
                        .filter(queue -> !queue.isTemporary() && refusesAverageElement(queue))
                        .map(queue -> queue.settings().name())
                        .toList(),
                topic.unrouted());
    }

    /** With n elements, one more of their average size fits exactly if 1/(n+1) of the capacity in bytes is free. */
    private static boolean refusesAverageElement(ReadOnlyQueue queue) {
        Long limit = queue.settings().deliveries().capacityBytes();
        long bytes = limit == null ? 0 : Math.max(1, limit / (queue.totalSize() + 1));
        boolean canDrop = queue.settings().fullPolicy() == FullPolicy.DROP_OLDEST
                && queue.totalSize() > queue.held().timed();
        return !canDrop && !queue.hasRoom(1, bytes);
    }

    private static QueueView view(Source from, ReadOnlyQueue queue) {
        QueueSettings settings = queue.settings();
        QueueRates.Rate rate = from.rates.of(settings.name(), queue.created());
        return new QueueView(
                settings.name(),
                settings.codec(),
                settings.classes(),
                queue.size(),
                settings.capacity(),
                settings.fullPolicy(),
                queue.offered(),
                queue.polled(),
                Objects.requireNonNullElse(from.waiters.get(settings.name()), 0),
                settings.deliveries(),
                deliveries(from.state, queue),
                rate.offered(),
                rate.taken(),
                queue.isPaused(),
                Printable.of(displayName(from.state, queue)));
    }

    private static String displayName(GridState state, ReadOnlyQueue queue) {
        String name = queue.settings().name();
        String origin = queue.origin();
        ReadOnlyQueue source = origin != null && name.equals(origin + ".dlq") ? state.queue(origin) : queue;
        if (source == null
                || source.isTemporary()
                || source.settings().deliveries().topic() == null) {
            return name.contains("_x") ? Escapes.toAddress(name) : name; // a status can have many queues
        }
        return new Subscription(source.settings(), source.created(), source.provenance()).displayName()
                + name.substring(source.settings().name().length());
    }

    private static DeliveryView deliveries(GridState state, ReadOnlyQueue queue) {
        QueueCounts counts = state.counts(queue);
        String deadLetters = queue.deadLetters();
        Backlog backlog = new Backlog(queue, state.time());
        Blocker oldest = element(queue, backlog, backlog.oldest());
        long oldestDelivery = oldest == null ? 0 : backlog.delivery(oldest.sequence());
        return new DeliveryView(
                deadLetters == null ? "" : deadLetters,
                counts.inFlight(),
                counts.waiting(),
                counts.dead(),
                counts.acked(),
                counts.expired(),
                counts.dropped(),
                counts.redelivered(),
                oldest == null ? 0 : oldest.ageMillis(),
                OldestHolder.of(queue),
                queue.held().blocked(),
                element(queue, backlog, backlog.blocker()),
                oldest,
                oldestDelivery == 0 && queue.available() > 0 ? next(queue, state.time()) : -1,
                oldestDelivery,
                state.deadLettersOf(queue).droppedDeadLetters());
    }

    /** A key that waits for its rate or hold stays first in the rotation, but no consumer would get its element [Q58]. */
    private static long next(ReadOnlyQueue queue, long now) {
        long next = queue.isFair()
                ? new Turns().next(queue, now)
                : queue.inDeliveryOrder(0, 1).getFirst();
        return next == Turns.NONE ? -1 : next;
    }

    private static @Nullable Blocker element(ReadOnlyQueue queue, Backlog backlog, long sequence) {
        if (sequence == Backlog.NONE) {
            return null;
        }
        DeliveryRecord record = queue.record(sequence);
        return new Blocker(
                sequence,
                record == null ? 0 : record.attempts(),
                record != null && record.status() == DeliveryRecord.Status.IN_FLIGHT,
                backlog.ageNanos(sequence) / 1_000_000);
    }

    private static MapView view(MapState map) {
        MapSettings settings = map.settings();
        return new MapView(
                settings.name(),
                settings.keyCodec(),
                settings.keyClasses(),
                settings.valueCodec(),
                settings.valueClasses(),
                map.size(),
                map.bytes(),
                map.puts(),
                map.removes(),
                map.memory());
    }

    private static final class LazyList<T> extends AbstractList<T> implements RandomAccess {
        private final Supplier<List<T>> items;

        LazyList(Supplier<List<T>> items) {
            this.items = items;
        }

        @Override
        public T get(int index) {
            return items.get().get(index);
        }

        @Override
        public int size() {
            return items.get().size();
        }
    }
}
