package io.ngrid.node.state.queue;

import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.collect.SequenceRange;
import io.ngrid.node.collect.SequenceSet;
import io.ngrid.node.collect.SequenceTree.Node;
import io.ngrid.node.command.ByteReader;
import io.ngrid.spi.gateway.Provenance;
import io.ngrid.spi.settings.Settings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state of a queue, with the changes that the state machine makes to it. If the queue is only offered to and polled, its elements are
 * the range from {@code head} inclusive to {@code tail} exclusive; all other element state is in {@link DeliveryState}. Immutable.
 *
 * <p>A ready element is in exactly one of three places. A <em>ranked</em> element has a priority other than the default and is not a dead
 * letter; it is in the {@link OptionIndex}. All others form runs of consecutive sequences. The last run is from {@code head} to {@code tail},
 * and the elements of the runs below it are <em>early</em>, such as one that was returned after later ones had been received.
 *
 * <p>The class is long because all code that knows those three places is here. It is not a record, whose accessors would expose the
 * representation.
 */
public final class QueueState implements ReadOnlyQueue {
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

    /** Gives the state machine access to the changes of a queue. */
    public static QueueState of(ReadOnlyQueue queue) {
        return (QueueState) queue;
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

    @Override
    public long created() {
        return created;
    }

    @Override
    public QueueSettings settings() {
        return settings;
    }

    /** The first sequence of the last ready run, to which new elements are appended. */
    long head() {
        return head;
    }

    @Override
    public long tail() {
        return tail;
    }

    DeliveryState deliveries() {
        return deliveries;
    }

    Fairness fairness() {
        return deliveries.fairness();
    }

    @Override
    public @Nullable String deadLetters() {
        return deadLetters;
    }

    @Override
    public @Nullable String origin() {
        return origin;
    }

    @Override
    public @Nullable Provenance provenance() {
        return provenance;
    }

    public QueueState withProvenance(@Nullable Provenance changed) {
        return new QueueState(created, settings, head, tail, offered, polled, deliveries, deadLetters, origin, changed);
    }

    @Override
    public boolean isPaused() {
        return deliveries.controls().paused();
    }

    @Override
    public long ownerDeadline() {
        return deliveries.controls().ownerDeadline();
    }

    public QueueState ownedUntil(long deadline) {
        return with(deliveries.with(deliveries.controls().ownedUntil(deadline)));
    }

    // ---- counts and limits

    @Override
    public long offered() {
        return offered;
    }

    @Override
    public long polled() {
        return polled;
    }

    @Override
    public Totals totals() {
        return deliveries.totals();
    }

    @Override
    public Held held() {
        return deliveries.held();
    }

    @Override
    public long size() {
        return unranked() + options().ranked();
    }

    private long unranked() {
        return tail - head + deliveries.early().count();
    }

    private OptionIndex options() {
        return deliveries.records().options();
    }

    @Override
    public long memoryBytes() {
        return deliveries.memoryBytes();
    }

    @Override
    public long elementFrom(long sequence) {
        Node<DeliveryRecord> firstRecord = deliveries.records().ceiling(sequence);
        return Math.min(readyFrom(sequence), firstRecord == null ? Long.MAX_VALUE : firstRecord.key);
    }

    @Override
    public boolean hasRoom(long count, long bytes) {
        Long limit = settings.deliveries().capacityBytes();
        return count <= room()
                && (limit == null || bytes <= limit - deliveries.sizes().bytes());
    }

    @Override
    public long recordedBytes() {
        return deliveries.sizes().bytes();
    }

    @Override
    public boolean hasRoomWithOnlyTimed(long bytes) {
        Long limit = settings.deliveries().capacityBytes();
        return limit == null || bytes <= limit - deliveries.timedBytes();
    }

    @Override
    public boolean isBlocked() {
        return isPaused()
                || isConverting()
                || (isStrict() && (deliveries.isBusy() || (damagedCount() > 0 && damagedFrom(0) < readyFrom(0))));
    }

    @Override
    public boolean isFair() {
        return fairness().isFair();
    }

    @Override
    public boolean hasConcurrentKeys() {
        return fairness().isConcurrent();
    }

    @Override
    public boolean isConverting() {
        return !fairness().conversion().isDone();
    }

    // ---- the limit of a dead-letter queue [Q50]

    @Override
    public long oldestDeadLetter() {
        return Objects.requireNonNull(deliveries.records().others().ceiling(0)).key;
    }

    /** Removes a dead letter, and counts it as dropped. */
    public QueueState dropDeadLetter(long sequence) {
        QueueState rest = without(sequence);
        return rest.with(rest.deliveries.counted(0, 1));
    }

    // ---- records and held elements

    @Override
    public @Nullable DeliveryRecord record(long sequence) {
        return deliveries.records().get(sequence);
    }

    @Override
    public Iterator<RecordedElement> recordsFrom(long sequence) {
        return deliveries.recordsFrom(sequence);
    }

    @Override
    public Iterator<RecordedElement> leasesFrom(long sequence) {
        return deliveries.leasesFrom(sequence);
    }

    @Override
    public void forEachLease(long before, Consumer<RecordedElement> consumer) {
        deliveries.forEachLease(before, consumer);
    }

    @Override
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

    @Override
    public long readyFrom(long sequence) {
        return Math.min(unrankedFrom(sequence), options().rankedFrom(sequence));
    }

    @Override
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

    @Override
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

    @Override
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

    @Override
    public long runEnd(long ready) {
        if (isRanked(ready)) {
            return ready + 1;
        }
        Node<Long> run = ready >= head ? null : deliveries.early().lengths().floor(ready);
        return run == null ? tail : run.key + run.value;
    }

    @Override
    public boolean usesPriorities() {
        return options().ranked() > 0 && !isStrict();
    }

    @Override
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

    @Override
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

    @Override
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

    @Override
    public long damagedCount() {
        return deliveries.records().waits().damaged().count();
    }

    @Override
    public long damagedFrom(long sequence) {
        return deliveries.records().waits().damaged().ceiling(sequence);
    }

    /** Sets aside an element of this queue. */
    public QueueState setAside(long sequence) {
        DeliveryRecord damaged = Objects.requireNonNullElse(record(sequence), DeliveryRecord.offered(0, 0))
                .withDamage(true);
        return taken(sequence, damaged.status() == DeliveryRecord.Status.READY ? damaged.awaitingRepair() : damaged);
    }

    // ---- other updates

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
        return with(deliveries.with(deliveries.controls().paused(paused)));
    }

    public QueueState withDeadLetters(String name) {
        return new QueueState(created, settings, head, tail, offered, polled, deliveries, name, origin, provenance);
    }

    public QueueState cleared() {
        return new QueueState(
                created, settings, tail, tail, offered, polled, deliveries.cleared(), deadLetters, origin, provenance);
    }

    @Override
    public boolean contains(long sequence) {
        return sequence >= head && sequence < tail
                || record(sequence) != null
                || deliveries.early().contains(sequence);
    }

    @Override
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

    static void ranges(SequenceSet set, RangeConsumer consumer) {
        for (Node<Long> run : set.lengths()) {
            consumer.accept(run.key, run.key + run.value - 1);
        }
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
