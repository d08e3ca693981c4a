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
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.EpochStart;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Follows the deliveries of one queue by what its callers are answered, and by the log times of those answers: who has an element, and
 * until when. Knows nothing of how the state does it.
 */
final class DeliveryWatch {
    static final String QUEUE = "tasks";
    static final String LETTERS = QUEUE + ".dlq";

    private static final long GRAIN = 10_000_000;
    private static final long QUIET = 5_000_000_000L;

    /**
     * A consumer holds an element. A queue and its dead letters count their
     * receipts each for itself.
     */
    private record Lease(String queue, long receipt, long end) {
        boolean isOf(DeliveryRef delivery) {
            return queue.equals(delivery.queue()) && receipt == delivery.receipt();
        }
    }

    private final Watch watch;
    private final Map<Long, Lease> leases = new HashMap<>();
    private final Map<Long, Long> notBefore = new HashMap<>();
    private final Map<Long, Integer> handedOut = new HashMap<>();
    private final Set<Long> done = new HashSet<>();
    private final Set<Long> dead = new HashSet<>();

    /** Given back, and ready at once. */
    private final NavigableSet<Long> returned = new TreeSet<>();

    private final Set<String> answered = new HashSet<>();
    private int most;
    private long offered;
    private long redriven;
    private long lastUntouched;
    private long time;
    private long quietSince;
    private long quietUntil;
    private boolean blind;

    DeliveryWatch(Watch watch) {
        this.watch = watch;
    }

    /** What power cuts have taken cannot be followed. */
    void lost() {
        blind = true;
    }

    private long leaseEnd(long leaseNanos) {
        return (time + leaseNanos + GRAIN - 1) / GRAIN * GRAIN; // [Q7]
    }

    void begins(LogEntry entry) {
        long bridged = EpochStart.bridgedBy(entry);
        if (bridged > 0) { // [T5]
            leases.replaceAll((sequence, lease) ->
                    isOver(lease.end) ? lease : new Lease(lease.queue, lease.receipt, lease.end + bridged));
        }
        if (entry.kind() == EntryKind.NO_OP && watch.levels.committed() >= FeatureLevel.DELIVERIES) { // [Q8]
            quietSince = time < quietUntil ? quietSince : time;
            quietUntil = entry.time() + QUIET;
        }
        time = entry.time();
    }

    /** An entry is applied: every element is somewhere [Q20]. */
    void ended(GridState state) {
        QueueState queue = state.queues().get(QUEUE).getOrNull();
        if (queue != null && queue.deadLetters() != null && !blind) {
            QueueState letters = state.queues().get(queue.deadLetters()).get();
            long there = queue.present() + letters.present();
            require(
                    there == offered - done.size(),
                    "[Q20]",
                    () -> there + " elements are there, of " + offered + " offered ones " + done.size() + " are gone");
        }
    }

    /** An operation was executed, or its stored result was answered again. */
    void executed(String operation, Action action, Result result) {
        if (blind || !answered.add(operation)) {
            return;
        }
        if (action instanceof CatalogAction.CreateQueue create
                && create.settings().name().equals(QUEUE)) {
            Integer limit = create.settings().deliveries().maxDeliveries();
            most = limit == null ? 0 : limit;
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
        } else if (action instanceof CompositeAction.Idempotent once) {
            executed(once.producer() + " " + once.sequence(), once.action(), result); // [Q18] whoever brings it
        } else if (action instanceof CompositeAction.Atomically step
                && result instanceof Result.Step came
                && came.verdict() == Result.Verdict.DONE) {
            for (int i = 0; i < step.steps().size(); i++) {
                executed(operation + " part " + i, step.steps().get(i), new Result.Flag(true));
            }
        }
    }

    private static boolean isTrue(Result result) {
        return result instanceof Result.Flag flag && flag.value();
    }

    private void received(DeliveryAction.Receive receive, Result.Received received) {
        boolean isLetter = receive.queue().equals(LETTERS);
        if (!isLetter && !received.sequences().isEmpty()) {
            long last = received.sequences().get(received.sequences().size() - 1);
            received.sequences().forEach(returned::remove);
            require(
                    returned.headSet(last).isEmpty(),
                    "[Q5]",
                    () -> "element " + last + " is handed out before " + returned.first() + ", which was given back");
        }
        for (long sequence : received.sequences()) {
            Lease lease = leases.get(sequence);
            require(!done.contains(sequence), "[Q4]", () -> "element " + sequence + " comes back after its end");
            require(
                    lease == null || isOver(lease.end),
                    "[Q2]",
                    () -> "element " + sequence + " is handed out at " + time + " within a lease until " + lease);
            require(
                    time >= notBefore.getOrDefault(sequence, 0L),
                    "[Q7]",
                    () -> "element " + sequence + " is handed out at " + time + ", before " + notBefore.get(sequence));
            if (isLetter) {
                dead.add(sequence);
            } else {
                countAttempt(sequence);
            }
            leases.put(sequence, new Lease(receive.queue(), received.receipt(), leaseEnd(receive.leaseNanos())));
        }
    }

    private void countAttempt(long sequence) {
        boolean first = !handedOut.containsKey(sequence) && !notBefore.containsKey(sequence);
        require(
                !first || sequence > lastUntouched,
                "[Q5]",
                () -> "element " + sequence + " is handed out for the first time after " + lastUntouched);
        lastUntouched = first ? sequence : lastUntouched;
        if (dead.remove(sequence) || most > 0 && handedOut.getOrDefault(sequence, 0) >= most) {
            redriven--;
            handedOut.put(sequence, 0);
            require(
                    redriven >= 0,
                    "[Q10]",
                    () -> "element " + sequence + " is handed out more than " + most
                            + " times, or as a dead letter that nobody has put back");
        }
        handedOut.merge(sequence, 1, Integer::sum);
    }

    private void settled(DeliveryAction.Settling action, boolean valid) {
        DeliveryRef id = action.delivery();
        Lease lease = leases.get(id.sequence());
        boolean has = lease != null && lease.isOf(id);
        long end = lease == null ? 0 : lease.end;
        if (!valid) {
            require(
                    !has || isOver(end),
                    "[Q8]",
                    () -> action + " is refused at " + time + ", within its lease until " + lease);
            return;
        }
        require(has && !isOver(end), "[Q4]", () -> action + " counts at " + time + ", the element has " + lease);
        if (action instanceof DeliveryAction.Extend extend) {
            leases.put(
                    id.sequence(), new Lease(id.queue(), id.receipt(), Math.max(end, leaseEnd(extend.leaseNanos()))));
            return;
        }
        leases.remove(id.sequence());
        if (action instanceof DeliveryAction.Ack) {
            require(done.add(id.sequence()), "[Q4]", () -> "element " + id.sequence() + " is acknowledged twice");
        } else if (action instanceof DeliveryAction.Nack nack) {
            boolean isDead = nack.counted() && most > 0 && handedOut.getOrDefault(id.sequence(), 0) >= most;
            notBefore.put(id.sequence(), isDead ? time : time + nack.delayNanos()); // a dead letter waits for nobody
            if (!isDead && nack.delayNanos() == 0 && id.queue().equals(QUEUE)) {
                returned.add(id.sequence());
            }
            if (!nack.counted()) {
                handedOut.merge(id.sequence(), -1, Integer::sum);
            }
        } else if (id.queue().equals(QUEUE)) {
            dead.add(id.sequence());
        }
    }

    /** Whether what ends at a time may have ended by now. */
    boolean isOver(long end) {
        return time >= (end > quietSince ? Math.max(end, quietUntil) : end);
    }

    /** Whether it must have. */
    boolean isLongOver(long end) {
        return time >= Math.max(end, quietUntil);
    }

    private void require(boolean condition, String rule, java.util.function.Supplier<String> message) {
        watch.require(condition || blind, rule, message);
    }
}
