package io.ngrid.node.state.queue;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.collect.SequenceRange;
import io.ngrid.node.collect.SequenceTree.Node;
import io.ngrid.node.command.ByteReader;
import io.ngrid.node.command.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A queue. Elements that can be handed out are ready. While nobody receives any, they are those from head up to, but without, tail;
 * whatever else there is to know of its elements is in {@link DeliveryState}. Immutable.
 *
 * @param created index of the entry that created it; its name in the body store, which it shares with its dead letters
 * @param settings its settings
 * @param head sequence of the first element of the last run of ready ones, the one that new elements join
 * @param tail sequence that the next element gets
 * @param offered elements offered so far
 * @param polled elements polled so far; what is neither polled nor there was acknowledged, has expired, or was dropped or cleared
 * @param deliveries what else is known of its elements
 * @param deadLetters name of the queue that has its dead letters; null if it has none, or is one
 * @param origin name of the queue whose dead letters it has; null if it has none
 */
public record QueueState(
        long created,
        QueueSettings settings,
        long head,
        long tail,
        long offered,
        long polled,
        DeliveryState deliveries,
        @Nullable String deadLetters,
        @Nullable String origin) {
    /** Checks what must always hold. */
    public QueueState {
        if (head < 1
                || tail < head
                || tail - head + deliveries.early().count() + deliveries.held().all() > settings.capacity()) {
            throw new IllegalStateException("queue " + settings.name() + " of capacity " + settings.capacity()
                    + " would have its head at " + head + " and its tail at " + tail + ", and "
                    + deliveries.held().all() + " elements in flight or waiting");
        }
    }

    /** A queue without deliveries. */
    public QueueState(long created, QueueSettings settings, long head, long tail, long offered, long polled) {
        this(created, settings, head, tail, offered, polled, DeliveryState.NONE, null, null);
    }

    public static QueueState create(long created, QueueSettings settings) {
        return new QueueState(created, settings, 1, 1, 0, 0);
    }

    /** The queue for the dead letters of another. */
    public static QueueState deadLetters(QueueState origin, QueueSettings settings) {
        long behind = ByteReader.MAX_SEQUENCE; // nothing is offered to it, so all it has is in front of its last run
        return new QueueState(
                origin.created, settings, behind, behind, 0, 0, DeliveryState.NONE, null, origin.settings.name());
    }

    /**
     * Number of elements that are ready.
     *
     * @return the number
     */
    public long size() {
        return tail - head + deliveries.early().count();
    }

    /**
     * Number of elements that are there, also those in flight and those that wait.
     *
     * @return the number
     */
    public long present() {
        return size() + deliveries.held().all();
    }

    /**
     * Elements that still fit without dropping any.
     *
     * @return the number
     */
    public long room() {
        return settings.capacity() - present();
    }

    /** Whether elements of a size still fit without dropping any. */
    public boolean hasRoom(long count, long bytes) {
        Long most = settings.deliveries().capacityBytes();
        return count <= room()
                && (most == null || bytes <= most - deliveries.sizes().bytes());
    }

    /**
     * Elements that a poll or a receive would get now: none while a strict queue waits for somebody to finish [Q6].
     *
     * @return the number
     */
    public long takeable() {
        return isBlocked() ? 0 : size();
    }

    public boolean isBlocked() {
        return Boolean.TRUE.equals(settings.deliveries().strict()) && deliveries.isBusy();
    }

    /** After so many deliveries an element becomes a dead letter; 0 for no limit [Q10]. */
    public int mostDeliveries() {
        Integer most = settings.deliveries().maxDeliveries();
        return deadLetters == null ? 0 : most == null ? DeliverySettings.DEFAULT_MAX_DELIVERIES : most;
    }

    /**
     * Where an element goes that is given back after its last attempt [Q10].
     *
     * @param attempts how often it was handed out
     * @return name of the queue with the dead letters; null if the element comes again
     */
    public @Nullable String deadLettersAfter(long attempts) {
        int most = mostDeliveries();
        return most > 0 && attempts >= most ? deadLetters : null;
    }

    public long ttlNanos() {
        Duration ttl = settings.deliveries().elementTtl();
        return ttl == null ? 0 : ttl.toNanos();
    }

    /** When the time to live of an element is over; {@link DeliveryRecord#NO_END} for never. */
    public long expiry(long sequence) {
        long ttl = ttlNanos();
        long offered = ttl == 0 ? Long.MAX_VALUE : deliveries.stamps().offeredBy(sequence);
        return offered == Long.MAX_VALUE ? DeliveryRecord.NO_END : Deadlines.roundUp(offered + ttl);
    }

    /** The next log time at which something in it ends; {@link DeliveryRecord#NO_END} if nothing does. */
    public long deadline() {
        long end = deliveries.earliestEnd();
        if (settings.deliveries().elementTtl() == null) {
            return end;
        }
        long next = readyFrom(deliveries.expiredBelow());
        return next == Long.MAX_VALUE ? end : Math.min(end, expiry(next));
    }

    // ---- ready elements

    /** The lowest ready sequence from a given one on; {@link Long#MAX_VALUE} if there is none. */
    public long readyFrom(long sequence) {
        long early = deliveries.early().isEmpty()
                ? Long.MAX_VALUE
                : deliveries.early().ceiling(sequence);
        long late = Math.max(head, sequence);
        return early != Long.MAX_VALUE ? early : late < tail ? late : Long.MAX_VALUE;
    }

    /** The lowest ready sequences from a given one on. */
    public List<Long> readyFrom(long sequence, long max) {
        if (deliveries.early().isEmpty() || sequence >= head) {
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

    /** The end of the run of a ready sequence. */
    public long runEnd(long ready) {
        Node<Long> run = ready >= head ? null : deliveries.early().lengths().floor(ready);
        return run == null ? tail : run.key + run.value;
    }

    /** The ready sequence that has so many lower ones, or the one that comes next. */
    public long readyAt(long position) {
        long early = deliveries.early().count();
        return position < early ? deliveries.early().at(position) : head + Math.min(position - early, tail - head);
    }

    /** With elements at the end. */
    public QueueState append(long count) {
        return new QueueState(
                created, settings, head, tail + count, offered + count, polled, deliveries, deadLetters, origin);
    }

    /** With elements at the end that are not in it: the next ones come behind them. */
    public QueueState passed(int count) {
        DeliveryState more = deliveries.withEarly(deliveries.early().with(head, tail - head));
        return new QueueState(
                created, settings, tail + count, tail + count, offered + count, polled, more, deadLetters, origin);
    }

    /** With elements at the end that nobody gets before a time. */
    public QueueState appendDelayed(int count, long end) {
        QueueState after = passed(count);
        DeliveryState more = after.deliveries;
        for (int i = 0; i < count; i++) {
            more = more.with(tail + i, DeliveryRecord.delayed(end));
        }
        return after.with(more);
    }

    /** Without ready elements in a row, and without what is known of them. */
    public QueueState withoutReady(long first, long count) {
        DeliveryState rest = deliveries;
        if (!rest.records().isEmpty()) {
            Node<DeliveryRecord> next = rest.records().ceiling(first);
            while (next != null && next.key < first + count) {
                rest = rest.with(next.key, null);
                next = rest.records().ceiling(next.key);
            }
        }
        return taken(first, count, rest.withoutSizes(first, count));
    }

    /** A ready element is handed out, or moves to another place. */
    public QueueState taken(long sequence, DeliveryRecord record) {
        return taken(sequence, 1, deliveries.with(sequence, record));
    }

    private QueueState taken(long first, long count, DeliveryState rest) {
        if (first < head) {
            return with(rest.withEarly(rest.early().without(first, count)));
        }
        DeliveryState changed =
                first == head ? rest : rest.withEarly(rest.early().with(head, first - head));
        return new QueueState(created, settings, first + count, tail, offered, polled, changed, deadLetters, origin);
    }

    /** An element that was not ready is, in its own place [Q5]. */
    public QueueState ready(long sequence, DeliveryRecord record) {
        DeliveryState changed = deliveries.with(sequence, record);
        if (sequence + 1 != head) {
            return with(changed.withEarly(changed.early().with(sequence, 1)));
        }
        long begin = sequence;
        if (changed.early().end() == sequence && !changed.early().isEmpty()) { // equal queues have equal runs
            begin = changed.early().lastRun();
            changed = changed.withEarly(changed.early().without(begin, sequence - begin));
        }
        return new QueueState(created, settings, begin, tail, offered, polled, changed, deadLetters, origin);
    }

    // ---- the rest

    public QueueState with(QueueSettings changed) {
        return new QueueState(created, changed, head, tail, offered, polled, deliveries, deadLetters, origin);
    }

    public QueueState with(DeliveryState changed) {
        return new QueueState(created, settings, head, tail, offered, polled, changed, deadLetters, origin);
    }

    /** With the size of an element, if there is a bound in bytes. */
    public QueueState withSize(long sequence, int size) {
        return settings.deliveries().capacityBytes() == null
                ? this
                : with(deliveries.with(deliveries.sizes().with(sequence, size)));
    }

    public QueueState polled(long count) {
        return new QueueState(created, settings, head, tail, offered, polled + count, deliveries, deadLetters, origin);
    }

    public QueueState withDeadLetters(String name) {
        return new QueueState(created, settings, head, tail, offered, polled, deliveries, name, origin);
    }

    /** A stamp for elements that come now, if they need one [Q11]. */
    public QueueState stamped(long now) {
        return deliveries.stamps().isDue(now) ? withStamp(now) : this;
    }

    /** A stamp for restored elements, which can be older than the elements before them. */
    public QueueState backdated(long offeredAt) {
        return deliveries.stamps().covers(offeredAt) ? this : withStamp(offeredAt);
    }

    private QueueState withStamp(long now) {
        Node<DeliveryRecord> known = deliveries.records().ceiling(0);
        long lowest = Math.min(readyFrom(0), known == null ? tail : known.key);
        return with(deliveries.with(deliveries.stamps().with(tail, now, Math.min(lowest, tail), ttlNanos())));
    }

    /** With a stamp also for elements that came before there were any, and with a new look at what has expired: settings changed. */
    public QueueState restamped(long now) {
        if (settings.deliveries().elementTtl() == null) {
            return this;
        }
        QueueState stamped = deliveries.stamps().isDue(now) ? stamped(now) : this;
        return stamped.with(stamped.deliveries.expiredBelow(0));
    }

    /** Without any element. */
    public QueueState cleared() {
        return new QueueState(
                created, settings, tail, tail, offered, polled, deliveries.cleared(), deadLetters, origin);
    }

    /** Whether all elements are still in flight with the receipt that a receive got. */
    public boolean isWith(Result.Received received) {
        return received.sequences().stream().allMatch(sequence -> {
            DeliveryRecord record = deliveries.records().get(sequence);
            return record != null && record.receipt() == received.receipt();
        });
    }

    /** Whether an element is there, ready or not. */
    public boolean has(long sequence) {
        return sequence >= head && sequence < tail
                || deliveries.records().get(sequence) != null
                || deliveries.early().contains(sequence);
    }

    /**
     * Tells the sequences of all elements that are there, by rows, ready ones first.
     *
     * @param rows told the first and the last sequence of each row
     */
    public void forEachRow(RowConsumer rows) {
        for (Iterator<Node<Long>> runs = deliveries.early().from(0); runs.hasNext(); ) {
            Node<Long> run = runs.next();
            rows.row(run.key, run.key + run.value - 1);
        }
        if (head < tail) {
            rows.row(head, tail - 1);
        }
        for (Node<DeliveryRecord> node : deliveries.records()) {
            if (node.value.place() != DeliveryRecord.Status.READY) {
                rows.row(node.key, node.key);
            }
        }
    }

    /** Hears of sequences in a row. */
    @FunctionalInterface
    public interface RowConsumer {
        /**
         * There are some.
         *
         * @param first the first
         * @param last the last
         */
        void row(long first, long last);
    }
}
