package io.ngrid.node.loop.status;

import io.ngrid.api.Names;
import io.ngrid.node.loop.apply.DiskRoom;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.QueueBudget;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.view.QueueResources.Resource;
import io.ngrid.spi.view.QueueResources.Usage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/** Finds the queues that use most of the memory [Q33] and the disk [Q34]. It visits every queue, so the event loop must not call it [Q35]. */
final class LargestQueues {
    private LargestQueues() {}

    static List<Usage> of(GridState state, QueueBudget budget, DiskRoom room) {
        List<ReadOnlyQueue> queues =
                state.queues().values().filter(queue -> queue.origin() == null).toJavaList();
        List<Usage> found = new ArrayList<>(select(
                queues,
                Resource.MEMORY,
                queue -> QueueBudget.usedBy(state, queue),
                budget.minimumShare(state),
                budget.bytes() - state.queuesMemory().bytes()));
        found.addAll(
                select(queues, Resource.DISK, room::bytesOf, room.minimumShare(), Math.max(0, room.availableBytes())));
        return found;
    }

    /** A queue is rejected only at a multiple of the free bytes, so it is selected before that even if another is far larger. */
    private static List<Usage> select(
            List<ReadOnlyQueue> queues,
            Resource resource,
            ToLongFunction<ReadOnlyQueue> size,
            long minimumShare,
            long free) {
        var sizes = queues.stream().mapToLong(size).summaryStatistics();
        long threshold = Math.max(minimumShare, Math.min(sizes.getMax() / 2, free));
        double ratio = sizes.getSum() / (double) Math.max(1, sizes.getSum() + free);
        return queues.stream()
                .filter(queue -> size.applyAsLong(queue) > threshold)
                .map(queue -> new Usage(
                        queue.isTopic()
                                ? Names.unqualified(queue.settings().name())
                                : queue.settings().name(),
                        resource,
                        size.applyAsLong(queue),
                        ratio,
                        queue.isTopic()))
                .sorted(Comparator.comparingLong(Usage::bytes).reversed())
                .toList();
    }
}
