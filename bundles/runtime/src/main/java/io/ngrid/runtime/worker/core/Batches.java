package io.ngrid.runtime.worker.core;

import io.ngrid.runtime.Growth;
import io.ngrid.runtime.Standing;
import io.ngrid.runtime.worker.core.Agent.Role;
import io.ngrid.runtime.worker.core.Element.Stage;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Forms the input of each call from the received elements, and decides how long an incomplete batch waits [W7] [W8]. */
final class Batches {
    /** A batch stops waiting at this encoded size, so that large elements cannot fill the heap. */
    static final long MAX_BYTES = AutoPrefetch.MAX_BYTES;

    /** The other holders of a queue's elements can be waiting batches too, so a batch waits for them only this long. */
    static final long MAX_STALL_NANOS = Duration.ofSeconds(1).toNanos();

    // A batch waits in growing slices, because the replica can show only later that no element will follow.
    private static final long FIRST_SLICE_NANOS = Duration.ofMillis(10).toNanos();
    private static final long MAX_SLICE_NANOS = Duration.ofSeconds(1).toNanos();

    /** Other workers can handle suspects, which then stay in the set. */
    private static final int SPARE_SUSPECTS = 10_000;

    private final int max;
    private final long waitNanos;
    private final Leases leases;
    private final Prefetch prefetch;

    /** The elements of failed batches that this worker has not handled alone yet. */
    private final RecentElements suspects;

    /**
     * Whether a whole batch of elements has waited for the keys of an open one, and some still wait. No batch waits meanwhile,
     * because each takes only one element per key, so that the backlog could grow without limit.
     */
    private boolean hasKeyBacklog;

    Batches(int max, long waitNanos, int concurrency, Leases leases, Prefetch prefetch) {
        this.max = max;
        this.waitNanos = waitNanos;
        this.leases = leases;
        this.prefetch = prefetch;
        this.suspects = new RecentElements(concurrency * max + SPARE_SUSPECTS);
    }

    /** The failure of a batch does not show which element has caused it, so it counts for none. */
    void failed(List<Element> unsettled, long now) {
        for (Element element : unsettled) {
            suspects.add(element.id);
            leases.move(element, Stage.DROPPED);
        }
        prefetch.startIsolating(now);
    }

    void started(List<Element> elements) {
        if (elements.size() == 1) {
            suspects.remove(elements.getFirst().id);
        }
    }

    /** Adds the elements of a receive to batches, and drops those for which there is no room. */
    void place(Agent agent, Receives.Request request, boolean isStrict, long now) {
        List<Element> elements = request.elements;
        if (max > 1 && !elements.isEmpty()) {
            updateIsolation(elements, now);
        }
        if (agent.open != null && !agent.open.prune()) { // its elements can end while a receive waits
            agent.open = null;
        }
        Batch earlier = agent.open;
        if (earlier != null) {
            earlier.isInspected = false;
            earlier.mayLackReadyElements = false;
            earlier.sliceNanos = Math.min(2 * earlier.sliceNanos, MAX_SLICE_NANOS);
        }
        int room = earlier != null || agent.role == Role.HANDLER ? 1 : prefetch.room(now);
        if (isStrict) {
            room = Math.min(room, 1);
        }
        for (Element element : elements) {
            if (element.stage != Stage.WAITING) {
                continue;
            }
            boolean alone = isStrict || request.traits.isDeliveredAlone() || suspects.contains(element.id);
            if (agent.open != null && (alone || (element.isWrapped && hasKey(earlier, element)))) {
                complete(agent, agent.open);
                room--;
            }
            if (room <= 0) {
                leases.drop(element);
                continue;
            }
            if (earlier != null && !request.traits.hasConcurrentKeys() && hasKey(earlier, element)) {
                dropPredecessor(earlier, element);
            }
            Batch batch = add(agent, element, request, now);
            if (alone || batch.elements.size() == max) {
                complete(agent, batch);
                room--;
            }
        }
    }

    private void updateIsolation(List<Element> received, long now) {
        if (received.stream().noneMatch(element -> suspects.contains(element.id))) {
            prefetch.stopIsolating();
        } else if (!prefetch.isIsolating()) {
            prefetch.startIsolating(now);
        }
    }

    private static boolean hasKey(@Nullable Batch batch, Element element) {
        return batch != null
                && element.key != null
                && batch.elements.stream().anyMatch(other -> element.key.equals(other.key));
    }

    /**
     * Unless its keys are concurrent, a queue delivers the next element of a key only if the previous delivery has ended, as when an
     * operator has deleted its element. A wrapped delivery does not show which applies, and so ends the batch instead.
     */
    private void dropPredecessor(Batch batch, Element element) {
        for (Element other : batch.elements) {
            if (Objects.equals(element.key, other.key)) {
                leases.drop(other);
            }
        }
        batch.prune();
    }

    private static Batch add(Agent agent, Element element, Receives.Request request, long now) {
        Batch batch = agent.open == null ? new Batch(now) : agent.open;
        agent.open = batch;
        batch.elements.add(element);
        batch.bytes += element.bytes;
        batch.lastArrivalNanos = now;
        batch.sliceNanos = FIRST_SLICE_NANOS;
        batch.mayLackReadyElements = request.isLimited;
        return batch;
    }

    private void complete(Agent agent, Batch batch) {
        if (agent.role == Role.HANDLER) {
            agent.assigned = batch;
        } else {
            prefetch.add(batch);
        }
        agent.open = null;
    }

    /** Returns the next step for the agent's open batch. Returns null if it has none, or if that is complete now. */
    @Nullable
    Effect grow(Agent agent, long now) {
        Batch batch = agent.open;
        if (batch == null || !batch.prune()) {
            agent.open = null;
            return null;
        }
        long remaining = batch.isWaitOver ? 0 : Math.max(0, waitNanos - (now - batch.sinceNanos));
        long backoff = agent.receiveBackoff.remainingNanos(now);
        if (batch.bytes >= MAX_BYTES || (remaining == 0 && (!batch.mayLackReadyElements || backoff > 0))) {
            complete(agent, batch);
            return null;
        } else if (backoff > 0) {
            return new Effect.Wait(Math.min(backoff, remaining));
        }
        return remaining > 0 && !batch.isInspected
                ? new Effect.Inspect(batch.elements, hasKeyBacklog ? 1 : max)
                : new Effect.Receive(max - batch.elements.size(), Math.min(remaining, batch.sliceNanos));
    }

    void inspected(Batch batch, Standing first, Growth growth, long now) {
        switch (first) {
            case HELD -> {
                batch.isInspected = true;
                hasKeyBacklog = growth == Growth.UNKNOWN ? hasKeyBacklog : growth == Growth.KEY_BACKLOG;
                batch.isWaitOver = switch (growth) {
                    case UNKNOWN, POSSIBLE -> false;
                    case AFTER_OTHER_DELIVERIES -> now - batch.lastArrivalNanos >= MAX_STALL_NANOS;
                    case AFTER_THIS_BATCH, KEY_BACKLOG -> true;
                };
            }
            case REMOVED -> leases.forget(batch.elements.getFirst());
            case EXPIRED -> leases.drop(batch.elements.getFirst());
            case PAUSED, LEASE_ENDED -> { // the check before the call releases it
                batch.isWaitOver = true;
                batch.mayLackReadyElements = false;
            }
        }
    }
}
