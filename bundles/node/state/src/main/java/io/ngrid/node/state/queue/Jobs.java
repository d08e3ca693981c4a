package io.ngrid.node.state.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Finds the elements of a queue by the digest of their job ID, and supersedes their leases [Q62]. */
public final class Jobs {
    private Jobs() {}

    /** The sequence of the current element of a job; 0 if it has none, and for null. */
    public static long current(ReadOnlyQueue queue, @Nullable UUID job) {
        return job == null ? 0 : index(queue).sequenceOf(job);
    }

    /** The same, unless that element is in flight. */
    public static long waiting(ReadOnlyQueue queue, @Nullable UUID job) {
        long sequence = current(queue, job);
        return sequence == 0 || record(queue, sequence).status() == DeliveryRecord.Status.IN_FLIGHT ? 0 : sequence;
    }

    /** Whether an element from elsewhere must not enter a queue, because its job has a current element there. */
    public static boolean isTaken(ReadOnlyQueue queue, @Nullable DeliveryRecord element) {
        return element != null && current(queue, element.options().job()) != 0;
    }

    /** Whether a job has a superseded lease. */
    public static boolean hasSupersededLease(ReadOnlyQueue queue, UUID job) {
        return index(queue).superseded().containsKey(job);
    }

    /** The superseded leases of a queue. Visits all leases if there are any. */
    public static List<Long> supersededLeases(ReadOnlyQueue queue) {
        List<Long> found = new ArrayList<>();
        if (!index(queue).superseded().isEmpty()) {
            queue.leasesFrom(0).forEachRemaining(lease -> {
                if (lease.record().isSuperseded()) {
                    found.add(lease.sequence());
                }
            });
        }
        return found;
    }

    /** Frees the ID of a job, whose current element is in flight if it has one. */
    public static QueueState superseded(QueueState queue, @Nullable UUID job) {
        long sequence = current(queue, job);
        if (sequence == 0) {
            return queue;
        }
        DeliveryRecord lease = record(queue, sequence);
        return queue.withHeld(sequence, lease.with(lease.options().with(ElementOptions.SUPERSEDED, true)));
    }

    private static DeliveryRecord record(ReadOnlyQueue queue, long sequence) {
        return Objects.requireNonNull(queue.record(sequence));
    }

    private static JobIndex index(ReadOnlyQueue queue) {
        return DeliveryState.of(queue).records().jobs();
    }
}
