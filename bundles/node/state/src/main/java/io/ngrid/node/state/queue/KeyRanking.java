package io.ngrid.node.state.queue;

import io.ngrid.node.collect.ScatteredSequences;
import io.ngrid.node.collect.SequenceTree.Node;
import io.ngrid.node.state.queue.DeliveryRecord.Status;
import io.ngrid.spi.admin.KeyBacklogs;
import io.ngrid.spi.admin.KeyBacklogs.Cause;
import io.ngrid.spi.settings.Settings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Finds the ordering keys with the most elements, and what holds each back [Q27], [Q59]. It visits every key, so the event loop must not use it.
 * It changes nothing, and its memory does not grow with the number of keys.
 */
public final class KeyRanking {
    private static final long MILLISECOND = 1_000_000;

    /** Among keys of one size, the one with the older element comes first. */
    private static final Comparator<Size> LARGEST_FIRST =
            Comparator.comparingLong(Size::elements).reversed().thenComparingLong(Size::member);

    /** A key's backlog. The state has only the hash of a key, so its text is empty. */
    public record Ranked(long key, KeyBacklogs.Backlog backlog) {}

    /** @param member the sequence of any of the key's elements */
    private record Size(long member, long elements) {}

    /** @param until a log time, or 0 if the end is unknown */
    private record Wait(long sequence, Cause cause, long until) {}

    private final ReadOnlyQueue queue;
    private final OrderingKeys ordering;
    private final DetachedKeys detached;
    private final long now;

    /** @param now log time */
    public KeyRanking(ReadOnlyQueue queue, long now) {
        this.queue = queue;
        this.now = now;
        ordering = DeliveryState.of(queue).ordering();
        detached = DeliveryState.of(queue).detached();
    }

    /** The number of keys that have elements. */
    public long keyCount() {
        return ordering.keyCount() + onlyDetached().count();
    }

    /** The keys whose elements all wait for their delays [Q61]. */
    private Stream<Size> onlyDetached() {
        return Stream.concat(
                        StreamSupport.stream(detached.alone().spliterator(), false)
                                .map(node -> new Size(node.value, 1)),
                        StreamSupport.stream(detached.several().spliterator(), false)
                                .map(node -> new Size(node.value.first(), node.value.size())))
                .filter(size -> ordering.get(record(size.member).orderingKey()) == null);
    }

    /** The number of ready elements that have no key. */
    public long readyWithoutKey() {
        if (queue.size() == 0 || queue.totalSize() == ordering.size()) {
            return 0;
        } else if (queue.isFair() && !queue.isConverting()) {
            return Turns.sharedCount(queue);
        }
        long keyed = 0;
        for (Node<Long> key : ordering.alone()) {
            keyed += queue.isReady(key.value) ? 1 : 0;
        }
        for (Node<OrderingKeys.Key> key : ordering.keys()) {
            keyed += key.value.active() != 0 && queue.isReady(key.value.active()) ? 1 : 0;
            keyed += key.value.followers().count(queue::isReady);
        }
        return queue.size() - keyed;
    }

    /** Up to {@code max} keys, the largest first. */
    public List<Ranked> largest(int max) {
        List<Size> sizes = sizes(max);
        Map<Long, LongSummaryStatistics> leases = new HashMap<>();
        sizes.forEach(size -> leases.put(record(size.member).orderingKey(), new LongSummaryStatistics()));
        for (Node<DeliveryRecord> lease : DeliveryState.of(queue).records().leases()) {
            LongSummaryStatistics ofKey = leases.get(lease.value.orderingKey());
            if (ofKey != null) {
                ofKey.accept(lease.key);
            }
        }
        List<Ranked> backlogs = new ArrayList<>();
        for (Size size : sizes) {
            long key = record(size.member).orderingKey();
            LongSummaryStatistics inFlight = Objects.requireNonNull(leases.get(key));
            Wait wait = waitOf(key, size.elements - detached.of(key).size(), inFlight);
            long millis = wait.until == 0 ? -1 : Math.max(0, wait.until - now + MILLISECOND - 1) / MILLISECOND;
            backlogs.add(new Ranked(
                    key,
                    new KeyBacklogs.Backlog(
                            "", size.elements, inFlight.getCount(), wait.sequence, wait.cause, millis)));
        }
        return backlogs;
    }

    private List<Size> sizes(int max) {
        Map<Long, Long> arrivals = new HashMap<>();
        ordering.arrivals()
                .byKey()
                .forEach((key, sequences) ->
                        arrivals.put(OrderingKeys.spread(key), sequences.build().count()));
        PriorityQueue<Size> best = new PriorityQueue<>(LARGEST_FIRST.reversed());
        for (Node<OrderingKeys.Key> node : ordering.keys()) {
            OrderingKeys.Key key = node.value;
            long elements = key.size()
                    + arrivals.getOrDefault(node.key, 0L)
                    + detached.at(node.key).size();
            keep(best, new Size(key.active() == 0 ? key.next(true) : key.active(), elements), max);
        }
        for (Node<Long> node : ordering.alone()) {
            keep(
                    best,
                    new Size(
                            node.value,
                            1
                                    + arrivals.getOrDefault(node.key, 0L)
                                    + detached.at(node.key).size()),
                    max);
        }
        onlyDetached().forEach(size -> keep(best, size, max));
        return best.stream().sorted(LARGEST_FIRST).toList();
    }

    private static void keep(PriorityQueue<Size> best, Size size, int max) {
        if (best.size() < max) {
            best.add(size);
        } else if (LARGEST_FIRST.compare(size, best.element()) < 0) {
            best.remove();
            best.add(size);
        }
    }

    /** A hold comes first, because it outlasts the leases, and an operator can end it. */
    private Wait waitOf(long key, long elements, LongSummaryStatistics inFlight) {
        long sequence = elements == 0 ? detached.of(key).first() : decisive(key, elements, inFlight);
        DeliveryRecord record = record(sequence);
        long held = KeyDeliveries.heldUntil(queue, key);
        if (record.awaitsRepair()) {
            return new Wait(sequence, Cause.DAMAGE, 0);
        } else if (record.status() != Status.IN_FLIGHT) {
            Wait timed = longestTimedWait(key, sequence, record);
            return timed.until > now ? timed : new Wait(sequence, causeInQueue(), 0);
        } else if (held > now) {
            return new Wait(sequence, Cause.RELEASE, held);
        } else if (elements == inFlight.getCount()) {
            return new Wait(sequence, Cause.NOTHING, 0);
        }
        return new Wait(sequence, queue.isFair() ? Cause.KEY_IN_FLIGHT_MAX : Cause.IN_FLIGHT, 0);
    }

    /** The element whose state explains the key's wait. */
    private long decisive(long key, long elements, LongSummaryStatistics inFlight) {
        OrderingKeys.Key members = Objects.requireNonNull(ordering.get(key));
        long ready = Fairness.of(queue).rotation().get(key).ready();
        if (ready != 0) {
            return ready;
        } else if (members.active() == 0) {
            return members.next(true); // only during a conversion
        } else if (!queue.hasConcurrentKeys()) {
            return members.active();
        }
        boolean hasBlocked = elements > 1 + members.followers().size();
        return hasBlocked && inFlight.getCount() > 0
                ? inFlight.getMin()
                : unblocked(members)
                        .filter(sequence -> record(sequence).status() != Status.IN_FLIGHT)
                        .findFirst()
                        .orElse(members.active());
    }

    private Wait longestTimedWait(long key, long sequence, DeliveryRecord record) {
        long held = KeyDeliveries.heldUntil(queue, key);
        long allowed = KeyDeliveries.notBefore(queue, key);
        long due = record.deadline() == DeliveryRecord.NO_DEADLINE ? 0 : record.deadline();
        if (due > allowed) {
            return new Wait(sequence, record.status() == Status.RETURNED ? Cause.RETRY : Cause.DELAY, due);
        }
        return new Wait(sequence, held == allowed ? Cause.RELEASE : Cause.KEY_RATE, allowed);
    }

    /** What holds back an element that its key allows. */
    private Cause causeInQueue() {
        if (queue.isBlocked()) {
            return queue.isPaused() ? Cause.PAUSE : queue.isConverting() ? Cause.CONVERSION : Cause.STRICT_ORDER;
        }
        String limit = DeliveryLimits.reached(queue, now);
        if (limit.equals(Settings.IN_FLIGHT_MAX.key())) {
            return Cause.IN_FLIGHT_MAX;
        }
        return limit.equals(Settings.DELIVERY_RATE.key()) ? Cause.DELIVERY_RATE : Cause.TURN;
    }

    /** Whether a key has elements. */
    public boolean contains(long key) {
        return ordering.get(key) != null || !detached.of(key).isEmpty();
    }

    /** Up to {@code max} elements from whose envelope a key's text can be read. The last blocked one comes first, because it is consumed last. */
    public List<Long> samples(long key, int max) {
        OrderingKeys.Key members = ordering.get(key);
        return LongStream.concat(members == null ? LongStream.empty() : samples(key, members), ends(detached.of(key)))
                .filter(sequence -> !record(sequence).isDamaged())
                .limit(max)
                .boxed()
                .toList();
    }

    private LongStream samples(long key, OrderingKeys.Key members) {
        LongStream.Builder arrivals =
                members.hasBlocked() ? null : ordering.arrivals().byKey().get(key);
        LongStream blocked = LongStream.concat(ends(members.blocked()), ends(members.redriven()));
        return LongStream.concat(arrivals == null ? blocked : arrivals.build(), unblocked(members));
    }

    private static LongStream ends(ScatteredSequences sequences) {
        return sequences.isEmpty()
                ? LongStream.empty()
                : LongStream.of(sequences.last(), sequences.first()).distinct();
    }

    private static LongStream unblocked(OrderingKeys.Key key) {
        return key.active() == 0
                ? LongStream.empty()
                : LongStream.concat(
                        LongStream.of(key.active()),
                        key.followers().toJavaStream().mapToLong(Long::longValue));
    }

    private DeliveryRecord record(long sequence) {
        return Objects.requireNonNull(queue.record(sequence));
    }
}
