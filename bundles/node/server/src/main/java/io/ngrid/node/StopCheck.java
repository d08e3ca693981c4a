package io.ngrid.node;

import io.ngrid.node.loop.NodeOperations;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.view.NodeReport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Decides whether a node may stop [M9]. It waits for the other voters to reach the current commit index, because neither the age nor the
 * size of their lag shows how long writes would stall.
 */
record StopCheck(NodeOperations operations, Duration heartbeat, Supplier<List<NodeReport>> reports) {
    private static final Duration MAX_STALL = Duration.ofSeconds(2);

    private static final long LOOP_TIMEOUT_SECONDS = 2;

    /** See {@link io.ngrid.spi.admin.NodeAdmin#whyNeeded}. */
    Optional<String> whyNeeded() {
        try {
            long index = operations.commitIndex().get(LOOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            // One heartbeat tells a voter the commit index, and its own heartbeat reports it.
            long end = System.nanoTime()
                    + MAX_STALL.plus(heartbeat.multipliedBy(2)).toNanos();
            while (true) {
                String reason = operations.whyNeeded(index, notApplied()).get(LOOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
                if (reason.isEmpty() || System.nanoTime() - end >= 0) {
                    return Optional.of(reason).filter(text -> !text.isEmpty());
                }
                TimeUnit.NANOSECONDS.sleep(heartbeat.toNanos());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("the check was interrupted");
        } catch (ExecutionException | TimeoutException e) {
            return Optional.of("this node is closed or does not respond, so it cannot tell");
        }
    }

    /** A lagging voter would delay the service if it became the leader. */
    private Set<String> notApplied() {
        return reports.get().stream()
                .filter(report -> report.lagEntries() >= FindingType.LAG_ENTRIES)
                .map(NodeReport::node)
                .collect(Collectors.toSet());
    }
}
