package io.ngrid.node.state;

import io.ngrid.node.collect.PackedMap;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.Footprint;
import io.ngrid.node.command.Footprint.Kind;
import io.ngrid.node.command.Footprint.Use;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.state.queue.Deduplication;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.Held;
import io.ngrid.node.state.queue.Jobs;
import io.ngrid.node.state.queue.KeyDeliveries;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The heap that the element state of all queues may take on each node, and each queue's share of it [Q33].
 *
 * <p>A share is a multiple of the memory that is still free. One queue can therefore use most of the budget, no queue can use all of it, and
 * a check examines only the queues that the action names.
 *
 * @param node the node with the lowest limit, which is the budget
 */
public record QueueBudget(long bytes, String node) {
    public static final QueueBudget UNLIMITED = new QueueBudget(Long.MAX_VALUE / 64, "");

    /** A single queue reaches its share for offers at 90 % of the budget. */
    private static final int OFFER_FACTOR = 9;

    /** A single queue reaches its share for receives at 95 % of the budget. */
    private static final int RECEIVE_FACTOR = 19;

    /** The size of an element before it is packed, in addition to {@link #itemBytes}. */
    private static final int UNPACKED_SIZE_BYTES = 70;

    /** An upper bound on the memory that an action adds to the state, apart from the few entries that it may unpack [Q32]. */
    public static long growth(Footprint footprint) {
        long bytes = 0;
        for (var rest = footprint.uses(); !rest.isEmpty(); rest = rest.tail()) { // on the hot path, so no iterator
            bytes += growth(rest.head());
        }
        return bytes;
    }

    static long growth(Use use) {
        long unpacked = use.kind() == Kind.ELEMENT ? Math.min(use.count(), PackedMap.MAX_RECENT) : 0;
        boolean paged = use.kind() == Kind.LEASE || use.kind() == Kind.REDRIVE;
        return unpacked * UNPACKED_SIZE_BYTES
                + itemBytes(use.kind()) * (paged ? Math.min(use.count(), DeliveryExecution.MAX_RECEIVE) : use.count());
    }

    /** The estimates of {@link ReadOnlyQueue#memoryBytes} for items that are not packed, with the ranges that they split. */
    private static long itemBytes(Kind kind) {
        return switch (kind) {
            case ELEMENT -> 12; // its packed size, if the queue has a capacity in bytes
            case DEDUP_KEY -> 48;
            case LEASE -> 160;
            case DELAY, HISTORY -> 200;
            case ORDERING_KEY, OPTIONS, JOB -> 320;
            case REDRIVE -> 520;
            case DEAD_LETTER, POLLED_DEAD_LETTER -> 680; // with its reason, as below level 10
        };
    }

    /** The memory of a queue and its dead letters. */
    public static long usedBy(GridState state, ReadOnlyQueue queue) {
        return queue.memoryBytes() + deadLettersMemory(state, queue);
    }

    /** The growth that may be proposed before earlier proposals have been applied. It shrinks as the first rejection approaches. */
    public long window(GridState state) {
        return Math.max(bytes / 100, (firstRejection() - state.queuesMemory().bytes()) / 2);
    }

    /** How many items of any kind one action of a restore may add, so that the upper bound on its growth rejects nothing that fits. */
    public int itemsPerAction() {
        long largest = itemBytes(Kind.DEAD_LETTER)
                + itemBytes(Kind.ORDERING_KEY)
                + itemBytes(Kind.OPTIONS)
                + itemBytes(Kind.JOB);
        return Math.clamp(bytes / 100 / largest, 1, RestoreAction.MAX_ITEMS);
    }

    /** Whether every action with the given growth is admitted. */
    boolean isAmple(GridState state, long growth) {
        return state.queuesMemory().bytes() + growth <= firstRejection();
    }

    private long firstRejection() {
        return bytes / (OFFER_FACTOR + 1) * OFFER_FACTOR;
    }

    /**
     * Returns the reason for rejecting an action, or null if every queue that it adds to is within its share.
     *
     * @param toEmpty receives the temporary subscriptions that exceed their share, unless the action is rejected [Q37]
     */
    @Nullable
    String rejection(GridState state, Footprint footprint, Action action, Consumer<ReadOnlyQueue> toEmpty) {
        Map<String, Demand> demands = demands(state, footprint);
        long free = bytes - state.queuesMemory().bytes();
        String reason = rejection(state, demands, action, free, toEmpty);
        if (reason == null) {
            return null;
        }
        List<ReadOnlyQueue> discardable = largerTemporarySubscriptions(state);
        long freed = discardable.stream().mapToLong(ReadOnlyQueue::memoryBytes).sum();
        // A queue that has taken most of the budget must not empty them for the sake of a few more elements.
        if (freed < bytes / 32 || rejection(state, demands, action, free + freed, toEmpty) != null) {
            return reason;
        }
        discardable.forEach(toEmpty);
        return null;
    }

    /** Returns the reason for rejecting a change of settings, or null if the queues stay within the budget. */
    @Nullable
    String rejection(GridState state, SettingsGrowth atMost, Action action) {
        SettingsGrowth change = fits(state, atMost) ? null : atMost.exactly(state, action);
        return change == null || fits(state, change)
                ? null
                : message(
                        state,
                        change.queue(),
                        "order = fair, which takes " + change.bytes() + " more bytes for its ordering keys",
                        "Consume some of its elements first");
    }

    private boolean fits(GridState state, SettingsGrowth change) {
        return state.queuesMemory().bytes() + change.bytes() <= bytes
                || usedBy(state, change.queue()) + change.bytes() <= minimumShare(state);
    }

    /** Those that take at least their average. Each may be within its share while they take the whole budget together. */
    private static List<ReadOnlyQueue> largerTemporarySubscriptions(GridState state) {
        List<ReadOnlyQueue> all = new ArrayList<>();
        for (String topic : state.subscriptions().byTopic().keySet()) {
            all.addAll(state.subscriptionsOf(topic));
        }
        all.removeIf(queue -> !queue.isTemporary());
        long average = all.stream().mapToLong(ReadOnlyQueue::memoryBytes).sum() / Math.max(1, all.size());
        all.removeIf(queue -> queue.memoryBytes() < average);
        return all;
    }

    private @Nullable String rejection(
            GridState state, Map<String, Demand> demands, Action action, long free, Consumer<ReadOnlyQueue> toEmpty) {
        long offeredBytes = action.bytes();
        long growth = demands.values().stream().mapToLong(Demand::shared).sum();
        List<ReadOnlyQueue> exceeding = new ArrayList<>();
        long temporary = 0;
        for (Demand demand : demands.values()) {
            String reason = rejection(state, action, demand, free, growth, offeredBytes);
            if (demand.isTemporaryOffer()) {
                temporary += demand.bytes;
                if (reason != null) {
                    exceeding.add(demand.queue);
                }
            } else if (reason != null) {
                return reason;
            }
        }
        // Emptying them makes no room for the action itself.
        if (temporary > Math.max(free, bytes / 8)) {
            return "the copies of this call in temporary subscriptions may take " + temporary
                    + " bytes of memory, and the budget is " + bytes
                    + ". Publish fewer elements at a time, or raise the heap or queues.memory.max, first on " + node;
        }
        exceeding.forEach(toEmpty);
        return null;
    }

    private @Nullable String rejection(
            GridState state, Action action, Demand demand, long free, long growth, long offeredBytes) {
        ReadOnlyQueue queue = demand.queue;
        long letters = deadLettersMemory(state, queue);
        long used = queue.memoryBytes() + letters;
        long minimum = minimumShare(state);
        boolean reserveUsed = free <= -bytes / 8;
        // Without delayed and blocked elements and deduplication keys, because a queue that consists of them must still
        // drain.
        Held held = queue.held();
        long received = letters + itemBytes(Kind.LEASE) * (held.inFlight() + (long) held.returned());
        if (demand.kinds.contains(Kind.LEASE)) {
            return used > Math.max(minimum, RECEIVE_FACTOR * free)
                            && received > minimum
                            && !takesOnlyRecords(queue, action, demand.leases)
                    ? message(
                            state,
                            queue,
                            "receives of new elements",
                            2 * letters > received
                                    ? "Purge or redrive its dead letters; workers can receive the redriven ones"
                                    : "Acknowledge its elements in flight, or wait until its retries are due")
                    : null;
        }
        if (demand.kinds.contains(Kind.POLLED_DEAD_LETTER)) {
            return reserveUsed && received > minimum
                    ? message(state, queue, "dead letters", "Purge or redrive its dead letters")
                    : null;
        }
        if (demand.kinds.contains(Kind.REDRIVE)) {
            return reserveUsed && queue.memoryBytes() > minimum && nextHaveRecords(queue, DeliveryExecution.MAX_RECEIVE)
                    ? message(state, queue, "redrives", "Consume its ready elements first, or purge its dead letters")
                    : null;
        }
        boolean replaces = replaces(queue, demand, offeredBytes) || onlyHasWaitingJobs(queue, demand, action);
        boolean tracksSizes = queue.settings().deliveries().capacityBytes() != null;
        long added = demand.bytes - (tracksSizes ? 0 : demand.sizeBytes);
        return !replaces && used + added > Math.max(minimum, OFFER_FACTOR * (free - growth + demand.shared() - added))
                ? message(
                        state,
                        queue,
                        added > minimum
                                ? "this offer of " + demand.elements + " elements, which may take " + added + " bytes"
                                : "offers",
                        added > used ? "Offer fewer elements at a time" : remedy(queue, letters))
                : null;
    }

    /**
     * Whether the elements that an action acknowledges or drops take as much memory as those that it offers. Of ready elements, only those
     * with an ordering key, a priority or a time to live take any.
     */
    private static boolean replaces(ReadOnlyQueue queue, Demand demand, long offeredBytes) {
        if (demand.kinds.contains(Kind.DEDUP_KEY) || demand.kinds.contains(Kind.DEAD_LETTER)) {
            return false;
        }
        boolean drops = queue.dropsFor(offeredBytes);
        if (demand.kinds.equals(EnumSet.of(Kind.ELEMENT))) {
            return drops || demand.acks.size() >= demand.elements;
        }
        return (drops && takesAsMuch(queue.record(queue.readyFrom(0)), demand.kinds))
                || demand.acks.stream()
                                .filter(sequence -> takesAsMuch(queue.record(sequence), demand.kinds))
                                .count()
                        >= demand.elements;
    }

    /** Whether each element that an action offers to a queue replaces or keeps another [Q62]. */
    private static boolean onlyHasWaitingJobs(ReadOnlyQueue queue, Demand demand, Action action) {
        if (!demand.kinds.contains(Kind.JOB) || demand.kinds.contains(Kind.DEDUP_KEY)) {
            return false;
        }
        long waiting = FanOut.parts(action).stream()
                .filter(part -> part instanceof QueueAction.OfferWith offer
                        && offer.queue().equals(queue.settings().name())
                        && Jobs.waiting(queue, Envelope.of(offer.element()).jobDigest()) != 0)
                .count();
        return waiting >= demand.elements;
    }

    private static boolean takesAsMuch(@Nullable DeliveryRecord old, Set<Kind> offered) {
        if (old == null
                || (offered.contains(Kind.OPTIONS) && old.options().isNone())
                || (offered.contains(Kind.JOB) && old.options().job() == null)) {
            return false;
        }
        return old.orderingKey() != 0
                || (old.options().job() != null && !offered.contains(Kind.ORDERING_KEY))
                || offered.equals(EnumSet.of(Kind.ELEMENT, Kind.OPTIONS));
    }

    private static boolean takesOnlyRecords(ReadOnlyQueue queue, Action receive, long count) {
        if (receive instanceof DeliveryAction.ReceiveChosen chosen) {
            return chosen.sequences().stream()
                    .allMatch(sequence -> queue.record(sequence) != null || !queue.isReady(sequence));
        }
        // Every element with an ordering key has a record.
        return receive instanceof DeliveryAction.ReceiveFollowing || nextHaveRecords(queue, count);
    }

    /** Whether a receive would take only elements that already have a record, such as redriven ones, and so add none. */
    private static boolean nextHaveRecords(ReadOnlyQueue queue, long count) {
        List<Long> next = queue.inDeliveryOrder(0, (int) Math.min(count, DeliveryExecution.MAX_RECEIVE));
        return !next.isEmpty() && next.stream().allMatch(sequence -> queue.record(sequence) != null);
    }

    /** Addresses the largest part of a queue's memory. */
    private static String remedy(ReadOnlyQueue queue, long letters) {
        long keys = Deduplication.memoryBytes(queue);
        long elements = queue.memoryBytes() - keys;
        if (letters > Math.max(keys, elements)) {
            return "Purge or redrive its dead letters";
        }
        if (2 * KeyDeliveries.grantBytes(queue) > queue.memoryBytes()) {
            return "It remembers the last grant of each ordering key: shorten the period of key.rate, or remove that limit";
        }
        return keys > elements
                ? "Shorten its dedup.window, or wait until keys expire"
                : "Consume or purge its elements";
    }

    /** The share of a queue however full the memory is. With their dead-letter queues, all queues together get an eighth of the budget. */
    public long minimumShare(GridState state) {
        return Math.max(
                QueueMemory.SMALL_BYTES,
                bytes / (4L * Math.max(16, state.queues().size())));
    }

    private String message(GridState state, ReadOnlyQueue queue, String rejected, String remedy) {
        return FanOut.subject(queue) + " has no memory left for " + rejected
                + (queue.isTopic() || queue.isTemporary() ? ": it takes " : ": with its dead letters it takes ")
                + usedBy(state, queue) + " bytes on every node, all queues take "
                + state.queuesMemory().bytes() + ", and the budget is " + bytes + ". " + remedy
                + ". To raise the budget, raise the heap or queues.memory.max, first on " + node;
    }

    private static long deadLettersMemory(GridState state, ReadOnlyQueue queue) {
        String name = queue.deadLetters();
        ReadOnlyQueue letters = name == null ? null : state.queue(name);
        return letters == null ? 0 : letters.memoryBytes();
    }

    /** What an action does to one queue. */
    private static final class Demand {
        final Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        long bytes;
        long sizeBytes;
        long elements;
        final List<Long> acks = new ArrayList<>();
        long leases;
        final ReadOnlyQueue queue;

        Demand(ReadOnlyQueue queue) {
            this.queue = queue;
        }

        boolean isTemporaryOffer() {
            return elements > 0 && FanOut.isTemporarySubscription(queue);
        }

        /** What counts against the shares of the action's other queues. */
        long shared() {
            return isTemporaryOffer() ? 0 : bytes;
        }
    }

    private static Map<String, Demand> demands(GridState state, Footprint footprint) {
        Map<String, Demand> demands = new LinkedHashMap<>();
        for (Use use : footprint.uses()) {
            ReadOnlyQueue queue = state.queue(use.queue());
            if (queue == null || queue.origin() != null) {
                continue; // the state machine reports these
            }
            Demand demand = demands.computeIfAbsent(use.queue(), name -> new Demand(queue));
            demand.kinds.add(use.kind());
            demand.bytes += growth(use);
            demand.leases += use.kind() == Kind.LEASE ? use.count() : 0;
            demand.sizeBytes += use.kind() == Kind.ELEMENT ? growth(use) : 0;
            demand.elements += use.kind() == Kind.ELEMENT ? use.count() : 0;
        }
        for (DeliveryRef ack : footprint.acks()) {
            Demand demand = demands.get(ack.queue());
            if (demand != null) {
                demand.acks.add(ack.sequence());
            }
        }
        return demands;
    }
}
