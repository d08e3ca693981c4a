package io.ngrid.node.management;

import io.ngrid.api.Printable;
import io.ngrid.spi.callback.ListenerThread.Retry;
import io.ngrid.spi.callback.ListenerThreads;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
import java.util.Comparator;
import java.util.stream.Stream;

/** Describes the map listeners that keep failing, for a node's report. */
public final class FailingListeners {
    /** Fewer failures take only a second or two, and need no operator. */
    private static final int MIN_FAILURES = 3;

    private FailingListeners() {}

    public static Stream<NodeCondition> of(ListenerThreads threads) {
        return threads.retries().stream()
                .filter(retry -> retry.failures() >= MIN_FAILURES)
                .sorted(Comparator.comparing(Retry::source).thenComparing(Retry::listener))
                .map(FailingListeners::condition);
    }

    private static NodeCondition condition(Retry retry) {
        return NodeCondition.of(
                FindingType.LISTENER_FAILING,
                "map",
                retry.source(),
                "The listener " + Printable.value(retry.listener()) + " of map " + retry.source() + " has failed "
                        + retry.failures() + " times on one change, last with " + Printable.value(retry.error())
                        + ", and receives no later changes.");
    }
}
