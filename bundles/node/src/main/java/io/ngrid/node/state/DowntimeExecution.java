package io.ngrid.node.state;

import io.ngrid.node.collect.SequenceTree;
import io.ngrid.node.collect.SequenceTree.Node;
import io.ngrid.node.state.lock.Locks;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.DeliveryState;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.node.state.session.Producers;
import io.ngrid.node.state.session.Producers.Producer;
import io.ngrid.spi.EpochStart;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;

/** Exempts leases, locks, deduplication keys and producer IDs from bridged downtime, during which no caller could acknowledge or retry [T5]. */
final class DowntimeExecution {
    private DowntimeExecution() {}

    static void apply(Execution execution, GridState before, LogEntry entry) {
        long bridged = Math.min(EpochStart.bridgedBy(entry), entry.time() - before.time());
        if (bridged <= 0 || before.level() < FeatureLevel.DOWNTIME) {
            return;
        }
        for (QueueState queue : before.queues().values()) {
            DeliveryState deliveries = extendLeases(queue.deliveries(), before, bridged);
            if (deliveries.dedup().size() > 0) {
                deliveries = deliveries.with(deliveries.dedup().shifted(bridged));
            }
            execution.store(queue, queue.with(deliveries));
        }
        Locks locks = before.locks();
        execution.store(new Locks(
                locks.byName().mapValues(lock -> before.isHeld(lock) ? lock.extended(lock.deadline() + bridged) : lock),
                locks.lastToken()));
        Producers producers = before.producers();
        execution.store(new Producers(producers.last().mapValues(last -> shifted(last, bridged)), producers.byUse()));
    }

    private static DeliveryState extendLeases(DeliveryState deliveries, GridState before, long nanos) {
        DeliveryState extended = deliveries;
        SequenceTree<DeliveryRecord> records = deliveries.records();
        int left = deliveries.held().inFlight();
        for (Node<DeliveryRecord> node = records.ceiling(0);
                node != null && left > 0;
                node = records.ceiling(node.key + 1)) {
            DeliveryRecord record = node.value;
            if (record.status() == DeliveryRecord.Status.IN_FLIGHT) {
                left--;
                if (!before.expiry()
                        .isExpired(record.deadline(), before.time())) { // an expired lease stays expired [Q8]
                    extended = extended.with(node.key, record.extended(record.deadline() + nanos));
                }
            }
        }
        return extended;
    }

    private static Producer shifted(Producer last, long nanos) {
        return new Producer(last.sequence(), last.target(), last.result(), last.index(), last.time() + nanos);
    }
}
