package io.ngrid.node.state.queue;

import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Result;
import io.ngrid.spi.gateway.Provenance;
import io.ngrid.spi.settings.Settings;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state of a queue for all code that only reads it: queries, limits, the client and the server. Elements that are available for delivery
 * are called ready, and the others held. Immutable.
 *
 * <p>{@link QueueTimes}, {@link KeyOrder}, {@link Deduplication}, {@link StoredReasons}, {@link KeyDeliveries} and {@link DeliveryLimits} have
 * further queries.
 */
public sealed interface ReadOnlyQueue extends QueueProfile permits QueueState {
    /** A queue that has never had an element. */
    static ReadOnlyQueue empty(long created, QueueSettings settings) {
        return QueueState.create(created, settings, 1);
    }

    /** The sequence of the next element. */
    long tail();

    /** Who created this durable subscription [Q44]; null if that is unknown, and for any other queue. */
    @Nullable
    Provenance provenance();

    /** The log time at which the lease of a temporary queue ends [Q37]; {@link DeliveryRecord#NO_DEADLINE} for any other queue. */
    long ownerDeadline();

    // ---- counts and limits

    /** The total number of elements offered. */
    long offered();

    /** The total number of elements polled. The other elements that left were acknowledged, expired, dropped or cleared. */
    long polled();

    /** The publications of a topic that have reached no subscription [Q36]. A topic is never polled, so it stores them in that counter. */
    default long unrouted() {
        return polled();
    }

    /** The total number of elements that left without being polled or acknowledged, and did not expire. */
    default long discarded() {
        return offered() - polled() - totals().acked() - totals().expired() - totalSize();
    }

    Totals totals();

    Held held();

    /** The number of ready elements. */
    long size();

    /** The number of elements, including in-flight and delayed ones. */
    default long totalSize() {
        return size() + held().all();
    }

    /**
     * The estimated heap that the state of the elements and the deduplication keys retain, in constant time. It excludes bodies and the
     * dead-letter queue. Equal states can have different estimates, so it must not affect the result of an entry.
     */
    long memoryBytes();

    /** The lowest sequence of any element, ready or not; {@link Long#MAX_VALUE} if the queue is empty. */
    default long lowestSequence() {
        return elementFrom(0);
    }

    /** The lowest sequence of an element, ready or not, at or above the given one; {@link Long#MAX_VALUE} if there is none. */
    long elementFrom(long sequence);

    /** The number of elements that fit without dropping any. Elements that return from a poll can exceed the capacity [D7]. */
    default long room() {
        return Math.max(0, settings().capacity() - totalSize());
    }

    /** Whether elements with the given total size fit without dropping any. */
    boolean hasRoom(long count, long bytes);

    /** Whether they would fit if the queue had no elements. */
    default boolean hasRoomWhenEmpty(long count, long bytes) {
        Long limit = settings().deliveries().capacityBytes();
        return count <= settings().capacity() && (limit == null || bytes <= limit);
    }

    /** The total size of the elements that were offered while the queue had a capacity in bytes. */
    long recordedBytes();

    /** Whether an offer of the given size finds the queue at its capacity, and displaces older elements. */
    default boolean dropsFor(long bytes) {
        return settings().fullPolicy() == FullPolicy.DROP_OLDEST && !hasRoom(1, bytes);
    }

    /** Whether the given bytes would fit if only the {@linkplain Held#timed timed} elements remained. Scans those elements. */
    boolean hasRoomWithOnlyTimed(long bytes);

    /**
     * The number of elements that a poll or receive could take; 0 while the queue is paused [Q24], converting [Q60], or strict and blocked by an unfinished delivery [Q6] or a damaged element [D7].
     * {@link DeliveryLimits} may allow fewer.
     */
    default long available() {
        return isBlocked() ? 0 : size();
    }

    boolean isBlocked();

    /** Whether its elements are still being adapted to a change of the settings [Q60]. */
    boolean isConverting();

    /** Whether its expired elements become dead letters [Q48]. */
    default boolean keepsExpired() {
        return deadLetters() != null
                && Boolean.TRUE.equals(settings().deliveries().deadLetterExpired());
    }

    // ---- the limit of a dead-letter queue [Q50]

    /** The number of dead letters that this dead-letter queue has to drop; 0 for any other queue. */
    default long excessDeadLetters() {
        Long max = origin() == null
                ? null
                : Settings.DEAD_LETTERS_MAX.get(settings().deliveries());
        return max == null ? 0 : Math.max(0, totalSize() - held().inFlight() - max);
    }

    /** The lowest dead letter that is not in flight. There must be one. */
    long oldestDeadLetter();

    /** The total that this dead-letter queue has dropped; 0 for any other queue. Dead letters never expire, so it uses that counter. */
    default long droppedDeadLetters() {
        return origin() == null ? 0 : totals().expired();
    }

    default long ttlNanos() {
        Duration ttl = settings().deliveries().elementTtl();
        return ttl == null ? 0 : ttl.toNanos();
    }

    /** Whether a change of its settings has left work that takes several entries [Q50] [Q60]. */
    default boolean isAdapting() {
        return excessDeadLetters() > 0 || isConverting();
    }

    // ---- records and held elements

    /** The record of an element. Null if it needs none [Q1], or is not in the queue. */
    @Nullable
    DeliveryRecord record(long sequence);

    /** The elements from a sequence on that have a stored record, lowest first. They include all held elements and all dead letters. */
    Iterator<RecordedElement> recordsFrom(long sequence);

    /** The in-flight elements from a sequence on, lowest first. */
    Iterator<RecordedElement> leasesFrom(long sequence);

    /** Reports the in-flight elements whose lease has a deadline before the given time, lowest first. */
    void forEachLease(long before, Consumer<RecordedElement> consumer);

    /** The size of an element; 0 unless it was offered while the queue had a capacity in bytes [Q16]. */
    int sizeOf(long sequence);

    // ---- ready elements

    /** The lowest ready sequence at or above the given one; {@link Long#MAX_VALUE} if there is none. */
    long readyFrom(long sequence);

    /** The same as {@link #readyFrom(long)}, among the elements of one priority. */
    long readyWithPriority(int priority, long sequence);

    boolean isReady(long sequence);

    /** Up to {@code max} ready sequences at or above the given one. */
    List<Long> readyFrom(long sequence, long max);

    /** The exclusive end of the consecutive ready sequences that include the given one. */
    long runEnd(long ready);

    /** Up to {@code max} ready sequences in delivery order, from a zero-based position on. Disregards the {@link Turns} of a fair queue. */
    List<Long> inDeliveryOrder(long position, int max);

    /** Up to {@code max} ready sequences that follow an element in delivery order. That element need not exist any more. */
    List<Long> inDeliveryOrderAfter(int priority, long sequence, int max);

    /** The ready sequence at a zero-based position in the order of sequences, or the tail if there are too few. */
    long readyAt(long position);

    // ---- damaged elements [D7]

    long damagedCount();

    /** The lowest element at or above a sequence that is set aside; {@link Long#MAX_VALUE} if there is none. */
    long damagedFrom(long sequence);

    // ---- all elements

    /** Whether all elements of a receive are still in flight under its receipt. */
    default boolean isLeasedTo(Result.Received received) {
        return received.sequences().stream().allMatch(sequence -> {
            DeliveryRecord record = record(sequence);
            return record != null && record.receipt() == received.receipt();
        });
    }

    /** Whether the queue contains an element, ready or not. */
    boolean contains(long sequence);

    /** Reports the sequences of all elements as inclusive ranges, ready ones first. */
    void forEachRange(RangeConsumer consumer);

    /** Receives an inclusive range of sequences. */
    @FunctionalInterface
    interface RangeConsumer {
        void accept(long first, long last);
    }
}
