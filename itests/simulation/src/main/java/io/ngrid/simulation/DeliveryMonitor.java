package io.ngrid.simulation;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.SavedElement;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.EpochStart;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.ReplayLevels;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tracks the deliveries of one queue: who holds each element, and until when. Uses only the results of operations and
 * their log times, so it is independent of the state machine's implementation.
 */
final class DeliveryMonitor {
    static final String QUEUE = "tasks";
    static final String DEAD_LETTERS = QUEUE + ".dlq";

    private static final long RESOLUTION_NANOS = 10_000_000;

    /** A consumer's hold on an element. A queue and its dead-letter queue number their receipts independently. */
    private record Lease(String queue, long receipt, long end) {
        boolean isOf(DeliveryRef delivery) {
            return queue.equals(delivery.queue()) && receipt == delivery.receipt();
        }
    }

    private final InvariantMonitor monitor;
    private final Map<Long, Lease> leases = new HashMap<>();
    private final Map<Long, Long> notBefore = new HashMap<>();
    private final Map<Long, Integer> attempts = new HashMap<>();
    private final Set<Long> done = new HashSet<>();
    private final Set<Long> dead = new HashSet<>();

    /** Elements that were released without a delay. */
    private final NavigableSet<Long> released = new TreeSet<>();

    private final Set<String> seenOperations = new HashSet<>();
    private int maxDeliveries;
    private boolean strict;
    private long offered;
    private long redriven;
    private long lastFirstDelivery;
    private long time;
    private Grace leaseGrace = Grace.NONE;
    private Grace ttlGrace = Grace.NONE;
    private boolean disabled;

    DeliveryMonitor(InvariantMonitor monitor) {
        this.monitor = monitor;
    }

    /** Disables the checks: after a power cut has lost committed entries, deliveries cannot be tracked. */
    void disable() {
        disabled = true;
    }

    boolean isStrict() {
        return strict;
    }

    private long leaseEnd(long leaseNanos) {
        return (time + leaseNanos + RESOLUTION_NANOS - 1) / RESOLUTION_NANOS * RESOLUTION_NANOS; // [Q7]
    }

    void beforeApply(LogEntry entry, boolean timersContinue) {
        long bridged = EpochStart.bridgedBy(entry);
        if (bridged > 0) { // [T5]
            leases.replaceAll((sequence, lease) -> leaseMayHaveExpired(lease.end)
                    ? lease
                    : new Lease(lease.queue, lease.receipt, lease.end + bridged));
        }
        if (entry.kind() == EntryKind.NO_OP && monitor.levels.committed() >= ReplayLevels.DELIVERIES) { // [Q8]
            leaseGrace = leaseGrace.restarted(time, entry.time());
            ttlGrace = timersContinue ? ttlGrace : ttlGrace.restarted(time, entry.time());
        }
        time = entry.time();
    }

    /** Checks after each entry that every element is accounted for [Q20]. */
    void afterApply(GridState state) {
        ReadOnlyQueue queue = state.queues().get(QUEUE).getOrNull();
        if (queue != null && queue.deadLetters() != null && !disabled) {
            ReadOnlyQueue deadLetters = state.queues().get(queue.deadLetters()).get();
            long present = queue.totalSize() + deadLetters.totalSize();
            require(
                    present == offered - done.size(),
                    "[Q20]",
                    () -> present + " elements are present, but " + offered + " were offered and " + done.size()
                            + " acknowledged");
        }
    }

    /** Records the result of an operation. Cached results of retries are ignored. */
    void executed(String operation, Action action, Result result) {
        String queue = ElementMonitor.anyQueueOf(action);
        boolean otherQueue = !queue.isEmpty() && !queue.equals(QUEUE) && !queue.equals(DEAD_LETTERS);
        if (disabled || otherQueue || !seenOperations.add(operation)) {
            return;
        }
        if (action instanceof CatalogAction.CreateQueue create
                && create.settings().name().equals(QUEUE)) {
            Integer limit = create.settings().deliveries().maxDeliveries();
            maxDeliveries = limit == null ? 0 : limit;
            strict = Boolean.TRUE.equals(create.settings().deliveries().strict());
        } else if (result instanceof Result.Flag flag && action instanceof DeliveryAction.Settling settling) {
            settled(settling, flag.value());
        } else if (result instanceof Result.Received received && action instanceof DeliveryAction.Receive receive) {
            received(receive, received);
        } else if (action instanceof DeliveryAction.Redrive && result instanceof Result.Count count) {
            redriven += count.value();
        } else if (result instanceof Result.Redriven page) {
            redriven += page.count();
        } else if (action instanceof RestoreAction.AddElements restore && isTrue(result)) {
            for (SavedElement element : restore.elements()) {
                notBefore.put(++offered, time + element.delayNanos());
                if (element.deadLetter() != null) {
                    dead.add(offered);
                }
            }
        } else if (action instanceof QueueAction.Offer offer && offer.queue().equals(QUEUE) && isTrue(result)) {
            offered += offer.bodies().size();
        } else if (action instanceof QueueAction.OfferDelayed offer && isTrue(result)) {
            for (int i = 0; i < offer.bodies().size(); i++) {
                notBefore.put(++offered, time + offer.delayNanos());
            }
        } else if (action instanceof CompositeAction.Idempotent idempotent) {
            // [Q18] deduplicated across sessions
            executed(idempotent.producer() + " " + idempotent.sequence(), idempotent.action(), result);
        } else if (action instanceof CompositeAction.Atomically step
                && result instanceof Result.Step outcome
                && outcome.verdict() == Result.Verdict.DONE) {
            for (int i = 0; i < step.steps().size(); i++) {
                executed(operation + " part " + i, step.steps().get(i), new Result.Flag(true));
            }
        } else if (action instanceof CompositeAction.Atomically step
                && result instanceof Result.Step outcome
                && outcome.verdict() == Result.Verdict.STALE) {
            executed(operation + " stale part", step.steps().get(outcome.position()), new Result.Flag(false));
        }
    }

    private static boolean isTrue(Result result) {
        return result instanceof Result.Flag flag && flag.value();
    }

    private void received(DeliveryAction.Receive receive, Result.Received received) {
        boolean isDeadLetter = receive.queue().equals(DEAD_LETTERS);
        if (!isDeadLetter && !received.sequences().isEmpty()) {
            long last = received.sequences().get(received.sequences().size() - 1);
            received.sequences().forEach(released::remove);
            require(
                    released.headSet(last).isEmpty(),
                    "[Q5]",
                    () -> "element " + last + " is delivered before " + released.first() + ", which was released");
            if (strict) {
                leases.forEach((held, lease) -> require(
                        !lease.queue.equals(QUEUE) || leaseMayHaveExpired(lease.end),
                        "[Q6]",
                        () -> "a strict queue delivers " + last + " while " + held + " has the valid " + lease));
            }
        }
        for (long sequence : received.sequences()) {
            Lease lease = leases.get(sequence);
            require(
                    !done.contains(sequence),
                    "[Q4]",
                    () -> "element " + sequence + " is delivered after its acknowledgement");
            require(
                    lease == null || leaseMayHaveExpired(lease.end),
                    "[Q2]",
                    () -> "element " + sequence + " is delivered at " + time + " despite " + lease);
            require(
                    time >= notBefore.getOrDefault(sequence, 0L),
                    "[Q7]",
                    () -> "element " + sequence + " is delivered at " + time + ", before " + notBefore.get(sequence));
            if (isDeadLetter) {
                dead.add(sequence);
            } else {
                countAttempt(sequence);
            }
            leases.put(sequence, new Lease(receive.queue(), received.receipt(), leaseEnd(receive.leaseNanos())));
        }
    }

    private void countAttempt(long sequence) {
        boolean first = !attempts.containsKey(sequence) && !notBefore.containsKey(sequence);
        require(
                !first || sequence > lastFirstDelivery,
                "[Q5]",
                () -> "element " + sequence + " is delivered for the first time after " + lastFirstDelivery);
        lastFirstDelivery = first ? sequence : lastFirstDelivery;
        if (dead.remove(sequence) || maxDeliveries > 0 && attempts.getOrDefault(sequence, 0) >= maxDeliveries) {
            redriven--;
            attempts.put(sequence, 0);
            require(
                    redriven >= 0,
                    "[Q10]",
                    () -> "element " + sequence + " is delivered more than " + maxDeliveries
                            + " times, or as a dead letter that was never redriven");
        }
        attempts.merge(sequence, 1, Integer::sum);
    }

    private void settled(DeliveryAction.Settling action, boolean valid) {
        DeliveryRef id = action.delivery();
        Lease lease = leases.get(id.sequence());
        boolean holdsLease = lease != null && lease.isOf(id);
        long end = lease == null ? 0 : lease.end;
        if (!valid) {
            require(
                    !holdsLease || leaseMayHaveExpired(end),
                    "[Q8]",
                    () -> action + " is rejected at " + time + ", despite its valid " + lease);
            return;
        }
        require(
                holdsLease && !leaseMayHaveExpired(end),
                "[Q4]",
                () -> action + " is accepted at " + time + ", but the current lease is " + lease);
        if (action instanceof DeliveryAction.Extend extend) {
            leases.put(
                    id.sequence(), new Lease(id.queue(), id.receipt(), Math.max(end, leaseEnd(extend.leaseNanos()))));
            return;
        }
        leases.remove(id.sequence());
        if (action instanceof DeliveryAction.Ack) {
            require(done.add(id.sequence()), "[Q4]", () -> "element " + id.sequence() + " is acknowledged twice");
        } else if (action instanceof DeliveryAction.Nack nack) {
            boolean isDead =
                    nack.counted() && maxDeliveries > 0 && attempts.getOrDefault(id.sequence(), 0) >= maxDeliveries;
            notBefore.put(id.sequence(), isDead ? time : time + nack.delayNanos()); // dead letters are not delayed
            if (!isDead && nack.delayNanos() == 0 && id.queue().equals(QUEUE)) {
                released.add(id.sequence());
            }
            if (!nack.counted()) {
                attempts.merge(id.sequence(), -1, Integer::sum);
            }
        } else if (id.queue().equals(QUEUE)) {
            dead.add(id.sequence());
        }
    }

    private boolean leaseMayHaveExpired(long end) {
        return time >= leaseGrace.earliestEffect(end);
    }

    /** Whether a TTL may have expired by now. */
    boolean mayHaveExpired(long end) {
        return time >= ttlGrace.earliestEffect(end);
    }

    /** Whether a TTL must have expired by now. */
    boolean mustHaveExpired(long end) {
        return time >= Math.max(end, ttlGrace.end());
    }

    private void require(boolean condition, String rule, java.util.function.Supplier<String> message) {
        monitor.require(condition || disabled, rule, message);
    }
}
