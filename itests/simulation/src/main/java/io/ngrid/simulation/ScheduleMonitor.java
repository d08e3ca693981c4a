package io.ngrid.simulation;

import io.ngrid.api.Schedule;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.state.ApplyResult;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import java.time.Instant;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/** Checks that no two elements of the schedule's queue have the same due time [Q53]. */
final class ScheduleMonitor {
    static final String QUEUE = "occurrences";

    private final InvariantMonitor monitor;
    private final Set<Long> offeredMillis = new HashSet<>();

    ScheduleMonitor(InvariantMonitor monitor) {
        this.monitor = monitor;
    }

    void afterApply(ApplyResult applied) {
        ReadOnlyQueue target = applied.state().queue(QUEUE);
        if (target == null) {
            return;
        }
        long created = target.created();
        applied.bodies()
                .forEach(change -> change.forEachNew((queue, sequence, body) -> {
                    if (queue == created) {
                        Instant due = Instant.parse(Objects.requireNonNull(
                                Envelope.of(body).headers().get(Schedule.DUE_HEADER)));
                        monitor.require(
                                offeredMillis.add(due.toEpochMilli()),
                                "[Q53]",
                                () -> "the occurrence of " + due + " is offered twice");
                    }
                }));
    }

    /** Both ends are included. */
    long offeredBetween(long firstMillis, long lastMillis) {
        return offeredMillis.stream()
                .filter(due -> firstMillis <= due && due <= lastMillis)
                .count();
    }
}
