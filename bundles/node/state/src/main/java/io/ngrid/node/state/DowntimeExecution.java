package io.ngrid.node.state;

import io.ngrid.node.state.lock.Locks;
import io.ngrid.node.state.queue.Deduplication;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.node.state.queue.RecordedElement;
import io.ngrid.node.state.session.Producers;
import io.ngrid.node.state.session.Producers.Producer;
import io.ngrid.spi.EpochStart;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.ReplayLevels;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;

/**
 * Exempts leases, locks, deduplication keys and producer IDs from bridged downtime, during which no caller could acknowledge or retry [T5],
 * and leases from the time of an election [Q8].
 */
final class DowntimeExecution {
    private DowntimeExecution() {}

    static void apply(Execution execution, GridState before, LogEntry entry) {
        long bridged = Math.min(EpochStart.bridgedBy(entry), entry.time() - before.time());
        if (bridged <= 0 || before.level() < ReplayLevels.DOWNTIME) {
            return;
        }
        for (QueueState queue : execution.allQueues()) {
            QueueState extended = extendLeases(
                    queue, DeliveryRecord.NO_DEADLINE, before.expiry(), before.time(), deadline -> deadline + bridged);
            if (queue.isTemporary()) {
                extended = extended.ownedUntil(queue.ownerDeadline() + bridged);
            }
            execution.store(queue, Deduplication.postponeWindows(extended, bridged));
        }
        Locks locks = before.locks();
        execution.store(new Locks(
                locks.byName().mapValues(lock -> before.isHeld(lock) ? lock.extended(lock.deadline() + bridged) : lock),
                locks.lastToken()));
        Producers producers = before.producers();
        execution.store(new Producers(
                producers.last().mapValues(last -> shifted(last, bridged)), producers.byUse(), producers.marks()));
    }

    /** Leases share their index with delays, which stay due in a grace period. Their deadlines must therefore move. */
    static void extendLeasesOverGracePeriod(Execution execution) {
        ExpiryIndex expiry = execution.expiry();
        long end = expiry.graceEnd();
        for (var deadline : expiry.deadlines()) {
            if (deadline.getKey().time() >= end) {
                break;
            }
            QueueState queue = execution.queue(deadline.getKey().name());
            if (queue != null && queue.held().inFlight() > 0) {
                execution.store(queue, extendLeases(queue, end, expiry, execution.now(), earlier -> end));
            }
        }
    }

    /** Moves the deadlines of the leases that end before a limit. A lease that has expired at the given time stays expired [Q8]. */
    private static QueueState extendLeases(
            QueueState queue, long limit, ExpiryIndex expiry, long time, LongUnaryOperator later) {
        List<RecordedElement> leases = new ArrayList<>();
        queue.forEachLease(limit, leases::add);
        QueueState extended = queue;
        for (RecordedElement lease : leases) {
            DeliveryRecord record = lease.record();
            if (!expiry.isExpired(record.deadline(), time)) {
                extended = extended.withHeld(lease.sequence(), record.extended(later.applyAsLong(record.deadline())));
            }
        }
        return extended;
    }

    private static Producer shifted(Producer last, long nanos) {
        return new Producer(last.sequence(), last.target(), last.result(), last.index(), last.time() + nanos);
    }
}
