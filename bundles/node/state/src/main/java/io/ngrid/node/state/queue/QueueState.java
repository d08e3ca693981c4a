package io.ngrid.node.state.queue;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.Names;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.collect.PackedMap;
import io.ngrid.node.collect.SequenceRange;
import io.ngrid.node.collect.SequenceSet;
import io.ngrid.node.collect.SequenceTree.Node;
import io.ngrid.node.command.ByteReader;
import io.ngrid.node.command.Result;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.gateway.Provenance;
import io.ngrid.spi.settings.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The state of a queue. Elements that are available for delivery are called ready, and the others held. If the queue is only offered to
 * and polled, its elements are the range from {@code head} inclusive to {@code tail} exclusive; all other element state is in
 * {@link DeliveryState}. Immutable.
 *
 * <p>A ready element is in exactly one of three places. A <em>ranked</em> element has a priority other than the default and is not a dead
 * letter; it is in the {@link OptionIndex}. All others form runs of consecutive sequences. The last run is from {@code head} to {@code tail},
 * and the elements of the runs below it are <em>early</em>, such as one that was returned after later ones had been received.
 *
 * <p>The class is long because it has every operation that other packages need on elements. It is not a record, whose accessors would
 * expose the representation.
 */
public final class QueueState {
    /** The result of {@link #dedupSequence} for a key that the queue does not remember. */
    public static final long UNKNOWN_KEY = -1;

    /** Exceeds every index that a log reaches. */
    private static final long REASONS_OFFSET = 100_000_000_000_000_000L;

    private final long created;
    private final QueueSettings settings;
    private final long head;
    private final long tail;
    private final long offered;
    private final long polled;
    private final DeliveryState deliveries;
    private final @Nullable String deadLetters;
    private final @Nullable String origin;
    private final @Nullable Provenance provenance;

    QueueState(
            long created,
            QueueSettings settings,
            long head,
            long tail,
            long offered,
            long polled,
            DeliveryState deliveries,
            @Nullable String deadLetters,
            @Nullable String origin,
            @Nullable Provenance provenance) {
        if (head < 1 || tail < head) {
            throw new IllegalStateException(
                    "queue " + settings.name() + " would have its head at " + head + " and its tail at " + tail);
        }
        this.created = created;
        this.settings = settings;
        this.head = head;
        this.tail = tail;
        this.offered = offered;
        this.polled = polled;
        this.deliveries = deliveries;
        this.deadLetters = deadLetters;
        this.origin = origin;
        this.provenance = provenance;
    }

    /** Creates a queue without delivery state. */
    QueueState(long created, QueueSettings settings, long head, long tail, long offered, long polled) {
        this(created, settings, head, tail, offered, polled, DeliveryState.NONE, null, null, null);
    }

    /** Creates an empty queue whose first element will have the given sequence. */
    public static QueueState create(long created, QueueSettings settings, long first) {
        DeliveryState none = Settings.isFair(settings.deliveries())
                ? DeliveryState.NONE.with(Fairness.of(settings.deliveries()))
                : DeliveryState.NONE;
        return new QueueState(created, settings, first, first, 0, 0, none, null, null, null);
    }

    /** Creates the dead-letter queue of a source queue. */
    public static QueueState deadLetters(QueueState origin, QueueSettings settings) {
        long end = ByteReader.MAX_SEQUENCE; // it accepts no offers, so all its elements precede its last run
        return new QueueState(
                origin.created, settings, end, end, 0, 0, DeliveryState.NONE, null, origin.settings.name(), null);
    }

    /** The index of the entry that created it; also its key in the body store, which it shares with its dead-letter queue. */
    public long created() {
        return created;
    }

    public QueueSettings settings() {
        return settings;
    }

    /** The first sequence of the last ready run, to which new elements are appended. */
    long head() {
        return head;
    }

    /** The sequence of the next element. */
    public long tail() {
        return tail;
    }

    DeliveryState deliveries() {
        return deliveries;
    }

    Fairness fairness() {
        return deliveries.fairness();
    }

    /** The name of its dead-letter queue; null if it has none or is one. */
    public @Nullable String deadLetters() {
        return deadLetters;
    }

    /** The name of the source queue if this is a dead-letter queue, otherwise null. */
    public @Nullable String origin() {
        return origin;
    }

    /** Who created this durable subscription [Q44]; null if that is unknown, and for any other queue. */
    public @Nullable Provenance provenance() {
        return provenance;
    }

    public QueueState withProvenance(@Nullable Provenance changed) {
        return new QueueState(created, settings, head, tail, offered, polled, deliveries, deadLetters, origin, changed);
    }

    /** Whether an operator has stopped polls and receives [Q24]. */
    public boolean isPaused() {
        return deliveries.paused();
    }

    /** Whether this is the state of a topic, which never has elements [Q36]. */
    public boolean isTopic() {
        return Names.isTopic(settings.name());
    }

    public boolean isTemporary() {
        return Names.isTemporary(settings.name());
    }

    /** The log time at which the lease of a temporary queue ends [Q37]; {@link DeliveryRecord#NO_DEADLINE} for any other queue. */
    public long ownerDeadline() {
        return deliveries.ownerDeadline();
    }

    public QueueState ownedUntil(long deadline) {
        return with(deliveries.ownedUntil(deadline));
    }

    // ---- counts and limits

    /** The total number of elements offered. */
    public long offered() {
        return offered;
    }

    /** The total number of elements polled. The other elements that left were acknowledged, expired, dropped or cleared. */
    public long polled() {
        return polled;
    }

    /** The publications of a topic that have reached no subscription [Q36]. A topic is never polled, so it stores them in that counter. */
    public long unrouted() {
        return polled;
    }

    /** The total number of elements that left without being polled or acknowledged, and did not expire. */
    public long discarded() {
        return offered - polled - totals().acked() - totals().expired() - totalSize();
    }

    public Totals totals() {
        return deliveries.totals();
    }

    public Held held() {
        return deliveries.held();
    }

    /** The number of ready elements. */
    public long size() {
        return unranked() + options().ranked();
    }

    private long unranked() {
        return tail - head + deliveries.early().count();
    }

    private OptionIndex options() {
        return deliveries.records().options();
    }

    /** The number of elements, including in-flight and delayed ones. */
    public long totalSize() {
        return size() + deliveries.held().all();
    }

    /**
     * The estimated heap that the state of the elements and the deduplication keys retain, in constant time. It excludes bodies and the
     * dead-letter queue. Equal states can have different estimates, so it must not affect the result of an entry.
     */
    public long memoryBytes() {
        return deliveries.memoryBytes();
    }

    /** The lowest sequence of any element, ready or not; {@link Long#MAX_VALUE} if the queue is empty. */
    public long lowestSequence() {
        return elementFrom(0);
    }

    /** The lowest sequence of an element, ready or not, at or above the given one; {@link Long#MAX_VALUE} if there is none. */
    public long elementFrom(long sequence) {
        Node<DeliveryRecord> firstRecord = deliveries.records().ceiling(sequence);
        return Math.min(readyFrom(sequence), firstRecord == null ? Long.MAX_VALUE : firstRecord.key);
    }

    /** The number of elements that fit without dropping any. Elements that return from a poll can exceed the capacity [D7]. */
    public long room() {
        return Math.max(0, settings.capacity() - totalSize());
    }

    /** Whether elements with the given total size fit without dropping any. */
    public boolean hasRoom(long count, long bytes) {
        Long limit = settings.deliveries().capacityBytes();
        return count <= room()
                && (limit == null || bytes <= limit - deliveries.sizes().bytes());
    }

    /** The total size of the elements that were offered while the queue had a capacity in bytes. */
    public long recordedBytes() {
        return deliveries.sizes().bytes();
    }

    /** Whether an offer of the given size finds the queue at its capacity, and displaces older elements. */
    public boolean dropsFor(long bytes) {
        return settings.fullPolicy() == FullPolicy.DROP_OLDEST && !hasRoom(1, bytes);
    }

    /** Whether the given bytes would fit if only the {@linkplain Held#timed timed} elements remained. Scans those elements. */
    public boolean hasRoomWithOnlyTimed(long bytes) {
        Long limit = settings.deliveries().capacityBytes();
        return limit == null || bytes <= limit - deliveries.timedBytes();
    }

    /**
     * The number of elements that a poll or receive could take; 0 while the queue is paused [Q24], converting [Q60], or strict and blocked by an unfinished delivery [Q6] or a damaged element [D7].
     * {@link DeliveryLimits} may allow fewer.
     */
    public long available() {
        return isBlocked() ? 0 : size();
    }

    public boolean isBlocked() {
        return isPaused()
                || isConverting()
                || (isStrict() && (deliveries.isBusy() || (damagedCount() > 0 && damagedFrom(0) < readyFrom(0))));
    }

    public boolean isStrict() {
        return Boolean.TRUE.equals(settings.deliveries().strict());
    }

    /** Whether its ordering keys take turns [Q58]. */
    public boolean isFair() {
        return fairness().isFair();
    }

    /** Whether an ordering key may have several elements in flight [Q59]. */
    public boolean hasConcurrentKeys() {
        return fairness().isConcurrent();
    }

    /** Whether its elements are still being adapted to a change of the settings [Q60]. */
    public boolean isConverting() {
        return !fairness().conversion().isDone();
    }

    /** Whether its expired elements become dead letters [Q48]. */
    public boolean keepsExpired() {
        return deadLetters != null && Boolean.TRUE.equals(settings.deliveries().deadLetterExpired());
    }

    /** The number of deliveries after which an element is dead-lettered; 0 for no limit [Q10]. */
    public int maxDeliveries() {
        Integer limit = settings.deliveries().maxDeliveries();
        return deadLetters == null && !isTemporary()
                ? 0
                : limit == null ? DeliverySettings.DEFAULT_MAX_DELIVERIES : limit;
    }

    /** Whether an element with this many attempts may be crashing its consumers [Q10]. */
    public boolean deliversAloneAfter(long attempts) {
        int limit = maxDeliveries();
        return limit > 0 && attempts > 0 && 2 * attempts >= limit;
    }

    /**
     * The dead-letter queue for an element that is nacked after the given number of attempts, or null if it will be
     * redelivered [Q10].
     */
    public @Nullable String deadLettersAfter(long attempts) {
        int limit = maxDeliveries();
        return limit > 0 && attempts >= limit ? deadLetters : null;
    }

    // ---- the limit of a dead-letter queue [Q50]

    /** The number of dead letters that this dead-letter queue has to drop; 0 for any other queue. */
    public long excessDeadLetters() {
        Long max = origin == null ? null : Settings.DEAD_LETTERS_MAX.get(settings.deliveries());
        return max == null ? 0 : Math.max(0, totalSize() - held().inFlight() - max);
    }

    /** The lowest dead letter that is not in flight. There must be one. */
    public long oldestDeadLetter() {
        return Objects.requireNonNull(deliveries.records().others().ceiling(0)).key;
    }

    /** Removes a dead letter, and counts it as dropped. */
    public QueueState dropDeadLetter(long sequence) {
        QueueState rest = without(sequence);
        return rest.with(rest.deliveries.counted(0, 1));
    }

    /** The total that this dead-letter queue has dropped; 0 for any other queue. Dead letters never expire, so it uses that counter. */
    public long droppedDeadLetters() {
        return origin == null ? 0 : totals().expired();
    }

    // ---- time

    public long ttlNanos() {
        Duration ttl = settings.deliveries().elementTtl();
        return ttl == null ? 0 : ttl.toNanos();
    }

    /** An upper bound on the log time at which an element was offered; {@link Long#MAX_VALUE} if unknown [Q11]. */
    public long offeredBy(long sequence) {
        return deliveries.offerTimes().offeredBy(sequence);
    }

    private long ttlStart(long sequence, @Nullable DeliveryRecord record) {
        return record == null || record.options().due() == 0
                ? offeredBy(sequence)
                : record.options().due();
    }

    /** The number of elements whose TTL has begun by a log time, except those that are in flight or never expire. Visits every record. */
    public long countOfferedBy(long time) {
        long count = 0;
        for (long first = elementFrom(0), end; first != Long.MAX_VALUE; first = elementFrom(end)) {
            DeliveryRecord record = record(first);
            end = record == null ? expiryRunEnd(first) : first + 1;
            boolean exempt =
                    record != null && (record.ttlExempt() || record.status() == DeliveryRecord.Status.IN_FLIGHT);
            count += exempt || ttlStart(first, record) > time ? 0 : end - first;
        }
        return count;
    }

    /** Whether a TTL would end an element before its next delivery. Visits the records up to the first such element. */
    public boolean wouldExpire(long ttlNanos, long now) {
        for (long first = elementFrom(0), end; first != Long.MAX_VALUE; first = elementFrom(end)) {
            DeliveryRecord record = record(first);
            end = record == null ? expiryRunEnd(first) : first + 1;
            long start = ttlStart(first, record);
            long due = record == null
                    ? now
                    : switch (record.status()) {
                        case READY, IN_FLIGHT -> now;
                        case DELAYED, RETURNED, BLOCKED ->
                            record.deadline() == DeliveryRecord.NO_DEADLINE ? now : Math.max(now, record.deadline());
                    };
            if ((record == null || !record.ttlExempt()) && (start == Long.MAX_VALUE ? now : start) + ttlNanos <= due) {
                return true;
            }
        }
        return false;
    }

    /** The log time at which the TTL of an element without a record expires; {@link DeliveryRecord#NO_DEADLINE} if it has none. */
    public long expiry(long sequence) {
        return ttlNanos() == 0 ? DeliveryRecord.NO_DEADLINE : ttlEnd(offeredBy(sequence));
    }

    private long ttlEnd(long start) {
        long ttl = ttlNanos();
        return ttl == 0 || start == Long.MAX_VALUE ? DeliveryRecord.NO_DEADLINE : Deadlines.roundUp(start + ttl);
    }

    /** The log time at which an element expires, by its own time to live [Q39] or that of the queue. */
    public long expiry(long sequence, DeliveryRecord record) {
        return record.ttlExempt()
                ? DeliveryRecord.NO_DEADLINE
                : Math.min(
                        record.options().due() == 0
                                ? expiry(sequence)
                                : ttlEnd(record.options().due()),
                        record.options().expires());
    }

    /** The ready delayed publication that was due first, if the queue's TTL ends it by the given time; otherwise {@link Long#MAX_VALUE}. */
    public long firstExpiredPublication(long time) {
        long due = options().readyDue().aggregate();
        return due == Long.MAX_VALUE || ttlEnd(due) > time
                ? Long.MAX_VALUE
                : Objects.requireNonNull(options().readyDue().ceiling(0, due)).key;
    }

    /** Lets the TTL of the elements from a sequence, which were just appended with a delay, count from the end of that delay [Q11]. */
    public QueueState withTtlFromDueTime(long first) {
        DeliveryState changed = deliveries;
        for (Iterator<RecordedElement> added = recordsFrom(first); added.hasNext(); ) {
            RecordedElement element = added.next();
            changed = changed.with(
                    element.sequence(), element.record().dueAt(element.record().deadline()));
        }
        return with(changed);
    }

    /** The lowest element that is not in flight and whose own time to live ends by the given time; {@link Long#MAX_VALUE} if there is none. */
    public long firstExpired(long time) {
        Node<Long> first = options().expiries().ceiling(0, time);
        return first == null ? Long.MAX_VALUE : first.key;
    }

    /** Omits the ready elements that must not be delivered: expired ones, and those that follow a damaged one in a strict queue. */
    public List<Long> deliverable(List<Long> sequences, long time) {
        long end = isStrict() ? damagedFrom(0) : Long.MAX_VALUE;
        return unexpired(
                end == Long.MAX_VALUE
                        ? sequences
                        : sequences.stream().filter(sequence -> sequence < end).toList(),
                time);
    }

    /** Omits the elements whose own time to live ends by the given time. Returns the same list if the queue has none. */
    private List<Long> unexpired(List<Long> sequences, long time) {
        return firstExpired(time) == Long.MAX_VALUE
                ? sequences
                : sequences.stream()
                        .filter(sequence ->
                                Objects.requireNonNullElse(options().expiries().get(sequence), Long.MAX_VALUE) > time)
                        .toList();
    }

    /** Whether a change of its settings has left work that takes several entries [Q50] [Q60]. */
    public boolean isAdapting() {
        return excessDeadLetters() > 0 || isConverting();
    }

    /** Whether a time to live has ended by the given time for an element that its deadline has yet to remove. */
    public boolean hasExpiredBy(long time) {
        if (firstExpired(time) != Long.MAX_VALUE) {
            return true;
        }
        long next = ttlNanos() == 0 ? Long.MAX_VALUE : nextToExpire();
        return (next != Long.MAX_VALUE && expiry(next) <= time) || firstExpiredPublication(time) != Long.MAX_VALUE;
    }

    /** The earliest deadline of a lease, delay or TTL; {@link DeliveryRecord#NO_DEADLINE} if there is none. */
    public long deadline() {
        if (isAdapting()) {
            return 0; // overdue, so that ticks finish what one entry could not [Q50] [Q60]
        }
        long end = Math.min(deliveries.earliestDeadline(), options().expiries().aggregate());
        end = Math.min(end, KeyDeliveries.grantsDeadline(this));
        if (settings.deliveries().elementTtl() == null) {
            return end;
        }
        end = Math.min(end, ttlEnd(options().readyDue().aggregate()));
        long next = nextToExpire();
        return next == Long.MAX_VALUE ? end : Math.min(end, expiry(next));
    }

    /** The lowest element whose lease or delay expires by the given time, or null. */
    public @Nullable RecordedElement nextDue(long time) {
        return deliveries.firstDue(time);
    }

    /** The lowest ready element that the expiry scan has not passed; {@link Long#MAX_VALUE} if there is none. */
    public long nextToExpire() {
        return readyFrom(deliveries.expiredBelow());
    }

    /**
     * The exclusive end of the consecutive ready elements that expire together with the given one: they share its offer time and have no
     * record. The state hash includes such ends, so they must not depend on the representation.
     */
    public long expiryRunEnd(long first) {
        long end = Math.min(runEnd(first), deliveries.offerTimes().nextStamp(first));
        Node<DeliveryRecord> next = deliveries.records().ceiling(first + 1);
        return next == null ? end : Math.min(end, next.key);
    }

    /** Removes consecutive ready elements, counts them as expired, and moves the expiry scan past them. */
    public QueueState expiredReady(long first, long count) {
        QueueState rest = withoutReady(first, count);
        return rest.with(rest.deliveries.counted(0, count).expiredBelow(first + count));
    }

    /** Moves the expiry scan past an element whose TTL does not count from its offer. */
    public QueueState skipExpiry(long sequence) {
        return with(deliveries.expiredBelow(sequence + 1));
    }

    // ---- records and held elements

    /** The record of an element. Null if it needs none [Q1], or is not in the queue. */
    public @Nullable DeliveryRecord record(long sequence) {
        return deliveries.records().get(sequence);
    }

    /** The elements from a sequence on that have a stored record, lowest first. They include all held elements and all dead letters. */
    public Iterator<RecordedElement> recordsFrom(long sequence) {
        return deliveries.recordsFrom(sequence);
    }

    /** The in-flight elements from a sequence on, lowest first. */
    public Iterator<RecordedElement> leasesFrom(long sequence) {
        return deliveries.leasesFrom(sequence);
    }

    /** Reports the in-flight elements whose lease has a deadline before the given time, lowest first. */
    public void forEachLease(long before, Consumer<RecordedElement> consumer) {
        deliveries.forEachLease(before, consumer);
    }

    /** The size of an element; 0 unless it was offered while the queue had a capacity in bytes [Q16]. */
    public int sizeOf(long sequence) {
        return deliveries.sizes().get(sequence);
    }

    /** Replaces the record of a held element that remains held. */
    public QueueState withHeld(long sequence, DeliveryRecord record) {
        return with(deliveries.with(sequence, record));
    }

    /** Removes a held element with its record and size. */
    public QueueState withoutHeld(long sequence) {
        return with(deliveries.without(sequence));
    }

    /** Removes a held element, and counts it as acknowledged. */
    public QueueState acked(long sequence) {
        return with(deliveries.without(sequence).counted(1, 0));
    }

    /** Removes a held element, and counts it as expired. */
    public QueueState expiredHeld(long sequence) {
        return with(deliveries.without(sequence).counted(0, 1));
    }

    // ---- ready elements

    /** The lowest ready sequence at or above the given one; {@link Long#MAX_VALUE} if there is none. */
    public long readyFrom(long sequence) {
        return Math.min(unrankedFrom(sequence), options().rankedFrom(sequence));
    }

    /** The same as {@link #readyFrom(long)}, among the elements of one priority. */
    public long readyWithPriority(int priority, long sequence) {
        return priority == OfferOptions.DEFAULT_PRIORITY
                ? unrankedFrom(sequence)
                : options().byPriority().get(priority).ceiling(sequence);
    }

    /** The number of ready elements of one priority. */
    long readyCount(int priority) {
        return priority == OfferOptions.DEFAULT_PRIORITY
                ? unranked()
                : options().byPriority().get(priority).count();
    }

    /** The number of those below a sequence, which must not exceed the tail. */
    long readyBelow(int priority, long sequence) {
        return priority == OfferOptions.DEFAULT_PRIORITY
                ? deliveries.early().countBelow(sequence) + Math.max(0, sequence - head)
                : options().byPriority().get(priority).countBelow(sequence);
    }

    public boolean isReady(long sequence) {
        return sequence < tail && (unrankedFrom(sequence) == sequence || isRanked(sequence));
    }

    private boolean isRanked(long sequence) {
        DeliveryRecord record = options().ranked() == 0 ? null : record(sequence);
        return record != null && record.isRanked();
    }

    private long unrankedFrom(long sequence) {
        long early = deliveries.early().isEmpty()
                ? Long.MAX_VALUE
                : deliveries.early().ceiling(sequence);
        long late = Math.max(head, sequence);
        return early != Long.MAX_VALUE ? early : late < tail ? late : Long.MAX_VALUE;
    }

    /** Up to {@code max} ready sequences at or above the given one. */
    public List<Long> readyFrom(long sequence, long max) {
        if ((deliveries.early().isEmpty() && options().ranked() == 0) || sequence >= head) {
            long first = Math.min(Math.max(sequence, head), tail);
            return SequenceRange.of(first, Math.min(max, tail - first));
        }
        List<Long> found = new ArrayList<>();
        for (long next = readyFrom(sequence); next != Long.MAX_VALUE && found.size() < max; next = readyFrom(next)) {
            long end = Math.min(runEnd(next), next + max - found.size());
            while (next < end) {
                found.add(next++);
            }
        }
        return found;
    }

    /** The exclusive end of the consecutive ready sequences that include the given one. */
    public long runEnd(long ready) {
        if (isRanked(ready)) {
            return ready + 1;
        }
        Node<Long> run = ready >= head ? null : deliveries.early().lengths().floor(ready);
        return run == null ? tail : run.key + run.value;
    }

    /** Whether priorities make the delivery order differ from the order of sequences [Q38]. */
    public boolean usesPriorities() {
        return options().ranked() > 0 && !isStrict();
    }

    /** Up to {@code max} ready sequences in delivery order, from a zero-based position on. Disregards the {@link Turns} of a fair queue. */
    public List<Long> inDeliveryOrder(long position, int max) {
        if (!usesPriorities()) {
            return readyFrom(readyAt(position), max);
        }
        List<Long> found = new ArrayList<>();
        long skip = position;
        for (int priority = OfferOptions.MAX_PRIORITY; priority >= 0 && found.size() < max; priority--) {
            boolean ranked = priority != OfferOptions.DEFAULT_PRIORITY;
            SequenceSet set = options().byPriority().get(priority);
            long count = readyCount(priority);
            if (skip < count) {
                addReady(priority, skip == 0 ? 0 : ranked ? set.at(skip) : unrankedAt(skip), max, found);
            }
            skip = Math.max(0, skip - count);
        }
        return found;
    }

    /** Up to {@code max} ready sequences that follow an element in delivery order. That element need not exist any more. */
    public List<Long> inDeliveryOrderAfter(int priority, long sequence, int max) {
        if (isStrict() || origin != null) {
            return readyFrom(sequence + 1, max);
        }
        List<Long> found = new ArrayList<>();
        for (int next = priority; next >= 0; next--) {
            addReady(next, next == priority ? sequence + 1 : 0, max, found);
        }
        return found;
    }

    /** Adds the ready elements of one priority from a sequence on, until the list has {@code max}. */
    private void addReady(int priority, long from, int max, List<Long> found) {
        if (priority != OfferOptions.DEFAULT_PRIORITY) {
            options().byPriority().get(priority).addTo(found, from, max);
            return;
        }
        deliveries.early().addTo(found, from, max);
        for (long next = Math.max(from, head); next < tail && found.size() < max; next++) {
            found.add(next);
        }
    }

    /** The ready sequence at a zero-based position in the order of sequences, or the tail if there are too few. */
    public long readyAt(long position) {
        if (options().ranked() == 0) {
            return unrankedAt(position);
        }
        long low = 0;
        long high = tail;
        while (low < high) { // the highest sequence with at most so many ready elements below it
            long middle = high - (high - low) / 2;
            if (readyBelow(OfferOptions.DEFAULT_PRIORITY, middle) + options().rankedBelow(middle) <= position) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    private long unrankedAt(long position) {
        long early = deliveries.early().count();
        return position < early ? deliveries.early().at(position) : head + Math.min(position - early, tail - head);
    }

    public QueueState append(long count) {
        return new QueueState(
                created,
                settings,
                head,
                tail + count,
                offered + count,
                polled,
                deliveries,
                deadLetters,
                origin,
                provenance);
    }

    /** Consumes sequences at the tail without making them ready. */
    public QueueState skip(int count) {
        return withTail(tail + count, offered + count);
    }

    /** Gives the next element a higher sequence, without counting any as offered [M11]. A dead-letter queue issues none. */
    public QueueState continuedAt(long sequence) {
        return origin == null ? withTail(sequence, offered) : this;
    }

    private QueueState withTail(long next, long total) {
        DeliveryState more = deliveries.withEarly(deliveries.early().with(head, tail - head));
        return new QueueState(created, settings, next, next, total, polled, more, deadLetters, origin, provenance);
    }

    /** Counts elements as offered, and as expired or dropped, without adding them [Q36]. */
    public QueueState missed(int count, boolean expired) {
        return new QueueState(
                created,
                settings,
                head,
                tail,
                offered + count,
                polled,
                deliveries.counted(0, expired ? count : 0),
                deadLetters,
                origin,
                provenance);
    }

    /** Appends elements that become ready at the given time. */
    public QueueState appendDelayed(int count, long end) {
        QueueState after = skip(count);
        DeliveryState more = after.deliveries;
        for (int i = 0; i < count; i++) {
            more = more.with(tail + i, DeliveryRecord.delayed(end));
        }
        return after.with(more);
    }

    /** Removes consecutive ready elements with their records and sizes. */
    public QueueState withoutReady(long first, long count) {
        if (isRanked(first)) {
            return withoutHeld(first); // it forms a run of its own
        }
        DeliveryState rest = deliveries;
        if (!rest.records().isEmpty()) {
            Node<DeliveryRecord> next = rest.records().ceiling(first);
            while (next != null && next.key < first + count) {
                rest = rest.with(next.key, null);
                next = rest.records().ceiling(next.key);
            }
        }
        return withoutRun(first, count, rest.withoutSizesAndDueTimes(first, count));
    }

    /** Removes an element in any state, with its record and size. */
    public QueueState without(long sequence) {
        return isReady(sequence) ? withoutReady(sequence, 1) : withoutHeld(sequence);
    }

    /** Removes an element from the ready set and gives it a new record. */
    public QueueState taken(long sequence, DeliveryRecord record) {
        return taken(sequence, record(sequence), record);
    }

    /** The same for a caller that has the element's current record, which is expensive to unpack. The element may also be held. */
    public QueueState taken(long sequence, @Nullable DeliveryRecord before, DeliveryRecord record) {
        DeliveryState changed = deliveries.replaced(sequence, before, record);
        boolean inRuns = before == null || (before.status() == DeliveryRecord.Status.READY && !before.isRanked());
        return inRuns ? withoutRun(sequence, 1, changed) : with(changed);
    }

    private QueueState withoutRun(long first, long count, DeliveryState rest) {
        if (first < head) {
            return with(rest.withEarly(rest.early().without(first, count)));
        }
        DeliveryState changed =
                first == head ? rest : rest.withEarly(rest.early().with(head, first - head));
        return new QueueState(
                created, settings, first + count, tail, offered, polled, changed, deadLetters, origin, provenance);
    }

    /** Makes an element ready again at its original position [Q5], unless it is damaged [D7]. */
    public QueueState ready(long sequence, DeliveryRecord record) {
        if (record.isDamaged()) {
            return withHeld(sequence, record.awaitingRepair());
        }
        DeliveryState changed = deliveries.with(sequence, record);
        if (record.isRanked()) {
            return with(changed);
        }
        if (sequence + 1 != head) {
            return with(changed.withEarly(changed.early().with(sequence, 1)));
        }
        long begin = sequence;
        // merge adjacent runs, so that equal queues have equal runs
        if (changed.early().end() == sequence && !changed.early().isEmpty()) {
            begin = changed.early().lastRun();
            changed = changed.withEarly(changed.early().without(begin, sequence - begin));
        }
        return new QueueState(
                created, settings, begin, tail, offered, polled, changed, deadLetters, origin, provenance);
    }

    // ---- damaged elements [D7]

    public long damagedCount() {
        return deliveries.records().waits().damaged().count();
    }

    /** The lowest element at or above a sequence that is set aside; {@link Long#MAX_VALUE} if there is none. */
    public long damagedFrom(long sequence) {
        return deliveries.records().waits().damaged().ceiling(sequence);
    }

    /** Sets aside an element of this queue. */
    public QueueState setAside(long sequence) {
        DeliveryRecord damaged = Objects.requireNonNullElse(record(sequence), DeliveryRecord.offered(0, 0))
                .withDamage(true);
        return taken(sequence, damaged.status() == DeliveryRecord.Status.READY ? damaged.awaitingRepair() : damaged);
    }

    /** Takes a polled element back. It precedes the other elements of its ordering key, except one that is already in flight. */
    public QueueState unpolled(long sequence, DeliveryRecord record) {
        OrderingKeys.Key key = record.isOrdered() ? deliveries.ordering().get(record.orderingKey()) : null;
        DeliveryRecord active = key == null ? null : record(key.active());
        QueueState after = insert(sequence, record).polled(-1);
        return key == null
                        || active == null
                        || hasConcurrentKeys()
                        || active.status() == DeliveryRecord.Status.IN_FLIGHT
                ? after
                : after.taken(key.active(), active.blocked());
    }

    // ---- other updates

    /** Records when the delay of an element ended, if it is {@linkplain DeliveryRecord#isScheduled scheduled} and stops waiting now [Q20]. */
    public QueueState withDueTime(long sequence, @Nullable DeliveryRecord record, long now, int level) {
        return record != null && record.isScheduled() && level >= ReplayLevels.DIAGNOSIS
                ? with(deliveries.withDueTime(sequence, Math.min(now, record.deadline())))
                : this;
    }

    public QueueState with(QueueSettings changed) {
        // Checkpoints store the last grant only together with a rate.
        DeliveryState kept =
                Settings.DELIVERY_RATE.isSet(changed.deliveries()) ? deliveries : deliveries.with(Grants.NONE);
        kept = kept.with(fairness().reconfigured(changed.deliveries(), deliveries));
        return new QueueState(created, changed, head, tail, offered, polled, kept, deadLetters, origin, provenance);
    }

    QueueState with(DeliveryState changed) {
        return new QueueState(created, settings, head, tail, offered, polled, changed, deadLetters, origin, provenance);
    }

    QueueState with(Fairness changed) {
        return with(deliveries.with(changed));
    }

    /** Records the size of an element if the queue has a capacity in bytes. */
    public QueueState withSize(long sequence, int size) {
        return settings.deliveries().capacityBytes() == null
                ? this
                : with(deliveries.with(deliveries.sizes().with(sequence, size)));
    }

    public QueueState polled(long count) {
        return new QueueState(
                created, settings, head, tail, offered, polled + count, deliveries, deadLetters, origin, provenance);
    }

    public QueueState unrouted(int count) {
        return polled(count);
    }

    /** Counts a receive that returned elements. */
    public QueueState received(int redelivered) {
        return with(deliveries.received(redelivered));
    }

    public QueueState paused(boolean paused) {
        return with(deliveries.paused(paused));
    }

    public QueueState withDeadLetters(String name) {
        return new QueueState(created, settings, head, tail, offered, polled, deliveries, name, origin, provenance);
    }

    /** Records the offer time of the next elements, unless the last timestamp covers them [Q11]. */
    public QueueState stamped(long now) {
        return deliveries.offerTimes().isDue(now) ? withStamp(now) : this;
    }

    /** Records the offer time of restored elements, which can be older than the elements before them. */
    public QueueState backdated(long offeredAt) {
        return deliveries.offerTimes().covers(offeredAt) ? this : withStamp(offeredAt);
    }

    private QueueState withStamp(long now) {
        return with(
                deliveries.with(deliveries.offerTimes().with(tail, now, Math.min(lowestSequence(), tail), ttlNanos())));
    }

    /** Drops the offer times of an empty queue, except the last, which may also cover the next elements. */
    public QueueState withoutUnusedStamps() {
        OfferTimes times = deliveries.offerTimes();
        return times.times().length > 1 && totalSize() == 0 ? with(deliveries.with(times.last())) : this;
    }

    /** After a change of settings, gives a timestamp to elements that have none and restarts the expiry scan. */
    public QueueState restamped(long now) {
        if (settings.deliveries().elementTtl() == null) {
            return this;
        }
        QueueState stamped = stamped(now);
        return stamped.with(stamped.deliveries.expiredBelow(0));
    }

    public QueueState cleared() {
        return new QueueState(
                created, settings, tail, tail, offered, polled, deliveries.cleared(), deadLetters, origin, provenance);
    }

    /** Whether all elements of a receive are still in flight under its receipt. */
    public boolean isLeasedTo(Result.Received received) {
        return received.sequences().stream().allMatch(sequence -> {
            DeliveryRecord record = record(sequence);
            return record != null && record.receipt() == received.receipt();
        });
    }

    /** Whether the queue contains an element, ready or not. */
    public boolean contains(long sequence) {
        return sequence >= head && sequence < tail
                || record(sequence) != null
                || deliveries.early().contains(sequence);
    }

    /** Reports the sequences of all elements as inclusive ranges, ready ones first. */
    public void forEachRange(RangeConsumer consumer) {
        ranges(deliveries.early(), consumer);
        if (head < tail) {
            consumer.accept(head, tail - 1);
        }
        options().byPriority().forEach(ranked -> ranges(ranked, consumer));
        if (deliveries.held().all() > 0) {
            deliveries.records().leases().forEachKeyRange(consumer::accept);
            deliveries.records().others().forEachKeyRange((first, last) -> heldRanges(first, last, consumer));
        }
    }

    /** Reports the parts of a range of elements that are not ready. */
    private void heldRanges(long first, long last, RangeConsumer consumer) {
        for (long from = first; from <= last; ) {
            long ready = readyFrom(from);
            if (ready > from) {
                consumer.accept(from, Math.min(last, ready - 1));
            }
            from = ready > last ? ready : runEnd(ready);
        }
    }

    private static void ranges(SequenceSet set, RangeConsumer consumer) {
        for (Node<Long> run : set.lengths()) {
            consumer.accept(run.key, run.key + run.value - 1);
        }
    }

    /** Receives an inclusive range of sequences. */
    @FunctionalInterface
    public interface RangeConsumer {
        void accept(long first, long last);
    }

    // ---- reasons in the body store [Q32]

    /** The key of its last errors and its dead letters' reasons in the body store. */
    public long reasonsKey() {
        return created + REASONS_OFFSET;
    }

    /** The creation index of the queue that a key of the body store belongs to. */
    public static long createdOf(long key) {
        return key % REASONS_OFFSET;
    }

    /** A number above those of all reasons that it has had. Its dead-letter queue or source queue may have had higher ones. */
    public long nextReason() {
        return deliveries.records().reasons().last() + 1;
    }

    /** The lowest number of a stored reason at or above the given one; {@link Long#MAX_VALUE} if there is none. */
    public long reasonFrom(long number) {
        return deliveries.records().reasons().live().ceiling(number);
    }

    public boolean hasReason(long number) {
        return deliveries.records().reasons().live().contains(number);
    }

    /** Reports the numbers of all stored reasons as inclusive ranges, lowest first. */
    public void forEachReasonRange(RangeConsumer consumer) {
        ranges(deliveries.records().reasons().live(), consumer);
    }

    /** Reports the numbers of the stored reasons of this queue and another, which may be the same, as inclusive ranges, lowest first. */
    public void forEachReasonRange(QueueState other, RangeConsumer consumer) {
        PackedMap<Long> own = deliveries.records().reasons().live().lengths();
        PackedMap<Long> others = other.deliveries.records().reasons().live().lengths();
        Node<Long> left = own.ceiling(0);
        Node<Long> right = others.ceiling(0);
        while (left != null || right != null) {
            Node<Long> run =
                    right == null || (left != null && left.key < right.key) ? Objects.requireNonNull(left) : right;
            consumer.accept(run.key, run.key + run.value - 1);
            left = own.ceiling(run.key + 1);
            right = others.ceiling(run.key + 1);
        }
    }

    /** Removes a held element without releasing its last error, which its dead letter takes over. */
    public QueueState withoutHeld(long sequence, long keptReason) {
        DeliveryState rest = deliveries.without(sequence);
        return with(rest.with(rest.records().reasons().handedOver(keptReason)));
    }

    /** Reports the reasons that have been removed or replaced since the last call, and forgets them. */
    public QueueState releaseReasons(RangeConsumer consumer) {
        Reasons reasons = deliveries.records().reasons();
        reasons.released().reverse().forEach(number -> consumer.accept(number, number));
        return with(deliveries.with(reasons.withoutReleased()));
    }

    public boolean hasReleasedReasons() {
        return !deliveries.records().reasons().released().isEmpty();
    }

    // ---- deduplication keys [Q26]

    public int dedupKeyCount() {
        return deliveries.dedup().size();
    }

    /** The part of {@link #memoryBytes} that the keys take. */
    public long dedupBytes() {
        return deliveries.dedup().byAge().memoryBytes();
    }

    public boolean hasDedupKey(UUID key) {
        return dedupSequence(key) != UNKNOWN_KEY;
    }

    /** The sequence of the element that was offered with a key, or {@link #UNKNOWN_KEY}. */
    public long dedupSequence(UUID key) {
        DedupKeys.Entry entry = deliveries.dedup().get(key);
        return entry == null ? UNKNOWN_KEY : entry.sequence();
    }

    /** Reports each key with the log time at which its window started, oldest first. */
    public void forEachDedupKey(ObjLongConsumer<UUID> consumer) {
        DedupKeys keys = deliveries.dedup();
        keys.byAge().forEach(entry -> consumer.accept(entry.key(), keys.logTime(entry)));
    }

    /** Adds a key that the queue does not remember. */
    public QueueState withDedupKey(UUID key, long sequence, long logTime) {
        return with(deliveries.with(deliveries.dedup().with(key, sequence, logTime)));
    }

    public QueueState withoutOldestDedupKey() {
        return with(deliveries.with(deliveries.dedup().withoutOldest()));
    }

    /** Postpones the windows of all current keys [T5]. */
    public QueueState postponeDedupWindows(long nanos) {
        return dedupKeyCount() == 0
                ? this
                : with(deliveries.with(deliveries.dedup().shifted(nanos)));
    }

    /** The log time at which the oldest deduplication key expires. */
    public long dedupDeadline() {
        return dedupKeyCount() == 0
                ? DeliveryRecord.NO_DEADLINE
                : deliveries
                        .dedup()
                        .deadline(Objects.requireNonNullElse(
                                        settings.deliveries().dedupWindow(), DeliverySettings.DEFAULT_DEDUP_WINDOW)
                                .toNanos());
    }

    // ---- ordering keys [Q27]

    /** The number of elements with an ordering key, except dead letters. */
    public int orderedCount() {
        return deliveries.ordering().size();
    }

    /** The lowest element that waits only for its ordering key at the given time; {@link Long#MAX_VALUE} if there is none. */
    public long firstBlocked(long time) {
        return deliveries.firstBlocked(time);
    }

    /** The element that a blocked one waits for: the first of its ordering key. For a concurrent key, it is the ready one, or 0 if no slot is free. */
    public long blocker(DeliveryRecord blocked) {
        if (hasConcurrentKeys()) {
            return fairness().rotation().get(blocked.orderingKey()).ready();
        }
        return Objects.requireNonNull(deliveries.ordering().get(blocked.orderingKey()))
                .active();
    }

    /** Adds an element at a sequence that the queue has already used. It is blocked if its ordering key is in use [Q27]. */
    public QueueState insert(long sequence, DeliveryRecord record) {
        boolean waitsAlone = hasConcurrentKeys() && record.status() != DeliveryRecord.Status.READY;
        DeliveryRecord blocked = waitsAlone ? null : deliveries.ordering().blocked(record);
        if (blocked != null) {
            return with(deliveries.with(sequence, blocked));
        }
        return record.status() == DeliveryRecord.Status.READY
                ? ready(sequence, record)
                : with(deliveries.with(sequence, record));
    }

    /**
     * Blocks the active element of an ordering key if it has no counted attempt and a redriven dead letter must precede it [Q27].
     * {@link #unblock} then activates that one.
     */
    public QueueState yieldToRedriven(long orderingKey) {
        OrderingKeys.Key key = orderingKey == 0 ? null : deliveries.ordering().get(orderingKey);
        if (key == null || key.redriven().isEmpty() || hasConcurrentKeys()) {
            return this;
        }
        DeliveryRecord active = record(key.active());
        if (active == null || !key.yieldsToRedriven(key.active(), active)) {
            return this;
        }
        return active.status() == DeliveryRecord.Status.READY
                ? taken(key.active(), active.blocked())
                : with(deliveries.with(key.active(), active.blocked()));
    }

    /**
     * Blocks an element that has just returned if an earlier one of its key is blocked. It has overtaken that one while the key was
     * concurrent [Q60], or before a poll was undone.
     */
    public QueueState yieldToEarlier(long sequence, long orderingKey) {
        OrderingKeys.Key key = orderingKey == 0 || hasConcurrentKeys()
                ? null
                : deliveries.ordering().get(orderingKey);
        DeliveryRecord active = key == null || key.active() != sequence ? null : record(sequence);
        return key != null && active != null && key.hasOvertaken(sequence, active)
                ? taken(sequence, active, active.blocked())
                : this;
    }

    /** Prepares for {@link #follower}. */
    public QueueState withIndexedKeys() {
        return with(deliveries.with(deliveries.ordering().indexed()));
    }

    /** The element that can be leased behind the in-flight ones of an ordering key, or 0 [Q41]. Disregards the key's rate and hold. */
    public long follower(long orderingKey, long now) {
        OrderingKeys.Key key = deliveries.ordering().get(orderingKey);
        long next = key == null ? 0 : ConcurrentKeys.next(this, orderingKey);
        DeliveryRecord record = key == null || next <= (hasConcurrentKeys() ? 0 : key.last()) ? null : record(next);
        return record != null
                        && !record.isDamaged()
                        && (record.status() == DeliveryRecord.Status.READY || record.blockedOnlyFrom() <= now)
                        && expiry(next, record) > now
                ? next
                : 0;
    }

    /**
     * Ends the leases that follow an in-flight element in its ordering key, without counting their attempts [Q41]. The leases of a concurrent
     * key are independent, and remain.
     */
    public QueueState withoutFollowers(long sequence, DeliveryRecord record) {
        QueueState after = this;
        for (long last = lastUnblocked(record); last > sequence; last = after.lastUnblocked(record)) {
            DeliveryRecord lease = Objects.requireNonNull(after.record(last));
            if (lease.status() != DeliveryRecord.Status.IN_FLIGHT) { // the key was concurrent [Q60]
                after = after.taken(last, lease, lease.blocked());
                continue;
            }
            lease = lease.lastError().forClient() ? lease.seen() : lease; // [Q45]
            after = after.withHeld(last, lease.ready(lease.attempts() - 1).blocked());
        }
        return after;
    }

    private long lastUnblocked(DeliveryRecord record) {
        OrderingKeys.Key key = record.isOrdered() ? deliveries.ordering().get(record.orderingKey()) : null;
        return key == null || hasConcurrentKeys() ? 0 : key.last();
    }

    /**
     * Gives a held element the record with which it waits for its next delivery. It is blocked if it follows another lease [Q41]. In a
     * concurrent key, it is blocked if it is due, and {@link #unblock} then chooses the ready element.
     */
    public QueueState requeued(long sequence, DeliveryRecord record) {
        OrderingKeys.Key key = record.isOrdered() ? deliveries.ordering().get(record.orderingKey()) : null;
        if (key != null
                && (hasConcurrentKeys()
                        ? record.status() == DeliveryRecord.Status.READY
                        : key.active() != sequence || !key.followers().isEmpty())) {
            return withHeld(sequence, record.blocked());
        }
        return record.status() == DeliveryRecord.Status.READY ? ready(sequence, record) : withHeld(sequence, record);
    }

    /** Activates the next element of each ordering key that has lost its active element [Q27], or that has a free slot [Q59]. */
    public QueueState unblock(long now, int level) {
        QueueState after = withSuccessors(now, level);
        if (!isFair()) {
            return after;
        }
        return Turns.withSharedTurn(
                after.fairness().changed().isEmpty() ? after : ConcurrentKeys.settle(after, now, level));
    }

    private QueueState withSuccessors(long now, int level) {
        if (deliveries.ordering().released().isEmpty()) {
            return this;
        }
        boolean redrivenFirst = level >= ReplayLevels.BLOCKED_ELEMENTS;
        QueueState after = with(deliveries.with(deliveries.ordering().withoutReleased()));
        for (long key : deliveries.ordering().released()) {
            long sequence = after.deliveries.ordering().successor(key, redrivenFirst);
            after = sequence == 0 ? after : after.activated(sequence, now, level);
        }
        return after;
    }

    /** Makes a blocked element ready, or lets it wait for its own delay. */
    QueueState activated(long sequence, long now, int level) {
        DeliveryRecord record = Objects.requireNonNull(record(sequence));
        long due = record.deadline() == DeliveryRecord.NO_DEADLINE ? now : Math.max(now, record.deadline());
        // The expiry scan has passed over blocked elements, so an expired one is left to the processing of deadlines.
        boolean waits = due > now || expiry(sequence, record) <= now;
        boolean stopsQueue =
                level >= ReplayLevels.STRICT_RETRIES && isStrict() && due > now && record.wasDelivered(); // [Q6]
        DeliveryRecord.Status status = stopsQueue ? DeliveryRecord.Status.RETURNED : DeliveryRecord.Status.DELAYED;
        return waits
                ? with(deliveries.with(sequence, record.waiting(status, due)))
                : withDueTime(sequence, record, now, level).ready(sequence, record.ready(record.attempts()));
    }

    /**
     * Begins or ends a series of changes that may update records in place. Within it, each change invalidates the records of the previous
     * state, but not its counts, deadlines or ready elements.
     *
     * @param editor a new object for each series; null ends it, which must happen before the state is shared
     */
    public QueueState editing(@Nullable Object editor) {
        return with(deliveries.editing(editor));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other == this || (other instanceof QueueState that && parts().equals(that.parts()));
    }

    @Override
    public int hashCode() {
        return parts().hashCode();
    }

    @Override
    public String toString() {
        return "QueueState" + parts();
    }

    /** Must list every field, because the tests of checkpoints compare states. */
    private List<?> parts() {
        return Arrays.asList(
                created, settings, head, tail, offered, polled, deliveries, deadLetters, origin, provenance);
    }
}
